---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: b
    platform.steward.sh/team: a
    platform.steward.sh/tier: critical
  name: shop.drill
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop.drill
    ports:
    - port: 5432
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: unknown
      podSelector:
        matchLabels:
          app.kubernetes.io/name: unknown
    ports:
    - port: 8000
      protocol: TCP
    - port: 5432
      protocol: TCP
  podSelector:
    matchLabels:
      cnpg.io/cluster: shop-db-drill
  policyTypes:
  - Ingress
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    platform.steward.sh/drill-run: run
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.drill
    platform.steward.sh/drill-of: shop
    platform.steward.sh/owner: b
    platform.steward.sh/team: a
    platform.steward.sh/tier: critical
    velero.io/exclude-from-backup: "true"
  name: shop.drill-start
  namespace: prod
spec:
  backoffLimit: 2
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/process-of: shop
        velero.io/exclude-from-backup: "true"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - sh
        - -c
        - drill.sh
        env:
        - name: SQL
          value: |-
            SELECT coalesce(
              substring(last_archived_wal FROM '^([0-9A-F]{24})(?:[.][0-9A-F]{8}[.]backup)?$$'),
              pg_walfile_name(pg_current_wal_lsn() - pg_size_bytes(current_setting('wal_segment_size'))))
            FROM pg_catalog.pg_stat_archiver
        - name: PGHOST
          value: shop-db-rw
        - name: PGUSER
          value: app
        - name: PGDATABASE
          value: app
        - name: PGCONNECT_TIMEOUT
          value: "5"
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGOPTIONS
          value: -c default_transaction_read_only=on
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        name: archived
        resources:
          limits:
            cpu: 100m
            memory: 64Mi
          requests:
            cpu: 100m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 26
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop-db
      terminationGracePeriodSeconds: 1
status: {}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    platform.steward.sh/drill-run: run
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.drill
    platform.steward.sh/drill-of: shop
    platform.steward.sh/owner: b
    platform.steward.sh/team: a
    platform.steward.sh/tier: critical
    velero.io/exclude-from-backup: "true"
  name: shop-db-drill
  namespace: prod
spec:
  bootstrap:
    recovery:
      source: restored-archive
  enablePDB: false
  enableSuperuserAccess: true
  externalClusters:
  - name: restored-archive
    plugin:
      isWALArchiver: false
      name: barman-cloud.cloudnative-pg.io
      parameters:
        barmanObjectName: backups
        serverName: prod.shop-db-20261203t091200-17
  imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
  inheritedMetadata:
    labels:
      platform.steward.sh/drill-of: shop
      velero.io/exclude-from-backup: "true"
  instances: 1
  postgresql:
    parameters:
      client_connection_check_interval: 5s
      log_lock_waits: "on"
      log_min_messages: log
      max_connections: "300"
      max_slot_wal_keep_size: 2560MB
      shared_buffers: 128MB
      temp_file_limit: 5120MB
  resources:
    limits:
      memory: 512Mi
    requests:
      cpu: 250m
      memory: 512Mi
  smartShutdownTimeout: 1
  storage:
    size: 10Gi
    storageClass: fast
---
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    platform.steward.sh/drill-run: run
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.drill
    platform.steward.sh/drill-of: shop
    platform.steward.sh/owner: b
    platform.steward.sh/team: a
    platform.steward.sh/tier: critical
    velero.io/exclude-from-backup: "true"
  name: shop.drill-check
  namespace: prod
spec:
  backoffLimit: 2
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/process-of: shop
        velero.io/exclude-from-backup: "true"
    spec:
      automountServiceAccountToken: false
      containers:
      - command:
        - sh
        - -c
        - drill.sh
        env:
        - name: SQL
          value: |-
            SELECT lpad(upper(to_hex(branch[1]::int)), 8, '0') || right(pg_walfile_name(branch[2]::pg_lsn - 1), 16)
            FROM regexp_matches(
              pg_read_file('pg_wal/' || left(pg_walfile_name(pg_current_wal_lsn()), 8) || '.history'), '^(\d+)\t(\S+)', 'gn') AS branch
            ORDER BY branch[1]::int DESC LIMIT 1
        - name: PGHOST
          value: shop-db-drill-rw
        - name: PGUSER
          value: postgres
        - name: PGDATABASE
          value: postgres
        - name: PGCONNECT_TIMEOUT
          value: "5"
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-drill-superuser
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        name: replayed
        resources:
          limits:
            cpu: 100m
            memory: 64Mi
          requests:
            cpu: 100m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      - command:
        - sh
        - -c
        - drill.sh
        env:
        - name: SQL
          value: select true
        - name: PGHOST
          value: shop-db-drill-rw
        - name: PGUSER
          value: app
        - name: PGDATABASE
          value: app
        - name: PGCONNECT_TIMEOUT
          value: "5"
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-drill-app
        - name: VERDICT
          value: "true"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        name: query
        resources:
          limits:
            cpu: 100m
            memory: 64Mi
          requests:
            cpu: 100m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 26
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop-db
      terminationGracePeriodSeconds: 1
status: {}
