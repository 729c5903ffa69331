# A stub of the Prometheus operator's Prometheus: the fields that kubectl terdut doctor reads.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: prometheuses.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: Prometheus, plural: prometheuses}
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
              properties:
                ruleSelector: &selector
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
                ruleNamespaceSelector: *selector
                serviceMonitorSelector: *selector
                serviceMonitorNamespaceSelector: *selector
                probeSelector: *selector
                probeNamespaceSelector: *selector
                podMonitorSelector: *selector
                podMonitorNamespaceSelector: *selector
                alerting:
                  type: object
                  required: [alertmanagers]
                  properties:
                    alertmanagers:
                      type: array
                      items:
                        type: object
                        required: [name, port]
                        properties:
                          name: {type: string}
                          port: {x-kubernetes-int-or-string: true}
                additionalAlertManagerConfigs:
                  type: object
                  required: [key]
                  properties:
                    key: {type: string}
                    name: {type: string}
            status:
              type: object
              properties:
                availableReplicas: {type: integer}
