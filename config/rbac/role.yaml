---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator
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
