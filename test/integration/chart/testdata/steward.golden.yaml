---
# Source: terdut-operator/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: terdut-operator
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
---
# Source: terdut-operator/templates/steward.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: terdut-operator-steward
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-steward
      app.kubernetes.io/instance: terdut-operator
  policyTypes:
    - Ingress
---
# Source: terdut-operator/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: terdut-operator
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator
      app.kubernetes.io/instance: terdut-operator
---
# Source: terdut-operator/templates/steward.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: terdut-operator-steward
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-steward
      app.kubernetes.io/instance: terdut-operator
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: terdut-operator-steward
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-applications
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-crds
  labels:
    app.kubernetes.io/name: terdut-operator-steward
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
# Source: terdut-operator/templates/steward.yaml
# This role is for users. Its aggregate-to label adds its rules to a built-in role, and to the roles that include it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-edit
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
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
# Source: terdut-operator/templates/steward.yaml
# This role is for users. Its aggregate-to label adds its rules to a built-in role, and to the roles that include it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-view
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-steward-applications
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-steward-applications
subjects:
  - kind: ServiceAccount
    name: terdut-operator-steward
    namespace: terdut-system
---
# Source: terdut-operator/templates/steward.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-steward-crds
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-steward-crds
subjects:
  - kind: ServiceAccount
    name: terdut-operator-steward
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
# Source: terdut-operator/templates/steward.yaml
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-steward-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: terdut-operator-steward-leader-election
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: terdut-operator-steward-leader-election
subjects:
  - kind: ServiceAccount
    name: terdut-operator-steward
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
# Source: terdut-operator/templates/steward.yaml
apiVersion: v1
kind: Service
metadata:
  name: terdut-operator-steward-metrics
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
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
    terdut.ryuvia.com/set-values: "modules.steward.enabled modules.steward.site.backupServiceAccount modules.steward.site.backupStore modules.steward.site.cacheImage modules.steward.site.certificateIssuer modules.steward.site.dataNodes.nodeSelector.pool modules.steward.site.dataNodes.tolerations modules.steward.site.databaseStorageClass modules.steward.site.gateway modules.steward.site.ingressAnnotations[alb.ingress.kubernetes.io/listen-ports] modules.steward.site.ingressClass modules.steward.site.monitoringLabels.release modules.steward.site.monitoringLabels.team modules.steward.site.peers.gateway modules.steward.site.peers.gateway[1] modules.steward.site.peers.prometheus modules.steward.site.prober.address modules.steward.site.prober.domains modules.steward.site.prober.domains[1] modules.steward.site.prober.module modules.steward.site.redisOperatorGroup modules.steward.site.resticImage modules.steward.site.routeAnnotationKeys modules.steward.site.routeAnnotationKeys[1] modules.steward.site.secretStoreDriver modules.steward.site.selinux modules.steward.site.sharedStorageClass modules.steward.site.volumeBackupSecret networkPolicy.enabled podDisruptionBudget.enabled"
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
---
# Source: terdut-operator/templates/steward.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: terdut-operator-steward
  namespace: terdut-system
  labels:
    app.kubernetes.io/name: terdut-operator-steward
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: terdut-operator-0.12.0
    terdut.ryuvia.com/module: steward
  annotations:
    terdut.ryuvia.com/set-values: "modules.steward.enabled modules.steward.site.backupServiceAccount modules.steward.site.backupStore modules.steward.site.cacheImage modules.steward.site.certificateIssuer modules.steward.site.dataNodes.nodeSelector.pool modules.steward.site.dataNodes.tolerations modules.steward.site.databaseStorageClass modules.steward.site.gateway modules.steward.site.ingressAnnotations[alb.ingress.kubernetes.io/listen-ports] modules.steward.site.ingressClass modules.steward.site.monitoringLabels.release modules.steward.site.monitoringLabels.team modules.steward.site.peers.gateway modules.steward.site.peers.gateway[1] modules.steward.site.peers.prometheus modules.steward.site.prober.address modules.steward.site.prober.domains modules.steward.site.prober.domains[1] modules.steward.site.prober.module modules.steward.site.redisOperatorGroup modules.steward.site.resticImage modules.steward.site.routeAnnotationKeys modules.steward.site.routeAnnotationKeys[1] modules.steward.site.secretStoreDriver modules.steward.site.selinux modules.steward.site.sharedStorageClass modules.steward.site.volumeBackupSecret networkPolicy.enabled podDisruptionBudget.enabled"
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
            - --steward-backup-service-account=backups
            - --steward-backup-store=backups
            - --steward-cache-image=registry.example.com/valkey:9.1
            - --steward-certificate-issuer=letsencrypt
            - --steward-database-storage-class=local
            - --steward-gateway=infra/public
            - --steward-ingress-class=traefik
            - --steward-monitoring-labels=release=prometheus,team=platform
            - --steward-redis-operator-group=main
            - --steward-restic-image=registry.example.com/restic:0.18.1
            - --steward-route-annotation-keys=example.com/login,example.com/allowed-addresses
            - --steward-secret-store-driver=secrets-store-gke.csi.k8s.io
            - --steward-selinux=true
            - --steward-shared-storage-class=nfs
            - --steward-volume-backup-secret=restic
            - "--steward-data-nodes={\"nodeSelector\":{\"pool\":\"data\"},\"tolerations\":[{\"key\":\"pool\",\"value\":\"data\"}]}"
            - "--steward-ingress-annotation=alb.ingress.kubernetes.io/listen-ports=[{\"HTTP\": 80}, {\"HTTPS\": 443}]"
            - --steward-peer=gateway:infra:app=traefik
            - --steward-peer=gateway:edge:app.kubernetes.io/name=envoy,tier=public
            - --steward-peer=prometheus:none
            - --steward-wait-image=git.ryuvia.com/niklas/terdut-operator:v0.12.0
            - --steward-prober-address=blackbox.monitoring.svc:9115
            - --steward-prober-module=steward
            - --steward-prober-domains=example.com,example.org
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
              app.kubernetes.io/name: terdut-operator-steward
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
