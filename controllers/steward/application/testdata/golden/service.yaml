--- # DatabaseReady, needs [], after []
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  annotations:
    cnpg.io/hibernation: "off"
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
spec:
  bootstrap:
    initdb:
      localeCType: C.UTF-8
      localeCollate: C.UTF-8
  enablePDB: false
  instances: 1
  plugins:
  - isWALArchiver: true
    name: barman-cloud.cloudnative-pg.io
    parameters:
      barmanObjectName: backups
      serverName: prod.shop-db-20261203t091200
  postgresql:
    parameters:
      client_connection_check_interval: 5s
      log_lock_waits: "on"
      pg_stat_statements.track: top
      shared_buffers: 128MB
      temp_file_limit: 5120MB
  resources:
    limits:
      memory: 512Mi
    requests:
      cpu: 250m
      memory: 512Mi
  smartShutdownTimeout: 15
  storage:
    size: 10Gi
    storageClass: fast
--- # DatabaseReady, needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata:
  annotations:
    platform.steward.sh/made-for: ""
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
spec:
  cluster:
    name: shop-db
  databaseReclaimPolicy: retain
  extensions:
  - ensure: present
    name: cube
  - ensure: present
    name: earthdistance
  - ensure: present
    name: pg_stat_statements
  - ensure: present
    name: vector
  name: app
  owner: app
--- # BackupReady, needs [Cluster shop-db], after []
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-db
  namespace: prod
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    name: shop-db
    uid: ""
spec:
  cluster:
    name: shop-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
  schedule: 0 0 3 * * *
  target: primary
--- # CacheReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 2Gi
  storageClassName: fast
--- # CacheReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
  ownerReferences:
  - apiVersion: platform.steward.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Application
    name: shop
    uid: uid
stringData:
  host: shop-cache.prod.svc
  password: <password>
  port: "6379"
  uri: redis://default:<password>@shop-cache.prod.svc:6379
--- # CacheReady, needs [PersistentVolumeClaim shop-cache], after []
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/cache-image: docker.io/valkey/valkey:9.1
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop-cache
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/secrets-hash: cache
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - valkey-server
        - --save
        - ""
        - --requirepass
        - $(PASSWORD)
        - --maxmemory
        - "402653184"
        - --maxmemory-policy
        - noeviction
        - --dir
        - /data
        - --appendonly
        - "yes"
        env:
        - name: PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        image: docker.io/valkey/valkey:9.1
        name: cache
        ports:
        - containerPort: 6379
          name: redis
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: redis
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - mountPath: /data
          name: data
      enableServiceLinks: false
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-cache
--- # CacheReady, needs [Deployment shop-cache], after []
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          platform.steward.sh/application: shop
    - podSelector:
        matchExpressions:
        - key: platform.steward.sh/process-of
          operator: In
          values:
          - shop
  podSelector:
    matchLabels:
      platform.steward.sh/application: shop-cache
  policyTypes:
  - Ingress
--- # CacheReady, needs [Deployment shop-cache], after []
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop-cache
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-cache
  namespace: prod
spec:
  ports:
  - name: redis
    port: 6379
    targetPort: redis
  selector:
    platform.steward.sh/application: shop-cache
--- # VolumeReady, needs [], after []
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    platform.steward.sh/defaults: "3"
    platform.steward.sh/deletion-policy: Retain
    platform.steward.sh/prefixed-repository: "true"
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-data
  namespace: prod
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 20Gi
  storageClassName: fast
--- # WorkloadReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  annotations:
    sealedsecrets.bitnami.com/managed: "true"
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
--- # WorkloadReady, needs [Secret shop], after []
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
data:
  APP_NAME: shop
  APP_TEAM: payments
  APP_TIER: standard
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
data:
  8a3d525da45e8763: 'a: b'
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-files-35a080380003d983
  namespace: prod
--- # WorkloadReady, needs [], after []
apiVersion: v1
kind: Secret
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop.secret-key
  namespace: prod
stringData:
  SECRET_KEY: <password>
--- # WorkloadReady, needs [], after []
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "0"
    platform.steward.sh/secret-filled: "true"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: 35a080380003d983
        platform.steward.sh/secrets-hash: workload
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - puma
        command:
        - bundle
        - exec
        env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        - name: THREADS
          value: "5"
        - name: POOL
          value: $(THREADS)
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.secret-key
        image: example.com/shop:1
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: shop
        ports:
        - containerPort: 8080
          name: http
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: http
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - mountPath: /app/media
          name: data
          subPath: media
        - mountPath: /etc/tls
          name: secret-e26f0c8a522d8f2e
          readOnly: true
        - mountPath: /etc/shop.yaml
          name: files
          readOnly: true
          subPath: 8a3d525da45e8763
      enableServiceLinks: false
      securityContext:
        fsGroup: 991
        fsGroupChangePolicy: OnRootMismatch
        runAsUser: 991
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 65
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - name: secret-e26f0c8a522d8f2e
        secret:
          secretName: shop-tls
      - configMap:
          name: shop-files-35a080380003d983
        name: files
--- # WorkloadReady, needs [Deployment shop], after []
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  ports:
  - name: http
    port: 8080
    targetPort: http
  selector:
    platform.steward.sh/application: shop
--- # MigrationReady, needs [Cluster shop-db Deployment shop-cache Service shop-cache PersistentVolumeClaim shop-data], after [ServiceAccount shop ConfigMap shop ConfigMap shop-files-35a080380003d983]
apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    platform.steward.sh/inherited: 9c4f08551ff8ad45
    platform.steward.sh/migration: 2d3d449b29da172a
    platform.steward.sh/revision: "1"
    platform.steward.sh/revision-id: 6075ecac9f811f78
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.migration
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-migration
  namespace: prod
  ownerReferences:
  - apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    name: shop-db
    uid: ""
spec:
  activeDeadlineSeconds: 1800
  backoffLimit: 0
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - status: "True"
        type: DisruptionTarget
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: 35a080380003d983
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.migration
        platform.steward.sh/process-of: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - rake
        - db:prepare
        command:
        - bundle
        - exec
        env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        - name: THREADS
          value: "5"
        - name: POOL
          value: $(THREADS)
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.secret-key
        image: example.com/shop:1
        name: shop-migration
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - mountPath: /app/media
          name: data
          subPath: media
        - mountPath: /etc/tls
          name: secret-e26f0c8a522d8f2e
          readOnly: true
        - mountPath: /etc/shop.yaml
          name: files
          readOnly: true
          subPath: 8a3d525da45e8763
      enableServiceLinks: false
      restartPolicy: Never
      securityContext:
        fsGroup: 991
        fsGroupChangePolicy: OnRootMismatch
        runAsUser: 991
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 60
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - name: secret-e26f0c8a522d8f2e
        secret:
          secretName: shop-tls
      - configMap:
          name: shop-files-35a080380003d983
        name: files
--- # WorkersReady, needs [], after []
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "0"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.jobs
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-jobs
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 2
  selector:
    matchLabels:
      platform.steward.sh/application: shop.jobs
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: 35a080380003d983
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.jobs
        platform.steward.sh/process-of: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - args:
        - sidekiq
        command:
        - bundle
        - exec
        env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        - name: THREADS
          value: "25"
        - name: POOL
          value: $(THREADS)
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.secret-key
        image: example.com/shop:1
        name: shop-jobs
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - mountPath: /app/media
          name: data
          subPath: media
        - mountPath: /etc/tls
          name: secret-e26f0c8a522d8f2e
          readOnly: true
        - mountPath: /etc/shop.yaml
          name: files
          readOnly: true
          subPath: 8a3d525da45e8763
      enableServiceLinks: false
      securityContext:
        fsGroup: 991
        fsGroupChangePolicy: OnRootMismatch
        runAsUser: 991
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop.jobs
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - name: secret-e26f0c8a522d8f2e
        secret:
          secretName: shop-tls
      - configMap:
          name: shop-files-35a080380003d983
        name: files
--- # WorkersReady, needs [], after []
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    platform.steward.sh/revision: "0"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.stream
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-stream
  namespace: prod
spec:
  minReadySeconds: 10
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop.stream
  strategy:
    type: Recreate
  template:
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        platform.steward.sh/files-hash: 35a080380003d983
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.stream
        platform.steward.sh/process-of: shop
        platform.steward.sh/volume: shop-data
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-cache
        - name: THREADS
          value: "5"
        - name: POOL
          value: $(THREADS)
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: false
        - secretRef:
            name: shop.secret-key
        image: example.com/stream:1
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: shop-stream
        ports:
        - containerPort: 4000
          name: http
          protocol: TCP
        readinessProbe:
          periodSeconds: 5
          tcpSocket:
            port: http
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        volumeMounts:
        - mountPath: /app/media
          name: data
          subPath: media
        - mountPath: /etc/tls
          name: secret-e26f0c8a522d8f2e
          readOnly: true
        - mountPath: /etc/shop.yaml
          name: files
          readOnly: true
          subPath: 8a3d525da45e8763
      enableServiceLinks: false
      securityContext:
        fsGroup: 991
        fsGroupChangePolicy: OnRootMismatch
        runAsUser: 991
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      terminationGracePeriodSeconds: 65
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop.stream
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
      - name: secret-e26f0c8a522d8f2e
        secret:
          secretName: shop-tls
      - configMap:
          name: shop-files-35a080380003d983
        name: files
--- # WorkersReady, needs [Deployment shop-stream], after []
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.stream
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-stream
  namespace: prod
spec:
  ports:
  - name: http
    port: 4000
    targetPort: http
  selector:
    platform.steward.sh/application: shop.stream
--- # JobsReady, needs [], after []
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    platform.steward.sh/revision: "0"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.tidy
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-tidy
  namespace: prod
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        platform.steward.sh/application: shop.tidy
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - status: "True"
            type: DisruptionTarget
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: 35a080380003d983
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop.tidy
            platform.steward.sh/process-of: shop
            platform.steward.sh/volume: shop-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    platform.steward.sh/volume: shop-data
                topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
          - args:
            - rake
            - tidy
            command:
            - bundle
            - exec
            env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  key: uri
                  name: shop-db-app
            - name: PGHOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: shop-db-app
            - name: PGPORT
              valueFrom:
                secretKeyRef:
                  key: port
                  name: shop-db-app
            - name: PGUSER
              valueFrom:
                secretKeyRef:
                  key: username
                  name: shop-db-app
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop-db-app
            - name: PGDATABASE
              valueFrom:
                secretKeyRef:
                  key: dbname
                  name: shop-db-app
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  key: uri
                  name: shop-cache
            - name: REDIS_HOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: shop-cache
            - name: REDIS_PORT
              valueFrom:
                secretKeyRef:
                  key: port
                  name: shop-cache
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop-cache
            - name: THREADS
              value: "5"
            - name: POOL
              value: $(THREADS)
            envFrom:
            - configMapRef:
                name: shop
            - secretRef:
                name: shop
                optional: false
            - secretRef:
                name: shop.secret-key
            image: example.com/shop:1
            name: shop-tidy
            resources:
              requests:
                cpu: 100m
                memory: 128Mi
            volumeMounts:
            - mountPath: /app/media
              name: data
              subPath: media
            - mountPath: /etc/tls
              name: secret-e26f0c8a522d8f2e
              readOnly: true
            - mountPath: /etc/shop.yaml
              name: files
              readOnly: true
              subPath: 8a3d525da45e8763
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            fsGroup: 991
            fsGroupChangePolicy: OnRootMismatch
            runAsUser: 991
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: shop
          terminationGracePeriodSeconds: 60
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: shop-data
          - name: secret-e26f0c8a522d8f2e
            secret:
              secretName: shop-tls
          - configMap:
              name: shop-files-35a080380003d983
            name: files
  schedule: 0 3 * * 0
  suspend: false
  timeZone: Etc/UTC
--- # JobsReady, needs [], after []
apiVersion: batch/v1
kind: CronJob
metadata:
  annotations:
    platform.steward.sh/job-suspended: "true"
    platform.steward.sh/revision: "0"
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop.report
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop-report
  namespace: prod
spec:
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        platform.steward.sh/application: shop.report
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      podFailurePolicy:
        rules:
        - action: Ignore
          onPodConditions:
          - status: "True"
            type: DisruptionTarget
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: 35a080380003d983
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop.report
            platform.steward.sh/process-of: shop
            platform.steward.sh/volume: shop-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - labelSelector:
                  matchLabels:
                    platform.steward.sh/volume: shop-data
                topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
          - args:
            - rake
            - report
            command:
            - bundle
            - exec
            env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  key: uri
                  name: shop-db-app
            - name: PGHOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: shop-db-app
            - name: PGPORT
              valueFrom:
                secretKeyRef:
                  key: port
                  name: shop-db-app
            - name: PGUSER
              valueFrom:
                secretKeyRef:
                  key: username
                  name: shop-db-app
            - name: PGPASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop-db-app
            - name: PGDATABASE
              valueFrom:
                secretKeyRef:
                  key: dbname
                  name: shop-db-app
            - name: REDIS_URL
              valueFrom:
                secretKeyRef:
                  key: uri
                  name: shop-cache
            - name: REDIS_HOST
              valueFrom:
                secretKeyRef:
                  key: host
                  name: shop-cache
            - name: REDIS_PORT
              valueFrom:
                secretKeyRef:
                  key: port
                  name: shop-cache
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop-cache
            - name: THREADS
              value: "5"
            - name: POOL
              value: $(THREADS)
            envFrom:
            - configMapRef:
                name: shop
            - secretRef:
                name: shop
                optional: false
            - secretRef:
                name: shop.secret-key
            image: example.com/shop:1
            name: shop-report
            resources:
              requests:
                cpu: 100m
                memory: 128Mi
            volumeMounts:
            - mountPath: /app/media
              name: data
              subPath: media
            - mountPath: /etc/tls
              name: secret-e26f0c8a522d8f2e
              readOnly: true
            - mountPath: /etc/shop.yaml
              name: files
              readOnly: true
              subPath: 8a3d525da45e8763
          enableServiceLinks: false
          restartPolicy: Never
          securityContext:
            fsGroup: 991
            fsGroupChangePolicy: OnRootMismatch
            runAsUser: 991
            seccompProfile:
              type: RuntimeDefault
          serviceAccountName: shop
          terminationGracePeriodSeconds: 60
          volumes:
          - name: data
            persistentVolumeClaim:
              claimName: shop-data
          - name: secret-e26f0c8a522d8f2e
            secret:
              secretName: shop-tls
          - configMap:
              name: shop-files-35a080380003d983
            name: files
  schedule: 0 0 * * *
  suspend: true
  timeZone: Etc/UTC
--- # RouteReady, needs [], after [Service shop]
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
  name: shop
  namespace: prod
spec:
  hostnames:
  - shop.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: public
    namespace: infra
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: shop
      port: 8080
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
--- # MonitoringReady, needs [], after []
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop
  namespace: prod
spec:
  groups:
  - interval: 1m
    name: shop
    rules:
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop is down: none of its pods is ready'
      expr: max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop"})
        == 0 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process workload --previous.
        summary: a pod of shop keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-jobs is down: none of its pods is ready'
      expr: max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-jobs"}[2m]))
        < 1 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-jobs"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: jobs
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop-jobs has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-jobs"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-jobs"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: jobs
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process jobs --previous.
        summary: a pod of shop-jobs keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop-jobs"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: jobs
    - alert: NoReadyPod
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-stream is down: none of its pods is ready'
      expr: max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-stream"}[2m]))
        < 1 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-stream"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: stream
    - alert: PodsDegraded
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: shop-stream has fewer ready pods than desired
      expr: 0 < max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-stream"})
        < max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-stream"})
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: stream
    - alert: CrashLooping
      annotations:
        description: The container has restarted at least three times in the last
          30 minutes. See kubectl terdut logs -n prod shop --process stream --previous.
        summary: a pod of shop-stream keeps restarting
      expr: max(increase(kube_pod_container_status_restarts_total{namespace="prod",container="shop-stream"}[30m]))
        >= 3
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
        worker: stream
    - alert: JobFailed
      annotations:
        description: See kubectl terdut logs -n prod shop --process tidy.
        summary: the last run of job tidy of shop has failed
      expr: max(kube_job_status_start_time{namespace="prod",job_name=~"shop-tidy-[0-9]+"}
        and on (job_name) kube_job_failed{namespace="prod",job_name=~"shop-tidy-[0-9]+",condition="true"}
        == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="prod",cronjob="shop-tidy"})
        or vector(0))
      labels:
        application: shop
        cronjob: tidy
        namespace: prod
        severity: warning
        team: payments
    - alert: MigrationFailed
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause and what to do next.
        summary: the migration of shop has failed, so the new version is not being
          rolled out
      expr: max(kube_job_failed{namespace="prod",job_name="shop-migration",condition="true"})
        == 1
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseDown
      annotations:
        description: See kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.
        summary: 'database shop-db is down: no primary instance is responding'
      expr: max(last_over_time(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"}[1d]))
        unless max(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"} == 1
        unless on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1 unless on (pod) cnpg_collector_fencing_on{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1)
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseRestarts
      annotations:
        description: The instance has restarted at least twice in the last hour. Check
          its last state with kubectl -n prod describe pod {{ $labels.pod }}. If the
          reason is OOMKilled, increase spec.database.size of Application prod/shop.
        summary: instance {{ $labels.pod }} of database shop-db keeps restarting
      expr: max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="prod",pod=~"shop-db-[0-9]+",container="postgres"}[1h]))
        >= 2
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NoDatabaseMetrics
      annotations:
        description: Check that Prometheus selects PodMonitor prod/shop-db, and see
          kubectl -n prod describe cluster.postgresql.cnpg.io shop-db.
        summary: Prometheus has no metrics for database shop-db, so an outage would
          not raise an alert
      expr: time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 3600 unless max(last_over_time(cnpg_collector_up{namespace="prod",pod=~"shop-db-[0-9]+"}[1d]))
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseVolumeFull
      annotations:
        description: PostgreSQL stops when the volume is full. Increase spec.database.storage
          of Application prod/shop. If the volume is filling quickly, check for a
          missing standby or failed WAL archiving with kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: a volume of database shop-db has less than 5% free space
      expr: min(kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        < 0.05
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseVolumeNearlyFull
      annotations:
        description: PostgreSQL stops when the volume is full. Increase spec.database.storage
          of Application prod/shop. If the volume is filling quickly, check for a
          missing standby or failed WAL archiving with kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: a volume of database shop-db has less than 15% free space
      expr: min(kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        < 0.15
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseConnectionsNearlyUsed
      annotations:
        description: At the limit, PostgreSQL rejects new connections. Each pod of
          shop has its own connection pool, and a rollout adds pods. Make the pools
          smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections
          of Application prod/shop. Changing maxConnections restarts the database.
        summary: database shop-db is using more than 80% of its connection limit
      expr: max(sum by (pod) (cnpg_backends_total{namespace="prod",pod=~"shop-db-[0-9]+"})
        / on (pod) cnpg_pg_settings_setting{namespace="prod",pod=~"shop-db-[0-9]+",name="max_connections"})
        > 0.8
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseSlotInactive
      annotations:
        description: PostgreSQL keeps all WAL that the slot's consumer has not read,
          which is now more than a tenth of the volume. Restart the consumer, or ask
          the platform team to drop the slot with pg_drop_replication_slot.
        summary: replication slot {{ $labels.slot_name }} of database shop-db has
          no consumer, and is filling the volume
      expr: max by (slot_name) (cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="prod",pod=~"shop-db-[0-9]+",slot_name!~"_cnpg_.*"}
        > 1073741824 and on (pod, slot_name) cnpg_pg_replication_slots_active{namespace="prod",pod=~"shop-db-[0-9]+",slot_name!~"_cnpg_.*"}
        == 0 unless on (pod) cnpg_pg_replication_in_recovery{namespace="prod",pod=~"shop-db-[0-9]+"}
        == 1)
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseTransactionIDOld
      annotations:
        description: 'PostgreSQL rejects writes once all of them are used. Look for
          what blocks the vacuum: a long transaction in pg_stat_activity, a prepared
          one in pg_prepared_xacts, or a slot in pg_replication_slots.'
        summary: database shop-db has used half of its transaction IDs since its last
          complete vacuum
      expr: max(cnpg_pg_database_xid_age{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 1e9 or max(cnpg_pg_database_mxid_age{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 1e9
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseArchivingFails
      annotations:
        description: New data is not being backed up, and the unarchived WAL is filling
          the volume. Check the ObjectStore, and see kubectl -n prod describe cluster.postgresql.cnpg.io
          shop-db.
        summary: database shop-db cannot archive its WAL
      expr: max(cnpg_pg_stat_archiver_last_failed_time{namespace="prod",pod=~"shop-db-[0-9]+"}
        - cnpg_pg_stat_archiver_last_archived_time{namespace="prod",pod=~"shop-db-[0-9]+"})
        > 0
      for: 15m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DatabaseBackupTooOld
      annotations:
        description: List the backups with kubectl -n prod get backups.postgresql.cnpg.io,
          and describe any that failed. Then take a backup with kubectl terdut backup
          -n prod shop.
        summary: database shop-db has not been backed up for 26 hours
      expr: time() - min(kube_persistentvolumeclaim_created{namespace="prod",persistentvolumeclaim=~"shop-db-[0-9]+"})
        > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="prod",pod=~"shop-db-[0-9]+"})
        <= 26 * 3600
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheDown
      annotations:
        description: The output of kubectl -n prod describe application.platform.steward.sh
          shop shows the cause.
        summary: 'shop-cache is down: none of its pods is ready'
      expr: max(kube_deployment_status_replicas_ready{namespace="prod",deployment="shop-cache"})
        == 0 and max(kube_deployment_spec_replicas{namespace="prod",deployment="shop-cache"})
        > 0
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: CacheNearlyFull
      annotations:
        description: When the cache is full, it rejects new keys and jobs. Check that
          the workers are keeping up, or increase spec.cache.size of Application prod/shop.
        summary: cache shop-cache is more than 90% full
      expr: max(container_memory_rss{namespace="prod",pod=~"shop-cache-[a-z0-9]+-[a-z0-9]{5}",container="cache"})
        > 0.9 * 402653184
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: VolumeFull
      annotations:
        description: Increase the volume's storage size in Application prod/shop.
        summary: volume {{ $labels.persistentvolumeclaim }} has less than 5% free
          space
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-cache|shop-data"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-cache|shop-data"})
        < 5
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: VolumeNearlyFull
      annotations:
        description: Increase the volume's storage size in Application prod/shop.
        summary: volume {{ $labels.persistentvolumeclaim }} has less than 15% free
          space
      expr: 100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="prod",persistentvolumeclaim=~"shop-cache|shop-data"}
        / kubelet_volume_stats_capacity_bytes{namespace="prod",persistentvolumeclaim=~"shop-cache|shop-data"})
        < 15
      for: 5m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: NodeLost
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: node {{ $labels.node }}, which runs pods of shop, is not responding
      expr: count by (node) (kube_pod_info{namespace="prod",pod=~"rfr-shop-cache-[0-9]|shop-[a-z0-9]+-[a-z0-9]{5}|shop-jobs-[a-z0-9]+-[a-z0-9]{5}|shop-stream-[a-z0-9]+-[a-z0-9]{5}|shop-cache-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+|shop-tidy-[0-9]+-[a-z0-9]{5}"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0 unless on (pod) kube_pod_status_phase{namespace="prod",phase=~"Succeeded|Failed"}
        == 1)
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
    - alert: DownOnLostNode
      annotations:
        description: Jobs and pods that use a volume cannot move to another node until
          this node recovers or is removed. If the node will not recover, ask the
          platform team to power it off, and then to delete the Node or run kubectl
          taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.
        summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }}
          is not responding'
      expr: count by (deployment, node) (label_replace(kube_pod_info{namespace="prod",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-jobs|shop-stream|shop-cache)-[a-z0-9]+"}
        and on (node) kube_node_status_condition{condition="Ready",status="true"}
        == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment)
        kube_deployment_status_replicas_ready{namespace="prod"} == 0 and on (deployment)
        kube_deployment_spec_replicas{namespace="prod"} > 0
      for: 1m
      labels:
        application: shop
        namespace: prod
        severity: warning
        team: payments
--- # MonitoringReady, needs [Cluster shop-db], after []
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: standard
    release: prometheus
  name: shop-db
  namespace: prod
spec:
  podMetricsEndpoints:
  - port: metrics
  selector:
    matchLabels:
      cnpg.io/cluster: shop-db
