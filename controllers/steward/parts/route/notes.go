package route

import (
	"fmt"
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// AssumeRecord reconstructs the route's record for a plan whose user may read neither the workload's Service nor the
// route. It assumes that the route has the filters and annotations of the spec that is currently stored in the cluster.
// The revision parameter is the revision ID of that spec.
func (facts *Facts) AssumeRecord(stored *v1alpha1.Route, revision string) {
	if stored != nil && facts.Record == nil && !facts.HasHTTPRoute && facts.Ingress == nil {
		facts.Record = &Record{Protection: protectionOf(stored), Revision: revision}
	}
}

// EndsProtection reports whether a decision removes a filter or an annotation from the route in this reconcile.
func (facts *Facts) EndsProtection(d *Decision) bool {
	return slices.ContainsFunc(facts.lastRecord(d.Proxy).Protection, func(s Safeguard) bool {
		return d.Stored.Protection.find(s) == nil
	})
}

// ProtectionWarnings returns the warnings that a plan shows for filters and annotations that are removed or changed,
// whether that happens immediately or after a release.
func ProtectionWarnings(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (warnings []warning.Warning) {
	wanted := protectionOf(app.Spec.Route)
	proxy := wantedProxy(app, snap, facts)
	changesClass := facts.Ingress != nil && classOf(facts.Ingress) != proxy.IngressClass
	for _, s := range facts.lastRecord(proxy).Protection {
		switch inSpec := wanted.find(s); {
		case inSpec == nil && s.Key == "":
			warnings = append(warnings, warning.Data("removes protection: requests no longer pass through %s", s))
		case inSpec == nil:
			warnings = append(warnings, warning.Data("removes any protection that %s provides", s))
		case s.Key != "" && changesClass:
			warnings = append(warnings, warning.Data("the route moves to another ingress class. If the new class "+
				"does not support %s, the route loses any protection that the annotation provides", s))
		case inSpec.Value != s.Value:
			warnings = append(warnings, warning.Hint("changes any protection that %s provides", s))
		}
	}
	return warnings
}

// PathNote returns a note for the plan of a release that also changes spec.route.path. The note explains that the path
// changes immediately, without waiting for the new pods. It is empty if the path does not change.
func PathNote(stored, app *v1alpha1.Application) string {
	if stored.Spec.Route == nil || route.SamePrefix(spec.RoutePath(stored), spec.RoutePath(app)) {
		return ""
	}
	return fmt.Sprintf("the path changes from %s to %s immediately, even for the old pods, and a rollback does not "+
		"change it back. Release a version that serves both paths first", spec.RoutePath(stored), spec.RoutePath(app))
}
