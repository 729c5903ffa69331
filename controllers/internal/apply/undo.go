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

// undoable is a filter that selects the fields that `kubectl rollout undo` replaces in a Deployment.
var undoable = fieldpath.NewIncludeMatcherFilter(
	fieldpath.MakePrefixMatcherOrDie("metadata", "annotations"),
	fieldpath.MakePrefixMatcherOrDie("spec", "template"),
)

// ClaimUndone takes ownership of the fields that `kubectl rollout undo` has restored in a Deployment and that config
// does not contain. The next call to [Batch.ApplyExact] then removes those fields.
//
// The mark parameter names an annotation that the operator sets and that the undo has changed. It is used to find the
// undo's field manager. That manager keeps owning the annotation until the apply, so the undo can still be detected if
// the operator crashes in between.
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
		return wrapApplyError(want, err)
	}
	entries, err := claim(live.ManagedFields, fields, want.GetAPIVersion())
	if entries == nil {
		return wrapApplyError(want, err)
	}
	if err = b.applier.setManagedFields(ctx, live, entries); err != nil {
		return wrapApplyError(want, err)
	}
	seen.SetResourceVersion(live.ResourceVersion)
	return nil
}

// undoneFields returns the fields that `kubectl rollout undo` has set and that are not in the desired configuration.
//
// The undo's managedFields entry is the one that owns the annotation named by the mark parameter. Managers with names
// such as kubectl-edit are excluded, because those are other kubectl commands. Only an undo uses the plain program name
// as its field manager.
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

// isKubectlCommand reports whether a field manager name belongs to a kubectl subcommand such as set, edit or patch.
func isKubectlCommand(manager string) bool {
	return strings.HasPrefix(manager, "kubectl-")
}

// overwrittenAdditions returns the maps and list items that users added with kubectl, but whose values were all
// replaced by a later `kubectl rollout undo`. In managedFields, the user's command still owns the map or the list item
// and its key, even though the content now comes from the undo.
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

// subtree returns the members of a field set that are at or below the given path.
func subtree(fields *fieldpath.Set, at fieldpath.Path) *fieldpath.Set {
	return fields.Difference(fields.RecursiveDifference(fieldpath.NewSet(at)))
}

// withKey returns a field set that contains the given path. If the path ends at a list item, the set also contains the
// key fields of that item.
func withKey(at fieldpath.Path) *fieldpath.Set {
	fields := fieldpath.NewSet(at.Copy())
	if key := at[len(at)-1].Key; key != nil {
		for _, field := range *key {
			fields.Insert(append(at.Copy(), fieldpath.PathElement{FieldName: &field.Name}))
		}
	}
	return fields
}

// isPartOfAddition reports whether a field set by `kubectl rollout undo` is inside a map or list item that another
// manager has added, such as the image of a container that a user added. The operator must not remove such a field,
// because the rest of the item may be invalid without it.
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
