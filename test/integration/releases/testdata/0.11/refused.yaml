# The servers of this suite refuse a policy with this topic.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: oncall, name: refused}
spec:
  teamRef: {name: support}
  fallbackTopic: refused-topic
  levels: [{timeout: 5m, targets: [{kind: oncall}]}]
