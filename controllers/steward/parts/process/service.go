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

// renderService returns the Service of a process. It returns nil if there are no ports.
func renderService(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) []child.Child {
	ports := servicePorts(offersOf(spec.PortsOf(p), snap.PodsOf(app, p.Ref).Service), traffic.KeptPorts(app, snap, p))
	if len(ports) == 0 {
		return nil
	}
	return []child.Child{child.Service(app, p.Ref, p.Label, spec.Selector(p.Label), ports...)}
}

// servicePorts returns the ports for the Service of a process. The wanted parameter lists the numbers that the Service
// offers. The kept parameter lists the ports of the existing Service that must keep working during a rollout.
//
// A Service port normally targets a container port by name, so that both old and new pods receive traffic while the
// port number changes. During a rollout that renames the port, the Service targets the number instead.
//
// Proxies look up endpoints by port name, so a kept port is never renamed:
//   - If a port's name changes, the new name is added on a spare number. It then already has endpoints when it takes
//     over the real number.
//   - If a port's number changes, the kept port still uses the name, so the new number is given a temporary name.
func servicePorts(wanted []offer, kept []corev1.ServicePort) (ports []*servicePort) {
	names := sets.New[string]()
	numbers := sets.New[int32]()
	for _, old := range kept {
		names.Insert(old.Name)
		numbers.Insert(old.Port)
	}
	var spares []*servicePort
	spare := int32(math.MaxUint16)
	for _, o := range wanted {
		name := o.name
		target := intstr.FromString(o.port.Name)
		if old := portWithNumber(kept, o.number); old != nil {
			name = old.Name
			target = targetDuringRollout(o.port, old, kept)
		} else if names.Has(name) {
			// This name cannot collide with a port name in the spec, because it is longer than those may be.
			name = fmt.Sprint("during-rollout-", o.number)
		}
		ports = append(ports, withAppProtocol(o.port.AppProtocol, child.ServicePort(name, o.number, target)))
		if name == o.name || names.Has(o.name) {
			continue
		}
		for numbers.Has(spare) || isOffered(wanted, spare) {
			spare--
		}
		numbers.Insert(spare)
		spares = append(spares, withAppProtocol(o.port.AppProtocol, child.ServicePort(o.name, spare, target)))
	}
	for _, old := range kept {
		if !isOffered(wanted, old.Port) {
			port := child.ServicePort(old.Name, old.Port, old.TargetPort)
			ports = append(ports, withAppProtocol(ptr.Deref(old.AppProtocol, ""), port))
		}
	}
	return append(ports, spares...)
}

// targetDuringRollout returns the target for old, a kept Service port that now belongs to the given port of the process.
func targetDuringRollout(port v1alpha1.Port, old *corev1.ServicePort, kept []corev1.ServicePort) intstr.IntOrString {
	if old.TargetPort == intstr.FromString(port.Name) {
		return old.TargetPort
	}
	if direct := portWithNumber(kept, port.ContainerPort); direct != nil && direct.TargetPort == old.TargetPort {
		return intstr.FromInt32(port.ContainerPort)
	}
	// The old pods may have neither the name nor the number of the port behind this servicePort. It stays with them
	// until the rollout is complete, because the new pods may never become ready.
	return old.TargetPort
}

// portWithNumber returns the Service port with the given number, or nil if there is none.
func portWithNumber(ports []corev1.ServicePort, number int32) *corev1.ServicePort {
	i := slices.IndexFunc(ports, func(port corev1.ServicePort) bool { return port.Port == number })
	if i < 0 {
		return nil
	}
	return &ports[i]
}

// withAppProtocol sets the appProtocol of a Service port. If appProtocol is empty, the field is omitted so that other
// field managers can set it.
func withAppProtocol(appProtocol string, port *servicePort) *servicePort {
	if appProtocol == "" {
		return port
	}
	return port.WithAppProtocol(appProtocol)
}
