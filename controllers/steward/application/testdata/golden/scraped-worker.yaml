--- # DatabaseReady, needs [], after []
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    cnpg.io/hibernation: "off"
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop-db
  namespace: prod
spec:
  bootstrap:
    initdb:
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  enablePDB: false
  instances: 1
  postgresql:
    parameters:
      client_connection_check_interval: 5s
      log_lock_waits: "on"
      shared_buffers: 128MB
      temp_file_limit: 5120MB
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
--- # DatabaseReady, needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  annotations:
    platform.steward.sh/made-for: ""
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop-db
  namespace: prod
spec:
  cluster:
    name: shop-db
  databaseReclaimPolicy: retain
  extensions:
  - ensure: present
    name: postgis
  name: app
  owner: app
--- # WorkloadReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  annotations:
    sealedsecrets.bitnami.com/managed: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
--- # WorkloadReady, needs [Secret shop], after []
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
data:
  APP_NAME: shop
  APP_TEAM: payments
  APP_TIER: development
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop.tile-key
  namespace: prod
stringData:
  TILE_KEY: <password>
--- # WorkloadReady, needs [Cluster shop-db], after [ServiceAccount shop ConfigMap shop]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: b7a6ff3780dce618
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/secrets-hash: workload
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  platform.steward.sh/application: shop
              matchLabelKeys:
              - pod-template-hash
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.tile-key
        image: example.com/maps:1
        name: shop
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
      enableServiceLinks: false
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
--- # WorkersReady, needs [Cluster shop-db], after [ServiceAccount shop ConfigMap shop]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: b7a6ff3780dce618
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.tiles
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop-tiles
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop.tiles
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.tiles
        platform.steward.sh/process-of: shop
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  platform.steward.sh/application: shop.tiles
              matchLabelKeys:
              - pod-template-hash
              topologyKey: topology.kubernetes.io/zone
            weight: 100
      automountServiceAccountToken: false
      containers:
      - args:
        - tiles
        env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.tile-key
        image: example.com/maps:1
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: shop-tiles
        ports:
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: metrics
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
      enableServiceLinks: false
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 35
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop.tiles
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
--- # WorkersReady, needs [Deployment shop-tiles], after []
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.tiles
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop-tiles
  namespace: prod
spec:
  ports:
  - name: metrics
    port: 9090
    targetPort: metrics
  selector:
    platform.steward.sh/application: shop.tiles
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
    platform.steward.sh/tier: development
    release: prometheus
  name: shop
  namespace: prod
spec:
  groups:
  - interval: 1m
    name: shop
    rules:
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop is down: none of its pods is ready'
      expr: max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="prod",deployment="shop"}[2m]))
        < 1 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process workload --previous.
        summary: a pod of shop keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-tiles is down: none of its pods is ready'
      expr: max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-tiles"}[2m]))
        < 1 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-tiles"})
        > 0 unless on () (kube_pod_deletion_timestamp{namespace="prod"} > time() and
        on (pod) (kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"shop-tiles-[a-z0-9]+"}
        unless on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0))
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: tiles
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop-tiles has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-tiles"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-tiles"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: tiles
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process tiles --previous.
        summary: a pod of shop-tiles keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop-tiles"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: tiles
    - alert: DatabaseDown
      annotations:
        description: See kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.
        summary: 'database shop-db is down: no primary instance is responding'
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
    - alert: NodeLost
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: node {{ $labels.node }}, which runs pods of shop, is not responding
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}|shop-tiles-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0 unless on (pod) kube_pod_status_phase{namespace="prod",phase=~"Succeeded|Failed"}
        == 1)
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DownOnLostNode
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }}
          is not responding'
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-tiles)-[a-z0-9]+"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment)
        kube_deployment_status_replicas_ready{namespace="prod"} == 0 and on (deployment)
        kube_deployment_spec_replicas{namespace="prod"} > 0
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
--- # MonitoringReady, needs [Service shop-tiles], after []
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
    release: prometheus
  name: shop.worker.tiles
  namespace: prod
spec:
  endpoints:
  - interval: 60s
    path: /metrics
    port: metrics
  fallbackScrapeProtocol: PrometheusText0.0.4
  selector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values:
      - rabbitmq
    matchLabels:
      platform.steward.sh/application: shop.tiles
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
    platform.steward.sh/tier: development
    release: prometheus
  name: shop-db
  namespace: prod
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      cnpg.io/cluster: shop-db
