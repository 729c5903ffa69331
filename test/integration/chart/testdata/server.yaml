# A server with all values.
crds: {upgrade: false}
rbac: {aggregate: false}
server:
  enabled: true
  namespace: oncall
  name: pager
  image:
    repository: registry.example.com/terdut-server
    tag: v0.9.4
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullPolicy: Always
  replicas: 0
  networking: {hostname: terdut.example.com, servicePort: 9090, listener: https}
  database:
    dsn: postgres://terdut@db:5432/terdut?sslmode=require
    passwordSecret: {name: terdut-database, key: pw}
  sweeper: {staleAfter: 6h, archiveAfter: 168h}
  deadman: {matchers: alertname=Watchdog, timeout: 15m, severity: critical}
  notify:
    ntfyURL: http://ntfy.ntfy.svc.cluster.local
    fallbackTopic: oncall
    repeatEvery: 15m
    tokenSecret: {name: ntfy, key: token}
  oidc:
    enabled: true
    issuer: https://sso.example.com
    clientID: terdut
    clientSecret: {name: sso, key: client-secret}
    name: Company login
    scopes: openid email groups
    allowedGroups: [oncall, platform]
    adminGroup: platform
    sessionMaxAge: 8h
  passwordLogin: false
  spec:
    credentials: {rotateAfter: 720h}
    networking: {hostname: pager.example.com}
    allowedTeams:
      namespaces:
        from: Selector
        selector:
          matchLabels: {terdut.ryuvia.com/allowed: "true"}
modules: {terdut: {defaultGateway: gateways/public}}
