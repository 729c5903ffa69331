package manifest

import (
	"bytes"
	"cmp"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	kubeyaml "sigs.k8s.io/yaml"
)

// document is the syntax tree of a YAML document. It preserves line numbers, aliases and duplicate keys.
type document struct {
	root *yaml.Node
	// isHidden is true if kubectl ignores the document, because it is not preceded by a "---" separator in a form that
	// kubectl recognizes.
	isHidden bool
}

// separator matches the "---" lines at which kubectl splits its input into documents.
var separator = regexp.MustCompile(`(?m)^---[ \t]*(#.*)?\r?$`)

// parse iterates over the YAML documents in content, so that only one syntax tree is in memory at a time. It skips
// documents with syntax errors, because kubectl's decoder reports those later.
func parse(content []byte) iter.Seq[document] {
	return func(yield func(document) bool) {
		start := 0
		linesBefore := 0
		for _, match := range append(separator.FindAllIndex(content, -1), []int{len(content)}) {
			part := content[start:match[0]]
			decoder := yaml.NewDecoder(bytes.NewReader(part))
			for i := 0; ; i++ {
				var parsed yaml.Node
				if decoder.Decode(&parsed) != nil {
					break
				}
				for node := range nodes(&parsed) {
					node.Line += linesBefore
				}
				isEmpty := len(parsed.Content) == 0 || isNull(parsed.Content[0])
				if !isEmpty && !yield(document{root: parsed.Content[0], isHidden: i > 0}) {
					return
				}
			}
			start = match[0]
			linesBefore += bytes.Count(part, []byte("\n"))
		}
	}
}

// locate corrects the line number in a YAML syntax error from kubectl's decoder, which counts from the start of the
// document instead of the file. It returns any other error unchanged.
func locate(s source, err error) error {
	if !strings.Contains(err.Error(), "error converting YAML to JSON") {
		return err
	}
	linesBefore := 0
	for _, part := range separator.Split(string(s.content), -1) {
		if _, syntaxErr := kubeyaml.YAMLToJSON([]byte(part)); syntaxErr != nil {
			_, syntaxErr = kubeyaml.YAMLToJSON([]byte(strings.Repeat("\n", linesBefore) + part))
			return fmt.Errorf("error parsing %s: %w", s.name, syntaxErr)
		}
		linesBefore += strings.Count(part, "\n")
	}
	return err
}

// nodes iterates over a YAML node and all its descendants. It does not follow aliases.
func nodes(root *yaml.Node) iter.Seq[*yaml.Node] {
	return func(yield func(*yaml.Node) bool) { walk(root, yield) }
}

func walk(node *yaml.Node, yield func(*yaml.Node) bool) bool {
	return yield(node) && !slices.ContainsFunc(node.Content, func(inner *yaml.Node) bool { return !walk(inner, yield) })
}

func isNull(node *yaml.Node) bool { return node.ShortTag() == "!!null" }

func isMerge(key *yaml.Node) bool { return key.ShortTag() == "!!merge" }

// entry is a key of a YAML mapping and its value. If the value is an alias, it is resolved.
type entry struct{ key, value *yaml.Node }

// entries returns the effective entries of a YAML mapping. Merge keys (<<) are resolved, and the last of several
// duplicate keys wins. It returns nil if the node is not a mapping.
func entries(node *yaml.Node) []entry {
	node = cmp.Or(node.Alias, node)
	if node.Kind != yaml.MappingNode {
		return nil
	}
	var own, merged []entry
	for pair := range slices.Chunk(node.Content, 2) {
		e := entry{pair[0], cmp.Or(pair[1].Alias, pair[1])}
		switch {
		case !isMerge(e.key):
			own = append(own, e)
		case e.value.Kind == yaml.SequenceNode:
			for _, item := range e.value.Content {
				merged = append(merged, entries(item)...)
			}
		default:
			merged = append(merged, entries(e.value)...)
		}
	}
	slices.Reverse(own)
	seen := map[string]bool{}
	out := slices.DeleteFunc(append(own, merged...), func(e entry) bool {
		isReplaced := seen[e.key.Value]
		seen[e.key.Value] = true
		return isReplaced
	})
	slices.SortStableFunc(out, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.key.Line, b.key.Line), cmp.Compare(a.key.Column, b.key.Column))
	})
	return out
}

// lookUp returns the YAML value at a path of mapping keys. It returns an empty node if the path does not exist.
func lookUp(node *yaml.Node, path ...string) *yaml.Node {
	for _, name := range path {
		all := entries(node)
		i := slices.IndexFunc(all, func(e entry) bool { return e.key.Value == name })
		if i < 0 {
			return &yaml.Node{}
		}
		node = all[i].value
	}
	return node
}
