apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: terdut-e2e.local/writer:1
    replicas: 1
    ports: [{name: http, containerPort: 8080}]
    generate: [{name: SECRET_KEY}]
    resources:
      requests: {cpu: 10m, memory: 32Mi}
  database: DATABASE
