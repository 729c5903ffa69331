# NetworkPolicy shop.workload: owned, condition "NetworkReady", needs [], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.workload
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchLabels:
          platform.steward.sh/application: front
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - front
    ports:
    - port: http
      protocol: TCP
    - port: 8080
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: gateway
    ports:
    - port: http
      protocol: TCP
    - port: 8080
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: prometheus
    ports:
    - port: http
      protocol: TCP
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      platform.steward.sh/application: shop
  policyTypes:
  - Ingress
---
# NetworkPolicy shop.worker.stream: owned, condition "NetworkReady", needs [], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.worker.stream
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchLabels:
          platform.steward.sh/application: front
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - front
    ports:
    - port: http
      protocol: TCP
    - port: 4000
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: gateway
    ports:
    - port: http
      protocol: TCP
    - port: 4000
      protocol: TCP
  podSelector:
    matchLabels:
      platform.steward.sh/application: shop.stream
  policyTypes:
  - Ingress
---
# NetworkPolicy shop.processes: owned, condition "NetworkReady", needs [], after [NetworkPolicy shop.worker.stream]
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.processes
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
  podSelector:
    matchLabels:
      platform.steward.sh/process-of: shop
  policyTypes:
  - Ingress
---
# NetworkPolicy shop.database: owned, condition "NetworkReady", needs [], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    platform.steward.sh/clients: reports
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.database
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          cnpg.io/cluster: shop-db
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
    - podSelector:
        matchLabels:
          platform.steward.sh/application: reports
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - reports
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchLabels:
          platform.steward.sh/application: front
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - front
    ports:
    - port: 5432
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: prometheus
    ports:
    - port: 9187
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: databaseOperator
    ports:
    - port: 8000
      protocol: TCP
    - port: 5432
      protocol: TCP
  podSelector:
    matchLabels:
      cnpg.io/cluster: shop-db
  policyTypes:
  - Ingress
---
# NetworkPolicy shop.drill: owned, condition "NetworkReady", needs [], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.drill
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop.drill
    ports:
    - port: 5432
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: databaseOperator
    ports:
    - port: 8000
      protocol: TCP
    - port: 5432
      protocol: TCP
  podSelector:
    matchLabels:
      cnpg.io/cluster: shop-db-drill
  policyTypes:
  - Ingress
---
# NetworkPolicy shop.queue: owned, condition "NetworkReady", needs [], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop.queue
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: rabbitmq
          app.kubernetes.io/name: shop-queue
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchLabels:
          platform.steward.sh/application: front
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: web
      podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - front
    ports:
    - port: 5672
      protocol: TCP
    - port: 5671
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: prometheus
    ports:
    - port: 15692
      protocol: TCP
    - port: 15691
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: queueOperator
    ports:
    - port: 15672
      protocol: TCP
    - port: 15671
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: shop-queue
  policyTypes:
  - Ingress
---
# Cluster shop-db: retained, condition "DatabaseReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# ScheduledBackup shop-db: owned, condition "BackupReady", needs [Cluster shop-db], after []
#   blocked (stalled false, retry 0s): Progressing: backups will start once Cluster shop-db is ready
# RabbitmqCluster shop-queue: retained, condition "QueueReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# Secret shop-cache: once, condition "CacheReady", needs [], after []
# RedisFailover shop-cache: owned, condition "CacheReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# NetworkPolicy shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
    - podSelector:
        matchLabels:
          redisfailovers.databases.spotahome.com/name: shop-cache
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: infra
      podSelector:
        matchLabels:
          app: cacheOperator
    ports:
    - port: 6379
      protocol: TCP
    - port: 26379
      protocol: TCP
  podSelector:
    matchLabels:
      redisfailovers.databases.spotahome.com/name: shop-cache
  policyTypes:
  - Ingress
---
# Service shop-cache: owned, condition "CacheReady", needs [RedisFailover shop-cache], after []
# PersistentVolumeClaim shop-data: retained, condition "VolumeReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
# Secret shop: once, condition "WorkloadReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Secret shop.key: once, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [], after [NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the migration
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Job shop-migration: once, condition "MigrationReady", needs [Cluster shop-db RedisFailover shop-cache Service shop-cache RabbitmqCluster shop-queue PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop NetworkPolicy shop.workload NetworkPolicy shop.worker.stream NetworkPolicy shop.processes NetworkPolicy shop.database NetworkPolicy shop.drill NetworkPolicy shop.queue]
#   blocked (stalled false, retry 0s): Progressing: waiting for the database to be ready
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
