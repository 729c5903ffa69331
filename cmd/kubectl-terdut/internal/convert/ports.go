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
				d.Change("Port %d is no longer declared, because no Service in the input uses it. It stays reachable by its number.",
					port.ContainerPort)
			}
		}
	}
}

// usedPorts returns the container ports that a Service targets or a PodMonitor scrapes.
func (d *draft) usedPorts() (all []steward.Port) {
	add := func(number int32, fallbackName string) *steward.Port {
		if i := slices.IndexFunc(all, func(p steward.Port) bool { return p.ContainerPort == number }); i >= 0 {
			return &all[i]
		}
		names := []string{declaredName(d.original, number), fallbackName, "http", fmt.Sprint("port-", number)}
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
	for _, match := range d.selectedBy(d.original.Template.Labels) {
		endpoints, _, _ := unstructured.NestedFieldNoCopy(match.object.Object, "spec", "podMetricsEndpoints")
		walk("", endpoints, func(_ string, endpoint map[string]any) {
			name, _ := endpoint["port"].(string)
			if number := d.original.PortNumber(intstr.FromString(name)); number != 0 && name != "" {
				add(number, "")
			}
		})
	}
	d.addServicePorts(all)
	return all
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

// serviceMonitor holds the fields of a ServiceMonitor that observability.metrics can replace.
type serviceMonitor struct {
	header
	Spec struct {
		Selector          any `json:"selector"`
		NamespaceSelector any `json:"namespaceSelector"`
		Endpoints         []struct {
			Port          string `json:"port"`
			Path          string `json:"path"`
			Interval      string `json:"interval"`
			ScrapeTimeout string `json:"scrapeTimeout"`
		} `json:"endpoints"`
	} `json:"spec"`
}

// metrics translates a simple ServiceMonitor. Without one, it turns scraping off, because the operator would otherwise
// request /metrics from a service that may not have it, and alert about that.
func (d *draft) metrics() {
	ports := d.load.AllPorts()
	if len(ports) == 0 {
		return
	}
	metrics := &steward.Metrics{Enabled: new(false)}
	d.spec.Observability = &steward.Observability{Metrics: metrics}
	for _, match := range d.monitors() {
		var monitor serviceMonitor
		if unknown, err := compare.Decode(match.object, &monitor); err != nil || len(unknown) > 0 || len(monitor.Spec.Endpoints) != 1 {
			continue
		}
		endpoint := monitor.Spec.Endpoints[0]
		number := d.target(intstr.FromString(endpoint.Port))
		if i := slices.IndexFunc(ports, func(p steward.Port) bool { return p.ContainerPort == number }); i >= 0 {
			*metrics = steward.Metrics{Port: ports[i].Name, Path: endpoint.Path}
			d.replace(match.object)
			d.Require("Delete %s, unless it also scrapes other Services. The operator creates its own.", nameOf(match.object))
			d.Change("The metrics are scraped at the interval of the Application's tier.")
			return
		}
	}
}

// monitors returns the ServiceMonitors that select the replaced Service.
func (d *draft) monitors() []selector {
	if d.original.Service == nil {
		return nil
	}
	return slices.DeleteFunc(d.selectedBy(d.original.Service.Labels), func(s selector) bool { return s.object.GetKind() != "ServiceMonitor" })
}
