# This class has no domain, no priority classes and no git.namespace.
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: open}
spec:
  policies: [{kind: NetworkPolicy, name: default-deny, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}]
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
  data: {url: "https://data.example.com"}
  build: {namespace: platform, pipelines: [build-app]}
  git: {url: "http://gitea.git.svc", repository: platform/production, approverGroup: approvers, tokenSecretRef: {namespace: platform, name: gitea}}
---
# The scenario deploys a service with a route in its sandbox, and then requests a promotion.
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: notes-bot}
spec:
  classRef: {name: open}
  owner: {user: alice}
  expiry: "2100-01-01T00:00:00Z"
  purpose: {summary: summarizes meeting notes, decisionsAboutPeople: false}
  dataScopes: [{name: notes}]
  deletionPolicy: Delete
---
apiVersion: tekton.dev/v1
kind: PipelineRun
metadata: {namespace: platform, name: notes-bot, labels: {tendtech.io/app: notes-bot}}
spec: {pipelineRef: {name: build-app}}
