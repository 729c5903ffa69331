# The operator's Deployment. `make generate` sets newTag to the version of the chart.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - deployment.yaml
images:
  - name: git.ryuvia.com/niklas/terdut-operator
    newTag: v0.12.0
