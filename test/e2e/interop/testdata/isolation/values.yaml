modules:
  steward:
    site:
      peers:
        gateway: [{namespace: infra, podLabels: {app: traefik}}]
        prometheus: [{namespace: monitoring, podLabels: {app.kubernetes.io/name: prometheus}}]
        databaseOperator: [{namespace: cnpg-system, podLabels: {app.kubernetes.io/name: cloudnative-pg}}]
