# The terdut module, with the custom resource definitions of all modules: a tool that prunes would delete
# a definition that is dropped here, and all its objects. For a new installation, use config/modules.
#
#   kubectl apply --server-side -k config/default
#
# To remove it, first delete all TerdutTeams and TerdutServers and what attaches to them, and wait until
# they are gone: the operator has to clean up after them. Then delete this.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - ../crd
  - ../rbac
  - ../manager
