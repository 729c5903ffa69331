# NetworkPolicy shop.workload: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.worker.stream: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.processes: owned, condition "NetworkReady", needs [], after [NetworkPolicy shop.worker.stream]
# NetworkPolicy shop.database: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.drill: owned, condition "NetworkReady", needs [], after []
# NetworkPolicy shop.queue: owned, condition "NetworkReady", needs [], after []
# Cluster shop-db: retained, condition "DatabaseReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 0s): DataLost: Cluster shop-db no longer exists, and will not be replaced by an empty database. It had no backups. If an older archive exists, you can name it in spec.database.restore. To start empty, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=cluster --field-manager=terdut-plugin
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
#   blocked (stalled false, retry 0s): Progressing: backups will start once Cluster shop-db is ready
# RabbitmqCluster shop-queue: retained, condition "QueueReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# Secret shop-cache: once, condition "CacheReady", needs [], after []
# RedisFailover shop-cache: owned, condition "CacheReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# NetworkPolicy shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# Service shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 15s): DataLost: PersistentVolumeClaim shop-data no longer exists, and will not be replaced by an empty volume. To use a snapshot or the old PersistentVolume, create the claim with the annotation terdut.ryuvia.com/owner=Application/shop. To start empty, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=claim --field-manager=terdut-plugin
# Secret shop: once, condition "WorkloadReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Secret shop.key: once, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Job shop-migration: once, condition "MigrationReady", needs [Cluster shop-db RedisFailover shop-cache Service shop-cache RabbitmqCluster shop-queue PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled true, retry 0s): DataLost: Cluster shop-db no longer exists, and will not be replaced by an empty database. It had no backups. If an older archive exists, you can name it in spec.database.restore. To start empty, run: kubectl -n prod annotate --overwrite sapp shop platform.steward.sh/start-empty=cluster --field-manager=terdut-plugin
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
