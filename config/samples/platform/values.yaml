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
    rules:
      teams:
        namespaceSelector: {matchLabels: {example.com/tenant: "true"}} # the namespace label in tenant.yaml
        action: Deny
        domains: [__NAMESPACE__.example.com] # must be covered by wildcard-certificate.yaml
metrics:
  serviceMonitor:
    enabled: true
    labels: {release: prometheus}
