//go:build bench

package bench

import (
	"bufio"
	"bytes"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

const (
	// crowdSize is large enough that the crowd still waits when the last newcomer arrives.
	crowdSize = 150
	newcomers = 3
)

// countCrowd checks how many teams of a crowd overtake a new team of another namespace: with default flags, and with a limit of
// requests that is reached on any machine, as the default is on a fast one.
func (w *world) countCrowd(r report) {
	r.figure("crowd-overtaking", w.overtaking("a", controllers.Options{Resync: defaultResync}), "", 20)
	limited := controllers.Options{Resync: defaultResync, ServerQPS: 50, ServerBurst: 10}
	r.figure("crowd-overtaking-at-qps-limit", w.overtaking("b", limited), "", 20)
}

// overtaking creates a crowd, and then newcomers in namespaces of their own. It returns the highest number of teams of the crowd
// that start between the arrival of a newcomer and its start.
func (w *world) overtaking(prefix string, options controllers.Options) float64 {
	progress(w.t, "creating a crowd of %d", crowdSize)
	ctx := w.t.Context()
	crowded := w.addTenant()
	var teams []*v1alpha1.TerdutTeam
	for i := range newcomers {
		teams = append(teams, w.team(w.addTenant(), prefix+"-newcomer", i))
	}
	// The crowd is there before the operator, so that it waits however fast the operator is.
	w.Expect(w.stop()).To(Succeed())
	w.parallel(crowdSize, func(i int) error { return w.Admin.Create(ctx, w.team(crowded, prefix+"-crowd", i)) })
	order := &startOrder{crowd: prefix + "-crowd", started: sets.New[string](), arrivedAt: map[string]int{}, startedAt: map[string]int{}}
	w.restart(options, order.wrap)

	for i, team := range teams {
		w.Eventually(order.crowdStarted, patience, "10ms").Should(BeNumerically(">=", (i+1)*workers))
		order.expect(team.Name)
		w.Expect(w.Admin.Create(ctx, team)).To(Succeed())
	}
	w.Eventually(order.crowdStarted).Should(Equal(crowdSize))
	worst := 0
	for _, team := range teams {
		w.waitUntilReady(team)
		arrived, started := order.of(team.Name)
		progress(w.t, "%s arrived when %d of the crowd had started, and started after %d", team.Name, arrived, started)
		w.Expect(arrived).To(BeNumerically("<", crowdSize-3*workers), "enough of the crowd must wait to exceed the budget")
		worst = max(worst, started-arrived)
	}
	for i := range crowdSize { // a restart would lose the keys that are on their way
		w.waitUntilReady(w.team(crowded, prefix+"-crowd", i))
	}
	return float64(worst)
}

// startOrder observes the operator's traffic with the API server. A team arrives with its first event in the operator's watch,
// and starts with the first request for it.
type startOrder struct {
	// crowd is the prefix of the names of the crowd.
	crowd string

	mu sync.Mutex
	// started has the teams of the crowd that have started.
	started sets.Set[string]
	// expected are the newcomers that have not arrived.
	expected []string
	// arrivedAt and startedAt have the size of started at these two moments, by newcomer.
	arrivedAt, startedAt map[string]int
}

func (s *startOrder) wrap(next http.RoundTripper) http.RoundTripper {
	return testenv.RoundTripper(func(req *http.Request) (*http.Response, error) {
		if path.Base(path.Dir(req.URL.Path)) == "terdutteams" {
			s.start(path.Base(req.URL.Path))
		}
		response, err := next.RoundTrip(req)
		if err == nil && path.Base(req.URL.Path) == "terdutteams" && req.URL.Query().Has("watch") {
			response.Body = &events{Closer: response.Body, lines: bufio.NewReader(response.Body), order: s}
		}
		return response, err
	})
}

func (s *startOrder) expect(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expected = append(s.expected, name)
}

// arrive records the newcomer that an event is about, if any.
func (s *startOrder) arrive(event []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expected = slices.DeleteFunc(s.expected, func(name string) bool {
		arrived := bytes.Contains(event, []byte(name))
		if arrived {
			s.arrivedAt[name] = s.started.Len()
		}
		return arrived
	})
}

func (s *startOrder) start(name string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if strings.HasPrefix(name, s.crowd) {
		s.started.Insert(name)
	} else if _, started := s.startedAt[name]; !started {
		s.startedAt[name] = s.started.Len()
	}
}

func (s *startOrder) crowdStarted() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.started.Len()
}

// of returns how many teams of the crowd had started when a newcomer arrived, and when it started. An arrival that was not seen
// counts as the earliest, and such a start as the latest.
func (s *startOrder) of(name string) (arrived, started int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	started, seen := s.startedAt[name]
	if !seen {
		started = crowdSize
	}
	return s.arrivedAt[name], started
}

// events is the body of a watch, which has one event in each line.
type events struct {
	io.Closer
	lines  *bufio.Reader
	order  *startOrder
	unread []byte
}

func (e *events) Read(p []byte) (int, error) {
	if len(e.unread) == 0 {
		line, err := e.lines.ReadBytes('\n')
		if len(line) == 0 {
			return 0, err
		}
		e.order.arrive(line)
		e.unread = line
	}
	n := copy(p, e.unread)
	e.unread = e.unread[n:]
	return n, nil
}
