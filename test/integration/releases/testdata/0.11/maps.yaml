apiVersion: v1
kind: Namespace
metadata: {name: maps}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {namespace: maps, name: backups}
spec:
  configuration: {destinationPath: "s3://maps/"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: maps, name: tls}
stringData: {tls.crt: certificate-of-maps, tls.key: key-of-the-maps-certificate}
---
apiVersion: v1
kind: Secret
metadata: {namespace: maps, name: tunnel}
stringData: {token: token-of-the-tunnel}
---
# This Application has mounted Secrets, sidecars, a stopped worker, and a backup on every second day.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: maps, name: tiles}
spec:
  team: maps
  owner: maps@example.com
  workload:
    image: registry.example.com/tiles:1
    ports: [{name: http, containerPort: 8080}]
    terminationGracePeriodSeconds: 45
    secretFiles: {/etc/tls: tls}
    scratch: [{name: cache, path: /var/cache/tiles}]
    sidecars:
      - name: tunnel
        image: registry.example.com/tunnel:1
        env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: tunnel, key: token}}}]
        secretFiles: {/etc/tunnel: tunnel}
        files: {/etc/tunnel.conf: "retries = 3"}
  workers: [{name: render, args: [render], replicas: 0}]
  jobs:
    - name: import
      schedule: "0 4 * * *"
      args: [import]
      sidecars: [{name: tunnel, image: "registry.example.com/tunnel:1"}]
  database: {version: "17", backup: {schedule: "0 2 */2 * *"}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: maps, name: tiles-db-app}
stringData: {username: app, password: password-of-tiles, dbname: app, host: tiles-db-rw, port: "5432", uri: "postgresql://app:password-of-tiles@tiles-db-rw/app"}
---
# The scenario releases a second image, whose migration fails. The first revision keeps running with its mounted Secret,
# its sidecar and its stopped worker.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: maps, name: routing}
spec:
  team: maps
  owner: maps@example.com
  workload:
    image: registry.example.com/routing:1
    ports: [{name: http, containerPort: 8080}]
    secretFiles: {/etc/tls: tls}
    sidecars:
      - name: tunnel
        image: registry.example.com/tunnel:1
        env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: tunnel, key: token}}}]
  migration: {args: [migrate]}
  workers: [{name: traffic, args: [traffic], replicas: 0}]
  database: {secretRef: {name: tiles-db-app}}
