package world

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"unicode/utf8"

	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// Equal reports whether two values of unstructured content are deeply equal. A nil map or list equals an empty one.
func Equal(a, b any) bool {
	switch a := a.(type) {
	case map[string]any:
		other, ok := b.(map[string]any)
		return ok && (sameMap(a, other) || maps.EqualFunc(a, other, Equal))
	case []any:
		other, ok := b.([]any)
		return ok && slices.EqualFunc(a, other, Equal)
	}
	return a == b
}

// sameMap reports whether a and b refer to the same map in memory.
func sameMap(a, b any) bool {
	one, isMap := a.(map[string]any)
	other, otherIsMap := b.(map[string]any)
	return isMap && otherIsMap && reflect.ValueOf(one).UnsafePointer() == reflect.ValueOf(other).UnsafePointer()
}

// jsonRoundTrip returns a deep copy of a value as a server would decode it from a JSON request. To save time, it
// marshals only the values that a round trip through JSON could change, and copies the others directly.
func jsonRoundTrip(value any) (out any, err error) {
	switch value := value.(type) {
	case nil, bool, int64:
		return value, nil
	case string:
		if utf8.ValidString(value) {
			return value, nil
		}
	case map[string]any:
		if value == nil {
			return nil, nil
		}
		fields := make(map[string]any, len(value))
		for name, field := range value {
			if fields[name], err = jsonRoundTrip(field); err != nil {
				return nil, err
			}
		}
		return fields, nil
	case []any:
		if value == nil {
			return nil, nil
		}
		items := make([]any, len(value))
		for i, item := range value {
			if items[i], err = jsonRoundTrip(item); err != nil {
				return nil, err
			}
		}
		return items, nil
	}
	raw, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	err = utiljson.Unmarshal(raw, &out)
	return out, err
}
