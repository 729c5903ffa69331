package apply

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// templates is a filter that selects the fields in the pod template of a Deployment or the job template of a CronJob.
var templates = fieldpath.NewIncludeMatcherFilter(
	fieldpath.MakePrefixMatcherOrDie("spec", "template"),
	fieldpath.MakePrefixMatcherOrDie("spec", "jobTemplate"),
)

// claimRestored takes ownership of the pod template of an object that was restored from a backup without its
// managedFields and controller reference. After such a restore, the restore tool owns all fields. Server-side apply
// would then never remove the fields that the operator no longer sets.
func (a *Applier) claimRestored(ctx context.Context, want *unstructured.Unstructured, live *metav1.PartialObjectMetadata) error {
	if metav1.GetControllerOf(live) != nil || isData(want) || slices.ContainsFunc(live.ManagedFields, isOurs) {
		return nil
	}
	restored := fieldpath.NewSet()
	for _, entry := range live.ManagedFields {
		if fields := fieldsOf(entry); owns(fields, path{"metadata", "annotations", HashAnnotation}) {
			restored = restored.Union(templates.Filter(fields))
		}
	}
	if restored.Empty() {
		return nil
	}
	// Unlike setManagedFields, this patch keeps the hash annotation. The operator needs that annotation to adopt the
	// object if it crashes before applying the configuration.
	entries, err := claim(live.ManagedFields, restored, want.GetAPIVersion())
	if err != nil {
		return err
	}
	return Patch(ctx, a.Client, live, func(o *metav1.PartialObjectMetadata) { o.ManagedFields = entries })
}
