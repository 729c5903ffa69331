package world

import "k8s.io/apimachinery/pkg/api/meta"

const monitoringGroup = "monitoring.coreos.com"

// WithMonitoring returns the mapper of a cluster that has the Prometheus operator. Most tests are faster without it.
func WithMonitoring() meta.RESTMapper {
	monitoring := meta.NewDefaultRESTMapper(nil)
	for _, k := range known().kinds {
		if k.Group == monitoringGroup {
			monitoring.Add(k.GroupVersionKind, meta.RESTScopeNamespace)
		}
	}
	return meta.MultiRESTMapper{known().mapper, monitoring}
}
