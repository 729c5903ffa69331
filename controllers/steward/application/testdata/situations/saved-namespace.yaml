# NetworkPolicy shop.workload: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.worker.stream: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.processes: owned, condition "NetworkReady", needs [], after [NetworkPolicy shop.worker.stream]
# NetworkPolicy shop.database: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.drill: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.queue: owned, condition "NetworkReady", needs [], after []
# Cluster shop-db: retained, condition "DatabaseReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 15s): DataNotRestored: Cluster shop-db has not been created, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the Cluster from the backup of the namespace. To start empty instead, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=uid --field-manager=terdut-plugin
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
#   blocked (stalled false, retry 0s): Progressing: backups will start once Cluster shop-db is ready
# RabbitmqCluster shop-queue: retained, condition "QueueReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 15s): DataNotRestored: RabbitmqCluster shop-queue has not been created, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the RabbitmqCluster from the backup of the namespace. To start empty instead, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=uid --field-manager=terdut-plugin
# Secret shop-cache: once, condition "CacheReady", needs [], after []
#   blocked (stalled false, retry 15s): DataNotRestored: Secret shop-cache is missing, and the operator will not create it until 2026-12-03T09:14:00Z, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the Secret from the backup, or wait until then
# RedisFailover shop-cache: owned, condition "CacheReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: the password of the cache is being created
# NetworkPolicy shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# Service shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 15s): DataNotRestored: PersistentVolumeClaim shop-data has not been created, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the PersistentVolumeClaim from the backup of the namespace. To start empty instead, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=uid --field-manager=terdut-plugin
# Secret shop: once, condition "WorkloadReady", needs [], after []
#   blocked (stalled false, retry 15s): DataNotRestored: Secret shop is missing, and the operator will not create it until 2026-12-03T09:14:00Z, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the Secret from the backup, or wait until then
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Secret shop.key: once, condition "WorkloadReady", needs [], after []
#   blocked (stalled false, retry 15s): DataNotRestored: Secret shop.key is missing, and the operator will not create it until 2026-12-03T09:14:00Z, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the Secret from the backup, or wait until then
# Deployment shop: owned, condition "WorkloadReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Job shop-migration: once, condition "MigrationReady", needs [Cluster shop-db RedisFailover shop-cache Service shop-cache RabbitmqCluster shop-queue PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 15s): DataNotRestored: Cluster shop-db has not been created, because the Application appears to be restored from a backup, or copied from an existing Application. Restore the Cluster from the backup of the namespace. To start empty instead, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=uid --field-manager=terdut-plugin
# Deployment shop-stream: owned, condition "WorkersReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop-stream: owned, condition "WorkersReady", needs [Deployment shop-stream], after []
# CronJob shop-tidy: owned, condition "JobsReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# HTTPRoute shop: owned, condition "RouteReady", needs [], after [Service shop]
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# ServiceMonitor shop: owned, condition "MonitoringReady", needs [Service shop], after []
# PodMonitor shop-db: owned, condition "MonitoringReady", needs [Cluster shop-db], after []
# PodMonitor shop.queue: owned, condition "MonitoringReady", needs [RabbitmqCluster shop-queue], after []
