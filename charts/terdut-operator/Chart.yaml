apiVersion: v2
name: terdut-operator
description: A Kubernetes operator for on-call servers (terdut), applications with their databases (steward) and sandboxes (tend).
type: application
# The version of the release: `make generate` copies appVersion, which is version with a v, to all other places.
version: 0.12.0
appVersion: v0.12.0
kubeVersion: ">=1.31.0-0"
home: https://git.ryuvia.com/niklas/terdut-operator
sources:
  - https://git.ryuvia.com/niklas/terdut-operator
keywords: [on-call, alerting, alertmanager, pager, operator, platform, postgresql, sandbox]
maintainers:
  - name: niklas
    url: https://git.ryuvia.com/niklas
# Each subchart contains only the custom resource definitions of a module.
dependencies:
  - {name: terdut, version: 0.0.0, condition: modules.terdut.enabled}
  - {name: steward, version: 0.0.0, condition: "modules.steward.enabled,steward.byDefault"}
  - {name: tend, version: 0.0.0, condition: "modules.tend.enabled,tend.byDefault"}
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/category: monitoring-logging
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
