apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata: {name: example}
spec:
  teamRef: {name: platform-team}
  kind: alertmanager
  name: "prod-alertmanager"
