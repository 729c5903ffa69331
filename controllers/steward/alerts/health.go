package alerts

import (
	"fmt"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// unlessIdle is a suffix for a PromQL expression. It suppresses the alert while the workload is scaled to zero.
const unlessIdle = ` unless on () kube_deployment_spec_replicas{namespace="$namespace",deployment="$app"} == 0`

// deploymentDown returns an alert that fires when a Deployment has no ready pod. It does not fire if the Deployment is
// scaled to zero.
func deploymentDown(app *v1alpha1.Application, alert, deployment string) rule {
	selector := `{namespace="$namespace",deployment="` + deployment + `"}`
	return rule{
		name: alert, severity: urgent(app), lasting: "5m", needs: deployment,
		expr: "max(kube_deployment_status_replicas_ready" + selector + ") == 0" +
			" and max(kube_deployment_spec_replicas" + selector + ") > 0",
		summary:     deployment + " is down: none of its pods is ready",
		description: seeCause,
	}
}

func podAlerts(app *v1alpha1.Application, parts Parts) []rule {
	down := deploymentDown(app, "NoReadyPod", "$app")
	if len(app.Spec.Workload.AllPorts()) == 0 {
		down = mostlyDown(app, "$app")
	}
	down.expr += unlessDraining(parts, app.Name)
	return []rule{down, podsDegraded("$app", nil), {
		name: "CrashLooping", severity: warning,
		expr: `max(increase(kube_pod_container_status_restarts_total{namespace="$namespace",container="$app",` +
			`pod=~"$app-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3`,
		summary: "a pod of $app keeps restarting",
		description: "The container has restarted at least three times in the last 30 minutes. " +
			"See kubectl terdut logs -n $namespace $app --process workload --previous.",
	}}
}

const (
	volumes     = `{namespace="$namespace",persistentvolumeclaim=~"$db-[0-9]+"}`
	freeShare   = "min(kubelet_volume_stats_available_bytes" + volumes + " / kubelet_volume_stats_capacity_bytes" + volumes + ")"
	databaseAge = "time() - min(kube_persistentvolumeclaim_created" + volumes + ")"
	wasScraped  = "max(last_over_time(cnpg_collector_up{$instances}[1d]))"

	describeCluster = "kubectl -n $namespace describe cluster.postgresql.cnpg.io $db"
)

// databaseDown returns the alert for a database without a working primary. isAwaited is true while the database is
// being restored and nothing depends on it yet. The alert is then only a warning, because it can fire only as a result
// of metrics from an earlier database with the same name.
func databaseDown(app *v1alpha1.Application, isAwaited bool) rule {
	down := rule{
		name: "DatabaseDown", severity: urgent(app), lasting: "5m",
		expr: wasScraped + " unless max(cnpg_collector_up{$instances} == 1" +
			" unless on (pod) cnpg_pg_replication_in_recovery{$instances} == 1" +
			// Exclude a fenced instance, which keeps reporting its last value of cnpg_collector_up.
			" unless on (pod) cnpg_collector_fencing_on{$instances} == 1)",
		summary:     "database $db is down: no primary instance is responding",
		description: "See " + describeCluster + ".",
	}
	if isAwaited {
		down.severity = warning
		down.summary = "database $db is not up yet: its restore has not finished"
	}
	return down
}

func databaseAlerts(app *v1alpha1.Application) []rule {
	const growVolume = "PostgreSQL stops when the volume is full. Increase spec.database.storage of Application " +
		"$namespace/$app. If the volume is filling quickly, check for a missing standby or failed WAL archiving with " +
		describeCluster + "."
	return []rule{{
		// DatabaseDown misses repeated crashes, because each crash is over before that alert fires. The threshold is
		// two restarts, because a former primary restarts once after a normal switchover.
		name: "DatabaseRestarts", severity: warning, lasting: "5m",
		expr:    `max by (pod) (increase(kube_pod_container_status_restarts_total{$instances,container="postgres"}[1h])) >= 2`,
		summary: "instance {{ $labels.pod }} of database $db keeps restarting",
		description: "The instance has restarted at least twice in the last hour. Check its last state with " +
			"kubectl -n $namespace describe pod {{ $labels.pod }}. " +
			"If the reason is OOMKilled, increase spec.database.size of Application $namespace/$app.",
	}, {
		name: "NoDatabaseMetrics", severity: warning, lasting: "5m",
		expr:        databaseAge + " > 3600 unless " + wasScraped,
		summary:     "Prometheus has no metrics for database $db, so an outage would not raise an alert",
		description: "Check that Prometheus selects PodMonitor $namespace/$db, and see " + describeCluster + ".",
	}, {
		name: "DatabaseVolumeFull", severity: urgent(app), lasting: "1m",
		expr:        freeShare + " < 0.05",
		summary:     "a volume of database $db has less than 5% free space",
		description: growVolume,
	}, {
		name: "DatabaseVolumeNearlyFull", severity: warning, lasting: "5m",
		expr:        freeShare + " < 0.15",
		summary:     "a volume of database $db has less than 15% free space",
		description: growVolume,
	}, {
		name: "DatabaseConnectionsNearlyUsed", severity: warning, lasting: "5m",
		expr: `max(sum by (pod) (cnpg_backends_total{$instances})` +
			` / on (pod) cnpg_pg_settings_setting{$instances,name="max_connections"}) > 0.8`,
		summary: "database $db is using more than 80% of its connection limit",
		description: "At the limit, PostgreSQL rejects new connections. Each pod of $app has its own connection " +
			"pool, and a rollout adds pods. Make the pools smaller, lower spec.scaling.maxReplicas, or raise " +
			"spec.database.maxConnections of Application $namespace/$app. Changing maxConnections restarts the database.",
	}}
}

// postgresAlerts returns the alerts about slow developments in PostgreSQL that end with a stopped database. The storage
// parameter is the size of one instance's disk, in bytes.
func postgresAlerts(storage int64) []rule {
	const slots = `{$instances,slot_name!~"_cnpg_.*"}`
	return []rule{{
		name: "DatabaseSlotInactive", severity: warning, lasting: "15m",
		expr: fmt.Sprintf("max by (slot_name) (cnpg_pg_replication_slots_pg_wal_lsn_diff%s > %d"+
			" and on (pod, slot_name) cnpg_pg_replication_slots_active%[1]s == 0"+
			" unless on (pod) cnpg_pg_replication_in_recovery{$instances} == 1)", slots, storage/10),
		summary: "replication slot {{ $labels.slot_name }} of database $db has no consumer, and is filling the volume",
		description: "PostgreSQL keeps all WAL that the slot's consumer has not read, which is now more than a tenth of " +
			"the volume. Restart the consumer, or ask the platform team to drop the slot with pg_drop_replication_slot.",
	}, {
		name: "DatabaseTransactionIDOld", severity: warning, lasting: "15m",
		expr:    "max(cnpg_pg_database_xid_age{$instances}) > 1e9 or max(cnpg_pg_database_mxid_age{$instances}) > 1e9",
		summary: "database $db has used half of its transaction IDs since its last complete vacuum",
		description: "PostgreSQL rejects writes once all of them are used. Look for what blocks the vacuum: a long " +
			"transaction in pg_stat_activity, a prepared one in pg_prepared_xacts, or a slot in pg_replication_slots.",
	}}
}

// noBackups waits an hour, because a new namespace may receive its ObjectStore after its first Application.
var noBackups = rule{
	name: "DatabaseBackupTooOld", severity: warning, lasting: "1h", expr: "vector(1)",
	summary: "the database of $app is not backed up",
	description: "Either the namespace has no ObjectStore, or $app uses the database of another Application that has no " +
		"backups. The output of " + describeApplication + " shows which. If the database " +
		"needs no backups, set spec.database.backup.enabled to false in the Application that manages it.",
}

func backupAlerts(app *v1alpha1.Application, schedule string) []rule {
	const backupAge = "time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{$instances})"
	hours := backupHours(schedule, parseLikeCloudNativePG)
	return []rule{{
		name: "DatabaseArchivingFails", severity: urgent(app), lasting: "15m",
		expr:    "max(cnpg_pg_stat_archiver_last_failed_time{$instances} - cnpg_pg_stat_archiver_last_archived_time{$instances}) > 0",
		summary: "database $db cannot archive its WAL",
		description: "New data is not being backed up, and the unarchived WAL is filling the volume. Check the " +
			"ObjectStore, and see " + describeCluster + ".",
	}, {
		name: "DatabaseBackupTooOld", severity: warning, lasting: "5m",
		expr:    fmt.Sprintf("%s > %d * 3600 unless %s <= %[2]d * 3600", databaseAge, hours, backupAge),
		summary: fmt.Sprintf("database $db has not been backed up for %d hours", hours),
		description: "List the backups with kubectl -n $namespace get backups.postgresql.cnpg.io, and describe any that failed. " +
			"Then take a backup with kubectl terdut backup -n $namespace $app.",
	}}
}
