package docs_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/page"
)

// commandsOf returns the commands of a guide that follow its first skippedBlocks code blocks.
func commandsOf(t *testing.T, text string, skippedBlocks int) (commands []string) {
	t.Helper()
	g := NewWithT(t)
	steps, err := page.Parse(text)
	g.Expect(err).NotTo(HaveOccurred())
	for _, s := range steps[skippedBlocks:] {
		commands = append(commands, s.Commands()...)
	}
	g.Expect(commands).NotTo(ContainElement(MatchRegexp(`&&|;`)))
	return commands
}

func TestPlatformTakesFifteenCommands(t *testing.T) {
	g := NewWithT(t)
	firstStep, _, _ := strings.Cut(read(t, "docs/start/production.md"), "\n## Second step")
	// Skip the first code block, which installs the third-party dependencies.
	g.Expect(commandsOf(t, firstStep, 1)).To(HaveLen(15))
	g.Expect(firstStep).To(ContainSubstring("takes 15 commands"))
}

func TestLocalClusterTakesNineCommands(t *testing.T) {
	g := NewWithT(t)
	text := read(t, "docs/start/local-cluster.md")
	commands := commandsOf(t, text, 0)
	g.Expect(commands).To(HaveLen(9))
	g.Expect(text).To(ContainSubstring("takes nine commands"))

	var installsCloudNativePG string
	g.Expect(commands).To(ContainElement(ContainSubstring("/cnpg-"), &installsCloudNativePG))
	g.Expect(commandsOf(t, read(t, "docs/start/production.md"), 0)).To(ContainElement(installsCloudNativePG), "the tested version")
}

func TestLocalOnCallTakesTenCommands(t *testing.T) {
	g := NewWithT(t)
	text := read(t, "docs/start/local-on-call.md")
	untilThePage, _, _ := strings.Cut(text, "\n## Acknowledge")
	g.Expect(commandsOf(t, untilThePage, 0)).To(HaveLen(10))
	g.Expect(text).To(ContainSubstring("takes ten commands"))

	ntfy := regexp.MustCompile(`\S+/ntfy:v\S+`).FindString(read(t, "config/samples/platform/oncall.yaml"))
	g.Expect(read(t, "config/samples/local/on-call.yaml")).To(ContainSubstring("image: "+ntfy+"\n"), "the tested version")
}

// TestExamplesPageAPerson checks that the first level of every example escalation rule targets a specific user, because
// the on-call schedule may be empty.
func TestExamplesPageAPerson(t *testing.T) {
	texts := pages(t)
	for _, pattern := range []string{"config/samples/*/*.yaml", "config/samples/*/*/*.yaml"} {
		names, err := fs.Glob(os.DirFS(".."), pattern)
		NewWithT(t).Expect(names, err).NotTo(BeEmpty())
		for _, name := range names {
			texts[name] = read(t, name)
		}
	}
	for name, text := range texts {
		for _, levels := range strings.Split(text, "\n  levels:\n")[1:] {
			if first := strings.Split(levels, "timeout:")[1]; !strings.Contains(first, "kind: user") {
				t.Errorf("%s has a rule without a user in its first level", name)
			}
		}
	}
}

// TestWhatTheNodeSuitesRead checks the passages that test/e2e extracts from pages and samples, so that an incompatible
// edit is caught without running the end-to-end tests.
func TestWhatTheNodeSuitesRead(t *testing.T) {
	g := NewWithT(t)
	g.Expect(read(t, "docs/sandboxes/classes.md")).To(MatchRegexp("```yaml\nmodules:\n  tend:[^`]+10.0.0.1/32"))
	g.Expect(read(t, "docs/operate/monitoring.md")).To(MatchRegexp("(?s)## The prober.+```yaml\nmodules:\n  steward:\n    prober: http"))
	g.Expect(read(t, "docs/services/examples.md")).To(MatchRegexp("```yaml\nspec:\n  workload:\n[^`]+DB_HOST[^`]+DB_PASSWORD"))
	g.Expect(read(t, "config/samples/services/gitea.yaml")).To(MatchRegexp(`(?s)\n    storage: 10Gi\n.+database: \{`))
	g.Expect(read(t, "docs/on-call/alert-sources.md")).
		To(MatchRegexp("(?s)kind: TerdutAlertSource.+kind: AlertmanagerConfig.+timeout: 15m.+```yaml\nroute:\n.+\nreceivers:\n"))

	commands := strings.Join(commandsOf(t, read(t, "docs/start/production.md"), 0), "\n")
	g.Expect(commands).To(MatchRegexp(`(?s)feeds --wait.+test-alert.+terdut-first-user.+feeds --wait.+doctor.+test-alert[^\n]+` +
		`(\n[^\n]+ port-forward [^\n]+){2}$`))
}

// TestPlatformInstallsTheTestedVersions checks that the production guide and its samples install the dependency
// versions that the tests use, and that docs/reference/tested-versions.md lists the same versions.
func TestPlatformInstallsTheTestedVersions(t *testing.T) {
	const samples = "config/samples/platform/"
	installed := read(t, "docs/start/production.md") + read(t, samples+"monitoring.yaml") + read(t, samples+"oncall.yaml")
	for project, c := range map[string]struct{ file, pin, place string }{
		"CloudNativePG":       {"node/go.mod", "/cloudnative-pg v", "/cnpg-"},
		"barman-cloud plugin": {"barman/go.mod", "/plugin-barman-cloud v", "/plugin-barman-cloud/releases/download/v"},
		"Prometheus operator": {"prometheus-operator/go.mod", "/prometheus-operator v", "/prometheus-operator/releases/download/v"},
		"kube-state-metrics":  {"kube-state-metrics/go.mod", "/kube-state-metrics/v2 v", "/examples/standard?ref=v"},
		"metrics-server":      {"metrics-server/go.mod", "/metrics-server v", "/metrics-server/releases/download/v"},
		"Prometheus":          {"prometheus/go.mod", "/prometheus/prometheus v", "version: v"},
		"Alertmanager":        {"node/go.mod", "/prometheus/alertmanager v", "version: v"},
		"ntfy":                {"install.sh", "ntfy=", "/ntfy:v"},
	} {
		g := NewWithT(t)
		pin := regexp.MustCompile(regexp.QuoteMeta(c.pin) + `(\d+\.\d+)(\.\d+)`).FindStringSubmatch(read(t, "test/programs/"+c.file))
		g.Expect(pin).NotTo(BeNil(), project)
		minor := pin[1]
		if project == "Prometheus" { // module v0.316.0 is release 3.16.0
			minor = strings.Replace(minor, "0.3", "3.", 1)
		}
		g.Expect(strings.Contains(installed, c.place+minor+pin[2])).To(BeTrue(), "%s is tested in version %s%s", project, minor, pin[2])
		g.Expect(read(t, "docs/reference/tested-versions.md")).
			To(MatchRegexp(`(?m)^\| %s \|[^|]*\|[^|]* %s\b`, project, regexp.QuoteMeta(minor)))
	}
}
