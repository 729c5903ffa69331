package faults

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/gitfake"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

const (
	// resync is the interval at which the operator reconciles an unchanged object.
	resync = 10 * time.Minute
	// longWait is longer than both the resync interval (with jitter) and the one-hour grace period of a rotated key.
	// shortWait is shorter than both, but longer than the backoff after a failed reconcile.
	longWait, shortWait = 70 * time.Minute, 6 * time.Minute
	// maxRounds limits the number of reconcile rounds, so that a run that never settles fails.
	maxRounds = 2000
	// cacheLag is the number of writes by which a stale cache lags behind. It exceeds the number of writes in one
	// reconcile.
	cacheLag = 5
)

// reconciledKinds lists the kinds that the operator reconciles, in the order in which a run processes them.
var reconciledKinds = []string{
	"TerdutServer",
	"TerdutTeam",
	"TerdutEscalationRule",
	"TerdutDeadmanSwitch",
	"TerdutAlertSource",
	"Application",
	"App",
}

// run holds the state of one execution of a scenario. It uses the fake clock of a testing/synctest bubble.
type run struct {
	world *world.World
	// user is the client for the scenario's steps and the fake controllers. The operator has its own clients.
	user  client.Client
	cache world.Cache
	// frozenRounds is how many more times the controllers must become idle before a frozen cache starts updating again.
	frozenRounds int
	operator     *operatorProcess
	queue        map[world.ID]*queueEntry
	// site and mapper are the site settings and the REST mapper that the next operator process starts with.
	site   site.Settings
	mapper meta.RESTMapper

	// servers maps the "namespace/name" of each TerdutServer to its simulated terdut-server.
	servers map[string]*refserver.Server
	git     *gitfake.Server
	// dailyCost is the cost per day that the fake OpenCost reports for each sandbox.
	dailyCost int
	// autoscaled maps a Deployment's UID to the generation that resulted from the autoscaler's latest change.
	autoscaled map[types.UID]int64
	// fakesIdleAt is the value of the API server's write counter (world.Revision) when the fake controllers last had
	// nothing to do.
	fakesIdleAt int64
	// forbiddenKind is a kind for which the operator's requests fail with Forbidden. It is empty if the operator may
	// access all kinds.
	forbiddenKind string
	// saved stores values that one step passes to later steps.
	saved map[string]any

	// recording is true while the operator's requests are recorded, which starts after the scenario's setup. The fault
	// field is the fault to inject, and becomes nil once it has been injected.
	recording      bool
	fault          *fault
	requests       map[string]int
	readSinceWrite map[string]bool
	delayed        []delayedRequest
	// randomFault optionally chooses a fault for each request, or returns nil.
	randomFault func(apiRequest) *faultMode
	// writes and reads list the names of the operator's recorded requests.
	writes, reads []string

	// changes is the total number of changes in Kubernetes and on the simulated servers. The counts map records how
	// often each operation occurred, such as "create Secret ns/a" or "POST /api/teams".
	changes int
	counts  map[string]int
	// secrets maps each value that must never appear outside a Secret to the Secret and key in which it was found.
	secrets map[string]string
	// revokedKeys contains the keys that the operator revoked while they were still stored in a Secret.
	revokedKeys map[string]bool
	// deletable records whether the user has allowed the deletion of each database, queue or volume.
	deletable map[string]bool
	// disposable lists the databases that the operator may delete regardless of their policy.
	disposable map[string]bool
	// excused is true if a check has failed, but the failure is a known exception for the injected fault.
	excused bool
	// violations contains a message for each violated invariant.
	violations     []string
	events, errors []string
	log            strings.Builder
}

// queueEntry simulates an object's entry in the controller's work queue.
type queueEntry struct {
	// seenRevision is the value of the API server's write counter (world.Revision) at the object's last reconcile. Any
	// later write causes the object to be reconciled again.
	seenRevision int64
	// requeueAt is the time for which the controller requested the next reconcile. It is zero if there was no such
	// request.
	requeueAt time.Time
	failures  int
}

func newRun() *run {
	w := world.New()
	r := &run{
		world:          w,
		user:           &world.Client{World: w},
		queue:          map[world.ID]*queueEntry{},
		servers:        map[string]*refserver.Server{},
		git:            gitfake.New("platform/production", "writes-to-production-canary"),
		dailyCost:      1,
		saved:          map[string]any{},
		requests:       map[string]int{},
		readSinceWrite: map[string]bool{},
		autoscaled:     map[types.UID]int64{},
		counts:         map[string]int{},
		secrets:        map[string]string{},
		revokedKeys:    map[string]bool{},
		deletable:      map[string]bool{},
		disposable:     map[string]bool{},
	}
	r.site = site.Settings{
		BackupStore:         "backups",
		Peers:               sitePeers,
		RouteAnnotationKeys: site.AnnotationKeys{"login", "limit"},
	}
	r.mapper = r.user.RESTMapper()
	w.Watch = r.onChange
	r.startOperator()
	return r
}

// settle runs the operator and the fake controllers until nothing has changed for the given duration of fake time.
func (r *run) settle(quiet time.Duration) error {
	type progress struct {
		changes  int
		fault    *fault
		operator *operatorProcess
	}
	since, last := time.Now(), progress{}
	for range maxRounds {
		busy := r.runFakeControllers()
		busy = r.reconcileDue() || busy
		if now := (progress{r.changes, r.fault, r.operator}); now != last {
			since, last = time.Now(), now
		}
		idle := time.Since(since)
		switch {
		case busy || r.deliverDelayed(""):
		case r.advanceCache():
			r.enqueueAll()
		case idle >= quiet:
			return nil
		default:
			r.sleepUntilDue(idle, quiet)
		}
	}
	return fmt.Errorf("the cluster did not settle; last writes: %s; last errors: %s",
		strings.Join(lastFive(r.writes), ", "), strings.Join(lastFive(r.errors), "; "))
}

func lastFive(all []string) []string { return all[max(0, len(all)-5):] }

// sleepUntilDue advances the clock to the next scheduled reconcile, or further if the cluster has been idle for a long
// time. For periodic resyncs, it advances far enough that all of them become due together. Otherwise, their random
// jitter would change their order between runs.
func (r *run) sleepUntilDue(idle, quiet time.Duration) {
	wait := quiet
	for _, t := range r.queue {
		if !t.requeueAt.IsZero() {
			wait = min(wait, time.Until(t.requeueAt))
		}
	}
	if wait = max(wait, idle); wait > resync/2 {
		wait = quiet
	}
	sleep(wait)
}

// sleep advances the fake clock of the synctest bubble. No real time passes.
func sleep(d time.Duration) { time.Sleep(max(d, time.Millisecond)) } //nolint:forbidigo // the clock is fake

// advanceCache moves a stale cache one step closer to the current state. It reports whether the cache was stale.
func (r *run) advanceCache() bool {
	stale := r.cache.Lag > 0 || r.frozenRounds > 0
	r.cache.Lag, r.frozenRounds = max(r.cache.Lag-1, 0), max(r.frozenRounds-1, 0)
	if r.frozenRounds == 0 {
		r.cache.Frozen = nil
	}
	return stale
}

// freezeCache stops the cache from updating some kinds. If reconciled is true, it freezes the kinds that the operator
// reconciles. Otherwise, it freezes all other kinds.
func (r *run) freezeCache(reconciled bool) {
	r.frozenRounds, r.cache.FrozenAt = 3, r.world.Revision
	r.cache.Frozen = func(kind string) bool { return slices.Contains(reconciledKinds, kind) == reconciled }
}

// enqueueAll makes every object due for a reconcile.
func (r *run) enqueueAll() {
	for _, t := range r.queue {
		t.seenRevision = -1
	}
}

// reconcileDue reconciles each object that is due, and reports whether there was any. An object is due if anything in
// the cluster has changed since its last reconcile, or if its requeue time has come.
func (r *run) reconcileDue() bool {
	var due []world.ID
	for _, o := range r.world.Objects() {
		if id := world.IDOf(o); slices.Contains(reconciledKinds, id.Kind) && r.queue[id] == nil {
			r.queue[id] = &queueEntry{seenRevision: -1}
		}
	}
	if r.hasCatalog() && r.queue[stagingKey] == nil {
		r.queue[stagingKey] = &queueEntry{seenRevision: -1}
	}
	for id, t := range r.queue {
		if t.seenRevision < r.world.Revision || !t.requeueAt.IsZero() && !t.requeueAt.After(time.Now()) {
			due = append(due, id)
		}
	}
	slices.SortFunc(due, func(a, b world.ID) int {
		return cmp.Or(slices.Index(reconciledKinds, a.Kind)-slices.Index(reconciledKinds, b.Kind),
			strings.Compare(a.String(), b.String()))
	})
	for _, id := range due {
		r.reconcile(id)
	}
	return len(due) > 0
}

// reconcile reconciles one object. If the operator process crashes or terminates during the reconcile, it starts a new
// process.
func (r *run) reconcile(id world.ID) {
	t, p, before := r.queue[id], r.operator, r.world.Revision
	result, err := p.reconcile(id)
	switch {
	// Another process has become the leader during the reconcile.
	case p != r.operator:
		p.terminate()
		p.crashed = true
		return
	case p.crashed || p.lifetime.Err() != nil:
		p.terminate()
		r.startOperator()
		return
	}
	t.seenRevision, t.requeueAt = r.world.Revision, time.Time{}
	if err != nil {
		r.errors = append(r.errors, fmt.Sprintf("%s: %v", id, err))
		t.requeueAt = time.Now().Add(min(time.Second<<min(t.failures, 10), 5*time.Minute))
		t.failures++
		return
	}
	t.failures = 0
	// The controller relies on the watch event for its own write to trigger the next reconcile.
	if result.RequeueAfter == 0 {
		t.seenRevision = before
		return
	}
	t.requeueAt = time.Now().Add(result.RequeueAfter)
}

// onChange is called for each change on the API server. It counts the change, checks the invariants, and records Secret
// values for the leak check.
func (r *run) onChange(before, after *unstructured.Unstructured) {
	c := change{before: before, after: after}
	switch {
	case after == nil:
		c.ID = world.IDOf(before)
		r.counts["delete "+c.String()]++
	case before == nil:
		c.ID = world.IDOf(after)
		r.counts["create "+c.String()]++
	default:
		c.ID = world.IDOf(after)
	}
	r.changes++
	for _, invariant := range invariants {
		if violation := invariant(r, c); violation != "" {
			r.violations = append(r.violations, c.String()+": "+violation)
		}
	}
	if c.Kind == "Secret" && after != nil {
		isManaged := after.GetLabels()[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy
		for name, value := range secretData(after) {
			isAddress := slices.Contains([]string{"host", "port", "dbname", "username"}, name) &&
				(strings.Contains(c.Name, "-db-") || c.Name == forgeData+"-app" || strings.HasSuffix(c.Name, "-default-user"))
			if !isManaged && !isAddress || keyPattern.MatchString(value) || name == "password" || name == "SECRET_KEY" {
				r.secrets[value] = c.String() + " " + name
			}
		}
	}
}
