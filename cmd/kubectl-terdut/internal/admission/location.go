package admission

import (
	"cmp"
	"strconv"
	"strings"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
)

// location is a place in a manifest, with its schema and the value that was written there.
type location struct {
	path   string
	schema *structural.Structural
	value  any
	parent *location
}

// find follows the path of an error as far as the schema goes. It returns that location, and the rest of the path.
func (l *location) find(path string) (*location, string) {
	path = strings.TrimPrefix(path, ".")
	fields, _ := l.value.(map[string]any)
	_, isKey := fields[path] // a key may have dots
	name := path
	if end := strings.IndexAny(path, ".["); end >= 0 && !isKey {
		name = path[:end]
	}
	_, isKnown := l.schema.Properties[name]
	switch {
	case path == "":
		return l, ""
	case isKnown:
		return l.field(name).find(path[len(name):])
	case l.schema.Items != nil && path[0] == '[':
		index, rest, _ := strings.Cut(path[1:], "]")
		return l.entry(index).find(rest)
	case isMap(l.schema):
		return &location{l.path + "." + path, l.schema.AdditionalProperties.Structural, fields[path], l}, ""
	}
	return l, path
}

// field returns the location of a field of a block.
func (l *location) field(name string) *location {
	fields, _ := l.value.(map[string]any)
	return &location{strings.TrimPrefix(l.path+"."+name, "."), new(l.schema.Properties[name]), fields[name], l}
}

// entry returns the location of an entry of a list.
func (l *location) entry(index string) *location {
	entry := &location{path: l.path + "[" + index + "]", schema: l.schema.Items, parent: l}
	entries, _ := l.value.([]any)
	if i, err := strconv.Atoi(index); err == nil && i >= 0 && i < len(entries) {
		entry.value = entries[i]
	}
	return entry
}

// hasSibling reports whether the block of a field has another field.
func (l *location) hasSibling(name string) bool {
	if l.parent == nil {
		return false
	}
	_, found := l.parent.schema.Properties[name]
	return found
}

// name returns the path for a message.
func (l *location) name() string { return cmp.Or(l.path, "the manifest") }

// limits returns the constraints of the value, which may be empty.
func (l *location) limits() *structural.ValueValidation {
	return cmp.Or(l.schema.ValueValidation, &structural.ValueValidation{})
}

// description returns the description in one line. An entry of a list may have only the list's.
func (l *location) description() string {
	if l.schema.Description == "" && l.parent != nil && l.parent.schema.Items != nil {
		return l.parent.description()
	}
	return strings.Join(strings.Fields(l.schema.Description), " ")
}

func isMap(s *structural.Structural) bool {
	return s.AdditionalProperties != nil && s.AdditionalProperties.Structural != nil
}
