# The on-call server with its database, and the ntfy server that phones subscribe to.
apiVersion: v1
kind: Namespace
metadata: {name: oncall}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: backups, namespace: oncall}
spec:
  retentionPolicy: 30d
  instanceSidecarConfiguration:
    env: # some S3 services reject the checksums that the barman-cloud plugin sends by default
      - {name: AWS_REQUEST_CHECKSUM_CALCULATION, value: when_required}
      - {name: AWS_RESPONSE_CHECKSUM_VALIDATION, value: when_required}
  configuration:
    destinationPath: s3://oncall-backups/ # a bucket that no team can read
    endpointURL: http://s3.s3.svc:8333 # your S3 service, outside the cluster; remove the line for AWS
    s3Credentials:
      accessKeyId: {name: s3, key: id}
      secretAccessKey: {name: s3, key: key}
    data: {compression: gzip, immediateCheckpoint: true}
    wal: {compression: gzip}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: terdut-db, namespace: oncall}
spec:
  instances: 1
  storage: {size: 2Gi}
  plugins:
    - {name: barman-cloud.cloudnative-pg.io, isWALArchiver: true, parameters: {barmanObjectName: backups}}
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: {name: terdut-db, namespace: oncall}
spec:
  cluster: {name: terdut-db}
  schedule: "0 0 3 * * *"
  immediate: true
  method: plugin
  pluginConfiguration: {name: barman-cloud.cloudnative-pg.io}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: oncall}
spec:
  # Replace this tag. This version probably does not support teams, and no version that does has been verified.
  image: {tag: v0.10.2}
  database:
    cnpgClusterRef: {name: terdut-db}
  networking:
    hostname: terdut.example.com
    gatewayListener: infra/public/https
  notify:
    ntfyURL: http://ntfy.oncall.svc:8080
    tokenSecretRef: {name: ntfy-login, key: token}
    repeatEvery: 15m
  bootstrap:
    firstUser: {username: alice, email: alice@example.com}
  allowedTeams:
    namespaces:
      from: Selector
      selector:
        matchLabels: {kubernetes.io/metadata.name: payments}
---
# Only the on-call server can publish to this ntfy server, and each person can read only their own topic.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: ntfy, namespace: oncall}
spec:
  team: platform
  owner: platform@example.com
  workload:
    image: docker.io/binwiederhier/ntfy:v2.21.0
    args: [serve]
    replicas: 1 # ntfy keeps messages and subscriptions in memory
    securityProfile: Restricted
    runAsUser: 65532
    ports: [{name: http, containerPort: 8080}]
    healthCheck: {path: /v1/health}
    env:
      - {name: NTFY_LISTEN_HTTP, value: ":8080"}
      - {name: NTFY_BASE_URL, value: "https://ntfy.example.com"}
      - {name: NTFY_BEHIND_PROXY, value: "true"}
      - {name: NTFY_AUTH_DEFAULT_ACCESS, value: deny-all}
      - {name: NTFY_AUTH_ACCESS, value: "terdut:*:write-only,alice:alice:read-only"}
      - {name: NTFY_AUTH_FILE, value: /tmp/users.db} # ntfy fills this file from the other variables at each start
      - {name: NTFY_AUTH_USERS, valueFrom: {secretKeyRef: {name: ntfy-login, key: users}}}
      - {name: NTFY_AUTH_TOKENS, valueFrom: {secretKeyRef: {name: ntfy-login, key: tokens}}}
  observability:
    metrics: {enabled: false}
  route: {hostnames: [ntfy.example.com]}
