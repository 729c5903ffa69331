apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: shop
spec:
  team: web
  owner: web@example.com
  workload:
    image: registry.example.com/shop:1
    ports:
      - {name: http, containerPort: 8000}
      - {name: admin, containerPort: 8001}
