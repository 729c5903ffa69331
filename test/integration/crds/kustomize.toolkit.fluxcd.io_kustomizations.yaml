# A stub of Flux's Kustomization: the fields of config/gitops.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kustomizations.kustomize.toolkit.fluxcd.io
spec:
  group: kustomize.toolkit.fluxcd.io
  scope: Namespaced
  names: {kind: Kustomization, plural: kustomizations}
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
              required: [interval, prune, sourceRef]
              properties:
                sourceRef:
                  type: object
                  required: [kind, name]
                  properties:
                    kind: {type: string}
                    name: {type: string}
                path: {type: string}
                dependsOn:
                  type: array
                  items: {type: object, required: [name], properties: {name: {type: string}}}
                serviceAccountName: {type: string}
                images:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      newName: {type: string}
                interval: {type: string}
                retryInterval: {type: string}
                timeout: {type: string}
                wait: {type: boolean}
                prune: {type: boolean}
                deletionPolicy: {type: string, enum: [Orphan]}
