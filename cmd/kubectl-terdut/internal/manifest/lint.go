package manifest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/runtime/schema"

	tend "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/admission"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
)

// linter collects warnings about YAML that is valid but probably not what its author intended.
type linter struct {
	warnings []string

	namespace string
	// source is the file, URL or kustomization that is currently being checked.
	source source
	// places records where each object first appeared, to detect duplicates.
	places map[identity]string
}

type identity struct {
	schema.GroupKind
	namespace, name string
}

func newLinter(namespace string) *linter {
	return &linter{namespace: namespace, places: map[identity]string{}}
}

func (l *linter) place(node *yaml.Node) string {
	if l.source.isBuilt {
		return l.source.name
	}
	return fmt.Sprintf("%s:%d", l.source.name, node.Line)
}

func (l *linter) warn(node *yaml.Node, format string, args ...any) {
	l.warnings = append(l.warnings, l.place(node)+": "+fmt.Sprintf(format, args...))
}

func (l *linter) check(d document) {
	if d.isHidden {
		l.warn(d.root, "this YAML document is ignored. Put a line containing only --- before it, and use LF or "+
			"CRLF line endings")
		return
	}
	l.checkKeys(d.root)
	l.checkObject(d.root)
}

// checkKeys warns about duplicate keys in a document, because the later value silently replaces the earlier one.
func (l *linter) checkKeys(root *yaml.Node) {
	for node := range nodes(root) {
		repeated := repeatedKeys(node)
		isKind := func(keys [2]*yaml.Node) bool { return keys[0].Value == "kind" }
		if node == root && slices.ContainsFunc(repeated, isKind) {
			l.warn(repeated[0][1], "a second object begins here and replaces the one on line %d. Separate the "+
				"objects with ---", root.Line)
			continue
		}
		for _, keys := range repeated {
			l.warn(keys[1], "the duplicate key %q replaces the one on line %d. Merge the two", keys[1].Value, keys[0].Line)
		}
	}
}

// repeatedKeys returns the duplicate keys of a YAML mapping. Each pair holds the earlier key, followed by the later
// one.
func repeatedKeys(node *yaml.Node) [][2]*yaml.Node {
	if node.Kind != yaml.MappingNode {
		return nil
	}
	var out [][2]*yaml.Node
	seen := map[string]*yaml.Node{}
	for pair := range slices.Chunk(node.Content, 2) {
		key := pair[0]
		if earlier := seen[key.Value]; earlier != nil && key.Kind == yaml.ScalarNode && !isMerge(key) {
			out = append(out, [2]*yaml.Node{earlier, key})
		}
		seen[key.Value] = key
	}
	return out
}

// checkObject collects the warnings for one object, or for each item if the object is a List.
func (l *linter) checkObject(object *yaml.Node) {
	if items := lookUp(object, "items"); items.Kind == yaml.SequenceNode {
		for _, item := range items.Content {
			l.checkObject(item)
		}
		return
	}
	apiVersion := lookUp(object, "apiVersion")
	kind := schema.FromAPIVersionAndKind(apiVersion.Value, lookUp(object, "kind").Value)
	name := lookUp(object, "metadata", "name").Value
	subject := kind.Kind + " " + name
	l.checkUnique(object, identity{kind.GroupKind(), cmp.Or(lookUp(object, "metadata", "namespace").Value, l.namespace), name})
	if kindSchema := admission.Schema(kind); kindSchema != nil {
		l.checkValue(subject+": ", object, kindSchema)
	} else if meant := meantVersion(object, kind); meant != "" {
		l.warn(apiVersion, "%s is skipped because its apiVersion is %q. Change it to %s", subject, apiVersion.Value, meant)
	}
}

func (l *linter) checkUnique(object *yaml.Node, id identity) {
	if id.Group == tend.Domain {
		id.namespace = ""
	}
	// An object that uses generateName cannot be a duplicate.
	if id.name == "" {
		return
	}
	if first, isRepeated := l.places[id]; isRepeated {
		l.warn(object, "%s %s replaces the object with the same name at %s. Remove or rename one of them",
			id.Kind, id.name, first)
		return
	}
	l.places[id] = l.place(object)
}

// ourWords matches an apiVersion that is probably a misspelling of one of the operator's API groups.
var ourWords = regexp.MustCompile(`(?i)terdut|ryuvia|steward|tendtech`)

// meantVersion detects an object that is meant for the operator but has the wrong apiVersion. It returns the correct
// apiVersion, or "" if the object probably belongs to another project.
//
// A matching kind is not enough, because other projects also define kinds named Application and App. In addition, the
// apiVersion must resemble one of the operator's, or the spec must contain all fields that the operator's kind
// requires.
func meantVersion(object *yaml.Node, kind schema.GroupVersionKind) string {
	// Validation already rejects an unknown kind or version in one of the operator's API groups.
	if resource.IsOurGroup(kind.Group) {
		return ""
	}
	for _, k := range resource.Kinds {
		kindSchema := admission.Schema(k.GroupVersion().WithKind(kind.Kind))
		if kindSchema == nil {
			continue
		}
		spec := kindSchema.Properties["spec"]
		isMissing := func(field string) bool { return lookUp(object, "spec", field).IsZero() }
		if ourWords.MatchString(lookUp(object, "apiVersion").Value) || !slices.ContainsFunc(required(&spec), isMissing) {
			return k.GroupVersion().String()
		}
	}
	return ""
}

func required(s *structural.Structural) []string {
	if s.ValueValidation == nil {
		return nil
	}
	return s.ValueValidation.Required
}

// checkValue walks a YAML value along its schema, and warns about empty objects and relative file paths. path is the
// prefix for field names in warnings, including the trailing separator.
func (l *linter) checkValue(path string, value *yaml.Node, s *structural.Structural) {
	for _, e := range entries(value) {
		property, known := s.Properties[e.key.Value]
		if !known || e.key.Value == "status" {
			continue
		}
		field := path + e.key.Value
		switch {
		case isNull(e.value):
			l.checkNull(field, e.key, &property)
		case e.key.Value == "files":
			l.checkPaths(field, e.value)
		case e.value.Kind == yaml.SequenceNode && property.Items != nil:
			for i, item := range e.value.Content {
				l.checkValue(fmt.Sprintf("%s[%d].", field, i), item, property.Items)
			}
		default:
			l.checkValue(field+".", e.value, &property)
		}
	}
}

// checkNull warns about an object field that has a key but no value, such as a bare "database:". The API server drops
// the null value, whereas {} would create the object with its defaults.
func (l *linter) checkNull(field string, key *yaml.Node, s *structural.Structural) {
	// For these fields, null has the same effect as {}.
	if len(s.Properties) == 0 || s.Default.Object != nil || key.Value == "resources" {
		return
	}
	fix := fmt.Sprintf("write `%s: {}`", key.Value)
	if fields := required(s); len(fields) > 0 {
		fix = "set " + strings.Join(fields, " and ")
	}
	l.warn(key, "%s has no value, so it is treated as not set. Either %s, or remove the line", field, fix)
}

// checkPaths warns about keys of a `files` map that are not absolute paths. Kubernetes does not reject them.
func (l *linter) checkPaths(field string, files *yaml.Node) {
	for _, e := range entries(files) {
		if !strings.HasPrefix(e.key.Value, "/") {
			l.warn(e.key, "%s: %s is not an absolute path in the container. Use a path such as /app/config.ini",
				field, e.key.Value)
		}
	}
}
