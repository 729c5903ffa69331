package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// UnmarshalJSON decodes a Database, and accepts the version as either a string or an integer.
func (d *Database) UnmarshalJSON(data []byte) error {
	type plain Database
	return json.Unmarshal(spelling.Integers(data, "version"), (*plain)(d))
}

// UnmarshalJSON decodes a Metrics block, and accepts the port as either a string or an integer.
func (m *Metrics) UnmarshalJSON(data []byte) error {
	type plain Metrics
	return json.Unmarshal(spelling.Integers(data, "port"), (*plain)(m))
}

// UnmarshalJSON decodes an Objectives block, and accepts the availability as either a string or an integer.
func (o *Objectives) UnmarshalJSON(data []byte) error {
	type plain Objectives
	return json.Unmarshal(spelling.Integers(data, "availability"), (*plain)(o))
}
