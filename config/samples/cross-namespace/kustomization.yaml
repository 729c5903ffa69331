# A platform team runs the server. Another team manages its own part of it in its own namespace, without
# any right in the namespace of the server.
#
#   kubectl apply --server-side -k config/samples/cross-namespace
#
# In practice, platform and payments are in two repositories. docs/operate/gitops.md has them applied by Argo CD or Flux.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - platform
  - payments
