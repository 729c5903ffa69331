apiVersion: v1
kind: Namespace
metadata: {name: books}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {namespace: books, name: backups}
spec:
  configuration: {destinationPath: "s3://books/"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: books, name: restic}
stringData: {password: password-of-the-repositories}
---
# The scenario moves its backups to another bucket, and restores a copy for production.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: books, name: ledger}
spec:
  team: books
  owner: books@example.com
  workload:
    image: registry.example.com/ledger:1
    ports: [{name: http, containerPort: 8080}]
  volume: {storage: 5Gi, paths: {receipts: /var/lib/ledger}}
  database: {version: "17", storage: 20Gi, highAvailability: true}
---
apiVersion: v1
kind: Secret
metadata: {namespace: books, name: ledger-db-app}
stringData: {username: app, password: password-of-ledger, dbname: app, host: ledger-db-rw, port: "5432", uri: "postgresql://app:password-of-ledger@ledger-db-rw/app"}
---
# The scenario releases a second image and reverts to the first, whose migration then fails.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: books, name: reverted}
spec:
  team: books
  owner: books@example.com
  workload:
    image: registry.example.com/reverted:1
    ports: [{name: http, containerPort: 8080}]
  migration: {args: [migrate]}
  database: {secretRef: {name: hosted}}
---
# The scenario deletes the pod of its finished migration.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: books, name: migrated}
spec:
  team: books
  owner: books@example.com
  workload:
    image: registry.example.com/migrated:1
    ports: [{name: http, containerPort: 8080}]
  migration: {args: [migrate]}
  database: {secretRef: {name: hosted}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: books, name: hosted}
stringData: {username: app, password: password-of-hosted, dbname: app, host: db.example.com, port: "5432", uri: "postgresql://app:password-of-hosted@db.example.com/app"}
---
# The scenario releases a second image, whose migration is interrupted.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: books, name: interrupted}
spec:
  team: books
  owner: books@example.com
  workload:
    image: registry.example.com/interrupted:1
    ports: [{name: http, containerPort: 8080}]
  migration: {args: [migrate]}
  database: {secretRef: {name: hosted}}
---
# The scenario breaks the expressions of the last two alerts.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: books, name: till}
spec:
  team: books
  owner: books@example.com
  tier: critical
  workload:
    image: registry.example.com/till:1
    ports: [{name: http, containerPort: 8080}]
  observability:
    alerts:
      - name: NoPayments
        expr: sum(rate(payments_total[15m])) == 0
        for: 5m
        summary: No payment for 15 minutes
        urgent: true
      - name: NoPaymentMetrics
        expr: absent(payments_total)
        for: 15m
        summary: The metric payments_total has vanished
      - name: RefundsPileUp
        expr: sum by (bank) (refunds_waiting{job="till"}) > 100
        summary: "{{ $value | humanize }} refunds wait for {{ $labels.bank }}"
        description: Call the bank.
      - name: NoExports
        expr: absent_over_time(exports_total[10m])
        for: 5m
        summary: The metric exports_total has vanished
