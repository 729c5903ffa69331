apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-tend-crds
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: terdut-operator-tend-crds}
subjects:
  - {kind: ServiceAccount, name: terdut-operator-tend, namespace: tend-system}
