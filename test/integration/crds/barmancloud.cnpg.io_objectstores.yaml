# A stub of the ObjectStore of the barman-cloud plugin: the fields that the operator reads, and those that a store must
# have.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: objectstores.barmancloud.cnpg.io
spec:
  group: barmancloud.cnpg.io
  scope: Namespaced
  names: {kind: ObjectStore, plural: objectstores}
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
              required: [configuration]
              properties:
                configuration:
                  type: object
                  required: [destinationPath]
                  properties:
                    destinationPath: {type: string}
                    endpointURL: {type: string}
                    endpointCA: &key {type: object, required: [key, name], properties: {name: {type: string}, key: {type: string}}}
                    s3Credentials:
                      type: object
                      properties: {accessKeyId: *key, secretAccessKey: *key, sessionToken: *key, region: *key}
            status:
              type: object
              properties:
                serverRecoveryWindow:
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      firstRecoverabilityPoint: {type: string}
                      lastSuccessfulBackupTime: {type: string}
