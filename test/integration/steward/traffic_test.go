//go:build integration

package steward_test

import (
	"net/http"
	"slices"
	"strings"
	"sync"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// recorder records what the operator of Applications asks of the API server.
type recorder struct {
	mu     sync.Mutex
	writes []string
	// before has functions that are called once, before the next request "METHOD path" is sent.
	before map[string]func()
	// unanswered has the indexes of the updates that may yet be refused.
	unanswered sync.Map
}

func (r *recorder) wrap(next http.RoundTripper) http.RoundTripper {
	return testenv.RoundTripper(func(req *http.Request) (*http.Response, error) {
		request := req.Method + " " + req.URL.Path
		r.mu.Lock()
		before, index := r.before[request], len(r.writes)
		delete(r.before, request)
		if req.Method != http.MethodGet {
			r.writes = append(r.writes, request)
		}
		if req.Method == http.MethodPut {
			answered := make(chan struct{})
			r.unanswered.Store(index, answered)
			defer r.unanswered.Delete(index)
			defer close(answered)
		}
		r.mu.Unlock()
		if before != nil {
			before()
		}
		resp, err := next.RoundTrip(req)
		// A status that is refused is that of a cache which does not show the last one yet.
		if err == nil && req.Method == http.MethodPut && resp.StatusCode == http.StatusConflict {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.writes[index] = ""
		}
		return resp, err
	})
}

// interrupt calls f in the middle of a reconcile: before the next request "METHOD path".
func (r *recorder) interrupt(path string, f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.before[path] = f
}

// in returns the writes into a namespace from an index on, and the next index. It waits for the answers to
// updates, since a refused one is no write.
func (r *recorder) in(namespace string, from int) (writes []string, next int) {
	other := func(path string) bool { return !strings.Contains(path, "/namespaces/"+namespace+"/") }
	r.mu.Lock()
	sent := slices.Clone(r.writes)
	r.mu.Unlock()
	next = len(sent)
	for index := from; index < next; index++ {
		if answered, found := r.unanswered.Load(index); found && !other(sent[index]) {
			<-answered.(chan struct{})
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(r.writes[from:next]), other), next
}

// writes returns what the operator writes during three requested reconciles, except for the status that confirms each.
func (w *world) writes() []string {
	w.t.Helper()
	for range 2 { // the last change may be under way
		w.Reconcile(w.app)
	}
	_, from := traffic.in(w.Tenant, 0)
	const rounds = 3
	for range rounds {
		w.Reconcile(w.app)
	}
	writes, _ := traffic.in(w.Tenant, from)
	return testenv.WithoutConfirmations(writes, rounds)
}

// mostAttempts returns how often the most frequent write into the namespace was sent.
func (w *world) mostAttempts() (most int) {
	writes, _ := traffic.in(w.Tenant, 0)
	attempts := map[string]int{}
	for _, write := range writes {
		attempts[write]++
		most = max(most, attempts[write])
	}
	return most
}
