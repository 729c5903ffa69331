# Rights for --crds-upgrade: the operator's own custom resource definitions, by name. create can be
# limited to names here, because a server-side apply has the name in its request.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-terdut-crds
  labels:
    app.kubernetes.io/name: terdut-operator
rules:
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - applications.platform.steward.sh
      - appclasses.tendtech.io
      - apps.tendtech.io
      - terdutalertsources.terdut.ryuvia.com
      - terdutdeadmanswitches.terdut.ryuvia.com
      - terdutescalationrules.terdut.ryuvia.com
      - terdutservers.terdut.ryuvia.com
      - terdutteams.terdut.ryuvia.com
    verbs: [create, get, patch]
