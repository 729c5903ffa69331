package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// This file is not generated. A client decodes the answer to an apply into the apply configuration.

// UnmarshalJSON also reads a version that is an integer.
func (b *DatabaseApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain DatabaseApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "version"), (*plain)(b))
}

// UnmarshalJSON also reads a port that is an integer.
func (b *MetricsApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain MetricsApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "port"), (*plain)(b))
}

// UnmarshalJSON also reads an availability that is an integer.
func (b *ObjectivesApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain ObjectivesApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "availability"), (*plain)(b))
}
