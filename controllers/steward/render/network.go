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

// service returns the Service of the workload. It targets ports by name, so that old and new pods
// serve while a number changes.
//
// While a name changes, the port keeps its old name and targets the number. The new name is on a
// spare port meanwhile: proxies find endpoints by name, and so have them when it takes over.
func (r *renderer) service() []Child {
	spec := r.app.Spec.Workload
	if spec == nil || len(spec.Ports) == 0 {
		return nil
	}
	var ports []*corev1ac.ServicePortApplyConfiguration
	spare := int32(math.MaxUint16)
	for _, port := range spec.Ports {
		old := r.oldName(port)
		if old == "" {
			ports = append(ports, servicePort(port.Name, port.ContainerPort, intstr.FromString(port.Name)))
			continue
		}
		for slices.ContainsFunc(spec.Ports, func(p v1alpha1.Port) bool { return p.ContainerPort == spare }) {
			spare--
		}
		target := intstr.FromInt32(port.ContainerPort)
		ports = append(ports, servicePort(old, port.ContainerPort, target), servicePort(port.Name, spare, target))
		spare--
	}
	return []Child{r.serviceOf(r.app.Name, ports...)}
}

// oldName returns the previous name of a renamed port while pods may still have it, or "".
func (r *renderer) oldName(port v1alpha1.Port) string {
	live := r.in.Workload.Live
	hasName := func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == port.Name })
	}
	if r.in.Service == nil || live == nil || pods.RolledOut(live) && slices.ContainsFunc(live.Spec.Template.Spec.Containers, hasName) {
		return ""
	}
	for _, old := range r.in.Service.Spec.Ports {
		if old.Port == port.ContainerPort && !hasPort(r.app.Spec.Workload, old.Name) {
			return old.Name
		}
	}
	return ""
}

func hasPort(spec *v1alpha1.Workload, name string) bool {
	return slices.ContainsFunc(spec.Ports, func(p v1alpha1.Port) bool { return p.Name == name })
}

func (r *renderer) serviceOf(deployment string, ports ...*corev1ac.ServicePortApplyConfiguration) Child {
	return Child{
		Ref: Ref{Service, deployment}, Needs: []Ref{{Deployment, deployment}},
		Object: corev1ac.Service(deployment, r.app.Namespace).WithLabels(r.labelsOf(deployment)).
			WithSpec(corev1ac.ServiceSpec().WithSelector(selector(deployment)).WithPorts(ports...)),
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

func (r *renderer) route() []Child {
	spec := r.app.Spec.Route
	if spec == nil {
		return nil
	}
	gateway, listener := Gateway(r.app, r.in.Site), spec.Listener
	if gateway.String() == r.in.Site.Gateway {
		listener = cmp.Or(listener, r.in.Site.GatewayListener)
	}
	httpRoute := Child{Ref: r.ref(HTTPRoute), After: []Ref{r.ref(Service)}, Object: route.Render(&route.Route{
		Namespace: r.app.Namespace, Name: r.app.Name, Labels: r.labels(), Hostnames: spec.Hostnames,
		Gateway: gateway, Section: listener, Port: r.app.Spec.Workload.Ports[0].ContainerPort,
	})}
	if gateway.Name == "" {
		httpRoute.Blocked = status.Stalled("", v1alpha1.ReasonRouteNotAccepted, "the operator has no default Gateway: set spec.route.gateway")
	}
	return []Child{httpRoute}
}
