apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: NAME}
spec:
  team: shop
  owner: shop@example.com
  tier: development
  workload:
    image: example.com/console:1
    resources:
      requests: {cpu: 10m, memory: 32Mi}
