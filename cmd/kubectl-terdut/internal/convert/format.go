package convert

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// maxFlowWidth is the length up to which a list or a map is written on one line.
const maxFlowWidth = 80

// Manifest is an Application without a status.
type Manifest struct {
	APIVersion string                  `json:"apiVersion"`
	Kind       string                  `json:"kind"`
	Metadata   metav1.ObjectMeta       `json:"metadata"`
	Spec       steward.ApplicationSpec `json:"spec"`
}

// format returns the manifest as a person would write it: with the fields in the order of their Go types, and short
// blocks on one line.
func (m *Manifest) format() (string, error) {
	raw, err := json.Marshal(m)
	if err != nil {
		return "", err
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	root, _, err := readNode(decoder, 0)
	if err != nil {
		return "", err
	}
	var out strings.Builder
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err = encoder.Encode(root); err != nil {
		return "", err
	}
	err = encoder.Close()
	return out.String(), err
}

// readNode reads the next JSON value, and returns it with the width that it would have on one line.
func readNode(decoder *json.Decoder, depth int) (_ *yaml.Node, width int, _ error) {
	token, err := decoder.Token()
	if err != nil {
		return nil, 0, err
	}
	node := &yaml.Node{Kind: yaml.MappingNode}
	switch token := token.(type) {
	case string:
		return stringNode(token), len(token) + strings.Count(token, "\n")*maxFlowWidth, nil
	case json.Delim:
		if token == '[' {
			node.Kind = yaml.SequenceNode
		}
	default:
		text := fmt.Sprint(token)
		return &yaml.Node{Kind: yaml.ScalarNode, Value: text}, len(text), nil
	}
	for decoder.More() {
		item, itemWidth, itemErr := readNode(decoder, depth+1)
		if itemErr != nil {
			return nil, 0, itemErr
		}
		node.Content = append(node.Content, item)
		width += itemWidth + 2
	}
	if node.Kind == yaml.MappingNode && depth > 1 {
		node.Content = inReadingOrder(node.Content)
	}
	// The spec and its blocks stay open, so that they are easy to extend.
	if width <= maxFlowWidth && depth > 2 {
		node.Style = yaml.FlowStyle
	}
	_, err = decoder.Token()
	return node, width, err
}

// follows maps a field to the fields after which it belongs. The Go types list these fields later, because their order is
// part of a revision's identity.
var follows = map[string][]string{
	"envFrom": {"env"}, "runAsGroup": {"runAsUser"}, "fsGroup": {"runAsGroup", "runAsUser"}, "schedule": {"name"},
	"limits": {"requests"}, "servicePort": {"containerPort"},
}

// inReadingOrder reorders the alternating keys and values of a map.
func inReadingOrder(content []*yaml.Node) []*yaml.Node {
	pairs := slices.Collect(slices.Chunk(content, 2))
	position := func(key string) int {
		return slices.IndexFunc(pairs, func(pair []*yaml.Node) bool { return pair[0].Value == key })
	}
	for pair := range slices.Chunk(content, 2) {
		leaders := follows[pair[0].Value]
		if i := slices.IndexFunc(leaders, func(key string) bool { return position(key) >= 0 }); i >= 0 {
			at := position(pair[0].Value)
			pairs = slices.Delete(pairs, at, at+1)
			pairs = slices.Insert(pairs, position(leaders[i])+1, pair)
		}
	}
	return slices.Concat(pairs...)
}

// needsQuotes matches the words that kubectl reads as booleans, which YAML 1.2 does not, and text that begins with white
// space, which a block cannot always hold.
var needsQuotes = regexp.MustCompile(`^((?i:y|n|yes|no|on|off)$|\s)`)

func stringNode(text string) *yaml.Node {
	node := &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: text}
	if needsQuotes.MatchString(text) {
		node.Style = yaml.DoubleQuotedStyle
	}
	return node
}
