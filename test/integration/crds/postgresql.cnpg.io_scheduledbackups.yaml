# A stub of CloudNativePG's ScheduledBackup: the fields that the operator writes.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scheduledbackups.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names: {kind: ScheduledBackup, plural: scheduledbackups}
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
              required: [cluster, schedule]
              properties:
                cluster: {type: object, required: [name], properties: {name: {type: string}}}
                method: {type: string, enum: [plugin]}
                pluginConfiguration: {type: object, required: [name], properties: {name: {type: string}}}
                target: {type: string, enum: [primary, prefer-standby]}
                schedule: {type: string}
                suspend: {type: boolean}
