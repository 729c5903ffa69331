# Cluster shop-db: retained, condition "DatabaseReady", needs [], after []
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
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
---
# Backup shop-db-first: once, condition "BackupReady", needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  annotations:
    platform.steward.sh/made-for: backups/prod.shop-db-20261203t091200-17
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop-db-first
  namespace: prod
spec:
  cluster:
    name: shop-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  target: primary
---
# Backup shop-db-requested: once, condition "", needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata:
  annotations:
    platform.steward.sh/made-for: request 011ac006e95f049a backups/prod.shop-db-20261203t091200-17
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop-db-requested
  namespace: prod
spec:
  cluster:
    name: shop-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  target: primary
---
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [Cluster shop-db PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop]
#   blocked (stalled false, retry 0s): SecretNotFound: the pods will start once the database's operator has written the credentials to Secret "shop-db-app"; this is normal only at first
# CronJob shop.backup: owned, condition "VolumeBackupReady", needs [PersistentVolumeClaim shop-data ServiceAccount shop], after []
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# PodMonitor shop-db: owned, condition "MonitoringReady", needs [Cluster shop-db], after []
