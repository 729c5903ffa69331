apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-steward-crds
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: terdut-operator-steward-crds}
subjects:
  - {kind: ServiceAccount, name: terdut-operator-steward, namespace: steward-system}
