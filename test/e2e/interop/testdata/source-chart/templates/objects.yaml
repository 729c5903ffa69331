apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: shop-pg}
spec:
  instances: 1
  storage: {size: 1Gi}
  bootstrap:
    initdb: {database: shop, owner: merchant}
  postgresql:
    parameters:
      pg_stat_statements.track: all
      # This zone equals UTC. Barman before 3.12.1, which Debian 12 packages, reports backup times without their zone.
      timezone: Africa/Abidjan
  managed:
    roles:
      - {name: reader, login: true, passwordSecret: {name: shop-pg-reader}}
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters: {barmanObjectName: backups}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-pg-reader
  {{- if .Values.keep }}
  annotations: {helm.sh/resource-policy: keep}
  {{- end }}
type: kubernetes.io/basic-auth
stringData: {username: reader, password: only-for-this-test}
---
# The policy admits the service, and the pods that the guide names.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shop-pg}
spec:
  podSelector:
    matchLabels: {cnpg.io/cluster: shop-pg}
  ingress:
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cnpg-system}}}]
    - from:
        - podSelector: {matchLabels: {platform.steward.sh/application: shop}}
        - podSelector: {matchExpressions: [{key: cnpg.io/cluster, operator: In, values: [shop-db, trial-db]}]}
        - podSelector: {matchExpressions: [{key: platform.steward.sh/process-of, operator: In, values: [shop, trial]}]}
      ports: [{port: 5432}]
