# What Argo CD syncs: the repository of the platform team, and that of one application team. docs/operate/gitops.md explains it.
#
#   kubectl apply -f config/gitops/argocd.yaml
#
# Deleting an Application deletes nothing else: it has no finalizer.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: on-call
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
  sources:
    # Wave 0: the operator. Remove it if you install the operator in another way.
    - repoURL: https://git.ryuvia.com/niklas/terdut-operator
      targetRevision: main
      path: config/modules/terdut
      kustomize:
        images:
          - git.ryuvia.com/niklas/terdut-operator=registry.example.com/team/terdut-operator
    # Wave 1: the platform team's own repository, when the operator runs.
    - repoURL: https://git.ryuvia.com/niklas/terdut-operator
      targetRevision: main
      path: config/samples/cross-namespace/platform
      kustomize:
        commonAnnotations:
          argocd.argoproj.io/sync-wave: "1"
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    syncOptions:
      - ServerSideApply=true
---
# The repository of team Payments may change nothing outside of its namespace.
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: payments
  namespace: argocd
spec:
  sourceRepos:
    - https://git.ryuvia.com/niklas/terdut-operator
  destinations:
    - server: https://kubernetes.default.svc
      namespace: payments
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: payments
  namespace: argocd
spec:
  project: payments
  destination:
    server: https://kubernetes.default.svc
    namespace: payments
  source:
    repoURL: https://git.ryuvia.com/niklas/terdut-operator
    targetRevision: main
    path: config/samples/cross-namespace/payments
  syncPolicy:
    automated:
      prune: true
      selfHeal: true
    # Until the namespace and the definitions exist.
    retry:
      limit: 10
