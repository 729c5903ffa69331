package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"
)

// readme returns the chart's README, with the table of values regenerated from the comments in values.yaml.
func readme(chart string) (string, error) {
	values, err := os.ReadFile(filepath.Join(chart, "values.yaml"))
	if err != nil {
		return "", err
	}
	existing, err := os.ReadFile(filepath.Join(chart, "README.md"))
	if err != nil {
		return "", err
	}
	const begin, end = "<!-- values -->\n", "<!-- end of values -->"
	before, rest, _ := strings.Cut(string(existing), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		return "", errors.New("README.md has no place for the values")
	}
	rows, err := table(string(values))
	return before + begin + rows + end + after, err
}

var keyLine = regexp.MustCompile(`^( *)([A-Za-z]+):(.*)$`)

// table returns a Markdown table with a row for each chart value whose comment begins with "# --". It returns an error
// if a value has no such comment, unless the value is nested inside a documented value.
func table(values string) (string, error) {
	var defaults any
	if err := yaml.UnmarshalStrict([]byte(values), &defaults); err != nil {
		return "", err
	}
	out := "| Value | Default | |\n|---|---|---|\n"
	var path, comment []string
	// documented is the nesting depth of the most recent documented value. It is -1 at the start, and after a parent
	// key that is neither documented nor inside a documented value.
	documented := -1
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
		isInsideDocumented := documented >= 0 && depth > documented
		if !isDocumented && isInsideDocumented {
			continue
		}
		switch {
		case isDocumented:
			documented = depth
			out += fmt.Sprintf("| `%s` | %s | %s |\n", name, defaultOf(defaults, path), text)
		case strings.TrimSpace(key[3]) != "":
			return "", fmt.Errorf("values.yaml does not document %s: add a comment that begins with \"# --\"", name)
		default:
			documented = -1
		}
	}
	return out, nil
}

// defaultOf returns the default of the chart value at the given path, formatted as Markdown code. It returns "" if the
// default is null or an empty string.
func defaultOf(defaults any, path []string) string {
	for _, key := range path {
		defaults = defaults.(map[string]any)[key]
	}
	if defaults == nil || defaults == "" {
		return ""
	}
	// Marshaling cannot fail, because the value was decoded from YAML.
	raw, _ := json.Marshal(defaults)
	return "`" + string(raw) + "`"
}
