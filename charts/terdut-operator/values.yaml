# Default values for the terdut-operator chart. A comment that begins with "# --" documents the value below it. The
# table in README.md is generated from these comments. Some `enabled` values are null or commented out, so that an
# upgrade can tell an explicit `false` from a value that was dropped.

# -- Number of operator pods for each module. One pod is the leader, and the others are on standby. Use 2 on a cluster
# with several nodes.
replicas: 1

image:
  # -- Repository of the operator's image.
  repository: git.ryuvia.com/niklas/terdut-operator
  # -- Tag of the operator's image. Default: the chart's appVersion.
  tag: ""
  # -- Digest of the operator's image, written as `sha256:` followed by 64 hexadecimal digits. It takes precedence over
  # the tag.
  digest: ""
  # -- Pull policy for the operator's image: `Always`, `IfNotPresent` or `Never`. Default: the Kubernetes default for
  # the tag.
  pullPolicy: ""

# -- Secrets for pulling the operator's image, each written as `{name: ...}`. They must be in the namespace of the Helm
# release.
imagePullSecrets: []

# -- Replaces the chart's name in object names and in the `app.kubernetes.io/name` label.
nameOverride: ""

# -- Replaces the base name of the chart's objects, which is normally derived from the names of the Helm release and the
# chart. Some objects add a suffix to it, such as `-steward` or `-metrics`.
fullnameOverride: ""

modules:
  terdut:
    # -- Enables the terdut module, which manages on-call servers (`TerdutServer`) and their teams, escalation rules,
    # dead man's switches and alert sources.
    enabled: true
    # -- Default Gateway for TerdutServers, as `<namespace>/<gateway>`. It is used when a TerdutServer's
    # `gatewayListener` contains only the name of a listener.
    defaultGateway: ""
  steward:
    # -- Enables the steward module, which manages the `Application` kind: a service with its database, cache, queue and
    # alerts. The module runs in its own Deployment with its own permissions. Top-level values, such as `resources`,
    # apply to every module. See docs/services/deploy.md.
    # To turn the module off again, write `false`.
    # enabled: false
    # -- Admission rules for Applications, as a map of named rule sets. Each set has a `namespaceSelector` and an
    # `action`, which must be `Warn` or `Deny`. A set also contains one or more rules: `registries`, `domains`
    # (optionally with `allowWildcards`), `gateways`, `ingressClasses`, `certificateIssuers`, `tiers`,
    # `priorityClasses`, `maxSize`, `maxStorage` and `maxManifest`. Default: no rules. See docs/operate/rules.md.
    rules: {}
    site:
      # -- Default Gateway for the routes of Applications, as `<namespace>/<gateway>`.
      gateway: ""
      # -- Listener of the default Gateway that routes attach to unless they specify one, such as `https`. Default: all
      # listeners.
      gatewayListener: ""
      # -- Default IngressClass for new routes. It is used only if the route does not specify a Gateway and `gateway` is
      # empty. See docs/operate/site-settings.md.
      ingressClass: ""
      # -- Annotations to add to the Ingresses of Applications, including existing Ingresses. If `ingressClass` is set,
      # they are added only to Ingresses of that class. If you later remove `ingressClass`, the Ingresses that exist at
      # that time keep their annotations and no longer follow changes to this value. See docs/operate/clouds.md.
      ingressAnnotations: {}
      # -- Annotation keys that teams may set in an Application's `route.annotations`. Keys must match exactly.
      # Default: no keys are allowed. See docs/operate/site-settings.md.
      routeAnnotationKeys: []
      # -- cert-manager ClusterIssuer that issues the certificates for Ingresses, unless a route specifies its own
      # issuer. Default: no certificates are requested.
      certificateIssuer: ""
      # -- Infrastructure pods that may connect to Applications that are isolated with `spec.network`. The keys are the
      # roles `gateway`, `prometheus`, `databaseOperator`, `cacheOperator` and `queueOperator`. Each value is either
      # `none` or a list such as `[{namespace: infra, podLabels: {app: traefik}}]`. Highly available caches require
      # `cacheOperator` even if their Application is not isolated. See docs/operate/site-settings.md.
      peers: {}
      # -- Image of the init container that delays migrations and jobs until NetworkPolicies allow their connections.
      # Set it to the operator's image, or to `none` to disable the wait. Every namespace must be able to pull it.
      # Default: the image in `image`, or `none` if `imagePullSecrets` is set.
      waitImage: ""
      # -- Name of the ClusterImageCatalog that provides the PostgreSQL images. Default: CloudNativePG's images.
      imageCatalog: ""
      # -- Image for new caches, which must be Valkey 9.0 or later. Existing caches keep their current image.
      # Default: `docker.io/valkey/valkey:9.1`.
      cacheImage: ""
      # -- Value of the Redis operator's `OPERATOR_GROUP_ID` environment variable. A cache with `highAvailability` does
      # not start unless this is set.
      redisOperatorGroup: ""
      # -- Name of the Barman Cloud ObjectStore for backups. An ObjectStore with this name must exist in every namespace
      # that has a database. Default: no new backups are set up.
      backupStore: ""
      # -- Name of the ServiceAccount that new databases and volume backups use to access the backup bucket, for example
      # through an IAM role. It must exist in every namespace where they run. See docs/operate/clouds.md.
      backupServiceAccount: ""
      # -- Runs all pods that share a volume at the same SELinux level, which Bottlerocket requires. After you enable
      # it, backups of an existing volume wait until the volume's workload restarts. Do not enable it on OpenShift.
      # See docs/operate/clouds.md.
      selinux: false
      # -- Name of the Secret that contains the password for backups of volumes and generated keys, under the key
      # `password`. The Secret must exist in every namespace that has either, and `backupStore` must also be set. Keep a
      # copy of the password outside the cluster. Required with `backupStore`; `none` turns these backups off.
      volumeBackupSecret: ""
      # -- Image of the Jobs that back up and restore volumes. It must contain restic 0.18 or later and BusyBox.
      # Default: `docker.io/restic/restic:0.18.1`.
      resticImage: ""
      # -- Storage class for volumes that set `shared`. It must support ReadWriteMany. Default: the value of
      # `storageClass`.
      sharedStorageClass: ""
      # -- Storage class for new and restored databases. Existing databases keep their class. Default: the value of
      # `storageClass`.
      databaseStorageClass: ""
      # -- Storage class for databases, queues and volumes. Default: the cluster's default class.
      storageClass: ""
      # -- CSI driver that mounts the `secretProviderClass` of an Application, such as `secrets-store-gke.csi.k8s.io`
      # for GKE's add-on. Changing it restarts the pods that have such a mount. Default: `secrets-store.csi.k8s.io`.
      secretStoreDriver: ""
      # -- `nodeSelector` and `tolerations` for new databases, caches and queues. They do not apply in sandboxes, and
      # existing databases, caches and queues keep their current placement. Default: any node without taints.
      # See docs/operate/availability.md.
      dataNodes: {}
      # -- Labels to add to the ServiceMonitors and PrometheusRules of Applications so that Prometheus selects them,
      # such as `release: prometheus`.
      monitoringLabels: {}
      # -- Blackbox exporter that probes the routes of Applications from outside, such as
      # `{address: "blackbox.monitoring.svc:9115", module: steward, domains: [example.com]}`. Only hostnames in the
      # listed domains are probed. Default: routes are not probed. See docs/operate/monitoring.md.
      prober: {}
  tend:
    # -- Enables the tend module, which manages the `App` kind: a sandbox with a budget and a reviewed path to
    # production. The module runs in its own Deployment with its own permissions and admission policies. It cannot be
    # combined with `watchNamespaces`. Once the module is installed, `kubectl get app` lists Apps instead of Argo CD's
    # Applications. See docs/sandboxes/classes.md.
    # To turn the module off again, write `false`.
    # enabled: false
    # -- Group whose members may create Apps. Default: only administrators may create them.
    users: ""
    # -- Creates an AppClass named `sandbox` with this spec, such as
    # `{caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}, domain: __APP__.sandbox.example.com}`. If the spec does
    # not contain `policies`, the chart generates the network policies from `perimeter`. Default: no AppClass is
    # created.
    class: {}
    # The chart generates the network policies of the `sandbox` AppClass from these values. They have no effect if
    # `class` is empty or lists its own `policies`.
    perimeter:
      # -- Namespaces that sandbox pods may connect to, such as the namespace of a data gateway. Connections to kube-dns
      # are always allowed.
      gateways: []
      # -- Namespaces whose pods may connect to sandbox pods. Include the Gateway's namespace so that routes can reach
      # the sandboxes.
      edge: []
      # -- Namespaces where Prometheus and the database, cache and queue operators run. Pods in these namespaces may
      # connect to sandbox pods.
      operators: []
      # -- CIDRs of the Kubernetes API server. Database pods in sandboxes cannot start unless they can reach the API
      # server. If `cilium` is true, any non-empty list allows that access, and the addresses are ignored.
      apiServer: []
      dns:
        # -- CIDRs of additional DNS servers that sandbox pods may query, such as NodeLocal DNSCache. If `cilium` is
        # true, a non-empty list also allows DNS queries to the pod's own node.
        cidrs: []
        # -- Namespaces of additional DNS servers that sandbox pods may query, such as `openshift-dns`. Ports 53 and
        # 5353 are allowed.
        namespaces: []
      # -- Additional network policies to create in each sandbox. Each entry has a `kind`, a `name` and a `spec`.
      extraPolicies: []
      # -- Generates the sandbox policies as CiliumNetworkPolicies instead of NetworkPolicies.
      cilium: false

# -- Restricts the operator to these namespaces, which must already exist. The chart then grants the operator a Role in
# each of them instead of a ClusterRole. Default: the operator watches the whole cluster.
watchNamespaces: []

# -- Allows `watchNamespaces` and `server.namespace` to contain the namespace of the Helm release. If that namespace is
# later deleted, the deletion hangs, because the operator is removed before it can remove its finalizers.
allowOwnNamespace: false

# -- Suffix for the names of the leader election leases. Set it if another Helm release in the same namespace runs the
# same module.
leaseSuffix: ""

# -- `helm install` fails if another operator already runs the same module for one of the same namespaces. This value
# selects where it searches. `cluster` searches all namespaces. `auto` does the same, unless `watchNamespaces` is set:
# it then searches only the release's namespace and the watched namespaces, which does not require cluster-wide
# permissions. `none` disables the check, and also the check for dropped values. The search for other operators never
# blocks an upgrade.
overlapCheck: auto

# -- `helm upgrade` fails if it would drop a value of a module or of a safeguard. To drop such a value on purpose, list
# its path here, or the beginning of its path, such as `modules.steward.rules.teams`. See docs/operate/install.md.
allowDropped: []

crds:
  # -- Lets the operator upgrade its installed CRDs at startup, and create any missing CRDs for the enabled modules. The
  # operator never downgrades a CRD. Has no effect if `watchNamespaces` is set.
  upgrade: true

rbac:
  # -- Adds permissions for the terdut and steward modules to the built-in `view`, `edit` and `admin` roles. `view` can
  # read the custom resources and the objects that the operator creates for them, except Secrets. `edit` and `admin` can
  # write Applications, teams, escalation rules, dead man's switches and alert sources. `admin` can also write
  # TerdutServers. Has no effect if `watchNamespaces` is set.
  aggregate: true

serviceAccount:
  # -- Creates a ServiceAccount for each enabled module of the operator.
  create: true
  # -- Name of the operator's ServiceAccount. If `create` is true, the steward and tend modules append `-steward` and
  # `-tend` to it. Default: the base name of the chart's objects (see `fullnameOverride`), or `default` if `create` is
  # false.
  name: ""
  # -- Annotations to add to the ServiceAccounts that the chart creates.
  annotations: {}

# -- Additional flags for the operator, such as `--resync=5m`, `--server-qps=50` or `--server-proxy=http://proxy:3128`.
# The chart rejects the flags that it controls: `--leader-elect`, `--lease-suffix`, `--modules`, `--default-gateway`,
# `--watch-namespaces`, `--crds-upgrade`, `--metrics-bind-address` and `--health-probe-bind-address`.
# See docs/reference/flags.md.
extraArgs: []

# -- Additional environment variables for the operator's container.
extraEnv: []

# -- Additional volumes for the operator's pod.
extraVolumes: []

# -- Additional volume mounts for the operator's container.
extraVolumeMounts: []

# -- Additional objects to install with the Helm release. Each entry is a map or a YAML string, and may contain Helm
# template expressions.
extraObjects: []

# -- Resource requests and limits of the operator's container. There is no CPU limit by default, because a throttled
# operator can fail to renew its leader election lease in time.
resources:
  requests:
    cpu: 20m
    memory: 64Mi
  limits:
    memory: 256Mi

# -- Additional labels for the operator's pod.
podLabels: {}

# -- Additional annotations for the operator's pod.
podAnnotations: {}

# -- Security context of the operator's pod. The default complies with the `restricted` Pod Security Standard. On
# OpenShift, set `runAsUser` and `runAsGroup` to null in a file that you pass with `-f`. Helm 4.2 ignores these nulls in
# the values.yaml of a parent chart.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault

# -- Security context of the operator's container.
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL

# -- Node selector of the operator's pod.
nodeSelector: {}

# -- Tolerations of the operator's pod. The chart adds tolerations that evict the pod 30 seconds after its node becomes
# not ready or unreachable. To change that, add your own tolerations for the `node.kubernetes.io/not-ready` and
# `node.kubernetes.io/unreachable` taints.
tolerations: []

# -- Affinity of the operator's pod.
affinity: {}

# -- Topology spread constraints of the operator's pod. If a constraint has no `labelSelector`, the chart adds one that
# selects the operator's pods. Default: the pods run on different nodes if possible.
topologySpreadConstraints: []

# -- Priority class of the operator's pod. Default: the cluster's default priority.
priorityClassName: ""

podDisruptionBudget:
  # -- Creates a PodDisruptionBudget for the operator. It is useful with two or more replicas.
  # Default: off. To turn it off later, write `false`.
  enabled: null
  # -- Number or percentage of operator pods that may be unavailable.
  maxUnavailable: 1

networkPolicy:
  # -- Creates a NetworkPolicy that blocks all incoming traffic to the operator, except metrics requests from the peers
  # in `metricsFrom`. After you enable it, check that the kubelet's probes still reach the pod.
  # Default: off. To turn it off later, write `false`.
  enabled: null
  # -- Peers that may scrape the operator's metrics, in the format of a NetworkPolicy's `from` field.
  metricsFrom: []
  # -- Destinations that the operator may connect to, in the format of a NetworkPolicy's `egress` field. The operator
  # must be able to reach the API server, DNS and every terdut-server. The tend module must also reach the Git server
  # and OpenCost. Default: outgoing traffic is not restricted.
  egress: []

metrics:
  # -- Serves the operator's metrics on port 8080, and creates a Service for that port.
  enabled: true
  serviceMonitor:
    # -- Creates a ServiceMonitor for the operator's metrics, and a PrometheusRule with alerts. Requires the Prometheus
    # operator and `metrics.enabled`.
    # Default: off. To turn it off later, write `false`.
    enabled: null
    # -- Labels to add to the ServiceMonitor and the PrometheusRule.
    labels: {}
    # -- Scrape interval. Default: Prometheus's global interval.
    interval: ""
    # -- TerdutServers that the `TerdutServerDown` and `TerdutWatchdog` alerts monitor, each as `namespace/name`.
    # Default: all TerdutServers, including those that teams run themselves.
    servers: []
  dashboards:
    # -- Creates a ConfigMap with a Grafana dashboard for each enabled module. Requires `metrics.enabled`.
    enabled: false
    # -- Labels that Grafana's sidecar uses to find the dashboard ConfigMaps.
    labels:
      grafana_dashboard: "1"

# Optionally installs one TerdutServer as part of this Helm release. The keys have the same names and meanings as in the
# terdut-server chart. Helm keeps the TerdutServer when the release is uninstalled.
server:
  # -- Creates a TerdutServer as part of the Helm release.
  enabled: false
  # -- Namespace of the TerdutServer. Required if `server.enabled` is true. The namespace must exist, and must differ
  # from the namespace of the Helm release unless `allowOwnNamespace` is true.
  namespace: ""
  # -- Name of the TerdutServer, its Deployment and its Service. It must begin with a letter and have at most 50
  # characters.
  name: terdut
  image:
    # -- Repository of the terdut-server image. Default: chosen by the operator.
    repository: ""
    # -- Tag of the terdut-server image. Default: chosen by the operator.
    tag: ""
    # -- Digest of the terdut-server image. It takes precedence over the tag.
    digest: ""
    # -- Pull policy for the terdut-server image: `Always`, `IfNotPresent` or `Never`. Default: the Kubernetes default
    # for the tag.
    pullPolicy: ""
  # -- Number of terdut-server pods. Running more than one is untested. Default: 1.
  replicas: null
  networking:
    # -- Public hostname of the server. Default: none, so the server is reachable only inside the cluster.
    hostname: ""
    # -- Port of the server's Service and container.
    servicePort: 8080
    # -- Gateway listener that routes the hostname to the server, as `<namespace>/<gateway>` or
    # `<namespace>/<gateway>/<listener>`. A plain listener name, such as `https`, refers to the Gateway in
    # `modules.terdut.defaultGateway`.
    listener: ""
  database:
    # -- Connection URL of the PostgreSQL database. It must not contain the password.
    dsn: ""
    passwordSecret:
      # -- Name of the Secret in `server.namespace` that contains the database password.
      name: ""
      # -- Key of the database password in the Secret. Default: `password`.
      key: ""
  sweeper:
    # -- How long the server waits before it resolves an alert that is no longer being sent. Default: chosen by
    # terdut-server.
    staleAfter: ""
    # -- How long the server waits before it archives a resolved alert. Default: chosen by terdut-server.
    archiveAfter: ""
  deadman:
    # -- Labels of the heartbeat alert that the server's own dead man's switch expects, such as `alertname=Watchdog`.
    matchers: ""
    # -- How long the heartbeat alert may be missing before the dead man's switch opens an incident.
    timeout: ""
    # -- Severity of the incident that the dead man's switch opens.
    severity: ""
  notify:
    # -- Base URL of the ntfy server that delivers pages.
    ntfyURL: ""
    # -- ntfy topic that is paged when nobody else can be reached.
    fallbackTopic: ""
    # -- Interval at which the server repeats the page for an open incident.
    repeatEvery: ""
    tokenSecret:
      # -- Name of the Secret in `server.namespace` that contains the ntfy access token.
      name: ""
      # -- Key of the access token in the Secret. Default: `token`.
      key: ""
  oidc:
    # -- Enables single sign-on with OpenID Connect.
    enabled: false
    # -- URL of the identity provider.
    issuer: ""
    # -- Client ID under which the server is registered with the identity provider.
    clientID: ""
    clientSecret:
      # -- Name of the Secret in `server.namespace` that contains the client secret.
      name: ""
      # -- Key of the client secret in the Secret. Default: `client-secret`.
      key: ""
    # -- Name shown on the sign-in button. Default: `SSO`.
    name: ""
    # -- Scopes to request, separated by spaces. Default: `openid profile email`.
    scopes: ""
    # -- Groups whose members may sign in. Default: all users of the identity provider.
    allowedGroups: []
    # -- Group whose members are administrators of the server.
    adminGroup: ""
    # -- Lifetime of a sign-in session. Default: `12h`.
    sessionMaxAge: ""
  # -- Allows users to sign in with a password.
  passwordLogin: true
  # -- Additional fields for the TerdutServer's spec, such as `bootstrap` or `allowedTeams`. They take precedence over
  # the other `server` values.
  spec: {}
