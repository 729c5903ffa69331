package application

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// adoptionInterval is the time between two steps of an adoption that waits for nobody.
const adoptionInterval = 2 * time.Second

// adopt takes the next of two steps that bring a running Deployment and its Service under the Application.
// The Service comes last, when our Deployment exists: one of ours beside a foreign Deployment would be pruned.
func (r *Reconciler) adopt(ctx context.Context, w *status.Writer, s *state) error {
	if !render.WantsAdoption(s.app) {
		return nil
	}
	old, obstacle, err := r.readAdoptee(ctx, s)
	switch {
	case err != nil, obstacle != nil: // the children report an obstacle
		return err
	case old.Deployment != nil && old.Deployment.DeletionTimestamp == nil:
		err = r.orphanPods(ctx, w, old.Deployment)
	case old.Service != nil && s.inputs.Workload.Deployment != nil:
		err = r.ownService(ctx, w, s, old.Service)
	}
	return status.Refused(err, v1alpha1.ConditionWorkloadReady, "the adoption")
}

// readAdoptee returns what is left to adopt, and what is in the way of that, or nil.
func (r *Reconciler) readAdoptee(ctx context.Context, s *state) (old render.Adoptee, obstacle *status.Error, err error) {
	if ref := render.Deployment.Named(s.app.Name); s.inputs.Foreign.Has(ref) {
		old.Deployment, _ = s.objects[ref].(*appsv1.Deployment)
	}
	if old.Deployment == nil && len(s.app.Spec.Workload.AllPorts()) == 0 { // a Service of that name is not in the way
		return old, nil, nil
	}
	service, err := r.foreignObject(ctx, s, render.Service.Named(s.app.Name))
	if err != nil {
		return old, nil, err
	}
	old.Service, _ = service.(*corev1.Service)
	if obstacle = render.CannotAdopt(s.app, s.inputs, old); obstacle != nil || old.Deployment == nil {
		return old, obstacle, nil
	}
	for _, ref := range render.WorkloadNeeds(s.app, s.inputs) {
		if taken, readErr := r.foreignObject(ctx, s, ref); taken != nil || readErr != nil {
			return old, status.Stalled("", v1alpha1.ReasonNameConflict,
				"nothing is adopted while %s belongs to another owner: let the old pods use one of another name, and delete it",
				ref), readErr
		}
	}
	return old, nil, nil
}

// foreignObject returns an object if it exists and is not ours, or nil.
func (r *Reconciler) foreignObject(ctx context.Context, s *state, ref render.Ref) (client.Object, error) {
	o, err := r.getObject(ctx, s, ref, r.Client, r.Live)
	if o == nil || s.isChild(o) {
		return nil, err
	}
	return o, nil
}

// adoptionProgress returns the problem of a Deployment or Service that is not adopted yet.
func (r *Reconciler) adoptionProgress(ctx context.Context, s *state) error {
	old, obstacle, err := r.readAdoptee(ctx, s)
	switch {
	case err != nil:
		return err
	case obstacle != nil:
		return status.RetryAfter(obstacle, pollInterval)
	case old.Deployment != nil:
		return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
			"Deployment %s is being adopted: its pods serve until a rollout has replaced them", s.app.Name), adoptionInterval)
	}
	return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
		"Service %s is adopted, with its address and ports, once the new Deployment exists", s.app.Name), pollInterval)
}

// orphanPods deletes the version of a Deployment that was checked, and leaves its ReplicaSets running.
func (r *Reconciler) orphanPods(ctx context.Context, w *status.Writer, old *appsv1.Deployment) error {
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	exactly := client.Preconditions{UID: &old.UID, ResourceVersion: &old.ResourceVersion}
	if err := r.Client.Delete(ctx, old.DeepCopy(), exactly, client.PropagationPolicy(metav1.DeletePropagationOrphan)); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("delete Deployment %s without its pods: %w", old.Name, err))
	}
	w.Event(v1alpha1.EventAdopted, "adopts the pods of Deployment %s, and replaces that", old.Name)
	return nil
}

// ownService makes the Application the controller of the version of a Service that was checked.
func (r *Reconciler) ownService(ctx context.Context, w *status.Writer, s *state, old *corev1.Service) error {
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	owned := old.DeepCopy()
	owner := metav1.NewControllerRef(s.app, v1alpha1.SchemeGroupVersion.WithKind("Application"))
	owned.OwnerReferences = append(owned.OwnerReferences, *owner)
	if err := r.Client.Patch(ctx, owned, client.MergeFromWithOptions(old, client.MergeFromWithOptimisticLock{})); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("adopt Service %s: %w", old.Name, err))
	}
	w.Event(v1alpha1.EventAdopted, "adopted Service %s", old.Name)
	w.RequeueAfter(adoptionInterval)
	// The next reconcile would apply it too, but would report the fields of the previous tool as drift.
	for _, c := range render.Render(s.app, s.inputs) {
		if c.Ref == render.Service.Named(old.Name) {
			_, err := r.Applier.Apply(ctx, s.app, c.Object)
			return err
		}
	}
	return nil
}
