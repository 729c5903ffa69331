package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// This file is not generated. A client decodes the response to an apply request into the apply configuration, so the
// apply configurations must accept the same JSON forms as the API types.

// UnmarshalJSON decodes a database configuration, and accepts the version as either a string or an integer.
func (b *DatabaseApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain DatabaseApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "version"), (*plain)(b))
}

// UnmarshalJSON decodes a metrics configuration, and accepts the port as either a string or an integer.
func (b *MetricsApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain MetricsApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "port"), (*plain)(b))
}

// UnmarshalJSON decodes an objectives configuration, and accepts the availability as either a string or an integer.
func (b *ObjectivesApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain ObjectivesApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "availability"), (*plain)(b))
}
