package apply

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
)

// afterDrainAnnotation is on the pod template of a Deployment with the strategy Recreate: the last generation whose template was
// replaced while pods were ending. It is outside the hash, so that such a write is paced and reported like any other.
// Running pods have it under the prefix of steward, and another name would restart them.
const afterDrainAnnotation = "platform.steward.sh/after-drain"

// AppliedSpec returns the rendered fields that the operator still owns in the spec of a Deployment, or nil if there are none.
func AppliedSpec(live *appsv1.Deployment) *appsv1ac.DeploymentSpecApplyConfiguration {
	applied, err := appsv1ac.ExtractDeployment(live, FieldManager)
	if err != nil || applied.Spec == nil {
		return nil
	}
	if template := applied.Spec.Template; template != nil && template.ObjectMetaApplyConfiguration != nil {
		delete(template.Annotations, afterDrainAnnotation)
	}
	return applied.Spec
}

// startAfterOldPods makes a pod template unique if it arrives while the pods of a Deployment are ending. Recreate waits only for
// the pods of other templates, so a rollback, a revert or a correction would start a second pod beside the pod that is ending.
// Later writes keep the annotation, because its removal would restart the pod.
func (a *Applier) startAfterOldPods(ctx context.Context, want *unstructured.Unstructured, live client.Object) error {
	if want.GetKind() != "Deployment" {
		return nil
	}
	strategy, _, _ := unstructured.NestedString(want.Object, "spec", "strategy", "type")
	recreates := strategy == string(appsv1.RecreateDeploymentStrategyType)
	isMarked := slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return hasField(entry, path{"spec", "template", "metadata", "annotations", afterDrainAnnotation})
	})
	if !recreates && !isMarked {
		return nil
	}
	deployment := &appsv1.Deployment{}
	if err := a.Live.Get(ctx, client.ObjectKeyFromObject(live), deployment); err != nil {
		return err
	}
	mark := deployment.Spec.Template.Annotations[afterDrainAnnotation]
	interruptsRollout := pods.AwaitsOldPods(deployment) && changesTemplate(want, deployment)
	interruptsEdit := mayBeStoppingPods(deployment) && mayCorrectTemplate(want, live)
	if recreates && (interruptsRollout || interruptsEdit) {
		mark = strconv.FormatInt(deployment.Generation, 10)
	}
	if mark == "" {
		return nil
	}
	return unstructured.SetNestedField(want.Object, mark, "spec", "template", "metadata", "annotations", afterDrainAnnotation)
}

// changesTemplate reports whether a rendered Deployment has another pod template than the operator has applied.
func changesTemplate(want *unstructured.Unstructured, live *appsv1.Deployment) bool {
	applied := AppliedSpec(live)
	if applied == nil {
		return false
	}
	before := As[appsv1.DeploymentSpec](applied).Template
	after := As[appsv1.Deployment](want).Spec.Template
	return !equality.Semantic.DeepEqual(before, after)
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
