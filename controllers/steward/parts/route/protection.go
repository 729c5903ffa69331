package route

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/revision"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// Safeguard is a single setting that may protect a route: either a filter of an HTTPRoute, or a user-defined annotation
// (Key and Value) of an Ingress.
type Safeguard struct {
	Filter route.Filter `json:"filter,omitzero"`
	Key    string       `json:"key,omitempty"`
	Value  string       `json:"value,omitempty"`
	// IsKept is true if the safeguard has been removed from the spec but is still kept on the route.
	IsKept bool `json:"kept,omitempty"`
	// IsRestored is true if the safeguard is on the route only for the pods of a rollback.
	IsRestored bool `json:"restored,omitempty"`
	// Until is set if the edit that removed the safeguard also started a release. It is the revision number of that
	// release, and the safeguard is tracked until the release has finished. It is 0 if no such release is pending.
	Until int64 `json:"until,omitempty"`
}

// String returns the name of the filter or annotation. It omits the annotation's value, which may be confidential.
func (s Safeguard) String() string {
	if s.Key != "" {
		return "the annotation " + s.Key
	}
	return s.Filter.Kind + " " + s.Filter.Name
}

// fits reports whether a route on the given proxy can carry the safeguard. Annotations require an Ingress, and filters
// require an HTTPRoute.
func (s Safeguard) fits(proxy route.Proxy) bool { return (s.Key != "") == proxy.IsIngress() }

// Protection is the list of the filters and user-defined annotations of a route. Filters are listed in the order in
// which they apply.
type Protection []Safeguard

func newProtection(filters []route.Filter, annotations map[string]string) (p Protection) {
	for _, filter := range filters {
		p = append(p, Safeguard{Filter: filter})
	}
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		p = append(p, Safeguard{Key: key, Value: annotations[key]})
	}
	return p
}

// protectionOf returns the filters and annotations that spec.route declares.
func protectionOf(wanted *v1alpha1.Route) Protection {
	var filters []route.Filter
	for _, filter := range wanted.Filters {
		filters = append(filters, route.Filter(filter))
	}
	return newProtection(filters, wanted.Annotations)
}

// find returns the entry for the same filter, or for the annotation with the same key. It returns nil if there is none.
func (p Protection) find(s Safeguard) *Safeguard {
	if i := slices.IndexFunc(p, func(other Safeguard) bool { return other.Filter == s.Filter && other.Key == s.Key }); i >= 0 {
		return &p[i]
	}
	return nil
}

// union returns a copy of the list, extended by the entries of the other list that it does not contain yet.
func (p Protection) union(other Protection) Protection {
	all := slices.Clone(p)
	for _, s := range other {
		if p.find(s) == nil {
			all = append(all, s)
		}
	}
	return all
}

func (p Protection) filters() (filters []route.Filter) {
	for _, s := range p {
		if s.Key == "" {
			filters = append(filters, s.Filter)
		}
	}
	return filters
}

func (p Protection) annotations() map[string]string {
	annotations := map[string]string{}
	for _, s := range p {
		if s.Key != "" {
			annotations[s.Key] = s.Value
		}
	}
	return annotations
}

// String returns the names of the filters and annotations, separated by commas and shortened for use in a message.
func (p Protection) String() string {
	var names []string
	for _, s := range p {
		names = append(names, s.String())
	}
	return status.Shorten(strings.Join(names, ", "))
}

// PutBackAdvice returns advice for a user who abandons a release by restoring the previous image in the manifest. The
// user must also restore these filters and annotations, which the route keeps only while the release is pending.
func (p Protection) PutBackAdvice() string {
	return fmt.Sprintf("If you restore the last working image in the manifest, restore %s too, or that version will "+
		"run without this protection", p)
}

// decideProtection sets the filters and annotations of the route. They are the ones in the spec, plus the removed ones
// that must stay until a release has finished or until another Application has taken over a path. The had parameter is
// the route's record from before this reconcile.
func (d *Decision) decideProtection(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, had Record, awaitsHandover bool,
) {
	wanted := protectionOf(app.Spec.Route)
	// pending returns the given revision number while the release of that revision is unfinished, and 0 otherwise.
	pending := func(number int64) int64 {
		if number == 0 || isReleased(app, snap, choice, number) {
			return 0
		}
		return number
	}
	addsFilter := slices.ContainsFunc(wanted.filters(), func(f route.Filter) bool {
		return !slices.Contains(had.Protection.filters(), f)
	})
	// release is the number of the new revision that this edit of the spec introduced, or 0 if the edit did not
	// introduce one.
	var release int64
	if had.Revision != choice.Wanted.ID {
		release = choice.Wanted.Number
	}

	d.Protection = slices.Clone(wanted)
	d.Ended = slices.DeleteFunc(slices.Clone(had.Ended), func(s Safeguard) bool {
		return pending(s.Until) == 0 || slices.Contains(wanted.filters(), s.Filter)
	})
	for i, s := range had.Protection {
		if s.IsRestored {
			continue
		}
		inSpec := wanted.find(s)
		isRemoved := inSpec == nil
		// If the edit also adds a filter, treat that filter as a replacement and do not keep the removed safeguard for
		// the release. Otherwise requests might have to pass two logins.
		if isRemoved && s.Until == 0 && !addsFilter {
			s.Until = release
		}
		s.Until = pending(s.Until)
		switch {
		case isRemoved && (s.Until != 0 || awaitsHandover):
			s.IsKept = true
			d.Protection = slices.Insert(d.Protection, min(i, len(d.Protection)), s)
		case (isRemoved || inSpec.Value != s.Value) && pending(release) != 0:
			d.Ended = d.Ended.union(Protection{{Filter: s.Filter, Key: s.Key, Until: release}})
		}
	}
	if len(d.Protection) > 0 {
		d.Revision = choice.Wanted.ID
	}
}

// explainProtection adds status notes that explain why removed filters and annotations are still on the route. It also
// warns about those that were replaced or changed before the release finished. The awaited parameter is the pending
// move of a path to another Application, or nil if there is none.
func (d *Decision) explainProtection(wantedRevision int64, awaited *handover) {
	var forRelease, forHandover Protection
	for _, s := range d.Protection {
		switch {
		case s.Until != 0:
			forRelease = append(forRelease, s)
		case s.IsKept:
			forHandover = append(forHandover, s)
		}
	}
	const objectStays = "and any objects that this protection refers to must exist until then"
	if len(forRelease) > 0 {
		d.Notes = append(d.Notes, fmt.Sprintf("the route keeps %s until revision %d has replaced the old pods, %s. %s",
			forRelease, wantedRevision, objectStays, forRelease.PutBackAdvice()))
	}
	if len(forHandover) > 0 {
		d.AwaitsSibling = true
		d.Notes = append(d.Notes, fmt.Sprintf("the route keeps %s until Application %s serves %s, %s",
			forHandover, awaited.successor, awaited.prefix, objectStays))
	}
	if len(d.Ended) > 0 {
		d.Warnings = append(d.Warnings, warning.Data(
			"the change of %s applies at once, so it also affects the old pods that revision %d has not replaced yet. "+
				"If those pods need the previous setting, restore it in spec.route, and change it after the release",
			d.Ended, wantedRevision))
	}
}

// earlyEndWarning returns a warning if this decision removes a filter or annotation that the old version of the service
// may still need. There are two cases:
//   - The safeguard was kept for a release that has been superseded without ever serving. The warning is given even if
//     a later revision has served, because that revision might be the old program under a different tag.
//   - The safeguard is removed by a separate edit while a release is still in progress.
func (d *Decision) earlyEndWarning(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, had Record,
) warning.Warning {
	history := snap.Revisions.History
	var lost Protection
	var unserved int64
	for _, s := range had.Protection {
		if s.IsRestored || d.Stored.Protection.find(s) != nil || d.Ended.find(s) != nil {
			continue
		}
		isGivenUp := s.Until != 0 && s.Until != choice.Wanted.Number && !history.Find(s.Until).HasServed()
		isDuringRelease := !s.IsKept && history.LastServed().Number != 0 && !isReleased(app, snap, choice, choice.Wanted.Number)
		if isGivenUp || isDuringRelease {
			lost = append(lost, s)
			unserved = cmp.Or(s.Until, choice.Wanted.Number)
		}
	}
	if len(lost) == 0 {
		return warning.Warning{}
	}
	return warning.Data("a protection is being removed early: the route loses %s, although the release of revision "+
		"%d has not succeeded. The old version may therefore still be running. If that version needs the protection, "+
		"add the protection back to spec.route", lost, unserved)
}

// isReleased reports whether the release of the given revision number is over, so that filters and annotations no
// longer have to be kept for the pods of earlier revisions. This is the case if that revision or a later one has
// served, or if the spec has been reverted to the running revision.
//
// Stopping the old pods is not enough, because a rollback could start them again. They count as replaced only after new
// pods have run.
func isReleased(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, number int64) bool {
	history := snap.Revisions.History
	var running int64
	if app.Status.Revision != nil {
		running = app.Status.Revision.Running
	}
	endsWait := func(r revision.Record) bool {
		if r.Number >= number {
			return r.HasServed()
		}
		return r.ID == choice.Wanted.ID && (r.Number == running || r.Number == history.LastServed().Number)
	}
	isAssumedReleased := snap.Settled && !app.Spec.Suspended
	return isAssumedReleased || slices.ContainsFunc(history, endsWait) || choice.Serves(app, snap, choice.Wanted)
}
