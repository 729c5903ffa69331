apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: DIRECTORY}
spec:
  project: PROJECT
  destination: {server: "https://kubernetes.default.svc", namespace: NAMESPACE}
  source: {repoURL: "REPOSITORY", targetRevision: main, path: DIRECTORY}
  syncPolicy:
    automated: {prune: true, allowEmpty: true, selfHeal: true}
