package alerts

import (
	"fmt"
	"strings"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// Deployment describes the sidecars and the autoscaler of the workload or of a worker.
type Deployment struct {
	// Worker is the name of the worker in the spec. It is empty for the workload.
	Worker string
	// Sidecars lists the names of the sidecar containers.
	Sidecars []string
	// Scaling is the autoscaling configuration. It is nil unless the operator's own HorizontalPodAutoscaler scales the
	// Deployment.
	Scaling *v1alpha1.Scaling
}

// alerts returns the alerts on the Deployment's autoscaler and sidecars.
func (d Deployment) alerts(app *v1alpha1.Application) (rules []rule) {
	name := app.Name
	field := "spec.scaling"
	var labels map[string]string
	if d.Worker != "" {
		name += "-" + d.Worker
		field = "spec.workers[" + d.Worker + "].scaling"
		labels = map[string]string{"worker": d.Worker}
	}
	if s := d.Scaling; s != nil && max(s.MinReplicas, 1) < s.MaxReplicas {
		const replicas = `kube_horizontalpodautoscaler_status_current_replicas{namespace="$namespace",horizontalpodautoscaler=%q}`
		rules = append(rules, rule{
			name: "ScaledToMaximum", severity: warning, lasting: "30m", labels: labels,
			expr:    fmt.Sprintf("max("+replicas+") >= %d", name, s.MaxReplicas),
			summary: name + " is scaled to its maximum number of pods",
			description: "The autoscaler has been at its limit for 30 minutes. " +
				"Check the load (kubectl -n $namespace describe hpa " + name + "), " +
				"and raise " + field + ".maxReplicas if the load is legitimate.",
		})
	}
	if len(d.Sidecars) > 0 {
		const restarts = `kube_pod_init_container_status_restarts_total{namespace="$namespace",container=~%q,pod=~%q}`
		rules = append(rules, rule{
			name: "CrashLooping", severity: warning, labels: labels,
			expr:    fmt.Sprintf("max by (container) (increase("+restarts+"[30m])) >= 3", strings.Join(d.Sidecars, "|"), podsOf(name)),
			summary: "sidecar {{ $labels.container }} of " + name + " keeps restarting",
			description: "The sidecar has restarted at least three times in the last 30 minutes. " +
				"See kubectl -n $namespace logs deployment/" + name + " -c {{ $labels.container }} --previous.",
		})
	}
	return rules
}

// longestPrefix is the length to which Kubernetes truncates the name of a pod before it appends the random suffix.
const longestPrefix = 58

// podsOf returns a regular expression that matches the names of a Deployment's pods. It allows for truncated names.
func podsOf(deployment string) string {
	if len(deployment+"-0123456789-") <= longestPrefix {
		return deployment + "-[a-z0-9]+-[a-z0-9]{5}"
	}
	return fmt.Sprintf("%.*s[-a-z0-9]+", longestPrefix, deployment)
}

// podsOfCronJob is like podsOf, for a CronJob. The name of a CronJob has at most 52 characters, so truncation affects
// only the scheduled time that follows it.
func podsOfCronJob(cronJob string) string {
	if len(cronJob+"-29984940-") <= longestPrefix {
		return cronJob + "-[0-9]+-[a-z0-9]{5}"
	}
	return cronJob + "-[0-9]+[a-z0-9]{5}"
}
