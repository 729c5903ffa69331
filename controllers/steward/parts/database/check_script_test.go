//go:build integration

package database_test

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
)

func TestCheckScript(t *testing.T) {
	postgres.Need(t)
	g := NewWithT(t)
	server, err := postgres.Start(t.Context(), "127.0.0.1")
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(server.Stop()).To(Succeed()) })
	for _, database := range []struct{ name, owner, sql string }{
		{"app", "app", "CREATE TABLE spatial_ref_sys (); ALTER EXTENSION plpgsql ADD TABLE spatial_ref_sys"},
		{"gitea", "forge", `CREATE TABLE issues (); CREATE UNLOGGED TABLE "Sessions" (); GRANT CONNECT ON DATABASE gitea TO app;
			SELECT pg_create_physical_replication_slot(name) FROM unnest(ARRAY['cdc', '_cnpg_standby']) AS name`},
		{"jobs", "forge", "CREATE UNLOGGED TABLE queue ()"},
	} {
		g.Expect(server.CreateDatabase(t.Context(), database.name, database.owner, "secret")).To(Succeed())
		connection, connectErr := server.Connect(t.Context(), database.name)
		g.Expect(connectErr).NotTo(HaveOccurred())
		g.Expect(connection.Exec(t.Context(), database.sql)).Error().NotTo(HaveOccurred())
		g.Expect(connection.Close(t.Context())).To(Succeed())
	}
	host, port, _ := net.SplitHostPort(server.Address)
	programs, _ := postgres.Programs()

	const all = "databases=app (owner app), gitea (owner forge), jobs (owner forge)\n"
	for name, c := range map[string]struct {
		database, user string
		env            []string
		exitCode       int
		want           string
	}{
		"the right names": {"gitea", "forge", []string{"FOREIGN=true"}, 0, all + "slots=cdc\nothers=app, jobs\n" +
			"unlogged=gitea\tpublic.\"Sessions\"\nclosed=app\nunlogged=jobs\tpublic.queue\n"},
		"empty beside another database": {"app", "app", []string{"DECLARED=jobs"}, 3, all + "problem=empty\n"},
		"empty and foreign":             {"app", "app", []string{"DECLARED=jobs gitea", "FOREIGN=true"}, 3, all + "problem=empty\n"},
		"empty beside declared databases": {"app", "app", []string{"DECLARED=jobs gitea"}, 0, all + "slots=cdc\n" +
			"others=gitea, jobs\nunlogged=gitea\tpublic.\"Sessions\"\nclosed=jobs\n"},
		"another owner":      {"gitea", "app", nil, 3, all + "problem=owner\n"},
		"a missing user":     {"gitea", "gitea", nil, 1, "problem=denied\n"},
		"a missing database": {"forge", "forge", nil, 1, "problem=denied\n"},
	} {
		t.Run(name, func(t *testing.T) {
			result := filepath.Join(t.TempDir(), "result")
			command := exec.CommandContext(t.Context(), "sh", "check.sh")
			command.Env = append([]string{
				"PATH=" + programs + ":" + os.Getenv("PATH"), "PGHOST=" + host, "PGPORT=" + port, "PGPASSWORD=secret",
				"PGDATABASE=" + c.database, "PGUSER=" + c.user, "OWNER=" + c.user, "RESULT=" + result, "ATTEMPTS=1",
			}, c.env...)
			output, _ := command.CombinedOutput()
			NewWithT(t).Expect(command.ProcessState.ExitCode()).To(Equal(c.exitCode), string(output))
			NewWithT(t).Expect(os.ReadFile(result)).To(WithTransform(func(b []byte) string { return string(b) }, Equal(c.want)), string(output))
		})
	}
}
