package live

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Indexes of the cache. They keep the cost of a reconcile independent of the size of the namespace.
const (
	// BySource finds the Applications that refer to a Secret or ConfigMap.
	BySource = "steward.source"
	// ByTarget finds the autoscalers of a Deployment.
	ByTarget = "steward.target"
	// ByController finds children by the UID of their Application.
	ByController = "steward.controller"
	// ByApplication finds revisions by the name of their Application.
	ByApplication = "steward.application"
)

// UsingSource selects the Applications that refer to a Secret or ConfigMap.
func UsingSource(ref kinds.Ref) client.ListOption {
	return client.MatchingFields{BySource: ref.String()}
}

// SourcesOf returns the keys of an Application in the index [BySource].
func SourcesOf(o client.Object) (refs []string) {
	for _, ref := range spec.Sources(o.(*v1alpha1.Application)) {
		refs = append(refs, ref.String())
	}
	return refs
}

// TargetOf returns the key of an autoscaler in the index [ByTarget].
func TargetOf(o client.Object) []string {
	if target := o.(*autoscalingv2.HorizontalPodAutoscaler).Spec.ScaleTargetRef; target.Kind == kinds.Deployment.Kind {
		return []string{target.Name}
	}
	return nil
}

// ControllerOf returns the key of a child in the index [ByController].
func ControllerOf(o client.Object) []string {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.Kind == "Application" {
		return []string{string(owner.UID)}
	}
	return nil
}

// ApplicationOf returns the key of a revision in the index [ByApplication].
func ApplicationOf(o client.Object) []string {
	return []string{o.GetLabels()[v1alpha1.LabelApplication]}
}

// RequestsForOwner returns the Application that controls an object, or whose Deployment it scales.
func (reader *Reader) RequestsForOwner(ctx context.Context, o client.Object) []reconcile.Request {
	if ControllerOf(o) != nil {
		return RequestsFor(o.GetNamespace(), metav1.GetControllerOfNoCopy(o).Name)
	}
	if _, ok := o.(*autoscalingv2.HorizontalPodAutoscaler); !ok || TargetOf(o) == nil {
		return nil
	}
	target := &appsv1.Deployment{}
	key := client.ObjectKey{Namespace: o.GetNamespace(), Name: TargetOf(o)[0]}
	if reader.Cached.Get(ctx, key, target, client.UnsafeDisableDeepCopy) != nil {
		return RequestsFor(o.GetNamespace(), TargetOf(o)...) // it may be about to be created
	}
	return reader.RequestsForOwner(ctx, target)
}

// RequestsFor returns a reconcile request for each of the named Applications.
func RequestsFor(namespace string, names ...string) (requests []reconcile.Request) {
	for _, name := range names {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: name}})
	}
	return requests
}
