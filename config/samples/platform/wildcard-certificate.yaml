# The certificate of the Gateway, from Let's Encrypt by DNS-01. Without DNS-01, use certificate.yaml. No test applies this file.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: letsencrypt, namespace: infra}
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    privateKeySecretRef: {name: letsencrypt-account}
    solvers:
      # For other DNS providers, see https://cert-manager.io/docs/configuration/acme/dns01/
      - dns01:
          cloudflare:
            apiTokenSecretRef: {name: dns, key: token} # it must read the zone, and edit its records
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: public, namespace: infra}
spec:
  secretName: public
  issuerRef: {name: letsencrypt}
  # A wildcard covers one level, so each team's namespace needs a line. Give each line its own DNS record, too: during a
  # renewal, the record of the challenge hides *.example.com from the names under payments.example.com.
  dnsNames:
    - "*.example.com"
    - "*.payments.example.com"
    - "*.sandbox.example.com" # only for sandboxes: see docs/start/sandbox.md
