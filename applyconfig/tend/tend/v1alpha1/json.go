package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// This file is not generated. A client decodes the answer to an apply into the apply configuration.

// UnmarshalJSON also reads an expiry that is a date.
func (b *AppSpecApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain AppSpecApplyConfiguration
	return json.Unmarshal(spelling.Dates(data, "expiry"), (*plain)(b))
}

// UnmarshalJSON also reads cpu and monthlyCost as integers.
func (b *CapsApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain CapsApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "cpu", "monthlyCost"), (*plain)(b))
}

// UnmarshalJSON also reads a request that is an integer.
func (b *PromotionRequestApplyConfiguration) UnmarshalJSON(data []byte) error {
	type plain PromotionRequestApplyConfiguration
	return json.Unmarshal(spelling.Integers(data, "request"), (*plain)(b))
}
