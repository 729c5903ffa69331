# What people usually keep in Git. The editor of TestAdvice changes the annotation.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: TENANT, name: shop, annotations: {edits: x}}
spec:
  team: payments
  owner: alice
  workload: {image: "example.com/shop:1", ports: [{name: http, containerPort: 8080}]}
  scaling: {minReplicas: 1, maxReplicas: 2}
  workers: [{name: mail, args: [mail]}]
  jobs: [{name: tidy, schedule: "0 3 1 1 *", args: [tidy]}]
  database: {}
  queue: {}
---
apiVersion: v1
kind: Secret
metadata: {namespace: TENANT, name: token}
stringData: {token: " with spaces around it "}
---
apiVersion: v1
kind: Secret
metadata: {namespace: PLATFORM, name: token}
stringData: {key: ADMINKEY, ca.crt: AUTHORITY}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: PLATFORM, name: terdut, annotations: {edits: x}}
spec: {external: {url: ADDRESS, caSecretRef: {name: token}, adminKeySecretRef: {name: token}}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: TENANT, name: terdut, annotations: {edits: x}}
spec: {replicas: 0, passwordLogin: false, database: {dsn: "postgres://terdut@db:5432/terdut"}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: TENANT, name: payments, annotations: {edits: x}}
spec: {serverRef: {name: terdut}, displayName: Payments}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: TENANT, name: shop, annotations: {edits: x}}
spec: {teamRef: {name: payments}, levels: [{timeout: 5m, targets: [{kind: oncall}]}]}
---
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: shop, annotations: {edits: x}}
spec: {classRef: {name: advice}, owner: {user: owner}}
---
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: advice}
spec:
  policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
