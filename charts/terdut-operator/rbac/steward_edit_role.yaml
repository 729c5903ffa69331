# For teams. It is added to the roles edit and admin. It gives no right to write the children of other projects: a Cluster, a
# Backup or a PrometheusRule of one's own would go around the platform's rules for Applications.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [platform.steward.sh]
    resources: [applications]
    verbs: [create, delete, deletecollection, patch, update]
