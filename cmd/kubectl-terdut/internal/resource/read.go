package resource

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/parallel"
)

// ErrNotInstalled is returned if the cluster has none of the operator's CRDs installed.
var ErrNotInstalled = errors.New("the CRDs of terdut-operator are not installed in this cluster. Install the " +
	"operator, or choose another --context")

// Get reads the custom resource that has the same kind, namespace and name as the given object.
func Get(ctx context.Context, c client.Reader, identity *unstructured.Unstructured) (*Resource, error) {
	o := Object(identity.GetAPIVersion(), identity.GetKind(), identity.GetNamespace(), identity.GetName())
	if err := c.Get(ctx, client.ObjectKeyFromObject(o), o); err != nil {
		return nil, err
	}
	return New(o), nil
}

// List returns the resources of this kind in a namespace, or in all namespaces if namespace is "".
func (k *Kind) List(ctx context.Context, c client.Reader, namespace string) ([]*Resource, error) {
	if k == App {
		namespace = ""
	}
	objects, err := Read(ctx, c, k.GroupVersionKind, client.InNamespace(namespace))
	var out []*Resource
	for i := range objects {
		out = append(out, New(&objects[i]))
	}
	return out, err
}

// List returns the resources of the given kinds in a namespace, or in the whole cluster if namespace is "". Apps are
// cluster-scoped, so they are included only in the second case. List also returns the kinds that the user has no
// permission to list. It returns an error if all installed kinds are forbidden, and [ErrNotInstalled] if neither these
// kinds nor Apps are installed.
func List(ctx context.Context, c client.Client, namespace string, kinds []*Kind) (all []*Resource, forbidden []string, _ error) {
	type result struct {
		found []*Resource
		err   error
	}
	kinds = slices.DeleteFunc(slices.Clone(kinds), func(k *Kind) bool { return k == App && namespace != "" })
	results, _ := parallel.Map(kinds, func(k *Kind) (result, error) {
		found, err := k.List(ctx, c, namespace)
		return result{found, err}, nil
	})
	var forbiddenErr error
	hasRead := false
	for i, k := range kinds {
		found, err := results[i].found, results[i].err
		if meta.IsNoMatchError(err) {
			continue // the CRD is not installed
		}
		switch {
		case apierrors.IsForbidden(err):
			forbiddenErr = cmp.Or(forbiddenErr, err)
			forbidden = append(forbidden, k.Kind)
		case err != nil:
			return nil, nil, err
		default:
			hasRead = true
			all = append(all, found...)
		}
	}
	if !hasRead {
		return nil, nil, cmp.Or(forbiddenErr, checkTendInstalled(c))
	}
	return all, forbidden, nil
}

// checkTendInstalled returns an error unless the App CRD is installed. A cluster that has only the tend module has no
// namespaced kinds, so their absence does not prove that the operator is missing.
func checkTendInstalled(c client.Client) error {
	_, err := c.RESTMapper().RESTMapping(App.GroupKind())
	if meta.IsNoMatchError(err) {
		return ErrNotInstalled
	}
	return err
}

// Read lists the objects of an arbitrary kind as unstructured objects.
func Read(
	ctx context.Context, c client.Reader, kind schema.GroupVersionKind, options ...client.ListOption,
) ([]unstructured.Unstructured, error) {
	objects := &unstructured.UnstructuredList{}
	objects.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	if err := c.List(ctx, objects, options...); err != nil {
		return nil, fmt.Errorf("list %s: %w", kind.Kind, err)
	}
	return objects.Items, nil
}
