package promotion

import (
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
)

// yamlLine matches a line with its line break, as the YAML parser counts them.
var yamlLine = regexp.MustCompile(`(?s).*?(\r\n|[\n\r\x{85}\x{2028}\x{2029}]|$)`)

// WithImage replaces the workload's image in the YAML text of an Application. It also replaces the image of each
// worker, job, migration and sidecar that uses the same image as the workload. All other text, including comments and
// formatting, is preserved.
func WithImage(manifest, image string) (string, error) {
	nodes, err := imagesOf(manifest)
	if err != nil {
		return "", err
	}
	// Replace from right to left, because a replacement shifts the columns of later images on the same line.
	slices.SortFunc(nodes, func(a, b *yaml.Node) int { return b.Column - a.Column })
	lines := yamlLine.FindAllString(manifest, -1)
	for _, node := range nodes {
		if node.Line <= len(lines) {
			line := []rune(lines[node.Line-1])
			column := min(node.Column-1, len(line))
			lines[node.Line-1] = string(line[:column]) + strings.Replace(string(line[column:]), node.Value, image, 1)
		}
	}
	manifest = strings.Join(lines, "")
	if changed, _ := imagesOf(manifest); len(changed) < len(nodes) || changed[0].Value != image {
		return "", unusable("spec.workload.image is not a plain string on one line")
	}
	return manifest, nil
}

// imagesOf returns the YAML node of spec.workload.image, followed by the image nodes of all other containers that use
// the same image.
func imagesOf(manifest string) ([]*yaml.Node, error) {
	var document struct{ Spec yaml.Node }
	if err := yaml.Unmarshal([]byte(manifest), &document); err != nil {
		return nil, unusable("it is not valid YAML")
	}
	spec := &document.Spec
	nodes := []*yaml.Node{child(child(spec, "workload"), "image")}
	if nodes[0].IsZero() {
		return nil, unusable("its first document has no spec.workload.image")
	}
	processes := slices.Concat(child(spec, "workers").Content, child(spec, "jobs").Content, []*yaml.Node{child(spec, "migration")})
	containers := slices.Concat(processes, child(child(spec, "workload"), "sidecars").Content)
	for _, process := range processes {
		containers = append(containers, child(process, "sidecars").Content...)
	}
	for _, container := range containers {
		if node := child(container, "image"); !node.IsZero() && node.Value == nodes[0].Value {
			nodes = append(nodes, node)
		}
	}
	return nodes, nil
}

func unusable(why string) error {
	return reject(v1alpha1.ReasonRepositoryRefused, "the image in the repository's application.yaml cannot be "+
		"updated, because %s. Correct the file on the base branch", why)
}

// child returns the value of a key in a YAML mapping. It returns an empty node if the key does not exist.
func child(node *yaml.Node, key string) *yaml.Node {
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == key {
			return node.Content[i+1]
		}
	}
	return &yaml.Node{}
}
