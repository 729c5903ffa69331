apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-terdut-crds
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: terdut-operator-terdut-crds}
subjects:
  - {kind: ServiceAccount, name: terdut-operator, namespace: terdut-system}
