package apply

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// Annotations with which Helm tracks the objects of a release.
const (
	helmRelease   = "meta.helm.sh/release-name"
	helmNamespace = "meta.helm.sh/release-namespace"
	helmPolicy    = "helm.sh/resource-policy"
)

// HelmRelease returns the Helm release that an object belongs to, in the form namespace/name. It returns an empty
// string if Helm does not manage the object, or if the object has a controller reference.
func HelmRelease(o client.Object) string {
	if o.GetLabels()["app.kubernetes.io/managed-by"] != "Helm" || o.GetAnnotations()[helmRelease] == "" ||
		metav1.GetControllerOf(o) != nil {
		return ""
	}
	return o.GetAnnotations()[helmNamespace] + "/" + o.GetAnnotations()[helmRelease]
}

// isHelm reports whether a field manager name belongs to Helm 3 or 4, whether Helm is run from the command line, by
// Flux or by Terraform.
func isHelm(manager string) bool {
	return strings.HasPrefix(manager, "helm") || strings.HasPrefix(manager, "terraform-provider-helm")
}

// TakeOver adopts an existing object from a Helm release and applies config to it. The object is updated in place, and
// the fields that only Helm had set are removed. The object is also annotated so that Helm does not delete it.
//
// TakeOver returns a description that names the object and the Helm release. It returns an empty string if the object
// does not exist or does not belong to a Helm release.
func (b *Batch) TakeOver(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object) (string, error) {
	a := b.applier
	want, err := a.render(b.owner, config)
	if err != nil || (seen != nil && compare(want, seen) == nil) {
		return "", err
	}
	live, err := a.read(ctx, want.GroupVersionKind(), client.ObjectKeyFromObject(want))
	if live == nil || HelmRelease(live) == "" {
		return "", err
	}
	release := HelmRelease(live)
	entries, err := claim(live.ManagedFields, fieldsOfHelm(live), want.GetAPIVersion())
	if err != nil {
		return "", err
	}
	err = Patch(ctx, a.Client, live, func(o *metav1.PartialObjectMetadata) {
		if entries != nil {
			o.ManagedFields = entries
		}
		o.Annotations[helmPolicy] = "keep"
	})
	if err == nil {
		err = a.update(ctx, want, live)
	}
	if err != nil {
		return "", fmt.Errorf("take over %s %s: %w", want.GetKind(), want.GetName(), err)
	}
	return fmt.Sprintf("%s %s of the Helm release %s", want.GetKind(), want.GetName(), release), nil
}

// fieldsOfHelm returns the fields that the operator takes over from Helm when it adopts an object. For a Deployment,
// they include the defaulted rollingUpdate settings. Helm 4 leaves those settings without an owner, and they are
// invalid with any other strategy.
func fieldsOfHelm(live *metav1.PartialObjectMetadata) *fieldpath.Set {
	fields := fieldsOfManagers(live.ManagedFields, isHelm)
	if live.Kind == "Deployment" {
		fields.Insert(fieldpath.MakePathOrDie("spec", "strategy", "rollingUpdate"))
	}
	return fields.Difference(fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "annotations", helmPolicy)))
}

// fieldsOfManagers returns the fields owned by the field managers that the given function selects. It ignores the
// managedFields entries for subresources and for the operator's own server-side apply.
func fieldsOfManagers(entries []metav1.ManagedFieldsEntry, chosen func(manager string) bool) *fieldpath.Set {
	fields := fieldpath.NewSet()
	for _, entry := range entries {
		if chosen(entry.Manager) && entry.Subresource == "" && !isOurs(entry) {
			fields = fields.Union(fieldsOf(entry))
		}
	}
	return fields
}

// claim returns a copy of managedFields in which the operator is the only owner of the given fields, as if it had
// applied them. It returns nil if the operator is already their only owner.
func claim(entries []metav1.ManagedFieldsEntry, fields *fieldpath.Set, apiVersion string) ([]metav1.ManagedFieldsEntry, error) {
	if !slices.ContainsFunc(entries, isOurs) {
		entries = append(slices.Clone(entries), metav1.ManagedFieldsEntry{
			Manager: FieldManager, Operation: metav1.ManagedFieldsOperationApply, APIVersion: apiVersion, FieldsType: "FieldsV1",
		})
	}
	var claimed []metav1.ManagedFieldsEntry
	changed := false
	for _, entry := range entries {
		before := fieldsOf(entry)
		after := before.Difference(fields)
		if isOurs(entry) {
			after = before.Union(fields)
		}
		changed = changed || !after.Equals(before)
		raw, err := after.ToJSON()
		if err != nil {
			return nil, fmt.Errorf("encode the fields of %s: %w", entry.Manager, err)
		}
		if entry.FieldsV1 = metav1.NewFieldsV1(string(raw)); !after.Empty() {
			claimed = append(claimed, entry)
		}
	}
	if !changed {
		return nil, nil
	}
	return claimed, nil
}
