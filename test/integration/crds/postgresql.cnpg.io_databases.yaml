# A stub of CloudNativePG's Database: the fields that the operator writes and reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Database, plural: databases}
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
              required: [cluster, name, owner]
              properties:
                cluster: {type: object, properties: {name: {type: string}}}
                name: {type: string}
                owner: {type: string}
                databaseReclaimPolicy: {type: string, enum: [delete, retain]}
                extensions:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      ensure: {type: string, enum: [present, absent]}
            status:
              type: object
              properties:
                applied: {type: boolean}
                observedGeneration: {type: integer}
