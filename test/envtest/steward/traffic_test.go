package steward_test

import (
	"net/http"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/testenv"
)

// recorder records what the operator of Applications asks of the API server.
type recorder struct {
	mu sync.Mutex
	// reads counts the live reads of each path.
	reads  map[string]int
	writes []string
	// before has functions that are called once, before the next request for a path is sent.
	before map[string]func()
}

func (r *recorder) wrap(next http.RoundTripper) http.RoundTripper {
	return testenv.RoundTripper(func(req *http.Request) (*http.Response, error) {
		r.mu.Lock()
		before := r.before[req.URL.Path]
		delete(r.before, req.URL.Path)
		r.mu.Unlock()
		if before != nil {
			before()
		}
		resp, err := next.RoundTrip(req)
		// A status that is refused is that of a cache which does not show the last one yet.
		old := err == nil && req.Method == http.MethodPut && resp.StatusCode == http.StatusConflict
		r.mu.Lock()
		defer r.mu.Unlock()
		if req.Method == http.MethodGet {
			r.reads[req.URL.Path]++
		} else if !old {
			r.writes = append(r.writes, req.Method+" "+req.URL.Path)
		}
		return resp, err
	})
}

// interrupt calls f in the middle of a reconcile: before the next request for a path.
func (r *recorder) interrupt(path string, f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.before[path] = f
}

// in returns how often the object of a namespace that is read most was read, and all writes there.
func (r *recorder) in(namespace string) (reads int, writes []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	other := func(path string) bool { return !strings.Contains(path, "/namespaces/"+namespace+"/") }
	for path, n := range r.reads {
		if !other(path) {
			reads = max(reads, n)
		}
	}
	return reads, slices.DeleteFunc(slices.Clone(r.writes), other)
}

// writes returns what the operator writes while it looks at the Application three times. It
// reads no object more than twice each time.
func (w *world) writes() []string {
	w.t.Helper()
	wait := func(more int) []string {
		before, _ := traffic.in(w.Tenant)
		w.Eventually(func() int {
			reads, _ := traffic.in(w.Tenant)
			return reads
		}).Should(BeNumerically(">=", before+more))
		_, writes := traffic.in(w.Tenant)
		return writes
	}
	before := wait(2) // the last change may be under way
	return wait(6)[len(before):]
}

// mostAttempts returns how often the most frequent write into the namespace was sent.
func (w *world) mostAttempts() (most int) {
	_, writes := traffic.in(w.Tenant)
	attempts := map[string]int{}
	for _, write := range writes {
		attempts[write]++
		most = max(most, attempts[write])
	}
	return most
}
