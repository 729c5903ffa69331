package server

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/postgres"
	"git.ryuvia.com/niklas/terdut-operator/test/framework/golden"
)

// inputs reads a TerdutServer, and the database cluster that it refers to, from a file.
func inputs(t *testing.T, path string) Inputs {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	first, second, _ := bytes.Cut(content, []byte("\n---\n"))
	server := &v1alpha1.TerdutServer{}
	if err = yaml.UnmarshalStrict(first, server); err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	in := Inputs{
		Namespace: server.Namespace, Name: server.Name, Spec: server.Spec, Route: server.Spec.Networking.GatewayListener != "",
		Database: dsnDatabase(&server.Spec.Database),
	}
	if _, ref := postgres.ClusterOf(&server.Spec.Database); ref != nil {
		cluster := &unstructured.Unstructured{}
		if err = yaml.Unmarshal(second, cluster); err == nil {
			in.Database, err = clusterDatabase(cluster, &server.Spec.Database, "")
		}
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
	}
	if len(secretUses(&in)) > 0 {
		in.SecretsHash = "hash"
	}
	return in
}

// TestRender compares the children rendered for each testdata/*.yaml with the corresponding *.golden.yaml. After an
// intentional change, run `go test ./controllers/terdut/server -run Render -update`.
func TestRender(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.yaml")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for _, path := range paths {
		if strings.HasSuffix(path, ".golden.yaml") {
			continue
		}
		t.Run(filepath.Base(path), func(t *testing.T) {
			var documents [][]byte
			for _, child := range Render(inputs(t, path)) {
				document, err := yaml.Marshal(child)
				if err != nil {
					t.Fatal(err)
				}
				documents = append(documents, document)
			}
			golden.Compare(t, strings.TrimSuffix(path, ".yaml")+".golden.yaml", string(bytes.Join(documents, []byte("---\n"))))
		})
	}
}
