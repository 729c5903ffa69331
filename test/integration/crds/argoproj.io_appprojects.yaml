# A stub of Argo CD's AppProject: the fields that the operator writes and reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: appprojects.argoproj.io
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: AppProject, plural: appprojects}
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
              properties:
                description: {type: string}
                sourceRepos: {type: array, items: {type: string}}
                destinations:
                  type: array
                  items:
                    type: object
                    properties:
                      server: {type: string}
                      namespace: {type: string}
                namespaceResourceWhitelist:
                  type: array
                  items:
                    type: object
                    required: [group, kind]
                    properties:
                      group: {type: string}
                      kind: {type: string}
                syncWindows:
                  type: array
                  items:
                    type: object
                    properties:
                      kind: {type: string}
                      schedule: {type: string}
                      duration: {type: string}
                      applications: {type: array, items: {type: string}}
                      manualSync: {type: boolean}
