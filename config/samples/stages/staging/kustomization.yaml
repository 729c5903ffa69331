apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: payments-staging
resources: [../base]
images:
  - name: registry.example.com/shop
    newTag: "unreleased" # set by release.sh
configMapGenerator:
  - name: shop-settings
    behavior: merge
    literals:
      - PUBLIC_URL=https://shop.payments-staging.example.com
      - LOG_LEVEL=debug
patches:
  - target: {kind: Application, name: shop}
    patch: |
      - {op: add, path: /spec/route, value: {hostnames: [shop.payments-staging.example.com]}}
      - {op: add, path: /spec/tier, value: development} # one pod, and no backups
