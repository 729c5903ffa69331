package monitoring

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/alerts"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// monitorSpec is the spec of a ServiceMonitor or a PodMonitor.
type monitorSpec struct {
	Selector            metav1.LabelSelector `json:"selector"`
	Endpoints           []Endpoint           `json:"endpoints,omitempty"`
	PodMetricsEndpoints []Endpoint           `json:"podMetricsEndpoints,omitempty"`
	// FallbackScrapeProtocol requires Prometheus operator version 0.79.1 or later.
	FallbackScrapeProtocol string `json:"fallbackScrapeProtocol,omitempty"`
}

// Endpoint describes where and how often Prometheus scrapes a pod.
type Endpoint struct {
	// Port is the name of the port to scrape.
	Port string `json:"port"`
	// Path is the HTTP path of the metrics. If it is empty, Prometheus uses /metrics.
	Path string `json:"path,omitempty"`
	// Interval is the time between two scrapes. If it is empty, Prometheus uses its global interval.
	Interval string `json:"interval,omitempty"`
}

// Render returns the Application's PrometheusRules, ServiceMonitors and PodMonitors, and the Probe for its route. The
// url parameter is the public address of the route.
func Render(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, url string, facts *Facts,
) []child.Child {
	return slices.Concat(
		renderRules(app, snap, choice, running, facts),
		renderServiceMonitors(app, snap, running),
		renderDatabaseMonitor(app, snap),
		renderQueueMonitor(app, snap),
		renderProbe(app, snap, running, url),
	)
}

// objectMeta returns the metadata for a monitoring object, with the site's monitoring labels and the operator's
// standard labels. The operator's labels take precedence, because its caches and selectors depend on them.
func objectMeta(app *v1alpha1.Application, snap *live.Snapshot) metav1.ObjectMeta {
	return metav1.ObjectMeta{Labels: labels.Merge(snap.Site.MonitoringLabels, child.Labels(app))}
}

// metricsPort is the name of the port that is scraped by default.
const metricsPort = "metrics"

// ScrapeEndpoint returns the endpoint at which Prometheus scrapes a process. It returns nil if the process is not
// scraped. The workload is scraped if it has any port, and a worker only if it has a port named "metrics". Nothing is
// scraped if metrics are disabled in the spec.
func ScrapeEndpoint(app *v1alpha1.Application, p spec.Process) *Endpoint {
	var metrics v1alpha1.Metrics
	if o := app.Spec.Observability; o != nil && o.Metrics != nil {
		metrics = *o.Metrics
	}
	ports := spec.PortsOf(p)
	var port string
	switch {
	case !ptr.Deref(metrics.Enabled, true):
		return nil
	case p.IsWorkload() && len(p.Ports) > 0:
		wanted := cmp.Or(metrics.Port, metricsPort)
		isWanted := func(port v1alpha1.Port) bool { return wanted == port.Name || wanted == fmt.Sprint(port.ContainerPort) }
		port = ports[max(slices.IndexFunc(ports, isWanted), 0)].Name
	case !p.IsWorkload() && p.Kind == kinds.Deployment && spec.HasPort(ports, metricsPort):
		port = metricsPort
	default:
		return nil
	}
	return &Endpoint{
		Port:     port,
		Path:     withoutVariables(cmp.Or(metrics.Path, "/metrics")),
		Interval: spec.Effective(app).ScrapeInterval,
	}
}

// withoutVariables escapes $(NAME) in a metrics path. The Prometheus operator would treat it as an environment variable
// in the configuration that all teams share, and either substitute it or fail. Any other "$" is left alone, because
// Prometheus would escape the resulting "%" a second time.
func withoutVariables(path string) string { return strings.ReplaceAll(path, "$(", "%24(") }

// renderServiceMonitors returns the ServiceMonitors for the workload and the workers. They set a fallback scrape
// protocol, so that Prometheus 3 accepts a response without a valid Content-Type, as Prometheus 2 does. The monitors of
// a database and a queue do not need this, because their exporters always send a Content-Type.
//
// Prometheus sets the "job" label of the scraped series to the name of the Service. The alerts on requests select the
// workload's job, so they do not include requests to workers.
func renderServiceMonitors(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) (children []child.Child) {
	for _, p := range running {
		target := ScrapeEndpoint(app, p)
		if target == nil {
			continue
		}
		ref := kinds.ServiceMonitor.Named(app.Name)
		// The team may have its own monitor for a worker, which is likely to be named after the worker's Service. A
		// Service name cannot contain a dot, so a name with a dot avoids that conflict.
		if !p.IsWorkload() {
			ref.Name += ".worker" + strings.TrimPrefix(p.Label, app.Name)
		}
		metadata := objectMeta(app, snap)
		basic := monitorSpec{Selector: metav1.LabelSelector{MatchLabels: spec.Selector(p.Label)}, Endpoints: []Endpoint{*target}}
		// Exclude the queue's Services, to which the RabbitMQ operator copies the label that this monitor selects.
		basic.Selector.MatchExpressions = []metav1.LabelSelectorRequirement{
			{Key: "app.kubernetes.io/component", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"rabbitmq"}},
		}
		withProtocol := basic
		withProtocol.FallbackScrapeProtocol = "PrometheusText0.0.4"
		monitor := child.Custom(app, ref, metadata, withProtocol, kinds.Service.Named(p.Name))
		monitor.Fallback = child.Custom(app, ref, metadata, basic).Object
		children = append(children, monitor)
	}
	return children
}

// renderQueueMonitor returns the PodMonitor for the queue. Its name contains a dot to avoid a conflict with a team's
// own monitor, which is likely to be named after the queue.
func renderQueueMonitor(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	queue := spec.Queue(app)
	if !queue.Managed {
		return nil
	}
	desired := monitorSpec{
		Selector:            metav1.LabelSelector{MatchLabels: spec.QueuePods(app)},
		PodMetricsEndpoints: []Endpoint{{Port: "prometheus"}},
	}
	return []child.Child{child.Custom(app, kinds.PodMonitor.Named(app.Name+".queue"), objectMeta(app, snap), desired, queue.Ref)}
}

func renderDatabaseMonitor(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	database := spec.Database(app)
	if !database.Managed {
		return nil
	}
	ref := kinds.PodMonitor.Named(database.Name)
	return []child.Child{child.Custom(app, ref, objectMeta(app, snap), instanceMonitor(database.Name), database.Ref)}
}

// instanceMonitor returns the spec of a PodMonitor that scrapes the instances of a CloudNativePG Cluster.
func instanceMonitor(cluster string) monitorSpec {
	return monitorSpec{
		Selector:            metav1.LabelSelector{MatchLabels: map[string]string{"cnpg.io/cluster": cluster}},
		PodMetricsEndpoints: []Endpoint{{Port: "metrics"}},
	}
}

// RetainedRefs returns the references to the PodMonitor and the PrometheusRule of a retained database, which is a
// database that the operator keeps after it was removed from the spec or its Application was deleted.
func RetainedRefs(app *v1alpha1.Application) []kinds.Ref {
	name := spec.Database(app).Name + ".retained"
	return []kinds.Ref{kinds.PodMonitor.Named(name), kinds.PrometheusRule.Named(name)}
}

// renderRetained renders the PodMonitor or the PrometheusRule of a retained database, depending on ref. The object is
// owned by the CloudNativePG Cluster with the given UID, not by the Application.
func renderRetained(
	app *v1alpha1.Application, settings site.Settings, cluster types.UID, ref kinds.Ref,
) runtime.ApplyConfiguration {
	owner := child.ClusterAsOwner(app, cluster)
	metadata := metav1.ObjectMeta{
		Labels:          labels.Merge(settings.MonitoringLabels, child.DataLabels(app)),
		OwnerReferences: []metav1.OwnerReference{owner},
	}
	if ref.Kind == kinds.PodMonitor {
		return child.Custom(app, ref, metadata, instanceMonitor(owner.Name)).Object
	}
	return child.Custom(app, ref, metadata, alerts.File{Groups: []alerts.Group{alerts.ForRetained(app)}}).Object
}
