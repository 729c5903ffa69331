# Firefly III (Laravel), personal finances, with PostgreSQL in place of MariaDB.
# Not run. Written from the Compose file of firefly-iii/docker.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: firefly
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/fireflyiii/core:latest # pin a version
    ports: [{name: http, containerPort: 8080}]
    generate: # both must have exactly this length
      - {name: APP_KEY, length: 32}
      - {name: STATIC_CRON_TOKEN, length: 32}
    env:
      - {name: APP_URL, value: "https://money.example.com"}
      - {name: TRUSTED_PROXIES, value: "**"}
      - {name: DB_CONNECTION, value: pgsql}
      - {name: DB_HOST, value: $(PGHOST)}
      - {name: DB_PORT, value: $(PGPORT)}
      - {name: DB_DATABASE, value: $(PGDATABASE)}
      - {name: DB_USERNAME, value: $(PGUSER)}
      - {name: DB_PASSWORD, value: $(PGPASSWORD)}
  jobs:
    - name: cron
      schedule: "0 3 * * *"
      image: docker.io/library/alpine:3
      args: [wget, -qO-, "http://firefly:8080/api/v1/cron/$(STATIC_CRON_TOKEN)"]
  volume:
    storage: 5Gi
    paths: {upload: /var/www/html/storage/upload}
  database: {type: postgres, version: "18"}
  route: {hostnames: [money.example.com]}
  observability: {metrics: {enabled: false}}
