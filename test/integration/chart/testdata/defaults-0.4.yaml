# The default values of chart 0.4.
replicas: 1
image:
  repository: git.ryuvia.com/niklas/terdut-operator
  tag: ""
  digest: ""
  pullPolicy: ""
imagePullSecrets: []
nameOverride: ""
fullnameOverride: ""
modules:
  terdut:
    enabled: true
    defaultGateway: ""
  steward:
    enabled: false
    rules: {}
    site:
      gateway: ""
      gatewayListener: ""
      ingressClass: ""
      certificateIssuer: ""
      peers: {}
      waitImage: ""
      imageCatalog: ""
      cacheImage: ""
      redisOperatorGroup: ""
      backupStore: ""
      volumeBackupSecret: ""
      resticImage: ""
      sharedStorageClass: ""
      storageClass: ""
      monitoringLabels: {}
      prober: {}
  tend:
    enabled: false
    users: ""
    class: {}
    perimeter:
      gateways: []
      edge: []
      operators: []
      apiServer: []
      dns:
        cidrs: []
        namespaces: []
      extraPolicies: []
      cilium: false
watchNamespaces: []
allowOwnNamespace: false
leaseSuffix: ""
overlapCheck: auto
crds:
  upgrade: true
rbac:
  aggregate: true
serviceAccount:
  create: true
  name: ""
  annotations: {}
extraArgs: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
extraObjects: []
resources:
  requests:
    cpu: 20m
    memory: 64Mi
  limits:
    memory: 256Mi
podLabels: {}
podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
podDisruptionBudget:
  enabled: false
  maxUnavailable: 1
networkPolicy:
  enabled: false
  metricsFrom: []
  egress: []
metrics:
  enabled: true
  serviceMonitor:
    enabled: false
    labels: {}
    interval: ""
    servers: []
  dashboards:
    enabled: false
    labels:
      grafana_dashboard: "1"
server:
  enabled: false
  namespace: ""
  name: terdut
  image:
    repository: ""
    tag: ""
    digest: ""
    pullPolicy: ""
  replicas: null
  networking:
    hostname: ""
    servicePort: 8080
    listener: ""
  database:
    dsn: ""
    passwordSecret:
      name: ""
      key: ""
  sweeper:
    staleAfter: ""
    archiveAfter: ""
  deadman:
    matchers: ""
    timeout: ""
    severity: ""
  notify:
    ntfyURL: ""
    fallbackTopic: ""
    repeatEvery: ""
    tokenSecret:
      name: ""
      key: ""
  oidc:
    enabled: false
    issuer: ""
    clientID: ""
    clientSecret:
      name: ""
      key: ""
    name: ""
    scopes: ""
    allowedGroups: []
    adminGroup: ""
    sessionMaxAge: ""
  passwordLogin: true
  spec: {}
