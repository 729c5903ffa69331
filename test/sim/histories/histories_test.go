// Package histories plays random histories of one Application, and checks rules that hold in all of them.
//
// A [history] is what people and accidents do, in steps. A [run] plays it against the real controller, on the API server of
// package world and with a fake clock. A simulated [cluster] runs the pods. The [oracle] sees only objects, pods and who
// wrote what. A failure prints its seed and the shortest history that still breaks the rule. It fails the
// test unless testdata/known.txt has that history.
//
//	go test ./test/sim/histories                                 the seeds of make test-all
//	go test ./test/sim/histories -run Random -seed 500 -n 1000   other seeds
//	go test ./test/sim/histories -run Replay -replay FILE -v     a printed history, with all that happens in it
package histories

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/go-logr/logr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the seed of the first history")
	number    = flag.Uint64("n", 0, "the number of histories (default 200; 20 with -short or -race, 1,600 with FULL=1)")
	examples  = flag.Int("examples", 1, "the number of histories to shrink for each broken rule")
	only      = flag.String("rule", "", "shrink only for rules that contain this text")
	replay    = flag.String("replay", "", "a file with histories, separated by empty lines")
)

func defaultNumber() uint64 {
	info, _ := debug.ReadBuildInfo()
	switch {
	case os.Getenv("FULL") != "":
		return 1600 // and 400 held histories
	case testing.Short(), info != nil && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}):
		return 20
	}
	return 200
}

func TestMain(m *testing.M) {
	debug.SetGCPercent(400) // a run allocates a lot and keeps little
	logf.SetLogger(logr.Discard())
	flag.Parse()
	if *number == 0 {
		*number = defaultNumber()
	}
	m.Run()
}

// TestRandomHistories plays a history for each seed.
func TestRandomHistories(t *testing.T) { playSeeds(t, "histories", generate, *number) }

// TestHeldHistories plays a quarter as many histories in which an earlier revision runs.
func TestHeldHistories(t *testing.T) { playSeeds(t, "held-histories", generateHeld, *number/4) }

// playSeeds plays n histories of a generator, and reports the share that keeps all rules as a figure. A known
// failure does not fail the test, and does not count as passed.
func playSeeds(t *testing.T, figure string, generate func(seed uint64) history, n uint64) {
	t.Helper()
	seeds := map[string][]uint64{}
	known := readKnown(t)
	passed := 0
	for seed := *firstSeed; seed < *firstSeed+n; seed++ {
		broken := play(t, generate(seed)).oracle.broken
		for rule := range broken {
			if isKnown(t, known, generate(seed), rule) {
				t.Logf("seed %d is a known failure: %s", seed, rule)
				continue
			}
			seeds[rule] = append(seeds[rule], seed)
		}
		if len(broken) == 0 {
			passed++
		}
	}
	if err := figures.Count("faults", figure, passed, int(n)); err != nil {
		t.Error(err)
	}
	for _, rule := range slices.Sorted(maps.Keys(seeds)) {
		t.Run(rule, func(t *testing.T) {
			all := seeds[rule]
			t.Errorf("%d histories break this rule; the first seeds are %v", len(all), all[:min(len(all), 10)])
			if !strings.Contains(rule, *only) {
				return
			}
			for _, seed := range all[:min(len(all), *examples)] {
				short := shrinkFor(t, generate(seed), rule)
				t.Errorf("seed %d: %s\n%s", seed, play(t, short).oracle.broken[rule], short)
			}
		})
	}
}

// TestReplay plays the histories that have once broken a rule, or those of the flag -replay.
func TestReplay(t *testing.T) {
	file := *replay
	if file == "" {
		file = "testdata/found.txt"
	}
	replayFile(t, file)
}

// TestReplayDrills plays histories that meet a restore drill while it runs, which few random ones do.
func TestReplayDrills(t *testing.T) { replayFile(t, "testdata/drills.txt") }

func replayFile(t *testing.T, file string) {
	t.Helper()
	for i, text := range readParagraphs(t, file) {
		t.Run(fmt.Sprint(i+1), func(t *testing.T) {
			h, err := parse(text)
			if err != nil {
				t.Fatal(err)
			}
			r := play(t, h)
			if *replay != "" {
				t.Log("\n" + strings.Join(r.trace, "\n"))
			}
			for _, rule := range slices.Sorted(maps.Keys(r.oracle.broken)) {
				t.Errorf("%s: %s\n%s", rule, r.oracle.broken[rule], text)
			}
		})
	}
}

// readParagraphs returns the parts of a file that empty lines separate.
func readParagraphs(t *testing.T, file string) []string {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(content)), "\n\n")
}

// TestHistoriesRepeat checks that a printed history plays as its seed does.
func TestHistoriesRepeat(t *testing.T) {
	for seed := range uint64(5) {
		original := generate(seed)
		printed, err := parse(original.String())
		if err != nil {
			t.Fatal(err)
		}
		if first, second := play(t, original), play(t, printed); first.world.Revision != second.world.Revision {
			t.Errorf("seed %d: %d writes, and then %d", seed, first.world.Revision, second.world.Revision)
		}
	}
}

// play plays a history to its end.
func play(t *testing.T, h history) (r *run) {
	t.Helper()
	synctest.Test(t, func(*testing.T) {
		r = newRun()
		for _, s := range h {
			r.take(s)
		}
		r.converge()
		r.take(do("uninstall", "Background"))
	})
	return r
}

// shrinkFor returns the shortest form of a history that still breaks a rule.
func shrinkFor(t *testing.T, h history, rule string) history {
	t.Helper()
	return shrink(h, func(candidate history) bool { return play(t, candidate).oracle.broken[rule] != "" })
}

// shrink drops steps and edits from a history for as long as it fails.
func shrink(h history, fails func(history) bool) history {
	try := func(candidate history) bool {
		if !fails(candidate) {
			return false
		}
		h = candidate
		return true
	}
	for shorter := true; shorter; {
		shorter = false
		for i := len(h) - 1; i >= 0; i-- {
			shorter = try(slices.Delete(slices.Clone(h), i, i+1)) || shorter
		}
	}
	for i := range h {
		for j := len(h[i].args) - 1; j >= 0 && (h[i].verb == "create" || h[i].verb == "edit"); j-- {
			candidate := slices.Clone(h)
			candidate[i].args = slices.Delete(slices.Clone(h[i].args), j, j+1)
			try(candidate)
		}
	}
	return h
}
