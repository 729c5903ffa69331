apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop, namespace: tend-app-shop}
spec:
  team: payments
  owner: payments@example.com
  tier: critical
  suspended: true
  workload:
    image: registry.example.com/shop:dev
    ports: [{name: http, containerPort: 8080}]
  database: {deletionPolicy: Delete}
