# Helm values for the operator.
modules:
  terdut: {enabled: true} # for the on-call server, in the second step of docs/start/production.md
  steward:
    enabled: true
    site:
      gateway: infra/public # defined in gateway.yaml
      gatewayListener: https
      backupStore: backups # the ObjectStore in tenant.yaml
      volumeBackupSecret: restic # a Secret in each team's namespace
      imageCatalog: postgresql-standard-trixie
      monitoringLabels: {release: prometheus} # must match the selectors in monitoring.yaml
      peers: # the pods that may still reach an isolated Application
        gateway: [{namespace: infra, podLabels: {app.kubernetes.io/name: traefik}}]
        prometheus: [{namespace: monitoring, podLabels: {app.kubernetes.io/name: prometheus}}]
        databaseOperator: [{namespace: cnpg-system, podLabels: {app.kubernetes.io/name: cloudnative-pg}}]
    rules:
      teams:
        namespaceSelector: {matchLabels: {example.com/tenant: "true"}} # the namespace label in tenant.yaml
        action: Deny
        domains: [__NAMESPACE__.example.com] # must be covered by wildcard-certificate.yaml
metrics:
  serviceMonitor:
    enabled: true
    labels: {release: prometheus}
