# A stub of the Prometheus operator's Probe: the fields that the operator writes.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: probes.monitoring.coreos.com
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: Probe, plural: probes}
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
                jobName: {type: string}
                interval: {type: string}
                module: {type: string}
                prober:
                  type: object
                  required: [url]
                  properties:
                    url: {type: string}
                    path: {type: string}
                targets:
                  type: object
                  properties:
                    staticConfig:
                      type: object
                      properties:
                        static: {type: array, items: {type: string}}
