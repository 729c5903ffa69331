# Values of the operator's chart.
modules:
  steward:
    enabled: true
    site:
      gateway: infra/public # in gateway.yaml
      gatewayListener: https
      backupStore: backups # in tenant.yaml
      monitoringLabels: {release: prometheus} # the selectors in monitoring.yaml
metrics:
  serviceMonitor:
    enabled: true
    labels: {release: prometheus}
