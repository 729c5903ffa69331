---
# Source: terdut-operator/templates/tend.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: terdut-operator-tend
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
# The operator's Deployment mounts the token explicitly. Other pods that use this account do not mount it by default.
automountServiceAccountToken: false
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-tend-apps
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    - namespaces
    - resourcequotas
    - secrets
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    resources:
    - limitranges
    verbs:
    - create
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - list
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - get
    - patch
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - apps.tendtech.io
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - apps
    resources:
    - deployments
    - statefulsets
    verbs:
    - list
    - patch
  - apiGroups:
    - argoproj.io
    resources:
    - applications
    verbs:
    - list
  - apiGroups:
    - argoproj.io
    resources:
    - appprojects
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
    verbs:
    - list
    - patch
  - apiGroups:
    - cilium.io
    resources:
    - ciliumnetworkpolicies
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
    - list
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    verbs:
    - list
  - apiGroups:
    - networking.k8s.io
    resources:
    - networkpolicies
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - platform.steward.sh
    resources:
    - applications
    verbs:
    - get
    - list
    - patch
  - apiGroups:
    - rbac.authorization.k8s.io
    resourceNames:
    - tend-sandbox-owner
    resources:
    - clusterroles
    verbs:
    - bind
    - get
  - apiGroups:
    - rbac.authorization.k8s.io
    resources:
    - rolebindings
    verbs:
    - create
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - rbac.authorization.k8s.io
    resourceNames:
    - tend-owner
    resources:
    - rolebindings
    verbs:
    - delete
  - apiGroups:
    - scheduling.k8s.io
    resources:
    - priorityclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - tekton.dev
    resources:
    - pipelineruns
    verbs:
    - list
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - appclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - apps
    verbs:
    - administer
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - apps/status
    verbs:
    - update
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-tend-crds
  labels:
    app.kubernetes.io/name: terdut-operator-tend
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
# Source: terdut-operator/templates/tend.yaml
# The operator grants this role to the owner of a sandbox, in the namespace of that sandbox. It is based on the built-in
# edit role. It omits the permissions that would let the owner open the network perimeter, raise the quota, use the
# permissions of others, or start workloads that a suspension does not stop.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-sandbox-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups: [""]
    resources: [configmaps, persistentvolumeclaims, pods, secrets, serviceaccounts, services]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["apps"]
    resources: [deployments, deployments/scale, statefulsets, statefulsets/scale]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["autoscaling"]
    resources: [horizontalpodautoscalers]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["batch"]
    resources: [cronjobs, jobs]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["gateway.networking.k8s.io"]
    resources: [httproutes]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["networking.k8s.io"]
    resources: [ingresses]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["platform.steward.sh"]
    resources: [applications]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["policy"]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: [""]
    resources: [pods/attach, pods/exec, pods/portforward]
    verbs: [create, get]
  - apiGroups: [""]
    resources: [events, limitranges, namespaces, pods/log, resourcequotas]
    verbs: [get, list, watch]
  - apiGroups: ["apps"]
    resources: [controllerrevisions, daemonsets, replicasets]
    verbs: [get, list, watch]
  - apiGroups: ["barmancloud.cnpg.io"]
    resources: [objectstores]
    verbs: [get, list, watch]
  - apiGroups: ["cert-manager.io"]
    resources: [certificates]
    verbs: [get, list, watch]
  - apiGroups: ["cilium.io"]
    resources: [ciliumnetworkpolicies]
    verbs: [get, list, watch]
  - apiGroups: ["databases.spotahome.com"]
    resources: [redisfailovers]
    verbs: [get, list, watch]
  - apiGroups: ["discovery.k8s.io"]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: ["events.k8s.io"]
    resources: [events]
    verbs: [get, list, watch]
  - apiGroups: ["metrics.k8s.io"]
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: ["monitoring.coreos.com"]
    resources: [alertmanagerconfigs, podmonitors, probes, prometheusrules, servicemonitors]
    verbs: [get, list, watch]
  - apiGroups: ["networking.k8s.io"]
    resources: [networkpolicies]
    verbs: [get, list, watch]
  - apiGroups: ["postgresql.cnpg.io"]
    resources: [backups, clusters, databases, scheduledbackups]
    verbs: [get, list, watch]
  - apiGroups: ["rabbitmq.com"]
    resources: [rabbitmqclusters]
    verbs: [get, list, watch]
  - apiGroups: ["terdut.ryuvia.com"]
    resources: [terdutalertsources]
    verbs: [get, list, watch]
---
# Source: terdut-operator/templates/tend.yaml
# This role lets users create and manage Apps. The admission policies prevent them from changing other users' Apps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-user
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
rules:
  - apiGroups: [tendtech.io]
    resources: [apps]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [tendtech.io]
    resources: [appclasses]
    verbs: [get, list, watch]
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-tend-apps
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-tend-apps
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: terdut-system
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-tend-crds
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-tend-crds
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: terdut-system
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: tend-user
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tend-user
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: "people"
---
# Source: terdut-operator/templates/tend.yaml
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-tend-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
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
# Source: terdut-operator/templates/tend.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: terdut-operator-tend-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: terdut-operator-tend-leader-election
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: terdut-system
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: v1
kind: Service
metadata:
  name: terdut-operator-tend-metrics
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  # The Service is headless so that Prometheus scrapes every replica.
  clusterIP: None
  selector:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
      protocol: TCP
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: terdut-operator-tend
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
    terdut.ryuvia.com/module: tend
  annotations:
    terdut.ryuvia.com/set-values: "metrics.serviceMonitor.enabled metrics.serviceMonitor.labels.release modules.tend.class.caps.cpu modules.tend.class.caps.memory modules.tend.class.caps.pods modules.tend.class.caps.storage modules.tend.enabled modules.tend.perimeter.edge modules.tend.perimeter.gateways modules.tend.users modules.terdut.enabled"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-tend
      app.kubernetes.io/instance: terdut-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: terdut-operator
        app.kubernetes.io/name: terdut-operator-tend
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: terdut-operator-tend
      automountServiceAccountToken: true
      # Time to finish running calls and to release the lease.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "git.ryuvia.com/niklas/terdut-operator:v0.12.0"
          args:
            # Only the replica with the lease works; during an update, the new one waits for it.
            - --leader-elect
            - --modules=tend
            - --metrics-bind-address=:8080
            - --crds-upgrade
          env:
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
              memory: 256Mi
            requests:
              cpu: 20m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: terdut-operator
              app.kubernetes.io/name: terdut-operator-tend
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata:
  name: sandbox
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  caps:
    cpu: "4"
    memory: 8Gi
    pods: 20
    storage: 20Gi
  policies:
  - kind: NetworkPolicy
    name: default-deny
    spec:
      egress:
      - to:
        - podSelector: {}
      ingress:
      - from:
        - podSelector: {}
      podSelector: {}
      policyTypes:
      - Ingress
      - Egress
  - kind: NetworkPolicy
    name: platform-gateways-allow
    spec:
      egress:
      - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
      - to:
        - namespaceSelector:
            matchExpressions:
            - key: kubernetes.io/metadata.name
              operator: In
              values:
              - data
      podSelector: {}
      policyTypes:
      - Egress
  - kind: NetworkPolicy
    name: edge-ingress-allow
    spec:
      ingress:
      - from:
        - namespaceSelector:
            matchExpressions:
            - key: kubernetes.io/metadata.name
              operator: In
              values:
              - infra
      podSelector: {}
      policyTypes:
      - Ingress
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: terdut-operator-tend
  namespace: terdut-system
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    release: prometheus
spec:
  groups:
    - name: terdut-operator-tend
      rules:
        - alert: TerdutOperatorDown
          expr: absent(leader_election_master_status{job="terdut-operator-tend-metrics"} == 1)
          for: 10m
          labels:
            severity: warning
            module: tend
          annotations:
            summary: the operator for the tend module is down, so changes are not applied and statuses are out of date
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutoperatordown
        - alert: TerdutReconcilesFail
          expr: >-
            sum by (controller) (rate(controller_runtime_reconcile_errors_total{job="terdut-operator-tend-metrics"}[15m]))
            / sum by (controller) (rate(controller_runtime_reconcile_total{job="terdut-operator-tend-metrics"}[15m])) > 0.5
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "more than half of the reconciles in the {{ $labels.controller }} controller are failing"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutreconcilesfail
        - alert: TerdutWatchFails
          expr: sum by (type) (rate(terdut_operator_watch_errors_total{job="terdut-operator-tend-metrics"}[5m])) > 0
          for: 10m
          labels:
            severity: warning
            module: tend
          annotations:
            summary: "the operator cannot watch {{ $labels.type }} objects, so it misses changes to them"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutwatchfails
        - alert: TerdutResourceNotReady
          # Excludes resources that were stopped on purpose, and sandboxes that have expired or exceeded their budget.
          expr: >-
            time() - max by (kind, namespace, name, reason) (terdut_operator_condition_timestamp_seconds{job="terdut-operator-tend-metrics",condition="Ready",status!="True",reason!~"Paused|Suspended|Requested|Expired|BudgetExceeded"}) > 30 * 60
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.kind }} {{ with $labels.namespace }}{{ . }}/{{ end }}{{ $labels.name }} has not been ready for {{ $value | humanizeDuration }}: {{ $labels.reason }}"
            runbook_url: "https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#{{ $labels.reason | toLower }}"
        - alert: AppBudget75
          expr: max by (name, owner) (tend_app_budget_ratio) >= 0.75 < 0.9
          labels:
            severity: warning
          annotations:
            summary: "App {{ $labels.name }}, owned by {{ $labels.owner }}, has spent {{ $value | humanizePercentage }} of its monthly budget"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/sandboxes/use.md#cost-suspension-and-end
        - alert: AppBudget90
          expr: max by (name, owner) (tend_app_budget_ratio) >= 0.9 < 1
          labels:
            severity: warning
          annotations:
            summary: "App {{ $labels.name }}, owned by {{ $labels.owner }}, has spent {{ $value | humanizePercentage }} of its monthly budget"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/sandboxes/use.md#cost-suspension-and-end
        - alert: AppBudget100
          expr: max by (name, owner) (tend_app_budget_ratio) >= 1
          labels:
            severity: warning
          annotations:
            summary: "App {{ $labels.name }}, owned by {{ $labels.owner }}, has spent {{ $value | humanizePercentage }} of its monthly budget"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/sandboxes/use.md#cost-suspension-and-end
        - alert: AppExpiresSoon
          expr: max by (name, owner) (tend_app_expiry_timestamp_seconds) - time() > 0 <= 14 * 24 * 3600
          labels:
            severity: warning
          annotations:
            summary: "App {{ $labels.name }}, owned by {{ $labels.owner }}, expires in {{ $value | humanizeDuration }}. Its pods will then be stopped"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/sandboxes/use.md#cost-suspension-and-end
        - alert: AppCostsUnknown
          expr: >-
            count by (class) (tend_app_info{cost="unknown"}) unless count by (class) (tend_app_info{cost=~"normal|warning-.+|exceeded"})
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "budgets are not enforced for AppClass {{ $labels.class }}, because OpenCost has no data for its sandboxes"
            runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#telemetrymissing
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: terdut-operator-tend
  namespace: terdut-system
  labels:
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/version: v0.12.0
    helm.sh/chart: terdut-operator-0.12.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-tend
      app.kubernetes.io/instance: terdut-operator
  endpoints:
    - port: metrics
      honorLabels: true # keep the resource's namespace label instead of the operator's
---
# Source: terdut-operator/templates/tend.yaml
# Ensures that the requestedBy fields of an App name the authenticated users who created it and requested its promotion.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE]}
  variables:
    - name: creator
      expression: >-
        request.operation == 'CREATE' ? request.userInfo.username : oldObject.spec.?requestedBy.orValue('')
    - name: promoter
      expression: >-
        request.operation == 'UPDATE'
        && string(oldObject.spec.?promotion.?request.orValue('')) == string(object.spec.?promotion.?request.orValue(''))
        && oldObject.spec.?promotion.?image == object.spec.?promotion.?image
        ? oldObject.spec.?promotion.?requestedBy.orValue('') : request.userInfo.username
  validations:
    - expression: >-
        object.spec.?requestedBy.orValue('') == variables.creator || authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
      messageExpression: >-
        'spec.requestedBy must be the user who creates the App. Set it to "' + variables.creator + '"'
    - expression: >-
        !has(object.spec.promotion) || object.spec.promotion.?requestedBy.orValue('') == variables.promoter || authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
      messageExpression: >-
        'spec.promotion.requestedBy must be the user who requests the promotion. Set it to "' + variables.promoter + '"'
---
# Source: terdut-operator/templates/tend.yaml
# Allows only the owner to change or delete an App. Users with the administer verb on Apps, including the operator, are
# exempt.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE, DELETE]}
  matchConditions:
    # Exempts Kubernetes controllers, because the garbage collector must be able to remove its own finalizers.
    - name: not-kubernetes
      expression: >-
        !('system:serviceaccounts:kube-system' in request.userInfo.groups || request.userInfo.username == 'system:kube-controller-manager')
    - name: not-administrators
      expression: >-
        !authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
  variables:
    - name: owner
      expression: >-
        oldObject.spec.?owner.?user.orValue(oldObject.spec.?requestedBy.orValue(''))
  validations:
    - expression: >-
        request.operation == 'CREATE' || request.userInfo.username == variables.owner
        || oldObject.spec.?owner.?group.orValue('') in request.userInfo.groups
      messageExpression: >-
        'App ' + request.name + ' belongs to ' + variables.owner
        + '. Only its owner, members of spec.owner.group and App administrators can change or delete it'
      reason: Forbidden
    # An App that was stored by the original Tend operator has no classRef yet, so its class may be set once.
    - expression: >-
        request.operation != 'UPDATE' || !has(oldObject.spec.classRef) || object.spec.classRef == oldObject.spec.classRef
      messageExpression: >-
        'you cannot change spec.classRef. Set it back to ' + oldObject.spec.classRef.name
        + ', or ask the platform team to move the App to another class'
      reason: Forbidden
    # If an App lost its finalizer, or had an owner reference to a missing object, the App could disappear while its
    # sandbox keeps running.
    - expression: >-
        request.operation == 'DELETE' || (request.operation == 'CREATE' ? !has(object.metadata.ownerReferences) :
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?finalizers == oldObject.metadata.?finalizers)
      message: >-
        you cannot set ownerReferences on an App or change its finalizers, because the App could then be deleted while
        its sandbox keeps running without a budget. Leave both fields unchanged
      reason: Forbidden
    - expression: >-
        request.operation == 'DELETE' || object.metadata.?annotations.orValue({}).all(key, !key.startsWith('tendtech.io/') || key == 'tendtech.io/reconcile'
        || object.metadata.annotations[key] in ['', request.operation == 'CREATE' ? '' : oldObject.metadata.?annotations[?key].orValue('')])
      message: >-
        you cannot set a value for a tendtech.io annotation other than tendtech.io/reconcile. These annotations describe
        builds or can disable the budget, as tendtech.io/paused and a date in tendtech.io/resume do. Undo the change,
        or ask the platform team to set the annotation
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || ['tendtech.io/hold', 'tendtech.io/paused'].all(key,
        oldObject.metadata.?annotations[?key].orValue('') in ['', object.metadata.?annotations[?key].orValue('')])
      message: >-
        only the platform team can change or remove the tendtech.io/hold and tendtech.io/paused annotations. Keep their
        current values, or ask the platform team to remove them
      reason: Forbidden
---
# Source: terdut-operator/templates/tend.yaml
# Rejects two kinds of Service in sandboxes. With an ExternalName Service, an Ingress controller would forward requests
# to targets outside the network perimeter. With externalIPs, nodes would send traffic that is meant for other
# destinations to the sandbox.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-services
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {tendtech.io/env: sandbox}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [services], operations: [CREATE, UPDATE]}
  validations:
    - expression: >-
        object.spec.?type.orValue('') != 'ExternalName' && size(object.spec.?externalIPs.orValue([])) == 0
      message: >-
        a Service in a sandbox may only point to pods in that sandbox. Remove spec.externalIPs, and use a type other
        than ExternalName
      reason: Forbidden
---
# Source: terdut-operator/templates/tend.yaml
# Restricts the routes of a sandbox to its domain, so that it cannot take over production traffic. Without a domain,
# no route is allowed. If two routes use the same hostname, the one with the longer path wins. For equal paths, the older
# route wins.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-hostnames
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {tendtech.io/env: sandbox}
    resourceRules:
      - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], resources: [httproutes], operations: [CREATE, UPDATE]}
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], resources: [ingresses], operations: [CREATE, UPDATE]}
      - {apiGroups: [platform.steward.sh], apiVersions: ["*"], resources: [applications], operations: [CREATE, UPDATE]}
  matchConditions:
    # Skips updates that do not change the routing, so that objects that predate the domain can still be suspended and
    # deleted.
    - name: routing-changes
      expression: >-
        request.operation == 'CREATE' ||
        (request.kind.kind == 'Application' ? dyn(object).spec.?route != dyn(oldObject).spec.?route : object.spec != oldObject.spec)
  variables:
    - name: domain
      expression: >-
        namespaceObject.metadata.?annotations[?'tendtech.io/domain'].orValue('')
    - name: spec
      expression: dyn(object.spec)
    # An empty string in hosts represents a rule that matches every hostname.
    - name: hosts
      expression: >-
        request.kind.kind == 'Application' ? variables.spec.?route.?hostnames.orValue([]) :
        request.kind.kind == 'HTTPRoute' ? (size(variables.spec.?hostnames.orValue([])) > 0 ? variables.spec.hostnames : ['']) :
        has(variables.spec.defaultBackend) ? [''] : variables.spec.?rules.orValue([]).map(rule, rule.?host.orValue(''))
    # certificates lists the hosts that the request adds to spec.tls of an Ingress. They are checked because
    # cert-manager would issue a certificate for them to the sandbox's owner.
    - name: certificates
      expression: >-
        variables.spec.?tls.orValue([]).map(tls, tls.?hosts.orValue([]).filter(host, request.operation == 'CREATE'
        || !dyn(oldObject.spec).?tls.orValue([]).exists(old, host in old.?hosts.orValue([]))))
  validations:
    - expression: >-
        variables.domain != '' || request.kind.kind == 'Application' && !has(variables.spec.route)
      message: >-
        this sandbox cannot have routes, because its AppClass has no domain. Ask the platform team to set one
      reason: Forbidden
    - expression: >-
        variables.domain == '' || variables.hosts.all(host, ('.' + host).endsWith('.' + variables.domain))
      messageExpression: >-
        'hostnames in this sandbox must be within the domain ' + variables.domain
        + '. Specify each hostname explicitly, such as web.' + variables.domain
      reason: Forbidden
    - expression: >-
        variables.domain == '' || request.kind.kind != 'Ingress'
        || variables.certificates.all(hosts, hosts.all(host, ('.' + host).endsWith('.' + variables.domain)))
      messageExpression: >-
        'hostnames in this sandbox must be within the domain ' + variables.domain
        + '. Remove all other hosts from spec.tls'
      reason: Forbidden
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  policyName: terdut-operator-tend-names
  validationActions: [Deny]
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  policyName: terdut-operator-tend-owner
  validationActions: [Deny]
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-services
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  policyName: terdut-operator-tend-services
  validationActions: [Deny]
---
# Source: terdut-operator/templates/tend.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-hostnames
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  policyName: terdut-operator-tend-hostnames
  validationActions: [Deny]
