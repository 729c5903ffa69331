package render

import (
	"cmp"
	"math"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// service returns the Service of a process. It targets ports by name, so that old and new pods
// serve while a number changes.
//
// While a name changes, the port keeps its old name and targets the number. The new name is on a
// spare port meanwhile: proxies find endpoints by name, and so have them when it takes over.
func (r *renderer) service(p Process) []Child {
	served := r.ports(p)
	if len(served) == 0 {
		return nil
	}
	var ports []*corev1ac.ServicePortApplyConfiguration
	spare := int32(math.MaxUint16)
	for _, port := range served {
		old := r.pods(p.Ref).oldName(port, served)
		if old == "" {
			ports = append(ports, speaking(port.AppProtocol, servicePort(port.Name, port.ContainerPort, intstr.FromString(port.Name))))
			continue
		}
		for slices.ContainsFunc(served, func(other v1alpha1.Port) bool { return other.ContainerPort == spare }) {
			spare--
		}
		target := intstr.FromInt32(port.ContainerPort)
		ports = append(ports,
			speaking(port.AppProtocol, servicePort(old, port.ContainerPort, target)),
			speaking(port.AppProtocol, servicePort(port.Name, spare, target)))
		spare--
	}
	return []Child{r.serviceOf(p.Ref, p.label, selector(p.label), ports...)}
}

// speaking sets the appProtocol of a port. Without one, the field is left to others.
func speaking(appProtocol string, port *corev1ac.ServicePortApplyConfiguration) *corev1ac.ServicePortApplyConfiguration {
	if appProtocol == "" {
		return port
	}
	return port.WithAppProtocol(appProtocol)
}

// oldName returns the previous name of a renamed port while pods may still have it, or "".
func (p Pods) oldName(port v1alpha1.Port, all []v1alpha1.Port) string {
	live := p.Live
	hasName := func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(has corev1.ContainerPort) bool { return has.Name == port.Name })
	}
	if p.Service == nil || live == nil || pods.RolledOut(live) && slices.ContainsFunc(live.Spec.Template.Spec.Containers, hasName) {
		return ""
	}
	for _, old := range p.Service.Spec.Ports {
		if old.Port == port.ContainerPort && !hasPort(all, old.Name) {
			return old.Name
		}
	}
	return ""
}

func hasPort(ports []v1alpha1.Port, name string) bool {
	return slices.ContainsFunc(ports, func(p v1alpha1.Port) bool { return p.Name == name })
}

func (r *renderer) serviceOf(target Ref, label string, podLabels map[string]string, ports ...*corev1ac.ServicePortApplyConfiguration) Child {
	return Child{
		Ref: Ref{Service, target.Name}, Needs: []Ref{target},
		Object: corev1ac.Service(target.Name, r.app.Namespace).WithLabels(r.labelsOf(label)).
			WithSpec(corev1ac.ServiceSpec().WithSelector(podLabels).WithPorts(ports...)),
	}
}

func servicePort(name string, number int32, target intstr.IntOrString) *corev1ac.ServicePortApplyConfiguration {
	return corev1ac.ServicePort().WithName(name).WithPort(number).WithTargetPort(target)
}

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
