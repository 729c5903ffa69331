# The reference names no database, so the server uses the cluster's only one.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: database}
spec:
  database: {postgresClusterRef: {name: postgres}}
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {namespace: oncall, name: postgres}
spec: {teamId: oncall, numberOfInstances: 1, postgresql: {version: "17"}, volume: {size: 1Gi}, users: {terdut: []}, databases: {terdut: terdut}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: terdut.postgres.credentials.postgresql.acid.zalan.do}
stringData: {username: terdut, password: password-of-the-cluster}
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {namespace: oncall, name: shared}
spec:
  teamId: oncall
  numberOfInstances: 1
  postgresql: {version: "17"}
  volume: {size: 1Gi}
  users: {pager: [], standby: []}
  databases: {pager: pager, standby: standby}
---
# The DSN names the user, and the password is in Zalando's own Secret, which has not been rotated yet.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: dsn}
spec:
  database:
    dsn: postgres://pager@shared.oncall.svc:5432/pager?sslmode=require
    passwordSecretRef: {name: pager.shared.credentials.postgresql.acid.zalan.do}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: pager.shared.credentials.postgresql.acid.zalan.do}
stringData: {username: pager, password: password-of-pager}
---
# The DSN names no user. The pods read it from Zalando's own Secret, in which a rotation has renamed it.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: pguser}
spec:
  database:
    dsn: postgres://shared.oncall.svc:5432/standby?sslmode=require
    passwordSecretRef: {name: standby.shared.credentials.postgresql.acid.zalan.do}
  extraEnv:
    - name: PGUSER
      valueFrom: {secretKeyRef: {name: standby.shared.credentials.postgresql.acid.zalan.do, key: username}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: standby.shared.credentials.postgresql.acid.zalan.do}
stringData: {username: standby261201, password: password-of-standby}
