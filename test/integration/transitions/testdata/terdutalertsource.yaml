teamRef: {name: $(name)}
kind: alertmanager
rotationGrace: 0s # else the previous team keeps its integration for an hour
name: alerts
webhookSecretName: $(name)-one
deletionPolicy: Delete
---
teamRef: {name: $(name)-other}
kind: alertmanager
rotationGrace: 0s # else the previous team keeps its integration for an hour
name: pages
webhookSecretName: $(name)-two
deletionPolicy: Orphan
