# Values of Traefik's chart. It creates the GatewayClass traefik; the Gateway is in gateway.yaml.
providers:
  kubernetesGateway: {enabled: true}
gateway: {enabled: false}
