apiVersion: postgresql.cnpg.io/v1
kind: Backup
metadata: {name: isolated}
spec:
  cluster: {name: shop-db}
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
