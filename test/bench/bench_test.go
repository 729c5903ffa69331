//go:build bench

// Package bench measures the operator and the plugin against a real API server, and fails if a measurement exceeds its budget. Times
// are compared with a "bare loop": a baseline that writes the same objects as the operator without reconciling them.
// See docs/development/benchmarks.md for the method.
//
// TestCounts runs in CI. The other tests measure time, so run them on an otherwise idle machine.
package bench

import (
	"flag"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

var (
	binary = flag.String("operator", "", "a program named terdut-operator to measure with Applications and Apps, in place of this tree")
	scale  = flag.Float64("scale", 1, "multiplies the numbers of objects, to try the benchmark itself; the budgets are for 1")
	pairs  = flag.Int("pairs", 3, "the pairs of runs for each ratio; the budgets are for 3")
)

const (
	// workers is the concurrency of the operator, of the bare loop, and of the clients that create objects.
	workers = 10
	// noBudget is the budget of a measurement that is only reported and has no upper limit.
	noBudget = math.MaxFloat64
	// patience is the timeout after which a step is considered stuck.
	patience = 15 * time.Minute
)

var began = time.Now()

// TestCounts checks the budgets for request counts and memory, which do not depend on the speed of the machine.
func TestCounts(t *testing.T) {
	t.Run("applications", func(t *testing.T) {
		n := scaled(300)
		c := newApplicationCluster(t, n)
		c.countAll(newReport(t, "applications-%d", n), applications(n, memoryAt300))
	})
	t.Run("services", TestServices)
	t.Run("apps", TestApps)
	t.Run("commands", countCommands)
	t.Run("teams", func(t *testing.T) {
		n := scaled(200)
		w := newWorld(t)
		r := newReport(t, "teams-%d", n)
		w.countCreation(r, n)
		w.countCrowd(r)
		w.countMemory(r)
		w.countRestart(r, time.Second)
		w.countDeletion(r)
	})
}

func scaled(n int) int { return max(1, int(math.Round(float64(n)**scale))) }

// suite returns the name of the make target that runs a test. Each target has its own measurements and audit log.
func suite(t *testing.T) string {
	if strings.HasPrefix(t.Name(), "TestCounts") {
		return "counts"
	}
	return "bench"
}

func progress(t *testing.T, format string, args ...any) {
	fmt.Fprintf(os.Stderr, "[%s] %s: %s\n", time.Since(began).Round(time.Second), t.Name(), fmt.Sprintf(format, args...))
}

func pause(t *testing.T, d time.Duration) {
	select {
	case <-time.After(d):
	case <-t.Context().Done():
	}
}

// report publishes measurements whose names have a common prefix.
type report struct {
	t      *testing.T
	prefix string
}

func newReport(t *testing.T, format string, args ...any) report {
	prefix := fmt.Sprintf(format, args...)
	if suite(t) == "counts" {
		prefix = "counts-" + prefix
	}
	return report{t: t, prefix: prefix}
}

// figure publishes a measurement, and fails the test if it exceeds the budget. The details are added to the failure
// message.
func (r report) figure(name string, value float64, unit string, budget float64, details ...any) {
	r.t.Helper()
	name = r.prefix + "-" + name
	if err := figures.Value(suite(r.t), name, math.Round(value*100)/100, unit); err != nil {
		r.t.Error(err)
	}
	// Compare the unrounded value, so that one request per thousand objects still exceeds a budget of 0.
	if math.IsNaN(value) || value > budget {
		r.t.Errorf("%s is %.4g, and may be %v %s", name, value, budget, fmt.Sprint(details...))
	}
}

// median publishes the median, the minimum and the maximum of the values. The budget applies only to the median.
func (r report) median(name string, values []float64, unit string, budget float64) {
	r.t.Helper()
	sorted := slices.Sorted(slices.Values(values))
	last := len(sorted) - 1
	r.figure(name, (sorted[last/2]+sorted[(last+1)/2])/2, unit, budget)
	r.figure(name+"-lowest", sorted[0], unit, noBudget)
	r.figure(name+"-highest", sorted[last], unit, noBudget)
}

// comparison contains the results of a measurement and its baseline, indexed by the pair of runs.
type comparison struct{ measured, baseline []float64 }

// compare alternates between a measurement and its baseline, so that a temporary slowdown of the machine affects both.
// Each run is a subtest, so its control plane is stopped before the next run starts.
func compare(t *testing.T, measure, baseline func(t *testing.T, pair int) float64) comparison {
	run := func(name string, pair int, do func(*testing.T, int) float64) float64 {
		value := math.NaN()
		t.Run(fmt.Sprintf("%s-%d", name, pair+1), func(t *testing.T) { value = do(t, pair) })
		if math.IsNaN(value) {
			t.Fatalf("%s %d has no result", name, pair+1)
		}
		progress(t, "pair %d of %d: %s %.1f", pair+1, *pairs, name, value)
		return value
	}
	var c comparison
	for pair := range *pairs {
		c.measured = append(c.measured, run("measured", pair, measure))
		c.baseline = append(c.baseline, run("baseline", pair, baseline))
	}
	return c
}

func (c comparison) ratios() []float64 {
	var ratios []float64
	for pair, value := range c.measured {
		ratios = append(ratios, value/c.baseline[pair])
	}
	return ratios
}

// againstBareLoop publishes the times of the operator and the bare loop, and checks their ratio against the budget.
func (r report) againstBareLoop(seconds comparison, budget float64) {
	r.t.Helper()
	r.median("create-seconds", seconds.measured, "s", noBudget)
	r.median("bare-loop-seconds", seconds.baseline, "s", noBudget)
	r.median("create-against-bare-loop", seconds.ratios(), "", budget)
}
