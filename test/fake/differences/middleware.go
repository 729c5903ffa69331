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

// on returns middleware that applies a fault to the given routes and leaves all other routes unchanged.
func on(fault refserver.Fault, routes ...string) refserver.FaultFunc {
	return func(_ *http.Request, route string) refserver.Fault {
		if slices.Contains(routes, route) {
			return fault
		}
		return nil
	}
}

// edit transforms the body of a request or a response.
type edit func(body []byte) []byte

func unchanged(body []byte) []byte { return body }

// replace returns an edit that replaces each match of a regular expression with a template, like
// regexp.Regexp.ReplaceAll.
func replace(pattern, template string) edit {
	compiled := regexp.MustCompile(pattern)
	return func(body []byte) []byte { return compiled.ReplaceAll(body, []byte(template)) }
}

// property returns a regular expression that matches a JSON property with one of the given names. The first group
// captures the name, and the second captures the value, which must be a string or a number.
func property(names ...string) string {
	return `"(` + strings.Join(names, "|") + `)":("[^"]*"|[\d.]+)`
}

// without returns an edit that removes the JSON properties with the given names, each together with one adjacent comma.
// The values of the properties must be scalars.
func without(names ...string) edit {
	scalar := `"(?:` + strings.Join(names, "|") + `)":(?:"[^"]*"|[\w.]+)`
	return replace(`(?:`+scalar+`,)+|,`+scalar+`(\})`, "$1")
}

// rewrite returns a fault that edits the request body before it reaches the server, and then edits the body of a
// successful response.
func rewrite(request, response edit) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		relay(w, call(next, r, request(bodyOf(r))), response)
	}
}

// InEnvelope returns a fault that wraps the body of each successful response in a JSON object, under the given property
// name.
func InEnvelope(name string) refserver.Fault {
	return rewrite(unchanged, replace(`(?s).+`, `{"`+name+`":$0}`))
}

// rejectIf returns a fault that responds with 400 and the given message if the request body matches a regular
// expression. It forwards all other requests to the server, and applies the given edit to successful responses.
func rejectIf(pattern, message string, response edit) refserver.Fault {
	rejected := regexp.MustCompile(pattern)
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		body := bodyOf(r)
		if rejected.Match(body) {
			refserver.JSONError(http.StatusBadRequest, message)(w, r, next)
			return
		}
		relay(w, call(next, r, body), response)
	}
}

// replaceResponseIf returns a fault that forwards each request to the server. If the response body contains the given
// text, it discards that response and lets the given fault respond instead.
func replaceResponseIf(text string, fault refserver.Fault) refserver.Fault {
	return func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		response := call(next, r, bodyOf(r))
		if strings.Contains(response.Body.String(), text) {
			fault(w, r, next)
			return
		}
		relay(w, response, unchanged)
	}
}

func noRoute(w http.ResponseWriter, r *http.Request, _ http.Handler) { http.NotFound(w, r) }

func bodyOf(r *http.Request) []byte {
	body, err := io.ReadAll(r.Body)
	must(err)
	return body
}

// call sends a copy of a request with the given body to the server, and returns the recorded response.
func call(next http.Handler, r *http.Request, body []byte) *httptest.ResponseRecorder {
	r = r.Clone(r.Context())
	r.Body = io.NopCloser(bytes.NewReader(body))
	r.ContentLength = int64(len(body))
	r.GetBody = nil
	response := httptest.NewRecorder()
	next.ServeHTTP(response, r)
	return response
}

// relay writes a recorded response to the client. If the response is successful, it first applies the given edit to the
// body.
func relay(w http.ResponseWriter, response *httptest.ResponseRecorder, change edit) {
	body := response.Body.Bytes()
	if response.Code < http.StatusMultipleChoices {
		body = change(body)
	}
	maps.Copy(w.Header(), response.Header())
	w.WriteHeader(response.Code)
	// A write error only means that the client has disconnected.
	_, _ = w.Write(body)
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
