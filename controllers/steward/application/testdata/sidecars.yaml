team: payments
owner: payments@example.com
workload:
  image: example.com/shop:1
  securityProfile: Restricted
  runAsUser: 33
  healthCheck: {path: /up}
  files: {/etc/shop.conf: of the workload}
  scratch: [{name: public, path: /srv/public}, {name: shm, path: /dev/shm, memory: true, size: 64Mi}]
  sidecars:
    - name: nginx
      image: nginx:1.29
      runAsUser: 101
      ports: [{name: http, containerPort: 8080, appProtocol: kubernetes.io/h2c}]
      files: {/etc/shop.conf: of the sidecar}
      secretFiles: {/etc/tls: shop-tls}
workers:
  - name: mail
    healthCheck: {command: [celery, inspect, ping], liveness: true}
    scaling: {minReplicas: 2, maxReplicas: 8}
    nodeSelector: {pool: batch}
jobs:
  - name: tidy
    schedule: "@daily"
    sidecars:
      - name: pool
        image: example.com/pool:1
        args: [--server, $(PGHOST)]
        resources: {limits: {memory: 64Mi}}
        ports: [{name: pool, containerPort: 6432}]
        healthCheck: {grpc: true}
volume: {storage: 1Gi, paths: {media: /media}}
route: {hostnames: [shop.example.com]}
database: {secretRef: {name: own}}
observability: {metrics: {enabled: false}}
