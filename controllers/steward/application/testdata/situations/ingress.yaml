# Secret shop: once, condition "WorkloadReady", needs [], after []
# ServiceAccount shop: owned, condition "WorkloadReady", needs [Secret shop], after []
# ConfigMap shop: owned, condition "WorkloadReady", needs [], after []
# Deployment shop: owned, condition "WorkloadReady", needs [], after [ServiceAccount shop ConfigMap shop]
# Service shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# PodDisruptionBudget shop: owned, condition "WorkloadReady", needs [Deployment shop], after []
# Ingress shop: owned, condition "RouteReady", needs [], after [Service shop]
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  annotations:
    cert-manager.io/cluster-issuer: acme
    platform.steward.sh/site-default: "true"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: ""
    platform.steward.sh/team: ""
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  ingressClassName: nginx
  rules:
  - host: shop.example.com
    http:
      paths:
      - backend:
          service:
            name: shop
            port:
              number: 80
        path: /
        pathType: Prefix
  - host: '*.shop.example.com'
    http:
      paths:
      - backend:
          service:
            name: shop
            port:
              number: 80
        path: /
        pathType: Prefix
  tls:
  - hosts:
    - shop.example.com
    - '*.shop.example.com'
    secretName: shop.route.tls
---
# PrometheusRule shop: owned, condition "MonitoringReady", needs [], after []
# ServiceMonitor shop: owned, condition "MonitoringReady", needs [Service shop], after []
