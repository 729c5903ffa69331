// Package retention deletes, retains and takes back the data of an Application. Data has no owner
// reference and is never pruned: this package is the only code that deletes it.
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

// releaseInterval is the time between two looks at the pods of a deleted claim, which are not watched.
const releaseInterval = 15 * time.Second

// Keeper acts on the data of one Application during one reconcile.
type Keeper struct {
	App *v1alpha1.Application
	// Status records Events, and has the clients and the clock.
	Status *status.Writer
}

// Owns reports whether data belongs to an Application, or did to an earlier one of its name.
func Owns(app *v1alpha1.Application, data metav1.Object) bool {
	return data.GetAnnotations()[apply.OwnerAnnotation] == "Application/"+app.Name
}

// IsRetained reports whether data is marked as retained.
func IsRetained(data metav1.Object) bool {
	return data.GetAnnotations()[v1alpha1.AnnotationRetained] != ""
}

// Deletes reports whether data is deleted once its Application does not want it. users are the others that use it.
func Deletes(s spec.DataService, data metav1.Object, users []string) bool {
	return s.Policy(data.GetAnnotations()) == v1alpha1.RetentionDelete && (len(users) == 0 || data.GetDeletionTimestamp() != nil)
}

// TakeBack removes the mark from retained data that the spec has again.
func (k Keeper) TakeBack(ctx context.Context, s spec.DataService, data client.Object) error {
	if err := k.Status.CheckFresh(ctx); err != nil {
		return err
	}
	if err := k.annotate(ctx, data, func(a map[string]string) { delete(a, v1alpha1.AnnotationRetained) }); err != nil {
		return err
	}
	k.Status.Event(v1alpha1.EventTakenBack, "took back %s, which was kept", s.Ref)
	return nil
}

// Retain marks data that the Application does not want any more. users are those that keep it despite its policy.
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
			"kept %s despite its deletion policy, because Application %s uses it", s.Ref, strings.Join(users, ", "))
	default:
		k.Status.Event(v1alpha1.EventRetained, "kept %s with its data: an Application %q takes it back", s.Ref, k.App.Name)
	}
	return nil
}

func (k Keeper) markRetained(ctx context.Context, data client.Object) error {
	return k.annotate(ctx, data, func(a map[string]string) {
		a[v1alpha1.AnnotationRetained] = k.Status.Now().UTC().Format(time.RFC3339)
		a[v1alpha1.AnnotationDeletionPolicy] = string(v1alpha1.RetentionRetain) // it does not go with its last user
		k.wake(a)
	})
}

// retainInstead retains data whose deletion is not safe, and warns of that. reason completes "because".
func (k Keeper) retainInstead(ctx context.Context, s spec.DataService, data client.Object, reason string) error {
	k.App.Status.Retained = append(k.App.Status.Retained, s.String())
	if IsRetained(data) {
		return nil
	}
	if err := k.markRetained(ctx, data); err != nil {
		return err
	}
	k.Status.Warning(v1alpha1.EventRetained, "kept %s despite its deletion policy, because %s", s.Ref, reason)
	return nil
}

// Delete deletes data that the Application does not want any more, unless the CRD of Applications is being deleted.
// It returns a problem while a database or queue still exists.
func (k Keeper) Delete(ctx context.Context, s spec.DataService, data client.Object) error {
	waiting := awaitDeletion(s, data)
	if data.GetDeletionTimestamp() != nil {
		return waiting
	}
	switch definitionDeleted, err := k.Status.DefinitionDeleted(ctx); {
	case err != nil:
		return err
	case definitionDeleted:
		return k.retainInstead(ctx, s, data, "the CRD of Applications is being deleted")
	}
	if err := k.Status.CheckFresh(ctx); err != nil {
		return err
	}
	if mayDelete, err := k.completeArchive(ctx, s, data); !mayDelete {
		return err
	}
	if err := apply.Delete(ctx, k.Status.Client, data, apply.IfUnchanged(data)); err != nil { // its policy may have changed
		return err
	}
	k.Status.Event(v1alpha1.EventDataDeleted, "deletes %s with its data, as its deletion policy says", s.Ref)
	return waiting
}

// awaitDeletion returns the problem that lasts until deleted data is gone, or nil for a claim. A claim stays as long as its
// pods, which stay as long as the Application, so that wait would never end.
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

// ReleaseVolume evicts the finished pods that hold a deleted claim, once the spec has no volume or is suspended. Their Jobs
// stay. claim is nil if it does not exist.
func (k Keeper) ReleaseVolume(ctx context.Context, claim client.Object) (errs error) {
	inUse := k.App.Spec.Volume != nil && !k.App.Spec.Suspended
	if claim == nil || claim.GetDeletionTimestamp() == nil || inUse || k.Status.Deleting() {
		return nil
	}
	k.Status.RequeueAfter(releaseInterval)
	members := &corev1.PodList{}
	err := k.Status.Live.List(ctx, members, client.InNamespace(k.App.Namespace), client.MatchingLabels(spec.OwnPods(k.App)))
	if err != nil {
		return fmt.Errorf("list the pods of claim %s: %w", claim.GetName(), err)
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
			"the finished pod %s holds a deleted claim, and the operator may not evict it: delete the pod", pod.Name)
	case client.IgnoreNotFound(err) != nil:
		return err
	}
	return nil
}

// Discard deletes a database that has failed to start, and so has no data. It fails if that has changed since it was read.
func (k Keeper) Discard(ctx context.Context, ref kinds.Ref, empty client.Object) error {
	if err := apply.Delete(ctx, k.Status.Client, empty, apply.IfUnchanged(empty)); err != nil {
		return err
	}
	k.Status.Event(string(apply.Deleted), "Deleted %s, which has never started, for another attempt", ref)
	return nil
}

// annotate changes the annotations of the version that was read, and overwrites data with the result.
func (k Keeper) annotate(ctx context.Context, data client.Object, change func(map[string]string)) error {
	return apply.Patch(ctx, k.Status.Client, data, func(o client.Object) {
		annotations := o.GetAnnotations()
		change(annotations)
		o.SetAnnotations(annotations)
	})
}
