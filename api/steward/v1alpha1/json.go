package v1alpha1

import (
	"encoding/json"

	"k8s.io/apimachinery/pkg/util/intstr"
)

// UnmarshalJSON also reads a port that is written as a number.
func (m *Metrics) UnmarshalJSON(data []byte) error {
	type plain Metrics
	decoded := struct {
		// plain has all other fields.
		*plain `json:",inline"`
		// port hides that of plain.
		Port intstr.IntOrString `json:"port"`
	}{(*plain)(m), intstr.FromString(m.Port)}
	err := json.Unmarshal(data, &decoded)
	m.Port = decoded.Port.String()
	return err
}
