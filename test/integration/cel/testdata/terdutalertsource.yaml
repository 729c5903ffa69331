apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutAlertSource
metadata:
  name: prod-alertmanager
spec:
  teamRef:
    name: platform-team
  kind: alertmanager
  name: prod-alertmanager
  existingKeySecretRef:
    name: prod-alertmanager-key
  deletionPolicy: Delete
  webhookSecretName: webhook
  rotationGrace: 30m
