package route

import (
	"cmp"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

// Proxy is where a route takes its requests: a class of Ingresses, or else a Gateway.
type Proxy struct {
	IngressClass string
	Gateway      types.NamespacedName
	// Listener is a listener of the Gateway; empty means all.
	Listener string
}

// IsIngress reports whether routes of the proxy are Ingresses.
func (p Proxy) IsIngress() bool { return p.IngressClass != "" }

// String names the class or the Gateway.
func (p Proxy) String() string {
	if p.IsIngress() {
		return "Ingress class " + p.IngressClass
	}
	return "Gateway " + p.Gateway.String()
}

// HasAddressOf reports whether two proxies are the same class, or the same Gateway.
func (p Proxy) HasAddressOf(other Proxy) bool {
	return p.IngressClass == other.IngressClass && p.Gateway == other.Gateway
}

// MayOverlap reports whether a request can reach both proxies. That is always possible for a class and a Gateway, because
// one program can serve both.
func (p Proxy) MayOverlap(other Proxy) bool {
	sharesListener := p.Listener == other.Listener || p.Listener == "" || other.Listener == ""
	return p.IsIngress() != other.IsIngress() || p.HasAddressOf(other) && sharesListener
}

// ProxiesOf returns the proxies that a typed Ingress or an unstructured HTTPRoute names.
func ProxiesOf(object runtime.Object) (proxies []Proxy) {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		for _, parent := range specOf(o).ParentRefs {
			gateway := types.NamespacedName{Namespace: cmp.Or(parent.Namespace, o.GetNamespace()), Name: parent.Name}
			proxies = append(proxies, Proxy{Gateway: gateway, Listener: parent.SectionName})
		}
	case *networkingv1.Ingress:
		if class := o.Spec.IngressClassName; class != nil {
			proxies = append(proxies, Proxy{IngressClass: *class})
		}
	}
	return proxies
}

// IsAccepted reports whether a proxy has accepted some version of a typed Ingress or an unstructured HTTPRoute.
func IsAccepted(object runtime.Object) bool {
	switch o := object.(type) {
	case *unstructured.Unstructured:
		for _, parent := range parentsOf(o) {
			if meta.IsStatusConditionTrue(parent.Conditions, "Accepted") {
				return true
			}
		}
	case *networkingv1.Ingress:
		return HasAddress(o)
	}
	return false
}

// BackendPrefixes returns the prefixes under which a route of any form may send requests to a backend. A rule that only
// redirects has none.
func BackendPrefixes(object runtime.Object) (prefixes []string) {
	httpRoute, isHTTPRoute := object.(*unstructured.Unstructured)
	if !isHTTPRoute {
		for _, path := range PathsOf(object) {
			prefixes = append(prefixes, path.Prefix)
		}
		return prefixes
	}
	for _, r := range specOf(httpRoute).Rules {
		if len(r.BackendRefs) == 0 {
			continue
		}
		if len(r.Matches) == 0 {
			prefixes = append(prefixes, "/")
		}
		for _, m := range r.Matches {
			prefix := cmp.Or(m.Path.Value, "/")
			if m.Path.Type == "RegularExpression" {
				prefix = "/"
			}
			prefixes = append(prefixes, prefix)
		}
	}
	return prefixes
}
