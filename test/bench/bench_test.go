// Package bench measures the operator with default flags on a real API server, and compares
// it with its budgets and with a bare loop that does the same work. It takes some minutes;
// nothing else should run beside it.
package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/controllers"
)

const (
	suite  = "bench"
	resync = 10 * time.Second
	// outage is how long the server is down.
	outage = 30 * time.Second
	// noBudget is for seconds, which depend on the machine.
	noBudget = math.MaxFloat64
)

var teams = flag.Int("teams", 1000, "number of TerdutTeams")

func TestBudgets(t *testing.T) {
	if err := run(t.Context(), *teams); err != nil {
		t.Fatal(err)
	}
}

func run(ctx context.Context, n int) (err error) {
	w, err := newWorld(ctx)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.env.Stop()) }()
	bareCreate, bareDelete, err := w.bareLoop(ctx, n/5)
	if err != nil {
		return err
	}
	stop, err := w.start(ctx)
	if err != nil {
		return err
	}
	for _, part := range []func(context.Context, int) error{
		func(ctx context.Context, n int) error { return w.create(ctx, n, bareCreate) }, w.rest, w.outage, w.neighbour,
	} {
		if err = part(ctx, n); err != nil {
			return err
		}
	}
	if n, err = w.ready(ctx); err != nil { // the crowd, too
		return err
	}
	with := heap()
	if err = stop(); err != nil {
		return err
	}
	w.report("memory-per-team", float64(with-heap())/1024/float64(n), "KiB", 6)
	if err = w.restart(ctx, n); err != nil {
		return err
	}
	if err = w.deleteAll(ctx, n, bareDelete); err != nil {
		return err
	}
	if len(w.over) > 0 {
		return fmt.Errorf("over budget: %v", w.over)
	}
	return nil
}

// create measures the time until n new teams are Ready, and the requests for each.
func (w *world) create(ctx context.Context, n int, bare time.Duration) error {
	before, begin := w.counts(), time.Now()
	if err := w.teams(ctx, w.tenants, "Team", n); err != nil {
		return err
	}
	if _, err := w.ready(ctx); err != nil {
		return err
	}
	took, done := time.Since(begin), w.counts()
	w.report("create-seconds", took.Seconds(), "s", noBudget)
	w.report("create-against-bare-loop", float64(took)/float64(n)/float64(bare), "", 1.25)
	w.report("create-api-writes", float64(done.writes-before.writes)/float64(n), "", 4.1)
	w.report("create-server-calls", float64(done.calls-before.calls)/float64(n), "", 4)
	return nil
}

// rest measures what settled teams cost.
func (w *world) rest(ctx context.Context, n int) error {
	if err := pause(ctx, 2*resync); err != nil {
		return err
	}
	before, cpu := w.counts(), cpuTime()
	if err := pause(ctx, 3*resync); err != nil {
		return err
	}
	done := w.counts()
	w.report("writes-at-rest", float64(done.writes-before.writes+done.serverWrites-before.serverWrites), "", 0)
	w.report("rest-server-calls-per-resync", float64(done.calls-before.calls)/3, "", 6)
	w.report("rest-cpu-per-resync", (cpuTime()-cpu).Seconds()/3*1000/float64(n), "s/1000", noBudget)
	return nil
}

// outage measures what a dead server costs, and how soon everything works after its return.
func (w *world) outage(ctx context.Context, n int) error {
	w.peer.Down(true)
	before := w.counts()
	if err := pause(ctx, outage); err != nil {
		return err
	}
	done := w.counts()
	w.report("outage-connections-per-second", float64(done.calls-before.calls)/outage.Seconds(), "", 1)
	w.report("outage-api-writes-per-team", float64(done.writes-before.writes)/float64(n), "", 1)
	team := w.team(w.tenants[0], "Recovery", 0)
	if err := w.env.Admin.Create(ctx, team); err != nil {
		return err
	}
	w.peer.Down(false)
	begin := time.Now()
	err := w.wait(ctx, func() (bool, error) { return w.isReady(ctx, team) })
	w.report("recovery-seconds", time.Since(begin).Seconds(), "s", noBudget)
	return err
}

// neighbour measures how long one new team of a tenant takes while another one creates many.
func (w *world) neighbour(ctx context.Context, n int) error {
	idle, err := w.latency(ctx, "Idle")
	if err != nil {
		return err
	}
	crowd, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- w.teams(crowd, w.tenants[:1], "Crowd", 2*n) }()
	busy, err := w.latency(ctx, "Busy")
	cancel()
	<-ended //nolint:errcheck // it was cancelled
	w.report("new-team-idle", idle.Seconds(), "s", noBudget)
	w.report("new-team-beside-a-crowd", float64(busy)/float64(idle), "", noBudget)
	return err
}

// latency returns the slowest of ten new teams, one after the other.
func (w *world) latency(ctx context.Context, prefix string) (time.Duration, error) {
	var all []time.Duration
	for i := range 10 {
		team, begin := w.team(w.tenants[1], prefix, i), time.Now()
		if err := w.env.Admin.Create(ctx, team); err != nil {
			return 0, err
		}
		if err := w.wait(ctx, func() (bool, error) { return w.isReady(ctx, team) }); err != nil {
			return 0, err
		}
		all = append(all, time.Since(begin))
	}
	return slices.Max(all), nil
}

// restart measures the start of an operator over settled teams.
func (w *world) restart(ctx context.Context, n int) error {
	before, cpu := w.counts(), cpuTime()
	if _, err := w.env.StartOperator(controllers.Options{Resync: resync, Transport: w}); err != nil {
		return err
	}
	if err := pause(ctx, 2*resync); err != nil {
		return err
	}
	done := w.counts()
	w.report("restart-writes", float64(done.writes-before.writes+done.serverWrites-before.serverWrites), "", 0)
	w.report("restart-cpu", (cpuTime()-cpu).Seconds()*1000/float64(n), "s/1000", noBudget)
	return nil
}

// deleteAll measures the deletion of n teams.
func (w *world) deleteAll(ctx context.Context, n int, bare time.Duration) error {
	before, begin := w.counts(), time.Now()
	err := w.clear(ctx)
	took := time.Since(begin)
	w.report("delete-against-bare-loop", float64(took)/float64(n)/float64(bare), "", noBudget)
	w.report("delete-server-calls", float64(w.counts().calls-before.calls)/float64(n), "", 4)
	w.report("delete-seconds", took.Seconds()*1000/float64(n), "s/1000", noBudget)
	return err
}

// pause waits for d.
func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// cpuTime returns the CPU time of this process: operator, reference server and measurement.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		return 0
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// heap returns the memory in use, in bytes.
func heap() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc) //nolint:gosec // far below the limit
}
