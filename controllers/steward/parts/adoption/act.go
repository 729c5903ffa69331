package adoption

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// stepInterval is the requeue delay between two steps of an adoption when nothing blocks it.
const stepInterval = 2 * time.Second

// Adopt performs the next step of taking over a running service, if the Application has the adopt annotation:
//
//  1. Take ownership of the ServiceAccount, which the operator's own Deployment needs.
//  2. Delete the old Deployment, and leave its pods running.
//  3. Take ownership of the Service. This waits until the new pods have replaced the old ones, because the rendered
//     Service targets port names that the old pods may not define.
func Adopt(
	ctx context.Context, reader *live.Reader, w *status.Writer, applier *apply.Applier,
	app *v1alpha1.Application, snap *live.Snapshot, done child.Results,
) error {
	if !isRequested(app) {
		return nil
	}
	old, obstacle, err := readAdoptee(ctx, reader, app, snap)
	switch {
	// An obstacle is not returned here, because it is already reported as the name conflict of an old object.
	case err != nil, obstacle != nil:
		return err
	case old.Account != nil:
		err = own(ctx, w, applier, app, done, kinds.ServiceAccount, old.Account)
	case old.Deployment != nil && old.Deployment.DeletionTimestamp == nil:
		err = orphanPods(ctx, w, old.Deployment)
	case old.Service != nil && hasNewPods(snap):
		err = own(ctx, w, applier, app, done, kinds.Service, old.Service)
	}
	return status.Rejected(err, v1alpha1.ConditionWorkloadReady, "the adoption")
}

// orphanPods deletes the old Deployment but leaves its ReplicaSets and pods running. The deletion fails if the
// Deployment has changed since it was checked for obstacles.
func orphanPods(ctx context.Context, w *status.Writer, old *appsv1.Deployment) error {
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	orphan := client.PropagationPolicy(metav1.DeletePropagationOrphan)
	if err := apply.Delete(ctx, w.Client, old, apply.IfUnchanged(old), orphan); err != nil {
		return err
	}
	w.Event(v1alpha1.EventAdopted, "deleted the existing Deployment %s to replace it. Its pods keep running and are "+
		"adopted by the new Deployment", old.Name)
	return nil
}

// own makes the Application the controller of an existing object, and then applies the rendered child of that name. It
// fails if the object has changed since it was checked for obstacles.
func own(
	ctx context.Context, w *status.Writer, applier *apply.Applier, app *v1alpha1.Application, done child.Results,
	kind *kinds.Kind, old client.Object,
) error {
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	owner := metav1.NewControllerRef(app, v1alpha1.SchemeGroupVersion.WithKind("Application"))
	err := apply.Patch(ctx, w.Client, old.DeepCopyObject().(client.Object), func(o client.Object) {
		o.SetOwnerReferences(append(o.GetOwnerReferences(), *owner))
	})
	if err != nil {
		return err
	}
	ref := kind.Named(old.GetName())
	w.Event(v1alpha1.EventAdopted, "adopted %s", ref)
	w.RequeueAfter(stepInterval)
	// Apply the child now. The next reconcile would apply it too, but would report the fields set by the previous tool
	// as drift.
	rendered := done.Find(ref)
	if rendered == nil {
		return nil
	}
	_, err = applier.For(app).Apply(ctx, rendered.Object, nil)
	return err
}
