// Package chart_test renders the chart, without a cluster. Package install next to it installs the chart on a real API
// server.
package chart_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/helm"
)

const chart = "../../charts/terdut-operator"

var update = flag.Bool("update", false, "write the golden files")

// render runs helm template with some values.
func render(t *testing.T, values string) (string, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "values.yaml")
	if err := os.WriteFile(file, []byte(values), 0o600); err != nil {
		t.Fatal(err)
	}
	h := helm.Helm{Home: t.TempDir()}
	return h.Run(t.Context(), "template", "terdut-operator", chart, "--namespace=terdut-system", "--values="+file)
}

// TestRendered compares the chart, rendered with each set of values in testdata, with a golden file. Package install
// applies the golden files to an API server.
func TestRendered(t *testing.T) {
	for _, name := range []string{"default", "full", "namespaced", "server", "steward", "tend"} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			values, err := os.ReadFile(filepath.Join("testdata", name+".yaml"))
			g.Expect(err).NotTo(HaveOccurred())
			got, err := render(t, string(values))
			g.Expect(err).NotTo(HaveOccurred())
			got = withoutEmptyDocuments(withoutEmptyLines(got))
			golden := filepath.Join("testdata", name+".golden.yaml")
			if *update {
				g.Expect(os.WriteFile(golden, []byte(got), 0o644)).To(Succeed())
			}
			want, err := os.ReadFile(golden)
			g.Expect(err).NotTo(HaveOccurred())
			if diff := cmp.Diff(string(want), got); diff != "" {
				t.Errorf("%s differs (-want +got); if this is intended, run the test with -update:\n%s", golden, diff)
			}
		})
	}
}

// withoutEmptyLines removes empty lines, in which versions of Helm differ.
func withoutEmptyLines(text string) string {
	lines := slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return strings.TrimSpace(line) == "" })
	return strings.Join(lines, "\n") + "\n"
}

// withoutEmptyDocuments removes the separators of empty documents, which only some versions of Helm print.
func withoutEmptyDocuments(text string) string {
	return regexp.MustCompile(`(?:(# Source: .*\n)(?:---\n)*)+`).ReplaceAllString(text, "$1")
}

func TestLint(t *testing.T) {
	h := helm.Helm{Home: t.TempDir()}
	output, err := h.Run(t.Context(), "lint", "--strict", chart)
	NewWithT(t).Expect(err).NotTo(HaveOccurred(), output)
}
