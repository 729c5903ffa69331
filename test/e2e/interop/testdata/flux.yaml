apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: shop}
spec:
  url: REPOSITORY
  ref: {branch: main}
  interval: 1h
---
# Only the test starts a reconcile. The timeout is longer than the test waits.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: shop}
spec:
  sourceRef: {kind: GitRepository, name: shop}
  path: shop
  targetNamespace: NAMESPACE
  interval: 1h
  timeout: 30m
  wait: true
  prune: true
  deletionPolicy: Orphan
