# The preview of a pull request. workflows/preview.yaml replaces the 0 in pr-0 with the pull request's number.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: payments-preview
nameSuffix: -pr-0
labels: [{pairs: {preview: shop-pr-0}}]
resources: [../base]
images:
  - name: registry.example.com/shop
    newTag: "unreleased" # replaced by the workflow
configMapGenerator:
  - name: shop-settings
    behavior: merge
    literals:
      - PUBLIC_URL=https://shop-pr-0.payments-preview.example.com
patches:
  - target: {kind: Application, name: shop}
    patch: |
      - {op: add, path: /spec/route, value: {hostnames: [shop-pr-0.payments-preview.example.com]}}
      - {op: add, path: /spec/tier, value: development}
      # Closing the pull request deletes the preview's data. Repeat this line for each volume, queue or cache with storage.
      - {op: add, path: /spec/database/deletionPolicy, value: Delete}
      # All previews share the Secret shop of their namespace, if there is one.
      - {op: add, path: /spec/workload/envFrom/-, value: {secretRef: {name: shop, optional: true}}}
