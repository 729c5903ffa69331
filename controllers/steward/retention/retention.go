// Package retention deletes or retains an Application's data when it is removed from the spec or when the Application
// is deleted. Data means the objects that store it: the CloudNativePG Cluster, the RabbitmqCluster and the
// PersistentVolumeClaims. Package decide chooses the action, and [Keeper] performs it:
//   - [Keeper.Delete] deletes the object.
//   - [Keeper.Retain] keeps the object and annotates it as retained.
//   - [Keeper.TakeBack] puts a retained object back into use when the spec declares it again.
//
// Data objects have no owner reference and are never pruned, so this package is the only code that deletes them. A
// deletion must never be based on a stale read. It is therefore conditional on the object being unchanged, and it is
// preceded by a check that the Application is unchanged too.
package retention

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// +kubebuilder:rbac:groups=apiextensions.k8s.io,resources=customresourcedefinitions,resourceNames=applications.platform.steward.sh,verbs=get

// releaseInterval is how often the operator checks for finished pods that block the deletion of a
// PersistentVolumeClaim. Polling is needed because these pods are not watched.
const releaseInterval = 15 * time.Second

// Keeper deletes, retains and takes back the data objects of one Application during one reconcile.
type Keeper struct {
	App *v1alpha1.Application
	// Status records Events and provides the Kubernetes clients and the clock.
	Status *status.Writer
}

// Owns reports whether a data object belongs to the Application. Ownership is recorded by name, so this is also true
// for data left behind by a deleted Application with the same name.
func Owns(app *v1alpha1.Application, data metav1.Object) bool {
	return data.GetAnnotations()[apply.OwnerAnnotation] == "Application/"+app.Name
}

// IsRetained reports whether a data object is annotated as retained, which means that the operator kept it after its
// Application stopped using it.
func IsRetained(data metav1.Object) bool {
	return data.GetAnnotations()[v1alpha1.AnnotationRetained] != ""
}

// Deletes reports whether a data object should be deleted, rather than retained, once its Application no longer
// declares it. This requires the deletion policy Delete. The users parameter lists the other Applications that still
// use the data. They prevent the deletion, unless it has already started.
func Deletes(s spec.DataService, data metav1.Object, users []string) bool {
	return s.Policy(data.GetAnnotations()) == v1alpha1.RetentionDelete && (len(users) == 0 || data.GetDeletionTimestamp() != nil)
}

// TakeBack removes the retained annotation from a data object that the Application's spec declares again.
func (k Keeper) TakeBack(ctx context.Context, s spec.DataService, data client.Object) error {
	if err := k.Status.CheckFresh(ctx); err != nil {
		return err
	}
	if err := k.annotate(ctx, data, func(a map[string]string) { delete(a, v1alpha1.AnnotationRetained) }); err != nil {
		return err
	}
	k.Status.Event(v1alpha1.EventTakenBack, "resumed using %s, which had been retained", s.Ref)
	return nil
}

// Retain annotates a data object as retained after the Application has stopped declaring it, and records an Event. If
// the deletion policy is Delete, the object is kept only because other Applications still use it. The users parameter
// names those Applications for the Event.
func (k Keeper) Retain(ctx context.Context, s spec.DataService, data client.Object, users []string) error {
	if IsRetained(data) {
		return nil
	}
	deletable := s.Policy(data.GetAnnotations()) == v1alpha1.RetentionDelete
	switch err := k.markRetained(ctx, data); {
	case err != nil:
		return err
	case deletable:
		k.Status.Warning(v1alpha1.EventRetained,
			"retained %s despite its deletion policy, because Application %s still uses it",
			s.Ref, strings.Join(users, ", "))
	default:
		k.Status.Event(v1alpha1.EventRetained, "retained %s with its data. It will be reused if an Application named "+
			"%q declares it again", s.Ref, k.App.Name)
	}
	return nil
}

func (k Keeper) markRetained(ctx context.Context, data client.Object) error {
	return k.annotate(ctx, data, func(a map[string]string) {
		a[v1alpha1.AnnotationRetained] = k.Status.Now().UTC().Format(time.RFC3339)
		// Change the policy to Retain, so that the data is not deleted when the last Application stops using it.
		a[v1alpha1.AnnotationDeletionPolicy] = string(v1alpha1.RetentionRetain)
		k.wake(a)
	})
}

// retainInstead retains a data object that should have been deleted but cannot be deleted safely, and records a warning
// Event. The reason parameter is inserted into the Event's message after the word "because".
func (k Keeper) retainInstead(ctx context.Context, s spec.DataService, data client.Object, reason string) error {
	k.App.Status.Retained = append(k.App.Status.Retained, s.String())
	if IsRetained(data) {
		return nil
	}
	if err := k.markRetained(ctx, data); err != nil {
		return err
	}
	k.Status.Warning(v1alpha1.EventRetained, "retained %s despite its deletion policy, because %s", s.Ref, reason)
	return nil
}

// Delete deletes a data object that the Application no longer declares. If the Application CRD itself is being deleted,
// the object is retained instead. For a database or a queue, Delete returns a waiting error until the object is gone.
func (k Keeper) Delete(ctx context.Context, s spec.DataService, data client.Object) error {
	waiting := awaitDeletion(s, data)
	if data.GetDeletionTimestamp() != nil {
		return waiting
	}
	switch crdDeleted, err := k.Status.CRDDeleted(ctx); {
	case err != nil:
		return err
	case crdDeleted:
		return k.retainInstead(ctx, s, data, "the Application CRD is being deleted")
	}
	if err := k.Status.CheckFresh(ctx); err != nil {
		return err
	}
	if mayDelete, err := k.completeArchive(ctx, s, data); !mayDelete {
		return err
	}
	// Delete only the version that was read, because the object's deletion policy may have changed since then.
	if err := apply.Delete(ctx, k.Status.Client, data, apply.IfUnchanged(data)); err != nil {
		return err
	}
	k.Status.Event(v1alpha1.EventDataDeleted, "deleting %s and its data according to its deletion policy", s.Ref)
	return waiting
}

// awaitDeletion returns the waiting error to report until a deleted database or queue is gone.
//
// It returns nil for a PersistentVolumeClaim, because waiting for a claim would deadlock. The claim exists as long as
// the pods that mount it, and those pods exist as long as the Application.
func awaitDeletion(s spec.DataService, data client.Object) error {
	if s.Kind == kinds.Claim {
		return nil
	}
	waiting := status.Waiting(s.Condition, v1alpha1.ReasonProgressing, "%s is being deleted", s.Ref)
	if finalizers := data.GetFinalizers(); len(finalizers) > 0 {
		waiting.Message += fmt.Sprintf("; its finalizers are %v", finalizers)
	}
	return waiting
}

// ReleaseVolume evicts finished pods that still refer to a deleted PersistentVolumeClaim and so block its removal. The
// Jobs of these pods are kept. It acts only if the spec no longer declares a volume or the Application is suspended,
// and never while the Application is being deleted. The claim argument is nil if the claim does not exist.
func (k Keeper) ReleaseVolume(ctx context.Context, claim client.Object) (errs error) {
	inUse := k.App.Spec.Volume != nil && !k.App.Spec.Suspended
	if claim == nil || claim.GetDeletionTimestamp() == nil || inUse || k.Status.Deleting() {
		return nil
	}
	k.Status.RequeueAfter(releaseInterval)
	members := &corev1.PodList{}
	err := k.Status.Live.List(ctx, members, client.InNamespace(k.App.Namespace), client.MatchingLabels(spec.OwnPods(k.App)))
	if err != nil {
		return fmt.Errorf("list the pods that use PersistentVolumeClaim %s: %w", claim.GetName(), err)
	}
	isClaim := func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim.GetName()
	}
	for i := range members.Items {
		pod := &members.Items[i]
		if pods.HasEnded(pod) && pod.DeletionTimestamp == nil && slices.ContainsFunc(pod.Spec.Volumes, isClaim) {
			errs = errors.Join(errs, k.evict(ctx, pod))
		}
	}
	return errs
}

func (k Keeper) evict(ctx context.Context, pod *corev1.Pod) error {
	switch err := apply.Evict(ctx, k.Status.Client, pod); {
	case apierrors.IsForbidden(err):
		k.Status.Warning(v1alpha1.EventSpecWarning,
			"the finished pod %s blocks the deletion of a PersistentVolumeClaim, and the operator does not have "+
				"permission to evict pods. Delete the pod manually", pod.Name)
	case client.IgnoreNotFound(err) != nil:
		return err
	}
	return nil
}

// Discard deletes a database that never started and therefore contains no data, so that it can be created again. It
// returns an error if the object has changed since it was read.
func (k Keeper) Discard(ctx context.Context, ref kinds.Ref, empty client.Object) error {
	if err := apply.Delete(ctx, k.Status.Client, empty, apply.IfUnchanged(empty)); err != nil {
		return err
	}
	k.Status.Event(string(apply.Deleted), "Deleted %s, which never started, so that it can be created again", ref)
	return nil
}

// annotate patches the annotations of a data object by calling the change function on them. The patch fails if the
// object has changed since it was read. On success, the data argument is updated with the result.
func (k Keeper) annotate(ctx context.Context, data client.Object, change func(map[string]string)) error {
	return apply.Patch(ctx, k.Status.Client, data, func(o client.Object) {
		annotations := o.GetAnnotations()
		change(annotations)
		o.SetAnnotations(annotations)
	})
}
