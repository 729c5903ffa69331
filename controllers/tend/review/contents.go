package review

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/promotion"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// readSandbox returns the sandbox's Application that has the same name as the App, and a list of the other workloads in
// the sandbox. That list omits Jobs, because they only run once, and objects that are owned by a controller or are
// being deleted.
func (p *promoter) readSandbox(ctx context.Context) (promotion.Contents, error) {
	application, err := p.application(ctx)
	if err != nil {
		return promotion.Contents{}, err
	}
	keys, err := p.secretKeys(ctx, application)
	if err != nil {
		return promotion.Contents{}, err
	}
	contents := promotion.Contents{Application: application, SecretKeys: keys}
	for _, workload := range sandbox.Workloads {
		kind := workload.Kind
		if kind == sandbox.JobKind {
			continue
		}
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
		if err = p.Live.List(ctx, list, client.InNamespace(v1alpha1.NamespaceName(p.app.Name))); err != nil && !apply.NotServed(err) {
			return promotion.Contents{}, fmt.Errorf("list %s objects in the sandbox: %w", kind.Kind, err)
		}
		for i := range list.Items {
			o := &list.Items[i]
			isPromoted := kind == sandbox.ApplicationKind && o.GetName() == p.app.Name
			if !isPromoted && metav1.GetControllerOf(o) == nil && o.GetDeletionTimestamp() == nil {
				contents.Others = append(contents.Others, kind.Kind+" "+o.GetName())
			}
		}
	}
	slices.Sort(contents.Others)
	return contents, nil
}

// application returns the sandbox's Application that has the same name as the App. It returns nil if there is none.
func (p *promoter) application(ctx context.Context) (*unstructured.Unstructured, error) {
	o := &unstructured.Unstructured{}
	o.SetGroupVersionKind(sandbox.ApplicationKind)
	err := p.Live.Get(ctx, client.ObjectKey{Namespace: v1alpha1.NamespaceName(p.app.Name), Name: p.app.Name}, o)
	if apierrors.IsNotFound(err) || apply.NotServed(err) {
		return nil, nil
	}
	return o, err
}

// secretKeys returns the sorted keys of the Secret that has the same name as the given Application. It returns no keys
// if the Application is nil or the Secret does not exist.
func (p *promoter) secretKeys(ctx context.Context, application *unstructured.Unstructured) ([]string, error) {
	if application == nil {
		return nil, nil
	}
	name := client.ObjectKeyFromObject(application)
	secret := &corev1.Secret{}
	if err := p.Live.Get(ctx, name, secret); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read Secret %s: %w", name, err)
	}
	return slices.Sorted(maps.Keys(secret.Data)), nil
}
