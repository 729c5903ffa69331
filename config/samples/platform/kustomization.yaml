# What the platform team applies: see docs/start/production.md. payments/ is the team's part.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - gateway.yaml
  - monitoring.yaml
  - oncall.yaml
  - tenant.yaml
