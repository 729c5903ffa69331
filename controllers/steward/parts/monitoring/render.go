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
	// FallbackScrapeProtocol is known to the Prometheus operator from 0.79.1 on.
	FallbackScrapeProtocol string `json:"fallbackScrapeProtocol,omitempty"`
}

// Endpoint says where and how often Prometheus scrapes a pod.
type Endpoint struct {
	Port     string `json:"port"`
	Path     string `json:"path,omitempty"`
	Interval string `json:"interval,omitempty"`
}

// Render returns the alerts, the monitors, and the probe of the route. url is the address of the route.
func Render(
	app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, url string,
) []child.Child {
	return slices.Concat(
		renderRules(app, snap, choice, running),
		renderServiceMonitor(app, snap, running),
		renderDatabaseMonitor(app, snap),
		renderProbe(app, snap, running, url),
	)
}

// objectMeta returns metadata with our labels and the site's monitoring labels. Ours win: caches and selectors need
// them.
func objectMeta(app *v1alpha1.Application, snap *live.Snapshot) metav1.ObjectMeta {
	return metav1.ObjectMeta{Labels: labels.Merge(snap.Site.MonitoringLabels, child.Labels(app))}
}

// ScrapeEndpoint returns where the workload has its metrics, or nil if it is not scraped.
func ScrapeEndpoint(app *v1alpha1.Application, running []spec.Process) *Endpoint {
	workload := app.Spec.Workload
	var metrics v1alpha1.Metrics
	if o := app.Spec.Observability; o != nil && o.Metrics != nil {
		metrics = *o.Metrics
	}
	if workload == nil || len(workload.AllPorts()) == 0 || !ptr.Deref(metrics.Enabled, true) {
		return nil
	}
	ports := spec.PortsOf(running[0])
	wanted := cmp.Or(metrics.Port, "metrics")
	i := slices.IndexFunc(ports, func(p v1alpha1.Port) bool { return wanted == p.Name || wanted == fmt.Sprint(p.ContainerPort) })
	return &Endpoint{
		Port:     ports[max(i, 0)].Name,
		Path:     withoutVariables(cmp.Or(metrics.Path, "/metrics")),
		Interval: spec.Effective(app).ScrapeInterval,
	}
}

// withoutVariables escapes $(NAME) in a path. The Prometheus operator would replace it in the configuration of all teams, or fail.
// Any other $ stays, because Prometheus would escape the escape.
func withoutVariables(path string) string { return strings.ReplaceAll(path, "$(", "%24(") }

// renderServiceMonitor returns the monitor of the workload. It has Prometheus 3 read a response without a proper
// Content-Type, as Prometheus 2 does. The exporter of a database always sends one.
func renderServiceMonitor(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) []child.Child {
	target := ScrapeEndpoint(app, running)
	if target == nil {
		return nil
	}
	ref := kinds.ServiceMonitor.Named(app.Name)
	metadata := objectMeta(app, snap)
	basic := monitorSpec{Selector: metav1.LabelSelector{MatchLabels: spec.Selector(app.Name)}, Endpoints: []Endpoint{*target}}
	withProtocol := basic
	withProtocol.FallbackScrapeProtocol = "PrometheusText0.0.4"
	monitor := child.Custom(app, ref, metadata, withProtocol, kinds.Service.Named(app.Name))
	monitor.Fallback = child.Custom(app, ref, metadata, basic).Object
	return []child.Child{monitor}
}

func renderDatabaseMonitor(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	database := spec.Database(app)
	if !database.Managed {
		return nil
	}
	ref := kinds.PodMonitor.Named(database.Name)
	return []child.Child{child.Custom(app, ref, objectMeta(app, snap), instanceMonitor(database.Name), database.Ref)}
}

// instanceMonitor returns the spec of a PodMonitor for the instances of a Cluster.
func instanceMonitor(cluster string) monitorSpec {
	return monitorSpec{
		Selector:            metav1.LabelSelector{MatchLabels: map[string]string{"cnpg.io/cluster": cluster}},
		PodMetricsEndpoints: []Endpoint{{Port: "metrics"}},
	}
}

// RetainedRefs names the monitor and the alerts of a retained database.
func RetainedRefs(app *v1alpha1.Application) []kinds.Ref {
	name := spec.Database(app).Name + ".retained"
	return []kinds.Ref{kinds.PodMonitor.Named(name), kinds.PrometheusRule.Named(name)}
}

// renderRetained renders one object of [RetainedRefs]. The Cluster with the UID owns it.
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
