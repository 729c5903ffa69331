apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata:
  name: sandbox
spec:
  policies:
    # Pods in a sandbox can reach each other and DNS. All other traffic is denied, unless a policy below allows it.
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
    # Allow traffic from the Gateway for routes, from CloudNativePG for databases, and from Prometheus for metrics.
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
                      # The namespaces of your Gateway's proxy pods, CloudNativePG and Prometheus.
                      values: [infra, cnpg-system, monitoring]
    # Database pods cannot start unless they can reach the API server.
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
  # Restricts each sandbox's routes to its own subdomain. Without a domain, sandboxes cannot have routes.
  domain: __APP__.sandbox.example.com
  # The limits of each sandbox.
  caps:
    cpu: "4"
    memory: 8Gi
    storage: 40Gi
    pods: 20
  # Apply the CPU and memory caps only to requests, because database pods have no CPU limit.
  quotaOn: Requests
