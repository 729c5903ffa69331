package convert

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

const (
	maxHostnames = 16
)

var (
	plainPrefix = regexp.MustCompile(`^(/|(/[-A-Za-z0-9._~]+)+/?)$`)
	// reshapesRequests matches the annotations that depend on the paths, the backends or the name of their Ingress.
	reshapesRequests = regexp.MustCompile(`snippet|rewrite|regex|canary|^alb\.|gke\.io/|gcp\.kubernetes\.io/|global-static-ip`)
)

// header holds the fields that every object has.
type header struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
}

// rule is one path of an Ingress or HTTPRoute.
type rule struct {
	host, prefix, service string
	port                  intstr.IntOrString
}

// published is an Ingress or HTTPRoute in the form of an Application's route.
type published struct {
	steward.Route
	object *unstructured.Unstructured
	rules  []rule
	// obstacle says why the route cannot be converted. It is empty if nothing is known against that.
	obstacle string
}

func (p *published) reject(isRejected bool, obstacle string) {
	if isRejected {
		p.obstacle = cmp.Or(p.obstacle, obstacle)
	}
}

func (d *draft) readRoutes() (routes []*published) {
	if d.original.Service == nil {
		return nil
	}
	for _, o := range d.referrers("Service", d.name) {
		if isRoute(o) {
			routes = append(routes, readRoute(o))
		}
	}
	return routes
}

func isRoute(o *unstructured.Unstructured) bool {
	return o.GetKind() == "Ingress" || o.GetKind() == "HTTPRoute"
}

// routedPort returns the container port to which the first route leads, or 0.
func (d *draft) routedPort() int32 {
	for _, p := range d.routes {
		for _, r := range p.rules {
			if r.service == d.name {
				return d.target(r.port)
			}
		}
	}
	return 0
}

// route translates the route of the Service completely or not at all, because half a route can drop a protection.
func (d *draft) route() {
	routed := d.routedPort()
	for _, p := range d.routes {
		o := p.object
		p.reject(len(d.routes) > 1, "the Service has several routes")
		p.reject(d.find(o.GetKind(), o.GetName()) != o, "it is in another namespace")
		p.reject(len(o.GetOwnerReferences()) > 0, "another object owns it")
		// A policy that is attached by name, such as a login, would not apply to the Application's route.
		p.reject(len(d.referrers(o.GetKind(), o.GetName())) > 0, "a policy is attached to it")
		d.mergeRules(p, routed)
		if p.obstacle != "" {
			d.Require("Keep %s, which still points at the Service. It is not converted, because %s.", nameOf(o), p.obstacle)
			continue
		}
		d.spec.Route = &p.Route
		d.replace(o)
		if len(p.Annotations) > 0 {
			d.Require("Ask the platform team to permit these route annotations: %s.",
				strings.Join(slices.Sorted(maps.Keys(p.Annotations)), ", "))
		}
		d.Require("%s is not adopted. Replace it with the Application's route as docs/services/adopt.md describes.", nameOf(o))
	}
}

// mergeRules sets the hostnames and the path of a route, if all its rules have the same prefix and lead to the routed port.
func (d *draft) mergeRules(p *published, routed int32) {
	p.reject(len(p.rules) == 0, "it has no rules")
	for _, r := range p.rules {
		p.reject(r.service != d.name || d.target(r.port) != routed, "it has several backends")
		p.reject(d.target(r.port) == 0, "it leads to no port of the pods")
		p.reject(!plainPrefix.MatchString(r.prefix), "a path is not a plain prefix")
		p.reject(r.prefix != p.rules[0].prefix, "it has several paths")
		p.reject(r.host == "", "it has no hostname")
		if !slices.Contains(p.Hostnames, r.host) && len(p.Hostnames) <= maxHostnames {
			p.Hostnames = append(p.Hostnames, r.host)
		}
		p.Path = strings.TrimSuffix(r.prefix, "/")
	}
	p.reject(len(p.Hostnames) > maxHostnames, "it has too many hostnames")
}

func readRoute(o *unstructured.Unstructured) *published {
	if o.GetKind() == "Ingress" {
		return readIngress(o)
	}
	return readHTTPRoute(o)
}

// decode reads a route into a type, and rejects the route if the type lacks one of its fields.
func (p *published) decode(o *unstructured.Unstructured, into any) {
	unknown, err := compare.Decode(o, into)
	p.reject(err != nil, "it is not valid")
	if len(unknown) > 0 {
		p.reject(true, "it sets "+unknown[0])
	}
}

func readIngress(o *unstructured.Unstructured) *published {
	p, ingress := &published{object: o}, &networkingv1.Ingress{}
	p.decode(o, ingress)
	p.IngressClass = cmp.Or(ptr.Deref(ingress.Spec.IngressClassName, ""), ingress.Annotations[site.AnnotationIngressClass])
	p.CertificateIssuer = cmp.Or(ingress.Annotations[site.AnnotationIssuer], steward.NoCertificateIssuer)
	p.Annotations = withoutBookkeeping(ingress.Annotations)
	for _, key := range []string{site.AnnotationIssuer, site.AnnotationIngressClass, "kubernetes.io/tls-acme"} {
		delete(p.Annotations, key)
	}
	for _, key := range slices.Sorted(maps.Keys(p.Annotations)) {
		p.reject(reshapesRequests.MatchString(key) || site.IsReservedAnnotation(key), "it has the annotation "+key)
	}
	p.reject(p.IngressClass == "", "it names no class")
	p.reject(ingress.Spec.DefaultBackend != nil, "it has a default backend")
	hosts, secured := sets.New[string](), sets.New[string]()
	for _, r := range ingress.Spec.Rules {
		hosts.Insert(r.Host)
		p.reject(r.HTTP == nil, "a rule has no paths")
		for _, at := range ptr.Deref(r.HTTP, networkingv1.HTTPIngressRuleValue{}).Paths {
			// For other paths, ImplementationSpecific usually matches /apiary with /api, which Prefix does not.
			isPrefix := ptr.Deref(at.PathType, "") == networkingv1.PathTypePrefix
			isRoot := cmp.Or(at.Path, "/") == "/" && ptr.Deref(at.PathType, "") != networkingv1.PathTypeExact
			p.reject(!isPrefix && !isRoot, "a path is not a plain prefix")
			backend := ptr.Deref(at.Backend.Service, networkingv1.IngressServiceBackend{})
			port := intstr.FromInt32(backend.Port.Number)
			if backend.Port.Name != "" {
				port = intstr.FromString(backend.Port.Name)
			}
			p.rules = append(p.rules, rule{r.Host, cmp.Or(at.Path, "/"), backend.Name, port})
		}
	}
	for _, tls := range ingress.Spec.TLS {
		secured.Insert(tls.Hosts...)
	}
	if p.CertificateIssuer == steward.NoCertificateIssuer {
		p.reject(len(ingress.Spec.TLS) > 0, "no ClusterIssuer issues its certificate")
	} else {
		p.reject(!secured.Equal(hosts), "its certificate has other hostnames than its rules")
	}
	return p
}

// httpRoute holds the fields of an HTTPRoute that an Application's route can replace.
type httpRoute struct {
	header
	Spec struct {
		ParentRefs []struct {
			reference
			SectionName string `json:"sectionName"`
		} `json:"parentRefs"`
		Hostnames []string `json:"hostnames"`
		Rules     []struct {
			Name    string `json:"name"`
			Matches []struct {
				Path struct {
					Type  string `json:"type"`
					Value string `json:"value"`
				} `json:"path"`
			} `json:"matches"`
			Filters []struct {
				Type         string              `json:"type"`
				ExtensionRef steward.RouteFilter `json:"extensionRef"`
			} `json:"filters"`
			BackendRefs []struct {
				reference
				Port   int32  `json:"port"`
				Weight *int32 `json:"weight"`
			} `json:"backendRefs"`
			Timeouts struct {
				Request string `json:"request"`
			} `json:"timeouts"`
		} `json:"rules"`
	} `json:"spec"`
}

type reference struct {
	Group     string `json:"group"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

func readHTTPRoute(o *unstructured.Unstructured) *published {
	p, route := &published{object: o}, &httpRoute{}
	p.decode(o, route)
	p.reject(len(withoutBookkeeping(route.Annotations)) > 0, "it has annotations")
	p.reject(len(route.Spec.ParentRefs) != 1, "it does not have exactly one parent")
	p.reject(len(route.Spec.Rules) > 1, "it has several rules")
	for _, parent := range route.Spec.ParentRefs {
		p.reject(cmp.Or(parent.Kind, "Gateway") != "Gateway", "its parent is not a Gateway")
		p.Gateway, p.Listener = &steward.GatewayRef{Name: parent.Name, Namespace: parent.Namespace}, parent.SectionName
	}
	for _, r := range route.Spec.Rules {
		p.Timeout = r.Timeouts.Request
		for _, filter := range r.Filters {
			p.Filters = append(p.Filters, filter.ExtensionRef)
		}
		p.reject(len(r.Matches) > 1, "it has several paths")
		prefix := "/"
		for _, match := range r.Matches {
			p.reject(cmp.Or(match.Path.Type, "PathPrefix") != "PathPrefix", "a path is not a plain prefix")
			prefix = cmp.Or(match.Path.Value, "/")
		}
		p.reject(len(r.BackendRefs) > 1, "it has several backends")
		p.reject(len(route.Spec.Hostnames) == 0, "it has no hostname")
		for _, backend := range r.BackendRefs {
			p.reject(cmp.Or(backend.Kind, "Service") != "Service", "its backend is not a Service")
			p.reject(ptr.Deref(backend.Weight, 1) == 0, "its backend has no weight")
			for _, host := range route.Spec.Hostnames {
				p.rules = append(p.rules, rule{host, prefix, backend.Name, intstr.FromInt32(backend.Port)})
			}
		}
	}
	return p
}
