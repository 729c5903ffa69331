team: payments
owner: payments@example.com
cache: {highAvailability: true, storage: 2Gi}
