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
    envFrom: [{configMapRef: {name: tend-sandbox-data}}, {secretRef: {name: mail}}]
    env:
      - {name: BASE_URL, value: "https://shop.sandbox.example.com"}
      - {name: SEARCH, value: search.tend-app-shop.svc}
  workers: [{name: mail, image: "registry.example.com/shop:dev"}, {name: proxy, image: "example.com/proxy:1"}]
  migration: {args: [migrate]}
  route: {hostnames: [shop.sandbox.example.com], listener: sandbox}
  database: {deletionPolicy: Delete}
