package route

import (
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
)

// RenderIngress returns the apply configuration of an Ingress for the route, with the given IngressClass. It does not
// configure TLS.
func RenderIngress(r *Route, class string) *networkingv1ac.IngressApplyConfiguration {
	paths := networkingv1ac.HTTPIngressRuleValue()
	for _, p := range r.Paths {
		service := networkingv1ac.IngressServiceBackend().WithName(p.Service).
			WithPort(networkingv1ac.ServiceBackendPort().WithNumber(p.Port))
		paths.WithPaths(networkingv1ac.HTTPIngressPath().
			WithPath(p.Prefix).WithPathType(networkingv1.PathTypePrefix).
			WithBackend(networkingv1ac.IngressBackend().WithService(service)))
	}
	ingress := networkingv1ac.IngressSpec().WithIngressClassName(class)
	for _, hostname := range r.Hostnames {
		ingress.WithRules(networkingv1ac.IngressRule().WithHost(hostname).WithHTTP(paths))
	}
	return networkingv1ac.Ingress(r.Name, r.Namespace).WithLabels(r.Labels).WithSpec(ingress)
}

// HasAddress reports whether an ingress controller has assigned an address to the Ingress. This is the only indication
// that a controller has accepted an Ingress.
func HasAddress(ingress *networkingv1.Ingress) bool {
	return slices.ContainsFunc(ingress.Status.LoadBalancer.Ingress, func(address networkingv1.IngressLoadBalancerIngress) bool {
		return address.IP != "" || address.Hostname != ""
	})
}

// Hostnames returns the hostnames of a typed Ingress or an unstructured HTTPRoute. For an Ingress, an empty string in
// the result stands for a rule or default backend that matches every host.
func Hostnames(object runtime.Object) (hostnames []string) {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		hostnames, _, _ = unstructured.NestedStringSlice(o.Object, "spec", "hostnames")
	case *networkingv1.Ingress:
		for _, r := range o.Spec.Rules {
			hostnames = append(hostnames, r.Host)
		}
		if o.Spec.DefaultBackend != nil {
			hostnames = append(hostnames, "")
		}
	}
	return hostnames
}
