// Package route builds and inspects the HTTPRoutes and Ingresses that route requests for a set of hostnames to
// Services.
package route

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Kind is the GroupVersionKind of HTTPRoute. This package defines its own structs for that kind, because the dozen
// fields that it needs do not justify a dependency on the Gateway API module.
var Kind = schema.GroupVersionKind{Group: "gateway.networking.k8s.io", Version: "v1", Kind: "HTTPRoute"}

// Route describes how requests for a set of hostnames are routed to Services. It can be rendered as an HTTPRoute or an
// Ingress. An Ingress ignores the Gateway, Section, Filters and Timeout fields.
type Route struct {
	Namespace, Name string
	Labels          map[string]string
	// Annotations are set on an HTTPRoute.
	Annotations map[string]string
	Hostnames   []string
	Gateway     types.NamespacedName
	// Section is the name of the Gateway listener to attach to. If it is empty, the route attaches to all listeners.
	Section string
	Paths   []Path
	// Filters are applied to the requests for all paths, in the order listed.
	Filters []Filter
	// Timeout is the request timeout, in the duration format of the Gateway API. If it is empty, the Gateway's default
	// applies.
	Timeout string
}

// Path routes the requests whose URL path starts with Prefix to a port of a Service.
type Path struct {
	Prefix  string `json:"prefix"`
	Service string `json:"service"`
	Port    int32  `json:"port"`
}

// Covers reports whether a URL path starts with the given prefix. It compares whole path segments, and ignores a
// trailing slash.
func Covers(prefix, path string) bool {
	return strings.HasPrefix(path+"/", strings.TrimSuffix(prefix, "/")+"/")
}

// SamePrefix reports whether two path prefixes are equal, ignoring a trailing slash.
func SamePrefix(a, b string) bool { return strings.TrimSuffix(a, "/") == strings.TrimSuffix(b, "/") }

// Filter refers to a resource that configures request processing in the Gateway's implementation, such as a Traefik
// Middleware. The resource must be in the same namespace as the route.
type Filter struct {
	Group string `json:"group"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
}

// spec contains the fields of an HTTPRoute's spec that the operator uses.
type spec struct {
	ParentRefs []reference `json:"parentRefs"`
	Hostnames  []string    `json:"hostnames"`
	Rules      []rule      `json:"rules"`
}

// reference is an HTTPRoute's reference to a parent Gateway or a backend Service.
type reference struct {
	Group       string `json:"group"`
	Kind        string `json:"kind"`
	Namespace   string `json:"namespace,omitempty"`
	Name        string `json:"name"`
	SectionName string `json:"sectionName,omitempty"`
	Port        int32  `json:"port,omitempty"`
	Weight      int32  `json:"weight,omitempty"`
}

type rule struct {
	Matches     []match      `json:"matches"`
	Filters     []ruleFilter `json:"filters,omitempty"`
	BackendRefs []reference  `json:"backendRefs"`
	Timeouts    *timeouts    `json:"timeouts,omitempty"`
}

type ruleFilter struct {
	Type         string `json:"type"`
	ExtensionRef Filter `json:"extensionRef"`
}

func extension(f Filter) ruleFilter { return ruleFilter{Type: "ExtensionRef", ExtensionRef: f} }

type timeouts struct {
	Request string `json:"request"`
}

type match struct {
	Path struct {
		Type  string `json:"type"`
		Value string `json:"value"`
	} `json:"path"`
}

// Render returns the apply configuration of an HTTPRoute for the route. Server-side apply treats each list in an
// HTTPRoute as a single atomic value. Render therefore sets all defaulted fields in those lists explicitly, so that the
// applied lists equal the stored ones.
func Render(r *Route) runtime.ApplyConfiguration {
	var limits *timeouts
	if r.Timeout != "" {
		limits = &timeouts{Request: r.Timeout}
	}
	var filters []ruleFilter
	for _, f := range r.Filters {
		filters = append(filters, extension(f))
	}
	var rules []rule
	for _, p := range r.Paths {
		var m match
		m.Path.Type, m.Path.Value = "PathPrefix", p.Prefix
		backend := reference{Kind: "Service", Name: p.Service, Port: p.Port, Weight: 1}
		rules = append(rules, rule{Matches: []match{m}, Filters: filters, BackendRefs: []reference{backend}, Timeouts: limits})
	}
	metadata := metav1.ObjectMeta{Namespace: r.Namespace, Name: r.Name, Labels: r.Labels, Annotations: r.Annotations}
	return apply.Custom(Kind, metadata, spec{
		ParentRefs: []reference{{
			Group: Kind.Group, Kind: "Gateway", Namespace: r.Gateway.Namespace, Name: r.Gateway.Name, SectionName: r.Section,
		}},
		Hostnames: r.Hostnames,
		Rules:     rules,
	})
}

// advice maps Gateway API condition reasons to instructions for the user. It is needed because Traefik reports these
// reasons without a message.
var advice = map[string]string{
	"NoMatchingParent":           "check the name of the listener, or ask the platform team whether its certificate is missing",
	"NotAllowedByListeners":      "the listener's allowedRoutes must allow routes from this namespace",
	"NoMatchingListenerHostname": "choose a host name that the listener serves",
}

// parent is the status that one Gateway reports for an HTTPRoute.
type parent struct {
	Conditions []metav1.Condition `json:"conditions"`
}

// parentsOf decodes status.parents of an unstructured HTTPRoute. It returns nil if decoding fails.
func parentsOf(httpRoute *unstructured.Unstructured) []parent {
	var reported struct {
		Parents []parent `json:"parents"`
	}
	content, _ := httpRoute.Object["status"].(map[string]any)
	if runtime.DefaultUnstructuredConverter.FromUnstructured(content, &reported) != nil {
		return nil
	}
	return reported.Parents
}

// NotAccepted returns an error without a condition or reason that explains why no Gateway is serving the HTTPRoute. It
// returns nil if at least one Gateway has accepted the current generation of the route and resolved its references.
func NotAccepted(object *unstructured.Unstructured) *status.Error {
	parents := parentsOf(object)
	if len(parents) == 0 {
		return status.Waiting("", "", "no controller has accepted the HTTPRoute yet. Check that the Gateway exists and "+
			"that its controller is running").AtFirst()
	}
	var problem *status.Error
	for _, parent := range parents {
		accepted := true
		for _, want := range []string{"Accepted", "ResolvedRefs"} {
			c := meta.FindStatusCondition(parent.Conditions, want)
			if c != nil && c.Status == metav1.ConditionTrue && c.ObservedGeneration >= object.GetGeneration() {
				continue
			}
			accepted = false
			problem = status.Waiting("", "", "the Gateway's controller has not reported the %s condition yet", want).AtFirst()
			if c != nil && c.Status != metav1.ConditionTrue {
				problem = status.Waiting("", "", "%s", status.Shorten(c.Reason+": "+cmp.Or(c.Message, advice[c.Reason],
					"see the logs of the Gateway's controller")))
			}
			break
		}
		if accepted {
			return nil
		}
	}
	return problem
}
