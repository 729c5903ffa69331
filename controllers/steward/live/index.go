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

// These are the names of the field indexes on the informer cache. The indexes keep the cost of a reconcile independent
// of the number of objects in the namespace.
const (
	// BySource indexes Applications by the Secrets and ConfigMaps that they refer to.
	BySource = "steward.source"
	// ByTarget indexes HorizontalPodAutoscalers by the name of the Deployment that they scale.
	ByTarget = "steward.target"
	// ByController indexes objects by the UID of the Application that controls them.
	ByController = "steward.controller"
	// ByApplication indexes ControllerRevisions by the name of their Application.
	ByApplication = "steward.application"
)

// UsingSource returns a list option that selects the Applications that refer to the given Secret or ConfigMap.
func UsingSource(ref kinds.Ref) client.ListOption {
	return client.MatchingFields{BySource: ref.String()}
}

// SourcesOf is the index function for [BySource]. It returns the Secrets and ConfigMaps that an Application refers to,
// and the Cluster that it imports.
func SourcesOf(o client.Object) (refs []string) {
	app := o.(*v1alpha1.Application)
	for _, ref := range spec.Sources(app) {
		refs = append(refs, ref.String())
	}
	if source := spec.ImportFrom(app); source != "" {
		refs = append(refs, kinds.Cluster.Named(source).String())
	}
	return refs
}

// TargetOf is the index function for [ByTarget]. It returns the name of the Deployment that a HorizontalPodAutoscaler
// scales.
func TargetOf(o client.Object) []string {
	if target := o.(*autoscalingv2.HorizontalPodAutoscaler).Spec.ScaleTargetRef; target.Kind == kinds.Deployment.Kind {
		return []string{target.Name}
	}
	return nil
}

// ControllerOf is the index function for [ByController]. It returns the UID of the Application that controls an object.
func ControllerOf(o client.Object) []string {
	if owner := metav1.GetControllerOfNoCopy(o); owner != nil && owner.Kind == "Application" {
		return []string{string(owner.UID)}
	}
	return nil
}

// ApplicationOf is the index function for [ByApplication]. It returns the name of the Application in the label of a
// ControllerRevision.
func ApplicationOf(o client.Object) []string {
	return []string{o.GetLabels()[v1alpha1.LabelApplication]}
}

// RequestsForOwner maps an object to a reconcile request for the Application that controls it. A
// HorizontalPodAutoscaler that no Application controls is mapped to the Application that controls its target
// Deployment.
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
		// The Deployment may be about to be created, so enqueue the Application that has the same name.
		return RequestsFor(o.GetNamespace(), TargetOf(o)...)
	}
	return reader.RequestsForOwner(ctx, target)
}

// RequestsFor returns a reconcile request for each of the named Applications in a namespace.
func RequestsFor(namespace string, names ...string) (requests []reconcile.Request) {
	for _, name := range names {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace, Name: name}})
	}
	return requests
}
