# A stub of Tekton's PipelineRun: the fields that the operator reads. It trusts no run with a pipelineSpec, whatever that
# holds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: pipelineruns.tekton.dev
spec:
  group: tekton.dev
  scope: Namespaced
  names: {kind: PipelineRun, plural: pipelineruns}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                pipelineRef:
                  type: object
                  properties:
                    name: {type: string}
                    resolver: {type: string}
                    params: &values
                      type: array
                      items:
                        type: object
                        required: [name, value]
                        properties:
                          name: {type: string}
                          value: {x-kubernetes-preserve-unknown-fields: true}
                pipelineSpec: {x-kubernetes-preserve-unknown-fields: true}
            status:
              type: object
              properties:
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      type: {type: string}
                      status: {type: string}
                      reason: {type: string}
                      message: {type: string}
                      lastTransitionTime: {type: string}
                startTime: {type: string}
                completionTime: {type: string}
                results: *values
