package application

import (
	"cmp"
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// +kubebuilder:rbac:groups=keda.sh,resources=scaledobjects,verbs=list

// readScaledObjects finds the ScaledObject of each Deployment that was scaled without an autoscaler. While KEDA is paused,
// it has deleted its HorizontalPodAutoscaler and sets the number of pods itself. That is rare, so the kind is not watched.
func readScaledObjects(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	for _, p := range spec.Processes(app) {
		existing := snap.PodsOf(app, p.Ref)
		if !existing.IsScaledWithoutAutoscaler() || app.Spec.Suspended {
			continue
		}
		list := live.NewList(kinds.ScaledObject)
		switch err := reader.API.List(ctx, list, client.InNamespace(app.Namespace)); {
		case apply.NotServed(err):
			return nil
		case apierrors.IsForbidden(err):
			existing.ScaledObjectsHidden = true
		case err != nil:
			return fmt.Errorf("list the ScaledObjects: %w", err)
		default:
			existing.Autoscaler = scaledObjectOf(list.(*unstructured.UnstructuredList), p.Name)
			existing.IsScaledObject = existing.Autoscaler != ""
		}
		snap.SetPods(app, p.Ref, existing)
	}
	return nil
}

// scaledObjectOf returns the name of the ScaledObject that scales a Deployment, or "".
func scaledObjectOf(list *unstructured.UnstructuredList, deployment string) string {
	for i := range list.Items {
		o := &list.Items[i]
		target, _, _ := unstructured.NestedStringMap(o.Object, "spec", "scaleTargetRef")
		isDeployment := cmp.Or(target["kind"], kinds.Deployment.Kind) == kinds.Deployment.Kind
		if isDeployment && target["name"] == deployment && o.GetDeletionTimestamp() == nil {
			return o.GetName()
		}
	}
	return ""
}
