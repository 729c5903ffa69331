# The terdut module with only its own custom resource definitions, in the namespace terdut-system.
#
#   kubectl apply --server-side -k config/modules/terdut
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../default
patches:
  - target:
      kind: CustomResourceDefinition
      name: .*(platform.steward.sh|tendtech.io)
    patch: |
      $patch: delete
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: other-modules
