package status

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Metrics exports the conditions of all objects. It reads the cache at each scrape, so that the
// series of an object go with it.
type Metrics struct {
	Client client.Reader
	// Kinds have an empty list for each kind.
	Kinds map[string]client.ObjectList
}

var conditionGauge = prometheus.NewDesc("terdut_operator_condition_timestamp_seconds",
	"Conditions of the resources of the operator, and since when each has had its status.",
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
			continue // the cache is being filled; an invalid metric would hide all others
		}
		_ = meta.EachListItem(list, func(item runtime.Object) error { // the function returns no error
			if object, ok := item.(Object); ok {
				conditions, _, _ := object.StatusFields()
				for _, c := range *conditions {
					metrics <- prometheus.MustNewConstMetric(conditionGauge, prometheus.GaugeValue, float64(c.LastTransitionTime.Unix()),
						kind, object.GetNamespace(), object.GetName(), c.Type, string(c.Status), c.Reason)
				}
			}
			return nil
		})
	}
}
