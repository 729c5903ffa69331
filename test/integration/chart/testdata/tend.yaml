# Module tend alone, with an AppClass. Offline, Helm knows no MutatingAdmissionPolicies: the API server checks the names.
modules:
  terdut: {enabled: false}
  tend:
    enabled: true
    users: people
    class: {caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}
    perimeter: {gateways: [data], edge: [infra]}
metrics: {serviceMonitor: {enabled: true, labels: {release: prometheus}}}
