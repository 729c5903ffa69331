# The test gives it a name, and a workload when the database is in place.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: NAME}
spec:
  team: shop
  owner: shop@example.com
  tier: critical
  database: {}
