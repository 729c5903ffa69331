package client

import (
	"context"
	"errors"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Shift describes who is on call today. The zero value means that the server did not say.
type Shift struct {
	// IsKnown is true if the server has answered the question.
	IsKnown bool
	// UserID is the ID of the user who is on call, or 0 if nobody is.
	UserID int64
}

// OnCall returns today's shift. The endpoint is only assumed to exist, so any failure results in an unknown shift.
func (s *Server) OnCall(ctx context.Context, fresh bool) Shift {
	shifts, err := s.shift.get(ctx, fresh)
	if err != nil {
		return Shift{}
	}
	return shifts[0]
}

func readShift(ctx context.Context, api *terdutapi.Client) ([]Shift, error) {
	entry, err := api.GetCurrentOnCall(ctx)
	if err == nil {
		return []Shift{{IsKnown: entry.UserID != 0, UserID: entry.UserID}}, nil
	}
	// A server without a schedule may respond with the same 404 as one with an empty schedule.
	if response, ok := errors.AsType[*terdutapi.Error](err); ok && errors.Is(err, terdutapi.ErrNotFound) && !response.RouteMissing {
		if _, err = api.GetSchedule(ctx, nil); err == nil {
			return []Shift{{IsKnown: true}}, nil
		}
	}
	// Cache the absence of the endpoint, but not a failure that may pass.
	if NotOffered(err) || Unreadable(err) || errors.Is(err, terdutapi.ErrForbidden) {
		return []Shift{{}}, nil
	}
	return nil, err
}
