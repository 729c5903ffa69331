# A stub of the Gateway API's HTTPRoute: the fields that the operator writes and
# reads, with their defaults, because a default inside of a list belongs to who
# applies the list.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    # Groups of *.k8s.io need an approval, or the statement that there is none.
    api-approved.kubernetes.io: unapproved, a stub for tests
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: {kind: HTTPRoute, listKind: HTTPRouteList, plural: httproutes, singular: httproute}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          required: [spec]
          properties:
            apiVersion: {type: string}
            kind: {type: string}
            metadata: {type: object}
            spec:
              type: object
              properties:
                hostnames:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                parentRefs:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [name]
                    properties:
                      group: {type: string, default: gateway.networking.k8s.io, maxLength: 253}
                      kind: {type: string, default: Gateway, minLength: 1, maxLength: 63}
                      namespace: {type: string, minLength: 1, maxLength: 63}
                      name: {type: string, minLength: 1, maxLength: 253}
                      sectionName: {type: string, minLength: 1, maxLength: 253}
                rules:
                  type: array
                  maxItems: 16
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      matches:
                        type: array
                        maxItems: 64
                        x-kubernetes-list-type: atomic
                        default: [{path: {type: PathPrefix, value: /}}]
                        items:
                          type: object
                          properties:
                            path:
                              type: object
                              default: {type: PathPrefix, value: /}
                              properties:
                                type: {type: string, default: PathPrefix, enum: [Exact, PathPrefix, RegularExpression]}
                                value: {type: string, default: /, maxLength: 1024}
                      filters:
                        type: array
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required: [type]
                          properties:
                            type: {type: string, enum: [ExtensionRef]}
                            extensionRef:
                              type: object
                              required: [group, kind, name]
                              properties:
                                group: {type: string, maxLength: 253}
                                kind: {type: string, minLength: 1, maxLength: 63}
                                name: {type: string, minLength: 1, maxLength: 253}
                      timeouts:
                        type: object
                        properties:
                          request: {type: string, pattern: "^([0-9]{1,5}(h|m|s|ms)){1,4}$"}
                      backendRefs:
                        type: array
                        maxItems: 16
                        x-kubernetes-list-type: atomic
                        items:
                          type: object
                          required: [name]
                          properties:
                            group: {type: string, default: "", maxLength: 253}
                            kind: {type: string, default: Service, minLength: 1, maxLength: 63}
                            name: {type: string, minLength: 1, maxLength: 253}
                            port: {type: integer, format: int32, minimum: 1, maximum: 65535}
                            weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000}
            status:
              type: object
              required: [parents]
              properties:
                parents:
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    required: [controllerName, parentRef]
                    properties:
                      controllerName: {type: string, minLength: 1, maxLength: 253}
                      parentRef:
                        type: object
                        required: [name]
                        properties:
                          group: {type: string, default: gateway.networking.k8s.io}
                          kind: {type: string, default: Gateway}
                          namespace: {type: string}
                          name: {type: string}
                          sectionName: {type: string}
                      conditions:
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [lastTransitionTime, message, reason, status, type]
                          properties:
                            type: {type: string}
                            status: {type: string, enum: ["True", "False", Unknown]}
                            reason: {type: string}
                            message: {type: string}
                            observedGeneration: {type: integer, format: int64}
                            lastTransitionTime: {type: string, format: date-time}
