// Package oncall runs random histories of two teams with their escalation rules, dead man's switches and alert sources,
// and checks the externally visible behaviour.
//
// A [run] executes a history against the real controllers, using the in-memory API server of package world, the
// reference terdut-server and a fake clock. Each invariant consists of one or more rules, and the name of a rule starts
// with the number of its invariant:
//
//  1. One resync after the last fault, an alert that is posted to a published webhook URL pages the users in the team's
//     escalation rule, and a missed heartbeat opens an incident. Otherwise, a condition on the team or on the affected
//     resource explains why not.
//  2. The operator changes or deletes only objects that it created or was told to adopt. It deletes a team only if a
//     user wrote the deletionPolicy Delete.
//  3. After a restore, the operator recreates the webhook of each source, and the first user of a new server, without
//     manual help. After the server was temporarily connected to an empty database (a detour), each TerdutTeam uses its
//     original team again, and each source its original key.
//  4. A team whose alerts page no user has the CannotPage condition, and a Warning Event has reported it.
//
// Package search defines the flags, and shrinks a history that violates a rule.
//
//	go test ./test/sim/oncall                                 run the same seeds as make test-all
//	go test ./test/sim/oncall -run Random -seed 500 -n 1000   run other seeds
//	go test ./test/sim/oncall -run Replay -replay FILE -v     replay a printed history with a full trace
package oncall

import (
	"maps"
	"slices"
	"testing"
	"testing/synctest"

	"git.ryuvia.com/niklas/terdut-operator/test/sim/search"
)

var suite = &search.Suite{
	Verbs:        slices.Sorted(maps.Keys(actions)),
	OptionalFrom: map[string]int{"create": 1, "edit": 1, "backup": 0, "restore": 0, "users": 0},
	PlainPause:   settleTime,
	Run:          runHistory,
}

func TestMain(m *testing.M) { search.Main(m) }

// TestRandomHistories generates and runs one history for each seed.
func TestRandomHistories(t *testing.T) {
	suite.RunSeeds(t, "on-call-histories", generate, search.HistoryCount(25, 100, 2000))
}

// TestDetourHistories runs random histories in which the server is temporarily connected to an empty database.
func TestDetourHistories(t *testing.T) {
	suite.RunSeeds(t, "detour-histories", generateDetour, search.HistoryCount(10, 40, 800))
}

// TestReplay runs the regression histories in testdata/found.txt, or the histories in the file given by -replay.
func TestReplay(t *testing.T) { suite.Replay(t) }

// TestKnownFailures checks that each history in testdata/known.txt still violates exactly the rules listed for it.
func TestKnownFailures(t *testing.T) { suite.CheckKnown(t) }

// TestHistoriesRepeat checks that a printed and parsed history behaves the same as the history generated from its seed.
func TestHistoriesRepeat(t *testing.T) { suite.CheckRepeatable(t, generate) }

// runHistory runs all steps of a history and ends its faults. It checks the invariants after one resync, and again
// after all key grace periods have expired.
func runHistory(t *testing.T, h search.History) (outcome search.Outcome) {
	t.Helper()
	synctest.Test(t, func(*testing.T) {
		r := newRun()
		for _, s := range h {
			r.runStep(s)
		}
		r.endFaults()
		r.advance(afterResync)
		r.checkInvariants()
		r.advance(afterGrace)
		r.checkInvariants()
		outcome = search.Outcome{Broken: r.violations, Trace: r.trace, Writes: r.changes}
	})
	return outcome
}
