# The tend module with only its own custom resource definitions, in the namespace tend-system.
#
#   kubectl apply --server-side -k config/modules/tend
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - ../../crd
  - operator.yaml
patches:
  - target:
      kind: CustomResourceDefinition
      name: .*(terdut.ryuvia.com|platform.steward.sh)
    patch: |
      $patch: delete
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: other-modules
