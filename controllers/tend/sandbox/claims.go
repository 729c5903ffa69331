package sandbox

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// StatefulSetKind is the kind of StatefulSets.
var StatefulSetKind = appsv1.SchemeGroupVersion.WithKind("StatefulSet")

// WouldLoseClaims reports whether stopping a workload in a suspension of this age could delete claims.
//
// With whenScaled: Delete, Kubernetes deletes the claims of the pods that a StatefulSet has when it is scaled down. Such a
// StatefulSet keeps its replicas until the suspension has deleted its pods, and the quota refuses new ones. Setting Retain
// would not be enough: its owner may apply Delete again while the pods shut down.
func WouldLoseClaims(o *unstructured.Unstructured, age time.Duration) bool {
	set := deletingClaims(o)
	if set == nil {
		return false
	}
	// The status is what the StatefulSet's controller has seen, and it is this controller that marks the claims.
	hasNoPods := set.Status.ObservedGeneration == set.Generation && set.Status.Replicas == 0
	return age < PodGrace || !hasNoPods
}

// RescueClaims sets whenScaled to Retain in a StatefulSet that was stopped while it had pods, as release 0.5 did. Kubernetes
// then keeps the claims of the pods that have not ended yet. The owner's next apply sets the policy back.
func RescueClaims(o *unstructured.Unstructured) {
	set := deletingClaims(o)
	if set == nil || set.Annotations[v1alpha1.AnnotationStopped] == "" || *set.Spec.Replicas > 0 || set.Status.Replicas == 0 {
		return
	}
	retain := string(appsv1.RetainPersistentVolumeClaimRetentionPolicyType)
	_ = unstructured.SetNestedField(o.Object, retain, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled") // it is a map
}

// deletingClaims returns the workload if it is a StatefulSet with whenScaled: Delete, or else nil.
func deletingClaims(o *unstructured.Unstructured) *appsv1.StatefulSet {
	if o.GroupVersionKind() != StatefulSetKind {
		return nil
	}
	set := apply.As[appsv1.StatefulSet](o)
	policy := set.Spec.PersistentVolumeClaimRetentionPolicy
	if policy == nil || policy.WhenScaled != appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		return nil
	}
	return set
}
