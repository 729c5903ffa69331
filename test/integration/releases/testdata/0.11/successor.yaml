# It takes the path /admin from the Application store.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: backoffice}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/backoffice:1
    ports: [{name: http, containerPort: 4000}]
  route:
    hostnames: [store.example.com]
    path: /admin
    gateway: {namespace: edge, name: public}
    filters: [{group: traefik.io, kind: Middleware, name: office}]
