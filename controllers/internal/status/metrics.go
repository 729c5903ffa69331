package status

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Metrics is a Prometheus collector that exports the status conditions of all the operator's custom resources. It lists
// the resources from the cache on every scrape, so the series of a deleted resource disappear automatically.
type Metrics struct {
	// Client reads the resources from the cache.
	Client client.Reader
	// Kinds maps the name of each exported kind to an empty list of that kind.
	Kinds map[string]client.ObjectList
}

var conditionGauge = prometheus.NewDesc("terdut_operator_condition_timestamp_seconds",
	"Time of the last status transition of each condition of the operator's custom resources.",
	[]string{"kind", "namespace", "name", "condition", "status", "reason"}, nil)

// Describe implements prometheus.Collector.
func (m *Metrics) Describe(descriptions chan<- *prometheus.Desc) { descriptions <- conditionGauge }

// Collect implements prometheus.Collector.
func (m *Metrics) Collect(metrics chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	for kind, empty := range m.Kinds {
		list, ok := empty.DeepCopyObject().(client.ObjectList)
		if !ok || m.Client.List(ctx, list, client.UnsafeDisableDeepCopy) != nil {
			// The cache may not have synced yet. Skip this kind, because reporting an invalid metric would make the
			// whole scrape fail.
			continue
		}
		// The error is ignored because the callback never returns one.
		_ = meta.EachListItem(list, func(item runtime.Object) error {
			if object, ok := item.(Object); ok {
				conditions, _, _ := object.StatusFields()
				for _, c := range *conditions {
					metrics <- prometheus.MustNewConstMetric(conditionGauge, prometheus.GaugeValue,
						float64(c.LastTransitionTime.Unix()),
						kind, object.GetNamespace(), object.GetName(), c.Type, string(c.Status), c.Reason)
				}
			}
			return nil
		})
	}
}
