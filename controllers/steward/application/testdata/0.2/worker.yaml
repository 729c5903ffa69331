---
apiVersion: v1
data:
  APP_NAME: shop
  APP_TEAM: payments
  APP_TIER: development
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/owner: payments_example.com
    platform.steward.sh/team: payments
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
spec:
  replicas: 1
  selector:
    matchLabels:
      platform.steward.sh/application: shop
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        platform.steward.sh/secrets-hash: fb9d7be86fa750a0dc1feac879ca7347
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: own
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: own
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: own
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: own
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: own
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: own
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: web-cache
        - name: REDIS_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: web-cache
        - name: REDIS_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: web-cache
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: web-cache
        - name: AMQP_URL
          valueFrom:
            secretKeyRef:
              key: connection_string
              name: own
        - name: RABBITMQ_HOST
          valueFrom:
            secretKeyRef:
              key: host
              name: own
        - name: RABBITMQ_PORT
          valueFrom:
            secretKeyRef:
              key: port
              name: own
        - name: RABBITMQ_USER
          valueFrom:
            secretKeyRef:
              key: username
              name: own
        - name: RABBITMQ_PASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: own
        envFrom:
        - configMapRef:
            name: shop
        - secretRef:
            name: shop
            optional: true
        image: example.com/shop:1
        name: shop
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
      enableServiceLinks: false
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: shop
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            platform.steward.sh/application: shop
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
---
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
    platform.steward.sh/tier: development
  name: shop
  namespace: prod
