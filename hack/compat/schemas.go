package main

import (
	"encoding/json"
	"fmt"
	"math"
	"path"
	"path/filepath"
	"reflect"
	"slices"
)

// schema contains the parts of a JSON schema that are compared between versions. Patterns and CEL rules are not
// compared. Instead, the tests in test/integration/cel check that they accept a set of known values.
type schema struct {
	Ref                         string `json:"$ref"`
	Definitions, Properties     map[string]*schema
	Items, AdditionalProperties *schema
	Type                        typeNames
	Default                     any
	Enum                        []any
	Required                    []string
	PreserveUnknownFields       bool `json:"x-kubernetes-preserve-unknown-fields"`

	Minimum, MinLength, MinItems, MinProperties *float64
	Maximum, MaxLength, MaxItems, MaxProperties *float64
}

// UnmarshalJSON decodes a JSON schema. The boolean schemas true and false are both decoded as an empty schema.
func (s *schema) UnmarshalJSON(data []byte) error {
	type plain schema
	if data[0] != '{' {
		return nil
	}
	return json.Unmarshal(data, (*plain)(s))
}

// typeNames is the "type" keyword of a JSON schema, which may be either a single type name or a list of names.
type typeNames []string

// UnmarshalJSON decodes a list of type names, or a single name as a list with one entry.
func (t *typeNames) UnmarshalJSON(data []byte) error {
	if data[0] != '[' {
		data = fmt.Appendf(nil, "[%s]", data)
	}
	return json.Unmarshal(data, (*[]string)(t))
}

func definitionChanges(old, current string) ([]string, error) {
	return schemaChanges(old, current, definitionSchemas)
}

func valueChanges(old, current string) ([]string, error) {
	return schemaChanges(old, current, valueSchemas)
}

// schemaChanges returns the incompatible changes to the schemas that a function reads from each source tree.
func schemaChanges(old, current string, schemas func(root string) (map[string]*schema, error)) ([]string, error) {
	before, err := schemas(old)
	if err != nil {
		return nil, err
	}
	after, err := schemas(current)
	if err != nil {
		return nil, err
	}
	var changes []string
	for name := range before {
		c := comparison{oldRoot: before[name], currentRoot: after[name]}
		c.compare(name, before[name], after[name])
		changes = append(changes, c.changes...)
	}
	return changes, nil
}

// valueSchemas reads the schema of the chart values in a source tree.
func valueSchemas(root string) (map[string]*schema, error) {
	values := &schema{}
	err := readYAML(filepath.Join(root, "charts/terdut-operator/values.schema.json"), values)
	return map[string]*schema{"values": values}, err
}

// definitionSchemas reads the schema of each served version of each CRD in a source tree.
func definitionSchemas(root string) (map[string]*schema, error) {
	all := map[string]*schema{}
	files, err := filepath.Glob(filepath.Join(root, "config/crd/*_*.yaml"))
	if err != nil || len(files) == 0 {
		return nil, fmt.Errorf("%s has no definitions in config/crd", root)
	}
	for _, file := range files {
		var crd struct {
			Metadata struct{ Name string }
			Spec     struct {
				Versions []struct {
					Name   string
					Served bool
					Schema struct{ OpenAPIV3Schema *schema }
				}
			}
		}
		if err = readYAML(file, &crd); err != nil {
			return nil, err
		}
		for _, v := range crd.Spec.Versions {
			if v.Served {
				all[crd.Metadata.Name+"/"+v.Name] = v.Schema.OpenAPIV3Schema
			}
		}
	}
	return all, nil
}

// comparison collects the incompatible changes between two schemas.
type comparison struct {
	oldRoot, currentRoot *schema
	changes              []string
}

func (c *comparison) report(field, format string, args ...any) {
	c.changes = append(c.changes, field+": "+fmt.Sprintf(format, args...))
}

// resolve follows $ref references to the definitions of the root schema, and returns the schema that they point to.
func resolve(root, s *schema) *schema {
	for s != nil && s.Ref != "" {
		s = root.Definitions[path.Base(s.Ref)]
	}
	return s
}

// compare records the incompatible changes to a field and to all fields nested in it.
func (c *comparison) compare(field string, old, current *schema) {
	old, current = resolve(c.oldRoot, old), resolve(c.currentRoot, current)
	switch {
	case old == nil:
		return
	case current == nil:
		c.report(field, "removed")
		return
	// The current schema accepts and preserves any value, so it is compatible with every old schema.
	case reflect.DeepEqual(current, &schema{PreserveUnknownFields: true}):
		return
	}
	c.compareValues(field, old, current)
	c.compareBounds(field, old, current)
	for name, property := range old.Properties {
		c.compare(field+"."+name, property, current.Properties[name])
	}
	c.compare(field+"[]", old.Items, current.Items)
	c.compare(field+".*", old.AdditionalProperties, current.AdditionalProperties)
}

func (c *comparison) compareValues(field string, old, current *schema) {
	if narrowed(old.Type, current.Type) {
		c.report(field, "type changed from %v to %v", old.Type, current.Type)
	}
	if narrowed(old.Enum, current.Enum) {
		c.report(field, "enum changed from %v to %v", old.Enum, current.Enum)
	}
	if !reflect.DeepEqual(old.Default, current.Default) {
		c.report(field, "default changed from %v to %v", old.Default, current.Default)
	}
	if old.PreserveUnknownFields && !current.PreserveUnknownFields {
		c.report(field, "unknown fields are pruned")
	}
	for _, name := range current.Required {
		if !slices.Contains(old.Required, name) {
			c.report(field+"."+name, "now required")
		}
	}
}

// narrowed reports whether the current list of allowed values rejects a value that the old list allowed. An empty list
// allows all values.
func narrowed[T comparable](old, current []T) bool {
	return len(current) > 0 && (len(old) == 0 || slices.ContainsFunc(old, func(v T) bool { return !slices.Contains(current, v) }))
}

func (c *comparison) compareBounds(field string, old, current *schema) {
	// bound reports a limit that has become stricter. The sign parameter is 1 for an upper limit and -1 for a lower
	// limit. A new limit that only enforces the int32 range is not reported, because the Go types could never decode
	// values outside that range.
	bound := func(name string, sign float64, before, after *float64) {
		limit := float64(math.MaxInt32)
		if before != nil {
			limit = sign * *before
		}
		if after != nil && *after*sign < limit {
			c.report(field, "%s tightened to %v", name, *after)
		}
	}
	bound("maximum", 1, old.Maximum, current.Maximum)
	bound("maxLength", 1, old.MaxLength, current.MaxLength)
	bound("maxItems", 1, old.MaxItems, current.MaxItems)
	bound("maxProperties", 1, old.MaxProperties, current.MaxProperties)
	bound("minimum", -1, old.Minimum, current.Minimum)
	bound("minLength", -1, old.MinLength, current.MinLength)
	bound("minItems", -1, old.MinItems, current.MinItems)
	bound("minProperties", -1, old.MinProperties, current.MinProperties)
}
