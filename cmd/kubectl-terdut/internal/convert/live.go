package convert

import (
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// liveKinds lists the kinds that can be related to a Deployment. The other Deployments show which Services are shared.
var liveKinds = []schema.GroupVersionKind{
	{Group: "apps", Version: "v1", Kind: "Deployment"},
	{Version: "v1", Kind: "Service"},
	{Version: "v1", Kind: "ServiceAccount"},
	{Version: "v1", Kind: "ConfigMap"},
	{Version: "v1", Kind: "Secret"},
	{Group: "rbac.authorization.k8s.io", Version: "v1", Kind: "RoleBinding"},
	{Group: "autoscaling", Version: "v2", Kind: "HorizontalPodAutoscaler"},
	{Group: "policy", Version: "v1", Kind: "PodDisruptionBudget"},
	{Group: "networking.k8s.io", Version: "v1", Kind: "Ingress"},
	{Group: "networking.k8s.io", Version: "v1", Kind: "NetworkPolicy"},
	{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"},
	{Group: "gateway.envoyproxy.io", Version: "v1alpha1", Kind: "SecurityPolicy"},
	{Group: "monitoring.coreos.com", Version: "v1", Kind: "ServiceMonitor"},
	{Group: "monitoring.coreos.com", Version: "v1", Kind: "PodMonitor"},
	{Group: "keda.sh", Version: "v1alpha1", Kind: "ScaledObject"},
}

// Read returns a live Deployment and the objects in its namespace that may be related to it. It also returns the kinds
// that the user may not list. Of the Secrets, it reads only the metadata.
func Read(
	ctx context.Context, c client.Reader, deployment client.ObjectKey,
) (_ []*unstructured.Unstructured, hidden []string, _ error) {
	lists := make([][]*unstructured.Unstructured, len(liveKinds))
	errs := make([]error, len(liveKinds))
	var group errgroup.Group
	for i, kind := range liveKinds {
		group.Go(func() error {
			lists[i], errs[i] = list(ctx, c, kind, deployment.Namespace)
			// Without the Deployment and its Service, there is nothing to convert.
			isOptional := kind.Kind != "Deployment" && kind.Kind != "Service"
			if isOptional && (meta.IsNoMatchError(errs[i]) || apierrors.IsForbidden(errs[i])) {
				return nil
			}
			return errs[i]
		})
	}
	if err := group.Wait(); err != nil {
		return nil, nil, err
	}
	for i, err := range errs {
		if apierrors.IsForbidden(err) {
			hidden = append(hidden, liveKinds[i].Kind)
		}
	}
	i := slices.IndexFunc(lists[0], func(o *unstructured.Unstructured) bool { return o.GetName() == deployment.Name })
	if i < 0 {
		return nil, nil, apierrors.NewNotFound(schema.GroupResource{Group: "apps", Resource: "deployments"}, deployment.Name)
	}
	if owner := metav1.GetControllerOf(lists[0][i]); owner != nil {
		return nil, nil, fmt.Errorf("the Deployment %s belongs to %s %s, which would restore it. Change that object instead",
			deployment.Name, owner.Kind, owner.Name)
	}
	return slices.Concat(lists...), hidden, nil
}

func list(
	ctx context.Context, c client.Reader, kind schema.GroupVersionKind, namespace string,
) (all []*unstructured.Unstructured, _ error) {
	if kind.Kind != "Secret" {
		items, err := resource.Read(ctx, c, kind, client.InNamespace(namespace))
		for i := range items {
			all = append(all, &items[i])
		}
		return all, err
	}
	secrets := &metav1.PartialObjectMetadataList{}
	secrets.SetGroupVersionKind(kind.GroupVersion().WithKind("SecretList"))
	err := c.List(ctx, secrets, client.InNamespace(namespace))
	for i := range secrets.Items {
		secret := &unstructured.Unstructured{}
		secret.SetGroupVersionKind(kind)
		secret.SetNamespace(namespace)
		secret.SetName(secrets.Items[i].Name)
		all = append(all, secret)
	}
	return all, err
}
