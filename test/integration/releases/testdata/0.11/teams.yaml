# The scenario applies the resources with the label apply=client without --server-side. A team and its rule either state
# the deletion policy Delete, or receive it as a default.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: studio, name: studio, labels: {apply: client}}
spec:
  serverRef: {namespace: oncall, name: scoped}
  displayName: studio
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: studio, name: studio, labels: {apply: client}}
spec:
  teamRef: {name: studio}
  repeatCount: 2
  fallbackTopic: studio
  levels: [{timeout: 5m, targets: [{kind: oncall}]}]
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: studio, name: interns, labels: {apply: client}}
spec:
  serverRef: {namespace: oncall, name: scoped}
  displayName: interns
  deletionPolicy: Delete
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: studio, name: festival, labels: {apply: server}}
spec:
  serverRef: {namespace: oncall, name: scoped}
  displayName: festival
  deletionPolicy: Delete
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {namespace: studio, name: festival, labels: {apply: server}}
spec:
  teamRef: {name: festival}
  repeatCount: 2
  fallbackTopic: festival
  levels: [{timeout: 5m, targets: [{kind: oncall}]}]
  deletionPolicy: Delete
