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

// answer is the server's response to an API operation, or a value nested in the body of that response.
type answer struct {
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
func (a answer) asRequest(request any) answer {
	// The request is a type from package terdutapi, so encoding it cannot fail.
	body, _ := json.Marshal(request)
	value, _ := parse(body)
	return answer{operation: a.operation, schema: a.request, value: value}
}

func (a answer) ok() bool { return a.err == nil }

// String describes a failed request.
func (a answer) String() string {
	if errors.Is(a.err, terdutapi.ErrNoAnswer) {
		return a.err.Error()
	}
	return fmt.Sprintf("%s %s: %v", a.method, a.path, a.err)
}

// field returns a property of a JSON object, looked up by its Go field name. The Go name stays the same even if the
// JSON name is corrected in the OpenAPI document.
func (a answer) field(goName string) answer { return a.property(a.schema.item().propertyOf(goName)) }

// property returns a property of a JSON object, looked up by its JSON name. If the property is missing, the value of
// the result is nil.
func (a answer) property(name string) answer {
	object, _ := a.value.(map[string]any)
	parent := a.schema.item()
	a.value = object[name]
	a.schema = schemaOf(parent.properties()[name])
	a.location = strings.TrimPrefix(a.location+"."+name, ".")
	a.element = parent.name + "." + name
	return a
}

// names returns the sorted property names of a JSON object.
func (a answer) names() []string {
	object, _ := a.value.(map[string]any)
	return slices.Sorted(maps.Keys(object))
}

// unknown returns the names of the properties of a JSON object that are not declared in its schema.
func (a answer) unknown() []string {
	return slices.DeleteFunc(a.names(), func(name string) bool { return a.schema.properties()[name] != nil })
}

// text returns the value of a string property. It returns "" if the property is missing or not a string.
func (a answer) text(goName string) string {
	text, _ := a.field(goName).value.(string)
	return text
}

// number returns the value of an integer property. It returns 0 if the property is missing or not an integer.
func (a answer) number(goName string) int64 {
	n, err := strconv.ParseInt(fmt.Sprint(a.field(goName).value), 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// isList reports whether the value is a JSON array. JSON null also counts, because a server may encode an empty list as
// null.
func (a answer) isList() bool {
	_, is := a.value.([]any)
	return is || (a.isJSON && a.value == nil)
}

func (a answer) items() (items []answer) {
	list, _ := a.value.([]any)
	a.schema = a.schema.item()
	for _, value := range list {
		a.value = value
		items = append(items, a)
	}
	return items
}

func (a answer) byID(id int64) (answer, bool) {
	for _, item := range a.items() {
		if item.number("ID") == id {
			return item, true
		}
	}
	return a, false
}
