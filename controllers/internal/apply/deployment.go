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

// afterDrainAnnotation makes the pod template of a Deployment with the Recreate strategy unique, so that Kubernetes
// waits for all old pods to terminate before it starts new ones. Its value is the last generation whose template was
// replaced while pods were terminating. See startAfterOldPods.
//
// The annotation is not included in the configuration hash, so a drift correction that sets it is rate limited and
// reported like any other correction. The name must keep its platform.steward.sh prefix, because running pods already
// have the annotation and renaming it would restart them.
const afterDrainAnnotation = "platform.steward.sh/after-drain"

// AppliedSpec extracts the fields that the operator applied to the spec of a Deployment and still owns. It leaves out
// the after-drain annotation, which this package adds to the pod template. It returns nil if the operator owns no
// fields of the spec.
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

// startAfterOldPods prevents old and new pods from running at the same time in a Deployment with the Recreate strategy.
//
// Recreate only waits for the pods of other templates. If a rollback or a drift correction restores the template of a
// pod that is still terminating, Kubernetes would start a second pod immediately. So when the template changes while
// pods may be terminating, startAfterOldPods makes it unique with afterDrainAnnotation. Later writes keep the
// annotation, because removing it would restart the pods.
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

// changesTemplate reports whether the pod template of the desired Deployment differs from the template that the
// operator last applied. It returns false if the operator owns no fields of the live spec.
func changesTemplate(want *unstructured.Unstructured, live *appsv1.Deployment) bool {
	applied := AppliedSpec(live)
	if applied == nil {
		return false
	}
	before := As[appsv1.DeploymentSpec](applied).Template
	after := As[appsv1.Deployment](want).Spec.Template
	return !equality.Semantic.DeepEqual(before, after)
}

// mayCorrectTemplate reports whether applying the desired configuration might revert a manual edit of a Deployment's
// pod template. That is possible in two cases:
//
//   - The desired template has a field that the operator does not own. The field may be new or a user may have removed
//     it, and the two cannot be told apart.
//   - The operator no longer owns the hash annotation. This reveals a `kubectl rollout undo`, which overwrites that
//     annotation even if it only adds fields to the template.
//
// If the operator owns no fields at all, the Deployment was restored from a backup rather than edited, and the result
// is false.
func mayCorrectTemplate(want *unstructured.Unstructured, live client.Object) bool {
	ours := ourFields(live.GetManagedFields())
	if ours.Empty() {
		return false
	}
	isInTemplate := func(field path) bool { return strings.HasPrefix(field.String(), "spec.template.") }
	return slices.ContainsFunc(missing(ours, want.Object, nil), isInTemplate) || !Owns(live, "metadata", "annotations", HashAnnotation)
}

// mayBeStoppingPods reports whether Kubernetes may have begun to terminate the old pods of an edited Deployment without
// having started a new pod yet. This includes a generation that has not been observed yet, because the Deployment
// controller deletes the old pods before it updates observedGeneration.
func mayBeStoppingPods(d *appsv1.Deployment) bool {
	if d.Spec.Paused || ptr.Deref(d.Spec.Replicas, 1) == 0 || d.Status.ObservedGeneration == 0 {
		return false
	}
	return d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas == 0
}

// hasOnlyNewerCounts reports whether a cached Deployment is still current except for the pod counts in its status. It
// requires that the cached generation was already observed, and that the live object has the same UID, generation and
// annotations.
//
// Crash-looping pods change the counts faster than the cache can follow. Treating those changes as conflicts would
// block the write that fixes the crash loop.
func hasOnlyNewerCounts(seen, live client.Object) bool {
	d, isDeployment := seen.(*appsv1.Deployment)
	if !isDeployment || d.Status.ObservedGeneration < d.Generation {
		return false
	}
	return live.GetUID() == d.UID && live.GetGeneration() == d.Generation && maps.Equal(live.GetAnnotations(), d.Annotations)
}
