package admission

import (
	"cmp"
	"strconv"
	"strings"

	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
)

// location is a position in a manifest, together with the schema for that position and the value that the user wrote
// there.
type location struct {
	path   string
	schema *structural.Structural
	value  any
	parent *location
}

// find follows the field path of a validation error for as long as the schema declares its elements. It returns the
// last location that it reached, and the remainder of the path.
func (l *location) find(path string) (*location, string) {
	path = strings.TrimPrefix(path, ".")
	fields, _ := l.value.(map[string]any)
	// The whole remaining path may be a single key, because keys can contain dots.
	_, isKey := fields[path]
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

// field returns the location of the named field of this object.
func (l *location) field(name string) *location {
	fields, _ := l.value.(map[string]any)
	return &location{strings.TrimPrefix(l.path+"."+name, "."), new(l.schema.Properties[name]), fields[name], l}
}

// entry returns the location of the entry of this list at the given index.
func (l *location) entry(index string) *location {
	entry := &location{path: l.path + "[" + index + "]", schema: l.schema.Items, parent: l}
	entries, _ := l.value.([]any)
	if i, err := strconv.Atoi(index); err == nil && i >= 0 && i < len(entries) {
		entry.value = entries[i]
	}
	return entry
}

// hasSibling reports whether the schema of the enclosing object declares a field with the given name.
func (l *location) hasSibling(name string) bool {
	if l.parent == nil {
		return false
	}
	_, found := l.parent.schema.Properties[name]
	return found
}

// name returns the field path for use in a message, or "the manifest" for the top level.
func (l *location) name() string { return cmp.Or(l.path, "the manifest") }

// limits returns the schema's constraints on the value. It never returns nil.
func (l *location) limits() *structural.ValueValidation {
	return cmp.Or(l.schema.ValueValidation, &structural.ValueValidation{})
}

// description returns the field's description on a single line. A list entry without its own description uses the
// description of the list.
func (l *location) description() string {
	if l.schema.Description == "" && l.parent != nil && l.parent.schema.Items != nil {
		return l.parent.description()
	}
	return strings.Join(strings.Fields(l.schema.Description), " ")
}

func isMap(s *structural.Structural) bool {
	return s.AdditionalProperties != nil && s.AdditionalProperties.Structural != nil
}
