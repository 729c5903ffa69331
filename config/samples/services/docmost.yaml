# Docmost, a wiki.
# Not run. Written from the Compose file of docmost/docmost.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: docmost
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/docmost/docmost:0.95.0
    ports: [{name: http, containerPort: 3000}]
    healthCheck: {path: /api/health, timeoutSeconds: 5}
    generate: [{name: APP_SECRET}]
    env:
      - {name: APP_URL, value: "https://wiki.example.com"}
  volume:
    storage: 10Gi
    paths: {storage: /app/data/storage}
  database: {type: postgres, version: "18"}
  cache: {storage: 1Gi}
  route: {hostnames: [wiki.example.com]}
  observability: {metrics: {enabled: false}}
