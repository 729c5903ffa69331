package resource

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Key returns the name of an object as the plugin prints it, such as "Application payments/shop".
func Key(kind, namespace, name string) string {
	return kind + " " + strings.TrimPrefix(namespace+"/"+name, "/")
}

// At returns the value at a field path in an object. It returns nil if the field does not exist.
func At(o *unstructured.Unstructured, path ...string) any {
	// A path that leads through a value of the wrong type is treated as missing.
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, path...)
	return value
}

// Text returns the string at a field path in an object. It returns "" if the field is missing or is not a string.
func Text(o *unstructured.Unstructured, path ...string) string {
	value, _ := At(o, path...).(string)
	return value
}

// Number returns the integer at a field path in an object. It returns 0 if the field is missing or is not an integer.
func Number(o *unstructured.Unstructured, path ...string) int64 {
	value, _ := At(o, path...).(int64)
	return value
}

// Object returns an unstructured object with only its apiVersion, kind, namespace and name set.
func Object(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}
