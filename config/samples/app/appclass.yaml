apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata:
  name: sandbox
spec:
  policies:
    # The pods of a sandbox reach each other and DNS. The policies below are the only other openings.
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
    # A route needs the Gateway to reach the pods, and a database needs CloudNativePG to.
    - kind: NetworkPolicy
      name: edge-ingress-allow
      spec:
        podSelector: {}
        policyTypes: [Ingress]
        ingress:
          - from:
              - namespaceSelector:
                  matchExpressions:
                    - key: kubernetes.io/metadata.name
                      operator: In
                      # Where the pods of your Gateway, CloudNativePG and Prometheus run.
                      values: [infra, cnpg-system, monitoring]
    # The pods of a database do not start without the API server.
    - kind: NetworkPolicy
      name: database-api-server-allow
      spec:
        podSelector:
          matchExpressions:
            - {key: cnpg.io/cluster, operator: Exists}
        policyTypes: [Egress]
        egress:
          - to:
              # Replace this with each address from: kubectl -n default get endpointslice kubernetes
              - ipBlock: {cidr: 10.0.0.1/32}
            ports:
              - port: 443
                protocol: TCP
              - port: 6443
                protocol: TCP
  # Each sandbox routes only under its own name. Without a domain, it could claim production's hostnames.
  domain: __APP__.sandbox.example.com
  # The limits of each sandbox.
  caps:
    cpu: "4"
    memory: 8Gi
    storage: 40Gi
    pods: 20
  # Databases have no CPU limit.
  quotaOn: Requests
