package world

import (
	"maps"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/workload"
)

// This file drives the stand-ins of test/fake in memory. A suite decides when each of them takes its turn.

const claimProtection = "kubernetes.io/pvc-protection"

// Decode returns a copy of an object as a struct, which is empty for nil.
func Decode[T any](o *unstructured.Unstructured) *T {
	typed := new(T)
	if o != nil {
		must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
	}
	return typed
}

// Report is SetStatus for a pointer to a struct.
func (w *World) Report(id ID, status any) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(status)
	must(err)
	w.SetStatus(id, content)
}

// Provide creates the missing children of an object, and adopts the children without an owner, such as restored ones.
func (w *World) Provide(owner *unstructured.Unstructured, children ...client.Object) {
	owners := []metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())}
	for _, child := range children {
		gvk := known().types[reflect.TypeOf(child)].GroupVersionKind
		id := ID{gvk.Kind, client.ObjectKeyFromObject(child)}
		switch live := w.latest(id); {
		case live == nil:
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child)
			must(err)
			o := &unstructured.Unstructured{Object: content}
			o.SetGroupVersionKind(gvk)
			o.SetOwnerReferences(owners)
			fromText(o)
			protectClaim(o)
			w.Insert(o)
		case len(live.GetOwnerReferences()) == 0:
			next := live.draft()
			next.SetOwnerReferences(owners)
			w.put(id, next)
		}
	}
}

// CompleteBackup ends a Backup, and records it in an archive of an ObjectStore.
func (w *World) CompleteBackup(backup, store *unstructured.Unstructured, archive string, at time.Time) {
	recorded := Decode[cnpg.ObjectStore](store)
	recorded.Record(archive, at)
	w.Report(IDOf(store), &recorded.Status)
	w.Report(IDOf(backup), cnpg.Completed(at))
}

// Schedule binds a pod to the node if all its claims are bound and none is being deleted. It reports whether the pod has a node.
func (w *World) Schedule(id ID) bool {
	spec := &View[corev1.Pod](w, id).Spec
	if spec.NodeName != "" {
		return true
	}
	for _, name := range workload.Claims(spec) {
		claim := View[corev1.PersistentVolumeClaim](w, ID{"PersistentVolumeClaim", client.ObjectKey{Namespace: id.Namespace, Name: name}})
		if claim == nil || claim.Status.Phase != corev1.ClaimBound || claim.DeletionTimestamp != nil {
			return false
		}
	}
	next := w.latest(id).draft()
	bound := maps.Clone(next.Object["spec"].(map[string]any))
	bound["nodeName"] = workload.Node
	next.Object["spec"] = bound
	w.put(id, next)
	return true
}

// protectClaim gives a new claim the finalizer that an API server adds.
func protectClaim(o *unstructured.Unstructured) {
	if o.GetKind() == "PersistentVolumeClaim" && !slices.Contains(o.GetFinalizers(), claimProtection) {
		o.SetFinalizers(append(o.GetFinalizers(), claimProtection))
	}
}

// releaseClaims removes that finalizer from the deleted claims that no pod holds.
func (w *World) releaseClaims() {
	for _, id := range w.IDs("PersistentVolumeClaim") {
		claim := w.Object(id)
		holds := func(pod ID) bool { return workload.Holds(View[corev1.Pod](w, pod), claim) }
		if claim.GetDeletionTimestamp() != nil && !slices.ContainsFunc(w.IDs("Pod"), holds) {
			w.removeFinalizer(claim, claimProtection)
		}
	}
}
