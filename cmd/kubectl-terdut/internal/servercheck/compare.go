package servercheck

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// difference returns a difference at a part of an answer.
func (a answer) difference(edit, problem string) Difference {
	return Difference{Method: a.method, Path: a.path, Field: a.location, Problem: problem, Edit: edit}
}

// inDescription names elements of the description for Difference.Edit.
func inDescription(elements ...string) string {
	return strings.Join(slices.Compact(elements), ", ") + " in openapi/terdut.yaml"
}

// mismatch reports a difference that an edit of the description corrects.
func (c *caller) mismatch(a answer, format string, args ...any) {
	c.report(a.difference(inDescription(cmp.Or(a.element, a.id)), fmt.Sprintf(format, args...)))
}

// differ reports a difference in behaviour, which needs other code.
func (c *caller) differ(a answer, format string, args ...any) {
	c.report(a.difference(c.usedBy, fmt.Sprintf(format, args...)))
}

// tolerate reports a difference that the operator works with.
func (c *caller) tolerate(a answer, problem string) {
	d := a.difference("", problem)
	d.Tolerated = true
	if a.element != "" {
		d.Edit = inDescription(a.element)
	}
	c.report(d)
}

// report adds a difference to the result, unless that has one for the same field.
func (c *caller) report(d Difference) {
	d.Problem = c.redact(d.Problem)
	if !slices.ContainsFunc(c.result.Differences, func(known Difference) bool {
		known.Problem, known.Edit = d.Problem, d.Edit
		return known == d
	}) {
		c.result.Differences = append(c.result.Differences, d)
	}
}

// call sends a request that must succeed.
func (c *caller) call(ctx context.Context, name string, body any) answer {
	return c.wantSuccess(c.send(ctx, name, body))
}

// wantSuccess reports a failure, and every way in which a success breaks its schema.
func (c *caller) wantSuccess(a answer) answer {
	switch {
	case !a.ok():
		c.reportFailure(a)
	case a.schema.Schema == nil:
	case !a.isJSON && (a.method == http.MethodPut || a.method == http.MethodPatch):
		c.tolerate(a, fmt.Sprintf("answers %d without the object; the operator reads it back", a.status))
	case !a.isJSON:
		c.mismatch(a, "answers %d without JSON", a.status)
	case a.value != nil || !a.schema.Type.Is(openapi3.TypeArray):
		body, _ := json.Marshal(a.value)                         // it was decoded from JSON
		asSent, _ := parse(wire.EncodeTimeouts(a.route(), body)) // the client has turned timeouts into text
		c.reportInvalid(a, a.schema.VisitJSON(asSent, openapi3.MultiErrors()))
	}
	return a
}

// reportFailure reports an error, with the likely cause as the element to edit. A server that fails needs no edit.
func (c *caller) reportFailure(a answer) {
	switch {
	case errors.Is(a.err, terdutapi.ErrInvalid) && a.request.Schema != nil:
		c.report(a.difference(inDescription(a.request.objects()...), a.err.Error()))
	case errors.Is(a.err, terdutapi.ErrRouteMissing), a.status == http.StatusNotFound:
		c.report(a.difference(inDescription("the path of "+a.id), a.err.Error()))
	case errors.Is(a.err, terdutapi.ErrUnavailable), errors.Is(a.err, terdutapi.ErrRateLimited):
		c.report(a.difference("", a.err.Error()))
	default:
		c.differ(a, "%v", a.err)
	}
}

const (
	neverRead      = "the operator does not read it"
	noCreationTime = "the operator cannot see that a restored server uses an ID again"
)

// dispensable lists the properties that the description requires but the operator works without, with the effect of their
// absence. A value in another format still differs, because the operator cannot decode the response.
var dispensable = map[string]string{
	"Me.has_password": neverRead,
	"User.email":      neverRead,
	"User.created_at": neverRead,

	"CreatedIntegration." + wire.CreatedIntegrationTeamID:           neverRead,
	"CreatedServiceAccountKey." + wire.CreatedServiceAccountKeyName: neverRead,
	"DeadmanSwitch." + wire.DeadmanSwitchTeamID:                     neverRead,
	"Integration." + wire.IntegrationTeamID:                         neverRead,

	"CreatedServiceAccount." + wire.CreatedServiceAccountCreatedAt: noCreationTime,
	"ServiceAccount." + wire.ServiceAccountCreatedAt:               noCreationTime,
}

// reportInvalid reports the errors of a validation, without the values.
func (c *caller) reportInvalid(a answer, err error) {
	switch e := err.(type) { //nolint:errorlint // errors.As would find only the first one
	case openapi3.MultiError:
		for _, one := range e {
			c.reportInvalid(a, one)
		}
	case *openapi3.SchemaError:
		for _, step := range e.JSONPointer() {
			if strings.Trim(step, "0123456789") != "" { // not an index
				a = a.property(step)
			}
		}
		if e.SchemaField == "allOf" { // a reference with an x-go-name
			c.reportInvalid(a, a.schema.VisitJSON(e.Value, openapi3.MultiErrors()))
			return
		}
		d := a.difference(inDescription(cmp.Or(a.element, a.id)), "")
		if c.invalid[d] || e.SchemaField == "nullable" { // the operator reads null as an empty value
			return
		}
		c.invalid[d], d.Problem = true, e.Reason
		if effect, isDispensable := dispensable[a.element]; isDispensable && e.SchemaField == "required" {
			c.tolerate(a, "missing; "+effect)
			return
		}
		switch e.SchemaField {
		case "required":
			d.Problem = "missing"
		case "format":
			d.Problem = "not in the format " + e.Schema.Format
		}
		d.Problem += unknownFields(answer{schema: schema{Schema: e.Schema}, value: e.Value})
		c.report(d)
	}
}

// unknownFields names the fields of an object that its schema does not have: one of them may be the missing one.
func unknownFields(object answer) string {
	names := object.unknown()
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("; the answer has %q", names[:min(len(names), 10)])
}

// wantError reports an answer that is not a certain error of terdutapi. what names the request.
func (c *caller) wantError(a answer, want error, what string) {
	status := map[error]string{
		terdutapi.ErrInvalid: "400 or 422", terdutapi.ErrUnauthorized: "401", terdutapi.ErrForbidden: "403",
		terdutapi.ErrNotFound: "404", terdutapi.ErrConflict: "409",
	}[want]
	if a.ok() {
		c.differ(a, "%s: want %s, got %d", what, status, a.status)
	} else if !errors.Is(a.err, want) {
		c.differ(a, "%s: want %s with a JSON error, got %v", what, status, a.err)
	}
}

// wantValues reports each field of a request that has another value in an answer. The two may have other names for a field.
func (c *caller) wantValues(object, sent answer) {
	if !object.isJSON { // wantSuccess has reported it
		return
	}
	for _, name := range sent.names() {
		want, got := sent.property(name), object.field(sent.schema.goName(name))
		problem := c.compare(got, want)
		if problem == "" {
			continue
		}
		if got.value == nil {
			problem += unknownFields(object)
		}
		c.report(got.difference(inDescription(want.element, got.element), problem))
	}
}

// compare returns how a scalar or the length of a list differs, or "". It reports what differs in the objects of a list.
func (c *caller) compare(got, want answer) string {
	if !want.isList() {
		if wanted, is := scalar(want.value), scalar(got.value); !sameValue(wanted, is) {
			return fmt.Sprintf("want %q, got %q", wanted, is)
		}
		return ""
	}
	wanted, items := want.items(), got.items()
	if len(items) != len(wanted) {
		return fmt.Sprintf("want a list of %d, got %d", len(wanted), len(items))
	}
	for i := range wanted {
		c.wantValues(items[i], wanted[i])
	}
	return ""
}

// scalar returns a value as text. It shows nothing of an object or a list.
func scalar(value any) string {
	switch value.(type) {
	case nil:
		return ""
	case []any:
		return "[...]"
	case map[string]any:
		return "{...}"
	}
	return fmt.Sprint(value)
}

var decoration = strings.NewReplacer("{", "", "}", "", `"`, "", " ", "")

// sameValue reports whether two texts are spellings of one value, such as 90m and 1h30m0s, or a=b and {a="b"}. An omitted
// number is 0.
func sameValue(want, got string) bool {
	a, errA := time.ParseDuration(want)
	b, errB := time.ParseDuration(got)
	return errA == nil && errB == nil && a == b || strings.EqualFold(want, decoration.Replace(got)) || want == "0" && got == ""
}
