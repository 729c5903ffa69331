package sandbox

import (
	"fmt"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// ApplicationKind is the kind of module steward.
var ApplicationKind = schema.GroupVersionKind{Group: "platform.steward.sh", Version: "v1alpha1", Kind: "Application"}

// Workload is a kind that runs pods, with the field that stops it.
type Workload struct {
	Kind    schema.GroupVersionKind
	field   string
	stopped any
}

// Workloads are the kinds that a suspension stops.
var Workloads = []Workload{
	// The first one stops the Deployments that belong to it, and its database.
	{ApplicationKind, "suspended", true},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"}, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "StatefulSet"}, "replicas", int64(0)},
	{schema.GroupVersionKind{Group: "batch", Version: "v1", Kind: "CronJob"}, "suspend", true},
}

// Stop stops a workload, and notes how many pods it had when it was stopped for the first time.
func (w *Workload) Stop(o *unstructured.Unstructured) {
	if metav1.GetControllerOf(o) != nil || w.isStopped(o) { // an owner would start it again
		return
	}
	if o.GetAnnotations()[v1alpha1.AnnotationStopped] == "" {
		replicas, _, _ := unstructured.NestedInt64(o.Object, "spec", "replicas") // 0 for what has none
		_ = unstructured.SetNestedField(o.Object, fmt.Sprint(replicas), "metadata", "annotations", v1alpha1.AnnotationStopped)
	}
	_ = unstructured.SetNestedField(o.Object, w.stopped, "spec", w.field) // the API server has checked the types
}

// Start starts a workload that was stopped. One that runs already was started by Git or by a
// person, and stays as it is.
func (w *Workload) Start(o *unstructured.Unstructured) {
	replicas, err := strconv.ParseInt(o.GetAnnotations()[v1alpha1.AnnotationStopped], 10, 32)
	if err != nil {
		return
	}
	unstructured.RemoveNestedField(o.Object, "metadata", "annotations", v1alpha1.AnnotationStopped)
	var before any = false
	if w.field == "replicas" {
		before = replicas
	}
	if w.isStopped(o) {
		_ = unstructured.SetNestedField(o.Object, before, "spec", w.field)
	}
}

func (w *Workload) isStopped(o *unstructured.Unstructured) bool {
	value, _, err := unstructured.NestedFieldNoCopy(o.Object, "spec", w.field)
	return err == nil && value == w.stopped
}
