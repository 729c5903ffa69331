metadata: {name: shop, namespace: prod}
spec:
  database: {storage: 20Gi, restore: {archive: spent, time: "2026-01-01T00:00:00Z"}}
  volume: {storage: 5Gi, paths: {media: /media}}
status:
  conditions: [{type: DatabaseReady, reason: Ready}]
  database:
    archive: prod-shop-db-20261203t091200
    previousArchive: prod-shop-db-20260101t080000-16
    version: 17
    maxConnections: 300
    firstRecoverabilityPoint: "2026-12-03T09:13:00Z"
    lastSuccessfulBackup: "2026-12-20T10:01:00Z"
  volume:
    repository: prod-shop-data-20261203t091200-3fa9c1
    snapshots: 14
    firstRecoverabilityPoint: "2026-12-07T02:00:00Z"
    lastSuccessfulBackup: "2026-12-20T10:01:30Z"
  backup:
    request: earlier
    startTime: "2026-12-20T10:00:00Z"
    completionTime: "2026-12-20T10:01:31Z"
    database: {phase: Succeeded, folder: prod-shop-db-20261203t091200, id: 20261220T100000, version: 17}
    volume: {phase: Succeeded, folder: prod-shop-data-20261203t091200-3fa9c1, completionTime: "2026-12-20T11:01:30+01:00"}
