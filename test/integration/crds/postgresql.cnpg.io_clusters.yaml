# A stub of CloudNativePG's Cluster: the fields that the operator writes and reads. What is left open has Kubernetes' own
# Go types.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusters.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Namespaced
  names:
    kind: Cluster
    listKind: ClusterList
    plural: clusters
    singular: cluster
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.instances
          statusReplicasPath: .status.instances
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [instances]
              properties:
                instances: {type: integer}
                imageName: {type: string}
                imageCatalogRef:
                  type: object
                  required: [kind, major, name]
                  properties:
                    apiGroup: {type: string}
                    kind: {type: string}
                    name: {type: string}
                    major: {type: integer}
                resources:
                  type: object
                  properties:
                    requests: {type: object, additionalProperties: {x-kubernetes-int-or-string: true}}
                    limits: {type: object, additionalProperties: {x-kubernetes-int-or-string: true}}
                storage:
                  type: object
                  properties:
                    size: {type: string}
                    storageClass: {type: string}
                postgresql:
                  type: object
                  properties:
                    parameters: {type: object, additionalProperties: {type: string}}
                    shared_preload_libraries: {type: array, items: {type: string}}
                    pg_hba: {type: array, items: {type: string}}
                    pg_ident: {type: array, items: {type: string}}
                    synchronous:
                      type: object
                      required: [method, number]
                      properties:
                        method: {type: string, enum: [any, first]}
                        number: {type: integer}
                        dataDurability: {type: string, enum: [required, preferred]}
                        failoverQuorum: {type: boolean}
                affinity:
                  type: object
                  properties:
                    nodeSelector: {type: object, additionalProperties: {type: string}}
                    tolerations: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                    podAntiAffinityType: {type: string}
                    additionalPodAntiAffinity: {type: object, x-kubernetes-preserve-unknown-fields: true}
                serviceAccountName: {type: string}
                serviceAccountTemplate:
                  type: object
                  required: [metadata]
                  properties:
                    metadata:
                      type: object
                      properties:
                        labels: {type: object, additionalProperties: {type: string}}
                        annotations: {type: object, additionalProperties: {type: string}}
                enableSuperuserAccess: {type: boolean}
                inheritedMetadata: {type: object, properties: {labels: {type: object, additionalProperties: {type: string}}}}
                replicationSlots:
                  type: object
                  properties:
                    highAvailability: {type: object, properties: {enabled: {type: boolean}}}
                enablePDB: {type: boolean}
                primaryUpdateMethod: {type: string, enum: [switchover, restart]}
                smartShutdownTimeout: {type: integer}
                probes:
                  type: object
                  properties:
                    startup:
                      type: object
                      properties:
                        type: {type: string, enum: [pg_isready, streaming, query]}
                    readiness:
                      type: object
                      properties:
                        type: {type: string, enum: [pg_isready, streaming, query]}
                        maximumLag: {x-kubernetes-int-or-string: true}
                replica:
                  type: object
                  required: [source]
                  properties:
                    enabled: {type: boolean}
                    source: {type: string}
                    promotionToken: {type: string}
                tablespaces: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                postgresUID: {type: integer}
                postgresGID: {type: integer}
                imagePullSecrets: {type: array, items: {type: object, required: [name], properties: {name: {type: string}}}}
                plugins:
                  type: array
                  items: &plugin
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      enabled: {type: boolean}
                      isWALArchiver: {type: boolean}
                      parameters: {type: object, additionalProperties: {type: string}}
                externalClusters:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      plugin: *plugin
                      connectionParameters: {type: object, additionalProperties: {type: string}}
                      sslKey: &key {type: object, required: [key], properties: {name: {type: string}, key: {type: string}}}
                      sslCert: *key
                      sslRootCert: *key
                bootstrap:
                  type: object
                  properties:
                    initdb:
                      type: object
                      properties:
                        database: {type: string}
                        owner: {type: string}
                        secret: &reference
                          type: object
                          required: [name]
                          properties:
                            name: {type: string}
                        encoding: {type: string}
                        localeCollate: {type: string}
                        localeCType: {type: string}
                        import: {type: object, x-kubernetes-preserve-unknown-fields: true}
                    recovery:
                      type: object
                      properties:
                        database: {type: string}
                        owner: {type: string}
                        secret: *reference
                        source: {type: string}
                        recoveryTarget:
                          type: object
                          properties:
                            targetTime: {type: string}
                            backupID: {type: string}
                            targetImmediate: {type: boolean}
                    pg_basebackup:
                      type: object
                      required: [source]
                      properties:
                        database: {type: string}
                        owner: {type: string}
                        secret: *reference
                        source: {type: string}
                certificates: {type: object, properties: {serverCASecret: {type: string}}}
                managed:
                  type: object
                  properties:
                    roles:
                      type: array
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {type: string}
                          ensure: {type: string}
                          login: {type: boolean}
                          connectionLimit: {type: integer}
                          passwordSecret: *reference
            status:
              type: object
              properties:
                phase: {type: string}
                phaseReason: {type: string}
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
                      observedGeneration: {type: integer}
                instances: {type: integer}
                readyInstances: {type: integer}
                instanceNames: {type: array, items: {type: string}}
                instancesStatus: {type: object, additionalProperties: {type: array, items: {type: string}}}
                currentPrimary: {type: string}
                currentPrimaryTimestamp: {type: string}
                targetPrimary: {type: string}
                image: {type: string}
                pgDataImageInfo:
                  type: object
                  properties:
                    image: {type: string}
                    majorVersion: {type: integer}
                certificates: {type: object, properties: {serverCASecret: {type: string}, replicationTLSSecret: {type: string}}}
                demotionToken: {type: string}
                lastPromotionToken: {type: string}
                selector: {type: string}
