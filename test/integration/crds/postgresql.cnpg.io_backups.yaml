# A stub of CloudNativePG's Backup: the fields that the operator writes and reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: Backup, plural: backups}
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
              required: [cluster]
              properties:
                cluster: {type: object, required: [name], properties: {name: {type: string}}}
                method: {type: string, enum: [plugin]}
                pluginConfiguration: {type: object, required: [name], properties: {name: {type: string}}}
                target: {type: string, enum: [primary, prefer-standby]}
            status:
              type: object
              properties:
                phase: {type: string}
                backupId: {type: string}
                stoppedAt: {type: string}
                error: {type: string}
