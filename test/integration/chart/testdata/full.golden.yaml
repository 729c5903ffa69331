---
# Source: terdut-operator/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: pager
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: metrics
          protocol: TCP
  egress:
    - ports:
      - port: 443
      - port: 53
        protocol: UDP
---
# Source: terdut-operator/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: pager
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  maxUnavailable: 50%
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
---
# Source: terdut-operator/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: pager-account
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
  annotations:
    example.com/role: pager
# The operator's Deployment mounts the token explicitly. Other pods that use this account do not mount it by default.
automountServiceAccountToken: false
---
# Source: terdut-operator/templates/extraobjects.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: 'terdut-operator-map'
  namespace: 'terdut-system'
---
# Source: terdut-operator/templates/extraobjects.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: pager-text
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pager-terdut
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - list
  - apiGroups:
    - ""
    resources:
    - secrets
    - services
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - acid.zalan.do
    resources:
    - postgresqls
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - terdutalertsources.terdut.ryuvia.com
    - terdutdeadmanswitches.terdut.ryuvia.com
    - terdutescalationrules.terdut.ryuvia.com
    - terdutservers.terdut.ryuvia.com
    - terdutteams.terdut.ryuvia.com
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - apps
    resources:
    - deployments
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - httproutes
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - postgresql.cnpg.io
    resources:
    - clusters
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutalertsources
    - terdutdeadmanswitches
    - terdutescalationrules
    - terdutservers
    - terdutteams
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutalertsources/finalizers
    - terdutalertsources/status
    - terdutdeadmanswitches/status
    - terdutescalationrules/status
    - terdutservers/finalizers
    - terdutservers/status
    - terdutteams/finalizers
    - terdutteams/status
    verbs:
    - update
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pager-crds
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - applications.platform.steward.sh
    - appclasses.tendtech.io
    - apps.tendtech.io
    - terdutalertsources.terdut.ryuvia.com
    - terdutdeadmanswitches.terdut.ryuvia.com
    - terdutescalationrules.terdut.ryuvia.com
    - terdutservers.terdut.ryuvia.com
    - terdutteams.terdut.ryuvia.com
    resources:
    - customresourcedefinitions
    verbs:
    - create
    - get
    - patch
---
# Source: terdut-operator/templates/rbac_cluster.yaml
# This role is for users. Its aggregate-to labels add its rules to the built-in admin, edit or view roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pager-tenant
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutteams
    - terdutescalationrules
    - terdutdeadmanswitches
    - terdutalertsources
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
---
# Source: terdut-operator/templates/rbac_cluster.yaml
# This role is for users. Its aggregate-to labels add its rules to the built-in admin, edit or view roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pager-owner
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutservers
    verbs:
    - create
    - delete
    - deletecollection
    - get
    - list
    - patch
    - update
    - watch
---
# Source: terdut-operator/templates/rbac_cluster.yaml
# This role is for users. Its aggregate-to labels add its rules to the built-in admin, edit or view roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pager-viewer
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutservers
    - terdutteams
    - terdutescalationrules
    - terdutdeadmanswitches
    - terdutalertsources
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - acid.zalan.do
    resources:
    - postgresqls
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - httproutes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - postgresql.cnpg.io
    resources:
    - clusters
    verbs:
    - get
    - list
    - watch
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pager-terdut
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: pager-terdut
subjects:
  - kind: ServiceAccount
    name: pager-account
    namespace: terdut-system
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: pager-crds
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: pager-crds
subjects:
  - kind: ServiceAccount
    name: pager-account
    namespace: terdut-system
---
# Source: terdut-operator/templates/rbac_leader_election.yaml
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pager-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - get
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
---
# Source: terdut-operator/templates/rbac_leader_election.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pager-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pager-leader-election
subjects:
  - kind: ServiceAccount
    name: pager-account
    namespace: terdut-system
---
# Source: terdut-operator/templates/metrics.yaml
apiVersion: v1
kind: Service
metadata:
  name: pager-metrics
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  # The Service is headless so that Prometheus scrapes every replica.
  clusterIP: None
  selector:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
      protocol: TCP
---
# Source: terdut-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pager
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
    terdut.ryuvia.com/module: terdut
  annotations:
    terdut.ryuvia.com/set-values: "affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms extraArgs extraArgs[1] extraEnv extraEnv[1] extraObjects extraObjects[1] extraVolumeMounts extraVolumes fullnameOverride image.digest image.pullPolicy image.repository image.tag imagePullSecrets metrics.serviceMonitor.enabled metrics.serviceMonitor.interval metrics.serviceMonitor.labels.release networkPolicy.egress networkPolicy.enabled networkPolicy.metricsFrom nodeSelector[kubernetes.io/arch] podAnnotations[example.com/scrape] podDisruptionBudget.enabled podDisruptionBudget.maxUnavailable podLabels[app.kubernetes.io/name] podLabels.team podSecurityContext.runAsGroup podSecurityContext.runAsUser priorityClassName replicas resources.limits.memory resources.requests.cpu resources.requests.memory serviceAccount.annotations[example.com/role] serviceAccount.name tolerations topologySpreadConstraints topologySpreadConstraints[1]"
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: terdut-operator
        app.kubernetes.io/name: terdut-operator
        team: platform
      annotations:
        example.com/scrape: "false"
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: pager-account
      automountServiceAccountToken: true
      # Time to finish running calls and to release the lease.
      terminationGracePeriodSeconds: 30
      imagePullSecrets:
        - name: registry
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "registry.example.com/terdut-operator:v9.9.9@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
          imagePullPolicy: IfNotPresent
          args:
            # Only the replica with the lease works; during an update, the new one waits for it.
            - --leader-elect
            - --modules=terdut
            - --metrics-bind-address=:8080
            - --crds-upgrade
            - --resync=5m
            - --zap-log-level=debug
          env:
            - name: SSL_CERT_DIR
              value: /etc/company
            - name: NODE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: GOMEMLIMIT
              valueFrom:
                resourceFieldRef:
                  divisor: "1"
                  resource: limits.memory
          ports:
            - name: metrics
              containerPort: 8080
              protocol: TCP
            - name: probes
              containerPort: 8081
              protocol: TCP
          livenessProbe:
            httpGet:
              path: /healthz
              port: probes
            initialDelaySeconds: 15
            periodSeconds: 20
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            periodSeconds: 10
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 1
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - mountPath: /etc/company
              name: company
              readOnly: true
      volumes:
        - configMap:
            name: company-ca
          name: company
      nodeSelector:
        kubernetes.io/arch: amd64
      tolerations:
        - effect: NoSchedule
          key: dedicated
          operator: Exists
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/os
                operator: In
                values:
                - linux
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: terdut-operator
              app.kubernetes.io/name: terdut-operator
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
        - labelSelector:
            matchLabels:
              a: b
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      priorityClassName: system-cluster-critical
---
# Source: terdut-operator/templates/metrics.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: pager
  namespace: terdut-system
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    release: prometheus
spec:
  groups:
    - name: pager
      rules:
        - alert: TerdutOperatorDown
          expr: absent(leader_election_master_status{job="pager-metrics"} == 1)
          for: 10m
          labels:
            severity: critical
            module: terdut
          annotations:
            summary: the operator for the terdut module is down, so changes are not applied and statuses are out of date
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutoperatordown
        - alert: TerdutReconcilesFail
          expr: >-
            sum by (controller) (rate(controller_runtime_reconcile_errors_total{job="pager-metrics"}[15m]))
            / sum by (controller) (rate(controller_runtime_reconcile_total{job="pager-metrics"}[15m])) > 0.5
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "more than half of the reconciles in the {{ $labels.controller }} controller are failing"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutreconcilesfail
        - alert: TerdutWatchFails
          expr: sum by (type) (rate(terdut_operator_watch_errors_total{job="pager-metrics"}[5m])) > 0
          for: 10m
          labels:
            severity: warning
            module: terdut
          annotations:
            summary: "the operator cannot watch {{ $labels.type }} objects, so it misses changes to them"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutwatchfails
        - alert: TerdutResourceNotReady
          # Excludes resources that were stopped on purpose, and sandboxes that have expired or exceeded their budget.
          expr: >-
            time() - max by (kind, namespace, name, reason) (terdut_operator_condition_timestamp_seconds{job="pager-metrics",condition="Ready",status!="True",reason!~"Paused|Suspended|Requested|Expired|BudgetExceeded"}) > 30 * 60
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ with $labels.namespace }}{{ . }}/{{ end }}{{ $labels.name }} has not been ready for {{ $value | humanizeDuration }}: {{ $labels.reason }}"
            runbook_url: "https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#{{ $labels.reason | toLower }}"
        - alert: TerdutServerDown
          expr: >-
            time() - max by (namespace, name, reason) (terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutServer",condition="Available",status!="True"}) > 5 * 60
          labels:
            severity: critical
          annotations:
            summary: "on-call server {{ $labels.namespace }}/{{ $labels.name }} is down and cannot page anyone: {{ $labels.reason }}"
            runbook_url: "https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#{{ $labels.reason | toLower }}"
        - alert: TerdutTeamCannotPage
          # Excludes teams whose server is down while TerdutServerDown reports an outage, and for 5 minutes afterwards.
          expr: >-
            time() - max by (namespace, name, reason) (
            terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutTeam",condition="CannotPage",status="True",reason!="ServerDown"}
            or (terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutTeam",condition="CannotPage",status="True",reason="ServerDown"}
            unless on () (last_over_time(terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutServer",condition="Available",status!="True"}[5m])))) > 15 * 60
          labels:
            severity: warning
          annotations:
            summary: "TerdutTeam {{ $labels.namespace }}/{{ $labels.name }} has been unable to page anyone for {{ $value | humanizeDuration }}: {{ $labels.reason }}"
            runbook_url: "https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#{{ $labels.reason | toLower }}"
        - alert: TerdutWatchdog
          expr: >-
            count(terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutServer",condition="Available",status="True"})
            unless count(terdut_operator_condition_timestamp_seconds{job="pager-metrics",kind="TerdutServer",condition="Available",status!="True"})
          keep_firing_for: 10m
          labels:
            severity: none
          annotations:
            summary: heartbeat that fires as long as Prometheus evaluates alerts and all on-call servers are available
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutwatchdog
---
# Source: terdut-operator/templates/metrics.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: pager
  namespace: terdut-system
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
  endpoints:
    - port: metrics
      honorLabels: true # keep the resource's namespace label instead of the operator's
      interval: 30s
