package route

import (
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// PathsOf returns the paths of a typed Ingress or of an unstructured HTTPRoute, as far as they have the form that we render.
func PathsOf(object runtime.Object) (paths []Path) {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		var existing spec
		content, _ := o.Object["spec"].(map[string]any)
		if runtime.DefaultUnstructuredConverter.FromUnstructured(content, &existing) != nil {
			return nil
		}
		for _, r := range existing.Rules {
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

// RemoveHostnames removes hostnames from a typed Ingress or an unstructured HTTPRoute. An HTTPRoute that has none left
// matches every host.
func RemoveHostnames(object runtime.Object, isRemoved func(hostname string) bool) error {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		return unstructured.SetNestedStringSlice(o.Object, slices.DeleteFunc(Hostnames(o), isRemoved), "spec", "hostnames")
	case *networkingv1.Ingress:
		o.Spec.Rules = slices.DeleteFunc(o.Spec.Rules, func(r networkingv1.IngressRule) bool { return isRemoved(r.Host) })
	}
	return nil
}
