// Package objects provides helpers to build, patch and inspect Kubernetes objects in unit, simulation and integration
// tests.
package objects

import (
	"maps"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/yaml"
)

// Parse decodes YAML into a new value of type T. It fails the test if the YAML is invalid or contains an unknown field.
func Parse[T any](t testing.TB, text string) *T {
	t.Helper()
	out := new(T)
	if err := yaml.UnmarshalStrict([]byte(text), out); err != nil {
		t.Fatalf("%v:\n%s", err, text)
	}
	return out
}

// New returns an unstructured object that contains only its type, namespace and name. It can be passed to a client to
// get, patch or delete the real object.
func New(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}

// JSONPath evaluates a JSONPath template in the same way as kubectl get -o jsonpath. A missing field produces no output
// instead of an error.
func JSONPath(content map[string]any, path string) (string, error) {
	template := jsonpath.New(path).AllowMissingKeys(true)
	if err := template.Parse(path); err != nil {
		return "", err
	}
	var out strings.Builder
	err := template.Execute(&out, content)
	return out.String(), err
}

// Merge applies a JSON merge patch to a map in place. It copies each nested map before changing it, so it is safe to
// use if the nested maps are shared with other objects.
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
