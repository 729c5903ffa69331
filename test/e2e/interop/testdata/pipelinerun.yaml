apiVersion: tekton.dev/v1
kind: PipelineRun
metadata:
  name: NAME
  labels: {tendtech.io/app: built}
spec:
  pipelineRef: REFERENCE
  params: [{name: image, value: "IMAGE"}, {name: attest, value: "ATTEST"}]
