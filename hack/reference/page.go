package main

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

type props = apiextensionsv1.JSONSchemaProps

// section is an object in a CRD's schema whose fields are documented in their own table.
type section struct {
	path   string
	schema props
	goType reflect.Type
}

// writer builds the reference page for one CRD. Its list of sections grows while the page is written, because a table
// row for a nested object may add a section for that object.
type writer struct {
	strings.Builder
	sections []section
}

func (w *writer) printf(format string, args ...any) { fmt.Fprintf(&w.Builder, format, args...) }

// page returns the Markdown reference page for a CRD. The goType parameter is the Go type of the custom resource. It is
// used to recognize fields with a standard Kubernetes type, which the page does not expand.
func page(crd *apiextensionsv1.CustomResourceDefinitionSpec, goType reflect.Type) string {
	version := &crd.Versions[0]
	root := version.Schema.OpenAPIV3Schema
	scope := "namespaced"
	if crd.Scope == apiextensionsv1.ClusterScoped {
		scope = "cluster-scoped"
	}
	w := &writer{}
	w.printf("# %s\n\n", crd.Names.Kind)
	w.printf("`%s/%s`, short name %s, %s.\n", crd.Group, version.Name, codes(crd.Names.ShortNames), scope)
	for paragraph := range strings.SplitSeq(root.Description, "\n\n") {
		w.printf("\n%s\n", text(paragraph))
	}
	w.rules(root.XValidations)
	for _, name := range []string{"spec", "status"} {
		if schema, ok := root.Properties[name]; ok {
			w.section(section{path: name, schema: schema, goType: fieldType(goType, name)})
		}
	}
	return w.String()
}

// section writes the table for an object, followed by the tables for the objects nested in it.
func (w *writer) section(s section) {
	level := "##"
	if strings.Count(s.path, ".") > 1 {
		level = "###"
	}
	w.printf("\n%s %s\n\n| Field | Type | Description |\n|---|---|---|\n", level, s.path)
	known := len(w.sections)
	for _, name := range fieldNames(&s.schema) {
		field := section{path: s.path + "." + name, schema: s.schema.Properties[name], goType: fieldType(s.goType, name)}
		kind := w.typeOf(field)
		if slices.Contains(s.schema.Required, name) {
			kind += ", **required**"
		}
		w.printf("| `%s` | %s | %s |\n", name, kind, describe(&field.schema))
	}
	w.rules(s.schema.XValidations)
	for _, below := range w.sections[known:] {
		w.section(below)
	}
}

// fieldNames returns the field names of an object in alphabetical order, except that "workload" comes first. An object
// that appears under several fields is documented only where it first occurs, and readers expect to find ports and
// health checks under the workload.
func fieldNames(schema *props) []string {
	names := slices.Sorted(maps.Keys(schema.Properties))
	if i := slices.Index(names, "workload"); i > 0 {
		return slices.Concat(names[i:i+1], names[:i], names[i+1:])
	}
	return names
}

func (w *writer) rules(rules apiextensionsv1.ValidationRules) {
	if len(rules) > 0 {
		w.WriteString("\nThe API server rejects an invalid manifest with one of these messages:\n\n")
	}
	for _, rule := range rules {
		w.printf("- %s\n", text(rule.Message))
	}
}

// typeOf returns the text for the Type column of a field. For a nested object that is not a standard Kubernetes type,
// it returns a link to the object's section, and adds that section if necessary. Objects with identical fields and
// validation rules share one section.
func (w *writer) typeOf(field section) string {
	switch schema := field.schema; {
	case schema.Items != nil:
		field.schema = *schema.Items.Schema
		return "list of " + w.typeOf(field)
	case schema.AdditionalProperties != nil && schema.AdditionalProperties.Schema != nil:
		field.schema = *schema.AdditionalProperties.Schema
		return "map of " + w.typeOf(field)
	case schema.XIntOrString:
		return "integer or string"
	case schema.Format == "date-time":
		return "time"
	case schema.Type == "":
		return "any"
	case len(schema.Properties) == 0:
		return schema.Type
	case field.goType != nil && strings.HasPrefix(field.goType.PkgPath(), "k8s.io/"):
		return fmt.Sprintf("Kubernetes `%s`", field.goType.Name())
	}
	i := slices.IndexFunc(w.sections, field.hasSameFields)
	if i < 0 {
		i = len(w.sections)
		w.sections = append(w.sections, field)
	}
	return fmt.Sprintf("[object](#%s)", strings.ToLower(strings.ReplaceAll(w.sections[i].path, ".", "")))
}

func (s section) hasSameFields(other section) bool {
	return reflect.DeepEqual(s.schema.Properties, other.schema.Properties) && slices.Equal(s.schema.Required, other.schema.Required) &&
		reflect.DeepEqual(s.schema.XValidations, other.schema.XValidations)
}

// fieldType returns the Go type of the struct field that has the given JSON name. For a pointer, slice or map, it
// returns the innermost element type. It returns nil if there is no such field.
func fieldType(parent reflect.Type, name string) reflect.Type {
	if parent == nil || parent.Kind() != reflect.Struct {
		return nil
	}
	for _, field := range reflect.VisibleFields(parent) {
		if tag, _, _ := strings.Cut(field.Tag.Get("json"), ","); tag != name {
			continue
		}
		t := field.Type
		for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
			t = t.Elem()
		}
		return t
	}
	return nil
}
