# Chatwoot (Rails, Sidekiq), customer support.
# Not run. Written from the Compose file of chatwoot/chatwoot, and its chart.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: chatwoot
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/chatwoot/chatwoot:v4.14.0
    command: [bundle, exec]
    args: [rails, server, --port=3000, --binding=0.0.0.0]
    ports: [{name: http, containerPort: 3000}]
    healthCheck: {path: /health, timeoutSeconds: 5}
    generate: [{name: SECRET_KEY_BASE}]
    env:
      - {name: FRONTEND_URL, value: "https://support.example.com"}
      - {name: RAILS_ENV, value: production}
      - {name: NODE_ENV, value: production}
      - {name: ACTIVE_STORAGE_SERVICE, value: local}
  migration: {args: [rails, "db:chatwoot_prepare"]}
  workers:
    - {name: sidekiq, args: [sidekiq, -C, config/sidekiq.yml]}
  volume:
    storage: 20Gi
    paths: {storage: /app/storage}
  database:
    version: "18"
    extensions: [vector, pg_stat_statements]
  cache: {storage: 1Gi}
  route: {hostnames: [support.example.com]}
  observability: {metrics: {enabled: false}}
