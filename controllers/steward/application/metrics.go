package application

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Metrics is a Prometheus collector that exports the team, tier, phase and drill results of every Application. It lists
// the Applications from the cache on each scrape, so the series of a deleted Application disappear automatically.
type Metrics struct{ Client client.Reader }

var infoGauge = prometheus.NewDesc("steward_application_info",
	"The team, tier and phase of an Application, as labels. The value is always 1.",
	[]string{"namespace", "name", "team", "tier", "phase"}, nil)

var (
	drillSuccessGauge = prometheus.NewDesc("steward_restore_drill_last_success_timestamp_seconds",
		"Start time of the last successful restore drill, or 0 if no drill has succeeded.",
		[]string{"namespace", "name"}, nil)
	drillDurationGauge = prometheus.NewDesc("steward_restore_drill_duration_seconds",
		"Duration of the last restore drill, labeled with its result.", []string{"namespace", "name", "result"}, nil)
)

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(descriptions chan<- *prometheus.Desc) {
	descriptions <- infoGauge
	descriptions <- drillSuccessGauge
	descriptions <- drillDurationGauge
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	apps := &v1alpha1.ApplicationList{}
	if m.Client.List(ctx, apps, client.UnsafeDisableDeepCopy) != nil {
		// The cache has not synced yet. Report nothing, because an invalid metric would fail the whole scrape.
		return
	}
	for i := range apps.Items {
		app := &apps.Items[i]
		metrics <- prometheus.MustNewConstMetric(infoGauge, prometheus.GaugeValue, 1,
			app.Namespace, app.Name, app.Spec.Team, string(app.Spec.Tier), app.Status.Phase)
		collectDrills(app, metrics)
	}
}

func collectDrills(app *v1alpha1.Application, metrics chan<- prometheus.Metric) {
	drills := app.Status.Drill
	if drills == nil {
		return
	}
	var success int64
	if drills.LastSuccess != nil {
		success = drills.LastSuccess.Unix()
	}
	metrics <- prometheus.MustNewConstMetric(drillSuccessGauge, prometheus.GaugeValue, float64(success), app.Namespace, app.Name)
	if last := drills.Last; last != nil {
		seconds := float64(last.DurationSeconds)
		metrics <- prometheus.MustNewConstMetric(drillDurationGauge, prometheus.GaugeValue, seconds,
			app.Namespace, app.Name, last.Result)
	}
}
