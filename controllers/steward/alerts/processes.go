package alerts

import (
	"slices"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// processAlerts returns the alerts on the workers, the scheduled jobs, the migration and the rollout. A suspended
// Application gets only the alerts on its workers.
func processAlerts(app *v1alpha1.Application, parts Parts) (rules []rule) {
	for _, worker := range parts.Workers {
		rules = append(rules, workerAlerts(app, parts, worker)...)
	}
	if app.Spec.Suspended {
		return rules
	}
	for _, job := range parts.Jobs {
		rules = append(rules, jobFailed(job))
	}
	for _, job := range parts.JobsNotStarted {
		rules = append(rules, rule{
			name: "JobNotStarted", severity: warning, lasting: "5m", expr: "vector(1)", labels: map[string]string{"cronjob": job},
			summary:     "job " + job + " of $app is due but cannot start",
			description: seeCause,
		})
	}
	if parts.Migration {
		rules = append(rules, migrationFailed(parts.MigrationFailed))
	}
	return append(rules, rolloutAlerts(parts)...)
}

// migrationFailed returns the alert for a failed migration. The alert normally reads the metrics of the migration Job.
// If the operator has already seen the failure, the alert fires unconditionally, because the Job may have been deleted
// or may be kept running by an injected container.
func migrationFailed(seen bool) rule {
	failed := rule{
		name: "MigrationFailed", severity: warning,
		expr:        `max(kube_job_failed{namespace="$namespace",job_name="$app-migration",condition="true"}) == 1`,
		summary:     "the migration of $app has failed, so the new version is not being rolled out",
		description: seeCauseAndFix,
	}
	if seen {
		failed.expr = "vector(1)"
	}
	return failed
}

// rolloutAlerts returns the alerts for an Application that does not run the revision in its spec, because the rollout
// failed or was rolled back. Both are warnings. If no pod is ready at all, the urgent NoReadyPod alert fires too.
func rolloutAlerts(parts Parts) (rules []rule) {
	if parts.RolloutFailed {
		rules = append(rules, rule{
			name: "RolloutFailed", severity: warning, expr: "vector(1)",
			summary:     "the new pods of $app are not becoming ready",
			description: seeCauseAndFix,
		})
	}
	if parts.RolledBack {
		rules = append(rules, rule{
			name: "RolledBack", severity: warning, expr: "vector(1)",
			summary:     "$app has been rolled back, so it runs an earlier revision than its spec describes",
			description: seeCauseAndFix,
		})
	}
	return rules
}

// mostlyDown returns a variant of the NoReadyPod alert for pods without a readiness probe. Such pods are briefly ready
// after each crash. The alert uses the median number of ready pods over two minutes, so that these moments do not reset
// its "for" timer.
func mostlyDown(app *v1alpha1.Application, deployment string) rule {
	down := deploymentDown(app, "NoReadyPod", deployment)
	selector := `{namespace="$namespace",deployment="` + deployment + `"}`
	down.expr = "max(quantile_over_time(0.5, kube_deployment_status_replicas_ready" + selector + "[2m])) < 1" +
		" and max(kube_deployment_spec_replicas" + selector + ") > 0"
	return down
}

// unlessDraining returns a PromQL suffix that suppresses the NoReadyPod alert while a terminating pod is still
// finishing its work. It returns "" if the Deployment is not listed in parts.MayDrain.
//
// A pod counts as working until its deletion timestamp, which marks the end of its grace period. A pod on a lost node
// does not count.
func unlessDraining(parts Parts, deployment string) string {
	if !slices.Contains(parts.MayDrain, deployment) {
		return ""
	}
	pods := `kube_pod_info{namespace="$namespace",created_by_kind="ReplicaSet",created_by_name=~"` + deployment + `-[a-z0-9]+"}`
	return ` unless on () (kube_pod_deletion_timestamp{namespace="$namespace"} > time()` +
		" and on (pod) (" + pods + " unless on (node) " + nodeIsLost + "))"
}

func workerAlerts(app *v1alpha1.Application, parts Parts, worker string) []rule {
	name, labels := "$app-"+worker, map[string]string{"worker": worker}
	down := mostlyDown(app, name)
	down.expr += unlessDraining(parts, app.Name+"-"+worker)
	down.labels = labels
	return []rule{down, podsDegraded(name, labels), {
		name: "CrashLooping", severity: warning, labels: labels,
		expr:    `max(increase(kube_pod_container_status_restarts_total{namespace="$namespace",container="` + name + `"}[30m])) >= 3`,
		summary: "a pod of " + name + " keeps restarting",
		description: "The container has restarted at least three times in the last 30 minutes. " +
			"See kubectl terdut logs -n $namespace $app --process " + worker + " --previous.",
	}}
}

// jobFailed returns the alert for a scheduled job. It fires after a failed run, and resolves after the next successful
// run.
func jobFailed(job string) rule {
	runs := `namespace="$namespace",job_name=~"$app-` + job + `-[0-9]+"`
	return rule{
		name: "JobFailed", severity: warning, labels: map[string]string{"cronjob": job},
		expr: "max(kube_job_status_start_time{" + runs + "} and on (job_name) kube_job_failed{" + runs + `,condition="true"} == 1)` +
			` >= (max(kube_cronjob_status_last_successful_time{namespace="$namespace",cronjob="$app-` + job + `"}) or vector(0))`,
		summary:     "the last run of job " + job + " of $app has failed",
		description: "See kubectl terdut logs -n $namespace $app --process " + job + ".",
	}
}
