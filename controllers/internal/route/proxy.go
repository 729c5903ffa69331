package route

import (
	"cmp"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

// Proxy identifies the reverse proxy from which a route receives its requests. It is an IngressClass if that field is
// set, and a Gateway otherwise.
type Proxy struct {
	IngressClass string
	Gateway      types.NamespacedName
	// Listener is the name of one of the Gateway's listeners. If it is empty, all listeners are used.
	Listener string
}

// IsIngress reports whether the proxy is configured with Ingresses rather than HTTPRoutes.
func (p Proxy) IsIngress() bool { return p.IngressClass != "" }

// String returns the name of the IngressClass or Gateway, for use in messages.
func (p Proxy) String() string {
	if p.IsIngress() {
		return "Ingress class " + p.IngressClass
	}
	return "Gateway " + p.Gateway.String()
}

// HasAddressOf reports whether two proxies refer to the same IngressClass or the same Gateway, regardless of the
// listener.
func (p Proxy) HasAddressOf(other Proxy) bool {
	return p.IngressClass == other.IngressClass && p.Gateway == other.Gateway
}

// MayOverlap reports whether the same request could reach both proxies. An IngressClass and a Gateway are always
// assumed to overlap, because a single controller can serve both.
func (p Proxy) MayOverlap(other Proxy) bool {
	sharesListener := p.Listener == other.Listener || p.Listener == "" || other.Listener == ""
	return p.IsIngress() != other.IsIngress() || (p.HasAddressOf(other) && sharesListener)
}

// ProxiesOf returns the IngressClass of a typed Ingress, or the Gateways that an unstructured HTTPRoute is attached to.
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

// IsAccepted reports whether a controller has accepted a typed Ingress or an unstructured HTTPRoute. The accepted
// generation does not have to be the current one.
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

// BackendPrefixes returns the path prefixes for which a route may forward requests to a backend. For an HTTPRoute, it
// also handles rules that the operator did not generate: a regular expression counts as "/", and a rule that only
// redirects is skipped. For an Ingress, it returns the prefixes from [PathsOf].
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
