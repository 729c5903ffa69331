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
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
spec:
  bootstrap:
    initdb:
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  enablePDB: false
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
      shared_buffers: 512MB
      temp_file_limit: 10240MB
  resources:
    limits:
      memory: 2Gi
    requests:
      cpu: "1"
      memory: 2Gi
  smartShutdownTimeout: 15
  storage:
    size: 20Gi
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
  schedule: 0 0 1 * * 0
  target: primary
--- # QueueReady, needs [], after []
apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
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
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - podAffinityTerm:
          labelSelector:
            matchLabels:
              app.kubernetes.io/component: rabbitmq
              app.kubernetes.io/name: shop-queue
          topologyKey: kubernetes.io/hostname
        weight: 100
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
--- # QueueReady, needs [RabbitmqCluster shop-queue], after []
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
  name: shop-queue
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: shop-queue
  unhealthyPodEvictionPolicy: AlwaysAllow
--- # CacheReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
  ownerReferences:
  - apiVersion: platform.steward.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Application
    name: shop
    uid: uid
stringData:
  host: shop-cache.prod.svc
  password: <password>
  port: "6379"
  uri: redis://default:<password>@shop-cache.prod.svc:6379
--- # CacheReady, needs [], after []
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/cache-image: docker.io/valkey/valkey:9.1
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
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/secrets-hash: cache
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
        - volatile-lru
        env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        image: docker.io/valkey/valkey:9.1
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
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 30
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 30
--- # CacheReady, needs [Deployment shop-cache], after []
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
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
  podSelector:
    matchLabels:
      platform.steward.sh/application: shop-cache
  policyTypes:
  - Ingress
--- # CacheReady, needs [Deployment shop-cache], after []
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
    platform.steward.sh/tier: standard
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
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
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
--- # WorkloadReady, needs [], after []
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
  name: shop-files-d01effb1b76368c9
  namespace: prod
--- # WorkloadReady, needs [Cluster shop-db Deployment shop-cache Service shop-cache RabbitmqCluster shop-queue], after [ServiceAccount shop ConfigMap shop ConfigMap shop-files-d01effb1b76368c9]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 7c097cb49196e933
    platform.steward.sh/secret-filled: "true"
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
  minReadySeconds: 10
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
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: d01effb1b76368c9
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
        - name: STEWARD_REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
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
        - name: AMQP_URL
          value: amqp://$(RABBITMQ_USER):$(RABBITMQ_PASSWORD)@$(RABBITMQ_HOST):$(RABBITMQ_PORT)
        - name: PGHOST
          value: pooler
        - name: REDIS_URL
          value: $(STEWARD_REDIS_URL)/1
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
            optional: false
        - configMapRef:
            name: settings
        image: example.com/shop:1
        lifecycle:
          preStop:
            sleep:
              seconds: 5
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
            memory: 2Gi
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
      volumes:
      - configMap:
          name: shop-files-d01effb1b76368c9
        name: files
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
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  unhealthyPodEvictionPolicy: AlwaysAllow
--- # RouteReady, needs [], after [Service shop]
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
        description: At this rate, the 30-day error budget for 99% availability will
          be used up within 5 days. Check the most recent changes (kubectl terdut
          history -n prod shop) and look for errors with kubectl terdut logs -n prod
          shop.
        summary: many requests to shop are failing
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
        description: At this rate, shop will miss its 30-day objective of 99% availability.
          Check the most recent changes (kubectl terdut history -n prod shop) and
          look for errors with kubectl terdut logs -n prod shop.
        summary: the error rate of shop has exceeded its objective for a long time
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
    - expr: sum by (pod, le) (increase({__name__="http_server_request_duration_seconds_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http.server.request.duration_seconds_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http_server_request_duration_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http.server.request.duration_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http_server_requests_seconds_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="django_http_requests_latency_seconds_by_view_method_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http_request_duration_highr_seconds_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5 or on (pod) sum by (pod, le) (increase({__name__="http_request_duration_seconds_bucket",namespace="prod",job="shop",le!~".*[eE]-.*|0|0[.][0-2].*"}[5m]))
        / 5
      labels:
        application: shop
        namespace: prod
      record: application:http_pod_buckets:increase1m
    - expr: sum by (pod, le) (count_over_time({__name__="http_server_request_duration_seconds_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http.server.request.duration_seconds_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http_server_request_duration_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http.server.request.duration_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http_server_requests_seconds_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="django_http_requests_latency_seconds_by_view_method_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http_request_duration_highr_seconds_bucket",namespace="prod",job="shop"}[5m]))
        or on (pod) sum by (pod, le) (count_over_time({__name__="http_request_duration_seconds_bucket",namespace="prod",job="shop"}[5m]))
      labels:
        application: shop
        namespace: prod
      record: application:http_pod_buckets:samples5m
    - expr: sum(max by (pod) (application:http_pod_buckets:increase1m{namespace="prod",application="shop"}
        and on (pod, le) application:http_pod_buckets:samples5m{namespace="prod",application="shop"}
        == on (pod) group_left max by (pod) (application:http_pod_buckets:samples5m{namespace="prod",application="shop"}))
        - min by (pod) (application:http_pod_buckets:increase1m{namespace="prod",application="shop"}
        and on (pod, le) application:http_pod_buckets:samples5m{namespace="prod",application="shop"}
        == on (pod) group_left max by (pod) (application:http_pod_buckets:samples5m{namespace="prod",application="shop"})))
      labels:
        application: shop
        namespace: prod
      record: application:http_slow_requests:increase1m
    - expr: sum by (le) (sum_over_time(application:http_pod_buckets:increase1m{namespace="prod",application="shop"}[30m]))
      labels:
        application: shop
        namespace: prod
      record: application:http_slow_buckets:increase30m
    - alert: RequestsAreSlow
      annotations:
        description: This was measured over the last 30 minutes, in which at least
          ten requests were slow. Check the CPU usage of the pods (kubectl -n prod
          top pods), and then the database and other services that shop calls.
        summary: over 1% of requests to shop take longer than 300ms
      expr: (sum(sum_over_time(application:http_slow_requests:increase1m{namespace="prod",application="shop"}[30m]))
        >= 10) / max(application:http_slow_buckets:increase30m{namespace="prod",application="shop"})
        > 0.01
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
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
        > 2147483648 and on (pod, slot_name) cnpg_pg_replication_slots_active{namespace="prod",pod=~"shop-db-[0-9]+",slot_name!~"_cnpg_.*"}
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
        severity: critical
        team: payments
    - alert: DatabaseBackupTooOld
      annotations:
        description: List the backups with kubectl -n prod get backups.postgresql.cnpg.io,
          and describe any that failed. Then take a backup with kubectl terdut backup
          -n prod shop.
        summary: database shop-db has not been backed up for 192 hours
      expr: time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 192 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="prod",pod=~"shop-db-[0-9]+"})
        <= 192 * 3600
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheDown
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-cache is down: none of its pods is ready'
      expr: max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-cache"})
        == 0 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-cache"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: QueueDown
      annotations:
        description: See kubectl -n prod describe rabbitmqcluster shop-queue. If expanding
          its disks has failed, ask the platform team to set spec.persistence.storage
          back to its previous value.
        summary: 'queue shop-queue is down: half or more of its instances are not
          ready, or its StatefulSet is missing'
      expr: max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="shop-queue-server"})
        / max(kube_statefulset_replicas{namespace="prod",statefulset="shop-queue-server"})
        <= 0.5 or (max(max_over_time(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="shop-queue-server"}[7d]))
        > 0 and count(kube_service_info{namespace="prod",service="shop-queue"}) unless
        max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="shop-queue-server"}))
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: QueueDegraded
      annotations:
        description: Classic queues that are stored on the missing instance are unavailable.
          The output of kubectl -n prod describe application.platform.steward.sh shop
          shows the cause.
        summary: queue shop-queue has fewer ready instances than desired
      expr: 0.5 < max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="shop-queue-server"})
        / max(kube_statefulset_replicas{namespace="prod",statefulset="shop-queue-server"})
        < 1
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: QueueBlocked
      annotations:
        description: Publishers hang until the consumers catch up, so check that the
          consumers are running. To add memory, increase spec.queue.size of Application
          prod/shop. If QueueDiskNearlyFull is also firing, ask the platform team
          to increase spec.persistence.storage of RabbitmqCluster prod/shop-queue,
          but only if its StorageClass has allowVolumeExpansion enabled. Without volume
          expansion, the queue's pods are not replaced until the size is set back
          to its previous value.
        summary: queue shop-queue is blocking all publishers because it is low on
          memory or disk space
      expr: max(last_over_time({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="prod",pod=~"shop-queue-server-[0-9]+"}[2m]))
        == 1
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: critical
        team: payments
    - alert: QueueDiskNearlyFull
      annotations:
        description: RabbitMQ will block all publishers before the disk is completely
          full. Check that the consumers are keeping up, or ask the platform team
          to increase spec.persistence.storage of RabbitmqCluster prod/shop-queue,
          but only if its StorageClass has allowVolumeExpansion enabled. Without volume
          expansion, the queue's pods are not replaced until the size is set back
          to its previous value.
        summary: a disk of queue shop-queue is nearly full
      expr: min(rabbitmq_disk_space_available_bytes{namespace="prod",pod=~"shop-queue-server-[0-9]+"}
        / rabbitmq_disk_space_available_limit_bytes{namespace="prod",pod=~"shop-queue-server-[0-9]+"})
        < 1.5
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoQueueMetrics
      annotations:
        description: Check that Prometheus selects PodMonitor prod/shop.queue, and
          look for an error on the Targets page of Prometheus.
        summary: Prometheus has no metrics for queue shop-queue, so blocked publishers
          would not raise an alert
      expr: max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="shop-queue-server"})
        > 0 unless count({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="prod",pod=~"shop-queue-server-[0-9]+"})
      for: 1h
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
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"rfr-shop-cache-[0-9]|shop-[a-z0-9]+-[a-z0-9]{5}|shop-cache-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+|shop-queue-server-[0-9]+"}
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
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-cache)-[a-z0-9]+"}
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
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop
  namespace: prod
spec:
  endpoints:
  - interval: 30s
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
--- # MonitoringReady, needs [RabbitmqCluster shop-queue], after []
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
  name: shop.queue
  namespace: prod
spec:
  podMetricsEndpoints:
  - port: prometheus
  selector:
    matchLabels:
      app.kubernetes.io/component: rabbitmq
      app.kubernetes.io/name: shop-queue
--- # OnCallReady, needs [], after []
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
--- # OnCallReady, needs [TerdutAlertSource shop], after []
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
    - matchType: =
      name: namespace
      value: prod
    receiver: team
    repeatInterval: 1h
