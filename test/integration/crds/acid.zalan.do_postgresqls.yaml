# A stub of the postgresql of Zalando's operator: the fields that the operator reads, and those that a cluster must have.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgresqls.acid.zalan.do
spec:
  group: acid.zalan.do
  scope: Namespaced
  names:
    kind: postgresql
    listKind: postgresqlList
    plural: postgresqls
    singular: postgresql
    shortNames:
      - pg
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [numberOfInstances, postgresql, teamId, volume]
              properties:
                teamId: {type: string}
                numberOfInstances: {type: integer}
                postgresql: {type: object, required: [version], properties: {version: {type: string}}}
                volume: {type: object, required: [size], properties: {size: {type: string}}}
                databases: {type: object, additionalProperties: {type: string}}
                preparedDatabases:
                  type: object
                  additionalProperties: {type: object, properties: {defaultUsers: {type: boolean}}}
                users: {type: object, additionalProperties: {type: array, items: {type: string}}}
            status: {type: object, properties: {PostgresClusterStatus: {type: string}}}
