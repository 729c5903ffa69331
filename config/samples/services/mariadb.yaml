# MariaDB for an Application "shop" in the same namespace. docs/services/examples.md shows how to connect to it.
# Run by make interop, with Debian's MariaDB 10.11 and a test entrypoint in place of the image.
# Written from the Dockerfile and entrypoint of MariaDB/mariadb-docker.
#
# A volume backup copies the files of a running server, so only the nightly dump in it is consistent. To restore the dump:
#
# 1. Set "suspended: true" in the spec, and change the path of "data" in volume.paths to /damaged. Apply the file.
# 2. Remove "suspended", and add "restored: /var/lib/mysql" to volume.paths. Apply the file, which starts an empty server.
# 3. Load the dump before the next job overwrites it:
#
#   kubectl exec deployment/mariadb -- sh -c 'MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u app app </dump/app.sql'
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: mariadb
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/library/mariadb:10.11.18
    securityProfile: Restricted
    runAsUser: 999
    ports: [{name: mysql, containerPort: 3306}]
    healthCheck:
      command: [sh, -c, 'MYSQL_PWD=$MARIADB_PASSWORD mariadb -h 127.0.0.1 -u app -e "SELECT 1"']
    generate: [{name: MARIADB_PASSWORD}, {name: MARIADB_ROOT_PASSWORD}]
    env:
      - {name: MARIADB_DATABASE, value: app}
      - {name: MARIADB_USER, value: app}
      - {name: MARIADB_AUTO_UPGRADE, value: "1"}
    resources:
      requests: {cpu: 100m, memory: 512Mi}
      limits: {memory: 1Gi}
    terminationGracePeriodSeconds: 120
  jobs:
    - name: dump
      schedule: "30 1 * * *" # finishes before the volume backup starts at 2:00
      timeout: 25m
      command:
        - sh
        - -ec
        - |
          export MYSQL_PWD="$MARIADB_PASSWORD"
          until mariadb -h mariadb -u app -e "SELECT 1"; do sleep 1; done # the network may admit a new pod late
          mariadb-dump -h mariadb -u app --single-transaction --routines --events app >/dump/app.sql.new
          mv /dump/app.sql.new /dump/app.sql
      resources:
        requests: {cpu: 50m, memory: 128Mi}
  volume:
    storage: 10Gi
    paths: {data: /var/lib/mysql, dump: /dump}
  network:
    allowFrom: [{application: shop}]
  observability: {metrics: {enabled: false}}
