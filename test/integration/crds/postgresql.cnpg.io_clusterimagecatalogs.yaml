# A stub of CloudNativePG's ClusterImageCatalog: the fields that the operator reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterimagecatalogs.postgresql.cnpg.io
spec:
  group: postgresql.cnpg.io
  scope: Cluster
  names: {kind: ClusterImageCatalog, plural: clusterimagecatalogs}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              required: [images]
              properties:
                images:
                  type: array
                  items:
                    type: object
                    required: [image, major]
                    properties:
                      image: {type: string}
                      major: {type: integer}
