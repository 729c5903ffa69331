//go:build integration

package plugin_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/objects"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

// localPsql stands in for the pod of kubectl terdut psql, with its options and variables. Other commands go to the real kubectl.
const localPsql = `kubectl() {
  if [ "$1 $2 $3" = "terdut psql shop" ]; then
    "$PSQL" --no-psqlrc --no-password --set=ON_ERROR_STOP=1 "${@:5}"
  else
    command kubectl "$@"
  fi
}
`

// shopDatabase is a real PostgreSQL for the Application shop.
type shopDatabase struct {
	*workplace
	server    *postgres.Postgres
	superuser *pgx.Conn
}

func TestRecipesForSQL(t *testing.T) {
	postgres.Need(t)
	d := &shopDatabase{workplace: newWorkplace(t)}
	d.deployShop("tier: development, database: {}")
	d.start()
	d.execute(d.connect("app", "app"), "CREATE TABLE orders AS SELECT 1 AS id")
	d.findSlowQuery()
	d.endLock()
	d.addReader()
}

// start starts the server with pg_stat_statements, as CloudNativePG does for that extension.
func (d *shopDatabase) start() {
	ctx := d.t.Context()
	programs, err := postgres.Programs()
	d.Expect(err).NotTo(HaveOccurred())
	d.server, err = postgres.Start(ctx, "127.0.0.1")
	d.Expect(err).NotTo(HaveOccurred())
	d.t.Cleanup(func() { d.Expect(d.server.Stop()).To(Succeed()) })
	d.Expect(d.server.CreateDatabase(ctx, "app", "app", "app")).To(Succeed())
	d.execute(d.closedAtEnd(d.server.Connect(ctx, "app")), "ALTER SYSTEM SET shared_preload_libraries = pg_stat_statements")
	d.server.Down()
	d.Expect(d.server.Up(ctx)).To(Succeed())
	d.superuser = d.closedAtEnd(d.server.Connect(ctx, "app"))
	d.execute(d.superuser, "CREATE EXTENSION pg_stat_statements")

	host, port, err := net.SplitHostPort(d.server.Address)
	d.Expect(err).NotTo(HaveOccurred())
	d.variables[teamMember] = append(d.variables[teamMember],
		"PSQL="+programs+"/psql", "PGHOST="+host, "PGPORT="+port, "PGDATABASE=app", "PGUSER=app", "PGPASSWORD=app")
}

func (d *shopDatabase) closedAtEnd(connection *pgx.Conn, err error) *pgx.Conn {
	d.t.Helper()
	d.Expect(err).NotTo(HaveOccurred())
	d.t.Cleanup(func() { _ = connection.Close(context.Background()) }) // the server may have ended it
	return connection
}

func (d *shopDatabase) connect(user, password string) *pgx.Conn {
	d.t.Helper()
	return d.closedAtEnd(pgx.Connect(d.t.Context(), d.server.URL("app", user, "password", password)))
}

func (d *shopDatabase) execute(connection *pgx.Conn, statements string) {
	d.t.Helper()
	d.Expect(connection.Exec(d.t.Context(), statements)).Error().NotTo(HaveOccurred(), statements)
}

func (d *shopDatabase) findSlowQuery() {
	listed := d.as(teamMember, localPsql+d.recipe("day-two.md", "Slow queries and locks", "total_exec_time"))
	d.Expect(listed).To(ContainSubstring("CREATE TABLE orders"))
}

func (d *shopDatabase) endLock() {
	const heading = "Slow queries and locks"
	holder := d.connect("app", "app")
	migration := d.connect("app", "app")
	d.execute(holder, "BEGIN; SELECT FROM orders")
	migrated := make(chan error, 1)
	go func() {
		_, err := migration.Exec(d.t.Context(), "ALTER TABLE orders ADD note text")
		migrated <- err
	}()
	pid := fmt.Sprint(holder.PgConn().PID())
	d.Eventually(d.attempt).WithArguments(teamMember, localPsql+d.recipe("day-two.md", heading, "pg_blocking_pids")).
		Should(MatchRegexp(`\{%s\}.*ALTER TABLE orders`, pid))
	d.execute(d.connect("app", "app"), strings.Replace(d.inlineCode("day-two.md", heading, "terminate"), "PID", pid, 1))
	d.Eventually(migrated).Should(Receive(BeNil()))
}

func (d *shopDatabase) addReader() {
	const heading = "A read-only login"
	d.as(teamMember, d.recipe("database.md", heading, "create secret"))
	d.as(platformTeam, d.recipe("database.md", heading, "managed"))
	d.change("{database: {storage: 20Gi}}", "Ready") // the operator writes the Cluster again

	// CloudNativePG would create the role from the Cluster and the Secret.
	cluster := objects.New("postgresql.cnpg.io/v1", "Cluster", d.Tenant, "shop-db")
	login := d.Secret(d.Tenant, d.Field(cluster, "{.spec.managed.roles[0].passwordSecret.name}"))
	create := d.Field(cluster, "{range .spec.managed.roles[?(@.login==true)]}CREATE ROLE {.name} CONNECTION LIMIT {.connectionLimit}{end}")
	d.execute(d.superuser, create+" LOGIN PASSWORD '"+login["password"]+"'")
	for range 2 {
		d.Expect(d.as(teamMember, localPsql+d.recipe("database.md", heading, "GRANT"))).NotTo(ContainSubstring(login["password"]))
	}

	d.execute(d.connect("app", "app"), "CREATE TABLE later (id int)")
	reader := d.connect(login["username"], login["password"])
	d.execute(reader, "SELECT * FROM orders, later")
	for _, statement := range []string{"DELETE FROM orders", "INSERT INTO later VALUES (1)", "SELECT rolpassword FROM pg_authid"} {
		d.Expect(reader.Exec(d.t.Context(), statement)).Error().To(MatchError(ContainSubstring("permission denied")), statement)
	}
	for _, setting := range []string{"statement_timeout", "idle_in_transaction_session_timeout"} {
		var value string
		d.Expect(reader.QueryRow(d.t.Context(), "SHOW "+setting).Scan(&value)).To(Succeed())
		d.Expect(value).To(Equal("1min"), setting)
	}
}
