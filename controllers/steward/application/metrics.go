package application

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Metrics exports what all Applications are. It reads the cache at each scrape, so that
// the series of an Application go with it.
type Metrics struct{ Client client.Reader }

var infoGauge = prometheus.NewDesc("steward_application_info",
	"What an Application is, always 1.", []string{"namespace", "name", "team", "tier", "phase"}, nil)

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(descriptions chan<- *prometheus.Desc) { descriptions <- infoGauge }

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	apps := &v1alpha1.ApplicationList{}
	if m.Client.List(ctx, apps, client.UnsafeDisableDeepCopy) != nil {
		return // the cache is being filled; an invalid metric would hide all others
	}
	for i := range apps.Items {
		app := &apps.Items[i]
		metrics <- prometheus.MustNewConstMetric(infoGauge, prometheus.GaugeValue, 1, app.Namespace, app.Name, app.Spec.Team, string(app.Spec.Tier), app.Status.Phase)
	}
}
