package route

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
)

// WaitNotes says for a plan what the paths of a route wait for. end is the snapshot after the rollout.
func WaitNotes(app *v1alpha1.Application, snap, end *live.Snapshot, facts *Facts) []string {
	choice := rollout.Choose(app, end)
	_, waits := pathsNow(app, snap, choice, choice.RunningProcesses(app, end), facts)
	return waits
}

// ProtectionNotes says for a plan which filters and annotations a route loses. It compares the spec with the existing
// routes, or with the stored spec if they are hidden. stored may be nil.
func ProtectionNotes(stored *v1alpha1.Route, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (notes []string) {
	wanted := app.Spec.Route
	filters := facts.Filters
	annotations := teamAnnotations(facts.Ingress)
	if stored != nil && len(snap.Routes) == 0 {
		filters = filtersOf(stored)
		annotations = stored.Annotations
	}
	for _, f := range filters {
		if !slices.Contains(filtersOf(wanted), f) {
			notes = append(notes, fmt.Sprintf("removes protection: requests no longer pass %s %s", f.Kind, f.Name))
		}
	}
	changesClass := facts.Ingress != nil && ptr.Deref(facts.Ingress.Spec.IngressClassName, "") != ingressClass(app, snap, facts)
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		switch value, stays := wanted.Annotations[key]; {
		case !stays:
			notes = append(notes, "removes any protection by the annotation "+key)
		case changesClass:
			notes = append(notes, "removes any protection by the annotation "+key+", unless the new class reads it too")
		case value != annotations[key]:
			notes = append(notes, "changes any protection by the annotation "+key)
		}
	}
	return notes
}
