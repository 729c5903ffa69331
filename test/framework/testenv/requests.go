package testenv

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
)

// Requests records the operator's requests to the API server. It is safe for concurrent use.
type Requests struct {
	mu                     sync.Mutex
	all, writes, forbidden []string
	bodies                 bytes.Buffer
}

// About returns the recorded requests that contain the given text, in the form "METHOD path".
func (r *Requests) About(text string) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.all), func(request string) bool { return !strings.Contains(request, text) })
}

// Writes returns the recorded write requests in the given namespaces, in the form "METHOD path". It excludes writes of
// Events and Leases.
func (r *Requests) Writes(namespaces ...string) []string {
	return slices.DeleteFunc(r.writesAndEvents(namespaces...), func(write string) bool { return strings.Contains(write, "/events") })
}

func (r *Requests) writesAndEvents(namespaces ...string) []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []string
	for _, write := range r.writes {
		_, below, _ := strings.Cut(write, "/namespaces/")
		if namespace, _, _ := strings.Cut(below, "/"); slices.Contains(namespaces, namespace) {
			out = append(out, write)
		}
	}
	return out
}

// Forbidden returns the requests that were denied because the operator's RBAC role does not permit them.
func (r *Requests) Forbidden() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.forbidden)
}

func (r *Requests) wrap(next http.RoundTripper) http.RoundTripper {
	return RoundTripper(func(req *http.Request) (*http.Response, error) {
		r.mu.Lock()
		r.all = append(r.all, req.Method+" "+req.URL.Path)
		r.mu.Unlock()
		if req.Method != http.MethodGet && !strings.Contains(req.URL.Path, "/leases") {
			if err := r.record(req); err != nil {
				return nil, err
			}
		}
		resp, err := next.RoundTrip(req)
		if err != nil || resp.StatusCode != http.StatusForbidden {
			return resp, err
		}
		body, err := io.ReadAll(resp.Body)
		// The body has been read completely, so a close error does not matter.
		_ = resp.Body.Close()
		resp.Body = io.NopCloser(bytes.NewReader(body))
		// RBAC denials contain the word "cannot". Other 403 responses come from admission control, and are not
		// recorded.
		if bytes.Contains(body, []byte("cannot ")) {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.forbidden = append(r.forbidden, req.Method+" "+req.URL.Path)
		}
		return resp, err
	})
}

// record stores a write request before it is sent. It also stores the request body for the search for leaked secrets,
// unless the request writes a Secret.
func (r *Requests) record(req *http.Request) error {
	var body []byte
	if req.GetBody != nil && !strings.Contains(req.URL.Path, "/secrets") {
		from, err := req.GetBody()
		if err == nil {
			body, err = io.ReadAll(from)
		}
		if err != nil {
			return err
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.bodies.Write(append(body, '\n'))
	r.writes = append(r.writes, req.Method+" "+req.URL.Path)
	return nil
}

// RoundTripper is a function that implements http.RoundTripper.
type RoundTripper func(*http.Request) (*http.Response, error)

// RoundTrip implements http.RoundTripper.
func (f RoundTripper) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }
