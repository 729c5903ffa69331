// Package spelling helps to decode API fields that accept an alternative JSON form, such as the integer 16 for the
// string "16". Both the API types and the apply configurations use it when they decode. When they encode, they always
// write the canonical form.
package spelling

import (
	"encoding/json"
	"regexp"
)

// Integers returns the JSON object with each of the named fields converted to a string if its value is an integer.
func Integers(object []byte, fields ...string) []byte {
	return rewrite(object, fields, integer, `"$0"`)
}

// Integer converts a JSON integer to a JSON string. It returns any other JSON value unchanged.
func Integer(value []byte) []byte {
	return integer.ReplaceAll(value, []byte(`"$0"`))
}

// Dates returns the JSON object with each of the named fields converted to a timestamp at midnight UTC if its value is
// a date without a time.
func Dates(object []byte, fields ...string) []byte {
	return rewrite(object, fields, date, `"${1}T00:00:00Z"`)
}

var (
	// integer matches any JSON number, because the API server also accepts a value such as 2.0000000001 as an integer.
	integer = regexp.MustCompile(`^-?\d.*`)
	date    = regexp.MustCompile(`^"(\d{4}-\d\d-\d\d)"$`)
)

// rewrite applies the replacement to each named field of a JSON object whose value matches the pattern. If the input is
// not a JSON object, rewrite returns it unchanged and leaves any error to the caller's decoder.
func rewrite(object []byte, fields []string, match *regexp.Regexp, replacement string) []byte {
	var values map[string]json.RawMessage
	if json.Unmarshal(object, &values) != nil {
		return object
	}
	for _, field := range fields {
		if match.Match(values[field]) {
			values[field] = match.ReplaceAll(values[field], []byte(replacement))
			// This cannot fail, because every value is valid JSON.
			object, _ = json.Marshal(values)
		}
	}
	return object
}
