package apply

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// path identifies a field within an object, as a sequence of steps. A string step is a field name or a member of a set.
// A map step is a list item, and only needs to contain the item's key fields.
type path []any

// identity contains the fields that identify an object and its version. The API server never lists them in
// managedFields.
var identity = fieldpath.NewSet(
	fieldpath.MakePathOrDie("apiVersion"),
	fieldpath.MakePathOrDie("kind"),
	fieldpath.MakePathOrDie("metadata", "name"),
	fieldpath.MakePathOrDie("metadata", "namespace"),
	fieldpath.MakePathOrDie("metadata", "resourceVersion"),
)

// Owns reports whether the operator owns the field at path, such as "spec", "replicas", according to the object's
// managedFields. Both server-side applies and patches by the operator count.
func Owns(live client.Object, path ...any) bool {
	return slices.ContainsFunc(live.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == FieldManager && hasField(entry, path)
	})
}

// hasField reports whether a managedFields entry contains the field at the given path. It decodes only the levels along
// that path, which allocates far less memory than [fieldsOf].
func hasField(entry metav1.ManagedFieldsEntry, at path) bool {
	var level map[string]json.RawMessage
	if entry.FieldsV1 == nil || json.Unmarshal(entry.FieldsV1.GetRawBytes(), &level) != nil {
		return false
	}
	for _, element := range fieldpath.MakePathOrDie(at...) {
		key, err := fieldpath.SerializePathElement(element)
		below, found := level[key]
		clear(level)
		if err != nil || !found || json.Unmarshal(below, &level) != nil {
			return false
		}
	}
	// In the FieldsV1 format, a field with nested fields is itself owned only if it has the special key ".".
	return len(level) == 0 || level["."] != nil
}

// LastApplied returns the time at which a server-side apply by the operator last changed the object. It returns the
// zero time if managedFields does not record one.
func LastApplied(live client.Object) time.Time {
	for _, entry := range live.GetManagedFields() {
		if isOurs(entry) && entry.Time != nil {
			return entry.Time.Time
		}
	}
	return time.Time{}
}

// compare returns the change that is needed to bring the live object to the desired state. It returns nil if the hash
// annotations match and the operator owns every desired field. The action is Updated if the operator last applied a
// different configuration, and Corrected otherwise.
func compare(want *unstructured.Unstructured, live client.Object) *Change {
	ours := ourFields(live.GetManagedFields())
	lost := missing(ours.Union(identity), want.Object, make(path, 0, 16))
	sameHash := live.GetAnnotations()[HashAnnotation] == want.GetAnnotations()[HashAnnotation]
	if sameHash && len(lost) == 0 {
		return nil
	}
	change := newChange(want, Corrected)
	if !sameHash && owns(ours, path{"metadata", "annotations", HashAnnotation}) {
		change.Action = Updated
	}
	// A desired field without any manager is normally reported as removed. That conclusion does not hold if the
	// configuration has changed, because the field may be new, or if the operator's managedFields entry is gone.
	removals := change.Action == Corrected && !ours.Empty()
	change.Drift = slices.DeleteFunc(findManagers(live, lost...), func(d Drift) bool { return d.Manager == "" && !removals })
	return change
}

// findManagers returns one Drift for each of the given paths, naming the field manager that now owns that field. The
// manager is empty if the field has no owner apart from the operator's own apply.
func findManagers(live client.Object, lost ...path) []Drift {
	drift := make([]Drift, len(lost))
	for i := range lost {
		drift[i].Path = lost[i].String()
	}
	for _, entry := range live.GetManagedFields() {
		fields := fieldsOf(entry)
		for i := range lost {
			if isOurs(entry) || drift[i].Manager != "" || !owns(fields, lost[i]) {
				continue
			}
			// Writes through the scale subresource create managedFields entries without a timestamp.
			at := ptr.Deref(entry.Time, metav1.Time{})
			drift[i].Manager, drift[i].Operation, drift[i].Time = entry.Manager, string(entry.Operation), at
		}
	}
	return drift
}

// withoutSharedFields returns a copy of managedFields in which the fields that the operator has applied are removed
// from all Update entries. It returns nil if no Update entry shares a field with the operator's apply.
//
// Fields become shared in this way after the object is replaced or its managedFields are cleared. Server-side apply
// does not delete a shared field, so the field would remain after the operator stops setting it.
func withoutSharedFields(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	ours, changed := ourFields(entries), false
	var kept []metav1.ManagedFieldsEntry
	for _, entry := range entries {
		fields := fieldsOf(entry)
		if shared := fields.Intersection(ours); entry.Operation == metav1.ManagedFieldsOperationUpdate && !shared.Empty() {
			changed = true
			// Remove nested fields too. Otherwise the manager would still own the defaulted fields inside a list item,
			// which would prevent the item from being deleted.
			fields = fields.RecursiveDifference(shared)
			raw, err := fields.ToJSON()
			if err != nil || fields.Empty() {
				continue
			}
			entry.FieldsV1 = metav1.NewFieldsV1(string(raw))
		}
		kept = append(kept, entry)
	}
	if !changed {
		return nil
	}
	return kept
}

// isOurs reports whether a managedFields entry belongs to the operator's server-side applies of the main resource.
func isOurs(entry metav1.ManagedFieldsEntry) bool {
	return entry.Manager == FieldManager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.Subresource == ""
}

// ourFields returns the fields that the operator owns through server-side apply.
func ourFields(entries []metav1.ManagedFieldsEntry) *fieldpath.Set {
	if i := slices.IndexFunc(entries, isOurs); i >= 0 {
		return fieldsOf(entries[i])
	}
	return &fieldpath.Set{}
}

// fieldsOf decodes the set of fields in a managedFields entry. If the entry cannot be decoded, it returns an empty set,
// so that the next apply repairs the entry.
func fieldsOf(entry metav1.ManagedFieldsEntry) *fieldpath.Set {
	fields := &fieldpath.Set{}
	if entry.FieldsV1 == nil || fields.FromJSON(entry.FieldsV1.GetRawReader()) != nil {
		return &fieldpath.Set{}
	}
	return fields
}

// missing returns the paths of all fields in content that are not in the given set of owned fields. The at parameter is
// the path of the content within the object.
func missing(set *fieldpath.Set, content any, at path) []path {
	var lost []path
	switch content := content.(type) {
	case map[string]any:
		for name, field := range content {
			lost = append(lost, missingAt(set, name, field, at)...)
		}
		// Sort the result rather than the map keys, because an object that is up to date has no results to sort.
		slices.SortStableFunc(lost, func(a, b path) int { return strings.Compare(a[len(at)].(string), b[len(at)].(string)) })
	case []any:
		for _, item := range content {
			lost = append(lost, missingAt(set, item, item, at)...)
		}
	}
	return lost
}

// missingAt returns the paths of the fields that are not in the set of owned fields, for one field or list item and
// everything nested in it. The step parameter identifies that field or item, and the content parameter is its value.
func missingAt(set *fieldpath.Set, step, content any, at path) []path {
	below, found := enter(set, step)
	at = append(at, step)
	fields, isMap := content.(map[string]any)
	items, isList := content.([]any)
	_, isItem := step.(map[string]any)
	switch {
	case content == nil, isList && len(items) == 0, found && below.Empty():
		// Nothing is missing. Null values and empty lists never appear in managedFields. An owned field without nested
		// entries is either a scalar or is owned as a whole.
		return nil
	case found, isMap && !isItem && len(fields) > 0:
		return missing(below, content, at)
	}
	return []path{slices.Clone(at)}
}

// owns reports whether the set contains the field at the given path, a field nested in it, or a parent field that is
// owned as a whole.
func owns(set *fieldpath.Set, at path) bool {
	for _, step := range at {
		below, found := enter(set, step)
		if !found || below.Empty() {
			return found
		}
		set = below
	}
	return true
}

// noFields is a shared empty set. It must not be modified.
var noFields = &fieldpath.Set{}

// enter descends one level into a set of fields. It returns the fields nested under the given field name or list item,
// and whether the set contains that name or item.
func enter(set *fieldpath.Set, step any) (below *fieldpath.Set, found bool) {
	// Fast path: most steps are field names, which can be found with a binary search.
	if name, isName := step.(string); isName {
		element := fieldpath.PathElement{FieldName: &name}
		if children, has := set.Children.Get(element); has {
			return children, true
		}
		if set.Members.Has(element) {
			return noFields, true
		}
	}
	below = noFields
	visit := func(element fieldpath.PathElement) {
		if matches(element, step) {
			found = true
			if children, has := set.Children.Get(element); has {
				below = children
			}
		}
	}
	set.Members.Iterate(visit)
	set.Children.Iterate(visit)
	return below, found
}

// matches reports whether a path element from managedFields refers to the given field name, set member or list item. A
// key field that the list item omits matches any value, because the configuration may rely on a default, such as the
// protocol of a port.
func matches(element fieldpath.PathElement, step any) bool {
	item, isItem := step.(map[string]any)
	switch {
	case element.FieldName != nil:
		return step == any(*element.FieldName)
	case element.Value != nil:
		return value.Equals(*element.Value, value.NewValueInterface(step))
	case element.Key == nil || !isItem:
		return false
	}
	return !slices.ContainsFunc(*element.Key, func(key value.Field) bool {
		given, found := item[key.Name]
		return found && !value.Equals(key.Value, value.NewValueInterface(given))
	})
}

// String formats the path for messages, for example as spec.containers[name=server].image.
func (p path) String() string {
	text := strings.Builder{}
	for i, step := range p {
		item, isItem := step.(map[string]any)
		name := fmt.Sprint(step)
		switch {
		case isItem && item["name"] != nil:
			fmt.Fprintf(&text, "[name=%v]", item["name"])
		case isItem:
			text.WriteString("[]")
		case strings.Contains(name, "."):
			fmt.Fprintf(&text, "[%s]", name)
		case i > 0:
			text.WriteString("." + name)
		default:
			text.WriteString(name)
		}
	}
	return text.String()
}
