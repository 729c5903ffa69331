apiVersion: v2
name: terdut-operator
description: Runs terdut-server and manages its teams, escalation policies, dead man's switches and alert sources as custom resources.
type: application
# The version of the release: `make generate` copies appVersion, which is version with a v, to all other places.
version: 0.3.0
appVersion: v0.3.0
kubeVersion: ">=1.31.0-0"
home: https://git.ryuvia.com/niklas/terdut-operator
sources:
  - https://git.ryuvia.com/niklas/terdut-operator
keywords: [on-call, alerting, alertmanager, pager, operator]
maintainers:
  - name: niklas
    url: https://git.ryuvia.com/niklas
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/category: monitoring-logging
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
