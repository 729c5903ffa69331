apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata:
  name: strict
spec:
  policies:
    - kind: NetworkPolicy
      name: default-deny
      spec:
        podSelector: {}
        policyTypes: [Ingress, Egress]
  caps:
    cpu: "4"
    memory: 8Gi
    storage: 20Gi
    pods: 20
    monthlyCost: "150"
  extraCaps:
    count/deployments.apps: "20"
  priorityClasses: [low]
  data:
    url: http://gateway.data
  pullSecretRef:
    namespace: tend-system
    name: registry
  build:
    namespace: builds
    pipelines: [app]
  git:
    provider: GitHub
    url: https://git.example.com
    repository: platform/apps
    baseBranch: main
    path: apps/__APP__
    namespace: apps
    tokenSecretRef:
      namespace: tend-system
      name: gitea
    approverGroup: approvers
  argoCD:
    namespace: argocd
    sourceRepos: ["https://git.example.com/platform/apps"]
  cost:
    url: http://opencost.opencost:9003
    onExceeded: Suspend
  quotaOn: Requests
  production:
    replacements: [{field: route, from: .sandbox., to: .}]
    registries: [registry.example.com/__APP__]
  domain: __APP__.sandbox.example.com
