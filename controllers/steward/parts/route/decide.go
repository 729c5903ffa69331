package route

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// overlap is how long an old route is kept after the route that replaces it has been accepted. The delay is needed
// because controllers report a route as accepted before their proxies actually serve it.
const overlap = 30 * time.Second

// Decision describes the route that an Application should have in this reconcile. It does not include the hostnames,
// which always come directly from the spec.
type Decision struct {
	// Record contains the paths, filters and annotations to render.
	Record
	// Stored is the Record to save on the workload's Service. It differs from the embedded Record only while the route
	// cannot be applied.
	Stored Record
	// Proxy is the Gateway or ingress class to use. It is the one that the spec selects, unless a change between
	// HTTPRoute and Ingress has been postponed.
	Proxy route.Proxy
	// KindWaits is true if a change between HTTPRoute and Ingress has been postponed. This happens while the route must
	// keep a removed filter or annotation that the other kind cannot carry.
	KindWaits bool
	// AwaitsSibling is true if a path or its protection is kept until another Application takes over that path. The
	// other Application's status is not watched, so the operator has to poll.
	AwaitsSibling bool
	// Recheck, if not zero, is the delay after which a waiting path may be able to move to its new backend.
	Recheck time.Duration
	// Former determines what happens to the old route after a change between HTTPRoute and Ingress.
	Former Former
	// Blocked, if not nil, is the reason why the route cannot be applied. Existing routes keep serving requests.
	Blocked *status.Error
	// Incomplete, if not nil, is the reason why a path from the spec has not been added to the route yet.
	Incomplete *status.Error
	// EarlyEnd, if not empty, warns that a filter or annotation is being removed before the pending release has
	// succeeded. The warning is produced only once, because the next decision no longer sees the removed entry.
	EarlyEnd warning.Warning
	// Notes are status messages about the changes to the route that have been postponed.
	Notes []string
	// Warnings report the filters and annotations that were replaced or changed while a release is still in progress.
	Warnings []warning.Warning
}

// Former describes what happens to the old route when an Application changes from an HTTPRoute to an Ingress or vice
// versa.
type Former int

const (
	// FormerEnds means that the old route is deleted, because the new route is serving requests.
	FormerEnds Former = iota
	// FormerServes means that the old route is kept until the new route has been ready for long enough.
	FormerServes
	// FormerIsOpen means that the old route is deleted immediately. The new route is protected and the old one is not,
	// so requests could use the old route to bypass the protection.
	FormerIsOpen
)

// Decide determines the route that an Application should have in this reconcile. The result is empty if spec.route is
// not set.
//
// Three kinds of change are postponed:
//   - A path moves to a new backend only when the pods of that backend are ready.
//   - A path that was removed from the spec, and that another Application declares, stays until that Application serves
//     it.
//   - A filter or annotation that was removed together with a release, or together with the move of a path to another
//     Application, stays until that release or move has finished.
//
// Adding protection and removing hostnames are never postponed.
func Decide(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts) *Decision {
	d := &Decision{}
	if app.Spec.Route == nil {
		return d
	}
	d.Proxy = wantedProxy(app, snap, facts)
	had := facts.lastRecord(d.Proxy)
	awaited := d.decidePaths(app, snap, choice, running, facts)
	d.decideProtection(app, snap, choice, had, awaited != nil && !snap.Settled)
	d.explainProtection(choice.Wanted.Number, awaited)
	d.recordServed(app, snap, choice, had)
	d.restoreForRollback(app, snap, choice, had)
	d.decideKind(facts)
	d.checkKeptAnnotations(snap, facts)
	d.Stored = d.Record
	if len(d.Paths) == 0 {
		d.Blocked = cmp.Or(d.Blocked, d.Incomplete)
		// A route cannot be rendered without paths, so compute them again as if no other route were serving them.
		d.Paths = traffic.Paths(app, snap, choice, running, nil).Paths
	}
	if problem := specProblem(app, snap, facts); problem != nil {
		d.Proxy = wantedProxy(app, snap, facts)
		d.KindWaits = false
		d.Blocked = problem
		// A stalled route is not applied, so it loses none of its filters or annotations. Keep the previous record, so
		// that any removal is attributed to the later edit that resolves the stall.
		d.Stored = had
		d.Stored.Protection = had.Protection.union(facts.protection(d.Proxy))
	}
	d.EarlyEnd = d.earlyEndWarning(app, snap, choice, had)
	d.Former = d.decideFormer(app, snap.Now, facts)
	return d
}

// decidePaths sets the paths of the route. It returns the pending handover (the move of a path to another Application)
// for which removed filters and annotations must stay on the route. It returns nil if there is none.
func (d *Decision) decidePaths(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, facts *Facts,
) (pending *handover) {
	result := traffic.Paths(app, snap, choice, running, facts.contestedPrefixes(app, d.Proxy))
	d.Paths = result.Paths
	d.Notes = result.Waits
	d.Recheck = result.Recheck
	if result.Unready != "" {
		d.Incomplete = spec.Progressing("the pods of Deployment %s to become ready before the route sends requests "+
			"to them", result.Unready)
	}

	current := traffic.CurrentPaths(snap)
	for _, h := range facts.handovers(app) {
		i := indexOfPrefix(current, h.prefix)
		switch {
		// Leave the path to the other Application, even if a worker of an earlier revision still declares it.
		case h.isServed || i < 0:
			d.Paths = slices.DeleteFunc(d.Paths, func(path route.Path) bool { return route.SamePrefix(path.Prefix, h.prefix) })
		case indexOfPrefix(d.Paths, h.prefix) < 0 && slices.Contains(traffic.Backends(app, snap), current[i].Service):
			path := current[i]
			d.Paths = append(d.Paths, path)
			d.Notes = append(d.Notes,
				fmt.Sprintf("%s stays on %s:%d until Application %s serves it", path.Prefix, path.Service, path.Port, h.successor))
		}
		isKept := indexOfPrefix(d.Paths, h.prefix) >= 0
		isCovered := slices.ContainsFunc(d.Paths, func(path route.Path) bool { return route.Covers(path.Prefix, h.prefix) })
		d.AwaitsSibling = d.AwaitsSibling || isKept
		awaitsProtectedSuccessor := isCovered && h.isProtected && !h.isServed
		if isKept || awaitsProtectedSuccessor {
			pending = cmp.Or(pending, &h)
		}
	}
	return pending
}

// decideKind postpones a change between HTTPRoute and Ingress while the route must keep a removed filter or annotation.
// Only an HTTPRoute can carry filters, and only an Ingress can carry annotations.
func (d *Decision) decideKind(facts *Facts) {
	if !slices.ContainsFunc(d.Protection, func(s Safeguard) bool { return s.IsKept && !s.fits(d.Proxy) }) {
		return
	}
	existing, exists := facts.proxyOfOtherKind(d.Proxy)
	// The old route was deleted and cannot be recreated, because the record does not store its Gateway or ingress
	// class. That is deliberate: a team can edit the record, and could otherwise select a proxy that the cluster's
	// rules forbid.
	if !exists {
		d.Blocked = spec.Progressing("the release, or the move of a path to another Application, to finish. Until " +
			"then, the route must keep filters or annotations that only its previous kind (HTTPRoute or Ingress) " +
			"supports, but the previous route was deleted. To recreate it now, restore the previous gateway or " +
			"ingressClass in spec.route")
		return
	}
	d.Proxy = existing
	d.KindWaits = true
	d.Protection = slices.DeleteFunc(d.Protection, func(s Safeguard) bool { return !s.fits(existing) })
	d.Notes = append(d.Notes, fmt.Sprintf("the route stays on %s until that protection is no longer needed", existing))
}

// checkKeptAnnotations blocks the route if it would have to keep a removed annotation that cannot be trusted. Removed
// annotations come from the record on the Service, which teams can edit. They are therefore accepted only if the site
// settings permit the key, or if the existing Ingress already has the same key and value.
func (d *Decision) checkKeptAnnotations(snap *live.Snapshot, facts *Facts) {
	existing := teamAnnotations(facts.Ingress)
	for _, s := range d.Protection {
		value, exists := existing[s.Key]
		if (s.IsKept || s.IsRestored) && s.Key != "" && !snap.Site.PermitsAnnotation(s.Key) && (!exists || value != s.Value) {
			d.Blocked = status.Stalled("", v1alpha1.ReasonRouteNotAccepted,
				"the annotation %q was removed from spec.route, but it may protect the version that is still "+
					"running. The operator cannot keep the annotation on the route, because the site settings do not "+
					"permit it. Revert the manifest to the running revision, or ask the platform team to permit the "+
					"annotation",
				status.Shorten(s.Key))
		}
	}
}

// decideFormer determines what happens to the old route after a change between HTTPRoute and Ingress.
func (d *Decision) decideFormer(app *v1alpha1.Application, now time.Time, facts *Facts) Former {
	_, exists := facts.proxyOfOtherKind(d.Proxy)
	isStalled := d.Blocked != nil && d.Blocked.Stalled
	formerProtection := facts.protectionOfKind(!d.Proxy.IsIngress())
	switch {
	case exists && !isStalled && len(d.Protection) > 0 && len(formerProtection) == 0:
		return FormerIsOpen
	case isStalled, !facts.hasKind(d.Proxy.IsIngress()), !hasBeenReady(app, facts.Created, now):
		return FormerServes
	}
	return FormerEnds
}

// hasBeenReady reports whether an Application's route has been ready for long enough that the proxies can be assumed to
// serve it. The created parameter is the route's creation time.
func hasBeenReady(app *v1alpha1.Application, created, now time.Time) bool {
	ready := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionRouteReady)
	if ready == nil || ready.Status != metav1.ConditionTrue || ready.ObservedGeneration != app.Generation {
		return false
	}
	since := ready.LastTransitionTime.Time
	// The RouteReady condition may still describe the previous route, if the reconcile that created this route was
	// interrupted before it set the condition to False.
	if created.After(since) {
		since = created
	}
	return !now.Before(since.Add(overlap))
}

// indexOfPrefix returns the index of the path with the given prefix, ignoring a trailing slash. It returns -1 if there
// is no such path.
func indexOfPrefix(paths []route.Path, prefix string) int {
	return slices.IndexFunc(paths, func(path route.Path) bool { return route.SamePrefix(path.Prefix, prefix) })
}
