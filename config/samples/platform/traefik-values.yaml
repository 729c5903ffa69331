# Values of Traefik's chart. It creates the GatewayClass traefik; the Gateway is in gateway.yaml.
providers:
  kubernetesGateway: {enabled: true}
gateway: {enabled: false}
ports:
  web:
    http:
      redirections:
        # With the lowest priority, the challenges of cert-manager are still answered on port 80.
        entryPoint: {to: websecure, scheme: https, permanent: true, priority: 1}
  websecure:
    transport:
      respondingTimeouts: {readTimeout: 1h} # the default ends an upload after 60 seconds
service:
  spec:
    # Traefik then sees the client's address instead of a node's, which a list of addresses needs.
    externalTrafficPolicy: Local
  annotations:
    # AWS's controller would create an internal load balancer, which Let's Encrypt cannot reach.
    service.beta.kubernetes.io/aws-load-balancer-scheme: internet-facing
