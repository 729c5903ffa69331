package traffic

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// KeptPorts returns the existing Service ports of a process that must be kept during a change of ports. It returns all
// the ports that the operator manages for as long as old pods or a route may depend on a port that the process no
// longer declares. After that, it returns nil.
func KeptPorts(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []corev1.ServicePort {
	existing := snap.PodsOf(app, p.Ref)
	d := existing.Deployment
	if snap.Settled || existing.Service == nil || d == nil {
		return nil
	}
	wanted := spec.PortsOf(p)
	inUse := d.Status.ObservedGeneration < d.Generation || d.Status.UpdatedReplicas < d.Status.Replicas ||
		slices.ContainsFunc(wanted, func(port v1alpha1.Port) bool { return !declares(d, port) })
	var ours []corev1.ServicePort
	for _, port := range existing.Service.Spec.Ports {
		isFormer := !spec.OffersNumber(wanted, port.Port)
		isOurForm := port.Name != "" && cmp.Or(port.Protocol, corev1.ProtocolTCP) == corev1.ProtocolTCP
		if !isOurForm || (isFormer && wasAddedByOthers(existing.Service, port.Port)) {
			continue
		}
		ours = append(ours, port)
		if !inUse && !spec.HasPortNumber(wanted, port.Port) {
			inUse = isRouted(snap, p.Name, port.Port) || spec.HasPortNumber(declaredPorts(d), port.Port)
		}
	}
	if !inUse {
		return nil
	}
	return ours
}

// RoutedPorts returns the ports of a process's existing Service to which a route currently sends requests.
func RoutedPorts(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []corev1.ServicePort {
	service := snap.PodsOf(app, p.Ref).Service
	if snap.Settled || service == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(service.Spec.Ports), func(port corev1.ServicePort) bool {
		return !isRouted(snap, p.Name, port.Port)
	})
}

// RoutePort returns the port to which the route should send the requests for a process. That is the first of the given
// ports, which must not be empty. A first port named metrics is skipped, unless a route already leads to it.
func RoutePort(snap *live.Snapshot, process string, ports []v1alpha1.Port) v1alpha1.Port {
	if len(ports) > 1 && ports[0].Name == "metrics" && !isRouted(snap, process, ports[0].ContainerPort) {
		return ports[1]
	}
	return ports[0]
}

func isRouted(snap *live.Snapshot, service string, port int32) bool {
	return slices.ContainsFunc(slices.Concat(snap.Routes...), func(path route.Path) bool {
		return path.Service == service && path.Port == port
	})
}

// wasAddedByOthers reports whether a Service port is owned by a field manager other than the operator. This happens,
// for example, when the operator has adopted an existing Service.
func wasAddedByOthers(service *corev1.Service, number int32) bool {
	return apply.SetByOthers(service, portPath(number)...)
}

// IsKeptByOthers reports whether a Service port would remain if the operator stopped applying it. That is the case for
// the ports that an adopted Service already had.
func IsKeptByOthers(service *corev1.Service, number int32) bool {
	return apply.OthersOwn(service, portPath(number)...)
}

func portPath(number int32) []any {
	return []any{"spec", "ports", fieldpath.KeyByFields("port", int(number), "protocol", "TCP")}
}

// declares reports whether the pod template of a Deployment contains a port with the given name and number.
func declares(d *appsv1.Deployment, port v1alpha1.Port) bool {
	return slices.Contains(declaredPorts(d), v1alpha1.Port{Name: port.Name, ContainerPort: port.ContainerPort})
}

func declaredPorts(d *appsv1.Deployment) (ports []v1alpha1.Port) {
	containers := d.Spec.Template.Spec.Containers
	for i := range containers {
		for _, port := range containers[i].Ports {
			ports = append(ports, v1alpha1.Port{Name: port.Name, ContainerPort: port.ContainerPort})
		}
	}
	return ports
}
