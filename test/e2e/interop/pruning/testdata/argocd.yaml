apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: operator
  namespace: argocd
spec:
  project: default
  destination: {server: https://kubernetes.default.svc, namespace: terdut-system}
  source: {repoURL: REPOSITORY, targetRevision: main, path: chart}
  syncPolicy:
    automated: {prune: true}
    syncOptions: [CreateNamespace=true]
