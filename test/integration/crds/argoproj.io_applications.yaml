# A stub of Argo CD's Application: the fields that the operator reads, and those of config/gitops.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: applications.argoproj.io
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: Application, plural: applications}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [destination, project]
              properties:
                project: {type: string}
                destination:
                  type: object
                  properties:
                    server: {type: string}
                    namespace: {type: string}
                source: &source
                  type: object
                  required: [repoURL]
                  properties:
                    repoURL: {type: string}
                    targetRevision: {type: string}
                    path: {type: string}
                    kustomize:
                      type: object
                      properties:
                        images: {type: array, items: {type: string}}
                        commonAnnotations: {type: object, additionalProperties: {type: string}}
                sources:
                  type: array
                  items: *source
                syncPolicy:
                  type: object
                  properties:
                    automated:
                      type: object
                      properties:
                        enabled: {type: boolean}
                        prune: {type: boolean}
                        selfHeal: {type: boolean}
                    syncOptions: {type: array, items: {type: string}}
                    retry: {type: object, properties: {limit: {type: integer}}}
