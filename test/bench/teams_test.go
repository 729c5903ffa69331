//go:build bench

package bench

import (
	"runtime"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// TestTeams checks the request and memory budgets for TerdutTeams. It also compares how long the operator and the bare
// loop take to make new teams Ready.
func TestTeams(t *testing.T) {
	n := scaled(1000)
	t.Run("counts", func(t *testing.T) {
		const resync = 10 * time.Second
		w := newWorld(t)
		r := newReport(t, "teams-%d", n)
		w.countCreation(r, n)
		w.countCrowd(r)
		w.countMemory(r)
		w.countRestart(r, resync)
		w.countOverTime(r, resync)
		w.countDeletion(r)
	})
	t.Run("ratio", func(t *testing.T) {
		var written teamTemplate
		withOperator := func(t *testing.T, _ int) float64 {
			w := newWorld(t)
			w.install()
			seconds := w.createAll(n)
			written = w.readTemplate()
			return seconds
		}
		withBareLoop := func(t *testing.T, _ int) float64 { return newWorld(t).bareTeams(n, written) }
		newReport(t, "teams-%d", n).againstBareLoop(compare(t, withOperator, withBareLoop), 1.25)
	})
}

// countCreation creates n teams, and checks the number of requests per team.
func (w *world) countCreation(r report, n int) {
	w.install()
	sent := w.costOf(func() { w.createAll(n) })
	r.figure("create-api-writes", sent.apiWrites/float64(n), "", 4.1)
	r.figure("create-server-calls", sent.calls/float64(n), "", 4)
}

// countMemory checks the heap use per Ready team in two ways: the heap that is freed when the operator stops, and the
// difference from an operator without teams. The first is smaller, because part of a stopped operator's heap is not
// freed until the next operator starts.
func (w *world) countMemory(r report) {
	progress(w.t, "restarting")
	n := len(w.peer.Teams())
	// Create one team whose server does not exist. Its reconcile signals that the baseline operator has started.
	alone := testenv.NewTeamResources(testenv.NewServer("default"), "default", "alone", "alone").Team
	w.Expect(w.Admin.Create(w.t.Context(), alone)).To(Succeed())
	w.restartAndReconcile(controllers.Options{Resync: defaultResync, Namespaces: []string{"default"}}, 1)
	without := heap()
	w.Expect(w.Admin.Delete(w.t.Context(), alone)).To(Succeed())

	w.restartAndReconcile(controllers.Options{Resync: defaultResync}, n)
	// Wait for the server's team count, which is the last write that creating the teams causes.
	w.waitForServer(func() bool { return int(w.server.Status.AttachedTeams) == n })
	with := heap()
	w.Expect(w.stop()).To(Succeed())
	r.figure("memory-per-team", (with-heap())/1024/float64(n), "KiB", 6)
	r.figure("memory-per-team-in-all", (with-without)/1024/float64(n), "KiB", 8)
}

// countRestart checks that the operator writes nothing during a restart and the two resyncs that follow.
func (w *world) countRestart(r report, resync time.Duration) {
	n := len(w.peer.Teams())
	progress(w.t, "waiting for two resyncs")
	sent := w.costOf(func() { w.restartAndReconcile(controllers.Options{Resync: resync}, 3*n) })
	r.figure("restart-and-rest-writes", sent.apiWrites+sent.serverWrites, "", 0)
}

// countOverTime checks the operator's requests over a fixed period, first while nothing changes, and then while
// terdut-server is down.
func (w *world) countOverTime(r report, resync time.Duration) {
	n := len(w.peer.Teams())
	const resyncs = 3
	window := resyncs * resync
	progress(w.t, "resting for %s", window)
	sent := w.costOf(func() { pause(w.t, window) })
	r.figure("rest-writes", sent.apiWrites+sent.serverWrites, "", 0)
	r.figure("rest-server-calls-per-resync", sent.calls/resyncs, "", 6)

	progress(w.t, "the server is down for %s", window)
	w.peer.SetDown(true)
	sent = w.costOf(func() { pause(w.t, window) })
	r.figure("outage-connections-per-second", sent.calls/window.Seconds(), "", 1)
	r.figure("outage-api-writes-per-team", sent.apiWrites/float64(n), "", 2)

	team := w.team(0, "recovery", 0)
	w.Expect(w.Admin.Create(w.t.Context(), team)).To(Succeed())
	w.peer.SetDown(false)
	begin := time.Now()
	w.waitUntilReady(team)
	r.figure("recovery-seconds", time.Since(begin).Seconds(), "s", noBudget)
}

// countDeletion deletes all teams concurrently, and checks the number of terdut-server requests per team. Each team
// needs the list of teams and the list of service accounts twice: before a deletion, and afterwards to confirm it. The
// budgets are lower because teams share these lists.
func (w *world) countDeletion(r report) {
	ctx := w.t.Context()
	teams := &v1alpha1.TerdutTeamList{}
	w.Expect(w.Admin.List(ctx, teams)).To(Succeed())
	n := len(teams.Items)
	destroy := client.RawPatch(types.MergePatchType, []byte(`{"spec": {"deletionPolicy": "Delete"}}`))
	w.parallel(n, func(i int) error { return w.Admin.Patch(ctx, &teams.Items[i], destroy) })
	w.Eventually(func() ([]v1alpha1.TerdutTeam, error) {
		err := w.Admin.List(ctx, teams)
		return teams.Items, err
	}).Should(HaveEach(Satisfy(func(team v1alpha1.TerdutTeam) bool { return team.Status.ObservedGeneration == team.Generation })))
	w.restartAndReconcile(controllers.Options{Resync: defaultResync}, n)
	progress(w.t, "deleting %d", n)
	begin := time.Now()
	sent := w.costOf(func() {
		w.parallel(n, func(i int) error { return w.Admin.Delete(ctx, &teams.Items[i]) })
		w.Eventually(func() ([]v1alpha1.TerdutTeam, error) {
			err := w.Admin.List(ctx, teams, client.Limit(1))
			return teams.Items, err
		}).Should(BeEmpty())
	})
	r.figure("delete-seconds", time.Since(begin).Seconds()*1000/float64(n), "s/1000", noBudget)
	r.figure("delete-server-calls", sent.calls/float64(n), "", 4)
	r.figure("delete-team-lists", sent.teamLists/float64(n), "", 1)
	r.figure("delete-account-lists", sent.accountLists/float64(n), "", 1)
	w.Expect(w.peer.Teams()).To(BeEmpty())
}

// heap returns the size of this process's live heap in bytes.
func heap() float64 {
	runtime.GC()
	// Collect again, because objects in a sync.Pool survive the first collection.
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}
