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

// difference returns a Difference for this response, or for the field of the response that the receiver refers to.
func (r response) difference(edit, problem string) Difference {
	return Difference{Method: r.method, Path: r.path, Field: r.location, Problem: problem, Edit: edit}
}

// inDescription formats a value for Difference.Edit that points to the given elements of the OpenAPI document.
func inDescription(elements ...string) string {
	return strings.Join(slices.Compact(elements), ", ") + " in openapi/terdut.yaml"
}

// mismatch records a difference that can be fixed by editing the OpenAPI document.
func (c *caller) mismatch(r response, format string, args ...any) {
	c.report(r.difference(inDescription(cmp.Or(r.element, r.id)), fmt.Sprintf(format, args...)))
}

// differ records a difference in the server's behaviour that requires a change to the operator's code.
func (c *caller) differ(r response, format string, args ...any) {
	c.report(r.difference(c.usedBy, fmt.Sprintf(format, args...)))
}

// tolerate records a difference that does not prevent the operator from working.
func (c *caller) tolerate(r response, problem string) {
	d := r.difference("", problem)
	d.Tolerated = true
	if r.element != "" {
		d.Edit = inDescription(r.element)
	}
	c.report(d)
}

// report adds a difference to the current result, with all keys redacted. It skips the difference if the result already
// contains one with the same operation, field and Tolerated value.
func (c *caller) report(d Difference) {
	d.Problem = c.redact(d.Problem)
	if !slices.ContainsFunc(c.result.Differences, func(known Difference) bool {
		known.Problem, known.Edit = d.Problem, d.Edit
		return known == d
	}) {
		c.result.Differences = append(c.result.Differences, d)
	}
}

// call sends a request that is expected to succeed, and records a difference if it fails or the response is invalid.
func (c *caller) call(ctx context.Context, name string, body any) response {
	return c.wantSuccess(c.send(ctx, name, body))
}

// wantSuccess records a difference if a request failed. If the request succeeded, it records each violation of the
// response schema.
func (c *caller) wantSuccess(r response) response {
	switch {
	case !r.ok():
		c.reportFailure(r)
	case r.schema.Schema == nil:
		// The operation has no response body to validate.
		return r
	case !r.isJSON && (r.method == http.MethodPut || r.method == http.MethodPatch):
		c.tolerate(r, fmt.Sprintf("returns %d without the updated object; the operator reads the object in a "+
			"separate request", r.status))
	case !r.isJSON:
		c.mismatch(r, "returns %d without a JSON body", r.status)
	case r.value != nil || !r.schema.Type.Is(openapi3.TypeArray):
		// The value was decoded from JSON, so encoding it cannot fail.
		body, _ := json.Marshal(r.value)
		// The client has converted timeouts to duration strings. Convert them back, to validate the body as the server
		// sent it.
		asSent, _ := parse(wire.EncodeTimeouts(r.route(), body))
		c.reportInvalid(r, r.schema.VisitJSON(asSent, openapi3.MultiErrors()))
	}
	return r
}

// reportFailure records a failed request as a difference. Depending on the error, the difference suggests editing the
// request schema, the operation's path or the operator's code. If the server is unavailable or limits the request rate,
// no edit is suggested.
func (c *caller) reportFailure(r response) {
	switch {
	case errors.Is(r.err, terdutapi.ErrInvalid) && r.request.Schema != nil:
		c.report(r.difference(inDescription(r.request.objects()...), r.err.Error()))
	case errors.Is(r.err, terdutapi.ErrRouteMissing), r.status == http.StatusNotFound:
		c.report(r.difference(inDescription("the path of "+r.id), r.err.Error()))
	case errors.Is(r.err, terdutapi.ErrUnavailable), errors.Is(r.err, terdutapi.ErrRateLimited):
		c.report(r.difference("", r.err.Error()))
	default:
		c.differ(r, "%v", r.err)
	}
}

const (
	neverRead      = "the operator does not read it"
	noCreationTime = "the operator cannot detect that a server reuses an ID after it is restored from a backup"
)

// dispensable lists the properties that are required by the OpenAPI document, but that the operator can work without.
// Each value explains the effect of a missing property. Only absence is tolerated: a value in the wrong format is still
// a real difference, because the operator could not decode the response.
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

// reportInvalid records a difference for each schema validation error in err. The messages do not include the invalid
// values.
func (c *caller) reportInvalid(r response, err error) {
	switch e := err.(type) { //nolint:errorlint // errors.As would find only the first one
	case openapi3.MultiError:
		for _, one := range e {
			c.reportInvalid(r, one)
		}
	case *openapi3.SchemaError:
		for _, step := range e.JSONPointer() {
			// Skip array indexes.
			if strings.Trim(step, "0123456789") != "" {
				r = r.property(step)
			}
		}
		// The document uses allOf only to attach an x-go-name to a reference. Validate against the referenced schema to
		// get the underlying errors.
		if e.SchemaField == "allOf" {
			c.reportInvalid(r, r.schema.VisitJSON(e.Value, openapi3.MultiErrors()))
			return
		}
		d := r.difference(inDescription(cmp.Or(r.element, r.id)), "")
		// Skip violations that were already reported. Also accept null, which the operator decodes as an empty value.
		if c.invalid[d] || e.SchemaField == "nullable" {
			return
		}
		// Use d as the map key before Problem is set, because the lookup above uses an empty Problem.
		c.invalid[d] = true
		d.Problem = e.Reason
		if effect, isDispensable := dispensable[r.element]; isDispensable && e.SchemaField == "required" {
			c.tolerate(r, "missing; "+effect)
			return
		}
		switch e.SchemaField {
		case "required":
			d.Problem = "missing"
		case "format":
			d.Problem = "not in the format " + e.Schema.Format
		}
		d.Problem += unknownFields(response{schema: schema{Schema: e.Schema}, value: e.Value})
		c.report(d)
	}
}

// unknownFields returns a message suffix that lists the fields of a JSON object that are not declared in its schema.
// This helps when an expected field is missing, because the server may have sent it under another name.
func unknownFields(object response) string {
	names := object.unknown()
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("; the response has the unknown fields %q", names[:min(len(names), 10)])
}

// wantError records a difference unless the request failed with the given terdutapi error. The last parameter describes
// the request in the message.
func (c *caller) wantError(r response, want error, what string) {
	status := map[error]string{
		terdutapi.ErrInvalid: "400 or 422", terdutapi.ErrUnauthorized: "401", terdutapi.ErrForbidden: "403",
		terdutapi.ErrNotFound: "404", terdutapi.ErrConflict: "409",
	}[want]
	if r.ok() {
		c.differ(r, "for %s, expected status %s, got %d", what, status, r.status)
	} else if !errors.Is(r.err, want) {
		c.differ(r, "for %s, expected status %s with a JSON error, got %v", what, status, r.err)
	}
}

// wantValues records a difference for each field of a request whose value is not the same in the object that the server
// returned. Fields are matched by their Go names, because the request and the response may use different JSON names.
func (c *caller) wantValues(object, sent response) {
	// A response that is not JSON has already been reported by wantSuccess.
	if !object.isJSON {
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

// compare returns a description of the mismatch if two scalars differ or two lists have different lengths, and ""
// otherwise. For lists of equal length, it compares the objects in them and records their differences directly.
func (c *caller) compare(got, want response) string {
	if !want.isList() {
		if wanted, is := scalar(want.value), scalar(got.value); !sameValue(wanted, is) {
			return fmt.Sprintf("expected %q, got %q", wanted, is)
		}
		return ""
	}
	wanted, items := want.items(), got.items()
	if len(items) != len(wanted) {
		return fmt.Sprintf("expected a list of length %d, got %d", len(wanted), len(items))
	}
	for i := range wanted {
		c.wantValues(items[i], wanted[i])
	}
	return ""
}

// scalar formats a JSON value as text. For an object or a list, it returns a placeholder that does not reveal the
// content.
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

// sameValue reports whether two strings represent the same value, such as 90m and 1h30m0s, or a=b and {a="b"}. A number
// that the server omitted counts as 0.
func sameValue(want, got string) bool {
	wantDuration, wantErr := time.ParseDuration(want)
	gotDuration, gotErr := time.ParseDuration(got)
	isSameDuration := wantErr == nil && gotErr == nil && wantDuration == gotDuration
	isOmittedZero := want == "0" && got == ""
	return isSameDuration || strings.EqualFold(want, decoration.Replace(got)) || isOmittedZero
}
