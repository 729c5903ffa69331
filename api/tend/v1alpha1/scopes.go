package v1alpha1

import (
	"bytes"
	"encoding/json"
)

// ReadOnly is the default access of a data scope.
const ReadOnly = "ReadOnly"

// EventScopesConverted is the reason of an Event of earlier releases.
//
// Deprecated: the operator does not convert scopes. The update that gives a stored App its class does.
const EventScopesConverted = "ScopesConverted"

// UnmarshalJSON also reads a scope that was stored as a bare name, whose access is then empty.
// Otherwise one such App would fail each list of all Apps.
func (s *DataScope) UnmarshalJSON(data []byte) error {
	*s = DataScope{}
	if bytes.HasPrefix(data, []byte(`"`)) {
		return json.Unmarshal(data, &s.Name)
	}
	type fields DataScope
	return json.Unmarshal(data, (*fields)(s))
}
