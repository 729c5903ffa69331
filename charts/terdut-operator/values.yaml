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
    # -- Default Gateway for TerdutServers, as `<namespace>/<gateway>`. Used when `gatewayListener` names only a listener.
    defaultGateway: ""
  steward:
    # -- Enables the steward module: `Application`, a service with its database, cache, queue and alerts. It gets its
    # own Deployment and permissions. Top-level values, such as `resources`, apply to every module. See docs/services/deploy.md.
    enabled: false
    # -- Sets of rules for Applications, by name. Each has a `namespaceSelector`, an `action` (`Warn`, the default, or `Deny`), and
    # some of `registries`, `domains`, `allowWildcards`, `gateways`, `ingressClasses`, `certificateIssuers`, `tiers`,
    # `priorityClasses`, `maxSize`, `maxStorage` and `maxManifest`. See docs/operate/rules.md. Default: no rules.
    rules: {}
    site:
      # -- Default Gateway for routes, as `<namespace>/<gateway>`.
      gateway: ""
      # -- Default listener on `gateway`, such as `https`. Default: all listeners.
      gatewayListener: ""
      # -- Default IngressClass for new routes. Used when the route names no Gateway and `gateway` is empty.
      # See docs/operate/site-settings.md.
      ingressClass: ""
      # -- Annotations to add to Ingresses. If `ingressClass` is set, only that class gets them, including existing Ingresses.
      # If you remove `ingressClass`, later changes do not reach the Ingresses that existed then.
      # See docs/operate/clouds.md.
      ingressAnnotations: {}
      # -- Exact annotation keys that teams may set in `route.annotations`. See docs/operate/site-settings.md. Default: none.
      routeAnnotationKeys: []
      # -- cert-manager ClusterIssuer for Ingresses, unless the route names its own. Default: no certificates.
      certificateIssuer: ""
      # -- Pods that may connect to Applications with `network`, by role: `gateway`, `prometheus`, `databaseOperator`,
      # `cacheOperator`, `queueOperator`. Each is a list such as `[{namespace: infra, podLabels: {app: traefik}}]`, or `none`. Highly
      # available caches always need `cacheOperator`. See docs/operate/site-settings.md.
      peers: {}
      # -- The operator's image, or `none`. Migrations and jobs run it first, to wait until NetworkPolicies admit them. All
      # namespaces must be able to pull it. Default: `image`, or none if there are `imagePullSecrets`.
      waitImage: ""
      # -- ClusterImageCatalog of PostgreSQL images. Default: CloudNativePG's images.
      imageCatalog: ""
      # -- Image of new caches: Valkey 9.0 or later. Existing caches keep theirs. Default: `docker.io/valkey/valkey:9.1`.
      cacheImage: ""
      # -- `OPERATOR_GROUP_ID` of the Redis operator. Without it, a cache with `highAvailability` does not start.
      redisOperatorGroup: ""
      # -- Barman Cloud ObjectStore for backups. Each namespace with a database needs it. Default: no backups.
      backupStore: ""
      # -- ServiceAccount that new databases and volume backups use to access the bucket, for example through an IAM role. Each of
      # their namespaces needs it. See docs/operate/clouds.md.
      backupServiceAccount: ""
      # -- Runs all pods that share a volume at the same SELinux level, which Bottlerocket requires. Backups of an existing volume
      # wait until its workload restarts. Not for OpenShift. See docs/operate/clouds.md.
      selinux: false
      # -- Secret with the password for volume backups (key `password`). Each namespace with a volume needs it, and `backupStore`
      # must be set too. Keep a copy outside the cluster. Default: no volume backups.
      volumeBackupSecret: ""
      # -- Image that backs up and restores volumes: restic 0.18 or later, with BusyBox. Default: `docker.io/restic/restic:0.18.1`.
      resticImage: ""
      # -- Storage class with ReadWriteMany, for volumes with `shared`. Default: `storageClass`.
      sharedStorageClass: ""
      # -- Storage class for databases, queues and volumes. Default: the cluster's default class.
      storageClass: ""
      # -- `nodeSelector` and `tolerations` for new databases, caches and queues outside of sandboxes. Existing ones keep theirs.
      # See docs/operate/availability.md. Default: any node without taints.
      dataNodes: {}
      # -- Labels that Prometheus uses to select ServiceMonitors and PrometheusRules, such as `release: prometheus`.
      monitoringLabels: {}
      # -- Blackbox exporter that checks routes from outside, such as `{address: "blackbox.monitoring.svc:9115", module: steward,
      # domains: [example.com]}`. Only hostnames in these domains are probed. Default: no checks. See docs/operate/monitoring.md.
      prober: {}
  tend:
    # -- Enables the tend module: `App`, a sandbox with a budget and a reviewed way to production. It gets its own
    # Deployment, permissions and admission policies. Cannot be combined with `watchNamespaces`. `kubectl get app` then lists
    # Apps instead of Argo CD's Applications. See docs/sandboxes/classes.md.
    enabled: false
    # -- Group whose members may create Apps. Default: administrators only.
    users: ""
    # -- Spec of an AppClass `sandbox`, such as `{caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}, domain:
    # __APP__.sandbox.example.com}`. Unless it has `policies`, they are generated from `perimeter`. Default: no AppClass.
    class: {}
    perimeter:
      # -- Namespaces that sandbox pods may connect to, such as the data gateway's. kube-dns is always allowed.
      gateways: []
      # -- Namespaces that may connect to sandbox pods. Routes need the Gateway's namespace here.
      edge: []
      # -- Namespaces where Prometheus and the database, cache and queue operators run. They may connect to sandbox pods.
      operators: []
      # -- CIDRs of the API server. Databases do not start without access to it. With `cilium`, any entry grants that access.
      apiServer: []
      dns:
        # -- CIDRs of additional DNS servers, such as NodeLocal DNSCache. With `cilium`, this also allows DNS on the pod's node.
        cidrs: []
        # -- Namespaces of additional DNS servers, such as `openshift-dns`. Allows ports 53 and 5353.
        namespaces: []
      # -- Additional policies, each with `kind`, `name` and `spec`.
      extraPolicies: []
      # -- Creates CiliumNetworkPolicies instead of NetworkPolicies.
      cilium: false

# -- Namespaces to watch; they must exist. The operator then gets a Role in each of them, and no ClusterRole. Default: the
# whole cluster.
watchNamespaces: []

# -- Allows the release's own namespace in `watchNamespaces` and `server.namespace`. Deleting that namespace then hangs,
# because the operator is removed before it can clean up.
allowOwnNamespace: false

# -- Suffix for the names of the leader election leases. Set it if another release in the same namespace runs the same module.
leaseSuffix: ""

# -- Where `helm install` looks for an operator that already runs the same module for the same namespaces: `cluster`, `none`, or
# `auto`, which needs no cluster-wide permissions if `watchNamespaces` is set. Upgrades are never refused. With `none`, an upgrade's
# notes do not list the values that it drops.
overlapCheck: auto

crds:
  # -- At startup, the operator upgrades its installed CRDs and creates missing CRDs for the enabled modules. It
  # never downgrades a CRD. Has no effect with `watchNamespaces`.
  upgrade: true

rbac:
  # -- Extends the built-in roles. `view` can read the custom resources and their children, except Secrets. `edit` and `admin` can
  # write Applications, teams, rules, switches and sources. `admin` can also write TerdutServers. Has no effect with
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

# -- Tolerations of the pod. The pod is evicted from a lost node after 30 seconds, unless you set a toleration for that here.
tolerations: []

# -- Affinity of the pod.
affinity: {}

# -- Topology spread constraints of the pod. A constraint without a labelSelector selects the operator's pods.
# Default: different nodes, if possible.
topologySpreadConstraints: []

# -- Priority class of the pod. Default: the cluster's.
priorityClassName: ""

podDisruptionBudget:
  # -- Creates a PodDisruptionBudget; useful with two or more replicas.
  enabled: false
  # -- Number or percentage of pods that may be unavailable.
  maxUnavailable: 1

networkPolicy:
  # -- Creates a NetworkPolicy that admits only `metricsFrom`. Check that kubelet probes still get through.
  enabled: false
  # -- Peers that may read the metrics, as in `from` of a NetworkPolicy.
  metricsFrom: []
  # -- What the operator may connect to, as in `egress` of a NetworkPolicy. It needs the API server, DNS and every
  # terdut-server; the tend module also needs the Git server and OpenCost. Default: everything.
  egress: []

metrics:
  # -- Serves metrics on port 8080, and creates a Service for it.
  enabled: true
  serviceMonitor:
    # -- Creates a ServiceMonitor and alerts for the Prometheus operator.
    enabled: false
    # -- Labels of the ServiceMonitor and of the PrometheusRule with the alerts.
    labels: {}
    # -- Scrape interval. Default: Prometheus's global interval.
    interval: ""
    # -- TerdutServers that `TerdutServerDown` and `TerdutWatchdog` monitor, as `namespace/name`. Default: all, including teams' own.
    servers: []
  dashboards:
    # -- Creates a ConfigMap with a Grafana dashboard for each module.
    enabled: false
    # -- Labels that Grafana's sidecar uses to find the ConfigMaps.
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
    # -- Repository of terdut-server's image. Default: chosen by the operator.
    repository: ""
    # -- Tag of the image. Default: chosen by the operator.
    tag: ""
    # -- Digest of the image.
    digest: ""
    # -- `Always`, `IfNotPresent` or `Never`. Default: Kubernetes decides.
    pullPolicy: ""
  # -- Replicas of terdut-server. More than one is untested. Default: 1.
  replicas: null
  networking:
    # -- Public hostname of the server. Default: none, so the server is reachable only inside the cluster.
    hostname: ""
    # -- Port of the Service.
    servicePort: 8080
    # -- Gateway listener for the hostname: `<namespace>/<gateway>`, `<namespace>/<gateway>/<listener>`, or just a listener name
    # on `modules.terdut.defaultGateway`, such as `https`.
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
    # -- Time after which an alert that is no longer sent is resolved. Default: the server's.
    staleAfter: ""
    # -- Time after which a resolved alert is archived. Default: the server's.
    archiveAfter: ""
  deadman:
    # -- Labels of the alert that the server's own dead man's switch expects, such as `alertname=Watchdog`.
    matchers: ""
    # -- How long the alert may be missing before the switch opens an incident.
    timeout: ""
    # -- Severity of that incident.
    severity: ""
  notify:
    # -- Base URL of the ntfy server.
    ntfyURL: ""
    # -- Topic that is paged when nobody else can be reached.
    fallbackTopic: ""
    # -- How often an open incident pages again.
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
