teamRef: {name: $(name)}
kind: alertmanager
name: alerts
webhookSecretName: $(name)-one
deletionPolicy: Delete
---
teamRef: {name: other}
kind: alertmanager
name: pages
webhookSecretName: $(name)-two
deletionPolicy: Orphan
