package render

import (
	"cmp"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Gateway returns the Gateway of an Application with a route. Its name is "" if there is none.
func Gateway(app *v1alpha1.Application, site Site) types.NamespacedName {
	if g := app.Spec.Route.Gateway; g != nil {
		return types.NamespacedName{Namespace: cmp.Or(g.Namespace, app.Namespace), Name: g.Name}
	}
	namespace, name, _ := strings.Cut(site.Gateway, "/")
	return types.NamespacedName{Namespace: namespace, Name: name}
}

// URL returns the address of the first hostname of the route that is no wildcard, or "". It assumes TLS, unless the listener is named http.
func URL(app *v1alpha1.Application, site Site) string {
	if app.Spec.Route == nil {
		return ""
	}
	scheme := "https://"
	if listener(app, site) == "http" {
		scheme = "http://"
	}
	for _, hostname := range app.Spec.Route.Hostnames {
		if !strings.HasPrefix(hostname, "*") {
			return scheme + hostname
		}
	}
	return ""
}

// listener returns the listener that a route joins, or "" for all.
func listener(app *v1alpha1.Application, site Site) string {
	if Gateway(app, site).String() == site.Gateway {
		return cmp.Or(app.Spec.Route.Listener, site.GatewayListener)
	}
	return app.Spec.Route.Listener
}

func (r *renderer) route() []Child {
	spec := r.app.Spec.Route
	if spec == nil {
		return nil
	}
	gateway := Gateway(r.app, r.in.Site)
	httpRoute, config := Child{Ref: r.ref(HTTPRoute), After: []Ref{r.ref(Service)}}, &route.Route{
		Namespace: r.app.Namespace, Name: r.app.Name, Labels: r.labels(), Hostnames: spec.Hostnames,
		Gateway: gateway, Section: listener(r.app, r.in.Site), Port: r.ports(r.processes[0])[0].ContainerPort,
	}
	for _, p := range r.processes {
		path := p.path
		if p.spec == nil {
			path = p.earlier.Path
		}
		// A worker that waits, or whose name is taken, does not hold back the route of the workload.
		if path != "" && r.pods(p.Ref).Service != nil && len(r.ports(p)) > 0 {
			config.Paths = append(config.Paths, route.Path{Prefix: path, Service: p.Name, Port: r.ports(p)[0].ContainerPort})
		}
	}
	httpRoute.Object = route.Render(config)
	if gateway.Name == "" {
		httpRoute.Blocked = status.Stalled("", v1alpha1.ReasonRouteNotAccepted, "the operator has no default Gateway: set spec.route.gateway")
	}
	return []Child{httpRoute}
}
