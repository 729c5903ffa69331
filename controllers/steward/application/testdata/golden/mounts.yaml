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
--- # WorkloadReady, needs [], after [ServiceAccount shop ConfigMap shop]
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 0aa1260a4265d4fc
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
      automountServiceAccountToken: true
      containers:
      - envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        image: example.com/shop:1
        lifecycle:
          preStop:
            sleep:
              seconds: 25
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
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /media
          name: mount-e76e2e5595ae37c1
          readOnly: true
        - mountPath: /tmp
          name: mount-e76e2e5595ae37c1
          subPath: tmp
        - mountPath: /maps
          name: mount-1d2e1a47521576e6
          readOnly: true
          subPath: eu
        - mountPath: /app/key.pem
          name: mount-33cf67773efc6385
          readOnly: true
          subPath: password
        - mountPath: /etc/shop
          name: mount-8abfb758266c5d0c
          readOnly: true
        - mountPath: /mnt/secrets
          name: mount-4621630b7162891c
          readOnly: true
      enableServiceLinks: false
      initContainers:
      - image: example.com/proxy:1
        name: proxy
        resources:
          requests:
            cpu: 25m
            memory: 32Mi
        restartPolicy: Always
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /media
          name: mount-e76e2e5595ae37c1
          readOnly: true
        - mountPath: /tmp
          name: mount-e76e2e5595ae37c1
          subPath: tmp
        - mountPath: /maps
          name: mount-1d2e1a47521576e6
          readOnly: true
          subPath: eu
      - image: example.com/fetch:1
        name: fetch
        resources:
          requests:
            cpu: 25m
            memory: 32Mi
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /media
          name: mount-e76e2e5595ae37c1
          readOnly: true
        - mountPath: /tmp
          name: mount-e76e2e5595ae37c1
          subPath: tmp
        - mountPath: /maps
          name: mount-1d2e1a47521576e6
          readOnly: true
          subPath: eu
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 55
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
      - name: mount-e76e2e5595ae37c1
        persistentVolumeClaim:
          claimName: media
      - name: mount-1d2e1a47521576e6
        persistentVolumeClaim:
          claimName: maps
          readOnly: true
      - name: mount-33cf67773efc6385
        secret:
          items:
          - key: password
            path: password
          secretName: shop-tls
      - configMap:
          name: shop-config
        name: mount-8abfb758266c5d0c
      - csi:
          driver: secrets-store.csi.k8s.io
          readOnly: true
          volumeAttributes:
            secretProviderClass: shop
        name: mount-4621630b7162891c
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
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
spec:
  ports:
  - name: http
    port: 8080
    targetPort: http
  selector:
    platform.steward.sh/application: shop
--- # JobsReady, needs [], after [ServiceAccount shop ConfigMap shop]
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 0aa1260a4265d4fc
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.tidy
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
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
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop.tidy
            platform.steward.sh/process-of: shop
        spec:
          automountServiceAccountToken: true
          containers:
          - args:
            - tidy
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
              readOnlyRootFilesystem: true
            volumeMounts:
            - mountPath: /media
              name: mount-e76e2e5595ae37c1
              readOnly: true
            - mountPath: /tmp
              name: mount-e76e2e5595ae37c1
              subPath: tmp
            - mountPath: /maps
              name: mount-1d2e1a47521576e6
              readOnly: true
              subPath: eu
            - mountPath: /app/key.pem
              name: mount-33cf67773efc6385
              readOnly: true
              subPath: password
            - mountPath: /etc/shop
              name: mount-8abfb758266c5d0c
              readOnly: true
            - mountPath: /mnt/secrets
              name: mount-4621630b7162891c
              readOnly: true
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: shop
          volumes:
          - name: mount-e76e2e5595ae37c1
            persistentVolumeClaim:
              claimName: media
          - name: mount-1d2e1a47521576e6
            persistentVolumeClaim:
              claimName: maps
              readOnly: true
          - name: mount-33cf67773efc6385
            secret:
              items:
              - key: password
                path: password
              secretName: shop-tls
          - configMap:
              name: shop-config
            name: mount-8abfb758266c5d0c
          - csi:
              driver: secrets-store.csi.k8s.io
              readOnly: true
              volumeAttributes:
                secretProviderClass: shop
            name: mount-4621630b7162891c
  schedule: 0 0 * * *
  suspend: false
  timeZone: Etc/UTC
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
      expr: max by (container) (increase(kube_pod_init_container_status_restarts_total{namespace="prod",container=~"proxy|fetch",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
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
    - alert: NodeLost
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: node {{ $labels.node }}, which runs pods of shop, is not responding
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}|shop-tidy-[0-9]+-[a-z0-9]{5}"}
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
        severity: warning
        team: payments
