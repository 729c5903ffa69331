# The tend module, in the namespace tend-system. The operator creates and upgrades its CRDs, so deleting this
# installation keeps them and all custom resources.
#
#   kubectl apply --server-side -k config/install/tend
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../modules/tend
  - crds_role.yaml
  - crds_binding.yaml
components:
  - ../without-crds
