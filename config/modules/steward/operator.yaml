# Generated from the chart by make generate. Do not edit.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: terdut-operator-steward
  namespace: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
# The operator's Deployment mounts the token explicitly. Other pods that use this account do not mount it by default.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-applications
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    - persistentvolumeclaims
    - secrets
    - serviceaccounts
    - services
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
    - namespaces
    - pods
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - nodes
    verbs:
    - list
  - apiGroups:
    - ""
    resources:
    - pods/eviction
    verbs:
    - create
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - applications.platform.steward.sh
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - deployments
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - barmancloud.cnpg.io
    resources:
    - objectstores
    verbs:
    - list
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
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
    - cronjobs/status
    verbs:
    - patch
  - apiGroups:
    - databases.spotahome.com
    resources:
    - redisfailovers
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
    - keda.sh
    resources:
    - scaledobjects
    verbs:
    - list
  - apiGroups:
    - monitoring.coreos.com
    resources:
    - alertmanagerconfigs
    - podmonitors
    - probes
    - prometheusrules
    - servicemonitors
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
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
    - watch
  - apiGroups:
    - platform.steward.sh
    resources:
    - applications/finalizers
    - applications/status
    verbs:
    - update
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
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
    - backups
    verbs:
    - create
    - delete
    - get
    - patch
  - apiGroups:
    - postgresql.cnpg.io
    resources:
    - clusterimagecatalogs
    verbs:
    - get
  - apiGroups:
    - postgresql.cnpg.io
    resources:
    - clusters
    - databases
    - scheduledbackups
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - rabbitmq.com
    resources:
    - rabbitmqclusters
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutalertsources
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
---
# This role is for users. Its aggregate-to label adds its rules to a built-in role, and to the roles that include it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-edit
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups:
    - platform.steward.sh
    resources:
    - applications
    verbs:
    - create
    - delete
    - deletecollection
    - patch
    - update
---
# This role is for users. Its aggregate-to label adds its rules to a built-in role, and to the roles that include it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-view
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
    - platform.steward.sh
    resources:
    - applications
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - barmancloud.cnpg.io
    resources:
    - objectstores
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - cert-manager.io
    resources:
    - certificaterequests
    - certificates
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - databases.spotahome.com
    resources:
    - redisfailovers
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
    - metrics.k8s.io
    resources:
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - monitoring.coreos.com
    resources:
    - alertmanagerconfigs
    - podmonitors
    - probes
    - prometheusrules
    - servicemonitors
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - postgresql.cnpg.io
    resources:
    - backups
    - clusters
    - databases
    - scheduledbackups
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - rabbitmq.com
    resources:
    - rabbitmqclusters
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - terdut.ryuvia.com
    resources:
    - terdutalertsources
    verbs:
    - get
    - list
    - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-steward-applications
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-steward-applications
subjects:
  - kind: ServiceAccount
    name: terdut-operator-steward
    namespace: steward-system
---
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-steward-leader-election
  namespace: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: terdut-operator-steward-leader-election
  namespace: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: terdut-operator-steward-leader-election
subjects:
  - kind: ServiceAccount
    name: terdut-operator-steward
    namespace: steward-system
---
apiVersion: v1
kind: Service
metadata:
  name: terdut-operator-steward-metrics
  namespace: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
spec:
  # The Service is headless so that Prometheus scrapes every replica.
  clusterIP: None
  selector:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
      protocol: TCP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: terdut-operator-steward
  namespace: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    terdut.ryuvia.com/module: steward
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-steward
      app.kubernetes.io/instance: terdut-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: terdut-operator
        app.kubernetes.io/name: terdut-operator-steward
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: terdut-operator-steward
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
            - --modules=steward
            - --metrics-bind-address=:8080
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
              app.kubernetes.io/name: terdut-operator-steward
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
---
