//go:build bench

package bench

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/process"
)

var (
	pluginBinary = flag.String("plugin", "", "a build of kubectl-terdut to measure, in place of this tree")
	onlyCommands = flag.String("commands", "", "a pattern that selects the command lines to measure")
)

// roundTrip is the time that the proxy adds to each round trip.
const roundTrip = 50 * time.Millisecond

// command is a row of the table of plugin commands.
type command struct {
	// line holds the arguments of the plugin.
	line string
	// kubectl holds the arguments of the nearest kubectl command, if there is one.
	kubectl string
	// want is a pattern for the output. LAST stands for the last Application, and DOCUMENT for the last one in a file.
	want string
	// requests and memory, in MiB, are the budgets for the large input. TestCounts runs the commands that have either.
	requests, memory float64
	// prepare creates what only this command needs.
	prepare func(*workplace)
}

// commands lists the commands that only read first, so that they see a cluster at rest.
var commands = []command{
	{line: "status -f apps.yaml --wait", kubectl: "wait -f apps.yaml --for=condition=Ready", want: "LAST", requests: 5},
	{line: "status -A", kubectl: "get sapp -A", want: "LAST", requests: 9},
	{line: "status app-0000", kubectl: "describe sapp app-0000", want: "app-0000 is ready", requests: 5},
	{line: "doctor -A", want: `\d findings?`, requests: 24},
	{line: "version", kubectl: "version", want: "Deployment system/operator", requests: 3},
	{line: "plan -f changed.yaml", kubectl: "diff --server-side -f changed.yaml", want: "LAST", requests: 530, memory: 120},
	{line: "plan -f one.yaml", kubectl: "diff --server-side -f one.yaml", want: "app-0000"},
	{line: "plan -f ten.yaml", kubectl: "diff --server-side -f ten.yaml", want: "app-0000"},
	{line: "plan -f apps.yaml", kubectl: "diff --server-side -f apps.yaml", want: "nothing changes"},
	{line: "render -f documents.yaml", kubectl: "label --local -f documents.yaml a=b -o yaml", want: "name: DOCUMENT", memory: 100},
	{
		line: "convert -f deployments.yaml --team a --owner b", kubectl: "label --local -f deployments.yaml a=b -o yaml",
		want: "into Application DOCUMENT",
	},
	{line: "import-values values.yaml", want: "kind: TerdutServer"},
	{line: "export --url URL --ca-file CA --server terdut", want: "kind: TerdutAlertSource", requests: 902, memory: 60},
	{line: "check-server --url URL --ca-file CA --yes", want: "hold, 0 differ"},
	{line: "history app-0000", kubectl: "rollout history deployment/app-0000", want: "app:2", prepare: (*workplace).release},
	{line: "logs app-0000", kubectl: "logs -l app.kubernetes.io/instance=app-0000 --tail=100", want: "line 99", prepare: (*workplace).addPods},
	{line: "backup app-0000 --list", want: "2020-01-01", prepare: (*workplace).addBackup},
	{line: "restore app-0000 --time 10m --dry-run", want: "kind: Application", prepare: (*workplace).addBackup},
	{
		line: "repair app-0000 --from copy --table orders --where true --apply", want: `Inserted \d+ rows`,
		prepare: (*workplace).damageDatabase,
	},
	{line: "run app-0000 -- true", want: "line 99"},
	{line: "psql app-0000 -- -c select", kubectl: "exec app-0000-db-1 -- psql", want: execOutput},
	{line: "dump app-0000", kubectl: "exec app-0000-db-1 -- pg_dump", want: execOutput},
	{line: "restart app-0000 --wait=false", kubectl: "rollout restart deployment/app-0000", want: "restarting app-0000"},
	{line: "rollback app-0000", want: "revision 1", prepare: (*workplace).release},
	{line: "test-alert app-0000 --force --wait=false", want: "requested the alert"},
	{line: "reconcile app-0000", kubectl: "annotate sapp app-0000 a=b", want: "requested a reconcile"},
	{line: "pause app-0000", want: "is paused"},
	{line: "resume app-0000", want: "is resumed"},
	{line: "rotate tsrc/alerts", want: "requested a new key", prepare: (*workplace).addAlertSource},
}

// inputSize holds the numbers of Applications in the cluster, of documents in a file that needs no cluster, of teams on
// the server, of pods of one Application, and of rows to repair.
type inputSize struct{ applications, documents, teams, pods, rows int }

func largeInput() inputSize {
	return inputSize{scaled(100), scaled(1000), scaled(300), scaled(30), scaled(100_000)}
}

// TestCommands measures every command of the plugin on a small and a large input, through a proxy that adds latency. It
// prints the table for docs/development/benchmarks.md.
func TestCommands(t *testing.T) {
	selected := regexp.MustCompile(*onlyCommands)
	cells := map[string]string{}
	measure := func(name string, size inputSize) {
		t.Run(name, func(t *testing.T) {
			w := newWorkplace(t, size, roundTrip)
			for _, c := range commands {
				if !selected.MatchString(c.line) {
					continue
				}
				cells[name+c.line] = w.measure(name, c).String()
				if c.kubectl != "" {
					cells[name+c.kubectl+c.line] = w.runKubectl(c.kubectl).String()
				}
			}
		})
	}
	measure("small", inputSize{applications: 1, documents: 1, teams: 3, pods: 2, rows: 100})
	measure("large", largeInput())
	fmt.Println("| Command | Small | Large | `kubectl` | Small | Large |\n|---|---|---|---|---|---|")
	for _, c := range commands {
		row := []string{"`" + c.line + "`", cells["small"+c.line], cells["large"+c.line], "", "", ""}
		if c.kubectl != "" {
			copy(row[3:], []string{"`" + c.kubectl + "`", cells["small"+c.kubectl+c.line], cells["large"+c.kubectl+c.line]})
		}
		if selected.MatchString(c.line) {
			fmt.Println("|", strings.Join(row, " | "), "|")
		}
	}
}

// countCommands checks the budgets of the commands, which do not depend on latency. It saves time with fewer
// Applications in the cluster, which are still enough that one request for each would exceed a budget.
func countCommands(t *testing.T) {
	size := largeInput()
	size.applications = scaled(25)
	w := newWorkplace(t, size, 0)
	for _, c := range commands {
		if c.requests > 0 || c.memory > 0 {
			w.measure("large", c)
		}
	}
}

// commandRun holds the measurements of one process.
type commandRun struct {
	requests                []string
	seconds, cpu, mebibytes float64
	code                    int
	output                  string
}

func (r commandRun) String() string {
	return fmt.Sprintf("%d; %.1f; %.1f; %.0f", len(r.requests), r.seconds, r.cpu, r.mebibytes)
}

// ending returns the end of the output, for a failure message.
func (r commandRun) ending() string { return r.output[max(len(r.output)-1500, 0):] }

var notInFigures = regexp.MustCompile(`[^A-Za-z0-9]+`)

// measure runs a command of the plugin, checks its output, and publishes its figures.
func (w *workplace) measure(size string, c command) commandRun {
	if c.prepare != nil {
		c.prepare(w)
	}
	expand := strings.NewReplacer("URL", w.server.URL, "CA", w.server.CAFile,
		"LAST", shopName(w.size.applications-1), "DOCUMENT", shopName(w.size.documents-1)).Replace
	run := w.run(w.plugin, expand(c.line))
	progress(w.t, "%s: %v", c.line, run)
	// Exit code 2 reports a finding.
	if (run.code != 0 && run.code != 2) || !regexp.MustCompile(expand(c.want)).MatchString(run.output) {
		w.t.Errorf("%s exited with %d, and its output should match %q:\n%s", c.line, run.code, c.want, run.ending())
	}
	if size != "large" || *scale != 1 {
		c.requests, c.memory = 0, 0
	}
	if c.memory > 0 {
		w.Expect(run.mebibytes).To(BeNumerically(">", 0), "RssAnon in /proc, which needs Linux")
	}
	words := strings.Fields(c.line)
	r := newReport(w.t, "command-%s-%s", size, notInFigures.ReplaceAllString(strings.Join(words[:min(len(words), 3)], " "), "-"))
	r.figure("requests", float64(len(run.requests)), "", cmp.Or(c.requests, noBudget), run.requests[:min(len(run.requests), 40)])
	r.figure("memory", run.mebibytes, "MiB", cmp.Or(c.memory, noBudget))
	if suite(w.t) == "bench" {
		r.figure("seconds", run.seconds, "s", noBudget)
		r.figure("cpu", run.cpu, "s", noBudget)
	}
	return run
}

func (w *workplace) runKubectl(line string) commandRun {
	run := w.run(w.kubectl, line)
	progress(w.t, "kubectl %s: %v", line, run)
	// kubectl diff exits with 1 if it finds a difference.
	if run.code != 0 && (run.code != 1 || !strings.HasPrefix(line, "diff")) {
		w.t.Errorf("kubectl %s exited with %d:\n%s", line, run.code, run.ending())
	}
	return run
}

// run runs a program in the workplace's directory. The program does not inherit settings such as GOGC.
func (w *workplace) run(program, line string) commandRun {
	output, err := os.Create(filepath.Join(w.directory, "output"))
	w.Expect(err).NotTo(HaveOccurred())
	cmd := exec.Command(program, append([]string{"--namespace=" + namespace}, strings.Fields(line)...)...)
	cmd.Dir = w.directory
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + w.directory, "KUBECONFIG=" + w.api.Kubeconfig, "TERDUT_API_KEY=" + w.key}
	cmd.Stdout = output
	cmd.Stderr = output
	start := time.Now()
	p, err := process.Start(cmd)
	w.Expect(err).NotTo(HaveOccurred())
	memory := sampleMemory(p)
	run := commandRun{code: p.ExitCode()}
	run.seconds = time.Since(start).Seconds()
	run.cpu = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	run.mebibytes = float64(memory.peakKiB.Load()) / 1024
	run.requests = append(w.api.TakeRequests(), w.server.TakeRequests()...)
	w.Expect(output.Close()).To(Succeed())
	text, err := os.ReadFile(output.Name())
	w.Expect(err).NotTo(HaveOccurred())
	run.output = string(text)
	return run
}
