# Vaultwarden, a server for Bitwarden clients.
# Not run. Written from the README and settings of dani-garcia/vaultwarden.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: vaultwarden
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/vaultwarden/server:1.37.2
    ports: [{name: http, containerPort: 80}]
    healthCheck: {path: /alive}
    env:
      - {name: DOMAIN, value: "https://vault.example.com"}
      - {name: SIGNUPS_ALLOWED, value: "true"} # turn it off once you have an account
  volume:
    storage: 5Gi
    paths: {data: /data}
  database: {type: postgres, version: "18"}
  route: {hostnames: [vault.example.com]}
  observability: {metrics: {enabled: false}}
