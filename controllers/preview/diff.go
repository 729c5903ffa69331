package preview

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Field describes a field whose value changes. Before is nil if the field is added, and After is nil if it is removed.
type Field struct {
	Field  string `json:"field"`
	Before any    `json:"before,omitempty"`
	After  any    `json:"after,omitempty"`
}

// Below reports whether the field is at one of the given paths, or nested below one of them.
func (f Field) Below(paths ...string) bool {
	return slices.ContainsFunc(paths, func(path string) bool {
		return f.Field == path || strings.HasPrefix(f.Field, path+".") || strings.HasPrefix(f.Field, path+"[")
	})
}

// Diff returns the fields that differ between two decoded JSON values. The path parameter is the prefix of the returned
// field paths.
//
// In lists of objects, items are matched by name if the names are unique and their order has not changed. Otherwise
// they are matched by position. A list of scalars is compared as a single value.
func Diff(path string, before, after any) (fields []Field) {
	if reflect.DeepEqual(before, after) {
		return nil
	}
	byName := matchByName(names(before), names(after))
	was, is := members(before, byName), members(after, byName)
	for _, step := range sets.List(sets.KeySet(was).Union(sets.KeySet(is))) {
		fields = append(fields, Diff(strings.TrimPrefix(path+step, "."), was[step], is[step])...)
	}
	if len(fields) == 0 {
		return []Field{{path, before, after}}
	}
	return fields
}

// members returns the fields of a JSON object, or the items in a list of objects. The keys of the result are path
// segments: ".field" for a field, and "[name]" or "[index]" for a list item.
func members(value any, byName bool) map[string]any {
	out := map[string]any{}
	object, _ := value.(map[string]any)
	for name, inner := range object {
		out["."+name] = inner
	}
	for i, name := range names(value) {
		if !byName {
			name = strconv.Itoa(i)
		}
		out["["+name+"]"] = value.([]any)[i]
	}
	return out
}

// names returns the name field of each item in a list of JSON objects, with an empty string for an item without a name.
// It returns nil if the value is not a list of objects.
func names(value any) (out []string) {
	items, _ := value.([]any)
	for _, item := range items {
		object, ok := item.(map[string]any)
		if !ok {
			return nil
		}
		name, _ := object["name"].(string)
		out = append(out, name)
	}
	return out
}

// matchByName reports whether the items of two lists can be matched by name. This requires that every item has a name
// that is unique in its list, and that the names common to both lists appear in the same order.
func matchByName(before, after []string) bool {
	was, is := sets.New(before...).Delete(""), sets.New(after...).Delete("")
	inOne := was.SymmetricDifference(is).Has
	return len(was) == len(before) && len(is) == len(after) &&
		slices.Equal(slices.DeleteFunc(before, inOne), slices.DeleteFunc(after, inOne))
}
