---
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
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
  receivers:
  - name: team
    webhookConfigs:
    - urlSecret:
        key: internalURL
        name: shop-terdut-webhook
  route:
    groupBy:
    - alertname
    matchers:
    - matchType: =
      name: application
      value: shop
    - matchType: =
      name: severity
      value: critical
    receiver: team
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    cnpg.io/hibernation: "off"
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
  enablePDB: false
  imageName: ghcr.io/cloudnative-pg/postgresql:17
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: "1"
      memory: 2Gi
  storage:
    size: 20Gi
    storageClass: fast
---
apiVersion: v1
data:
  APP_NAME: shop
  APP_TEAM: payments
  APP_TIER: standard
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
---
apiVersion: v1
data:
  815343e19f341226: 'a: 1'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-files
  namespace: prod
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  replicas: 4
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
        platform.steward.sh/files-hash: d01effb1b76368c9
        platform.steward.sh/secrets-hash: ddf7c0bea73d2bdb95ee4b9d375ab1a7
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --fast
        command:
        - serve
        env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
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
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        - name: AMQP_URL
          valueFrom:
            secretKeyRef:
              key: connection_string
              name: shop-queue-default-user
        - name: RABBITMQ_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-queue-default-user
        - name: RABBITMQ_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-queue-default-user
        - name: RABBITMQ_USER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-queue-default-user
        - name: RABBITMQ_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-queue-default-user
        - name: PGHOST
          value: pooler
        - name: REDIS_URL
          value: $(REDIS_URL)/1
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              key: password
              name: own
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: true
        - configMapRef:
            name: settings
        image: example.com/shop:1
        name: shop
        ports:
        - containerPort: 8080
          name: http
          protocol: TCP
        - containerPort: 9090
          name: metrics
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 5
        resources:
          limits:
            cpu: 50m
            memory: 2Gi
          requests:
            cpu: 50m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /etc/shop/a b.yaml
          name: files
          readOnly: true
          subPath: 815343e19f341226
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - configMap:
          name: shop-files
        name: files
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop-cache
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - valkey-server
        - --save
        - ""
        - --requirepass
        - $(PASSWORD)
        - --maxmemory
        - "402653184"
        - --maxmemory-policy
        - allkeys-lru
        env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        image: docker.io/valkey/valkey:8.1
        name: cache
        ports:
        - containerPort: 6379
          name: redis
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  hostnames:
  - shop.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: public
    namespace: infra
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: shop
      port: 8080
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
  podSelector:
    matchLabels:
      platform.steward.sh/application: shop-cache
  policyTypes:
  - Ingress
---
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
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  unhealthyPodEvictionPolicy: AlwaysAllow
---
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
---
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
    - expr: sum(increase(http_server_request_duration_seconds_count{namespace="prod",job="shop",http_response_status_code!=""}[5m]))
        / 5 or sum(increase(http_requests_total{namespace="prod",job="shop",code!=""}[5m]))
        / 5
      labels:
        application: shop
        namespace: prod
      record: application:http_requests:increase1m
    - expr: sum(increase(http_server_request_duration_seconds_count{namespace="prod",job="shop",http_response_status_code=~"5.."}[5m]))
        / 5 or sum(increase(http_requests_total{namespace="prod",job="shop",code=~"5.."}[5m]))
        / 5
      labels:
        application: shop
        namespace: prod
      record: application:http_failures:increase1m
    - alert: ErrorBudgetBurnsFast
      annotations:
        description: At this rate, the failures that an availability of 99 % allows
          in 30 days are used up within 5 days. Look at what changed last (kubectl
          -n prod rollout history deployment/shop) and at the errors in kubectl -n
          prod logs deployment/shop.
        summary: shop answers many requests with errors
      expr: (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1h])
        > 14.4 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[5m])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[5m])
        > 14.4 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1h])
        >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[6h])
        > 6 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[30m])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[30m])
        > 6 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        >= 10)
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: ErrorBudgetBurnsSlowly
      annotations:
        description: At this rate, an availability of 99 % in 30 days is missed. Look
          at what changed last (kubectl -n prod rollout history deployment/shop) and
          at the errors in kubectl -n prod logs deployment/shop.
        summary: shop has failed more requests for days than its objective allows
      expr: (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
        > 3 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[2h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[2h])
        > 3 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[3d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[3d])
        > 1 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[6h])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[6h])
        > 1 * (1 - 99 / 100) and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[3d])
        >= 10)
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: RequestsFail
      annotations:
        description: This also counts where requests are rare. Look at what changed
          last (kubectl -n prod rollout history deployment/shop) and at the errors
          in kubectl -n prod logs deployment/shop.
        summary: shop failed more than 5 % of its requests within a day
      expr: sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[1d])
        > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="prod",application="shop"}[1d])
        >= 10
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: RequestsAreSlow
      annotations:
        description: Within half an hour, more than 1 % of the requests took longer,
          and at least ten. Look at the CPU of the pods (kubectl -n prod top pods),
          and at the database and other services that shop calls.
        summary: shop answers too many requests later than after 300ms
      expr: (histogram_quantile(scalar(clamp_max(1 - 10 / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[30m]),
        0.99)), sum by (le) (rate(http_server_request_duration_seconds_bucket{namespace="prod",job="shop"}[30m])))
        or histogram_quantile(scalar(clamp_max(1 - 10 / sum_over_time(application:http_requests:increase1m{namespace="prod",application="shop"}[30m]),
        0.99)), sum by (le) (rate(http_request_duration_seconds_bucket{namespace="prod",job="shop"}[30m]))))
        > 0.3
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: NoRequestMetrics
      annotations:
        description: 'Prometheus finds neither http_requests_total with the label
          code nor http_server_request_duration_seconds_count. Check port and path
          in spec.observability.metrics of Application prod/shop, or set enabled:
          false there.'
        summary: 'nobody notices when requests to shop fail: it has no metrics of
          them'
      expr: max(up{namespace="prod",job="shop"}) unless on() application:http_requests:increase1m{namespace="prod",application="shop"}
      for: 1d
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoReadyPod
      annotations:
        description: kubectl -n prod describe application.platform.steward.sh shop
          says why.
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
    - alert: CrashLooping
      annotations:
        description: It was restarted three times within half an hour. Find it with
          kubectl -n prod get pods -l platform.steward.sh/application=shop, and look
          at the end of kubectl -n prod logs POD --previous.
        summary: a pod of shop ends again and again
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseVolumeNearlyFull
      annotations:
        description: 'PostgreSQL stops when it is full. Raise spec.database.storage
          of Application prod/shop. If the volume fills quickly, look for WAL that
          is not archived: kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.'
        summary: less than 15 % of a volume of database shop-db is free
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
        description: 'PostgreSQL refuses new ones when all are. Each pod of shop holds
          a pool, and a rollout starts more pods: make the pool smaller, or lower
          spec.scaling.maxReplicas of Application prod/shop.'
        summary: more than 80 % of the connections of database shop-db are in use
      expr: max(sum by (pod) (cnpg_backends_total{namespace="prod",pod=~"shop-db-[0-9]+"})
        / on (pod) cnpg_pg_settings_setting{namespace="prod",pod=~"shop-db-[0-9]+",name="max_connections"})
        > 0.8
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseBackupTooOld
      annotations:
        description: 'Look at the last ones: kubectl -n prod get backups.postgresql.cnpg.io,
          and describe the one that failed.'
        summary: database shop-db has no backup of the last 192 hours
      expr: time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 192 * 3600 and time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 192 * 3600
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
---
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  annotations:
    platform.steward.sh/deletion-policy: Delete
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-queue
  namespace: prod
spec:
  persistence:
    storage: 10Gi
    storageClassName: fast
  replicas: 3
  resources:
    limits:
      memory: 512Mi
    requests:
      cpu: 250m
      memory: 512Mi
  terminationGracePeriodSeconds: 600
---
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
spec:
  cluster:
    name: shop-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 1 * * 0
---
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
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  ports:
  - name: http
    port: 8080
    targetPort: http
  - name: metrics
    port: 9090
    targetPort: metrics
  selector:
    platform.steward.sh/application: shop
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  selector:
    platform.steward.sh/application: shop-cache
---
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
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
---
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
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop
  namespace: prod
spec:
  endpoints:
  - interval: 30s
    path: /metrics
    port: metrics
  selector:
    matchLabels:
      platform.steward.sh/application: shop
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  kind: alertmanager
  name: shop
  teamRef:
    name: payments
