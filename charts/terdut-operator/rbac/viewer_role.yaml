# Read access to all kinds of the operator, and to the route and the database of a server. It is added to the
# role view. The operator writes no secret value into any of these objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-viewer
  labels:
    app.kubernetes.io/name: terdut-operator
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [terdut.ryuvia.com]
    resources:
      - terdutservers
      - terdutteams
      - terdutescalationrules
      - terdutdeadmanswitches
      - terdutalertsources
    verbs: [get, list, watch]
  - apiGroups: [acid.zalan.do]
    resources: [postgresqls]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes]
    verbs: [get, list, watch]
  - apiGroups: [postgresql.cnpg.io]
    resources: [clusters]
    verbs: [get, list, watch]
