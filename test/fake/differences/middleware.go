package differences

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// on applies a fault to some routes.
func on(fault refserver.Fault, routes ...string) refserver.FaultFunc {
	return func(_ *http.Request, route string) refserver.Fault {
		if slices.Contains(routes, route) {
			return fault
		}
		return nil
	}
}

// edit changes a body.
type edit func(body []byte) []byte

func unchanged(body []byte) []byte { return body }

// replace replaces a pattern by a template, as regexp.Regexp.ReplaceAll does.
func replace(pattern, template string) edit {
	compiled := regexp.MustCompile(pattern)
	return func(body []byte) []byte { return compiled.ReplaceAll(body, []byte(template)) }
}

// property returns the pattern of a JSON property with one of the names. Its two groups are the name, and a string or a number.
func property(names ...string) string {
	return `"(` + strings.Join(names, "|") + `)":("[^"]*"|[\d.]+)`
}

// without removes the JSON properties with these names, each with one adjacent comma. Their values must be scalars.
func without(names ...string) edit {
	scalar := `"(?:` + strings.Join(names, "|") + `)":(?:"[^"]*"|[\w.]+)`
	return replace(`(?:`+scalar+`,)+|,`+scalar+`(\})`, "$1")
}

// rewrite changes the bodies of a request and of its answer.
func rewrite(request, answer edit) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		relay(w, call(next, r, request(bodyOf(r))), answer)
	}
}

// InEnvelope returns a fault that moves a successful answer into a property with this name.
func InEnvelope(name string) refserver.Fault {
	return rewrite(unchanged, replace(`(?s).+`, `{"`+name+`":$0}`))
}

// refuseIf answers 400 to the requests whose body has a pattern, and changes the answers to the others.
func refuseIf(pattern, message string, answer edit) refserver.Fault {
	refused := regexp.MustCompile(pattern)
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		body := bodyOf(r)
		if refused.Match(body) {
			refserver.JSONError(http.StatusBadRequest, message)(w, r, next)
			return
		}
		relay(w, call(next, r, body), answer)
	}
}

// answerIf lets a fault replace the server's answers that contain a text.
func answerIf(text string, fault refserver.Fault) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		answer := call(next, r, bodyOf(r))
		if strings.Contains(answer.Body.String(), text) {
			fault(w, r, next)
			return
		}
		relay(w, answer, unchanged)
	}
}

func noRoute(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }

func bodyOf(r *http.Request) []byte {
	body, err := io.ReadAll(r.Body)
	must(err)
	return body
}

// call returns the server's answer to a request with a body.
func call(next http.Handler, r *http.Request, body []byte) *httptest.ResponseRecorder {
	r = r.Clone(r.Context())
	r.Body = io.NopCloser(bytes.NewReader(body))
	r.ContentLength = int64(len(body))
	r.GetBody = nil
	answer := httptest.NewRecorder()
	next.ServeHTTP(answer, r)
	return answer
}

// relay sends an answer, with a changed body if it is a success.
func relay(w http.ResponseWriter, answer *httptest.ResponseRecorder, change edit) {
	body := answer.Body.Bytes()
	if answer.Code < http.StatusMultipleChoices {
		body = change(body)
	}
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	_, _ = w.Write(body) // the caller may be gone
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
