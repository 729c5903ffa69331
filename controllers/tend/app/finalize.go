package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// finalize handles the deletion of an App. If spec.deletionPolicy is Delete, it deletes the sandbox's namespace.
// Otherwise it stops the sandbox and keeps its data. If the App is only being deleted because its CRD is, the sandbox
// keeps running.
//
// The finalizer is only removed after package review has tried to withdraw any unmerged promotion pull request.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, app *v1alpha1.App) error {
	if !w.HasFinalizer() {
		return nil
	}
	crdDeleted, err := w.CRDDeleted(ctx)
	if err != nil {
		return err
	}
	if err = w.Refresh(ctx); err != nil {
		return err
	}
	deletes := app.Spec.DeletionPolicy == v1alpha1.Delete && !crdDeleted
	box := sandbox.Sandbox{App: app, Class: &v1alpha1.AppClass{}}
	if err = r.Client.Get(ctx, client.ObjectKey{Name: app.Spec.ClassRef.Name}, box.Class); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read AppClass %s: %w", app.Spec.ClassRef.Name, err)
	}
	switch {
	case deletes:
		err = r.deleteNamespace(ctx, w, box)
	case !crdDeleted:
		err = r.shutDown(ctx, w, box)
	}
	if err != nil {
		return err
	}
	if promotion.NeedsWithdrawal(app) {
		return status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonProgressing,
			"waiting for the promotion's pull request to be closed and for branch %s to be deleted",
			app.Status.Promotion.Branch)
	}
	if !deletes {
		w.Event(v1alpha1.EventRetained, "kept Namespace %s with its data, policies and quota", box.Name())
	}
	return w.RemoveFinalizer(ctx)
}

// shutDown removes the owner's access to a retained sandbox and suspends it, because no budget or expiry applies once
// the App is gone. It returns an error until no pod is left to stop.
func (r *Reconciler) shutDown(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	switch namespace, err := r.readNamespace(ctx, box); {
	// The namespace belongs to somebody else, or is being deleted.
	case status.HasReason(err, v1alpha1.ReasonNamespaceTaken, v1alpha1.ReasonProgressing):
		return nil
	case namespace == nil:
		return err
	}
	box.Stop = v1alpha1.ReasonRequested
	binding := &rbacv1.RoleBinding{}
	err := r.Live.Get(ctx, client.ObjectKey{Namespace: box.Name(), Name: sandbox.BindingName}, binding)
	if err == nil && owns(box.App, binding) {
		err = r.delete(ctx, w, "RoleBinding", binding)
	}
	err = errors.Join(client.IgnoreNotFound(err), r.blockNewPods(ctx, w, box).Err)
	if _, stopErr := r.suspend(ctx, w, box); err != nil || stopErr != nil {
		return errors.Join(err, stopErr)
	}
	pods := &corev1.PodList{}
	if err = r.Live.List(ctx, pods, client.InNamespace(box.Name())); err != nil {
		return fmt.Errorf("list the pods in %s: %w", box.Name(), err)
	}
	if slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return sandbox.IsLive(&pod) }) {
		return status.RetryAfter(status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonProgressing,
			"waiting for the pods in Namespace %s to stop", box.Name()), stopPoll)
	}
	return nil
}

// stopPoll is the interval for checking whether the pods of a deleted App have stopped.
const stopPoll = 5 * time.Second

// deleteNamespace deletes the sandbox's namespace and the App's Argo CD AppProjects. It does nothing if the namespace
// exists but does not belong to this App. Until the namespace is gone, it returns an error that describes what the
// deletion is waiting for.
func (r *Reconciler) deleteNamespace(ctx context.Context, w *status.Writer, box sandbox.Sandbox) error {
	live := &corev1.Namespace{}
	err := r.Live.Get(ctx, client.ObjectKey{Name: box.Name()}, live)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read Namespace %s: %w", box.Name(), err)
	}
	if err == nil && live.Annotations[v1alpha1.AnnotationApp] != sandbox.Reference(box.App) {
		return nil
	}
	// Delete the AppProjects first, because Argo CD could otherwise recreate the namespace.
	if projectErr := r.pruneProjects(ctx, w, box, ""); projectErr != nil || apierrors.IsNotFound(err) {
		return projectErr
	}
	if live.DeletionTimestamp == nil {
		if err = apply.Delete(ctx, r.Client, live); err != nil {
			return err
		}
		w.Event(v1alpha1.EventNamespaceGone, "deleting Namespace %s because spec.deletionPolicy is Delete", live.Name)
	}
	// Delete pods with a long termination grace period now, with a shorter one. The namespace controller starts a few
	// seconds later, and would grant each pod its full grace period.
	pods := &corev1.PodList{}
	if err = r.Live.List(ctx, pods, client.InNamespace(live.Name)); err != nil {
		return fmt.Errorf("list the pods in %s: %w", live.Name, err)
	}
	if err = r.deletePods(ctx, pods.Items, sandbox.HasLongGrace); err != nil {
		return err
	}
	return terminating(live)
}
