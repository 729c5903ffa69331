// Command classschema generates the JSON schema of the modules.tend.class chart value from the AppClass CRD. The schema
// lets Helm reject an invalid class before it installs anything.
//
//	classschema DEFINITION VALUES_SCHEMA
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// schema is the subset of JSON Schema that is needed to describe the spec of an AppClass.
type schema struct {
	Comment              string                 `json:"$comment,omitempty"`
	Type                 []string               `json:"type"`
	Enum                 []apiextensionsv1.JSON `json:"enum,omitempty"`
	Pattern              string                 `json:"pattern,omitempty"`
	Minimum              *float64               `json:"minimum,omitempty"`
	Maximum              *float64               `json:"maximum,omitempty"`
	MinLength            *int64                 `json:"minLength,omitempty"`
	MaxLength            *int64                 `json:"maxLength,omitempty"`
	MinItems             *int64                 `json:"minItems,omitempty"`
	MaxItems             *int64                 `json:"maxItems,omitempty"`
	Items                *schema                `json:"items,omitempty"`
	Required             []string               `json:"required,omitempty"`
	AdditionalProperties *bool                  `json:"additionalProperties,omitempty"`
	Properties           map[string]*schema     `json:"properties,omitempty"`
}

const quantityPattern = `^[+]?[0-9.]+([KMGTPE]i|[numkMGTPE]|[eE][-+]?[0-9]+)?$`

// requiresFields matches a CEL rule that only requires fields to be present, such as has(self.a) && has(self.b).
var requiresFields = regexp.MustCompile(`^(has\(self\.\w+\)( && |$))+$`)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: classschema DEFINITION VALUES_SCHEMA")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "classschema:", err)
		os.Exit(1)
	}
}

func run(crdFile, schemaFile string) error {
	content, err := os.ReadFile(crdFile)
	if err != nil {
		return err
	}
	var crd apiextensionsv1.CustomResourceDefinition
	if err = yaml.Unmarshal(content, &crd); err != nil {
		return fmt.Errorf("%s: %w", crdFile, err)
	}
	spec := crd.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	// The CRD requires at least one policy. The chart value does not, because the chart generates the policies if they
	// are missing or empty.
	spec.Required = slices.DeleteFunc(spec.Required, func(name string) bool { return name == "policies" })
	class := convert(spec, false)
	class.Properties["policies"].MinItems = nil
	class.Comment = "Generated from the AppClass definition by make generate. Do not edit."
	return replaceClass(schemaFile, class)
}

// convert translates an OpenAPI schema to JSON Schema. An optional field also accepts null, because the API server
// treats a null field as omitted.
func convert(in apiextensionsv1.JSONSchemaProps, optional bool) *schema {
	out := &schema{
		Type: []string{in.Type}, Enum: in.Enum, Pattern: in.Pattern, Required: in.Required, Minimum: in.Minimum, Maximum: in.Maximum,
		MinLength: in.MinLength, MaxLength: in.MaxLength, MinItems: in.MinItems, MaxItems: in.MaxItems, Properties: map[string]*schema{},
	}
	if in.XIntOrString {
		out.Type = []string{"integer", "string"}
	}
	if optional {
		out.Type = append(out.Type, "null")
		if out.Enum != nil {
			out.Enum = append(out.Enum, apiextensionsv1.JSON{Raw: []byte("null")})
		}
	}
	for _, validation := range in.XValidations {
		out.addRule(validation.Rule)
	}
	if in.Items != nil {
		out.Items = convert(*in.Items.Schema, false)
	}
	for name, property := range in.Properties {
		out.Properties[name] = convert(property, !slices.Contains(out.Required, name))
		out.AdditionalProperties = new(bool)
	}
	return out
}

// addRule adds the JSON Schema equivalent of a CEL rule to the schema. Only rules that require fields or check the
// syntax of a quantity are translated. All other rules are enforced only by the API server.
func (s *schema) addRule(rule string) {
	switch {
	case requiresFields.MatchString(rule):
		s.Required = append(s.Required, strings.Fields(strings.NewReplacer("has(self.", "", ")", "", "&&", "").Replace(rule))...)
	case strings.Contains(rule, "isQuantity(") && slices.Contains(s.Type, "string"):
		s.Pattern = quantityPattern
	}
}

// replaceClass replaces the definitions.class entry in a JSON schema file. It preserves the order of all other keys.
func replaceClass(file string, class *schema) error {
	value, err := json.Marshal(class)
	if err != nil {
		return err
	}
	patch, err := jsonpatch.DecodePatch(fmt.Appendf(nil, `[{"op": "replace", "path": "/definitions/class", "value": %s}]`, value))
	if err != nil {
		return err
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	if content, err = patch.ApplyIndentWithOptions(content, "  ", &jsonpatch.ApplyOptions{EscapeHTML: false}); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return os.WriteFile(file, append(bytes.TrimSpace(content), '\n'), 0o644)
}
