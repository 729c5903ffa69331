// Package faults injects a fault into each of the operator's requests, and checks that the final state is the same as
// without the fault. The faults include crashes, conflicts, lost responses, stale caches and a second operator process.
//
// A [scenario] is a list of user actions and assertions, called steps. A [run] executes a scenario in milliseconds. The
// real controllers reconcile one object at a time, with a fake clock, against an in-memory Kubernetes API server
// (package world) and the reference terdut-server.
//
// The first run of a scenario has no fault and serves as the reference. It records the operator's requests under names
// such as "K8S update Secret ns/a #1" and "REST POST /api/teams #1". Each further run injects one of the [faultModes]
// into one of those requests. In every run, the [invariants] are checked after each change, and [run.findProblems]
// compares the final state with the reference.
//
//	go test ./test/sim/faults                                   each fault mode once for each type of request
//	go test ./test/sim/faults -short                            a sample of those faults
//	go test ./test/sim/faults -run Regressions                  the faults that are proven to detect a planted bug
//	go test ./test/sim/faults -run Scenarios/rename$ -v         one scenario without faults
//	FULL=1 go test ./test/sim/faults -run Faults -timeout=1h    each fault mode at each request of each scenario
//	go run ./test/sim/planted                                   checks that these tests detect planted bugs
//
// To add a scenario, extend a list in the file for its module and part, such as steward_route_test.go. The shared steps
// are in the steps_*_test.go files. The names of assertions start with "expect", and those of common starting states
// with "given". The final checks apply even to a scenario without assertions, but assertions such as [expectReady]
// prove that it reaches the situation that it is meant to test.
package faults

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

func TestMain(m *testing.M) {
	// Collect garbage less often, because a run allocates a lot of short-lived memory.
	debug.SetGCPercent(400)
	m.Run()
}

// TestScenarios runs each scenario without injecting a fault.
func TestScenarios(t *testing.T) {
	for _, s := range allScenarios() {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			referenceRun(t, &s)
		})
	}
}

// references caches the result of each scenario's fault-free run, keyed by the scenario's name.
var references sync.Map

// referenceRun runs a scenario without a fault, verifies the run, and returns its result. Each scenario runs only once,
// because the result is cached.
func referenceRun(t *testing.T, s *scenario) *reference {
	t.Helper()
	if known, ok := references.Load(s.name); ok {
		return known.(*reference)
	}
	ref := &reference{}
	synctest.Test(t, func(t *testing.T) {
		r := s.execute(t, nil)
		ref.state, ref.counts, ref.writes, ref.reads = r.state(), maps.Clone(r.counts), r.writes, r.reads
		if s.allowOrphans {
			ref.strays = r.strays()
		}
		r.verify(t, ref, nil)
	})
	references.Store(s.name, ref)
	return ref
}

// TestFaults runs the scenarios with injected faults. Each subtest is named after its fault, so you can select a single
// fault with -run.
func TestFaults(t *testing.T) {
	all := allScenarios()
	var results faultResults
	t.Cleanup(func() {
		if err := errors.Join(results.publish(), results.checkInjected()); err != nil {
			t.Error(err)
		}
	})
	chosen := func(string, fault) bool { return true }
	if os.Getenv("FULL") == "" {
		chosen = sampleFaults(t, all)
	}
	for _, s := range all {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			for _, f := range referenceRun(t, &s).faults() {
				if chosen(s.name, f) {
					t.Run(f.String(), func(t *testing.T) { s.runWithFault(t, &f, &results) })
				}
			}
		})
	}
}

// runWithFault runs the scenario with one injected fault, and adds the outcome to results.
func (s *scenario) runWithFault(t *testing.T, f *fault, results *faultResults) {
	results.tried.Add(1)
	var r *run
	// Count the outcome in a deferred function, so that it is also counted after t.Fatal.
	defer func() {
		switch {
		case t.Skipped():
			results.notInjected.Add(1)
		case f.class != classCrash:
		case t.Failed():
			results.failed.Add(1)
		case r.excused:
			results.excused.Add(1)
		default:
			results.survived.Add(1)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		r = s.execute(t, f)
		r.verify(t, referenceRun(t, s), f)
	})
	// Skip the test outside the synctest bubble, which would report a skipped test as passed.
	if r.fault != nil {
		t.Skip("the operator did not send the request, because the number of retries varies between runs")
	}
}

// faultResults counts the outcomes of the runs with an injected fault.
type faultResults struct {
	// tried counts the faults of all classes. notInjected counts the faults that never happened, because the operator
	// did not send the targeted request.
	tried, notInjected atomic.Int32
	// These fields count only the runs with an injected crash. The excused field counts the crashes that caused a
	// documented, unavoidable loss, such as a lost bootstrap key.
	survived, excused, failed atomic.Int32
}

// checkInjected returns an error if more than 1% of the faults were not injected. The limit is rounded up, so a small
// run may skip one fault.
func (t *faultResults) checkInjected() error {
	skipped, tried := t.notInjected.Load(), t.tried.Load()
	if limit := (tried + 99) / 100; skipped > limit {
		return fmt.Errorf("%d of %d faults were not injected, and the limit is %d: see the skipped tests with -v",
			skipped, tried, limit)
	}
	return nil
}

func (t *faultResults) publish() error {
	played := t.survived.Load() + t.excused.Load() + t.failed.Load()
	return errors.Join(
		figures.Count("faults", "crash-points", int(t.survived.Load()), int(played)),
		figures.Value("faults", "crash-points-excused", t.excused.Load(), ""),
		figures.Value("faults", "faults-not-injected", t.notInjected.Load(), ""),
	)
}

// faults returns every combination of a recorded request and a fault mode that applies to it.
func (ref *reference) faults() (out []fault) {
	for i := range faultModes {
		requests := ref.writes
		if faultModes[i].class == classFailedRead {
			requests = ref.reads
		}
		for _, request := range requests {
			out = append(out, fault{&faultModes[i], request})
		}
	}
	return out
}

var (
	// numberAndNamespace matches the namespace and the trailing number in a request name such as "K8S update Secret
	// ns/a #1". Both are ignored when requests are grouped by type.
	numberAndNamespace = regexp.MustCompile(` [\w-]*/| #\d+$`)
	// objectName matches a recorded Kubernetes request such as "K8S update Secret ns/a #1". It captures the prefix
	// ("K8S update Secret") and the kind ("Secret").
	objectName = regexp.MustCompile(`^(K8S \w+ (\S+)) .*`)
)

// requestType reduces a request's name to its verb and its kind or route, so that similar requests can be grouped. It
// keeps the name of a Secret, because Secrets with different names serve different purposes.
func requestType(request string) string {
	if match := objectName.FindStringSubmatch(request); match != nil && match[2] != "Secret" {
		return match[1]
	}
	return numberAndNamespace.ReplaceAllString(request, " ")
}

// shortStride is the sampling interval with -short: only one in this many cases runs.
const shortStride = 23

// sampleFaults selects one fault for each combination of fault mode and request type, and spreads the selected faults
// over the scenarios. It returns a function that reports whether a fault was selected.
func sampleFaults(t *testing.T, all []scenario) func(scenario string, f fault) bool {
	t.Helper()
	casesByType := map[string][]string{}
	var caseTypes []string
	for i := range all {
		for _, f := range referenceRun(t, &all[i]).faults() {
			caseType := f.name + requestType(f.request)
			if casesByType[caseType] == nil {
				caseTypes = append(caseTypes, caseType)
			}
			casesByType[caseType] = append(casesByType[caseType], all[i].name+f.String())
		}
	}
	chosen := map[string]bool{}
	for i, caseType := range caseTypes {
		if testing.Short() && i%shortStride != 0 {
			continue
		}
		chosen[casesByType[caseType][i*7919%len(casesByType[caseType])]] = true
	}
	return func(scenario string, f fault) bool { return chosen[scenario+f.String()] }
}

// execute runs the scenario's setup and then its steps, and injects the fault f unless it is nil. It must be called
// inside a testing/synctest bubble.
func (s *scenario) execute(t *testing.T, f *fault) *run {
	t.Helper()
	r := newRun()
	t.Cleanup(func() {
		r.operator.terminate()
		if t.Failed() {
			t.Logf("writes:\n%s\nEvents:\n%s\nerrors:\n%s", strings.Join(r.writes, "\n"), strings.Join(r.events, "\n"),
				strings.Join(r.errors, "\n"))
		}
	})
	r.runSteps(t, s.before, nil)
	r.recording, r.fault = true, f
	clear(r.counts)
	r.runSteps(t, s.steps, f)
	return r
}

// runSteps executes the steps in order. After each action, it runs the controllers until the cluster has settled.
func (r *run) runSteps(t *testing.T, all steps, f *fault) {
	t.Helper()
	for i, s := range all {
		err := s.execute(r)
		if err == nil && !s.isAssertion {
			err = s.locate(r.settle(longWait))
		}
		if err == nil {
			continue
		}
		if excused := s.isAssertion && f.excuses(r, "final state", ""); !excused {
			t.Fatalf("step %d of %d: %v", i+1, len(all), err)
		}
		r.excused = true
	}
}

// verify runs the final checks, and fails the test for each problem that they find.
func (r *run) verify(t *testing.T, ref *reference, f *fault) {
	t.Helper()
	for _, problem := range r.findProblems(ref, f) {
		t.Error(problem)
	}
}

// runWithoutSettling executes the steps in a new cluster, without an injected fault. Unlike in a scenario, the
// controllers do not run after each action, but only during steps such as runFor.
func runWithoutSettling(t *testing.T, all ...step) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		r := (&scenario{}).execute(t, nil)
		for i, s := range all {
			if err := s.execute(r); err != nil {
				t.Fatalf("step %d of %d: %v", i+1, len(all), err)
			}
		}
		for _, problem := range append(r.violations, r.leaks()...) {
			t.Error(problem)
		}
	})
}
