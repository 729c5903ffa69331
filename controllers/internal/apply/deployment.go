package apply

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// correctedAnnotation is on the pod template of a Deployment with the strategy Recreate: the generation of the last edit that was
// corrected while its pods were ending. It is outside the hash, so that such a correction is paced and reported like any other.
const correctedAnnotation = "terdut.ryuvia.com/corrected"

// AppliedSpec returns the rendered fields that the operator still owns in the spec of a Deployment, or nil if there are none.
func AppliedSpec(live *appsv1.Deployment) *appsv1ac.DeploymentSpecApplyConfiguration {
	applied, err := appsv1ac.ExtractDeployment(live, FieldManager)
	if err != nil || applied.Spec == nil {
		return nil
	}
	if template := applied.Spec.Template; template != nil && template.ObjectMetaApplyConfiguration != nil {
		delete(template.Annotations, correctedAnnotation)
	}
	return applied.Spec
}

// markCorrection makes a corrected pod template unique if the edit has stopped its pods. Recreate waits only for the pods of other
// templates, so Kubernetes would start a second pod beside the pod that is ending. Later writes keep the annotation, because its
// removal would restart the pod.
func (a *Applier) markCorrection(ctx context.Context, want *unstructured.Unstructured, live client.Object) error {
	if want.GetKind() != "Deployment" {
		return nil
	}
	strategy, _, _ := unstructured.NestedString(want.Object, "spec", "strategy", "type")
	mayOverlap := strategy == string(appsv1.RecreateDeploymentStrategyType) && mayCorrectTemplate(want, live)
	isMarked := slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return hasField(entry, path{"spec", "template", "metadata", "annotations", correctedAnnotation})
	})
	if !mayOverlap && !isMarked {
		return nil
	}
	deployment := &appsv1.Deployment{}
	if err := a.Live.Get(ctx, client.ObjectKeyFromObject(live), deployment); err != nil {
		return err
	}
	mark := deployment.Spec.Template.Annotations[correctedAnnotation]
	if mayOverlap && mayBeStoppingPods(deployment) {
		mark = strconv.FormatInt(deployment.Generation, 10)
	}
	if mark == "" {
		return nil
	}
	return unstructured.SetNestedField(want.Object, mark, "spec", "template", "metadata", "annotations", correctedAnnotation)
}

// mayCorrectTemplate reports whether an apply may take back an edit of a pod template. Each rendered field that the operator does
// not own counts, because a removed field looks like a new field. An undo may only have added fields, and is known by the hash
// that it has replaced. A restored Deployment, in which the operator owns nothing, was not edited.
func mayCorrectTemplate(want *unstructured.Unstructured, live client.Object) bool {
	ours := ourFields(live.GetManagedFields())
	if ours.Empty() {
		return false
	}
	isInTemplate := func(field path) bool { return strings.HasPrefix(field.String(), "spec.template.") }
	return slices.ContainsFunc(missing(ours, want.Object, nil), isInTemplate) || !Owns(live, "metadata", "annotations", HashAnnotation)
}

// mayBeStoppingPods reports whether Kubernetes may have stopped the pods of an edited Deployment, and has started no new pod.
// It stops them before it reports the generation as observed.
func mayBeStoppingPods(d *appsv1.Deployment) bool {
	if d.Spec.Paused || ptr.Deref(d.Spec.Replicas, 1) == 0 || d.Status.ObservedGeneration == 0 {
		return false
	}
	return d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas == 0
}

// hasOnlyNewerCounts reports whether a child is a Deployment in which only the counts of pods have changed since it was seen.
// Pods that fail in a loop change them faster than a cache follows, which must not hold back the write that ends the loop.
func hasOnlyNewerCounts(seen, live client.Object) bool {
	d, isDeployment := seen.(*appsv1.Deployment)
	if !isDeployment || d.Status.ObservedGeneration < d.Generation {
		return false
	}
	return live.GetUID() == d.UID && live.GetGeneration() == d.Generation && maps.Equal(live.GetAnnotations(), d.Annotations)
}
