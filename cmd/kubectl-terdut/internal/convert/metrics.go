package convert

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/intstr"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/compare"
)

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
		unknown, err := compare.Decode(match.object, &monitor)
		if err != nil || len(unknown) > 0 || len(monitor.Spec.Endpoints) != 1 {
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
	isOtherKind := func(s selector) bool { return s.object.GetKind() != "ServiceMonitor" }
	return slices.DeleteFunc(d.selectedBy(d.original.Service.Labels), isOtherKind)
}
