modules:
  steward:
    enabled: true
    site:
      backupStore: backups
      gateway: infra/public
      gatewayListener: https
      monitoringLabels: {release: prometheus}
  tend:
    enabled: true
    users: system:authenticated
