// Package servercheck tests whether a terdut-server behaves as the operator assumes. The assumptions are documented in
// docs/development/wire-assumptions.md, and are tested in a temporary team. Start reading at [Check.Run] and at the
// list in assumptions.go.
//
// The server may violate any of the assumptions, so the check follows these safety rules:
//   - It changes an object only after a list response has shown the object's ID together with a name that the check
//     generated, or with the ID of the temporary team.
//   - It never sends an alert.
//   - The temporary team has no one to page while it has a dead man's switch.
package servercheck

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"
)

// cleanupTimeout limits how long the deletion of the temporary team may take. The deletion also runs after the user
// interrupts the check.
const cleanupTimeout = time.Minute

// Outcome is the verdict of testing one assumption about the server.
type Outcome string

// These are the possible outcomes of testing an assumption.
const (
	// Holds means that the server behaves as assumed.
	Holds Outcome = "holds"
	// Differs means that the server deviates from the assumption in a way that would make the operator fail or cause
	// harm.
	Differs Outcome = "differs"
	// Tolerated means that the server deviates from the assumption in a way that the operator can handle, such as a
	// missing optional route.
	Tolerated Outcome = "tolerated"
	// Skipped means that the assumption could not be tested completely.
	Skipped Outcome = "skipped"
)

// Difference describes one way in which a response of the server deviates from the operator's assumptions.
type Difference struct {
	// Method is the HTTP method of the request.
	Method string `json:"method"`
	// Path is the path template from openapi/terdut.yaml, so it contains no actual IDs or keys.
	Path string `json:"path"`
	// Field is the path of the affected value in the response body. It is empty if the difference concerns the whole
	// response.
	Field string `json:"field,omitempty"`
	// Problem describes the deviation, with all keys redacted.
	Problem string `json:"problem"`
	// Tolerated is true if the operator works despite the difference.
	Tolerated bool `json:"tolerated,omitempty"`
	// Edit tells a developer where to adapt the operator. It lists either the elements of openapi/terdut.yaml to
	// correct, or the package that relies on the assumption.
	Edit string `json:"edit,omitempty"`
}

// String formats the difference as a single line.
func (d Difference) String() string {
	line := d.Method + " " + d.Path + ": "
	if d.Field != "" {
		line += "field " + d.Field + ": "
	}
	line += d.Problem
	if d.Edit != "" {
		line += " (edit " + d.Edit + ")"
	}
	return line
}

// Result is the result of testing one assumption about the server.
type Result struct {
	// Assumption is a sentence that states the expected behaviour.
	Assumption string `json:"assumption"`
	// Outcome summarizes Differences and SkipReason.
	Outcome Outcome `json:"outcome"`
	// Differences lists the deviations that were found, including tolerated ones.
	Differences []Difference `json:"differences,omitempty"`
	// SkipReason explains why the assumption could not be tested completely.
	SkipReason string `json:"skipReason,omitempty"`
}

func (r *Result) differs() bool {
	return slices.ContainsFunc(r.Differences, func(d Difference) bool { return !d.Tolerated })
}

// Report contains the findings of one run of the check. It never contains API keys or webhook keys.
type Report struct {
	// Results contains one entry for each assumption, in the order in which they were tested.
	Results []Result `json:"results"`
	// Leftovers lists the teams and service accounts that earlier runs left behind and this run deleted.
	Leftovers []string `json:"removedLeftovers,omitempty"`
}

// Count returns the number of results that have the given outcome.
func (r *Report) Count(outcome Outcome) (n int) {
	for _, result := range r.Results {
		if result.Outcome == outcome {
			n++
		}
	}
	return n
}

// Check holds the state of one run of the check against a terdut-server.
type Check struct {
	*caller
	// name is the generated name of the temporary team. It is also used for the objects that are created in that team.
	name string
	// created records the kinds of objects that this run has tried to create, and that may therefore exist on the
	// server.
	created map[collection]bool
	// accountKey is the key of the service account that the check created. webhook and webhookKey are the path and the
	// key of the integration that it created. Each is empty if it is not available.
	accountKey, webhook, webhookKey string
}

// New returns a Check for the terdut-server at the given URL. The key must be the API key of an administrator. New does
// not send any requests.
func New(url, key string, client *http.Client) (*Check, error) {
	c, err := newCaller(url, key, client)
	if err != nil {
		return nil, err
	}
	return &Check{caller: c, name: newName(), created: map[collection]bool{}}, nil
}

// Run tests all assumptions, and calls progress with the result of each one. It deletes the temporary team even if ctx
// is cancelled. If Run returns an error, the report contains the results up to that point.
func (c *Check) Run(ctx context.Context, progress func(Result)) (*Report, error) {
	report := &Report{}
	if err := c.preflight(ctx); err != nil {
		return report, err
	}
	var err error
	if report.Leftovers, err = c.removeAll(ctx); err != nil {
		return report, fmt.Errorf("delete the objects left over from an earlier check: %w", err)
	}
	for _, a := range assumptions {
		result := c.try(ctx, a)
		if err = c.broken; err != nil {
			break
		}
		report.Results = append(report.Results, result)
		progress(result)
	}
	if !c.created[teams] {
		return report, err
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	c.broken = nil
	if _, cleanupErr := c.removeAll(ctx); cleanupErr != nil {
		return report, fmt.Errorf("the temporary team %s may be left on the server. Run the check again, or delete "+
			"the team manually. The cleanup failed: %w",
			c.name, cleanupErr)
	}
	return report, err
}

// preflight returns an error if the server is unreachable, responds with a server error, or rejects the API key.
func (c *Check) preflight(ctx context.Context) error {
	switch r := c.send(ctx, "ListTeams", nil); {
	case c.broken != nil:
		return c.broken
	case r.status == http.StatusUnauthorized || r.status == http.StatusForbidden:
		return fmt.Errorf("the server rejected the API key with status %d. Use the API key of an administrator", r.status)
	case r.status >= http.StatusInternalServerError:
		return errors.New(r.String() + ". Try again when the server is up")
	}
	return nil
}

func (c *Check) try(ctx context.Context, a assumption) Result {
	c.result = Result{Assumption: a.text, Outcome: Holds}
	c.usedBy = a.usedBy
	if a.needs != "" && c.ids[a.needs] == 0 {
		c.result.SkipReason = "there is no " + nouns[a.needs] + " to test with"
	} else {
		a.try(c, ctx)
	}
	switch {
	case c.result.differs():
		c.result.Outcome = Differs
	case c.result.SkipReason != "":
		c.result.Outcome = Skipped
	case len(c.result.Differences) > 0:
		c.result.Outcome = Tolerated
	}
	return c.result
}
