package route

import (
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// A newer version of a service may have made a filter or annotation unnecessary, for example with its own login. The
// older version still needs it, so a rollback brings back the protection that its target last served with.

// recordServed notes the protection with which the spec's revision serves, and forgets the revisions that were pruned.
func (d *Decision) recordServed(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, had Record) {
	d.Served = maps.Clone(had.Served)
	maps.DeleteFunc(d.Served, func(number int64, _ Protection) bool {
		return len(snap.Revisions.History) > 0 && !snap.Revisions.History.Has(number)
	})
	if choice.Run != choice.Wanted || !choice.Serves(app, snap, choice.Wanted) {
		return
	}
	delete(d.Served, choice.Wanted.Number)
	if wanted := protectionOf(app.Spec.Route); len(wanted) > 0 {
		if d.Served == nil {
			d.Served = map[int64]Protection{}
		}
		d.Served[choice.Wanted.Number] = wanted
	}
}

// formerRevision returns the number of the revision whose protection the running pods need, or 0. That is the target of
// a rollback, or the revision that a reverted manifest repeats. It stays the same until the pods of a different version
// have replaced those pods.
func formerRevision(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, had Record) int64 {
	history := snap.Revisions.History
	if choice.IsRolledBack() {
		return choice.Run.Number
	}
	if !history.Find(choice.Run.Number).HasServed() {
		for _, r := range slices.Backward(history.Before(choice.Run.Number)) {
			if r.ID == choice.Run.ID && len(had.Served[r.Number]) > 0 {
				return r.Number
			}
		}
	}
	isReplaced := history.Find(had.RestoredFor).ID != choice.Run.ID && (snap.Settled || choice.Serves(app, snap, choice.Run))
	if isReplaced {
		return 0
	}
	return had.RestoredFor
}

// restoreForRollback adds the protection with which an earlier revision last served, while its pods may run again.
func (d *Decision) restoreForRollback(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, had Record) {
	d.RestoredFor = formerRevision(app, snap, choice, had)
	returning := missingFrom(app.Spec.Route, d.Served[d.RestoredFor])
	returning = slices.DeleteFunc(returning, func(s Safeguard) bool { return !s.fits(d.Proxy) })
	if len(returning) == 0 {
		d.RestoredFor = 0
		return
	}
	for i := range returning {
		returning[i].IsRestored = true
	}
	d.Protection = d.Protection.union(returning)
	d.Revision = choice.Wanted.ID
	d.Notes = append(d.Notes, fmt.Sprintf("the route has %s, because the version of revision %d last served with that "+
		"protection. Add it to spec.route. To serve without it, run: %s", returning, d.RestoredFor, ForgetCommand(app)))
}

// missingFrom returns the entries of an earlier protection that the spec no longer has. It returns nil if the spec has
// gained a filter since, which counts as their replacement. Otherwise requests might have to pass two logins.
func missingFrom(route *v1alpha1.Route, earlier Protection) Protection {
	wanted := protectionOf(route)
	if slices.ContainsFunc(wanted, func(s Safeguard) bool { return s.Key == "" && earlier.find(s) == nil }) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(earlier), func(s Safeguard) bool { return wanted.find(s) != nil })
}

// ReturningWith returns the filters and annotations that a rollback to the given revision brings back. It reads them
// from the record on the workload's Service. spec.route must be set.
func ReturningWith(app *v1alpha1.Application, service *corev1.Service, number int64) Protection {
	record := parseRecord(service.Annotations[annotationRecord])
	if record == nil {
		return nil
	}
	return missingFrom(app.Spec.Route, record.Served[number])
}

// ForgetCommand returns the command that removes the route's record, and with it the protection of earlier revisions.
func ForgetCommand(app *v1alpha1.Application) string {
	return fmt.Sprintf("kubectl -n %s annotate service %s %s-", app.Namespace, app.Name, annotationRecord)
}
