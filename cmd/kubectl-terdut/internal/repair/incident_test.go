package repair

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"
	"github.com/spf13/pflag"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

const (
	owner    = "app"
	password = "only-for-this-test"
)

var (
	// sharedServer is started by the first test that needs it, and stopped by TestMain.
	sharedServer *postgres.Postgres
	startServer  = sync.OnceValue(func() (err error) {
		sharedServer, err = postgres.Start(context.Background(), "127.0.0.1")
		return err
	})
	// roles serializes changes to the owner's role, which PostgreSQL rejects if they are concurrent.
	roles sync.Mutex
)

func TestMain(m *testing.M) {
	code := m.Run()
	if sharedServer != nil {
		if err := sharedServer.Stop(); err != nil {
			fmt.Println(err)
			code = 1
		}
	}
	os.Exit(code)
}

// incident holds three databases that are initially identical. The live database receives both the accidental statement
// and the service's writes. The control database receives only the service's writes, so it is the expected result of a
// repair. The copy receives neither, like a restored backup.
type incident struct {
	*WithT
	t                   *testing.T
	live, copy, control *pgx.Conn
}

// newIncident creates the databases from SQL statements, and marks the test as parallel.
func newIncident(t *testing.T, schema string) *incident {
	postgres.Need(t)
	t.Parallel()
	in := &incident{WithT: NewWithT(t), t: t}
	in.Expect(startServer()).To(Succeed())
	seed := in.create(sharedServer, schema)
	in.Expect(seed.Close(t.Context())).To(Succeed())
	in.copy = in.clone(seed.Config().Database)
	in.control = in.clone(seed.Config().Database)
	in.live = in.connect(sharedServer, seed.Config().Database)
	return in
}

func (in *incident) create(server *postgres.Postgres, schema string) *pgx.Conn {
	database := rand.Text()
	roles.Lock()
	err := server.CreateDatabase(in.t.Context(), database, owner, password)
	roles.Unlock()
	in.Expect(err).NotTo(HaveOccurred())
	db := in.connect(server, database)
	in.exec(db, schema)
	return db
}

// clone returns a physical copy of a database, whose relations have the same file numbers, as after a restore.
func (in *incident) clone(template string) *pgx.Conn {
	database := rand.Text()
	admin, err := sharedServer.Connect(in.t.Context(), "postgres")
	in.Expect(err).NotTo(HaveOccurred())
	in.exec(admin, fmt.Sprintf("CREATE DATABASE %q TEMPLATE %q OWNER %s", database, template, owner))
	in.Expect(admin.Close(in.t.Context())).To(Succeed())
	return in.connect(sharedServer, database)
}

func (in *incident) connect(server *postgres.Postgres, database string) *pgx.Conn {
	db, err := pgx.Connect(in.t.Context(), server.URL(database, owner, "password", password))
	in.Expect(err).NotTo(HaveOccurred())
	in.t.Cleanup(func() { _ = db.Close(context.Background()) })
	return db
}

// reconnect returns another connection to the same database.
func (in *incident) reconnect(db *pgx.Conn) *pgx.Conn {
	return in.connect(sharedServer, db.Config().Database)
}

func (in *incident) exec(db *pgx.Conn, statements string) {
	in.t.Helper()
	_, err := db.Exec(in.t.Context(), statements)
	in.Expect(err).NotTo(HaveOccurred(), statements)
}

func (in *incident) query(db *pgx.Conn, query string) []string {
	in.t.Helper()
	// CollectRows also returns the error of Query.
	rows, _ := db.Query(in.t.Context(), query, pgx.QueryExecModeSimpleProtocol)
	all, err := pgx.CollectRows(rows, pgx.RowTo[string])
	in.Expect(err).NotTo(HaveOccurred(), query)
	return all
}

// damage runs the statements of the accident on the live database, and asserts that they changed some rows.
func (in *incident) damage(statements string) {
	in.t.Helper()
	in.exec(in.live, statements)
	in.Expect(in.differences()).NotTo(BeEmpty())
}

// serve simulates the service by running statements on both the live and the control database.
func (in *incident) serve(statements string) {
	in.t.Helper()
	in.exec(in.live, statements)
	in.exec(in.control, statements)
}

// rows returns all rows of a database, each as the name of its table or partition followed by JSON.
func (in *incident) rows(db *pgx.Conn) []string {
	queries := in.query(db, `SELECT format('SELECT %L || to_jsonb(t.*) FROM ONLY %s t', relname || ' ', oid::regclass)
		FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p' AND pg_has_role(relowner, 'USAGE')`)
	query := strings.ReplaceAll(strings.Join(queries, " UNION ALL "), "to_jsonb(t.*)", "to_jsonb(t.*)::text")
	in.exec(db, "RESET ALL; SET TimeZone = 'UTC'; SET DateStyle = ISO; SET IntervalStyle = postgres; SET extra_float_digits = 3")
	return slices.Sorted(slices.Values(in.query(db, query)))
}

// differences returns the rows that the live database lacks, marked with "-", and its extra rows, marked with "+".
func (in *incident) differences() (lines []string) {
	surplus := map[string]int{}
	for _, row := range in.rows(in.live) {
		surplus[row]++
	}
	for _, row := range in.rows(in.control) {
		surplus[row]--
	}
	for row, count := range surplus {
		lines = append(lines, slices.Repeat([]string{"+" + row}, max(count, 0))...)
		lines = append(lines, slices.Repeat([]string{"-" + row}, max(-count, 0))...)
	}
	return slices.Sorted(slices.Values(lines))
}

func (in *incident) expectExact() {
	in.t.Helper()
	in.Expect(in.differences()).To(BeEmpty())
}

func (in *incident) databases() Databases {
	return Databases{
		Target: in.live, Copy: in.copy, TargetName: "shop", CopyName: "shop-dec20-1401", Status: terminal.New(io.Discard),
		Command: "kubectl terdut repair -n payments shop --from shop-dec20-1401",
	}
}

func (in *incident) compare(table string) *Comparison {
	in.t.Helper()
	comparison, err := in.databases().Compare(in.t.Context(), table)
	in.Expect(err).NotTo(HaveOccurred())
	return comparison
}

// counts returns the missing, changed and new rows of each table that differs from the copy.
func (in *incident) counts() map[string][3]int64 {
	counts := map[string][3]int64{}
	for _, t := range in.compare("").Tables {
		counts[t.Table] = [3]int64{t.Missing.Count, t.Changed.Count, t.New.Count}
	}
	return counts
}

func (in *incident) run(request Request) *Result {
	in.t.Helper()
	result, err := in.databases().Repair(in.t.Context(), request)
	in.Expect(err).NotTo(HaveOccurred())
	return result
}

// repair previews a repair, applies it, and applies it again. The preview must predict the result, the repetition must
// write nothing, and the copy must not change.
func (in *incident) repair(request Request) *Result {
	in.t.Helper()
	before := in.rows(in.live)
	original := in.rows(in.copy)
	preview := in.run(request)
	in.Expect(in.rows(in.live)).To(Equal(before), "the preview has written")

	request.Apply = true
	result := in.run(request)
	in.t.Log("\n" + result.Text(request, "shop"))
	in.Expect(result.Tables).To(Equal(preview.Tables))
	in.Expect(result.Skips).To(Equal(preview.Skips))

	repaired := in.rows(in.live)
	in.Expect(in.run(request).total()).To(BeZero())
	in.Expect(in.rows(in.live)).To(Equal(repaired), "the repetition has written")
	in.Expect(in.rows(in.copy)).To(Equal(original), "the copy has changed")
	return result
}

// refused applies a repair, asserts that it fails without changing the live database or the copy, and returns the error
// message.
func (in *incident) refused(request Request) string {
	in.t.Helper()
	before := slices.Concat(in.rows(in.live), in.rows(in.copy))
	request.Apply = true
	_, err := in.databases().Repair(in.t.Context(), request)
	in.Expect(err).To(HaveOccurred())
	in.t.Log(err)
	in.Expect(slices.Concat(in.rows(in.live), in.rows(in.copy))).To(Equal(before))
	return err.Error()
}

// containAll matches a string that contains all of the given substrings.
func containAll(parts ...string) OmegaMatcher {
	var matchers []OmegaMatcher
	for _, part := range parts {
		matchers = append(matchers, ContainSubstring(part))
	}
	return And(matchers...)
}

// haveNote matches a result or comparison with a note that contains all of the given substrings.
func haveNote(parts ...string) OmegaMatcher {
	return HaveField("Notes", ContainElement(containAll(parts...)))
}

// damaged matches a Damage by its table, a substring of its problem, and its number of rows.
func damaged(table, problem string, count int64) OmegaMatcher {
	return And(HaveField("Table", table), HaveField("Problem", ContainSubstring(problem)), HaveField("Count", count))
}

// parse returns the request that a suggested command makes once a shell has split it into words.
func (in *incident) parse(command string) Request {
	in.t.Helper()
	arguments, found := strings.CutPrefix(command, in.databases().Command)
	in.Expect(found).To(BeTrue(), command)
	output, err := exec.CommandContext(in.t.Context(), "sh", "-c", `printf '%s\0'`+arguments).Output()
	in.Expect(err).NotTo(HaveOccurred(), command)
	var request Request
	flags := pflag.NewFlagSet("repair", pflag.ContinueOnError)
	flags.StringVar(&request.Table, "table", "", "")
	flags.StringVar(&request.Where, "where", "", "")
	flags.StringArrayVar(&request.Columns, "column", nil, "")
	flags.StringArrayVar(&request.Wrong, "wrong", nil, "")
	in.Expect(flags.Parse(strings.Split(strings.TrimSuffix(string(output), "\x00"), "\x00"))).To(Succeed())
	in.Expect(flags.Args()).To(BeEmpty())
	return request
}

// followAdvice applies the repairs that a result suggests, in the order in which it prints them. It skips triggers.
func (in *incident) followAdvice(result *Result) {
	in.t.Helper()
	for line := range strings.Lines(result.Text(Request{}, "shop")) {
		if strings.HasPrefix(line, "  kubectl") && strings.Contains(line, " --where ") {
			request := in.parse(strings.TrimSpace(line))
			request.Triggers = SkipTriggers
			request.Apply = true
			in.run(request)
		}
	}
}

// skipped matches a Skip by its table, a substring of its reason, and its keys.
func skipped(table, reason string, keys ...string) OmegaMatcher {
	return And(HaveField("Table", table), HaveField("Reason", ContainSubstring(reason)), HaveField("Keys", ConsistOf(keys)))
}
