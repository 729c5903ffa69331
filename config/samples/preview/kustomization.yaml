# A preview of pull request 12 of ../application, in a namespace of its own. docs/services/examples.md explains it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: payments-pr-12
resources:
  - namespace.yaml
  - ../application
components:
  - ../../kustomize
images:
  - {name: ghcr.io/org/payments-api, newTag: pr-12}
patches:
  # null removes a field that production may have.
  - patch: |
      apiVersion: platform.steward.sh/v1alpha1
      kind: Application
      metadata:
        name: payments-api
      spec:
        tier: development
        onCall: null
        scaling: null
        route:
          hostnames: [payments-pr-12.example.com]
        database:
          highAvailability: false
          deletionPolicy: Delete
          backup: null
          restore: null
