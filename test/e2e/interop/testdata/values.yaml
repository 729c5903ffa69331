modules:
  steward:
    enabled: true
    site:
      backupStore: backups
      volumeBackupSecret: restic
      gateway: infra/public
      gatewayListener: https
      routeAnnotationKeys: [traefik.ingress.kubernetes.io/router.middlewares]
      monitoringLabels: {release: prometheus}
      prober: {address: "blackbox.monitoring.svc:9115", module: steward, domains: [example.com]}
  tend:
    enabled: true
    users: system:authenticated
