package histories

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/fields"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// routeRecord is the state that the oracle needs to check changes to routes (invariants 15 and 16). In this file,
// "protection" means a route's filters and annotations, because they typically restrict access.
type routeRecord struct {
	// seenSpec is the spec at the start of the most recent reconcile. Several edits between two reconciles count as one
	// edit.
	seenSpec *steward.ApplicationSpec
	// isUnfinished is true if seenSpec may not have been applied to the route yet. The operator may then treat the next
	// edit as part of the same change.
	isUnfinished bool
	// deferredRemovals contains the filters and annotations that were removed in the same edit as an image change. Each
	// one maps to the old images, and must stay on the route while any of those images has ready pods.
	deferredRemovals map[string]sets.Set[string]
	// newlyDeferred lists the keys of deferredRemovals that were added for seenSpec.
	newlyDeferred []string
	// immediateRemovals contains the filters and annotations that seenSpec removed without starting a release.
	immediateRemovals sets.Set[string]
	// lastTable and lastKind describe the route when it last existed.
	lastTable routeTable
	lastKind  string
	// serviceReset is the last time that a user deleted the Service or removed its annotations.
	serviceReset time.Time
	// servedRoutes maps the number of a revision to the route with which it last served.
	servedRoutes map[int64]servedRoute
	// declared maps the number of a revision to the protection that its manifests have had.
	declared map[int64]declaredProtection
}

// protectionInSpec returns the filter names and annotation keys in a route spec. route may be nil.
func protectionInSpec(route *steward.Route) sets.Set[string] {
	all := sets.New[string]()
	if route == nil {
		return all
	}
	for _, filter := range route.Filters {
		all.Insert("filter " + filter.Name)
	}
	for key := range route.Annotations {
		all.Insert("annotation " + key)
	}
	return all
}

// protectionOf returns the filters and annotations that protect every path of an HTTPRoute or Ingress, in the same
// format as protectionInSpec.
func protectionOf(route *unstructured.Unstructured) sets.Set[string] {
	all := sets.New[string]()
	if route.GetKind() == "Ingress" {
		if route.GetAnnotations()[fields.RouteAnnotation] != "" {
			all.Insert("annotation " + fields.RouteAnnotation)
		}
		return all
	}
	for i, rule := range world.Decode[httpRoute](route).Spec.Rules {
		ofRule := sets.New[string]()
		for _, filter := range rule.Filters {
			ofRule.Insert("filter " + filter.ExtensionRef.Name)
		}
		if i == 0 {
			all = ofRule
		}
		all = all.Intersection(ofRule)
	}
	return all
}

// routes returns the HTTPRoute and the Ingress of the Application, omitting any that is missing or terminating.
func (r *run) routes() (all []*unstructured.Unstructured) {
	for _, name := range []string{"HTTPRoute shop", "Ingress shop"} {
		if route := r.find(name); route != nil && route.GetDeletionTimestamp() == nil {
			all = append(all, route)
		}
	}
	return all
}

// readyImages returns the workload images that ready, non-terminating Deployment pods are running.
func (o *oracle) readyImages() sets.Set[string] {
	images := sets.New[string]()
	for _, p := range o.cluster.pods {
		if p.replicaSet != nil && p.ready && !p.isTerminating() && usesWorkloadImage(p.spec) {
			images.Insert(p.image())
		}
	}
	return images
}

// beforeUserReset is called before a user deletes an object or removes its annotations.
func (o *oracle) beforeUserReset(object *unstructured.Unstructured) {
	if object.GetKind() == "Service" && object.GetName() == "shop" {
		o.serviceReset = time.Now()
		o.servedRoutes = nil
	}
}

// beforeReconcile records which route filters and annotations have been removed from the spec since the last reconcile.
// It stops tracking an earlier removal once the old pods are replaced, the old image is back in the spec, or the
// removal is undone.
func (o *oracle) beforeReconcile() {
	app := o.app()
	if app == nil || o.deleted {
		return
	}
	spec := &app.Spec
	routes := o.routes()
	isReset := time.Since(o.serviceReset) < 10*time.Second || o.isForeign("Service shop")
	if spec.Route == nil || isReset && len(routes) == 0 {
		// No object records the route's previous filters and annotations any more, so the operator cannot be expected
		// to keep them.
		o.routeRecord = routeRecord{serviceReset: o.serviceReset}
	}
	if len(routes) == 1 && len(routes[0].GetOwnerReferences()) > 0 && len(app.Status.Conditions) > 0 && !o.isUnfinished {
		o.lastKind = routes[0].GetKind()
		o.lastTable = tableOf(routes[0])
	}
	if o.seenSpec != nil && !reflect.DeepEqual(o.seenSpec, spec) {
		o.noteEdit(spec, isReset)
	}
	o.seenSpec = spec
	ready := o.readyImages()
	maps.DeleteFunc(o.deferredRemovals, func(safeguard string, old sets.Set[string]) bool {
		isReplaced := len(ready) > 0 && len(ready.Intersection(old)) == 0
		return isReplaced || old.Has(spec.Workload.Image) || protectionInSpec(spec.Route).Has(safeguard)
	})
}

// noteEdit decides when the filters and annotations that an edit removed must disappear from the route. If the edit
// changed only the route, they must be removed immediately. If it also changed the image and added no filter, they must
// stay until the old pods are gone.
func (o *oracle) noteEdit(spec *steward.ApplicationSpec, isReset bool) {
	if o.isUnfinished {
		for _, safeguard := range o.newlyDeferred {
			delete(o.deferredRemovals, safeguard)
		}
	}
	o.newlyDeferred = nil
	o.immediateRemovals = nil
	routes := o.routes()
	if o.isUnfinished || len(routes) > 1 || o.lastKind == "" {
		return
	}
	before := protectionInSpec(o.seenSpec.Route)
	after := protectionInSpec(spec.Route)
	removed := before.Difference(after)
	if len(routes) == 1 {
		removed = removed.Intersection(protectionOf(routes[0]))
	}
	withOldRoute := spec.DeepCopy()
	withOldRoute.Route = o.seenSpec.Route
	switch {
	case reflect.DeepEqual(withOldRoute, o.seenSpec) && !isReset && o.sibling() == nil:
		o.immediateRemovals = removed
	case spec.Workload.Image != o.seenSpec.Workload.Image && !slices.ContainsFunc(sets.List(after.Difference(before)), isFilter):
		o.newlyDeferred = sets.List(removed)
	}
	for _, safeguard := range o.newlyDeferred {
		if o.deferredRemovals == nil {
			o.deferredRemovals = map[string]sets.Set[string]{}
		}
		o.deferredRemovals[safeguard] = o.readyImages()
	}
}

// afterReconcile records whether the spec was fully applied to the route. If so, it checks that the filters and
// annotations in immediateRemovals are no longer on the route.
func (o *oracle) afterReconcile(isComplete bool) {
	if o.app() == nil || o.deleted {
		return
	}
	condition := o.condition("RouteReady")
	o.isUnfinished = !isComplete || o.routeIsStalled()
	o.noteServedRoute()
	o.noteDeclaredProtection()
	routes := o.routes()
	if o.isUnfinished || condition.Status != metav1.ConditionTrue || len(routes) != 1 || o.sibling() != nil {
		return
	}
	o.checkRollbackProtection(routes[0])
	if kept := o.immediateRemovals.Intersection(protectionOf(routes[0])).Difference(o.restorable()); len(kept) > 0 {
		o.violate("15 a removal without a release waits", "the route still has %v", sets.List(kept))
	}
}

// routeIsStalled reports whether the RouteReady condition shows that the route in the spec cannot be applied.
func (o *oracle) routeIsStalled() bool {
	condition := o.condition("RouteReady")
	isRejected := condition.Reason == "RouteNotAccepted" && strings.Contains(condition.Message, "spec.route")
	return isRejected || !slices.Contains([]string{"Ready", "Progressing", "RouteNotAccepted", "CertificateMissing"}, condition.Reason)
}

// checkRouteWrite checks a route that the operator has created or updated (invariant 15). Removed filters and
// annotations must stay while old pods are ready, or while a path is still moving to the second Application. The route
// must not take a path back from that Application. The before argument is nil for a create.
func (o *oracle) checkRouteWrite(before, after *unstructured.Unstructured) {
	table := tableOf(after)
	protection := protectionOf(after)
	for safeguard, old := range o.deferredRemovals {
		if !protection.Has(safeguard) && len(o.readyImages().Intersection(old)) > 0 {
			o.violate("15 a release opens the old version", "the %s lacks the %s while %v serves", after.GetKind(), safeguard, sets.List(old))
		}
	}
	path := o.siblingPath()
	if path == "" || o.wantedTable()[path].service != "" || !slices.Contains(o.app().Spec.Route.Hostnames, sharedHost) {
		return
	}
	if table[path].service != "" && o.siblingRoutes(path) && o.lastTable != nil && o.lastTable[path].service == "" {
		o.violate("15 takes a path from another Application", "%s is routed again", path)
	}
	if before == nil {
		return
	}
	lost := protectionOf(before).Difference(protection)
	// Until the second Application has its own route, requests for its path match the route with the next shorter
	// prefix. They then bypass the second Application's filters and annotations.
	isExposed := len(protectionInSpec(o.sibling().Spec.Route)) > 0 && !o.siblingRoutes(path) && table.lookup(path).service != ""
	if len(lost) > 0 && (table[path].service != "" || isExposed) {
		o.violate("15 a handover opens a path", "the %s loses %v, and still answers %s", after.GetKind(), sets.List(lost), path)
	}
}

// checkRoutesAtRest checks that every path in the spec is routed, unless it is allowed to wait for its backend. It also
// checks that a path that has moved to the second Application is no longer in the route of shop. It is called after
// enough time has passed for any fault-free change to finish.
func (o *oracle) checkRoutesAtRest() {
	app := o.app()
	if app == nil || o.deleted || app.Spec.Route == nil || app.Spec.Suspended || o.routeIsStalled() || o.isForeign("Service shop") {
		return
	}
	tables := o.routeTables()[app.Spec.Route.Hostnames[0]]
	wanted := o.wantedTable()
	for prefix, to := range wanted {
		if !slices.ContainsFunc(tables, func(t routeTable) bool { return t.lookup(prefix).service != "" }) {
			o.checkMissingPath(prefix, to)
		}
	}
	path := o.siblingPath()
	isHandedOver := path != "" && wanted[path].service == "" && o.siblingRoutes(path) && siblingIsSettled(o.sibling())
	if isHandedOver && slices.ContainsFunc(tables, func(t routeTable) bool { return t[path].service != "" }) {
		o.violate("15 keeps a path that another Application serves", "both routes have %s", path)
	}
}

// siblingIsSettled reports whether an Application has been Ready for long enough that the operator must have updated
// the other routes on its hostname.
func siblingIsSettled(app *steward.Application) bool {
	return slices.ContainsFunc(app.Status.Conditions, func(c metav1.Condition) bool {
		return c.Type == "Ready" && c.Status == metav1.ConditionTrue && time.Since(c.LastTransitionTime.Time) > 2*time.Minute
	})
}

// checkMissingPath checks whether a path in the spec is allowed to be missing from the Application's routes (invariant
// 16). A path may be missing only while neither its new nor its previous backend is ready. For the path of the main
// workload, it must also be possible that another route is serving it.
func (o *oracle) checkMissingPath(prefix string, to backend) {
	spec := &o.app().Spec
	message := o.condition("RouteReady").Message
	if len(o.routes()) == 0 && strings.Contains(message, "was deleted") {
		// This is a documented limitation: the route was deleted while a change between HTTPRoute and Ingress was
		// pending.
		return
	}
	ready := o.endpoints(to)
	isCurrent := func(e endpoint) bool { return o.differences(to.service, e.pod.spec) == "" && e.pod.available }
	d := o.deployment(to.service)
	isRolledOut := d != nil && d.Status.UpdatedReplicas == d.Status.Replicas && d.Status.ReadyReplicas == d.Status.Replicas
	// The operator cannot see user-managed Ingresses, so it must assume that another route may serve any Ingress path
	// other than "/".
	mayHaveCompetitor := o.hasCompetingRoute() || spec.Route.IngressClass != "" && cmp.Or(spec.Route.Path, "/") != "/"
	switch last := o.lastTable[prefix]; {
	case isRolledOut && slices.ContainsFunc(ready, isCurrent) && o.condition("MigrationReady").Status != metav1.ConditionFalse:
		o.violate("16 a ready backend has no route", "%s is missing: %s", prefix, message)
	case last.service == to.service && len(o.endpoints(last)) > 0:
		o.violate("16 a route does not return", "%s is missing, and %v has ready pods: %s", prefix, last, message)
	case to.service == "shop" && !mayHaveCompetitor && o.find("Service shop") != nil:
		// The Service does not exist until the first migration has finished.
		o.violate("16 a path waits without a rival", "%s is missing: %s", prefix, message)
	}
}

// checkProtectionConverged checks that the route of a Ready Application with ready pods no longer has filters or
// annotations that were removed from the spec.
func (o *oracle) checkProtectionConverged() {
	if o.app().Spec.Suspended || len(o.readyImages()) == 0 || o.sibling() != nil && !siblingIsSettled(o.sibling()) {
		return
	}
	for _, route := range o.routes() {
		extra := protectionOf(route).Difference(protectionInSpec(o.app().Spec.Route)).Difference(o.restorable())
		if len(extra) > 0 && len(route.GetOwnerReferences()) > 0 {
			o.violate("15 removed protection stays",
				"the %s has %v: %s", route.GetKind(), sets.List(extra), o.condition("RouteReady").Message)
		}
	}
}
