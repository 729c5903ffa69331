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
    platform.steward.sh/tier: critical
  name: shop-db
  namespace: prod
spec:
  affinity:
    additionalPodAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              cnpg.io/cluster: shop-db
          topologyKey: topology.kubernetes.io/zone
        weight: 100
    podAntiAffinityType: preferred
  bootstrap:
    initdb:
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  enablePDB: true
  instances: 3
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
      serverName: prod.shop-db-20261203t091200
  postgresql:
    parameters:
      client_connection_check_interval: 5s
      log_lock_waits: "on"
      max_slot_wal_keep_size: 2560MB
      shared_buffers: 128MB
      temp_file_limit: 5120MB
    synchronous:
      dataDurability: required
      failoverQuorum: true
      method: any
      number: 1
  primaryUpdateMethod: switchover
  probes:
    startup:
      type: streaming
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
    platform.steward.sh/tier: critical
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
    platform.steward.sh/tier: critical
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
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
data:
  APP_NAME: shop
  APP_TEAM: payments
  APP_TIER: critical
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
--- # WorkloadReady, needs [Cluster shop-db], after [ServiceAccount shop ConfigMap shop]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 558daee295b7daec
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 3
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
        image: ghcr.io/org/payments-api:v1.0.0
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: shop
        ports:
        - containerPort: 8080
          name: http
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: http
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
            platform.steward.sh/application: shop
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
--- # WorkloadReady, needs [Deployment shop], after []
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
spec:
  ports:
  - name: http
    port: 8080
    targetPort: http
  selector:
    platform.steward.sh/application: shop
--- # WorkloadReady, needs [Deployment shop], after []
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
spec:
  maxReplicas: 12
  metrics:
  - resource:
      name: cpu
      target:
        averageUtilization: 70
        type: Utilization
    type: Resource
  minReplicas: 3
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop
--- # WorkloadReady, needs [Deployment shop], after []
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: critical
  name: shop
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  unhealthyPodEvictionPolicy: AlwaysAllow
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
    platform.steward.sh/tier: critical
    release: prometheus
  name: shop
  namespace: prod
spec:
  groups:
  - interval: 1m
    name: shop
    rules:
    - expr: sum(increase({__name__="http_server_request_duration_seconds_count",namespace="prod",job="shop",http_response_status_code!=""}[5m]))
        / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="prod",job="shop"}[5m]),
        "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1))
        / 5 or sum(increase({__name__="http_requests_total",namespace="prod",job="shop",code!=""}[5m]))
        / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="prod",job="shop",code!=""}[5m]))
        / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="prod",job="shop",http_response_status_code!=""}[5m]))
        / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="prod",job="shop"}[5m]),
        "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1))
        / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="prod",job="shop",status!=""}[5m]))
        / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="prod",job="shop",status!=""}[5m]))
        / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="prod",job="shop",status_code!=""}[5m]))
        / 5 or sum(increase({__name__="http_requests_total",namespace="prod",job="shop",status!=""}[5m]))
        / 5
      labels:
        application: shop
        namespace: prod
      record: application:http_requests:increase1m
    - expr: sum(increase({__name__="http_server_request_duration_seconds_count",namespace="prod",job="shop",http_response_status_code=~"5.."}[5m]))
        / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="prod",job="shop"}[5m]),
        "matches", "yes", "http.response.status_code", "5..") unless on (matches)
        vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="prod",job="shop",code=~"5.."}[5m]))
        / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="prod",job="shop",code=~"5.."}[5m]))
        / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="prod",job="shop",http_response_status_code=~"5.."}[5m]))
        / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="prod",job="shop"}[5m]),
        "matches", "yes", "http.response.status_code", "5..") unless on (matches)
        vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="prod",job="shop",status=~"5.."}[5m]))
        / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="prod",job="shop",status=~"5.."}[5m]))
        / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="prod",job="shop",status_code=~"5.."}[5m]))
        / 5 or sum(increase({__name__="http_requests_total",namespace="prod",job="shop",status=~"5.."}[5m]))
        / 5
      labels:
        application: shop
        namespace: prod
      record: application:http_failures:increase1m
    - alert: ErrorBudgetBurnsFast
      annotations:
        description: At this rate, the 30-day error budget for 99.9% availability
          will be used up within 5 days. Check the most recent changes (kubectl terdut
          history -n prod shop) and look for errors with kubectl terdut logs -n prod
          shop.
        summary: many requests to shop are failing
      expr: (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1h])
        > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[5m])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[5m])
        > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1h])
        >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[6h])
        > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[30m])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[30m])
        > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        >= 10)
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: ErrorBudgetBurnsSlowly
      annotations:
        description: At this rate, shop will miss its 30-day objective of 99.9% availability.
          Check the most recent changes (kubectl terdut history -n prod shop) and
          look for errors with kubectl terdut logs -n prod shop.
        summary: the error rate of shop has exceeded its objective for a long time
      expr: (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
        > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[2h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[2h])
        > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[3d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[3d])
        > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[6h])
        > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[3d])
        >= 10)
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: RequestsFail
      annotations:
        description: Unlike the error budget alerts, this alert also fires for a service
          with little traffic. Check the most recent changes (kubectl terdut history
          -n prod shop) and look for errors with kubectl terdut logs -n prod shop.
        summary: over 5% of requests to shop failed in the last day
      expr: sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
        > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        >= 10
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: MetricsDown
      annotations:
        description: The pods may be hanging. Until they are scraped again, failed
          requests do not raise an alert. The Targets page of Prometheus shows the
          scrape error.
        summary: Prometheus can no longer scrape any pod of shop
      expr: max(up{namespace="prod",job="shop"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
        unless on () kube_deployment_spec_replicas{namespace="prod",deployment="shop"}
        == 0
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: NoRequestMetrics
      annotations:
        description: 'Prometheus has not found any of the supported request counters.
          Check port, path and requestCounter in spec.observability.metrics of Application
          prod/shop, or set enabled: false there to turn off scraping. If the program''s
          metric and label names contain dots, write them with dots in the spec too.'
        summary: shop has no request metrics, so failed requests would not raise an
          alert
      expr: max(up{namespace="prod",job="shop"}) unless on() last_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
      for: 1h
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop is down: none of its pods is ready'
      expr: max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop"})
        == 0 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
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
    - alert: ScaledToMaximum
      annotations:
        description: The autoscaler has been at its limit for 30 minutes. Check the
          load (kubectl -n prod describe hpa shop), and raise spec.scaling.maxReplicas
          if the load is legitimate.
        summary: shop is scaled to its maximum number of pods
      expr: max(kube_horizontalpodautoscaler_status_current_replicas{namespace="prod",horizontalpodautoscaler="shop"})
        >= 12
      for: 30m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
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
        severity: critical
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
        severity: critical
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
    - alert: DatabaseDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause. If the standby does not recover, rebuild it as described
          in docs/operate/availability.md.
        summary: database shop-db is missing a standby{{ range query `max by (pod)
          (label_replace(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"},
          "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
          == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="prod",pod=~"shop-db-[0-9]+"}
          == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}, and cannot tolerate
          the loss of another instance
      expr: 0 < max(cnpg_pg_replication_streaming_replicas{namespace="prod",pod=~"shop-db-[0-9]+"}
        and on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 0) < 2
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        standbys: some
        team: payments
    - alert: DatabaseDegraded
      annotations:
        description: Writes are blocked until a standby is available again. The output
          of kubectl -n prod describe application.platform.steward.sh shop shows the
          cause.
        summary: database shop-db has no standby{{ range query `max by (pod) (label_replace(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"},
          "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
          == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="prod",pod=~"shop-db-[0-9]+"}
          == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}
      expr: max(cnpg_pg_replication_streaming_replicas{namespace="prod",pod=~"shop-db-[0-9]+"}
        and on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 0) == 0
      for: 3m
      labels:
        application: shop
        namespace: prod
        severity: critical
        standbys: none
        team: payments
    - alert: DatabaseSharesNode
      annotations:
        description: If that node fails, writes to the database are blocked. If the
          cluster has at least three nodes, set spec.database.antiAffinity of Application
          prod/shop to Required. To accept the risk instead, set it to Preferred.
        summary: instances of database shop-db share node {{ $labels.node }}
      expr: count by (node) (max by (node, pod) (kube_pod_info{namespace="prod",pod=~"shop-db-[0-9]+",node!=""}))
        > 1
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
        severity: critical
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
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+"}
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
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop)-[a-z0-9]+"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment)
        kube_deployment_status_replicas_ready{namespace="prod"} == 0 and on (deployment)
        kube_deployment_spec_replicas{namespace="prod"} > 0
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
--- # MonitoringReady, needs [Service shop], after []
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
    platform.steward.sh/tier: critical
    release: prometheus
  name: shop
  namespace: prod
spec:
  endpoints:
  - interval: 15s
    path: /metrics
    port: http
  fallbackScrapeProtocol: PrometheusText0.0.4
  selector:
    matchExpressions:
    - key: app.kubernetes.io/component
      operator: NotIn
      values:
      - rabbitmq
    matchLabels:
      platform.steward.sh/application: shop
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
    platform.steward.sh/tier: critical
    release: prometheus
  name: shop-db
  namespace: prod
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      cnpg.io/cluster: shop-db
