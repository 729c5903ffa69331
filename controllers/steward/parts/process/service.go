package process

import (
	"fmt"
	"math"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic"
)

type servicePort = corev1ac.ServicePortApplyConfiguration

// renderService returns the Service of a process, unless it has no ports.
func renderService(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []child.Child {
	ports := servicePorts(spec.PortsOf(p), traffic.KeptPorts(app, snap, p))
	if len(ports) == 0 {
		return nil
	}
	return []child.Child{child.Service(app, p.Ref, p.Label, spec.Selector(p.Label), ports...)}
}

// servicePorts returns the wanted ports beside the kept ones. A port targets its name, so that old and new pods serve
// while a number changes. While its name changes, it targets the number.
//
// Proxies find endpoints by the name of a port, so no kept port is renamed. A new name waits on a spare number, and
// has its endpoints when it takes over. A new number whose name is taken has a temporary name.
func servicePorts(wanted []v1alpha1.Port, kept []corev1.ServicePort) (ports []*servicePort) {
	names := sets.New[string]()
	numbers := sets.New[int32]()
	for _, old := range kept {
		names.Insert(old.Name)
		numbers.Insert(old.Port)
	}
	var spares []*servicePort
	spare := int32(math.MaxUint16)
	for _, port := range wanted {
		name := port.Name
		target := intstr.FromString(port.Name)
		if i := slices.IndexFunc(kept, func(old corev1.ServicePort) bool { return old.Port == port.ContainerPort }); i >= 0 {
			name = kept[i].Name
			if kept[i].TargetPort != target {
				target = intstr.FromInt32(port.ContainerPort)
			}
		} else if names.Has(name) {
			name = fmt.Sprint("during-rollout-", port.ContainerPort) // longer than any name in a spec
		}
		ports = append(ports, withAppProtocol(port.AppProtocol, child.ServicePort(name, port.ContainerPort, target)))
		if name == port.Name || names.Has(port.Name) {
			continue
		}
		for numbers.Has(spare) || spec.HasPortNumber(wanted, spare) {
			spare--
		}
		numbers.Insert(spare)
		spares = append(spares, withAppProtocol(port.AppProtocol, child.ServicePort(port.Name, spare, target)))
	}
	for _, old := range kept {
		if !spec.HasPortNumber(wanted, old.Port) {
			ports = append(ports, withAppProtocol(ptr.Deref(old.AppProtocol, ""), child.ServicePort(old.Name, old.Port, old.TargetPort)))
		}
	}
	return append(ports, spares...)
}

// withAppProtocol sets the appProtocol of a port. Without one, the field is left to others.
func withAppProtocol(appProtocol string, port *servicePort) *servicePort {
	if appProtocol == "" {
		return port
	}
	return port.WithAppProtocol(appProtocol)
}
