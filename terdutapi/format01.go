package terdutapi

// This file keeps the package compatible with programs that were written for version 0.1.

import (
	"cmp"
	"encoding/json"
	"errors"
)

// ErrBadArgument indicates that a request was not sent because an argument cannot identify any object, such as an ID of
// 0.
var ErrBadArgument = errors.New("unusable argument")

// Archived is the type of the query parameter that selects archived alerts or incidents.
//
// Deprecated: use bool.
type Archived = bool

// UnmarshalJSON implements json.Unmarshaler. If the deprecated CreatedAt field is absent, it is set to TriggeredAt.
func (i *Incident) UnmarshalJSON(data []byte) error {
	type plain Incident
	err := json.Unmarshal(data, (*plain)(i))
	i.CreatedAt = cmp.Or(i.CreatedAt, i.TriggeredAt)
	return err
}

// UnmarshalJSON implements json.Unmarshaler. If the deprecated Content field is absent, it is set to Detail.
func (e *TimelineEvent) UnmarshalJSON(data []byte) error {
	type plain TimelineEvent
	err := json.Unmarshal(data, (*plain)(e))
	e.Content = cmp.Or(e.Content, e.Detail)
	return err
}
