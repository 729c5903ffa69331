// Package decode reads custom resources that contain a value which the API server accepted, but which cannot be decoded
// into the resource's Go type. With the standard decoder, one such value makes every list and watch of that kind fail.
//
// A floating-point number that the API server accepts as an integer, such as 55.00000000000001, is rounded to that
// integer. Any other undecodable value is omitted, and [Check] then returns an error for the object. The object in the
// cluster is never modified.
//
// With [StrictConfig], Check also fails for an object whose spec has a field that this version does not know.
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
	// annotation is the key of an in-memory annotation that lists the fields omitted from a decoded object. The key is
	// deliberately invalid. Users therefore cannot set it, and the API server rejects any update that would write the
	// incomplete object back.
	annotation = "unreadable fields"
	// unknownAnnotation is the same for the fields of a spec that the Go type lacks.
	unknownAnnotation = "unknown fields"
	// maxNamed is the maximum number of omitted fields that an annotation lists by name.
	maxNamed = 5
	// tolerance is how far a number may differ from an integer, relative to its size, for the API server to accept it
	// as that integer.
	tolerance = 1e-9
)

// Check returns an error that names the fields which were omitted from an object because they are unknown or could not
// be decoded. It returns nil if the object is complete.
func Check(o metav1.Object) error {
	if fields := o.GetAnnotations()[unknownAnnotation]; fields != "" {
		return fmt.Errorf("this version of the operator does not know %s. Ask the platform team to upgrade the operator",
			fields)
	}
	fields := o.GetAnnotations()[annotation]
	if fields == "" {
		return nil
	}
	return fmt.Errorf("the value of %s cannot be read: correct or remove it", fields)
}

// Into converts an unstructured object to its Go type. If a value cannot be decoded, it returns an error that names the
// object and the field.
func Into(o *unstructured.Unstructured, typed any) error {
	o = o.DeepCopy()
	if err := repair(o, reflect.TypeOf(typed).Elem()); err != nil {
		return fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
	}
	return convert(o.Object, typed)
}

// Readable converts an object or a list to its Go type, and silently omits the values that cannot be decoded. It lets
// other programs, such as the kubectl plugin, see an object with the same values as the operator does.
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

// acceptedBy returns a function that reports whether a JSON document can be decoded into goType.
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

// repair modifies an object in place so that it can be decoded into goType. If it has to omit fields, it lists them in
// an annotation and returns the error from [Check].
func repair(o *unstructured.Unstructured, goType reflect.Type) error {
	_, omitted := repairValue(o.Object, "", acceptedBy(goType))
	mark(o, annotation, omitted)
	return Check(o)
}

// mark lists the paths of omitted fields in the given annotation of an object. It does nothing if there are none.
func mark(o *unstructured.Unstructured, key string, omitted []string) {
	if len(omitted) == 0 {
		return
	}
	fields := strings.Join(omitted[:min(len(omitted), maxNamed)], ", ")
	if len(omitted) > maxNamed {
		fields += fmt.Sprintf(" and %d more", len(omitted)-maxNamed)
	}
	annotations := map[string]string{key: fields}
	maps.Copy(annotations, o.GetAnnotations())
	o.SetAnnotations(annotations)
}

// repairValue returns the decodable part of a JSON value, and the paths of the fields that it had to omit. It modifies
// maps and lists in place.
//
// The path parameter is the position of the value in its object. The accepts function tests a candidate for that
// position: it reports whether an object that contains only the candidate can be decoded into the Go type.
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
