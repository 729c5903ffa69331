teamRef: {name: $(name)}
name: watchdog
matcher: alertname=Watchdog,cluster=prod
timeout: 15m
severity: critical
deletionPolicy: Delete
---
teamRef: {name: $(name)-other}
name: heartbeat
matcher: alertname=Heartbeat
timeout: 30m
severity: warning
deletionPolicy: Orphan
