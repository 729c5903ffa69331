apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: payments-api
spec:
  # Contacts. Both become labels on the objects of the Application.
  team: payments
  owner: payments@example.com
  # critical: three database instances, backups, and critical alerts. status.effective shows the result.
  tier: critical
  workload:
    image: ghcr.io/org/payments-api:v1.0.0
    ports:
      # A pod is ready when it accepts connections on this port, unless you set healthCheck.
      - name: http
        containerPort: 8080
  # Targets 70% of the requested CPU.
  scaling:
    minReplicas: 3
    maxReplicas: 12
  # The container gets DATABASE_URL, PGHOST, PGPORT, PGUSER, PGPASSWORD and PGDATABASE.
  database:
    type: postgres
    highAvailability: true
