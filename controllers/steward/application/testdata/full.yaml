team: payments
owner: payments@example.com
tier: standard
workload:
  image: example.com/shop:1
  replicas: 4
  command: [serve]
  args: [--fast]
  env:
    - {name: PGHOST, value: pooler}
    - {name: REDIS_URL, value: $(REDIS_URL)/1}
    - {name: TOKEN, valueFrom: {secretKeyRef: {name: own, key: password}}}
  envFrom: [{configMapRef: {name: settings}}]
  resources: {limits: {cpu: 50m, memory: 2Gi}}
  imagePullSecrets: [{name: registry}]
  ports: [{name: http, containerPort: 8080}, {name: metrics, containerPort: 9090}]
  healthCheck: {path: /healthz}
  files: {/etc/shop/a b.yaml: "a: 1"}
  securityProfile: Restricted
route: {hostnames: [shop.example.com]}
database: {version: "17", size: medium, storage: 20Gi, backup: {schedule: 0 1 * * 0}}
cache: {}
queue: {highAvailability: true, deletionPolicy: Delete}
observability: {objectives: {availability: "99", latencyP99: 300ms}}
onCall: {teamRef: {name: payments}}
