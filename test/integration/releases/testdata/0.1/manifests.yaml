# Uses each field of 0.1 that 0.2 does not have.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: scoped}
spec:
  image: {tag: v0.9.3}
  database: {dsn: "postgres://terdut@db/scoped", passwordSecretRef: {name: db}, restartOnRotation: true}
  networking: {hostname: oncall.example.com, gatewayListener: edge/public}
  notify: {ntfyURL: "https://ntfy.example.com", tokenSecretRef: {name: ntfy, key: token}}
  credentials: {gracePeriod: 2h}
  allowedTeams: {namespaces: {from: All}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: mirrored}
spec:
  image: {tag: v0.9.3}
  database: {dsn: "postgres://terdut@db/mirrored", passwordSecretRef: {name: db}}
  takeOver: Helm
  credentials: {mode: Mirrored, gracePeriod: 2h}
  allowedTeams: {namespaces: {from: All}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: database}
spec:
  image: {tag: v0.9.3}
  database: {cnpgClusterRef: {name: postgres}, sslMode: verify-full, caSecretRef: {name: company-ca, key: ca.crt}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {namespace: oncall, name: postgres}
spec: {instances: 1, bootstrap: {initdb: {database: app, owner: app}}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: postgres-app}
stringData: {username: app, password: password-of-the-cluster}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: company-ca}
stringData: {ca.crt: certificate-of-the-company}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: search, name: search}
spec:
  serverRef: {namespace: oncall, name: mirrored}
  displayName: search
  adoptionPolicy: Never
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {namespace: search, name: named}
spec:
  teamRef: {name: search}
  kind: alertmanager
  name: named
  webhookSecretName: alertmanager-webhook
  rotationGrace: 3h
