package plan

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// CompareAdopted adds to the change of an Application's Deployment how it differs from the live Deployment that the
// Application adopts. A lost function is a warning that fails --strict=all. It does nothing without an adoption.
func CompareAdopted(
	ctx context.Context, cluster *preview.Cluster, app *unstructured.Unstructured, children []preview.Change,
) error {
	i := slices.IndexFunc(children, func(c preview.Change) bool {
		return c.Kind == "Deployment" && c.Name == app.GetName() && c.Object != nil
	})
	if i < 0 || app.GetKind() != "Application" || !spec.HasAdoptAnnotation(app) {
		return nil
	}
	before, err := readAdopted(ctx, cluster, client.ObjectKeyFromObject(app))
	if before == nil || err != nil {
		return err
	}
	comparison, err := compare.WithRendered(before, children, "Deployment", app.GetName(), func(name string) map[string]string {
		configMap := &corev1.ConfigMap{}
		// A ConfigMap that cannot be read is compared by its name.
		_ = cluster.Get(ctx, client.ObjectKey{Namespace: app.GetNamespace(), Name: name}, configMap)
		return configMap.Data
	})
	if err != nil {
		return err
	}
	comparison.IsAdoption = true
	var notes compare.Notes
	comparison.AddTo(&notes)
	for _, text := range notes.Lost {
		children[i].Warn(warning.Mistake("lost: %s", strings.TrimSuffix(text, ".")))
	}
	for _, text := range slices.Concat(notes.Steps, notes.Changed) {
		children[i].Standing = append(children[i].Standing, warning.Hint("%s", text))
	}
	return nil
}

// readAdopted returns the live Deployment with its Service and ServiceAccount. It returns nil if there is no Deployment
// left to adopt.
func readAdopted(ctx context.Context, cluster *preview.Cluster, key client.ObjectKey) (*compare.Workload, error) {
	deployment, service := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	deployment.SetGroupVersionKind(schema.GroupVersionKind{Group: "apps", Version: "v1", Kind: "Deployment"})
	service.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Service"))
	if err := cluster.Get(ctx, key, deployment); err != nil || metav1.GetControllerOf(deployment) != nil {
		return nil, client.IgnoreNotFound(err)
	}
	w, err := compare.NewWorkload(deployment)
	if err != nil {
		return nil, err
	}
	if err = cluster.Get(ctx, key, service); err == nil {
		err = w.SetService(service)
	}
	if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	w.Account = &corev1.ServiceAccount{}
	err = cluster.Get(ctx, client.ObjectKey{Namespace: key.Namespace, Name: w.AccountName()}, w.Account)
	return w, client.IgnoreNotFound(err)
}
