# A copy of a database, without a workload.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: copy}
spec:
  team: shop
  owner: shop@example.com
  tier: development
  database: {type: postgres, restore: RESTORE}
