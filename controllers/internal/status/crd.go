package status

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var crdKind = schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"}

// CRDDeleted reports whether the resource is being deleted while its CRD is being deleted. In that case the user
// has not asked to delete this particular resource, so its data must be kept.
//
// The result may be false if the CRD is already gone. The caller must therefore read the resource from the API server
// afterwards, which fails in that case.
func (w *Writer) CRDDeleted(ctx context.Context) (bool, error) {
	if !w.Deleting() {
		return false, nil
	}
	kind, err := w.Client.GroupVersionKindFor(w.obj)
	if err != nil {
		return false, err
	}
	if w.Namespaced {
		return w.lacksCreateVerb(ctx, kind)
	}
	mapping, err := w.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return false, fmt.Errorf("find the CRD of %s: %w", kind.Kind, err)
	}
	crd := &metav1.PartialObjectMetadata{}
	crd.SetGroupVersionKind(crdKind)
	switch err = w.Live.Get(ctx, client.ObjectKey{Name: mapping.Resource.GroupResource().String()}, crd); {
	// The operator may still have the ClusterRole of an earlier version, which does not allow it to read CRDs.
	case apierrors.IsForbidden(err):
		return w.lacksCreateVerb(ctx, kind)
	case client.IgnoreNotFound(err) != nil:
		return false, fmt.Errorf("read the CRD of %s: %w", kind.Kind, err)
	}
	return crd.DeletionTimestamp != nil, nil
}

// lacksCreateVerb reports whether API discovery no longer lists the create verb for a kind, which is the case while its
// CRD is being deleted. Discovery needs no RBAC permissions, but can briefly lag behind the CRD. It is therefore only
// used if the operator cannot read the CRD.
func (w *Writer) lacksCreateVerb(ctx context.Context, kind schema.GroupVersionKind) (bool, error) {
	served := &metav1.APIResourceList{}
	err := w.Discovery.Get().AbsPath("/apis", kind.Group, kind.Version).Do(ctx).Into(served)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("discover %s: %w", kind.Kind, err)
	}
	return !slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool {
		return r.Kind == kind.Kind && slices.Contains(r.Verbs, "create")
	}), nil
}
