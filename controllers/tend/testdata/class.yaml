metadata: {name: sandbox}
spec:
  policies:
    - kind: CiliumNetworkPolicy
      name: within
      spec: {endpointSelector: {}, ingress: [{fromEndpoints: [{matchLabels: {namespace: __APP_NAMESPACE__}}]}]}
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
  data: {url: "http://gateway.data"}
  argoCD: {namespace: argocd}
  git:
    url: https://git.example.com
    repository: platform/production
    baseBranch: main
    path: apps/__APP__
    namespace: production
    tokenSecretRef: {namespace: platform, name: git}
  production:
    replacements:
      - {from: .sandbox.example.com, to: .example.com}
      - {from: tend-sandbox-data, to: __APP__-data}
      - {field: route.listener, from: sandbox, to: https}
    registries: [registry.example.com/__APP__, ci.example.com]
