apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: payments-api
spec:
  team: payments
  owner: payments@example.com
  tier: standard
  workload:
    image: ghcr.io/org/payments-api:v1.0.0
    env:
      - name: LOG_LEVEL
        value: info
    ports:
      - name: http
        containerPort: 8080
        servicePort: 80
    healthCheck:
      path: /healthz
      livenessPath: /livez
      livenessSeconds: 360
      startupSeconds: 1320
      port: 8080
    files:
      /etc/app/config.yaml: "debug: false"
    scratch: [{name: shm, path: /dev/shm, memory: true, size: 512Mi}]
    mounts: [{path: /media, claim: media, subPath: eu, writable: true}, {path: /scripts, configMap: scripts, mode: "0755"}]
    runAsGroup: 1000
    fsGroup: 2899
    drainSeconds: 25
    apiToken: true
    readOnlyRootFilesystem: true
    sidecars:
      - name: proxy
        image: ghcr.io/org/proxy:v1.0.0
        env: [{name: TOKEN, valueFrom: {secretKeyRef: {name: proxy, key: token}}}]
        envFrom: [{secretRef: {name: proxy, optional: true}, prefix: PROXY_}]
        runAsGroup: 101
        resources: {requests: {cpu: 50m}, limits: {memory: 64Mi}}
        healthCheck: {command: [proxy, ping]}
        readOnlyRootFilesystem: false
  rollout:
    timeout: 5m
    onFailure: Rollback
  scaling:
    minReplicas: 3
    maxReplicas: 12
    metrics:
      - type: cpu
        target: 70
  route:
    hostnames: [pay.example.com]
    path: /pay
    filters: [{group: traefik.io, kind: Middleware, name: office-only}]
    annotations: {example.com/login: staff}
    ingressClass: traefik
    certificateIssuer: letsencrypt
    timeout: 10m
    gateway:
      name: public
      namespace: infra
  network:
    allowFrom:
      - application: web
      - {application: billing, namespace: finance}
  database:
    version: "18"
    size: small
    storage: 20Gi
    highAvailability: true
    backup:
      enabled: true
      schedule: 0 3 * * *
      drill: {schedule: 0 5 * * 0, query: select count(*) > 0 from orders, timeout: 4h}
    maxConnections: 100
    deletionPolicy: Retain
  cache:
    size: small
  queue:
    size: small
    highAvailability: true
    deletionPolicy: Retain
  observability:
    metrics:
      port: http
      path: /metrics
    objectives:
      availability: "99.9"
      latencyP99: 300ms
    alerts:
      - name: NoPayments
        expr: sum(rate(payments_total[15m])) == 0
        for: 1h30m
        summary: No payment for 15 minutes
        description: Ask the bank.
        urgent: true
  onCall:
    teamRef:
      name: payments
