# A stub of KEDA's ScaledObject: the fields that the operator reads, and those that are required.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: scaledobjects.keda.sh
spec:
  group: keda.sh
  scope: Namespaced
  names: {kind: ScaledObject, plural: scaledobjects}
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
              required: [scaleTargetRef, triggers]
              properties:
                scaleTargetRef:
                  type: object
                  required: [name]
                  properties:
                    kind: {type: string}
                    name: {type: string}
                triggers:
                  type: array
                  items:
                    type: object
                    required: [metadata, type]
                    properties:
                      metadata: {type: object, additionalProperties: {type: string}}
                      type: {type: string}
