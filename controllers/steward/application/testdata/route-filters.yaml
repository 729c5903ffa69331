tier: development
workload: {image: example.com/shop:1, ports: [{name: http, containerPort: 8080}]}
observability: {metrics: {enabled: false}}
route:
  hostnames: [shop.example.com]
  path: /api
  filters: [{group: traefik.io, kind: Middleware, name: office-only}, {group: traefik.io, kind: Middleware, name: login}]
