package app

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/budget"
	"git.ryuvia.com/niklas/terdut-operator/controllers/tend/sandbox"
)

// Metrics is a Prometheus collector for the state, budget and expiry of all Apps. It lists the Apps from the cache on
// each scrape, so the series of a deleted App disappear automatically.
type Metrics struct{ Client client.Reader }

var (
	infoGauge = prometheus.NewDesc("tend_app_info", "Information about an App. The value is always 1.",
		[]string{"name", "class", "owner", "state", "cost"}, nil)
	budgetGauge = prometheus.NewDesc("tend_app_budget_ratio", "Fraction of its monthly budget that an App has spent.",
		[]string{"name", "owner"}, nil)
	expiryGauge = prometheus.NewDesc("tend_app_expiry_timestamp_seconds",
		"Unix time at which an App expires and is suspended.", []string{"name", "owner"}, nil)
)

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(descriptions chan<- *prometheus.Desc) {
	descriptions <- infoGauge
	descriptions <- budgetGauge
	descriptions <- expiryGauge
}

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	apps := &v1alpha1.AppList{}
	if m.Client.List(ctx, apps) != nil {
		// The cache has not synced yet. Skip these metrics, because reporting an error would fail the whole scrape.
		return
	}
	for i := range apps.Items {
		app, cost, owner := &apps.Items[i], "", sandbox.Owner(&apps.Items[i])
		if c := app.Status.CostStatus; c != nil {
			cost = string(c.State)
			if limit := budget.Number(c.Limit); limit > 0 {
				metrics <- prometheus.MustNewConstMetric(budgetGauge, prometheus.GaugeValue, budget.Number(c.Spent)/limit, app.Name, owner)
			}
		}
		if expiry := sandbox.Expiry(app); expiry != nil {
			metrics <- prometheus.MustNewConstMetric(expiryGauge, prometheus.GaugeValue, float64(expiry.Unix()), app.Name, owner)
		}
		metrics <- prometheus.MustNewConstMetric(infoGauge, prometheus.GaugeValue, 1,
			app.Name, app.Spec.ClassRef.Name, owner, string(app.Status.State), cost)
	}
}
