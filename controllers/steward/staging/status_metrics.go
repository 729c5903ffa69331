package staging

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

var stateGauge = prometheus.NewDesc("steward_database_image_state",
	"Why a database does not run the image of its catalog, or why its updates are not staged. The value is always 1.",
	[]string{"namespace", "name", "state"}, nil)

// Describe implements prometheus.Collector.
func (r *Reconciler) Describe(descriptions chan<- *prometheus.Desc) { descriptions <- stateGauge }

// Collect implements prometheus.Collector. It exports the [AnnotationState] of each cached Cluster that has one.
func (r *Reconciler) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	// If the cache has not synced yet, report nothing, because an invalid metric would fail the whole scrape.
	clusters, _ := listClusters(ctx, r.Reader)
	for i := range clusters {
		cluster := &clusters[i]
		if state := annotation(cluster, AnnotationState); state != "" {
			metrics <- prometheus.MustNewConstMetric(stateGauge, prometheus.GaugeValue, 1,
				cluster.GetNamespace(), cluster.GetName(), state)
		}
	}
}
