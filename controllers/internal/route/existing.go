package route

import (
	"reflect"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
)

// PathsOf returns the paths of a typed Ingress or an unstructured HTTPRoute. It only recognizes the forms that the
// operator generates: HTTPRoute rules with exactly one match and one backend, and the Service backends in the first
// rule of an Ingress.
func PathsOf(object runtime.Object) (paths []Path) {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		for _, r := range specOf(o).Rules {
			if len(r.Matches) == 1 && len(r.BackendRefs) == 1 {
				paths = append(paths, Path{Prefix: r.Matches[0].Path.Value, Service: r.BackendRefs[0].Name, Port: r.BackendRefs[0].Port})
			}
		}
	case *networkingv1.Ingress:
		if len(o.Spec.Rules) == 0 || o.Spec.Rules[0].HTTP == nil {
			return nil
		}
		for _, p := range o.Spec.Rules[0].HTTP.Paths {
			if service := p.Backend.Service; service != nil {
				paths = append(paths, Path{Prefix: p.Path, Service: service.Name, Port: service.Port.Number})
			}
		}
	}
	return slices.DeleteFunc(paths, func(p Path) bool { return !strings.HasPrefix(p.Prefix, "/") })
}

// specOf decodes the spec of an unstructured HTTPRoute. It returns an empty spec if decoding fails.
func specOf(httpRoute *unstructured.Unstructured) spec {
	var existing spec
	content, _ := httpRoute.Object["spec"].(map[string]any)
	if runtime.DefaultUnstructuredConverter.FromUnstructured(content, &existing) != nil {
		return spec{}
	}
	return existing
}

// FiltersOf returns the ExtensionRef filters that are present in every rule of an HTTPRoute.
func FiltersOf(httpRoute *unstructured.Unstructured) (filters []Filter) {
	rules := specOf(httpRoute).Rules
	if len(rules) == 0 {
		return nil
	}
	for _, f := range rules[0].Filters {
		lacksFilter := func(r rule) bool { return !slices.Contains(r.Filters, f) }
		if f == extension(f.ExtensionRef) && !slices.ContainsFunc(rules, lacksFilter) {
			filters = append(filters, f.ExtensionRef)
		}
	}
	return filters
}

// AddFilters appends the given filters to each rule of an HTTPRoute that does not have them yet. It preserves all other
// fields, including those that the operator does not manage.
func AddFilters(httpRoute *unstructured.Unstructured, filters []Filter) error {
	rules, _, err := unstructured.NestedSlice(httpRoute.Object, "spec", "rules")
	if err != nil || len(rules) == 0 {
		return err
	}
	for _, f := range filters {
		wanted := *apply.As[any](extension(f))
		for _, item := range rules {
			// The type assertion is safe, because the API server only accepts objects as rules.
			fields, _ := item.(map[string]any)
			existing, _ := fields["filters"].([]any)
			if !slices.ContainsFunc(existing, func(other any) bool { return reflect.DeepEqual(other, wanted) }) {
				fields["filters"] = append(existing, wanted)
			}
		}
	}
	return unstructured.SetNestedSlice(httpRoute.Object, rules, "spec", "rules")
}

// RemoveHostnames removes the hostnames for which isRemoved returns true from a typed Ingress or an unstructured
// HTTPRoute. If it removes all hostnames of an HTTPRoute, that route matches every host.
func RemoveHostnames(object runtime.Object, isRemoved func(hostname string) bool) error {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		return unstructured.SetNestedStringSlice(o.Object, slices.DeleteFunc(Hostnames(o), isRemoved), "spec", "hostnames")
	case *networkingv1.Ingress:
		o.Spec.Rules = slices.DeleteFunc(o.Spec.Rules, func(r networkingv1.IngressRule) bool { return isRemoved(r.Host) })
	}
	return nil
}
