package docs_test

import (
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/integration/guides/page"
)

func TestPlatformTakesTwelveCommands(t *testing.T) {
	g := NewWithT(t)
	text := read(t, "docs/start/production.md")
	steps, err := page.Parse(text)
	g.Expect(err).NotTo(HaveOccurred())
	var commands []string
	for _, s := range steps[1:] { // the first installs the other projects
		commands = append(commands, s.Commands()...)
	}
	g.Expect(commands).To(And(HaveLen(12), Not(ContainElement(MatchRegexp(`&&|;`)))))
	g.Expect(text).To(ContainSubstring("takes 12 commands"))
}

// TestPlatformInstallsTheTestedVersions compares the page and its files with what the tests run, and with the table of versions.
func TestPlatformInstallsTheTestedVersions(t *testing.T) {
	const samples = "config/samples/platform/"
	installed := read(t, "docs/start/production.md") + read(t, samples+"monitoring.yaml") + read(t, samples+"oncall.yaml")
	for project, c := range map[string]struct{ file, pin, place string }{
		"CloudNativePG":       {"cnpg/go.mod", "/cloudnative-pg v", "/cnpg-"},
		"barman-cloud plugin": {"barman/go.mod", "/plugin-barman-cloud v", "/plugin-barman-cloud/releases/download/v"},
		"Prometheus operator": {"prometheus-operator/go.mod", "/prometheus-operator v", "/prometheus-operator/releases/download/v"},
		"kube-state-metrics":  {"kube-state-metrics/go.mod", "/kube-state-metrics/v2 v", "/examples/standard?ref=v"},
		"metrics-server":      {"metrics-server/go.mod", "/metrics-server v", "/metrics-server/releases/download/v"},
		"Prometheus":          {"prometheus/go.mod", "/prometheus/prometheus v", "version: v"},
		"Alertmanager":        {"alertmanager/go.mod", "/prometheus/alertmanager v", "version: v"},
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
		g.Expect(read(t, "docs/reference/tested-versions.md")).To(MatchRegexp(`(?m)^\| %s \|[^|]*\|[^|]* %s\b`, project, regexp.QuoteMeta(minor)))
	}
}
