# NetworkPolicy shop.workload: owned, condition "NetworkReady", needs [], after []
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# NetworkPolicy shop.worker.stream: owned, condition "NetworkReady", needs [], after []
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# NetworkPolicy shop.processes: owned, condition "NetworkReady", needs [], after [NetworkPolicy shop.worker.stream]
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# NetworkPolicy shop.database: owned, condition "NetworkReady", needs [], after []
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# NetworkPolicy shop.drill: owned, condition "NetworkReady", needs [], after []
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# NetworkPolicy shop.queue: owned, condition "NetworkReady", needs [], after []
#   blocked (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
#   not ready (stalled true, retry 0s): PeersUnknown: spec.network would block connections from gateway, prometheus, databaseOperator, cacheOperator, queueOperator, because the site settings do not identify their pods. Ask the platform team to add them to modules.steward.site.peers, or remove spec.network. Until one of these is done, the operator creates no new NetworkPolicies
# Cluster shop-db: retained, condition "DatabaseReady", needs [], after []
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
#   blocked (stalled false, retry 0s): Progressing: backups will start once Cluster shop-db is ready
# RabbitmqCluster shop-queue: retained, condition "QueueReady", needs [], after []
# Secret shop-cache: once, condition "CacheReady", needs [], after []
# RedisFailover shop-cache: owned, condition "CacheReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: the password of the cache is being created
# NetworkPolicy shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
#   warning: the cache's NetworkPolicy does not allow connections from the Redis operator, which selects the master. Ask the platform team to set modules.steward.site.peers.cacheOperator
# Service shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
# Secret shop: once, condition "WorkloadReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Secret shop.key: once, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Job shop-migration: once, condition "MigrationReady", needs [Cluster shop-db RedisFailover shop-cache Service shop-cache RabbitmqCluster shop-queue PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled false, retry 0s): Progressing: waiting for Secret shop.key
# Deployment shop-stream: owned, condition "WorkersReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop-stream: owned, condition "WorkersReady", needs [Deployment shop-stream], after []
# CronJob shop-tidy: owned, condition "JobsReady", needs [], after []
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# HTTPRoute shop: owned, condition "RouteReady", needs [], after [Service shop]
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# ServiceMonitor shop: owned, condition "MonitoringReady", needs [Service shop], after []
# PodMonitor shop-db: owned, condition "MonitoringReady", needs [Cluster shop-db], after []
# PodMonitor shop.queue: owned, condition "MonitoringReady", needs [RabbitmqCluster shop-queue], after []
