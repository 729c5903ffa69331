package sandbox

import (
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// StatefulSetKind is the GroupVersionKind of StatefulSets.
var StatefulSetKind = appsv1.SchemeGroupVersion.WithKind("StatefulSet")

// WouldLoseClaims reports whether scaling a workload to zero now could delete its PersistentVolumeClaims. The age
// parameter is the time since the suspension of the sandbox began.
//
// If a StatefulSet has the retention policy whenScaled: Delete, Kubernetes deletes the claims of the pods that exist
// when it is scaled down. The operator therefore deletes the pods first, while the sandbox's quota prevents
// replacements. It only scales the StatefulSet down after they are gone. Changing the policy to Retain would not be
// enough, because the sandbox's owner could apply Delete again while the pods are terminating.
func WouldLoseClaims(o *unstructured.Unstructured, age time.Duration) bool {
	set := deletingClaims(o)
	if set == nil {
		return false
	}
	// Use the StatefulSet's status instead of listing its pods. The StatefulSet controller marks the claims for
	// deletion, so it must have observed that the pods are gone.
	hasNoPods := set.Status.ObservedGeneration == set.Generation && set.Status.Replicas == 0
	return age < PodGrace || !hasNoPods
}

// RescueClaims protects the PersistentVolumeClaims of a StatefulSet with whenScaled: Delete that the operator scaled to
// zero while it still had pods. Operator version 0.5 stopped StatefulSets in that way. RescueClaims changes the policy
// to Retain, so that Kubernetes keeps the claims of the pods that are still terminating. The original policy is
// restored when the sandbox's owner next applies the StatefulSet.
func RescueClaims(o *unstructured.Unstructured) {
	set := deletingClaims(o)
	if set == nil || set.Annotations[v1alpha1.AnnotationStopped] == "" || *set.Spec.Replicas > 0 || set.Status.Replicas == 0 {
		return
	}
	retain := string(appsv1.RetainPersistentVolumeClaimRetentionPolicyType)
	// This cannot fail, because deletingClaims has found the retention policy to be an object.
	_ = unstructured.SetNestedField(o.Object, retain, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled")
}

// deletingClaims returns the workload as a StatefulSet if it is one and has the retention policy whenScaled: Delete.
// Otherwise it returns nil.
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
