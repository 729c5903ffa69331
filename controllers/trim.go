package controllers

import (
	"crypto/sha256"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/application"
)

// trim is the cache transform that saves memory by removing large fields that the controllers never read from the
// cache. Objects that the operator manages keep their managedFields, except for the entries of the status subresource.
func trim(o any) (any, error) {
	object, ok := o.(client.Object)
	if !ok {
		return o, nil
	}
	if app, isApplication := o.(*steward.Application); isApplication {
		application.Trim(app)
	}
	annotations := object.GetAnnotations()
	if annotations[apply.HashAnnotation] != "" || object.GetLabels()[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy {
		isStatus := func(e metav1.ManagedFieldsEntry) bool { return e.Subresource == "status" }
		object.SetManagedFields(slices.DeleteFunc(object.GetManagedFields(), isStatus))
		object.SetLabels(intern(object.GetLabels()))
		return o, nil
	}
	object.SetManagedFields(nil)
	if partial, isPartial := o.(*metav1.PartialObjectMetadata); isPartial {
		delete(partial.Annotations, corev1.LastAppliedConfigAnnotation)
	}
	return o, nil
}

// trimRevision is the cache transform for ControllerRevisions. In addition to the fields that trim removes, it removes
// all managedFields, because the operator never checks a ControllerRevision for drift.
func trimRevision(o any) (any, error) {
	if object, ok := o.(client.Object); ok {
		object.SetManagedFields(nil)
	}
	return trim(o)
}

// labelSets contains the label maps of recently cached objects, keyed by a hash of the labels.
var labelSets = lru.New(4096)

// intern returns a shared map that is equal to the given label map. This saves memory, because the objects that the
// operator creates for one custom resource usually have identical labels. Sharing is safe because cached objects are
// never modified.
func intern(set map[string]string) map[string]string {
	key := sha256.Sum256([]byte(labels.Set(set).String()))
	if known, found := labelSets.Get(key); found {
		return known.(map[string]string)
	}
	labelSets.Add(key, set)
	return set
}
