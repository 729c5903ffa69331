--- # DatabaseReady, needs [], after []
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    cnpg.io/hibernation: "off"
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
spec:
  bootstrap:
    recovery:
      recoveryTarget:
        targetTime: "2026-12-01T10:00:00Z"
      source: restored-archive
  enablePDB: false
  externalClusters:
  - name: restored-archive
    plugin:
      isWALArchiver: false
      name: barman-cloud.cloudnative-pg.io
      parameters:
        barmanObjectName: backups
        serverName: payments-shop-db-20261103t091200-17
  imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
      serverName: prod.shop-db-20261203t091200-17
  postgresql:
    parameters:
      client_connection_check_interval: 5s
      log_lock_waits: "on"
      shared_buffers: 128MB
  resources:
    limits:
      memory: 512Mi
    requests:
      cpu: 250m
      memory: 512Mi
  smartShutdownTimeout: 15
  storage:
    size: 10Gi
    storageClass: fast
--- # BackupReady, needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    name: shop-db
    uid: ""
spec:
  cluster:
    name: shop-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 3 * * *
  target: primary
--- # MonitoringReady, needs [], after []
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop
  namespace: prod
spec:
  groups:
  - interval: 1m
    name: shop
    rules:
    - alert: DatabaseDown
      annotations:
        description: See kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.
        summary: 'database shop-db is not up yet: its restore has not finished'
      expr: max(last_over_time(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"}[1d]))
        unless max(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"} == 1
        unless on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1 unless on (pod) cnpg_collector_fencing_on{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1)
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseRestarts
      annotations:
        description: The instance has restarted at least twice in the last hour. Check
          its last state with kubectl -n prod describe pod {{ $labels.pod }}. If the
          reason is OOMKilled, increase spec.database.size of Application prod/shop.
        summary: instance {{ $labels.pod }} of database shop-db keeps restarting
      expr: max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="prod",pod=~"shop-db-[0-9]+",container="postgres"}[1h]))
        >= 2
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoDatabaseMetrics
      annotations:
        description: Check that Prometheus selects PodMonitor prod/shop-db, and see
          kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.
        summary: Prometheus has no metrics for database shop-db, so an outage would
          not raise an alert
      expr: time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 3600 unless max(last_over_time(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"}[1d]))
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseVolumeFull
      annotations:
        description: PostgreSQL stops when the volume is full. Increase spec.database.storage
          of Application prod/shop. If the volume is filling quickly, check for a
          missing standby or failed WAL archiving with kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: a volume of database shop-db has less than 5% free space
      expr: min(kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        < 0.05
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseVolumeNearlyFull
      annotations:
        description: PostgreSQL stops when the volume is full. Increase spec.database.storage
          of Application prod/shop. If the volume is filling quickly, check for a
          missing standby or failed WAL archiving with kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: a volume of database shop-db has less than 15% free space
      expr: min(kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        < 0.15
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseConnectionsNearlyUsed
      annotations:
        description: At the limit, PostgreSQL rejects new connections. Each pod of
          shop has its own connection pool, and a rollout adds pods. Make the pools
          smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections
          of Application prod/shop. Changing maxConnections restarts the database.
        summary: database shop-db is using more than 80% of its connection limit
      expr: max(sum by (pod) (cnpg_backends_total{namespace="prod",pod=~"shop-db-[0-9]+"})
        / on (pod) cnpg_pg_settings_setting{namespace="prod",pod=~"shop-db-[0-9]+",name="max_connections"})
        > 0.8
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseSlotInactive
      annotations:
        description: PostgreSQL keeps all WAL that the slot's consumer has not read,
          which is now more than a tenth of the volume. Restart the consumer, or ask
          the platform team to drop the slot with pg_drop_replication_slot.
        summary: replication slot {{ $labels.slot_name }} of database shop-db has
          no consumer, and is filling the volume
      expr: max by (slot_name) (cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="prod",pod=~"shop-db-[0-9]+",slot_name!~"_cnpg_.*"}
        > 1073741824 and on (pod, slot_name) cnpg_pg_replication_slots_active{namespace="prod",pod=~"shop-db-[0-9]+",slot_name!~"_cnpg_.*"}
        == 0 unless on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1)
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseTransactionIDOld
      annotations:
        description: 'PostgreSQL rejects writes once all of them are used. Look for
          what blocks the vacuum: a long transaction in pg_stat_activity, a prepared
          one in pg_prepared_xacts, or a slot in pg_replication_slots.'
        summary: database shop-db has used half of its transaction IDs since its last
          complete vacuum
      expr: max(cnpg_pg_database_xid_age{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 1e9 or max(cnpg_pg_database_mxid_age{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 1e9
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseArchivingFails
      annotations:
        description: New data is not being backed up, and the unarchived WAL is filling
          the volume. Check the ObjectStore, and see kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: database shop-db cannot archive its WAL
      expr: max(cnpg_pg_stat_archiver_last_failed_time{namespace="prod",pod=~"shop-db-[0-9]+"}
        - cnpg_pg_stat_archiver_last_archived_time{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 0
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseBackupTooOld
      annotations:
        description: List the backups with kubectl -n prod get backups.postgresql.cnpg.io,
          and describe any that failed. Then take a backup with kubectl terdut backup
          -n prod shop.
        summary: database shop-db has not been backed up for 26 hours
      expr: time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="prod",pod=~"shop-db-[0-9]+"})
        <= 26 * 3600
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NodeLost
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: node {{ $labels.node }}, which runs pods of shop, is not responding
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"shop-db-[0-9]+"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0 unless on (pod) kube_pod_status_phase{namespace="prod",phase=~"Succeeded|Failed"}
        == 1)
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
--- # MonitoringReady, needs [Cluster shop-db], after []
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop-db
  namespace: prod
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      cnpg.io/cluster: shop-db
