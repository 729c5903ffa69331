package alerts

import (
	"fmt"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func cacheAlerts(app *v1alpha1.Application, capacity int64) []rule {
	down := deploymentDown(app, "CacheDown", "$cache")
	servers := `pod=~"$cache-[a-z0-9]+-[a-z0-9]{5}",container="cache"`
	// A highly available cache runs as a StatefulSet. Checking for any ready pod is enough, because a Redis replica is
	// not ready without a master.
	if hasFailover(app) {
		down.expr = noServerIsReady
		servers = `pod=~"rfr-$cache-[0-9]",container="redis"`
	}
	if capacity == 0 {
		return []rule{down}
	}
	return []rule{down, {
		name: "CacheNearlyFull", severity: urgent(app), lasting: "5m",
		expr:    fmt.Sprintf(`max(container_memory_rss{namespace="$namespace",%s}) > 0.9 * %d`, servers, capacity),
		summary: "cache $cache is more than 90% full",
		description: "When the cache is full, it rejects new keys and jobs. Check that the workers are keeping up, " +
			"or increase spec.cache.size of Application $namespace/$app.",
	}}
}

// cacheHasNoMaster returns the alert for a highly available cache whose Service has no ready endpoint although some
// Redis servers are ready. If no server is ready, CacheDown fires instead. The expression checks both Endpoints and
// EndpointSlices, because kube-state-metrics exports one or the other depending on its version.
func cacheHasNoMaster(app *v1alpha1.Application) rule {
	const (
		endpoints = `namespace="$namespace",endpoint="$cache"`
		slices    = `namespace="$namespace",endpointslice=~"$cache-[a-z0-9]{5}"`
	)
	return rule{
		name: "CacheHasNoMaster", severity: urgent(app), lasting: "3m",
		expr: "count(kube_endpoint_info{" + endpoints + "} or kube_endpointslice_info{" + slices + "})" +
			" unless count(kube_endpoint_address{" + endpoints + `,ready="true"}` +
			" or kube_endpointslice_endpoints{" + slices + `,ready="true"})` +
			" unless " + noServerIsReady,
		summary: "cache $cache is down: its Service does not point to a master",
		description: "The Redis operator points the Service to a new master only while all Redis servers and " +
			"Sentinels are running. The output of " + describeApplication + " shows which of them is down.",
	}
}

const noServerIsReady = `max(kube_statefulset_status_replicas_ready{namespace="$namespace",statefulset="rfr-$cache"}) == 0`

func hasFailover(app *v1alpha1.Application) bool {
	return app.Spec.Cache != nil && app.Spec.Cache.HighAvailability
}

func volumeAlerts(app *v1alpha1.Application, claims []string) []rule {
	if len(claims) == 0 {
		return nil
	}
	selector := `{namespace="$namespace",persistentvolumeclaim=~"` + strings.Join(claims, "|") + `"}`
	below := func(percent int, name, severity, lasting string) rule {
		return rule{
			name: name, severity: severity, lasting: lasting,
			expr: fmt.Sprintf("100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes%s"+
				" / kubelet_volume_stats_capacity_bytes%[1]s) < %d", selector, percent),
			summary:     fmt.Sprintf("volume {{ $labels.persistentvolumeclaim }} has less than %d%% free space", percent),
			description: "Increase the volume's storage size in Application $namespace/$app.",
		}
	}
	return []rule{below(5, "VolumeFull", urgent(app), "1m"), below(15, "VolumeNearlyFull", warning, "5m")}
}

func lossAlerts(app *v1alpha1.Application, parts Parts) (rules []rule) {
	if parts.DataLost {
		rules = append(rules, rule{
			name: "DataLost", severity: urgent(app), expr: "vector(1)",
			summary:     "the database or the volume of $app no longer exists",
			description: "The output of " + describeApplication + " shows how to restore the data.",
		})
	}
	if parts.BackupStoreLost {
		rules = append(rules, rule{
			name: "BackupStoreLost", severity: urgent(app), lasting: "5m", expr: "vector(1)",
			summary: "the backup store of database $db no longer exists",
			description: "Without its backup store, the database cannot be backed up and cannot fail over. Recreate " +
				"the ObjectStore in namespace $namespace.",
		})
	}
	return rules
}
