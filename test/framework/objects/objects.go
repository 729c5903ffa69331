// Package objects builds, changes and reads Kubernetes objects in the tests of all levels.
package objects

import (
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/yaml"
)

// Parse decodes YAML, and fails the test on an unknown field.
func Parse[T any](t testing.TB, text string) *T {
	t.Helper()
	out := new(T)
	if err := yaml.UnmarshalStrict([]byte(text), out); err != nil {
		t.Fatalf("%v:\n%s", err, text)
	}
	return out
}

// New returns an object that has only a kind and a name, to read, change or delete.
func New(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}

// JSONPath returns what kubectl get -o jsonpath prints: nothing for a missing field.
func JSONPath(content map[string]any, path string) (string, error) {
	template := jsonpath.New(path).AllowMissingKeys(true)
	if err := template.Parse(path); err != nil {
		return "", err
	}
	var out strings.Builder
	err := template.Execute(&out, content)
	return out.String(), err
}

// Merge applies a JSON merge patch. It replaces the nested maps that it changes, so other objects may share them.
func Merge(into, patch map[string]any) {
	for key, value := range patch {
		switch value := value.(type) {
		case nil:
			delete(into, key)
		case map[string]any:
			merged := map[string]any{}
			old, _ := into[key].(map[string]any)
			maps.Copy(merged, old)
			Merge(merged, value)
			into[key] = merged
		default:
			into[key] = value
		}
	}
}
