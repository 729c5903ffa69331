package servercheck

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// response is the server's response to an API operation, or a value nested in the body of that response.
type response struct {
	operation
	status int
	// err is nil if the request succeeded.
	err    error
	isJSON bool
	value  any

	// schema is the OpenAPI schema that value is expected to match.
	schema schema
	// location is the path of the value within the response body, such as levels.timeout. It is empty for the whole
	// body.
	location string
	// element identifies the corresponding property in the OpenAPI document, such as EscalationLevel.timeout. It is
	// empty for the whole body.
	element string
}

// parse decodes a body into untyped values, and reports whether it is valid JSON.
func parse(body []byte) (value any, isJSON bool) {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	err := decoder.Decode(&value)
	return value, err == nil
}

// asRequest wraps the request body of the same operation in this type, so that the fields of the request and the
// response can be read and compared in the same way.
func (r response) asRequest(request any) response {
	// The request is a type from package terdutapi, so encoding it cannot fail.
	body, _ := json.Marshal(request)
	value, _ := parse(body)
	return response{operation: r.operation, schema: r.request, value: value}
}

func (r response) ok() bool { return r.err == nil }

// String describes a failed request.
func (r response) String() string {
	if errors.Is(r.err, terdutapi.ErrNoAnswer) {
		return r.err.Error()
	}
	return fmt.Sprintf("%s %s: %v", r.method, r.path, r.err)
}

// field returns a property of a JSON object, looked up by its Go field name. The Go name stays the same even if the
// JSON name is corrected in the OpenAPI document.
func (r response) field(goName string) response {
	return r.property(r.schema.item().propertyOf(goName))
}

// property returns a property of a JSON object, looked up by its JSON name. If the property is missing, the value of
// the result is nil.
func (r response) property(name string) response {
	object, _ := r.value.(map[string]any)
	parent := r.schema.item()
	r.value = object[name]
	r.schema = schemaOf(parent.properties()[name])
	r.location = strings.TrimPrefix(r.location+"."+name, ".")
	r.element = parent.name + "." + name
	return r
}

// names returns the sorted property names of a JSON object.
func (r response) names() []string {
	object, _ := r.value.(map[string]any)
	return slices.Sorted(maps.Keys(object))
}

// unknown returns the names of the properties of a JSON object that are not declared in its schema.
func (r response) unknown() []string {
	return slices.DeleteFunc(r.names(), func(name string) bool { return r.schema.properties()[name] != nil })
}

// text returns the value of a string property. It returns "" if the property is missing or not a string.
func (r response) text(goName string) string {
	text, _ := r.field(goName).value.(string)
	return text
}

// number returns the value of an integer property. It returns 0 if the property is missing or not an integer.
func (r response) number(goName string) int64 {
	n, err := strconv.ParseInt(fmt.Sprint(r.field(goName).value), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// isList reports whether the value is a JSON array. JSON null also counts, because a server may encode an empty list as
// null.
func (r response) isList() bool {
	_, is := r.value.([]any)
	return is || (r.isJSON && r.value == nil)
}

func (r response) items() (items []response) {
	list, _ := r.value.([]any)
	r.schema = r.schema.item()
	for _, value := range list {
		r.value = value
		items = append(items, r)
	}
	return items
}

func (r response) byID(id int64) (response, bool) {
	for _, item := range r.items() {
		if item.number("ID") == id {
			return item, true
		}
	}
	return r, false
}
