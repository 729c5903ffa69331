# Miniflux, a feed reader, for a cluster that has only CloudNativePG. docs/start/local-cluster.md runs it.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: miniflux}
spec:
  team: web
  owner: web@example.com
  tier: development # one pod, and no backups
  workload:
    image: docker.io/miniflux/miniflux:2.3.5
    command: [/usr/bin/miniflux]
    ports: [{name: http, containerPort: 8080}]
    healthCheck: {path: /healthcheck}
    generate: [{name: ADMIN_PASSWORD, length: 32}]
  migration: # also creates the admin user, so that pods do not race
    args: [-run-cleanup-tasks] # any command that exits; -migrate creates no user
    env:
      - {name: RUN_MIGRATIONS, value: "1"}
      - {name: CREATE_ADMIN, value: "1"}
      - {name: ADMIN_USERNAME, value: admin}
  database: {type: postgres, version: "18"}
