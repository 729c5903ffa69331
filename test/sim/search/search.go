// Package search looks for faults in random histories. It plays the history of each seed, shrinks those that break a rule,
// and replays printed ones. A [Suite] says what the steps do, and what the rules are.
//
// A failure prints its seed and the shortest history that still breaks the rule. It fails the test unless the suite's
// testdata/known.txt has that history.
package search

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/figures"
)

var (
	firstSeed = flag.Uint64("seed", 1, "the seed of the first history")
	number    = flag.Uint64("n", 0, "the number of histories; the default is smaller with -short or -race, and larger with FULL=1")
	examples  = flag.Int("examples", 1, "the number of histories to shrink for each broken rule")
	only      = flag.String("rule", "", "shrink only for rules that contain this text")
	// ReplayFlag names a file to replay. A suite needs to keep a trace only if it is set.
	ReplayFlag = flag.String("replay", "", "a file with histories, separated by empty lines")
)

// Suite is one kind of histories.
type Suite struct {
	// Verbs are those that a step may have.
	Verbs []string
	// OptionalFrom has, for some verbs, the index of the first argument that shrinking may drop.
	OptionalFrom map[string]int
	// PlainPause is what shrinking tries in place of each other pause. 0 leaves the pauses as they are.
	PlainPause time.Duration
	// Play plays a history to its end, with the same outcome each time.
	Play func(t *testing.T, h History) Outcome
}

// Outcome is the result of one play.
type Outcome struct {
	// Broken has a description for each broken rule.
	Broken map[string]string
	// Trace has all that happened, one line each.
	Trace []string
	// Writes is the number of writes. Two plays of a history must agree on it.
	Writes int64
}

// Main is the TestMain of a suite.
func Main(m *testing.M) {
	debug.SetGCPercent(400) // a play allocates a lot and keeps little
	logf.SetLogger(logr.Discard())
	m.Run()
}

// Number returns how many histories to play: the flag -n, or else the sample for -short and -race, for a plain run, or for FULL=1.
func Number(short, plain, full uint64) uint64 {
	info, _ := debug.ReadBuildInfo()
	switch {
	case *number != 0:
		return *number
	case os.Getenv("FULL") != "":
		return full
	case testing.Short(), info != nil && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}):
		return short
	}
	return plain
}

// PlaySeeds plays n histories of a generator, and reports the share that keeps all rules as a figure. A known
// failure does not fail the test, and does not count as passed.
func (s *Suite) PlaySeeds(t *testing.T, figure string, generate func(seed uint64) History, n uint64) {
	t.Helper()
	seeds := map[string][]uint64{}
	known := s.readKnown(t)
	passed := 0
	for seed := *firstSeed; seed < *firstSeed+n; seed++ {
		broken := s.Play(t, generate(seed)).Broken
		for rule := range broken {
			if s.isKnown(t, known, generate(seed), rule) {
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
				short := s.shrinkFor(t, generate(seed), rule)
				t.Errorf("seed %d: %s\n%s", seed, s.Play(t, short).Broken[rule], short)
			}
		})
	}
}

// shrinkFor returns the shortest form of a history that still breaks a rule.
func (s *Suite) shrinkFor(t *testing.T, h History, rule string) History {
	t.Helper()
	return s.shrink(h, func(candidate History) bool { return s.Play(t, candidate).Broken[rule] != "" })
}

// Replay plays the histories that have once broken a rule, or those of the flag -replay.
func (s *Suite) Replay(t *testing.T) {
	t.Helper()
	file := *ReplayFlag
	if file == "" {
		file = foundFile
	}
	s.ReplayFile(t, file)
}

// ReplayFile plays the histories of a file, each as a subtest with its number.
func (s *Suite) ReplayFile(t *testing.T, file string) {
	t.Helper()
	for i, text := range readParagraphs(t, file) {
		t.Run(fmt.Sprint(i+1), func(t *testing.T) {
			h, err := s.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			outcome := s.Play(t, h)
			if *ReplayFlag != "" {
				t.Log("\n" + strings.Join(outcome.Trace, "\n"))
			}
			for _, rule := range slices.Sorted(maps.Keys(outcome.Broken)) {
				t.Errorf("%s: %s\n%s", rule, outcome.Broken[rule], text)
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

// CheckRepeatable checks that a printed history plays as its seed does.
func (s *Suite) CheckRepeatable(t *testing.T, generate func(seed uint64) History) {
	t.Helper()
	for seed := range uint64(5) {
		original := generate(seed)
		printed, err := s.Parse(original.String())
		if err != nil {
			t.Fatal(err)
		}
		if first, second := s.Play(t, original).Writes, s.Play(t, printed).Writes; first != second {
			t.Errorf("seed %d: %d writes, and then %d", seed, first, second)
		}
	}
}
