package promotion

import (
	"strings"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8syaml "sigs.k8s.io/yaml"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Manifest returns an Application of a sandbox as it is to run in production.
func Manifest(o *unstructured.Unstructured, git *v1alpha1.Git, image string) (string, error) {
	spec, _, err := unstructured.NestedMap(o.Object, "spec")
	if err != nil {
		return "", err
	}
	delete(spec, "suspended")
	if err = unstructured.SetNestedField(spec, image, "workload", "image"); err != nil {
		return "", err
	}
	metadata := map[string]any{"name": o.GetName()}
	if git.Namespace != "" {
		metadata["namespace"] = git.Namespace
	}
	text, err := k8syaml.Marshal(map[string]any{"apiVersion": o.GetAPIVersion(), "kind": o.GetKind(), "metadata": metadata, "spec": spec})
	return string(text), err
}

// WithImage replaces spec.workload.image in a manifest, and leaves everything else as people have
// written it.
func WithImage(manifest, image string) (string, error) {
	node, err := imageOf(manifest)
	if err != nil {
		return "", err
	}
	lines := strings.SplitAfter(manifest, "\n")
	line := lines[node.Line-1]
	lines[node.Line-1] = line[:node.Column-1] + strings.Replace(line[node.Column-1:], node.Value, image, 1)
	manifest = strings.Join(lines, "")
	if node, err = imageOf(manifest); err != nil || node.Value != image {
		return "", unusable("spec.workload.image is not a plain text on one line")
	}
	return manifest, nil
}

// imageOf returns the node of spec.workload.image in a manifest.
func imageOf(manifest string) (*yaml.Node, error) {
	node := &yaml.Node{}
	if err := yaml.Unmarshal([]byte(manifest), node); err != nil {
		return nil, unusable("it is no YAML")
	}
	for _, key := range []string{"spec", "workload", "image"} {
		if node = child(node, key); node == nil {
			return nil, unusable("its first document has no spec.workload.image")
		}
	}
	return node, nil
}

func unusable(why string) error {
	return status.Waiting(v1alpha1.ConditionPromotion, v1alpha1.ReasonRepositoryRefused, "application.yaml in the repository cannot be changed, because %s: mend it", why)
}

// child returns the value of a key in a mapping, or nil.
func child(node *yaml.Node, key string) *yaml.Node {
	if node.Kind == yaml.DocumentNode && len(node.Content) > 0 {
		node = node.Content[0]
	}
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == key {
			return node.Content[i+1]
		}
	}
	return nil
}
