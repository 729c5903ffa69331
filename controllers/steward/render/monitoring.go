package render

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
)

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
func (r *renderer) monitoringMeta() metav1.ObjectMeta {
	return metav1.ObjectMeta{Labels: labels.Merge(r.in.Site.MonitoringLabels, r.appLabels())}
}

// scrapeEndpoint returns where the workload has its metrics, or nil if it is not scraped.
func (r *renderer) scrapeEndpoint() *endpoint {
	workload, block := r.app.Spec.Workload, v1alpha1.Metrics{}
	if o := r.app.Spec.Observability; o != nil && o.Metrics != nil {
		block = *o.Metrics
	}
	if workload == nil || len(workload.AllPorts()) == 0 || !ptr.Deref(block.Enabled, true) {
		return nil
	}
	ports, wanted := r.portsOf(r.processes[0]), cmp.Or(block.Port, "metrics")
	i := slices.IndexFunc(ports, func(p v1alpha1.Port) bool { return wanted == p.Name || wanted == fmt.Sprint(p.ContainerPort) })
	return &endpoint{Port: ports[max(i, 0)].Name, Path: cmp.Or(block.Path, "/metrics"), Interval: r.effective.ScrapeInterval}
}

// renderServiceMonitor returns the monitor of the workload. It has Prometheus 3 read a response without a proper Content-Type, as
// Prometheus 2 does. The exporter of a database always sends one.
func (r *renderer) renderServiceMonitor() []Child {
	target := r.scrapeEndpoint()
	if target == nil {
		return nil
	}
	ref, metadata := r.ref(ServiceMonitor), r.monitoringMeta()
	older := monitorSpec{Selector: metav1.LabelSelector{MatchLabels: selector(r.app.Name)}, Endpoints: []endpoint{*target}}
	desired := older
	desired.FallbackScrapeProtocol = "PrometheusText0.0.4"
	monitor := r.customResource(ref, metadata, desired, r.ref(Service))
	monitor.Fallback = r.customResource(ref, metadata, older).Object
	return []Child{monitor}
}

func (r *renderer) renderDatabaseMonitor() []Child {
	database := Database(r.app)
	if !database.Managed {
		return nil
	}
	return []Child{r.customResource(Ref{PodMonitor, database.Name}, r.monitoringMeta(), instanceMonitor(database.Name), database.Ref)}
}

func instanceMonitor(cluster string) monitorSpec {
	return monitorSpec{Selector: metav1.LabelSelector{MatchLabels: map[string]string{"cnpg.io/cluster": cluster}}, PodMetricsEndpoints: []endpoint{{Port: "metrics"}}}
}

// RetainedMonitoring returns the monitor and the alerts of a retained database.
func RetainedMonitoring(app *v1alpha1.Application) []Ref {
	name := Database(app).Name + ".retained"
	return []Ref{{PodMonitor, name}, {PrometheusRule, name}}
}

// ForRetained renders one object of [RetainedMonitoring]. The Cluster with the UID owns it.
func ForRetained(app *v1alpha1.Application, settings Site, cluster types.UID, ref Ref) runtime.ApplyConfiguration {
	r := &renderer{app: app}
	owner := r.clusterAsOwner()
	owner.UID = cluster
	metadata := metav1.ObjectMeta{Labels: labels.Merge(settings.MonitoringLabels, r.dataLabels()), OwnerReferences: []metav1.OwnerReference{owner}}
	if ref.Kind == PodMonitor {
		return r.customResource(ref, metadata, instanceMonitor(owner.Name)).Object
	}
	return r.customResource(ref, metadata, alerts.File{Groups: []alerts.Group{alerts.ForRetained(app)}}).Object
}

// renderRules returns the alerts on all parts that are ours. It needs no other child, so that one part
// that is missing leaves the others watched.
func (r *renderer) renderRules() []Child {
	hosts, warnings := r.probedHosts()
	parts := r.watchedParts()
	parts.Route = len(hosts) > 0
	begin, testWarnings := r.testAlertStart()
	parts.TestAlert = begin
	group := alerts.For(r.app, r.effective, parts)
	if len(group.Rules) == 0 {
		return nil
	}
	rules := r.customResource(r.ref(PrometheusRule), r.monitoringMeta(), alerts.File{Groups: []alerts.Group{group}})
	rules.Warnings = slices.Concat(warnings, testWarnings)
	return []Child{rules}
}

func (r *renderer) manages(s DataService) bool { return s.Managed && !r.in.Foreign.Has(s.Ref) }

// watchedDeployment returns the sidecars and the autoscaler of the workload or of a worker.
func (r *renderer) watchedDeployment(p Process, worker string) alerts.Deployment {
	d := alerts.Deployment{Worker: worker, Sidecars: p.sidecarNames()}
	if r.hasOwnAutoscaler(p) {
		d.Scaling = p.scaling
	}
	return d
}

func (r *renderer) watchedParts() alerts.Parts {
	parts := alerts.Parts{
		Database: r.manages(Database(r.app)), Backups: r.hasArchive(), Queue: r.manages(Queue(r.app)), Cache: r.manages(Cache(r.app)),
		DataLost: cmp.Or(r.lostDatabase(), r.lostVolume()) != nil, BackupStoreLost: r.hasArchive() && !r.in.BackupStoreExists,
	}
	parts.DatabaseApart = parts.Database && r.app.Spec.Database.AntiAffinity != v1alpha1.AntiAffinityPreferred
	parts.Drill = r.watchedDrill()
	if parts.Cache && evictionPolicy(r.app.Spec.Cache) == noEviction {
		parts.CacheCapacity = cacheCapacity(r.app.Spec.Cache)
	}
	for _, s := range append(cacheVolumes(r.app), Volume(r.app)) {
		if r.manages(s) {
			parts.Claims = append(parts.Claims, s.Name)
		}
	}
	parts.VolumeBackups = r.watchedVolumeBackups()
	parts.Migration = r.app.Spec.Migration != nil && !r.in.Foreign.Has(Migration(r.app))
	parts.MigrationFailed = parts.Migration && (r.migrationHasFailed() || r.in.Migration.Hangs != "")
	parts.RolledBack = r.choice.RollbackTo != 0 && r.choice.Refusal == ""
	parts.RolloutFailed = !parts.RolledBack && r.hasTimedOut(r.choice.Run)
	for _, p := range r.processes {
		switch name := strings.TrimPrefix(p.Name, r.app.Name+"-"); {
		case r.in.Foreign.Has(p.Ref):
		case p.IsWorkload():
			parts.Workload = true
			parts.Requests = r.scrapeEndpoint() != nil
			parts.Deployments = append(parts.Deployments, r.watchedDeployment(p, ""))
		case p.Kind == Deployment:
			parts.Workers = append(parts.Workers, name)
			parts.Deployments = append(parts.Deployments, r.watchedDeployment(p, name))
		default:
			parts.Jobs = append(parts.Jobs, name)
			if problem := r.pods(p.Ref).Run.Problem; problem != nil && problem.Reason == v1alpha1.ReasonJobNotStarted {
				parts.JobsNotStarted = append(parts.JobsNotStarted, name)
			}
		}
	}
	return parts
}
