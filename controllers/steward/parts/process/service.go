package process

import (
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// renderService returns the Service of a process. It targets ports by name, so that old and new pods
// serve while a number changes.
//
// While a name changes, the port keeps its old name and targets the number. The new name is on a
// spare port meanwhile: proxies find endpoints by name, and so have them when it takes over.
func renderService(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []child.Child {
	served := spec.PortsOf(p)
	if len(served) == 0 {
		return nil
	}
	var ports []*corev1ac.ServicePortApplyConfiguration
	spare := int32(math.MaxUint16)
	for _, port := range served {
		old := previousPortName(snap.PodsOf(app, p.Ref), port, served)
		if old == "" {
			byName := child.ServicePort(port.Name, port.ContainerPort, intstr.FromString(port.Name))
			ports = append(ports, withAppProtocol(port.AppProtocol, byName))
			continue
		}
		for slices.ContainsFunc(served, func(other v1alpha1.Port) bool { return other.ContainerPort == spare }) {
			spare--
		}
		target := intstr.FromInt32(port.ContainerPort)
		ports = append(ports,
			withAppProtocol(port.AppProtocol, child.ServicePort(old, port.ContainerPort, target)),
			withAppProtocol(port.AppProtocol, child.ServicePort(port.Name, spare, target)))
		spare--
	}
	return []child.Child{child.Service(app, p.Ref, p.Label, spec.Selector(p.Label), ports...)}
}

// withAppProtocol sets the appProtocol of a port. Without one, the field is left to others.
func withAppProtocol(
	appProtocol string, port *corev1ac.ServicePortApplyConfiguration,
) *corev1ac.ServicePortApplyConfiguration {
	if appProtocol == "" {
		return port
	}
	return port.WithAppProtocol(appProtocol)
}

// previousPortName returns the previous name of a renamed port while pods may still have it, or "".
func previousPortName(existing live.Pods, port v1alpha1.Port, all []v1alpha1.Port) string {
	deployment := existing.Deployment
	hasName := func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(has corev1.ContainerPort) bool { return has.Name == port.Name })
	}
	if existing.Service == nil || deployment == nil {
		return ""
	}
	if pods.RolledOut(deployment) && slices.ContainsFunc(deployment.Spec.Template.Spec.Containers, hasName) {
		return ""
	}
	for _, old := range existing.Service.Spec.Ports {
		if old.Port == port.ContainerPort && !spec.HasPort(all, old.Name) {
			return old.Name
		}
	}
	return ""
}
