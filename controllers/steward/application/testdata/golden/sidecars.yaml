--- # VolumeReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
    platform.steward.sh/prefixed-repository: "true"
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-data
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: fast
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
  55a162cc154a89aa: of the workload
  4501d2bc145ded47: of the sidecar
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
  name: shop-files-bfc1f33fb646b6dc
  namespace: prod
--- # WorkloadReady, needs [PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop ConfigMap shop-files-bfc1f33fb646b6dc]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 823a8ef544e05f9d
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
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        platform.steward.sh/app-protocol.http: kubernetes.io/h2c
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: bfc1f33fb646b6dc
        platform.steward.sh/secrets-hash: workload
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: own
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: own
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: own
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: own
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: own
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: own
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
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
        readinessProbe:
          httpGet:
            path: /up
            port: http
          periodSeconds: 5
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /media
          name: data
          subPath: media
        - mountPath: /srv/public
          name: scratch-public
        - mountPath: /dev/shm
          name: scratch-shm
        - mountPath: /etc/shop.conf
          name: files
          readOnly: true
          subPath: 55a162cc154a89aa
      enableServiceLinks: false
      initContainers:
      - image: nginx:1.29
        name: nginx
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: 8080
        resources:
          requests:
            cpu: 25m
            memory: 32Mi
        restartPolicy: Always
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          runAsUser: 101
        volumeMounts:
        - mountPath: /media
          name: data
          subPath: media
        - mountPath: /srv/public
          name: scratch-public
        - mountPath: /dev/shm
          name: scratch-shm
        - mountPath: /etc/tls
          name: secret-ab94c3a200ba9bfe
          readOnly: true
        - mountPath: /etc/shop.conf
          name: files
          readOnly: true
          subPath: 4501d2bc145ded47
      securityContext:
        fsGroup: 33
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        runAsUser: 33
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 35
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - emptyDir: {}
        name: scratch-public
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: scratch-shm
      - name: secret-ab94c3a200ba9bfe
        secret:
          secretName: shop-tls
      - configMap:
          name: shop-files-bfc1f33fb646b6dc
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
  - appProtocol: kubernetes.io/h2c
    name: http
    port: 8080
    targetPort: http
  selector:
    platform.steward.sh/application: shop
--- # WorkersReady, needs [PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop ConfigMap shop-files-bfc1f33fb646b6dc]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 823a8ef544e05f9d
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.mail
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-mail
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 2
  selector:
    matchLabels:
      platform.steward.sh/application: shop.mail
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: bfc1f33fb646b6dc
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.mail
        platform.steward.sh/process-of: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: own
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: own
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: own
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: own
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: own
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: own
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        image: example.com/shop:1
        livenessProbe:
          exec:
            command:
            - celery
            - inspect
            - ping
          periodSeconds: 15
          timeoutSeconds: 10
        name: shop-mail
        readinessProbe:
          exec:
            command:
            - celery
            - inspect
            - ping
          periodSeconds: 15
          timeoutSeconds: 10
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        startupProbe:
          exec:
            command:
            - celery
            - inspect
            - ping
          failureThreshold: 120
          periodSeconds: 5
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /media
          name: data
          subPath: media
        - mountPath: /srv/public
          name: scratch-public
        - mountPath: /dev/shm
          name: scratch-shm
        - mountPath: /etc/shop.conf
          name: files
          readOnly: true
          subPath: 55a162cc154a89aa
      enableServiceLinks: false
      nodeSelector:
        pool: batch
      securityContext:
        fsGroup: 33
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        runAsUser: 33
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop.mail
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - emptyDir: {}
        name: scratch-public
      - emptyDir:
          medium: Memory
          sizeLimit: 64Mi
        name: scratch-shm
      - configMap:
          name: shop-files-bfc1f33fb646b6dc
        name: files
--- # WorkersReady, needs [Deployment shop-mail], after []
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.mail
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-mail
  namespace: prod
spec:
  maxReplicas: 8
  metrics:
  - resource:
      name: cpu
      target:
        averageUtilization: 70
        type: Utilization
    type: Resource
  minReplicas: 2
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: shop-mail
--- # JobsReady, needs [PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop ConfigMap shop-files-bfc1f33fb646b6dc]
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 823a8ef544e05f9d
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.tidy
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-tidy
  namespace: prod
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        platform.steward.sh/application: shop.tidy
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - status: "True"
            type: DisruptionTarget
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: bfc1f33fb646b6dc
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop.tidy
            platform.steward.sh/process-of: shop
            platform.steward.sh/volume: shop-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    platform.steward.sh/volume: shop-data
                topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
          - env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  key: uri
                  name: own
            - name: PGHOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: own
            - name: PGPORT
              valueFrom:
                secretKeyRef:
                  key: port
                  name: own
            - name: PGUSER
              valueFrom:
                secretKeyRef:
                  key: username
                  name: own
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: own
            - name: PGDATABASE
              valueFrom:
                secretKeyRef:
                  key: dbname
                  name: own
            envFrom:
            - configMapRef:
                name: shop
            - secretRef:
                name: shop
                optional: false
            image: example.com/shop:1
            name: shop-tidy
            resources:
              requests:
                cpu: 100m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
            volumeMounts:
            - mountPath: /media
              name: data
              subPath: media
            - mountPath: /srv/public
              name: scratch-public
            - mountPath: /dev/shm
              name: scratch-shm
            - mountPath: /etc/shop.conf
              name: files
              readOnly: true
              subPath: 55a162cc154a89aa
          enableServiceLinks: false
          initContainers:
          - args:
            - --server
            - $(PGHOST)
            env:
            - name: PGHOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: own
            image: example.com/pool:1
            name: pool
            readinessProbe:
              grpc:
                port: 6432
              periodSeconds: 5
            resources:
              limits:
                memory: 64Mi
              requests:
                cpu: 25m
                memory: 64Mi
            restartPolicy: Always
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
            startupProbe:
              failureThreshold: 120
              grpc:
                port: 6432
              periodSeconds: 5
            volumeMounts:
            - mountPath: /media
              name: data
              subPath: media
            - mountPath: /srv/public
              name: scratch-public
            - mountPath: /dev/shm
              name: scratch-shm
          restartPolicy: Never
          securityContext:
            fsGroup: 33
            fsGroupChangePolicy: OnRootMismatch
            runAsNonRoot: true
            runAsUser: 33
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: shop
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: shop-data
          - emptyDir: {}
            name: scratch-public
          - emptyDir:
              medium: Memory
              sizeLimit: 64Mi
            name: scratch-shm
          - configMap:
              name: shop-files-bfc1f33fb646b6dc
            name: files
  schedule: 0 0 * * *
  suspend: false
  timeZone: Etc/UTC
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
    - alert: CrashLooping
      annotations:
        description: The sidecar has restarted at least three times in the last 30
          minutes. See kubectl -n prod logs deployment/shop -c {{ $labels.container
          }} --previous.
        summary: sidecar {{ $labels.container }} of shop keeps restarting
      expr: max by (container) (increase(kube_pod_init_container_status_restarts_total{namespace="prod",container=~"nginx",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: ScaledToMaximum
      annotations:
        description: The autoscaler has been at its limit for 30 minutes. Check the
          load (kubectl -n prod describe hpa shop-mail), and raise spec.workers[mail].scaling.maxReplicas
          if the load is legitimate.
        summary: shop-mail is scaled to its maximum number of pods
      expr: max(kube_horizontalpodautoscaler_status_current_replicas{namespace="prod",horizontalpodautoscaler="shop-mail"})
        >= 8
      for: 30m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: mail
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-mail is down: none of its pods is ready'
      expr: max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-mail"}[2m]))
        < 1 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-mail"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: mail
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop-mail has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-mail"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-mail"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: mail
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process mail --previous.
        summary: a pod of shop-mail keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop-mail"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: mail
    - alert: JobFailed
      annotations:
        description: See kubectl terdut logs -n prod shop --process tidy.
        summary: the last run of job tidy of shop has failed
      expr: max(kube_job_status_start_time{namespace="prod",job_name=~"shop-tidy-[0-9]+"}
        and on (job_name) kube_job_failed{namespace="prod",job_name=~"shop-tidy-[0-9]+",condition="true"}
        == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="prod",cronjob="shop-tidy"})
        or vector(0))
      labels:
        application: shop
        cronjob: tidy
        namespace: prod
        severity: warning
        team: payments
    - alert: VolumeFull
      annotations:
        description: Increase the volume's storage size in Application prod/shop.
        summary: volume {{ $labels.persistentvolumeclaim }} has less than 5% free
          space
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-data"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-data"})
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
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-data"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-data"})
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
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}|shop-mail-[a-z0-9]+-[a-z0-9]{5}|shop-tidy-[0-9]+-[a-z0-9]{5}"}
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
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-mail)-[a-z0-9]+"}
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
