package world

import (
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
)

// defaults is the part of a schema that leads to defaults. It is nil where there are none.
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

// set sets the defaults for what a value lacks. It does not write to a value that has them.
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
