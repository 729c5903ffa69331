// Package promtool tests Prometheus alerting rules with the promtool command.
package promtool

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/programs"
)

// Program returns the path of a program from Debian's prometheus package. It skips or fails the test if the program
// cannot be used; see [programs.Need] for the exact rules.
func Program(t *testing.T, name string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		err = fmt.Errorf("%s is not installed: apt-get install prometheus", name)
	}
	programs.Need(t, err)
	return path
}

// command returns the path of promtool. It uses the version from Debian by default, and the version from Prometheus 3
// if the INTEROP environment variable is set.
func command(t *testing.T) string {
	t.Helper()
	if os.Getenv("INTEROP") == "" {
		return Program(t, "promtool")
	}
	path, err := programs.Path("promtool")
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// IsVersion2 reports whether the promtool that [Test] runs belongs to Prometheus 2.
func IsVersion2(t *testing.T) bool {
	t.Helper()
	output, err := exec.CommandContext(t.Context(), command(t), "--version").CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	return strings.HasPrefix(string(output), "promtool, version 2.")
}

// Load checks the contents of a rule file with promtool, and fails the test if Prometheus would not load them.
func Load(t *testing.T, rules []byte) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "rules.yaml")
	write(t, path, rules)
	if output, err := exec.CommandContext(t.Context(), command(t), "check", "rules", path).CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, output)
	}
}

// Test runs promtool unit test files against the given rules. The test files must refer to the rules as rules.yaml. In
// the returned map, the value for an alert name is true if at least one of the tests expects that alert to fire.
func Test(t *testing.T, rules []byte, tests ...string) map[string]bool {
	t.Helper()
	promtool, dir, fires := command(t), t.TempDir(), map[string]bool{}
	write(t, filepath.Join(dir, "rules.yaml"), rules)
	for _, name := range tests {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		path := filepath.Join(dir, filepath.Base(name))
		write(t, path, text)
		if output, runErr := exec.CommandContext(t.Context(), promtool, "test", "rules", path).CombinedOutput(); runErr != nil {
			t.Errorf("%v: %s", runErr, output)
		}
		firing(t, text, fires)
	}
	return fires
}

func write(t *testing.T, path string, text []byte) {
	t.Helper()
	if err := os.WriteFile(path, text, 0o600); err != nil {
		t.Fatal(err)
	}
}

// firing parses a promtool unit test file, and records in the fires map which alerts the file expects to fire. It
// considers both alert rule tests and PromQL tests that query the ALERTS metric.
func firing(t *testing.T, text []byte, fires map[string]bool) {
	t.Helper()
	var file struct {
		Tests []struct {
			Alerts []struct {
				Name   string `json:"alertname"`
				Firing []any  `json:"exp_alerts"`
			} `json:"alert_rule_test"`
			Queries []struct {
				Samples []struct {
					Labels string `json:"labels"`
				} `json:"exp_samples"`
			} `json:"promql_expr_test"`
		} `json:"tests"`
	}
	if err := yaml.Unmarshal(text, &file); err != nil {
		t.Fatal(err)
	}
	for _, test := range file.Tests {
		for _, alert := range test.Alerts {
			fires[alert.Name] = fires[alert.Name] || len(alert.Firing) > 0
		}
		for _, query := range test.Queries {
			for _, sample := range query.Samples {
				_, after, _ := strings.Cut(sample.Labels, `alertname="`)
				alert, _, _ := strings.Cut(after, `"`)
				fires[alert] = true
			}
		}
	}
}
