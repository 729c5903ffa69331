# Gitea, a Git server, without SSH. Create the first user:
#   kubectl exec deployment/gitea -- gitea admin user create --admin --username root --email root@example.com --random-password
# Run by make interop, with the Gitea of conda-forge in place of the image.
# Written from the rootless Dockerfile of go-gitea/gitea.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: gitea
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/gitea/gitea:1.25.5-rootless
    securityProfile: Restricted
    ports: [{name: http, containerPort: 3000}]
    healthCheck: {path: /api/healthz, timeoutSeconds: 5}
    generate: [{name: SECRET_KEY}]
    env:
      - {name: GITEA__server__ROOT_URL, value: "https://git.example.com"}
      - {name: GITEA__server__DISABLE_SSH, value: "true"}
      - {name: GITEA__service__DISABLE_REGISTRATION, value: "true"}
      - {name: GITEA__security__INSTALL_LOCK, value: "true"}
      - {name: GITEA__security__SECRET_KEY, value: $(SECRET_KEY)}
      - {name: GITEA__database__DB_TYPE, value: postgres}
      - {name: GITEA__database__HOST, value: "$(PGHOST):$(PGPORT)"}
      - {name: GITEA__database__NAME, value: $(PGDATABASE)}
      - {name: GITEA__database__USER, value: $(PGUSER)}
      - {name: GITEA__database__PASSWD, value: $(PGPASSWORD)}
      - {name: GITEA__cache__ADAPTER, value: redis}
      - {name: GITEA__cache__HOST, value: $(REDIS_URL)/0}
  volume:
    storage: 10Gi
    paths: {data: /var/lib/gitea, config: /etc/gitea}
  database: {type: postgres, version: "18"}
  cache: {type: redis}
  route: {hostnames: [git.example.com]}
  observability: {metrics: {enabled: false}}
