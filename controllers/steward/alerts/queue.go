package alerts

import v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"

const (
	queueStatefulSet = `{namespace="$namespace",statefulset="$queue-server"}`
	queueReady       = "max(kube_statefulset_status_replicas_ready" + queueStatefulSet + ")"
)

// queueDown returns the alert for a queue in which half or more of the instances are not ready, or whose StatefulSet is
// missing. The StatefulSet can be missing because the RabbitMQ operator deletes it to expand the disks, and does not
// recreate it if the expansion fails.
func queueDown(app *v1alpha1.Application) rule {
	const (
		hasRun = "max(max_over_time(kube_statefulset_status_replicas_ready" + queueStatefulSet + "[7d])) > 0"
		// The StatefulSet's series also disappear when kube-state-metrics is down or the queue is deleted. In those
		// cases the series of the queue's Service disappears too, so requiring it prevents a false alert.
		exists = `count(kube_service_info{namespace="$namespace",service="$queue"})`
	)
	expr := queueReady + " / max(kube_statefulset_replicas" + queueStatefulSet + ") <= 0.5"
	if !app.Spec.Suspended {
		expr += " or (" + hasRun + " and " + exists + " unless " + queueReady + ")"
	}
	return rule{
		name: "QueueDown", severity: urgent(app), lasting: "5m",
		expr:    expr,
		summary: "queue $queue is down: half or more of its instances are not ready, or its StatefulSet is missing",
		description: "See kubectl -n $namespace describe rabbitmqcluster $queue. If expanding its disks has failed, " +
			"ask the platform team to set spec.persistence.storage back to its previous value.",
	}
}

// queueAlerts returns the alerts for a RabbitMQ queue. Some of them use RabbitMQ's own metrics, because its pods stay
// ready while it blocks publishers.
func queueAlerts(app *v1alpha1.Application) []rule {
	const (
		instances = `namespace="$namespace",pod=~"$queue-server-[0-9]+"`
		alarms    = `{__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",` + instances + "}"
		growDisk  = "ask the platform team to increase spec.persistence.storage of RabbitmqCluster " +
			"$namespace/$queue, but only if its StorageClass has allowVolumeExpansion enabled. Without volume " +
			"expansion, the queue's pods are not replaced until the size is set back to its previous value."
	)
	degraded := statefulSetDegraded("QueueDegraded", "queue $queue", "$queue-server")
	degraded.description = "Classic queues that are stored on the missing instance are unavailable. " + degraded.description
	return []rule{queueDown(app), degraded, {
		// A resource alarm on one instance blocks publishers on all instances. last_over_time keeps a single failed
		// scrape from resetting the alert's "for" timer.
		name: "QueueBlocked", severity: urgent(app), lasting: "5m",
		expr:    "max(last_over_time(" + alarms + "[2m])) == 1",
		summary: "queue $queue is blocking all publishers because it is low on memory or disk space",
		description: "Publishers hang until the consumers catch up, so check that the consumers are running. To add " +
			"memory, increase spec.queue.size of Application $namespace/$app. If QueueDiskNearlyFull is also firing, " + growDisk,
	}, {
		// RabbitMQ blocks publishers when 2 GB of disk space remain, which is a fifth of its volume. The free space
		// thresholds of other volumes would fire too late, so this alert compares with RabbitMQ's own limit.
		name: "QueueDiskNearlyFull", severity: warning, lasting: "5m",
		expr: "min(rabbitmq_disk_space_available_bytes{" + instances + "}" +
			" / rabbitmq_disk_space_available_limit_bytes{" + instances + "}) < 1.5",
		summary: "a disk of queue $queue is nearly full",
		description: "RabbitMQ will block all publishers before the disk is completely full. Check that the " +
			"consumers are keeping up, or " + growDisk,
	}, {
		name: "NoQueueMetrics", severity: warning, lasting: "1h",
		expr:    queueReady + " > 0 unless count(" + alarms + ")",
		summary: "Prometheus has no metrics for queue $queue, so blocked publishers would not raise an alert",
		description: "Check that Prometheus selects PodMonitor $namespace/$app.queue, and look for an error on the " +
			"Targets page of Prometheus.",
	}}
}
