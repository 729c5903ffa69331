# These resources rely on defaults. Their namespace has no ObjectStore and no password for volume backups.
apiVersion: v1
kind: Namespace
metadata: {name: studio}
---
apiVersion: postgresql.cnpg.io/v1
kind: ClusterImageCatalog
metadata: {name: postgresql}
spec:
  images:
    - {major: 17, image: "registry.example.com/postgresql:17.6"}
    - {major: 18, image: "registry.example.com/postgresql:18.0"}
---
# The development tier gives all of its data the deletion policy Delete.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: studio, name: staging}
spec:
  team: studio
  owner: studio@example.com
  tier: development
  workload:
    image: registry.example.com/staging:1
    ports: [{name: http, containerPort: 8080}]
  volume: {storage: 1Gi, paths: {uploads: /files}}
  database: {version: "17"}
  cache: {storage: 1Gi}
  queue: {}
---
# Its manifest asks for the deletion of its data.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: studio, name: preview}
spec:
  team: studio
  owner: studio@example.com
  tier: development
  database: {deletionPolicy: Delete}
---
# It has a database from the image catalog, a volume without backups, a cache with the default eviction policy, and a
# generated key.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: studio, name: gallery}
spec:
  team: studio
  owner: studio@example.com
  workload:
    image: registry.example.com/gallery:1
    ports: [{name: http, containerPort: 8080}]
    generate: [{name: SECRET_KEY}]
  workers: [{name: thumbnails, args: [thumbnails]}]
  volume: {storage: 5Gi, paths: {originals: /var/lib/gallery}}
  database: {version: "17", highAvailability: true}
  cache: {}
---
# It has mounts, an init container, a drain period and an API token.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: studio, name: encoder}
spec:
  team: studio
  owner: studio@example.com
  workload:
    image: registry.example.com/encoder:1
    ports: [{name: http, containerPort: 8080}]
    drainSeconds: 20
    apiToken: true
    mounts:
      - {path: /etc/encoder, configMap: presets}
      - {path: /etc/license.key, secret: license, subPath: key}
    sidecars: [{name: prepare, image: "registry.example.com/prepare:1", runOnce: true}]
---
apiVersion: v1
kind: ConfigMap
metadata: {namespace: studio, name: presets}
data: {web: "crf=23"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: studio, name: license}
stringData: {key: key-of-the-license}
---
apiVersion: v1
kind: Secret
metadata: {namespace: studio, name: staging-db-app}
stringData: {username: app, password: password-of-staging, dbname: app, host: staging-db-rw, port: "5432", uri: "postgresql://app:password-of-staging@staging-db-rw/app"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: studio, name: staging-queue-default-user}
stringData: {username: staging, password: password-of-the-staging-queue, host: staging-queue.studio.svc, port: "5672", connection_string: "amqp://staging:password-of-the-staging-queue@staging-queue/"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: studio, name: preview-db-app}
stringData: {username: app, password: password-of-preview, dbname: app, host: preview-db-rw, port: "5432", uri: "postgresql://app:password-of-preview@preview-db-rw/app"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: studio, name: gallery-db-app}
stringData: {username: app, password: password-of-gallery, dbname: app, host: gallery-db-rw, port: "5432", uri: "postgresql://app:password-of-gallery@gallery-db-rw/app"}
