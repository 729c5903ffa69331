# authentik, an identity provider, without managed outposts.
# Not run. Written from the Compose file of goauthentik/authentik, and its chart.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: authentik
spec:
  team: web
  owner: web@example.com
  workload:
    image: ghcr.io/goauthentik/server:2026.8.0
    args: [server]
    ports: [{name: http, containerPort: 9000}]
    healthCheck: {path: /-/health/ready/, timeoutSeconds: 5}
    scratch: [{name: shm, path: /dev/shm, memory: true, size: 512Mi}]
    generate: [{name: AUTHENTIK_SECRET_KEY}]
    env:
      - {name: AUTHENTIK_POSTGRESQL__HOST, value: $(PGHOST)}
      - {name: AUTHENTIK_POSTGRESQL__NAME, value: $(PGDATABASE)}
      - {name: AUTHENTIK_POSTGRESQL__USER, value: $(PGUSER)}
      - {name: AUTHENTIK_POSTGRESQL__PASSWORD, value: $(PGPASSWORD)}
  workers:
    - {name: worker, args: [worker], healthCheck: {command: [ak, healthcheck]}}
  volume:
    storage: 5Gi
    paths: {data: /data}
  database: {type: postgres, version: "18"}
  route: {hostnames: [auth.example.com]}
  observability: {metrics: {enabled: false}}
