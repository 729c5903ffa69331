//go:build integration

package plugin_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// parse reads YAML with the namespaces of an Install.
func parse(x *testenv.Install, text string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	text = strings.NewReplacer("TENANT", x.Tenant, "PLATFORM", x.Platform, "\t", " ").Replace(text)
	x.Expect(yaml.Unmarshal([]byte(text), &o.Object)).To(Succeed(), text)
	return o
}

// merge changes fields as a JSON merge patch does.
func merge(into, patch map[string]any) {
	for name, value := range patch {
		inner, isMap := value.(map[string]any)
		old, wasMap := into[name].(map[string]any)
		switch {
		case value == nil:
			delete(into, name)
		case isMap && wasMap:
			merge(old, inner)
		default:
			into[name] = value
		}
	}
}

func object(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	o.SetAPIVersion(apiVersion)
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}

// key returns the name of an object as the plugin writes it.
func key(o client.Object) string {
	return o.GetObjectKind().GroupVersionKind().Kind + " " + strings.TrimPrefix(o.GetNamespace()+"/"+o.GetName(), "/")
}

// get returns what a JSONPath finds in an object, or "" if there is no such object.
func get(x *testenv.Install, o *unstructured.Unstructured, path string) string {
	if err := x.Read(o); err != nil {
		x.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return ""
	}
	template, out := jsonpath.New(o.GetName()).AllowMissingKeys(true), &bytes.Buffer{}
	x.Expect(template.Parse(path)).To(Succeed())
	x.Expect(template.Execute(out, o.Object)).To(Succeed())
	return out.String()
}

// write returns the name of a new file with YAML documents.
func write(t *testing.T, documents ...string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "manifest.yaml")
	NewWithT(t).Expect(os.WriteFile(file, []byte("---\n"+strings.Join(documents, "\n---\n")), 0o600)).To(Succeed())
	return file
}
