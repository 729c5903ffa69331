# Values of the terdut-operator chart. A comment that begins with "# --" documents the value below it. The table in README.md
# is generated from these comments.

# -- Replicas of the operator. One is the leader; the others are on standby. Use 2 on a cluster with several nodes.
replicas: 1

image:
  # -- Repository of the operator's image.
  repository: git.ryuvia.com/niklas/terdut-operator
  # -- Tag of the image. Default: the chart's appVersion.
  tag: ""
  # -- Digest of the image, `sha256:` and 64 hexadecimal digits. It takes precedence over the tag.
  digest: ""
  # -- `Always`, `IfNotPresent` or `Never`. Default: Kubernetes decides.
  pullPolicy: ""

# -- Secrets for pulling the image, as `{name: ...}`, in the release's namespace.
imagePullSecrets: []

# -- Replaces the chart's name in the names of objects.
nameOverride: ""

# -- Replaces the names of objects completely.
fullnameOverride: ""

modules:
  terdut:
    # -- Enables the terdut module: `TerdutServer`, with its teams, escalation rules, switches and alert sources.
    enabled: true
    # -- Gateway of TerdutServers whose `gatewayListener` names only a listener, as `<namespace>/<gateway>`.
    defaultGateway: ""
  steward:
    # -- Enables the steward module: `Application`, a service with its database, cache, queue and alerts. It has a
    # Deployment and rights of its own; the values below apply to all Deployments. See docs/services/deploy.md.
    enabled: false
    # -- Sets of rules for Applications, by name. Each has a `namespaceSelector`, an `action` (`Warn`, the default, or `Deny`), and
    # some of `registries`, `domains`, `allowWildcards`, `gateways`, `ingressClasses`, `certificateIssuers`, `tiers`,
    # `priorityClasses`, `maxSize`, `maxStorage` and `maxManifest`. See docs/operate/rules.md. Default: no rules.
    rules: {}
    site:
      # -- Gateway for the routes of Applications that name none, as `<namespace>/<gateway>`.
      gateway: ""
      # -- Listener of that Gateway for routes that name none, such as `https`. Default: all listeners.
      gatewayListener: ""
      # -- IngressClass of new routes, if neither they nor `gateway` name a Gateway. See docs/operate/site-settings.md.
      ingressClass: ""
      # -- Annotations for the Ingresses of `ingressClass`, or for all without it, including existing ones. See docs/operate/clouds.md.
      ingressAnnotations: {}
      # -- Annotations that teams may set in `route.annotations`, as whole keys. See docs/operate/site-settings.md. Default: none.
      routeAnnotationKeys: []
      # -- ClusterIssuer of cert-manager for Ingresses that name none. Default: no certificates.
      certificateIssuer: ""
      # -- Pods that may connect to Applications with `network`, by role: `gateway`, `prometheus`, `databaseOperator`,
      # `cacheOperator`, `queueOperator`. Each is a list such as `[{namespace: infra, podLabels: {app: traefik}}]`, or `none`. Highly
      # available caches always need `cacheOperator`. See docs/operate/site-settings.md.
      peers: {}
      # -- Image of the operator, with which migrations and jobs wait until NetworkPolicies admit them, or `none`. All namespaces
      # must be able to pull it. Default: `image`, or none if there are `imagePullSecrets`.
      waitImage: ""
      # -- ClusterImageCatalog with the images of PostgreSQL. Default: the images of CloudNativePG.
      imageCatalog: ""
      # -- Image of new caches: Valkey 9.0 or later. Existing caches keep theirs. Default: `docker.io/valkey/valkey:9.1`.
      cacheImage: ""
      # -- `OPERATOR_GROUP_ID` of the Redis operator. Without it, a cache with `highAvailability` gets no pods.
      redisOperatorGroup: ""
      # -- ObjectStore of the barman-cloud plugin, which must exist in each namespace with a database. Default: no backups.
      backupStore: ""
      # -- ServiceAccount with which new databases and restic reach the bucket, such as by an IAM role. It must exist in each namespace
      # with either. See docs/operate/clouds.md.
      backupServiceAccount: ""
      # -- Gives all pods of a volume one SELinux level, as Bottlerocket needs. Backups of an existing volume wait until its workload
      # has restarted. Not for OpenShift. See docs/operate/clouds.md.
      selinux: false
      # -- Secret with the key `password`, which must exist in each namespace with a volume. With it and `backupStore`, the tiers back
      # up volumes. Keep a copy outside the cluster. Default: no backups of volumes.
      volumeBackupSecret: ""
      # -- Image that backs up and restores volumes: restic 0.18 or later, with BusyBox. Default: `docker.io/restic/restic:0.18.1`.
      resticImage: ""
      # -- Storage class with ReadWriteMany, for volumes with `shared`. Default: `storageClass`.
      sharedStorageClass: ""
      # -- Storage class of databases and queues. Default: that of the cluster.
      storageClass: ""
      # -- Labels by which Prometheus selects ServiceMonitors and PrometheusRules, such as `release: prometheus`.
      monitoringLabels: {}
      # -- Blackbox exporter that checks routes from outside, such as `{address: "blackbox.monitoring.svc:9115", module: steward,
      # domains: [example.com]}`. Only names in these domains are probed. Default: no checks. See docs/operate/monitoring.md.
      prober: {}
  tend:
    # -- Enables the tend module: `App`, a sandbox with a budget and a reviewed way to production. It has a Deployment
    # and rights of its own, and admission policies. Cannot be combined with `watchNamespaces`. `kubectl get app` then means this
    # kind, not that of Argo CD. See docs/sandboxes/classes.md.
    enabled: false
    # -- Group whose members may create Apps. Default: administrators only.
    users: ""
    # -- Spec of an AppClass `sandbox`, such as `{caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}}`. Without `policies`, it
    # gets those of `perimeter`. Default: no AppClass.
    class: {}
    perimeter:
      # -- Namespaces that the pods of a sandbox may connect to, such as that of the data gateway. kube-dns is always open.
      gateways: []
      # -- Namespaces that may connect to the pods of a sandbox, such as that of the Gateway.
      edge: []
      # -- Namespaces of Prometheus and of the operators of databases, caches and queues. They may connect to the pods of a sandbox.
      operators: []
      # -- Address ranges of the API server, which the pods of databases need. With `cilium`, any entry opens the API server.
      apiServer: []
      dns:
        # -- Address ranges of further DNS servers, such as that of NodeLocal DNSCache. With `cilium`, also opens DNS on the pod's node.
        cidrs: []
        # -- Namespaces of further DNS servers, such as `openshift-dns`, on the ports 53 and 5353.
        namespaces: []
      # -- Further policies, each with `kind`, `name` and `spec`.
      extraPolicies: []
      # -- Makes CiliumNetworkPolicies instead of NetworkPolicies.
      cilium: false

# -- Namespaces to watch; they must exist. The operator then gets a Role in each of them, and no ClusterRole. Default: the
# whole cluster.
watchNamespaces: []

# -- Permits the release's own namespace in `watchNamespaces` and `server.namespace`. If that namespace is deleted, the
# operator is gone before it has cleaned up, and the deletion hangs.
allowOwnNamespace: false

# -- Suffix for the names of the leader election leases. Set it if another release in the same namespace runs the same module.
leaseSuffix: ""

# -- Where `helm install` looks for an operator that already runs the same module for the same namespaces: `cluster`, `none`, or
# `auto`, which needs no cluster-wide permissions if `watchNamespaces` is set. Upgrades are never refused. With `none`, their notes
# do not list the values that they drop.
overlapCheck: auto

crds:
  # -- At startup, the operator upgrades its installed custom resource definitions and creates those of enabled modules. It
  # never downgrades one. Has no effect with `watchNamespaces`.
  upgrade: true

rbac:
  # -- Adds rights to the roles of Kubernetes: reading the custom resources and their children, except Secrets, to `view`; writing
  # Applications, teams, rules, switches and sources to `edit` and `admin`; writing TerdutServers to `admin`. Has no effect with
  # `watchNamespaces`.
  aggregate: true

serviceAccount:
  # -- Creates a ServiceAccount for the operator.
  create: true
  # -- Name of the ServiceAccount. Default: the name of the release, or `default` if `create` is false.
  name: ""
  # -- Annotations of the ServiceAccount.
  annotations: {}

# -- More flags of the operator, such as `--resync=5m`, `--server-qps=50` or `--server-proxy=http://proxy:3128`; see
# docs/reference/flags.md. Flags that the chart sets are refused.
extraArgs: []

# -- More environment variables of the operator.
extraEnv: []

# -- More volumes of the pod.
extraVolumes: []

# -- More volume mounts of the container.
extraVolumeMounts: []

# -- More objects in the release, as maps or text. Both may contain templates.
extraObjects: []

# -- Resources of the container. No CPU limit: a throttled operator renews its lease too late.
resources:
  requests:
    cpu: 20m
    memory: 64Mi
  limits:
    memory: 256Mi

# -- More labels of the pod.
podLabels: {}

# -- Annotations of the pod.
podAnnotations: {}

# -- Security context of the pod. The default complies with the Pod Security Standard restricted. On OpenShift, set `runAsUser`
# and `runAsGroup` to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault

# -- Security context of the container.
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL

# -- Node selector of the pod.
nodeSelector: {}

# -- Tolerations of the pod. Unless they cover it, the pod leaves a node that is lost after 30 seconds.
tolerations: []

# -- Affinity of the pod.
affinity: {}

# -- Topology spread constraints of the pod. Default: different nodes, if possible. Default of their labelSelector: the operator's pods.
topologySpreadConstraints: []

# -- Priority class of the pod. Default: the cluster's.
priorityClassName: ""

podDisruptionBudget:
  # -- Creates a PodDisruptionBudget; useful with two or more replicas.
  enabled: false
  # -- Number or percentage of pods that may be unavailable.
  maxUnavailable: 1

networkPolicy:
  # -- Creates a NetworkPolicy that admits only `metricsFrom`. Check that probes of the kubelet still arrive.
  enabled: false
  # -- Peers that may read the metrics, as in `from` of a NetworkPolicy.
  metricsFrom: []
  # -- What the operator may connect to, as in `egress` of a NetworkPolicy. It needs the API server, DNS and every
  # terdut-server; module tend needs Gitea and OpenCost. Default: everything.
  egress: []

metrics:
  # -- Serves metrics on port 8080, and creates a Service for it.
  enabled: true
  serviceMonitor:
    # -- Creates a ServiceMonitor and alerts for the Prometheus operator.
    enabled: false
    # -- Labels of the ServiceMonitor and of the PrometheusRule with the alerts.
    labels: {}
    # -- Scrape interval. Default: that of Prometheus.
    interval: ""
    # -- TerdutServers, as `namespace/name`, that `TerdutServerDown` and `TerdutWatchdog` follow. Default: all, also those of teams.
    servers: []
  dashboards:
    # -- Creates a ConfigMap with a Grafana dashboard for each module.
    enabled: false
    # -- Labels of the ConfigMaps, by which the sidecar of Grafana finds them.
    labels:
      grafana_dashboard: "1"

# One TerdutServer in the same release. The keys have the names and meaning that they have in the terdut-server chart. Helm keeps
# the TerdutServer when the release is uninstalled.
server:
  # -- Creates a TerdutServer.
  enabled: false
  # -- Namespace of the TerdutServer. Required; it must exist, and must not be the release's own (see `allowOwnNamespace`).
  namespace: ""
  # -- Name of the TerdutServer, its Deployment and its Service: at most 50 characters, beginning with a letter.
  name: terdut
  image:
    # -- Repository of terdut-server's image. Default: the operator's.
    repository: ""
    # -- Tag of the image. Default: the operator's.
    tag: ""
    # -- Digest of the image.
    digest: ""
    # -- `Always`, `IfNotPresent` or `Never`. Default: Kubernetes decides.
    pullPolicy: ""
  # -- Replicas of terdut-server, which is not tested with more than one. Default: 1.
  replicas: null
  networking:
    # -- Host name under which people reach the server. Default: none, the server is reachable in the cluster only.
    hostname: ""
    # -- Port of the Service.
    servicePort: 8080
    # -- Listener that routes the host name to the server: one of `modules.terdut.defaultGateway`, such as `https`, or
    # `<namespace>/<gateway>`, or `<namespace>/<gateway>/<listener>`.
    listener: ""
  database:
    # -- URL of the PostgreSQL database, without password.
    dsn: ""
    passwordSecret:
      # -- Secret with the password, in `server.namespace`.
      name: ""
      # -- Key in the Secret. Default: `password`.
      key: ""
  sweeper:
    # -- An alert that was not repeated for so long is resolved. Default: the server's.
    staleAfter: ""
    # -- A resolved alert is archived after so long. Default: the server's.
    archiveAfter: ""
  deadman:
    # -- Labels of the alert that the server's own dead man's switch expects, such as `alertname=Watchdog`.
    matchers: ""
    # -- The switch opens an incident when the alert is missing for so long.
    timeout: ""
    # -- Severity of that incident.
    severity: ""
  notify:
    # -- Base URL of the ntfy server.
    ntfyURL: ""
    # -- Topic that is paged when nobody else can be reached.
    fallbackTopic: ""
    # -- Time between two pages for one open incident.
    repeatEvery: ""
    tokenSecret:
      # -- Secret with the access token for ntfy, in `server.namespace`.
      name: ""
      # -- Key in the Secret. Default: `token`.
      key: ""
  oidc:
    # -- Enables single sign-on.
    enabled: false
    # -- URL of the identity provider.
    issuer: ""
    # -- Client ID of the server.
    clientID: ""
    clientSecret:
      # -- Secret with the client secret, in `server.namespace`.
      name: ""
      # -- Key in the Secret. Default: `client-secret`.
      key: ""
    # -- Name on the sign-in button. Default: `SSO`.
    name: ""
    # -- Scopes to request. Default: `openid profile email`.
    scopes: ""
    # -- Groups that may sign in. Default: everybody.
    allowedGroups: []
    # -- Group whose members are administrators of the server.
    adminGroup: ""
    # -- Lifetime of a session. Default: 12h.
    sessionMaxAge: ""
  # -- Permits signing in with a password.
  passwordLogin: true
  # -- More fields of the TerdutServer's spec, such as `bootstrap` or `allowedTeams`. They take precedence over the values
  # above.
  spec: {}
