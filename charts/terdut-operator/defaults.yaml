# Generated from values.yaml by make generate. Do not edit.
affinity: {}
allowDropped: []
allowOwnNamespace: false
containerSecurityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop:
    - ALL
  readOnlyRootFilesystem: true
crds:
  upgrade: true
extraArgs: []
extraEnv: []
extraObjects: []
extraVolumeMounts: []
extraVolumes: []
fullnameOverride: ""
image:
  digest: ""
  pullPolicy: ""
  repository: git.ryuvia.com/niklas/terdut-operator
  tag: ""
imagePullSecrets: []
leaseSuffix: ""
metrics:
  dashboards:
    enabled: false
    labels:
      grafana_dashboard: "1"
  enabled: true
  serviceMonitor:
    enabled: null
    interval: ""
    labels: {}
    servers: []
modules:
  steward:
    rules: {}
    site:
      backupServiceAccount: ""
      backupStore: ""
      cacheImage: ""
      certificateIssuer: ""
      dataNodes: {}
      databaseStorageClass: ""
      gateway: ""
      gatewayListener: ""
      imageCatalog: ""
      ingressAnnotations: {}
      ingressClass: ""
      monitoringLabels: {}
      peers: {}
      prober: {}
      redisOperatorGroup: ""
      resticImage: ""
      routeAnnotationKeys: []
      secretStoreDriver: ""
      selinux: false
      sharedStorageClass: ""
      storageClass: ""
      volumeBackupSecret: ""
      waitImage: ""
  tend:
    class: {}
    perimeter:
      apiServer: []
      cilium: false
      dns:
        cidrs: []
        namespaces: []
      edge: []
      extraPolicies: []
      gateways: []
      operators: []
    users: ""
  terdut:
    defaultGateway: ""
    enabled: true
nameOverride: ""
networkPolicy:
  egress: []
  enabled: null
  metricsFrom: []
nodeSelector: {}
overlapCheck: auto
podAnnotations: {}
podDisruptionBudget:
  enabled: null
  maxUnavailable: 1
podLabels: {}
podSecurityContext:
  runAsGroup: 65532
  runAsNonRoot: true
  runAsUser: 65532
  seccompProfile:
    type: RuntimeDefault
priorityClassName: ""
rbac:
  aggregate: true
replicas: 1
resources:
  limits:
    memory: 256Mi
  requests:
    cpu: 20m
    memory: 64Mi
server:
  database:
    dsn: ""
    passwordSecret:
      key: ""
      name: ""
  deadman:
    matchers: ""
    severity: ""
    timeout: ""
  enabled: false
  image:
    digest: ""
    pullPolicy: ""
    repository: ""
    tag: ""
  name: terdut
  namespace: ""
  networking:
    hostname: ""
    listener: ""
    servicePort: 8080
  notify:
    fallbackTopic: ""
    ntfyURL: ""
    repeatEvery: ""
    tokenSecret:
      key: ""
      name: ""
  oidc:
    adminGroup: ""
    allowedGroups: []
    clientID: ""
    clientSecret:
      key: ""
      name: ""
    enabled: false
    issuer: ""
    name: ""
    scopes: ""
    sessionMaxAge: ""
  passwordLogin: true
  replicas: null
  spec: {}
  sweeper:
    archiveAfter: ""
    staleAfter: ""
serviceAccount:
  annotations: {}
  create: true
  name: ""
tolerations: []
topologySpreadConstraints: []
watchNamespaces: []
