# A stub of the CiliumNetworkPolicy: the fields of the chart's perimeter.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ciliumnetworkpolicies.cilium.io
spec:
  group: cilium.io
  scope: Namespaced
  names: {kind: CiliumNetworkPolicy, plural: ciliumnetworkpolicies}
  versions:
    - name: v2
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                description: {type: string}
                endpointSelector: &selector
                  type: object
                  properties:
                    matchLabels: {type: object, additionalProperties: {type: string}}
                    matchExpressions:
                      type: array
                      items:
                        type: object
                        required: [key, operator]
                        properties:
                          key: {type: string}
                          operator: {type: string}
                          values: {type: array, items: {type: string}}
                ingress:
                  type: array
                  items:
                    type: object
                    properties:
                      fromEndpoints:
                        type: array
                        items: *selector
                      fromEntities: {type: array, items: {type: string}}
                egress:
                  type: array
                  items:
                    type: object
                    properties:
                      toEndpoints:
                        type: array
                        items: *selector
                      toEntities: {type: array, items: {type: string}}
                      toCIDR: {type: array, items: {type: string}}
                      toPorts:
                        type: array
                        items:
                          type: object
                          properties:
                            ports:
                              type: array
                              items:
                                type: object
                                properties:
                                  port: {type: string}
                                  protocol: {type: string}
