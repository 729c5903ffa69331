apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata:
  name: prod-watchdog
spec:
  teamRef:
    name: platform-team
  name: prod-watchdog
  matcher: alertname=Watchdog,cluster=prod
  timeout: 15m
  severity: critical
  deletionPolicy: Delete
