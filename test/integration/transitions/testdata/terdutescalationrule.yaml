teamRef: {name: $(name)}
repeatCount: 2
fallbackTopic: oncall
levels:
  - timeout: 5m
    targets: [{kind: user, username: alice}, {kind: oncall}]
  - timeout: 15m
    targets: [{kind: oncall}]
deletionPolicy: Delete
---
teamRef: {name: $(name)-other}
repeatCount: 3
fallbackTopic: others
levels:
  - timeout: 10m
    targets: [{kind: oncall}]
deletionPolicy: Orphan
