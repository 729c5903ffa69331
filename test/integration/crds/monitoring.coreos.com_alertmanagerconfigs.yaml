# A stub of the Prometheus operator's AlertmanagerConfig: the fields that the operator writes.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: alertmanagerconfigs.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: AlertmanagerConfig, plural: alertmanagerconfigs}
  versions:
    - name: v1alpha1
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
                route:
                  type: object
                  properties:
                    receiver: {type: string}
                    repeatInterval: {type: string}
                    groupBy: {type: array, items: {type: string}}
                    matchers:
                      type: array
                      items:
                        type: object
                        required: [name]
                        properties:
                          name: {type: string}
                          matchType: {type: string}
                          value: {type: string}
                receivers:
                  type: array
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string}
                      webhookConfigs:
                        type: array
                        items:
                          type: object
                          properties:
                            urlSecret:
                              type: object
                              required: [key]
                              properties:
                                name: {type: string}
                                key: {type: string}
