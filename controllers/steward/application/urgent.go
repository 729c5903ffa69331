package application

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// patchUrgent makes the two changes that must reach a child even if the child cannot be applied. It stops the child's
// pods if they should be stopped. If the child holds data and its deletion policy is Retain, it records that policy in
// an annotation.
func (x *executor) patchUrgent(ctx context.Context, c child.Child, existing client.Object) error {
	return apply.Patch(ctx, x.w.Client, existing, func(o client.Object) {
		if c.Stop != "" {
			x.snap.SetStopped(x.app, o)
		}
		for _, data := range spec.Persistent(x.app) {
			if data.Ref == c.Ref && data.Policy(o.GetAnnotations()) == v1alpha1.RetentionRetain {
				live.Annotate(o, v1alpha1.AnnotationDeletionPolicy, string(v1alpha1.RetentionRetain))
			}
		}
	})
}

// patchStopGate adds or removes the scheduling gate that prevents KEDA from starting the pods of a suspended
// Application. It runs after the Deployment was applied.
//
// During a suspension, the function keeps resetting the replicas to zero until the old pods are gone. Otherwise KEDA
// could scale the Deployment up again before Kubernetes has deleted those pods. They would then keep running, because
// their gated replacements never become ready.
func (x *executor) patchStopGate(ctx context.Context, c child.Child) error {
	if c.Kind != kinds.Deployment {
		return nil
	}
	existing := x.snap.PodsOf(x.app, c.Ref)
	needsGate := x.app.Spec.Suspended && (existing.ScaledObject != "" || existing.IsGated())
	if existing.Deployment == nil || (!needsGate && !existing.IsGated()) {
		return nil
	}
	return apply.Patch(ctx, x.w.Client, existing.Deployment, func(d *appsv1.Deployment) {
		if needsGate {
			x.snap.SetStopped(x.app, d)
		} else {
			live.SetStopGate(&d.Spec.Template.Spec, false)
		}
	})
}
