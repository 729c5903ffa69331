# Read access to Applications, to those of their children that the role view lacks, and to what messages and alerts name beside
# them. It is added to the roles view, edit and admin. The operator writes no secret value into any of these objects.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-steward-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [platform.steward.sh]
    resources: [applications]
    verbs: [get, list, watch]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores]
    verbs: [get, list, watch]
  - apiGroups: [cert-manager.io]
    resources: [certificaterequests, certificates]
    verbs: [get, list, watch]
  - apiGroups: [databases.spotahome.com]
    resources: [redisfailovers]
    verbs: [get, list, watch]
  - apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes]
    verbs: [get, list, watch]
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: [monitoring.coreos.com]
    resources: [alertmanagerconfigs, podmonitors, probes, prometheusrules, servicemonitors]
    verbs: [get, list, watch]
  - apiGroups: [postgresql.cnpg.io]
    resources: [backups, clusters, databases, scheduledbackups]
    verbs: [get, list, watch]
  - apiGroups: [rabbitmq.com]
    resources: [rabbitmqclusters]
    verbs: [get, list, watch]
  - apiGroups: [terdut.ryuvia.com]
    resources: [terdutalertsources]
    verbs: [get, list, watch]
