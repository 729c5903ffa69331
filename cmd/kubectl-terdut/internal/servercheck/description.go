package servercheck

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/getkin/kin-openapi/openapi3"

	"git.ryuvia.com/niklas/terdut-operator/openapi"
)

// operation is an API operation that is declared in openapi/terdut.yaml.
type operation struct {
	id, method, path string
	// request is the schema of the request body, and success is the schema of the body of a successful response.
	request, success schema
}

func (o operation) route() string { return o.method + " " + o.path }

// loadOperations parses the embedded OpenAPI document once, and returns its operations keyed by operation ID.
var loadOperations = sync.OnceValues(func() (map[string]operation, error) {
	document, err := openapi3.NewLoader().LoadFromData(openapi.Document)
	if err != nil {
		return nil, fmt.Errorf("read the OpenAPI document: %w", err)
	}
	all := map[string]operation{}
	for template, item := range document.Paths.Map() {
		for method, described := range item.Operations() {
			op := operation{id: described.OperationID, method: method, path: template}
			if described.RequestBody != nil {
				op.request = schemaOfBody(described.RequestBody.Value.Content)
			}
			for status, declared := range described.Responses.Map() {
				if status != "default" {
					op.success = cmp.Or(op.success, schemaOfBody(declared.Value.Content))
				}
			}
			all[op.id] = op
		}
	}
	return all, nil
})

// schema is the OpenAPI schema of a JSON value. The zero value means that there is no schema.
type schema struct {
	*openapi3.Schema
	// name is the name of the schema in the components section of the OpenAPI document. It is empty for an inline
	// schema.
	name string
}

func schemaOfBody(content openapi3.Content) schema {
	if media := content["application/json"]; media != nil {
		return schemaOf(media.Schema)
	}
	return schema{}
}

func schemaOf(ref *openapi3.SchemaRef) schema {
	if ref == nil {
		return schema{}
	}
	// An allOf with a single entry only wraps a reference in order to give it an x-go-name.
	if len(ref.Value.AllOf) == 1 {
		return schemaOf(ref.Value.AllOf[0])
	}
	_, name := path.Split(ref.Ref)
	return schema{ref.Value, name}
}

func (s schema) properties() openapi3.Schemas {
	if s.Schema == nil {
		return nil
	}
	return s.Properties
}

// item returns the schema of the items if s is an array schema. Otherwise it returns s.
func (s schema) item() schema {
	if s.Schema == nil || s.Items == nil {
		return s
	}
	return schemaOf(s.Items)
}

// goName returns the x-go-name extension of a property, or the property's JSON name if the extension is not set.
func (s schema) goName(property string) string {
	pinned, _ := s.Properties[property].Value.Extensions["x-go-name"].(string)
	return cmp.Or(pinned, property)
}

// propertyOf returns the JSON name of the property that has the given Go name. If there is no such property, it returns
// goName.
func (s schema) propertyOf(goName string) string {
	for property := range s.properties() {
		if strings.EqualFold(s.goName(property), goName) {
			return property
		}
	}
	return goName
}

// objects returns the name of an object schema, followed by the names of all object schemas that are nested in it.
func (s schema) objects() []string {
	if len(s.properties()) == 0 {
		return nil
	}
	names := []string{s.name}
	for _, property := range slices.Sorted(maps.Keys(s.Properties)) {
		names = append(names, schemaOf(s.Properties[property]).item().objects()...)
	}
	return names
}
