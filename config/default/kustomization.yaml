# The terdut module, with the CRDs of all modules. Deleting it also deletes the CRDs and every custom resource, so prefer
# config/install. The CRDs stay in this folder, because some tools would prune them if they were dropped.
#
#   kubectl apply --server-side -k config/default
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - ../crd
  - ../rbac
  - ../manager
