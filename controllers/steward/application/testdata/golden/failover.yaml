--- # CacheReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: data-rfr-shop-cache-0
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
  storageClassName: fast
--- # CacheReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: data-rfr-shop-cache-1
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
  storageClassName: fast
--- # CacheReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: data-rfr-shop-cache-2
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
  storageClassName: fast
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
--- # CacheReady, needs [PersistentVolumeClaim data-rfr-shop-cache-0 PersistentVolumeClaim data-rfr-shop-cache-1 PersistentVolumeClaim data-rfr-shop-cache-2], after []
apiVersion: databases.spotahome.com/v1
kind: RedisFailover
metadata:
  annotations:
    platform.steward.sh/cache-image: docker.io/valkey/valkey:9.1
    platform.steward.sh/made-for: cache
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
spec:
  auth:
    secretPath: shop-cache
  engine: Valkey
  labelWhitelist:
  - ^$
  redis:
    affinity:
      podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - podAffinityTerm:
            labelSelector:
              matchLabels:
                app.kubernetes.io/component: redis
                redisfailovers.databases.spotahome.com/name: shop-cache
            topologyKey: kubernetes.io/hostname
          weight: 100
    command:
    - valkey-server
    - /redis/redis.conf
    - --maxmemory
    - "402653184"
    - --maxmemory-policy
    - noeviction
    - --dir
    - /data
    - --appendonly
    - "yes"
    image: docker.io/valkey/valkey:9.1
    imagePullPolicy: IfNotPresent
    replicas: 3
    resources:
      limits:
        memory: 512Mi
      requests:
        cpu: 100m
        memory: 512Mi
    securityContext:
      fsGroup: 1000
      runAsNonRoot: true
      runAsUser: 1000
      seccompProfile:
        type: RuntimeDefault
    storage:
      keepAfterDeletion: true
      persistentVolumeClaim:
        metadata:
          name: data
        spec:
          accessModes:
          - ReadWriteOnce
          resources:
            requests:
              storage: 2Gi
          storageClassName: fast
    terminationGracePeriod: 60
  sentinel:
    image: docker.io/valkey/valkey:9.1
    imagePullPolicy: IfNotPresent
    replicas: 3
    resources:
      limits:
        memory: 64Mi
      requests:
        cpu: 100m
        memory: 64Mi
    securityContext:
      fsGroup: 1000
      runAsNonRoot: true
      runAsUser: 1000
      seccompProfile:
        type: RuntimeDefault
--- # CacheReady, needs [RedisFailover shop-cache], after []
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
    - podSelector:
        matchLabels:
          redisfailovers.databases.spotahome.com/name: shop-cache
  podSelector:
    matchLabels:
      redisfailovers.databases.spotahome.com/name: shop-cache
  policyTypes:
  - Ingress
--- # CacheReady, needs [RedisFailover shop-cache], after []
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
    targetPort: 6379
  selector:
    redisfailovers-role: master
    redisfailovers.databases.spotahome.com/name: shop-cache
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
    - alert: CacheDown
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-cache is down: none of its pods is ready'
      expr: max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="rfr-shop-cache"})
        == 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheNearlyFull
      annotations:
        description: When the cache is full, it rejects new keys and jobs. Check that
          the workers are keeping up, or increase spec.cache.size of Application prod/shop.
        summary: cache shop-cache is more than 90% full
      expr: max(container_memory_rss{namespace="prod",pod=~"rfr-shop-cache-[0-9]",container="redis"})
        > 0.9 * 402653184
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: cache shop-cache has fewer ready instances than desired
      expr: 0.5 < max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="rfr-shop-cache"})
        / max(kube_statefulset_replicas{namespace="prod",statefulset="rfr-shop-cache"})
        < 1
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheHasNoMaster
      annotations:
        description: The Redis operator points the Service to a new master only while
          all Redis servers and Sentinels are running. The output of kubectl -n prod
          describe application.platform.steward.sh shop shows which of them is down.
        summary: 'cache shop-cache is down: its Service does not point to a master'
      expr: count(kube_endpoint_info{namespace="prod",endpoint="shop-cache"} or kube_endpointslice_info{namespace="prod",endpointslice=~"shop-cache-[a-z0-9]{5}"})
        unless count(kube_endpoint_address{namespace="prod",endpoint="shop-cache",ready="true"}
        or kube_endpointslice_endpoints{namespace="prod",endpointslice=~"shop-cache-[a-z0-9]{5}",ready="true"})
        unless max(kube_statefulset_status_replicas_ready{namespace="prod",statefulset="rfr-shop-cache"})
        == 0
      for: 3m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: VolumeFull
      annotations:
        description: Increase the volume's storage size in Application prod/shop.
        summary: volume {{ $labels.persistentvolumeclaim }} has less than 5% free
          space
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"data-rfr-shop-cache-0|data-rfr-shop-cache-1|data-rfr-shop-cache-2"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"data-rfr-shop-cache-0|data-rfr-shop-cache-1|data-rfr-shop-cache-2"})
        < 5
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: VolumeNearlyFull
      annotations:
        description: Increase the volume's storage size in Application prod/shop.
        summary: volume {{ $labels.persistentvolumeclaim }} has less than 15% free
          space
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"data-rfr-shop-cache-0|data-rfr-shop-cache-1|data-rfr-shop-cache-2"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"data-rfr-shop-cache-0|data-rfr-shop-cache-1|data-rfr-shop-cache-2"})
        < 15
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
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"rfr-shop-cache-[0-9]|shop-cache-[a-z0-9]+-[a-z0-9]{5}"}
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
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop-cache)-[a-z0-9]+"}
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
