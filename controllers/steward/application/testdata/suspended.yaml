team: payments
owner: payments@example.com
tier: standard
suspended: true
workload: {image: example.com/shop:1}
scaling: {minReplicas: 2, maxReplicas: 4}
database: {}
cache: {}
