apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: payments
resources: [promoted/base] # release.sh copies the base here at each promotion; do not edit the copy
images:
  - name: registry.example.com/shop
    newTag: "unreleased" # set by release.sh
configMapGenerator:
  - name: shop-settings
    behavior: merge
    literals:
      - PUBLIC_URL=https://shop.payments.example.com
patches:
  - target: {kind: Application, name: shop}
    patch: |
      - {op: add, path: /spec/route, value: {hostnames: [shop.payments.example.com]}}
      - {op: add, path: /spec/onCall, value: {}}
      - {op: test, path: /spec/workers/0/name, value: mail}
      - {op: add, path: /spec/workers/0/replicas, value: 2}
      - {op: add, path: /spec/workload/env/-, value: {name: PAYMENTS, value: live}}
