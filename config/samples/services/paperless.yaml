# Paperless-ngx, a document archive. Its image runs the workers too. Sign in as admin, with the generated password.
# Not run. Written from the Compose file and settings of paperless-ngx/paperless-ngx.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: paperless
spec:
  team: web
  owner: web@example.com
  workload:
    image: ghcr.io/paperless-ngx/paperless-ngx:3.0.5
    ports: [{name: http, containerPort: 8000}]
    generate:
      - {name: PAPERLESS_SECRET_KEY}
      - {name: PAPERLESS_ADMIN_PASSWORD, length: 32}
    env:
      - {name: PAPERLESS_URL, value: "https://documents.example.com"}
      - {name: PAPERLESS_ADMIN_USER, value: admin}
      - {name: PAPERLESS_REDIS, value: $(REDIS_URL)}
      - {name: PAPERLESS_DBENGINE, value: postgresql}
      - {name: PAPERLESS_DBHOST, value: $(PGHOST)}
      - {name: PAPERLESS_DBNAME, value: $(PGDATABASE)}
      - {name: PAPERLESS_DBUSER, value: $(PGUSER)}
      - {name: PAPERLESS_DBPASS, value: $(PGPASSWORD)}
  volume:
    storage: 20Gi
    paths:
      data: /usr/src/paperless/data
      media: /usr/src/paperless/media
      export: /usr/src/paperless/export
      consume: /usr/src/paperless/consume
  database: {type: postgres, version: "18"}
  cache: {storage: 1Gi}
  route: {hostnames: [documents.example.com]}
  observability: {metrics: {enabled: false}}
