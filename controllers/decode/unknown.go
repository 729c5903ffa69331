package decode

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// If the CRDs are newer than the operator, a spec can contain fields that the Go types lack. Decoding drops them
// silently, and the operator would then remove whatever they describe. This file finds such fields by comparing the JSON
// with the Go type. Strict decoding cannot do that, because it does not reach into types that have an UnmarshalJSON
// method.

// specs extracts the specs from an object, a list or a watch event.
type specs struct {
	Spec   any     `json:"spec"`
	Items  []specs `json:"items"`
	Object *specs  `json:"object"`
}

// hasUnknownFields reports whether a response contains an object whose spec has a field that goType lacks.
func hasUnknownFields(response []byte, goType reflect.Type) bool {
	var document specs
	return utiljson.Unmarshal(response, &document) == nil && document.hasUnknownFields(goType)
}

func (s specs) hasUnknownFields(goType reflect.Type) bool {
	if s.Object != nil {
		return s.Object.hasUnknownFields(goType)
	}
	inItem := func(item specs) bool { return item.hasUnknownFields(goType) }
	return len(unknownFields(s.Spec, fieldsOf(goType)["spec"])) > 0 || slices.ContainsFunc(s.Items, inItem)
}

// markUnknownFields lists the fields of an object's spec that goType lacks in an annotation, so that [Check] fails.
func markUnknownFields(o *unstructured.Unstructured, goType reflect.Type) {
	paths := unknownFields(o.Object["spec"], fieldsOf(goType)["spec"])
	for i := range paths {
		paths[i] = "spec" + paths[i]
	}
	slices.Sort(paths)
	mark(o, unknownAnnotation, paths)
}

// unknownFields returns the paths, relative to a JSON value, of the fields that its Go type lacks. It does not look
// into maps and RawExtensions, which accept any key.
func unknownFields(value any, goType reflect.Type) (paths []string) {
	if value == nil {
		return nil
	}
	if goType.Kind() == reflect.Pointer {
		return unknownFields(value, goType.Elem())
	}
	if items, isList := value.([]any); isList && goType.Kind() == reflect.Slice {
		for i, item := range items {
			for _, path := range unknownFields(item, goType.Elem()) {
				paths = append(paths, fmt.Sprintf("[%d]%s", i, path))
			}
		}
		return paths
	}
	object, isObject := value.(map[string]any)
	if !isObject || goType.Kind() != reflect.Struct || goType == reflect.TypeFor[runtime.RawExtension]() {
		return nil
	}
	known := fieldsOf(goType)
	for name, field := range object {
		if known[name] == nil {
			paths = append(paths, "."+name)
			continue
		}
		for _, path := range unknownFields(field, known[name]) {
			paths = append(paths, "."+name+path)
		}
	}
	return paths
}

// knownFields caches the results of fieldsOf by struct type.
var knownFields sync.Map

// fieldsOf returns the types of a struct's fields by their JSON names, including the fields of inlined structs.
func fieldsOf(structType reflect.Type) map[string]reflect.Type {
	if cached, found := knownFields.Load(structType); found {
		return cached.(map[string]reflect.Type)
	}
	fields := map[string]reflect.Type{}
	for field := range structType.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" && field.Anonymous {
			maps.Copy(fields, fieldsOf(field.Type))
			continue
		}
		fields[name] = field.Type
	}
	knownFields.Store(structType, fields)
	return fields
}
