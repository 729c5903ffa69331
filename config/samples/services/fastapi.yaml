# A FastAPI project with Alembic, in an image of your own.
# Not run. Written from the Compose file and backend of fastapi/full-stack-fastapi-template.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: portal
spec:
  team: web
  owner: web@example.com
  workload:
    image: registry.example.com/portal:1
    ports: [{name: http, containerPort: 8000}]
    healthCheck: {path: /api/v1/utils/health-check/, timeoutSeconds: 5}
    generate:
      - {name: SECRET_KEY}
      - {name: FIRST_SUPERUSER_PASSWORD, length: 32}
    env:
      - {name: PROJECT_NAME, value: Portal}
      - {name: FRONTEND_HOST, value: "https://portal.example.com"}
      - {name: FIRST_SUPERUSER, value: web@example.com}
  migration: {args: [bash, scripts/prestart.sh]}
  scaling: {minReplicas: 2, maxReplicas: 6}
  database: {type: postgres, version: "18"}
  route: {hostnames: [portal.example.com]}
  observability: {metrics: {enabled: false}}
