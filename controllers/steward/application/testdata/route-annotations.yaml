tier: development
workload: {image: example.com/shop:1, ports: [{name: http, containerPort: 8080}]}
observability: {metrics: {enabled: false}}
route:
  hostnames: [shop.example.com]
  path: /api
  ingressClass: traefik
  annotations: {traefik.ingress.kubernetes.io/router.middlewares: prod-office-only@kubernetescrd}
