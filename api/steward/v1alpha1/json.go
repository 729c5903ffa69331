package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// UnmarshalJSON also reads a version that is an integer.
func (d *Database) UnmarshalJSON(data []byte) error {
	type plain Database
	return json.Unmarshal(spelling.Integers(data, "version"), (*plain)(d))
}

// UnmarshalJSON also reads a port that is an integer.
func (m *Metrics) UnmarshalJSON(data []byte) error {
	type plain Metrics
	return json.Unmarshal(spelling.Integers(data, "port"), (*plain)(m))
}

// UnmarshalJSON also reads an availability that is an integer.
func (o *Objectives) UnmarshalJSON(data []byte) error {
	type plain Objectives
	return json.Unmarshal(spelling.Integers(data, "availability"), (*plain)(o))
}
