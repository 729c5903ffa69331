---
apiVersion: monitoring.coreos.com/v1
kind: Probe
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop.route
  namespace: prod
spec:
  interval: 30s
  jobName: shop.route
  module: steward
  prober:
    path: /probe
    url: blackbox.monitoring.svc:9115
  targets:
    staticConfig:
      static:
      - https://shop.example.com/healthz
