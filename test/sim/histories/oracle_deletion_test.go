package histories

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// uninstall deletes the Application with the propagation policy given as the argument, and checks that exactly the
// retained objects remain (invariant 10). Later steps of the history are ignored.
func (r *run) uninstall(args []string) {
	app := r.find("Application shop")
	if app == nil || r.deleted {
		return
	}
	survivors := r.oracle.expectedSurvivors()
	r.deleted = true
	must(r.user.Delete(ctx, app.DeepCopy(), client.PropagationPolicy(args[0])))
	r.advance(convergeTime)
	if r.app() != nil {
		r.oracle.violate("10 the deletion does not end", "%s", r.condition("Ready").Message)
		return
	}
	for id, expected := range survivors {
		switch o := r.world.Object(id); {
		case expected && (o == nil || o.GetDeletionTimestamp() != nil):
			r.oracle.violate("10 the deletion takes a retained "+id.Kind, "%s is gone", id.Name)
		case !expected && o != nil && !r.belongsToData(o) && !r.isHeldByOrphan(o):
			r.oracle.violate("10 the deletion leaves a "+id.Kind, "%s still exists", id.Name)
		}
	}
}

// belongsToData reports whether an object is owned by a database or queue that still exists.
func (r *run) belongsToData(o *unstructured.Unstructured) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(owner metav1.OwnerReference) bool {
		return (owner.Kind == "Cluster" || owner.Kind == "RabbitmqCluster") && r.find(owner.Kind+" "+owner.Name) != nil
	})
}

// isHeldByOrphan reports whether o is the volume's claim and is stuck terminating because an orphan mounts it. An
// orphan is a Deployment or Job that was restored from a backup and never adopted by the operator.
func (r *run) isHeldByOrphan(o *unstructured.Unstructured) bool {
	isOrphan := func(other *unstructured.Unstructured) bool {
		isOurDeployment := other.GetKind() == "Deployment" && hasOperatorLabel(other)
		// A Job created by a CronJob lacks the managed-by label, so check its application label instead.
		isOurJob := other.GetKind() == "Job" && other.GetLabels()[steward.LabelApplication] != ""
		if !isOurDeployment && !isOurJob || len(other.GetOwnerReferences()) > 0 {
			return false
		}
		pod, _ := r.templateOf(world.IDOf(other))
		return refersTo(pod, volumeClaim)
	}
	isDeletedClaim := o.GetKind()+" "+o.GetName() == volumeClaim && o.GetDeletionTimestamp() != nil
	return isDeletedClaim && r.oracle.restored && slices.ContainsFunc(r.world.Objects(), isOrphan)
}

// expectedSurvivors maps each object of the Application to true if it must survive the Application's deletion, and to
// false if it must be deleted. Either outcome is acceptable for objects that are not in the map.
func (o *oracle) expectedSurvivors() map[world.ID]bool {
	survivors := map[world.ID]bool{}
	for _, child := range o.world.Objects() {
		id := world.IDOf(child)
		hasOwner := len(child.GetOwnerReferences()) > 0
		switch block := blockOfData(id); {
		case !hasOperatorLabel(child), id.Kind == "Pod", strings.HasPrefix(id.Name, siblingName):
		case block != "":
			survivors[id] = child.GetDeletionTimestamp() == nil && o.isRetained(block, child)
		case id.Name == "shop.secret-key", id.Kind == "Secret" && id.Name == "shop":
			survivors[id] = true
		case id.Kind == "Secret" && !hasOwner:
		case hasOwner, !o.restored:
			// After a restore, objects without an owner are not checked, because the operator may never have adopted
			// them.
			survivors[id] = false
		}
	}
	return survivors
}

// blockOfData returns the spec block, such as "database", whose data the object stores. It returns "" for objects that
// store no data.
func blockOfData(id world.ID) string {
	switch name := id.Kind + " " + id.Name; {
	case name == "Cluster shop-db":
		return "database"
	case name == "RabbitmqCluster shop-queue":
		return "queue"
	case name == volumeClaim:
		return "volume"
	case id.Kind == "PersistentVolumeClaim" && strings.Contains(id.Name, "shop-cache"):
		return "cache"
	}
	return ""
}

// isRetained reports whether the effective deletion policy of a data object is Retain. An explicit policy in the spec
// block takes precedence. Without one, the data is retained if its policy was Retain before or if the tier defaults to
// Retain. A database that was replaced by a secretRef is always retained.
func (o *oracle) isRetained(block string, data *unstructured.Unstructured) bool {
	wanted := field[map[string]any](o.find("Application shop"), "spec", block)
	if block == "database" && wanted["secretRef"] != nil {
		return true
	}
	isInSpec := wanted != nil && wanted["secretRef"] == nil
	if cache := o.app().Spec.Cache; isInSpec && block == "cache" {
		isInSpec = cache.Storage != "" && cache.HighAvailability == (data.GetName() != "shop-cache")
	}
	if isInSpec && wanted["deletionPolicy"] != nil {
		return wanted["deletionPolicy"] == "Retain"
	}
	return data.GetAnnotations()[steward.AnnotationDeletionPolicy] != "Delete" || isInSpec
}
