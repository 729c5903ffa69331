apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata:
  name: platform-escalation
spec:
  teamRef:
    name: platform-team
  repeatCount: 2
  fallbackTopic: platform-oncall
  levels:
    - timeout: 5m
      targets:
        - kind: user
          username: alice
        - kind: oncall
    - timeout: 15m
      targets:
        - kind: oncall
  deletionPolicy: Delete
