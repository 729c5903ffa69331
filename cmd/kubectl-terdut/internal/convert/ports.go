package convert

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/utils/ptr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ports lists the ports that a Service or a PodMonitor uses, with the routed one first. A container may declare a port on
// which it never listens, and the operator's check of that port would keep the pod from becoming ready.
func (d *draft) ports() {
	all := d.usedPorts()
	routed := d.routedPort()
	if i := slices.IndexFunc(all, func(p steward.Port) bool { return p.ContainerPort == routed }); i > 0 {
		all[0], all[i] = all[i], all[0]
	}
	others := d.others()
	sidecarOf := func(p steward.Port) int {
		c := declaredBy(d.original, p.ContainerPort)
		if c == nil || d.original.RunsOnce(c) {
			return -1
		}
		return slices.Index(others, c)
	}
	for n, port := range all {
		// The workload's own ports come first, so it must also list a sidecar's port that has to precede one of them.
		mustLead := n == 0 && slices.ContainsFunc(all[1:], func(p steward.Port) bool { return sidecarOf(p) < sidecarOf(port) })
		if i := sidecarOf(port); i >= 0 && !mustLead {
			d.load.Sidecars[i].Ports = append(d.load.Sidecars[i].Ports, port)
		} else {
			d.load.Ports = append(d.load.Ports, port)
		}
	}
	for _, c := range d.original.Containers() {
		for _, port := range c.Ports {
			if !spec.HasPortNumber(all, port.ContainerPort) {
				d.Change("Port %d is no longer declared, because no Service in the input uses it. It stays "+
					"reachable by its number.", port.ContainerPort)
			}
		}
	}
}

// usedPorts returns the container ports that a Service targets or a PodMonitor scrapes.
func (d *draft) usedPorts() (all []steward.Port) {
	byName := d.namedPorts()
	add := func(number int32, nameInService string) *steward.Port {
		if i := slices.IndexFunc(all, func(p steward.Port) bool { return p.ContainerPort == number }); i >= 0 {
			return &all[i]
		}
		// A port has one name in both the pod and the Service. The pod's name wins only if something refers to it.
		declared := declaredName(d.original, number)
		names := []string{nameInService, declared, "http", fmt.Sprint("port-", number)}
		if slices.Contains(byName, declared) {
			names[0] = declared
		}
		i := slices.IndexFunc(names, func(name string) bool {
			other := d.original.PortNumber(intstr.FromString(name))
			return len(validation.IsValidPortName(name)) == 0 && !spec.HasPort(all, name) && (other == 0 || other == number)
		})
		all = append(all, steward.Port{Name: names[max(i, 0)], ContainerPort: number})
		return &all[len(all)-1]
	}
	for _, svc := range d.services {
		for _, p := range svc.Spec.Ports {
			if number := d.original.Target(p); number != 0 && compare.IsTCP(p) {
				port := add(number, p.Name)
				if svc == d.replaced() && port.AppProtocol == "" {
					port.AppProtocol = ptr.Deref(p.AppProtocol, "")
				}
			}
		}
	}
	for _, name := range byName {
		if number := d.original.PortNumber(intstr.FromString(name)); number != 0 {
			add(number, "")
		}
	}
	d.addServicePorts(all)
	return all
}

// namedPorts returns the names of the TCP ports to which a Service or a PodMonitor refers by name.
func (d *draft) namedPorts() (names []string) {
	for _, svc := range d.services {
		for _, p := range svc.Spec.Ports {
			if compare.IsTCP(p) {
				names = append(names, p.TargetPort.StrVal)
			}
		}
	}
	for _, match := range d.selectedBy(d.original.Template.Labels) {
		endpoints, _, _ := unstructured.NestedFieldNoCopy(match.object.Object, "spec", "podMetricsEndpoints")
		walk("", endpoints, func(_ string, endpoint map[string]any) {
			port, _ := endpoint["port"].(string)
			target, _ := endpoint["targetPort"].(string)
			names = append(names, port, target)
		})
	}
	return slices.DeleteFunc(names, func(name string) bool { return name == "" })
}

// addServicePorts keeps the numbers under which the replaced Service offers the ports.
func (d *draft) addServicePorts(all []steward.Port) {
	if d.original.Service == nil {
		return
	}
	for _, p := range d.original.Service.Spec.Ports {
		i := slices.IndexFunc(all, func(port steward.Port) bool { return port.ContainerPort == d.original.Target(p) })
		if i >= 0 && compare.IsTCP(p) && all[i].ServicePort == 0 && !spec.OffersNumber(all, p.Port) {
			all[i].ServicePort = p.Port
		}
	}
}

// declaredBy returns the container that declares a port, or nil.
func declaredBy(w *compare.Workload, number int32) *corev1.Container {
	for _, c := range w.Containers() {
		if slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == number }) {
			return c
		}
	}
	return nil
}

// declaredName returns the name under which a container declares a port, or "".
func declaredName(w *compare.Workload, number int32) string {
	for _, p := range ptr.Deref(declaredBy(w, number), corev1.Container{}).Ports {
		if p.ContainerPort == number && p.Name != "" {
			return p.Name
		}
	}
	return ""
}

// target returns the container port behind a port of the replaced Service, which is given by its name or number. It
// returns 0 if there is none.
func (d *draft) target(port intstr.IntOrString) int32 {
	for _, p := range ptr.Deref(d.original.Service, corev1.Service{}).Spec.Ports {
		if port == intstr.FromInt32(p.Port) || (port == intstr.FromString(p.Name) && p.Name != "") {
			return d.original.Target(p)
		}
	}
	return 0
}
