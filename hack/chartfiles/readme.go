package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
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
	content, err := table(strings.ReplaceAll(string(values), "  # enabled: false\n", "  enabled: false\n"))
	return before + begin + content + end + after, err
}

// table returns a Markdown table with a row for each chart value whose comment begins with "# --". It returns an error
// if a value has no such comment, unless the value is nested inside a documented value.
func table(values string) (string, error) {
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(values), &document); err != nil {
		return "", err
	}
	out, err := rows(document.Content[0], "")
	if err != nil {
		return "", err
	}
	return "| Value | Default | |\n|---|---|---|\n" + out, nil
}

// rows returns the table rows for the chart values in a YAML mapping, whose names begin with prefix.
func rows(mapping *yaml.Node, prefix string) (out string, err error) {
	var defaults map[string]any
	if err = mapping.Decode(&defaults); err != nil {
		return "", err
	}
	for pair := range slices.Chunk(mapping.Content, 2) {
		key, value := pair[0], pair[1]
		name := prefix + key.Value
		if text, ok := strings.CutPrefix(strings.ReplaceAll(key.HeadComment, "\n# ", " "), "# -- "); ok {
			out += fmt.Sprintf("| `%s` | %s | %s |\n", name, code(defaults[key.Value]), text)
			continue
		}
		if value.Kind != yaml.MappingNode || len(value.Content) == 0 {
			return "", fmt.Errorf("values.yaml does not document %s: add a comment that begins with \"# --\"", name)
		}
		var nested string
		if nested, err = rows(value, name+"."); err != nil {
			return "", err
		}
		out += nested
	}
	return out, nil
}

// code formats the default of a chart value as Markdown code. It returns "" if the default is null or an empty string.
func code(value any) string {
	if value == nil || value == "" {
		return ""
	}
	// Marshaling cannot fail, because the value was decoded from YAML.
	raw, _ := json.Marshal(value)
	return "`" + string(raw) + "`"
}
