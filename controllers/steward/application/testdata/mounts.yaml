team: payments
owner: payments@example.com
tier: development
workload:
  image: example.com/shop:1
  ports: [{name: http, containerPort: 8080}]
  readOnlyRootFilesystem: true
  drainSeconds: 25
  apiToken: true
  mounts:
    - {path: /app/key.pem, secret: shop-tls, subPath: password}
    - {path: /etc/shop, configMap: shop-config}
    - {path: /media, claim: media}
    - {path: /tmp, claim: media, subPath: tmp, writable: true}
    - {path: /maps, claim: maps, subPath: eu}
    - {path: /mnt/secrets, secretProviderClass: shop}
  sidecars:
    - {name: proxy, image: example.com/proxy:1}
    - {name: fetch, image: example.com/fetch:1, runOnce: true}
jobs: [{name: tidy, schedule: "@daily", args: [tidy]}]
observability: {metrics: {enabled: false}}
