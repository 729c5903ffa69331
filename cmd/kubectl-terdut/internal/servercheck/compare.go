package servercheck

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// differ reports a difference.
func (w *wire) differ(a answer, field, format string, args ...any) {
	w.report(Difference{Method: a.method, Path: a.path, Field: field, Problem: fmt.Sprintf(format, args...)})
}

// tolerate reports a difference that the operator works with.
func (w *wire) tolerate(a answer, field, problem string) {
	w.report(Difference{Method: a.method, Path: a.path, Field: field, Problem: problem, Tolerated: true})
}

// report adds a difference to the result, unless that has one for the same field.
func (w *wire) report(d Difference) {
	d.Problem = w.redact(d.Problem)
	if !slices.ContainsFunc(w.result.Differences, func(known Difference) bool {
		known.Problem = d.Problem
		return known == d
	}) {
		w.result.Differences = append(w.result.Differences, d)
	}
}

// call sends a request that must succeed.
func (w *wire) call(ctx context.Context, name string, body any) answer {
	return w.wantSuccess(w.send(ctx, name, body))
}

// wantSuccess reports a failure, and every way in which a success breaks its schema.
func (w *wire) wantSuccess(a answer) answer {
	switch schema := a.schema(); {
	case !a.ok():
		w.differ(a, "", "%v", a.err)
	case schema == nil:
	case !a.isJSON && (a.method == http.MethodPut || a.method == http.MethodPatch):
		w.tolerate(a, "", fmt.Sprintf("answers %d without the object; the operator reads it back", a.status))
	case !a.isJSON:
		w.differ(a, "", "answers %d without JSON", a.status)
	case a.value != nil || !schema.Type.Is(openapi3.TypeArray):
		w.reportInvalid(a, schema.VisitJSON(a.value, openapi3.MultiErrors()))
	}
	return a
}

// schema returns that of a success, or nil if it has no body.
func (o operation) schema() *openapi3.Schema {
	for status, response := range o.responses.Map() {
		if media := response.Value.Content["application/json"]; status != "default" && media != nil {
			return media.Schema.Value
		}
	}
	return nil
}

var indexes = regexp.MustCompile(`\b\d+(\.|$)`)

// reportInvalid reports the errors of a validation, without the values.
func (w *wire) reportInvalid(a answer, err error) {
	switch e := err.(type) { //nolint:errorlint // errors.As would find only the first one
	case openapi3.MultiError:
		for _, one := range e {
			w.reportInvalid(a, one)
		}
	case *openapi3.SchemaError:
		d := Difference{Method: a.method, Path: a.path, Field: indexes.ReplaceAllString(strings.Join(e.JSONPointer(), "."), "")}
		if w.invalid[d] || e.SchemaField == "nullable" { // the operator reads null as an empty value
			return
		}
		w.invalid[d], d.Problem = true, e.Reason
		switch e.SchemaField {
		case "required":
			d.Problem = "missing"
		case "format":
			d.Problem = "not in the format " + e.Schema.Format
		}
		d.Problem += unknownFields(e)
		w.report(d)
	}
}

// unknownFields names the fields of an object that its schema does not have: one of them may be the missing one.
func unknownFields(e *openapi3.SchemaError) string {
	object, _ := e.Value.(map[string]any)
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(object)), func(name string) bool { return e.Schema.Properties[name] != nil })
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("; the answer has %q", names[:min(len(names), 10)])
}

// wantError reports an answer that is not a certain error of terdutapi. what names the request.
func (w *wire) wantError(a answer, want error, field, what string) {
	status := map[error]string{
		terdutapi.ErrInvalid: "400 or 422", terdutapi.ErrUnauthorized: "401", terdutapi.ErrForbidden: "403",
		terdutapi.ErrNotFound: "404", terdutapi.ErrConflict: "409",
	}[want]
	if a.ok() {
		w.differ(a, field, "%s: want %s, got %d", what, status, a.status)
	} else if !errors.Is(a.err, want) {
		w.differ(a, field, "%s: want %s with a JSON error, got %v", what, status, a.err)
	}
}

// wantValues reports each field of a request that has another value in an answer.
func (w *wire) wantValues(a answer, request any) {
	if !a.isJSON { // wantSuccess has reported it
		return
	}
	var want any
	content, _ := json.Marshal(request) // a type of terdutapi
	decoder := json.NewDecoder(bytes.NewReader(content))
	decoder.UseNumber()
	_ = decoder.Decode(&want) // it was encoded above
	w.compare(a, "", want)
}

func (w *wire) compare(got answer, field string, want any) {
	switch want := want.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(want)) {
			w.compare(got.field(name), strings.TrimPrefix(field+"."+name, "."), want[name])
		}
	case []any:
		items := got.items()
		if len(items) != len(want) {
			w.differ(got, field, "want a list of %d, got %d", len(want), len(items))
			return
		}
		for i := range want {
			w.compare(items[i], field, want[i])
		}
	default:
		if wanted, is := scalar(want), scalar(got.value); !sameValue(wanted, is) {
			w.differ(got, field, "want %q, got %q", wanted, is)
		}
	}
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
