// Package yamltext writes YAML in the style of kubectl, without changing any text.
//
// Use it instead of Marshal and JSONToYAML of sigs.k8s.io/yaml. Those functions pass JSON to a YAML parser, which
// rejects some characters that JSON leaves unescaped, such as U+007F, and reads U+0085 as a space.
package yamltext

import (
	"bytes"
	"encoding/json"

	"go.yaml.in/yaml/v2"
)

// Marshal returns the JSON form of a value as a YAML document with sorted keys. Do not trim the result, because white
// space at its end can belong to the last value.
func Marshal(value any) (string, error) {
	raw, err := json.Marshal(value)
	if err != nil {
		return "", err
	}
	var fields any
	decoder := json.NewDecoder(bytes.NewReader(raw))
	// Otherwise large integers would be rounded, and written with an exponent.
	decoder.UseNumber()
	if err = decoder.Decode(&fields); err != nil {
		return "", err
	}
	text, err := yaml.Marshal(fields)
	return string(text), err
}
