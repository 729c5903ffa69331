# A sandbox, for the tend module. docs/sandboxes/classes.md explains it.
#
#   kubectl apply --server-side -k config/samples/app
#
# Only an administrator can apply the AppClass. Other users apply app.yaml alone, with their own name in it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - appclass.yaml
  - app.yaml
