package world

import (
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// defaults is a CRD schema reduced to the fields that have a default value or contain a field with one. A nil pointer
// stands for a schema without defaults.
type defaults struct {
	value      any
	properties map[string]*defaults
	items      *defaults
}

func defaultsOf(s *apiextensionsv1.JSONSchemaProps) *defaults {
	d := &defaults{properties: map[string]*defaults{}}
	if s.Default != nil {
		must(utiljson.Unmarshal(s.Default.Raw, &d.value))
	}
	for name, property := range s.Properties {
		if below := defaultsOf(&property); below != nil {
			d.properties[name] = below
		}
	}
	if s.Items != nil {
		d.items = defaultsOf(s.Items.Schema)
	}
	if d.value == nil && len(d.properties) == 0 && d.items == nil {
		return nil
	}
	return d
}

// set fills in the default for each field that is missing from value. If no default is missing, it does not modify
// value.
func (d *defaults) set(value any) {
	if d == nil {
		return
	}
	switch value := value.(type) {
	case map[string]any:
		for name, property := range d.properties {
			if value[name] == nil && property.value != nil {
				value[name] = runtime.DeepCopyJSONValue(property.value)
			}
			property.set(value[name])
		}
	case []any:
		for _, item := range value {
			d.items.set(item)
		}
	}
}
