# The terdut module, in the namespace terdut-system. The operator creates and upgrades its CRDs, so deleting this
# installation keeps them and all custom resources.
#
#   kubectl apply --server-side -k config/install/terdut
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../modules/terdut
  - crds_role.yaml
  - crds_binding.yaml
components:
  - ../without-crds
