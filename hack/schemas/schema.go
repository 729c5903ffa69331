package main

import (
	"cmp"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
)

// schema is the subset of JSON Schema that is needed to describe the operator's CRDs. DoNotSuggest and
// PatternErrorMessage are extensions that editors support and other validators ignore.
type schema struct {
	Dialect             string                 `json:"$schema,omitempty"`
	Comment             string                 `json:"$comment,omitempty"`
	Title               string                 `json:"title,omitempty"`
	Description         string                 `json:"description,omitempty"`
	DoNotSuggest        bool                   `json:"doNotSuggest,omitempty"`
	Type                string                 `json:"type,omitempty"`
	AnyOf               []schema               `json:"anyOf,omitempty"`
	Const               string                 `json:"const,omitempty"`
	Enum                []apiextensionsv1.JSON `json:"enum,omitempty"`
	Default             *apiextensionsv1.JSON  `json:"default,omitempty"`
	Pattern             string                 `json:"pattern,omitempty"`
	PatternErrorMessage string                 `json:"patternErrorMessage,omitempty"`
	Minimum             *float64               `json:"minimum,omitempty"`
	Maximum             *float64               `json:"maximum,omitempty"`
	MinLength           *int64                 `json:"minLength,omitempty"`
	MaxLength           *int64                 `json:"maxLength,omitempty"`
	MinItems            *int64                 `json:"minItems,omitempty"`
	MaxItems            *int64                 `json:"maxItems,omitempty"`
	MinProperties       *int64                 `json:"minProperties,omitempty"`
	MaxProperties       *int64                 `json:"maxProperties,omitempty"`
	Items               *schema                `json:"items,omitempty"`
	Required            []string               `json:"required,omitempty"`
	// AdditionalProperties is false for an object that rejects unknown fields. For a map, it is the schema of the map's
	// values.
	AdditionalProperties any                `json:"additionalProperties,omitempty"`
	Properties           map[string]*schema `json:"properties,omitempty"`
}

// manifestSchema returns the JSON schema for a complete manifest of the CRD's kind. Fields that the API server adds,
// such as the status, are allowed, but are marked so that editors do not suggest them.
func manifestSchema(crd *apiextensionsv1.CustomResourceDefinitionSpec) *schema {
	version := crd.Versions[0]
	root := convert(version.Schema.OpenAPIV3Schema, "")
	root.Dialect = "http://json-schema.org/draft-07/schema#"
	root.Comment = "Generated from api/ by make generate. Do not edit."
	root.Title = crd.Names.Kind
	root.Required = append([]string{"apiVersion", "kind", "metadata"}, root.Required...)
	root.Properties["apiVersion"] = &schema{Type: "string", Const: crd.Group + "/" + version.Name}
	root.Properties["kind"] = &schema{Type: "string", Const: crd.Names.Kind}
	root.Properties["metadata"] = metadataSchema(crd.Scope)
	root.Properties["status"] = &schema{DoNotSuggest: true}
	return root
}

// metadataSchema returns the JSON schema for ObjectMeta, whose fields are not described in a CRD.
func metadataSchema(scope apiextensionsv1.ResourceScope) *schema {
	text := &schema{Type: "string"}
	fields := map[string]*schema{
		"name":        {Type: "string", Description: "name of the resource."},
		"namespace":   {Type: "string", Description: "namespace of the resource.", DoNotSuggest: scope == apiextensionsv1.ClusterScoped},
		"labels":      {Type: "object", Description: "labels of the resource.", AdditionalProperties: text},
		"annotations": {Type: "object", Description: "annotations of the resource.", AdditionalProperties: text},
	}
	for _, name := range []string{
		"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "finalizers", "generateName", "generation",
		"managedFields", "ownerReferences", "resourceVersion", "selfLink", "uid",
	} {
		fields[name] = &schema{DoNotSuggest: true}
	}
	return &schema{Type: "object", Properties: fields, AdditionalProperties: false}
}

// convert translates an OpenAPI schema to JSON Schema, and omits its CEL rules. The outer parameter is the description
// of the enclosing list or map. It is used in the error message for a pattern mismatch if the value has no description
// of its own.
func convert(in *apiextensionsv1.JSONSchemaProps, outer string) *schema {
	out := &schema{
		Description: unwrap(in.Description), Type: in.Type, Enum: in.Enum, Default: in.Default, Pattern: in.Pattern,
		Minimum: in.Minimum, Maximum: in.Maximum, MinLength: in.MinLength, MaxLength: in.MaxLength,
		MinItems: in.MinItems, MaxItems: in.MaxItems, MinProperties: in.MinProperties, MaxProperties: in.MaxProperties,
	}
	if in.XIntOrString {
		out.AnyOf = []schema{{Type: "integer"}, {Type: "string"}}
	}
	switch {
	case in.XIntOrString && in.Pattern != "":
		out.PatternErrorMessage = "Expected a quantity, such as 500m, 2 or 512Mi."
	case in.Pattern != "":
		out.PatternErrorMessage = "Not in the expected form: " + cmp.Or(out.Description, outer)
	}
	if in.Items != nil {
		out.Items = convert(in.Items.Schema, out.Description)
	}
	if in.AdditionalProperties != nil && in.AdditionalProperties.Schema != nil {
		out.AdditionalProperties = convert(in.AdditionalProperties.Schema, out.Description)
	}
	if len(in.Properties) > 0 && in.XPreserveUnknownFields == nil {
		out.AdditionalProperties = false
	}
	out.Properties = map[string]*schema{}
	for name, property := range in.Properties {
		out.Properties[name] = convert(&property, "")
	}
	for _, name := range in.Required {
		// A field with a default may be omitted, because the API server applies defaults before it validates.
		if in.Properties[name].Default == nil {
			out.Required = append(out.Required, name)
		}
	}
	return out
}

// unwrap joins the lines of each paragraph, because editors wrap text themselves.
func unwrap(description string) string {
	paragraphs := strings.Split(description, "\n\n")
	for i, paragraph := range paragraphs {
		paragraphs[i] = strings.Join(strings.Fields(paragraph), " ")
	}
	return strings.Join(paragraphs, "\n\n")
}
