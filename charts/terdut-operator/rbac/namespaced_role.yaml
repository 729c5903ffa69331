# The rights of the operator in one watched namespace: those of config/rbac/role.yaml, but of
# Namespaces only get, and none for CRDs. A test in test/integration/rbac compares the two.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator
  labels:
    app.kubernetes.io/name: terdut-operator
rules:
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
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
