package terdutapi

// This file serves programs that were written against version 0.1.

import (
	"cmp"
	"encoding/json"
	"errors"
)

// ErrBadArgument is a call that was not sent, because an argument can name nothing, such as the id 0.
var ErrBadArgument = errors.New("unusable argument")

// Archived is the parameter that selects archived alerts or incidents.
//
// Deprecated: use bool.
type Archived = bool

// UnmarshalJSON also fills CreatedAt, from TriggeredAt.
func (i *Incident) UnmarshalJSON(data []byte) error {
	type plain Incident
	err := json.Unmarshal(data, (*plain)(i))
	i.CreatedAt = cmp.Or(i.CreatedAt, i.TriggeredAt)
	return err
}

// UnmarshalJSON also fills Content, from Detail.
func (e *TimelineEvent) UnmarshalJSON(data []byte) error {
	type plain TimelineEvent
	err := json.Unmarshal(data, (*plain)(e))
	e.Content = cmp.Or(e.Content, e.Detail)
	return err
}
