apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  team: shop
  owner: shop@example.com
  tier: development
  workload:
    image: example.com/console:1
    command: [sh, -c, 'echo "serving $VERSION"; exec /program']
    ports: [{name: http, containerPort: 8080}]
    healthCheck: {path: /ready, periodSeconds: 1, timeoutSeconds: 5}
    files: {/etc/shop/greeting: "hello from a file\n"}
    scratch: [{name: shared, path: /shared}]
    sidecars:
      - name: helper
        image: example.com/console:1
        command: [sh, -c, 'trap exit TERM; echo "hello from a sidecar" >/shared/greeting; echo helping; sleep 3600 & wait']
        healthCheck: {command: [cat, /shared/greeting], timeoutSeconds: 10}
    resources:
      requests: {cpu: 10m, memory: 32Mi}
  volume: {storage: 1Gi, paths: {media: /media}}
  database: {}
  cache: {}
---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: staging}
spec:
  team: shop
  owner: shop@example.com
  tier: development
  database: {}
---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: reports}
spec:
  team: shop
  owner: shop@example.com
  tier: development
  workload:
    image: example.com/console:1
    resources:
      requests: {cpu: 10m, memory: 32Mi}
  database: {secretRef: {name: shop-db-app}}
