//go:build bench

package bench

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

const (
	// repairMemory is the memory budget of the repair engine in MiB. It equals 50 MB.
	repairMemory = 47.6
	// repairGrowth is the maximum factor by which the time may grow for ten times as many rows. Quadratic growth would
	// result in a factor of 100.
	repairGrowth = 20

	ordersSchema = `CREATE TABLE customers (id int PRIMARY KEY);
		CREATE TABLE orders (id bigserial PRIMARY KEY, customer_id int NOT NULL REFERENCES customers, status text, note text,
		  created_at timestamptz DEFAULT '2026-12-01Z');
		INSERT INTO customers SELECT generate_series(0, 999);
		INSERT INTO orders (customer_id, status, note) SELECT n %% 1000, 'paid', md5(n::text) FROM generate_series(1, %d) n;
		ANALYZE`
	chainSchema = `CREATE TABLE chain (id int PRIMARY KEY, parent int REFERENCES chain);
		INSERT INTO chain SELECT n, nullif(n - 1, 0) FROM generate_series(1, %d) n; ANALYZE`
	cancelOrders = "UPDATE orders SET status = 'cancelled'"
)

// repairStep is an accident that damages every row, with the jobs for the measure command that deal with it.
type repairStep struct {
	name, accident string
	// want is a pattern for the output of the repair, with a verb for the number of rows.
	repair, want string
	// script does the same with a plain COPY and one statement. budget limits the ratio of their CPU times on the server.
	script string
	budget float64
}

var (
	orderSteps = []repairStep{
		{name: "compare", accident: cancelOrders, repair: `{}`, want: `orders +0 +%d +0\n`},
		{
			name: "column", accident: cancelOrders, want: "Updated %d rows", budget: 1.3,
			repair: `{"Table": "orders", "Where": "true", "Columns": ["status"], "Wrong": ["'cancelled'"], "Apply": true}`,
			script: `{"Select": "SELECT id, status FROM orders",
				"Write": "UPDATE orders o SET status = c.status FROM from_copy c WHERE o.id = c.id AND o.status = 'cancelled'"}`,
		},
		{
			name: "insert", accident: "TRUNCATE orders", want: "Inserted %d rows", budget: 1,
			repair: `{"Table": "orders", "Where": "true", "Apply": true}`,
			script: `{"Select": "SELECT * FROM orders", "Write": "INSERT INTO orders TABLE from_copy ON CONFLICT DO NOTHING"}`,
		},
	}
	chainStep = repairStep{
		name: "chain", accident: "TRUNCATE chain", repair: `{"Table": "chain", "Where": "id = 1", "Apply": true}`, want: "Inserted %d rows",
	}
)

// TestRepair measures the engine of kubectl terdut repair on one table in which every row is damaged.
func TestRepair(t *testing.T) {
	postgres.Need(t)
	g := NewWithT(t)
	b := repairBench{program: filepath.Join(t.TempDir(), "measure")}
	output, err := exec.CommandContext(t.Context(), "go", "build", "-o", b.program,
		"../../cmd/kubectl-terdut/internal/repair/testdata/measure").CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), string(output))
	b.server, err = postgres.Start(t.Context(), "127.0.0.1")
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(b.server.Stop()).To(Succeed()) }()

	for _, step := range orderSteps {
		t.Run(step.name, func(t *testing.T) {
			b.measure(t, ordersSchema, step, scaled(10_000), noBudget)
			small := b.measure(t, ordersSchema, step, scaled(100_000), noBudget)
			large := b.measure(t, ordersSchema, step, scaled(1_000_000), step.budget)
			newReport(t, "repair").figure(step.name+"-growth", large/small, "", repairGrowth)
		})
	}
	t.Run(chainStep.name, func(t *testing.T) {
		short := b.measure(t, chainSchema, chainStep, scaled(10_000), noBudget)
		long := b.measure(t, chainSchema, chainStep, scaled(100_000), noBudget)
		newReport(t, "repair").figure("chain-growth", long/short, "", repairGrowth)
	})
}

type repairBench struct {
	program string
	server  *postgres.Postgres
}

// repairRun holds the measurements of one process. cpu is the time of the live database's server process, in seconds.
type repairRun struct{ seconds, cpu, mebibytes float64 }

// measure publishes the figures of one step for a table with the given number of rows. It returns the median duration of
// the repair in seconds.
func (b repairBench) measure(t *testing.T, schema string, step repairStep, rows int, budget float64) float64 {
	b.damage(t, schema, step.accident, rows)
	var seconds, cpu, scriptCPU, ratios []float64
	var memory float64
	for range *pairs {
		progress(t, "%d rows", rows)
		run := b.run(t, step.repair, fmt.Sprintf(step.want, rows))
		seconds = append(seconds, run.seconds)
		cpu = append(cpu, run.cpu)
		memory = max(memory, run.mebibytes)
		if step.script != "" {
			script := b.run(t, step.script, fmt.Sprintf("Wrote %d rows", rows))
			scriptCPU = append(scriptCPU, script.cpu)
			ratios = append(ratios, run.cpu/script.cpu)
		}
	}
	r := newReport(t, "repair-%d-%s", rows, step.name)
	r.median("seconds", seconds, "s", noBudget)
	r.median("server-cpu", cpu, "s", noBudget)
	r.figure("memory", memory, "MiB", repairMemory)
	if step.script != "" {
		r.median("server-cpu-of-script", scriptCPU, "s", noBudget)
		r.median("server-cpu-against-script", ratios, "", budget)
	}
	slices.Sort(seconds)
	return seconds[len(seconds)/2]
}

// damage creates the database "copy", and its clone "damaged" in which the accident has happened.
func (b repairBench) damage(t *testing.T, schema, accident string, rows int) {
	b.administer(t, "DROP DATABASE IF EXISTS copy", "DROP DATABASE IF EXISTS damaged")
	NewWithT(t).Expect(b.server.CreateDatabase(t.Context(), "copy", "app", "bench")).To(Succeed())
	b.exec(t, "copy", fmt.Sprintf(schema, rows))
	b.administer(t, "CREATE DATABASE damaged TEMPLATE copy OWNER app")
	b.exec(t, "damaged", accident)
}

// run runs a job on a fresh clone of the damaged database, and checks its output against a pattern.
func (b repairBench) run(t *testing.T, job, want string) repairRun {
	g := NewWithT(t)
	b.administer(t, "DROP DATABASE IF EXISTS shop", "CREATE DATABASE shop TEMPLATE damaged OWNER app")
	var output strings.Builder
	cmd := exec.Command(b.program, b.url("shop"), b.url("copy"), job)
	cmd.Stdout = &output
	cmd.Stderr = &output
	start := time.Now()
	p, err := process.Start(cmd)
	g.Expect(err).NotTo(HaveOccurred())
	memory := sampleMemory(p)
	<-p.Done()
	run := repairRun{seconds: time.Since(start).Seconds(), mebibytes: float64(memory.peakKiB.Load()) / 1024}
	g.Expect(output.String()).To(MatchRegexp(want))
	g.Expect(run.mebibytes).To(BeNumerically(">", 0), "RssAnon in /proc, which needs Linux")
	_, cpu, _ := strings.Cut(output.String(), "server seconds: ")
	run.cpu, err = strconv.ParseFloat(strings.TrimSpace(cpu), 64)
	g.Expect(err).NotTo(HaveOccurred(), output.String())
	return run
}

func (b repairBench) url(database string) string {
	return b.server.URL(database, "app", "password", "bench")
}

func (b repairBench) exec(t *testing.T, database, statements string) {
	g := NewWithT(t)
	db, err := pgx.Connect(t.Context(), b.url(database))
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(db.Exec(t.Context(), statements)).Error().NotTo(HaveOccurred())
	g.Expect(db.Close(t.Context())).To(Succeed())
}

func (b repairBench) administer(t *testing.T, statements ...string) {
	g := NewWithT(t)
	admin, err := b.server.Connect(t.Context(), "postgres")
	g.Expect(err).NotTo(HaveOccurred())
	for _, statement := range statements {
		g.Expect(admin.Exec(t.Context(), statement)).Error().NotTo(HaveOccurred())
	}
	g.Expect(admin.Close(t.Context())).To(Succeed())
}
