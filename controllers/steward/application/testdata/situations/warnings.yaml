# Cluster shop-db: retained, condition "DatabaseReady", needs [], after []
#   warning: the database's disk will fill up, because PostgreSQL keeps 512 MB of WAL. Set spec.database.storage to at least 1Gi
#   warning: spec.database.maxConnections is 500, but the 512Mi of memory per instance is only enough for about 128 busy connections. Raise spec.database.size, or use smaller connection pools
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
#   blocked (stalled false, retry 0s): Progressing: backups will start once Cluster shop-db is ready
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
# Secret shop: once, condition "WorkloadReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
#   warning: spec.workload.env[A] refers to $(MISSING), which is not expanded unless Secret shop contains that key. Kubernetes does not expand variables that are set in the image
#   warning: spec.workload.resources.requests.memory is 512m, which is less than a megabyte. Write a size such as 512Mi
#   warning: because of spec.volume, the workload runs only one pod although its tier is critical. The service is down while that pod is replaced or its node is down. To avoid this, keep the files in a bucket, or in a new volume that is shared. To accept the downtime, set spec.workload.replicas to 1
#   warning: spec.workload.image has the tag latest or no tag, so pods can pull code whose migration has not run. Use a version tag or a digest
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Job shop-migration: once, condition "MigrationReady", needs [Cluster shop-db PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled false, retry 0s): Progressing: waiting for the database to be ready
#   warning: spec.workload.resources.requests.memory is 512m, which is less than a megabyte. Write a size such as 512Mi
# CronJob shop-never: owned, condition "JobsReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
#   warning: spec.workload.resources.requests.memory is 512m, which is less than a megabyte. Write a size such as 512Mi
#   warning: spec.jobs[never].schedule does not match any date, so it never runs. Check its day and month
# Ingress shop: owned, condition "RouteReady", needs [], after [Service shop]
#   warning: spec.route.timeout has no effect on an Ingress. Ask the platform team to set it in the Ingress controller, or use a Gateway
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# ServiceMonitor shop: owned, condition "MonitoringReady", needs [Service shop], after []
# PodMonitor shop-db: owned, condition "MonitoringReady", needs [Cluster shop-db], after []
