package resource

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Key returns the name of an object as the plugin prints it, such as "Application payments/shop".
func Key(kind, namespace, name string) string {
	return kind + " " + strings.TrimPrefix(namespace+"/"+name, "/")
}

// At returns a value in an object, or nil.
func At(o *unstructured.Unstructured, path ...string) any {
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, path...) // what is of another type is not there
	return value
}

// Text returns a string in an object, or "".
func Text(o *unstructured.Unstructured, path ...string) string {
	value, _ := At(o, path...).(string)
	return value
}

// Number returns an integer in an object, or 0.
func Number(o *unstructured.Unstructured, path ...string) int64 {
	value, _ := At(o, path...).(int64)
	return value
}

// Object returns an object that has only its identity.
func Object(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}
