//go:build integration

package chart_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

// TestReadme compares the table of values in README.md with the comments in values.yaml.
func TestReadme(t *testing.T) {
	g := NewWithT(t)
	values, err := os.ReadFile(filepath.Join(chart, "values.yaml"))
	g.Expect(err).NotTo(HaveOccurred())
	path := filepath.Join(chart, "README.md")
	readme, err := os.ReadFile(path)
	g.Expect(err).NotTo(HaveOccurred())

	const begin, end = "<!-- values -->\n", "<!-- end of values -->"
	before, rest, _ := strings.Cut(string(readme), begin)
	_, after, found := strings.Cut(rest, end)
	g.Expect(found).To(BeTrue(), "README.md has no place for the values")
	golden.Compare(t, path, before+begin+table(t, string(values))+end+after)
}

var keyLine = regexp.MustCompile(`^( *)([A-Za-z]+):(.*)$`)

// table returns a row for each value with a comment that begins with "# --". A value without one is an error, unless it is
// part of a documented value.
func table(t *testing.T, values string) string {
	t.Helper()
	var defaults any
	if err := yaml.UnmarshalStrict([]byte(values), &defaults); err != nil {
		t.Fatal(err)
	}
	out := "| Value | Default | |\n|---|---|---|\n"
	var path, comment []string
	documented := -1 // the depth of the last documented value
	for line := range strings.SplitSeq(values, "\n") {
		if text, ok := strings.CutPrefix(strings.TrimSpace(line), "# "); ok {
			comment = append(comment, text)
			continue
		}
		text, isDocumented := strings.CutPrefix(strings.Join(comment, " "), "-- ")
		comment = nil
		key := keyLine.FindStringSubmatch(line)
		if key == nil {
			continue
		}
		depth := len(key[1]) / 2
		path = append(path[:depth], key[2])
		name := strings.Join(path, ".")
		switch {
		case isDocumented:
			documented = depth
			out += fmt.Sprintf("| `%s` | %s | %s |\n", name, defaultOf(t, defaults, path), text)
		case documented >= 0 && depth > documented:
		case strings.TrimSpace(key[3]) != "":
			t.Errorf("values.yaml does not document %s: add a comment that begins with \"# --\"", name)
		default:
			documented = -1
		}
	}
	return out
}

// defaultOf returns the default of a value; nothing if it is empty.
func defaultOf(t *testing.T, defaults any, path []string) string {
	t.Helper()
	for _, key := range path {
		defaults = defaults.(map[string]any)[key]
	}
	if defaults == nil || defaults == "" {
		return ""
	}
	raw, err := json.Marshal(defaults)
	if err != nil {
		t.Fatal(err)
	}
	return "`" + string(raw) + "`"
}
