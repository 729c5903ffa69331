package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// This file is not generated. A client decodes the response to an apply request into the apply configuration, so the
// apply configurations must accept the same JSON forms as the API types.

// UnmarshalJSON decodes an App spec, and accepts the expiry as either a timestamp or a date.
func (b *AppSpecApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain AppSpecApplyConfiguration
	return json.Unmarshal(spelling.Dates(data, "expiry"), (*plain)(b))
}

// UnmarshalJSON decodes a caps configuration, and accepts cpu and monthlyCost as either strings or integers.
func (b *CapsApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain CapsApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "cpu", "monthlyCost"), (*plain)(b))
}

// UnmarshalJSON decodes a promotion request, and accepts the request as either a string or an integer.
func (b *PromotionRequestApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain PromotionRequestApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "request"), (*plain)(b))
}
