---
# Source: terdut-operator/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: terdut-operator
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
# The operator's Deployment mounts the token explicitly. Other pods that use this account do not mount it by default.
automountServiceAccountToken: false
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-terdut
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
  name: terdut-operator-crds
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
  name: terdut-operator-tenant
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
  name: terdut-operator-owner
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
  name: terdut-operator-viewer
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
  name: terdut-operator-terdut
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-terdut
subjects:
  - kind: ServiceAccount
    name: terdut-operator
    namespace: terdut-system
---
# Source: terdut-operator/templates/rbac_cluster.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-crds
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-crds
subjects:
  - kind: ServiceAccount
    name: terdut-operator
    namespace: terdut-system
---
# Source: terdut-operator/templates/rbac_leader_election.yaml
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-leader-election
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
  name: terdut-operator-leader-election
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
  name: terdut-operator-leader-election
subjects:
  - kind: ServiceAccount
    name: terdut-operator
    namespace: terdut-system
---
# Source: terdut-operator/templates/metrics.yaml
apiVersion: v1
kind: Service
metadata:
  name: terdut-operator-metrics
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
  name: terdut-operator
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
    terdut.ryuvia.com/module: terdut
  annotations:
    terdut.ryuvia.com/set-values: ""
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: terdut-operator
        app.kubernetes.io/name: terdut-operator
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: terdut-operator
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
            - --modules=terdut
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
              app.kubernetes.io/name: terdut-operator
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
