# Ghost, a publishing platform. It needs a MySQL of your own, whose password is in the Secret "ghost-mysql".
# Not run. Written from the Compose file of TryGhost/ghost-docker.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: ghost
spec:
  team: web
  owner: web@example.com
  workload:
    image: docker.io/library/ghost:6-alpine
    ports: [{name: http, containerPort: 2368}]
    env:
      - {name: url, value: "https://blog.example.com"}
      - {name: NODE_ENV, value: production}
      - {name: database__client, value: mysql}
      - {name: database__connection__host, value: mysql.example.com}
      - {name: database__connection__database, value: ghost}
      - {name: database__connection__user, value: ghost}
      - name: database__connection__password
        valueFrom: {secretKeyRef: {name: ghost-mysql, key: password}}
  volume:
    storage: 10Gi
    paths: {content: /var/lib/ghost/content}
  route: {hostnames: [blog.example.com]}
  observability: {metrics: {enabled: false}}
