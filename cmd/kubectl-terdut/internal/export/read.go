package export

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/semaphore"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/servercheck"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// response is a decoded response, and how its properties differ from the OpenAPI description.
type response[T any] struct {
	value T
	servercheck.Mismatch
}

// read calls an operation of the server, and compares the response with the operation's description.
func read[T any](ctx context.Context, t *throttle, operationID string, call func(context.Context) (T, error)) (r response[T], err error) {
	var body bytes.Buffer
	err = t.send(ctx, func() (failure error) {
		r.value, failure = call(context.WithValue(ctx, bodyKey{}, &body))
		return failure
	})
	if err == nil {
		r.Mismatch, err = servercheck.Inspect(operationID, body.Bytes())
	}
	return r, err
}

// teamContent holds the objects that belong to a team. The value of policy is nil if the team has none.
type teamContent struct {
	policy       response[*terdutapi.EscalationPolicy]
	switches     response[[]terdutapi.DeadmanSwitch]
	integrations response[[]terdutapi.Integration]
}

// readTeam reads the objects of a team. It is safe for concurrent use.
func (e *Exporter) readTeam(ctx context.Context, team terdutapi.Team) (c teamContent, err error) {
	if transient.MatchString(team.Name) {
		return c, nil
	}
	c.policy, err = read(ctx, &e.throttle, "GetEscalation", ofTeam(team, e.api.GetEscalation))
	if err == nil || errors.Is(err, terdutapi.ErrNotFound) {
		c.switches, err = read(ctx, &e.throttle, "ListDeadmanSwitches", ofTeam(team, e.api.ListDeadmanSwitches))
	}
	if err == nil {
		c.integrations, err = read(ctx, &e.throttle, "ListIntegrations", ofTeam(team, e.api.ListIntegrations))
	}
	if err != nil {
		return c, fmt.Errorf("read team %q: %w", team.Name, err)
	}
	return c, nil
}

func ofTeam[T any](team terdutapi.Team, call func(context.Context, int64) (T, error)) func(context.Context) (T, error) {
	return func(ctx context.Context) (T, error) { return call(ctx, team.ID) }
}

// maxRejections is the number of consecutive 429 responses after which a throttled export fails.
const maxRejections = 5

// throttle lets requests run concurrently until the server responds with 429. From then on, it sends one request at a
// time, and waits after each 429 for as long as the server requests.
type throttle struct {
	// resume is the earliest time for the next request. It is nil until the first 429.
	resume atomic.Pointer[time.Time]

	// turn admits one request, and guards rejections.
	turn *semaphore.Weighted
	// rejections holds the errors since the last request that was not rejected.
	rejections []error
}

func (t *throttle) send(ctx context.Context, request func() error) error {
	if t.resume.Load() == nil {
		if err := request(); !t.isRejected(err) {
			return err
		}
	}
	if err := t.turn.Acquire(ctx, 1); err != nil {
		return err
	}
	defer t.turn.Release(1)
	for len(t.rejections) < maxRejections {
		select {
		case <-time.After(time.Until(*t.resume.Load())):
		case <-ctx.Done():
			return ctx.Err()
		}
		err := request()
		if !t.isRejected(err) {
			t.rejections = nil
			return err
		}
		t.rejections = append(t.rejections, err)
	}
	return t.rejections[0]
}

// isRejected reports whether err is a 429 response, and postpones the next request in that case.
func (t *throttle) isRejected(err error) bool {
	rejection, ok := errors.AsType[*terdutapi.Error](err)
	if !ok || !errors.Is(err, terdutapi.ErrRateLimited) {
		return false
	}
	t.resume.Store(new(time.Now().Add(max(rejection.RetryAfter, time.Second))))
	return true
}
