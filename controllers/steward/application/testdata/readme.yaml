team: payments
owner: payments@example.com
tier: critical
workload:
  image: ghcr.io/org/payments-api:v1.0.0
  ports: [{name: http, containerPort: 8080}]
scaling: {minReplicas: 3, maxReplicas: 12}
database: {type: postgres, highAvailability: true}
