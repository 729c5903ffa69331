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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cache"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Render returns the alerts, the monitors, and the probe of the route, which has the address url.
func Render(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process, url string) []child.Child {
	return slices.Concat(
		renderRules(app, snap, choice, running),
		renderServiceMonitor(app, snap, running),
		renderDatabaseMonitor(app, snap),
		renderProbe(app, snap, running, url),
	)
}

// monitorSpec is the spec of a ServiceMonitor or a PodMonitor.
type monitorSpec struct {
	Selector            metav1.LabelSelector `json:"selector"`
	Endpoints           []endpoint           `json:"endpoints,omitempty"`
	PodMetricsEndpoints []endpoint           `json:"podMetricsEndpoints,omitempty"`
	// FallbackScrapeProtocol is known to the Prometheus operator from 0.79.1 on.
	FallbackScrapeProtocol string `json:"fallbackScrapeProtocol,omitempty"`
}

type endpoint struct {
	Port     string `json:"port"`
	Path     string `json:"path,omitempty"`
	Interval string `json:"interval,omitempty"`
}

// monitoringMeta returns our labels and those of the site. Ours win: caches and selectors need them.
func monitoringMeta(app *v1alpha1.Application, snap *live.Snapshot) metav1.ObjectMeta {
	return metav1.ObjectMeta{Labels: labels.Merge(snap.Site.MonitoringLabels, child.Labels(app))}
}

// ScrapeEndpoint returns where the workload has its metrics, or nil if it is not scraped.
func ScrapeEndpoint(app *v1alpha1.Application, running []spec.Process) *endpoint {
	workload, block := app.Spec.Workload, v1alpha1.Metrics{}
	if o := app.Spec.Observability; o != nil && o.Metrics != nil {
		block = *o.Metrics
	}
	if workload == nil || len(workload.AllPorts()) == 0 || !ptr.Deref(block.Enabled, true) {
		return nil
	}
	ports, wanted := spec.PortsOf(running[0]), cmp.Or(block.Port, "metrics")
	i := slices.IndexFunc(ports, func(p v1alpha1.Port) bool { return wanted == p.Name || wanted == fmt.Sprint(p.ContainerPort) })
	return &endpoint{Port: ports[max(i, 0)].Name, Path: cmp.Or(block.Path, "/metrics"), Interval: spec.Effective(app).ScrapeInterval}
}

// renderServiceMonitor returns the monitor of the workload. It has Prometheus 3 read a response without a proper Content-Type, as
// Prometheus 2 does. The exporter of a database always sends one.
func renderServiceMonitor(app *v1alpha1.Application, snap *live.Snapshot, running []spec.Process) []child.Child {
	target := ScrapeEndpoint(app, running)
	if target == nil {
		return nil
	}
	ref, metadata := kinds.ServiceMonitor.Named(app.Name), monitoringMeta(app, snap)
	older := monitorSpec{Selector: metav1.LabelSelector{MatchLabels: spec.Selector(app.Name)}, Endpoints: []endpoint{*target}}
	desired := older
	desired.FallbackScrapeProtocol = "PrometheusText0.0.4"
	monitor := child.Custom(app, ref, metadata, desired, kinds.Service.Named(app.Name))
	monitor.Fallback = child.Custom(app, ref, metadata, older).Object
	return []child.Child{monitor}
}

func renderDatabaseMonitor(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	database := spec.Database(app)
	if !database.Managed {
		return nil
	}
	return []child.Child{child.Custom(app, kinds.PodMonitor.Named(database.Name), monitoringMeta(app, snap), instanceMonitor(database.Name), database.Ref)}
}

func instanceMonitor(cluster string) monitorSpec {
	return monitorSpec{Selector: metav1.LabelSelector{MatchLabels: map[string]string{"cnpg.io/cluster": cluster}}, PodMetricsEndpoints: []endpoint{{Port: "metrics"}}}
}

// RetainedMonitoring returns the monitor and the alerts of a retained database.
func RetainedMonitoring(app *v1alpha1.Application) []kinds.Ref {
	name := spec.Database(app).Name + ".retained"
	return []kinds.Ref{kinds.PodMonitor.Named(name), kinds.PrometheusRule.Named(name)}
}

// forRetained renders one object of [RetainedMonitoring]. The Cluster with the UID owns it.
func forRetained(app *v1alpha1.Application, settings site.Settings, cluster types.UID, ref kinds.Ref) runtime.ApplyConfiguration {
	owner := child.ClusterAsOwner(app, cluster)
	metadata := metav1.ObjectMeta{Labels: labels.Merge(settings.MonitoringLabels, child.DataLabels(app)), OwnerReferences: []metav1.OwnerReference{owner}}
	if ref.Kind == kinds.PodMonitor {
		return child.Custom(app, ref, metadata, instanceMonitor(owner.Name)).Object
	}
	return child.Custom(app, ref, metadata, alerts.File{Groups: []alerts.Group{alerts.ForRetained(app)}}).Object
}

// renderRules returns the alerts on all parts that are ours. It needs no other child, so that one part
// that is missing leaves the others watched.
func renderRules(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) []child.Child {
	hosts, warnings := probedHosts(app, snap)
	parts := watchedParts(app, snap, choice, running)
	parts.Route = len(hosts) > 0
	begin, testWarnings := testAlertStart(app, snap)
	parts.TestAlert = begin
	group := alerts.For(app, spec.Effective(app), parts)
	if len(group.Rules) == 0 {
		return nil
	}
	rules := child.Custom(app, kinds.PrometheusRule.Named(app.Name), monitoringMeta(app, snap), alerts.File{Groups: []alerts.Group{group}})
	rules.Warnings = slices.Concat(warnings, testWarnings)
	return []child.Child{rules}
}

// watchedDeployment returns the sidecars and the autoscaler of the workload or of a worker.
func watchedDeployment(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, p spec.Process, worker string) alerts.Deployment {
	d := alerts.Deployment{Worker: worker, Sidecars: p.SidecarNames()}
	if process.HasOwnAutoscaler(app, snap, choice, p) {
		d.Scaling = p.Scaling
	}
	return d
}

func watchedParts(app *v1alpha1.Application, snap *live.Snapshot, choice *rollout.Choice, running []spec.Process) alerts.Parts {
	parts := alerts.Parts{
		Database: snap.Manages(spec.Database(app)), Backups: database.HasArchive(app, snap), Queue: snap.Manages(spec.Queue(app)), Cache: snap.Manages(spec.Cache(app)),
		DataLost: cmp.Or(guard.LostDatabase(app, snap), guard.LostVolume(app, snap)) != nil, BackupStoreLost: database.HasArchive(app, snap) && !snap.BackupStoreExists,
	}
	parts.DatabaseApart = parts.Database && app.Spec.Database.AntiAffinity != v1alpha1.AntiAffinityPreferred
	parts.Drill = drill.Alerts(app)
	if parts.Cache && cache.EvictionPolicy(app.Spec.Cache) == cache.NoEviction {
		parts.CacheCapacity = cache.Capacity(app.Spec.Cache)
	}
	for _, s := range append(spec.CacheVolumes(app), spec.Volume(app)) {
		if snap.Manages(s) {
			parts.Claims = append(parts.Claims, s.Name)
		}
	}
	parts.VolumeBackups = backup.VolumeAlerts(app, snap)
	parts.Migration = app.Spec.Migration != nil && !snap.Foreign.Has(spec.MigrationJob(app))
	parts.MigrationFailed = parts.Migration && (choice.MigrationHasFailed(app, snap) || snap.Migration.Hangs != "")
	parts.RolledBack = choice.RollbackTo != 0 && choice.Refusal == ""
	parts.RolloutFailed = !parts.RolledBack && choice.HasTimedOut(app, snap, choice.Run)
	for _, p := range running {
		switch name := strings.TrimPrefix(p.Name, app.Name+"-"); {
		case snap.Foreign.Has(p.Ref):
		case p.IsWorkload():
			parts.Workload = true
			parts.Requests = ScrapeEndpoint(app, running) != nil
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, ""))
		case p.Kind == kinds.Deployment:
			parts.Workers = append(parts.Workers, name)
			parts.Deployments = append(parts.Deployments, watchedDeployment(app, snap, choice, p, name))
		default:
			parts.Jobs = append(parts.Jobs, name)
			if problem := snap.PodsOf(app, p.Ref).Run.Problem; problem != nil && problem.Reason == v1alpha1.ReasonJobNotStarted {
				parts.JobsNotStarted = append(parts.JobsNotStarted, name)
			}
		}
	}
	return parts
}
