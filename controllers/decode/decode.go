// Package decode reads custom resources with values that the API server has stored and their Go type does not accept. Left to
// the usual decoder, one such value fails the list and the watch of the whole kind.
//
// A number that the API server takes for an integer, such as 55.00000000000001, is read as that integer. Any other such value
// is left out, and [Check] then fails for the object. The stored object is never changed.
package decode

import (
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
)

const (
	// annotation names the fields that were left out. Its key is invalid on purpose: nobody can store it, and the API server
	// refuses an update with the incomplete object.
	annotation = "unreadable fields"
	// maxNamed is the number of fields that it names.
	maxNamed = 5
	// tolerance is the relative distance from an integer within which the API server takes a number for that integer.
	tolerance = 1e-9
)

// Check returns an error that names the fields which an object lacks because they could not be read, or nil.
func Check(o metav1.Object) error {
	fields := o.GetAnnotations()[annotation]
	if fields == "" {
		return nil
	}
	return fmt.Errorf("the value of %s cannot be read: correct or remove it", fields)
}

// Into converts an object to its Go type. If a value cannot be read, it returns an error that names the object and the field.
func Into(o *unstructured.Unstructured, typed any) error {
	o = o.DeepCopy()
	if err := repair(o, reflect.TypeOf(typed).Elem()); err != nil {
		return fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
	}
	return convert(o.Object, typed)
}

// Readable converts what can be read of an object or a list, so that a reader of neighbours sees them as the operator does.
func Readable(content, typed any) error {
	if convert(content, typed) == nil {
		return nil
	}
	var document any
	if err := convert(content, &document); err != nil {
		return err
	}
	document, _ = repairValue(document, "", acceptedBy(reflect.TypeOf(typed).Elem()))
	return convert(document, typed)
}

// acceptedBy returns a function that reports whether a document can be decoded into a type.
func acceptedBy(goType reflect.Type) func(any) bool {
	return func(content any) bool { return convert(content, reflect.New(goType).Interface()) == nil }
}

func convert(content, typed any) error {
	raw, err := json.Marshal(content)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, typed)
}

// repair changes an object so that its Go type accepts it, and returns the result of Check.
func repair(o *unstructured.Unstructured, goType reflect.Type) error {
	_, omitted := repairValue(o.Object, "", acceptedBy(goType))
	if len(omitted) == 0 {
		return nil
	}
	fields := strings.Join(omitted[:min(len(omitted), maxNamed)], ", ")
	if len(omitted) > maxNamed {
		fields += fmt.Sprintf(" and %d more", len(omitted)-maxNamed)
	}
	annotations := map[string]string{annotation: fields}
	maps.Copy(annotations, o.GetAnnotations())
	o.SetAnnotations(annotations)
	return Check(o)
}

// repairValue returns what can be read of the value at a path, and the paths of the rest. Maps and lists change in place.
// accepts reports whether the Go type accepts an object that has nothing but a given value at this path.
func repairValue(value any, path string, accepts func(any) bool) (repaired any, omitted []string) {
	if accepts(value) {
		return value, nil
	}
	switch value := value.(type) {
	case float64:
		if whole := math.Round(value); math.Abs(value-whole) <= tolerance*math.Abs(whole) && accepts(whole) {
			return whole, nil
		}
	case map[string]any:
		if !accepts(map[string]any{}) {
			break
		}
		for _, key := range slices.Sorted(maps.Keys(value)) {
			field, paths := repairValue(value[key], path+"."+key, func(v any) bool { return accepts(map[string]any{key: v}) })
			value[key] = field
			omitted = append(omitted, paths...)
		}
		return value, omitted
	case []any:
		if !accepts([]any{}) {
			break
		}
		for i := range value {
			item, paths := repairValue(value[i], fmt.Sprintf("%s[%d]", path, i), func(v any) bool { return accepts([]any{v}) })
			value[i] = item
			omitted = append(omitted, paths...)
		}
		return value, omitted
	}
	return nil, []string{strings.TrimPrefix(path, ".")}
}
