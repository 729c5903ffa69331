# Both modules.
modules:
  steward:
    enabled: true
    site:
      gateway: infra/public
      ingressClass: traefik
      certificateIssuer: letsencrypt
      peers:
        gateway:
          - {namespace: infra, podLabels: {app: traefik}}
          - {namespace: edge, podLabels: {app.kubernetes.io/name: envoy, tier: public}}
        prometheus: none
      backupStore: backups
      backupServiceAccount: backups
      selinux: true
      ingressAnnotations: {alb.ingress.kubernetes.io/listen-ports: '[{"HTTP": 80}, {"HTTPS": 443}]'}
      routeAnnotationKeys: [example.com/login, example.com/allowed-addresses]
      volumeBackupSecret: restic
      resticImage: registry.example.com/restic:0.18.1
      dataNodes: {nodeSelector: {pool: data}, tolerations: [{key: pool, value: data}]}
      sharedStorageClass: nfs
      databaseStorageClass: local
      secretStoreDriver: secrets-store-gke.csi.k8s.io
      cacheImage: registry.example.com/valkey:9.1
      redisOperatorGroup: main
      monitoringLabels: {release: prometheus, team: platform}
      prober: {address: "blackbox.monitoring.svc:9115", module: steward, domains: [example.com, example.org]}
podDisruptionBudget: {enabled: true}
networkPolicy: {enabled: true}
