package preview

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Field is a value that changes. One that is missing is nil.
type Field struct {
	Field  string `json:"field"`
	Before any    `json:"before,omitempty"`
	After  any    `json:"after,omitempty"`
}

// Below reports whether the field is one of the paths, or part of one.
func (f Field) Below(paths ...string) bool {
	return slices.ContainsFunc(paths, func(path string) bool {
		return f.Field == path || strings.HasPrefix(f.Field, path+".") || strings.HasPrefix(f.Field, path+"[")
	})
}

// Diff returns the differences between two decoded JSON values at a path. Objects in a list are matched
// by name, or else by position. A list of scalars is one value.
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

// members returns the parts of an object or of a list of objects, by their step in a path.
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

// names returns the name of each item of a list of objects, "" if it has none. For other values it returns nil.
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

// matchByName reports whether all items have distinct names, and those in both lists keep their order.
func matchByName(before, after []string) bool {
	was, is := sets.New(before...).Delete(""), sets.New(after...).Delete("")
	inOne := was.SymmetricDifference(is).Has
	return len(was) == len(before) && len(is) == len(after) && slices.Equal(slices.DeleteFunc(before, inOne), slices.DeleteFunc(after, inOne))
}
