# What the scenarios of all releases have in module terdut.
apiVersion: v1
kind: Namespace
metadata: {name: oncall}
---
apiVersion: v1
kind: Namespace
metadata: {name: payments}
---
apiVersion: v1
kind: Namespace
metadata: {name: search}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: db}
stringData: {password: password-of-the-database}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: ntfy}
stringData: {token: token-of-the-ntfy-server}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: external}
spec:
  external: {url: "http://external.oncall.svc", adminKeySecretRef: {name: external-admin, key: key}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: oncall, name: platform}
spec:
  serverRef: {namespace: oncall, name: external}
  displayName: platform
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: oncall, name: platform}
spec:
  teamRef: {name: platform}
  repeatCount: 2
  fallbackTopic: platform
  levels: [{timeout: 5m, targets: [{kind: user, username: alice}]}]
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {namespace: oncall, name: platform}
spec:
  teamRef: {name: platform}
  kind: alertmanager
  name: platform
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: payments, name: payments}
spec:
  serverRef: {namespace: oncall, name: scoped}
  displayName: payments
  oidc: {memberGroup: payments, ownerGroup: payments-leads}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: payments, name: payments}
spec:
  teamRef: {name: payments}
  repeatCount: 2
  fallbackTopic: payments
  levels: [{timeout: 5m, targets: [{kind: oncall}]}]
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {namespace: payments, name: watchdog}
spec: {teamRef: {name: payments}, name: watchdog, matcher: alertname=Watchdog, timeout: 15m, severity: critical}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {namespace: payments, name: rotated}
spec:
  teamRef: {name: payments}
  kind: alertmanager
  name: rotated
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: payments, name: leaving, labels: {leaving: "true"}}
spec:
  serverRef: {namespace: oncall, name: scoped}
  displayName: leaving
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: search, name: leaving, labels: {leaving: "true"}}
spec:
  teamRef: {name: search}
  repeatCount: 2
  fallbackTopic: leaving
  levels: [{timeout: 5m, targets: [{kind: oncall}]}]
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {namespace: search, name: leaving, labels: {leaving: "true"}}
spec: {teamRef: {name: search}, name: leaving, matcher: alertname=Watchdog, timeout: 15m, severity: critical}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {namespace: search, name: leaving, labels: {leaving: "true"}}
spec:
  teamRef: {name: search}
  kind: alertmanager
  name: leaving
