package apply

import (
	"context"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

// undoable matches what kubectl rollout undo replaces.
var undoable = fieldpath.NewIncludeMatcherFilter(
	fieldpath.MakePrefixMatcherOrDie("metadata", "annotations"),
	fieldpath.MakePrefixMatcherOrDie("spec", "template"),
)

// ClaimUndone takes the fields that an undo has brought back to a Deployment, so that the next [Batch.ApplyExact] removes them.
// mark is a rendered annotation that the undo has changed. It stays with the undo until that apply, so a crash forgets nothing.
func (b *Batch) ClaimUndone(ctx context.Context, config runtime.ApplyConfiguration, seen client.Object, mark string) error {
	want, err := toUnstructured(config)
	if err != nil {
		return err
	}
	fields := undoneFields(seen.GetManagedFields(), want.Object, mark)
	if fields.Empty() {
		return nil
	}
	live, err := b.applier.readUnchanged(ctx, want, seen)
	if err != nil {
		return named(want, err)
	}
	entries, err := claim(live.ManagedFields, fields, want.GetAPIVersion())
	if entries == nil {
		return named(want, err)
	}
	if err = b.applier.setManagedFields(ctx, live, entries); err != nil {
		return named(want, err)
	}
	seen.SetResourceVersion(live.ResourceVersion)
	return nil
}

// undoneFields returns the fields of an undo that are not rendered. The undo is the manager of the annotation mark, unless that
// is another command of kubectl: only an undo writes under the bare name of its program.
func undoneFields(entries []metav1.ManagedFieldsEntry, want map[string]any, mark string) *fieldpath.Set {
	found := fieldpath.NewSet()
	i := slices.IndexFunc(entries, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Operation == metav1.ManagedFieldsOperationUpdate && !isKubectlCommand(entry.Manager) &&
			fieldsOf(entry).Has(fieldpath.MakePathOrDie("metadata", "annotations", mark))
	})
	if i < 0 {
		return found
	}
	undo := undoable.Filter(fieldsOf(entries[i]))
	rest := slices.Delete(slices.Clone(entries), i, i+1)
	people := fieldsOfManagers(rest, isKubectlCommand)
	controllers := fieldsOfManagers(rest, func(manager string) bool { return !isKubectlCommand(manager) })
	overwritten := overwrittenAdditions(undo, people).Difference(controllers)
	undo = undo.Union(overwritten)
	others := people.Union(controllers).Difference(overwritten)
	for field := range undo.All() {
		if lookUp(want, field) == nil && !isPartOfAddition(field, undo, others, want) {
			found.Insert(field.Copy())
		}
	}
	return found
}

// isKubectlCommand reports whether a field manager is a command such as kubectl set, edit or patch.
func isKubectlCommand(manager string) bool {
	return strings.HasPrefix(manager, "kubectl-")
}

// overwrittenAdditions returns the maps and list items that people have added, and in which an undo has replaced all their
// values. People still own such a map, or such an item with its key, although its content is the undo's.
func overwrittenAdditions(undo, people *fieldpath.Set) *fieldpath.Set {
	values := people.Union(undo).Leaves().Intersection(people)
	found := fieldpath.NewSet()
	for addition := range people.All() {
		if subtree(undo, addition).Empty() {
			continue
		}
		itself := withKey(addition)
		if subtree(values, addition).Difference(itself).Empty() {
			found = found.Union(itself)
		}
	}
	return found
}

// subtree returns the fields of a set that are at or below a path.
func subtree(fields *fieldpath.Set, at fieldpath.Path) *fieldpath.Set {
	return fields.Difference(fields.RecursiveDifference(fieldpath.NewSet(at)))
}

// withKey returns a path, and the fields of its key if it leads to a list item.
func withKey(at fieldpath.Path) *fieldpath.Set {
	fields := fieldpath.NewSet(at.Copy())
	if key := at[len(at)-1].Key; key != nil {
		for _, field := range *key {
			fields.Insert(append(at.Copy(), fieldpath.PathElement{FieldName: &field.Name}))
		}
	}
	return fields
}

// isPartOfAddition reports whether an undo has only changed a field of something that others have added, such as the image of
// their container. That may be invalid without the field.
func isPartOfAddition(field fieldpath.Path, undo, others *fieldpath.Set, want map[string]any) bool {
	for end := len(field); end > 0; end-- {
		switch parent := field[:end]; {
		case lookUp(want, parent) != nil, parent[end-1].Key != nil && undo.Has(parent):
			return false
		case others.Has(parent):
			return true
		}
	}
	return false
}
