apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata:
  name: sandbox
spec:
  # The pods of a sandbox reach each other and DNS, and nothing else.
  policies:
    - kind: NetworkPolicy
      name: default-deny
      spec:
        podSelector: {}
        policyTypes: [Ingress, Egress]
        ingress:
          - from:
              - podSelector: {}
        egress:
          - to:
              - podSelector: {}
          - to:
              - namespaceSelector:
                  matchLabels:
                    kubernetes.io/metadata.name: kube-system
            ports:
              - port: 53
                protocol: UDP
              - port: 53
                protocol: TCP
  # The limits of each sandbox.
  caps:
    cpu: "4"
    memory: 8Gi
    storage: 40Gi
    pods: 20
  # Databases have no CPU limit.
  quotaOn: Requests
