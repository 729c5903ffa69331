package v1alpha1

import (
	"encoding/json"

	"git.ryuvia.com/niklas/terdut-operator/api/spelling"
)

// UnmarshalJSON decodes an AppSpec, and accepts the expiry as either a timestamp or a date.
func (a *AppSpec) UnmarshalJSON(data []byte) error {
	type plain AppSpec
	return json.Unmarshal(spelling.Dates(data, "expiry"), (*plain)(a))
}

// UnmarshalJSON decodes a Caps block, and accepts cpu and monthlyCost as either strings or integers.
func (c *Caps) UnmarshalJSON(data []byte) error {
	type plain Caps
	return json.Unmarshal(spelling.Integers(data, "cpu", "monthlyCost"), (*plain)(c))
}

// UnmarshalJSON decodes a PromotionRequest, and accepts the request as either a string or an integer.
func (p *PromotionRequest) UnmarshalJSON(data []byte) error {
	type plain PromotionRequest
	return json.Unmarshal(spelling.Integers(data, "request"), (*plain)(p))
}

// UnmarshalJSON decodes a Limit from either a string or an integer.
func (l *Limit) UnmarshalJSON(data []byte) error {
	return json.Unmarshal(spelling.Integer(data), (*string)(l))
}
