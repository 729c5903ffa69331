package apply

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// podSpecs is a filter that selects the fields in the pod spec of a Deployment or CronJob.
var podSpecs = fieldpath.NewIncludeMatcherFilter(
	fieldpath.MakePrefixMatcherOrDie("spec", "template", "spec"),
	fieldpath.MakePrefixMatcherOrDie("spec", "jobTemplate", "spec", "template", "spec"),
)

// AddedWithKubectl returns the paths of the fields that users have added to the pod spec of a Deployment or CronJob
// with kubectl, and that applying config would not remove.
//
// If the caller will call [Batch.ClaimUndone] before that apply, undoMark must be the annotation name that it passes
// there. Otherwise undoMark must be empty.
func AddedWithKubectl(config runtime.ApplyConfiguration, live metav1.Object, undoMark string) (names []string) {
	entries := live.GetManagedFields()
	var want, has map[string]any
	for _, entry := range entries {
		if !addsToPods(entry) {
			continue
		}
		if want == nil {
			want = contentOf(config)
			has = contentOf(live)
		}
		added := podSpecs.Filter(fieldsOf(entry)).Leaves().Difference(undoneFields(entries, want, undoMark))
		for field := range added.All() {
			if lookUp(want, field) == nil && hasValue(has, field) && !replacesValue(want, field) {
				names = append(names, additionPath(want, field).String())
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// addsToPods reports whether a managedFields entry comes from a kubectl command that can add fields to a pod spec. A
// command that created the object is excluded, because its entry also owns all defaulted fields.
func addsToPods(entry metav1.ManagedFieldsEntry) bool {
	if !strings.HasPrefix(entry.Manager, "kubectl") || entry.Manager == "kubectl-rollout" || entry.Subresource != "" {
		return false
	}
	fields := fieldsOf(entry)
	return !owns(fields, path{"spec", "template", "spec", "restartPolicy"}) &&
		!owns(fields, path{"spec", "jobTemplate", "spec", "template", "spec", "schedulerName"})
}

// hasValue reports whether the field at the given path exists and is not an empty map. Ownership alone does not prove
// this, because a manager still owns a list or map that it created after all the items have been removed.
func hasValue(content map[string]any, field fieldpath.Path) bool {
	value := lookUp(content, field)
	fields, isMap := value.(map[string]any)
	return value != nil && (!isMap || len(fields) > 0)
}

// replacesValue reports whether a field switches one of the operator's environment variables from valueFrom to value,
// or the reverse. A variable cannot have both, so the next apply removes such a field (see takeObstacles).
func replacesValue(want map[string]any, field fieldpath.Path) bool {
	i := slices.IndexFunc(field, func(element fieldpath.PathElement) bool { return isStep(element, "env") })
	if i < 0 || len(field) <= i+2 {
		return false
	}
	variable, _ := lookUp(want, field[:i+2]).(map[string]any)
	return variable["value"] != nil || variable["valueFrom"] != nil
}

// additionPath returns the path to report for a field that a user has added. If the field is inside a list item that is
// not in the desired configuration, the path ends at that item.
func additionPath(want map[string]any, field fieldpath.Path) (at path) {
	for i, element := range field {
		if element.FieldName != nil {
			at = append(at, *element.FieldName)
			continue
		}
		item := map[string]any{}
		if element.Key != nil {
			for _, key := range *element.Key {
				item[key.Name] = key.Value.Unstructured()
			}
		}
		at = append(at, item)
		if lookUp(want, field[:i+1]) == nil {
			break
		}
	}
	return at
}
