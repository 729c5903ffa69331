# Ordinary mistakes, each with the answer of kubectl terdut render. go test -run TestMistakes -update writes the answers.

# The probe of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, readinessProbe: {httpGet: {path: /healthz}}}
#> a.yaml: Application default/a
#>   spec.workload.readinessProbe: unknown field: did you mean healthCheck? spec.workload also accepts apiToken, args, command, drainSeconds, env, envFrom, files, fsGroup, generate, image, imagePullSecrets, injectCredentials, mounts, nodeSelector, podAnnotations, podLabels, ports, preStop, priorityClassName, readOnlyRootFilesystem, replicas, resources, runAsGroup, runAsUser, scratch, secretFiles, securityProfile, serviceAccountAnnotations, sidecars, strategy, terminationGracePeriodSeconds, tolerations
#> error: the manifest has 1 mistake
---
# The replicas of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  replicas: 3
  workload: {image: shop}
#> a.yaml: Application default/a
#>   spec.replicas: unknown field: did you mean spec.workload.replicas? spec accepts cache, database, jobs, migration, network, observability, onCall, owner, queue, rollout, route, scaling, suspended, team, tier, volume, workers, workload
#> error: the manifest has 1 mistake
---
# A size for the volume.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  volume: {paths: {data: /data}, size: 5Gi}
#> a.yaml: Application default/a
#>   spec.volume.size: unknown field: did you mean storage? spec.volume also accepts backup, deletionPolicy, paths, restore, shared
#>   spec.volume.storage: is required: add text such as 20Gi (storage is the size of the volume)
#> error: the manifest has 2 mistakes
---
# Variables as a map.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, env: {LOG_LEVEL: debug, REGION: eu}}
#> a.yaml: Application default/a
#>   spec.workload.env: must be a list such as [{name: ..., value: ...}]; each entry accepts the fields name, value, valueFrom
#> error: the manifest has 1 mistake
---
# A block as a switch.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  database: true
#> a.yaml: Application default/a
#>   spec.database: must be a block: write {} for the defaults, or set any of the fields additionalDatabases, antiAffinity, backup, deletionPolicy, extensions, highAvailability, importFrom, locale, maxConnections, name, restore, secretRef, size, storage, type, user, version
#> error: the manifest has 1 mistake
---
# A URL as a hostname.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, ports: [{name: http, containerPort: 8080}]}
  route: {hostnames: ["https://shop.example.com"]}
#> a.yaml: Application default/a
#>   spec.route.hostnames[0]: must be text such as shop.example.com, without "://"
#> error: the manifest has 1 mistake
---
# A Compose file.
services:
  web: {image: shop}
#> error: "a.yaml": this is a Compose file, not a Kubernetes manifest. To convert it into an Application, see docs/services/deploy.md#from-a-compose-file
---
# A Deployment.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
#> error: the manifest contains no terdut-operator resources: turn Deployment shop into an Application with kubectl terdut convert, and see docs/services/adopt.md if it is already running
---
# steward: a port as a number.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, ports: [8080]}
#> a.yaml: Application default/a
#>   spec.workload.ports[0]: must be a block such as {containerPort: 8080, name: http}; it accepts the fields appProtocol, containerPort, name, protocol, servicePort
#> error: the manifest has 1 mistake
---
# steward: a command line as text.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, command: bundle exec puma}
#> a.yaml: Application default/a
#>   spec.workload.command: must be a list such as [bundle, exec, puma]
#> error: the manifest has 1 mistake
---
# steward: a block that is indented too far.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: shop
    database: {}
#> a.yaml: Application default/a
#>   spec.workload.database: unknown field: did you mean spec.database? spec.workload accepts apiToken, args, command, drainSeconds, env, envFrom, files, fsGroup, generate, healthCheck, image, imagePullSecrets, injectCredentials, mounts, nodeSelector, podAnnotations, podLabels, ports, preStop, priorityClassName, readOnlyRootFilesystem, replicas, resources, runAsGroup, runAsUser, scratch, secretFiles, securityProfile, serviceAccountAnnotations, sidecars, strategy, terminationGracePeriodSeconds, tolerations
#> error: the manifest has 1 mistake
---
# steward: a tier that does not exist, and a choice in lower case.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  tier: production
  workload: {image: shop, strategy: recreate}
#> a.yaml: Application default/a
#>   spec.tier: must be one of critical, standard, development
#>   spec.workload.strategy: did you mean Recreate? It must be one of RollingUpdate, Recreate
#> error: the manifest has 2 mistakes
---
# steward: a number in quotes, and one without.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, replicas: "2", env: [{name: PORT, value: 8080}]}
#> a.yaml: Application default/a
#>   spec.workload.env[0].value: must be text: put the value in quotes
#>   spec.workload.replicas: must be a whole number, from 0 up to 1000, without quotes
#> error: the manifest has 2 mistakes
---
# steward: a worker with the name of a class.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  workers: [{name: MailWorker, args: [mail]}]
#> a.yaml: Application default/a
#>   spec.workers[0].name: must be text such as mail, without capital letters
#> error: the manifest has 1 mistake
---
# steward: workers by name.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  workers: {mail: {args: [mail]}}
#> a.yaml: Application default/a
#>   spec.workers: must be a list such as [{name: mail}]; each entry accepts the fields args, command, env, healthCheck, image, name, nodeSelector, path, podAnnotations, podLabels, ports, preStop, priorityClassName, readOnlyRootFilesystem, replicas, resources, runAsGroup, runAsUser, scaling, sidecars, terminationGracePeriodSeconds, tolerations
#> error: the manifest has 1 mistake
---
# steward: seconds without a unit, and a path without a slash.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, ports: [{name: http, containerPort: 8080}]}
  route: {hostnames: [shop.example.com], timeout: 30, path: api}
#> a.yaml: Application default/a
#>   spec.route.path: must be text such as /api
#>   spec.route.timeout: must be text such as 10m
#> error: the manifest has 2 mistakes
---
# steward: units of another program.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, resources: {limits: {cpu: 2 cores, memory: 512MB}}}
#> a.yaml: Application default/a
#>   spec.workload.resources.limits.cpu: must be a quantity such as 500m or 2, without spaces
#>   spec.workload.resources.limits.memory: must be a quantity such as 512Mi or 2G, without "B"
#> error: the manifest has 2 mistakes
---
# steward: one name twice, and a port out of range.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, ports: [{name: http, containerPort: 80}, {name: http, containerPort: 80800}]}
#> a.yaml: Application default/a
#>   spec.workload.ports[1]: an earlier entry has the same name: change or remove one of the two entries
#>   spec.workload.ports[1].containerPort: must be a whole number such as 8080, from 1 up to 65535
#> error: the manifest has 2 mistakes
---
# steward: a port under a shorter name, and backups as a switch.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, port: 8080}
  database: {backup: false}
#> a.yaml: Application default/a
#>   spec.database.backup: must be a block: write {enabled: false}
#>   spec.workload.port: unknown field: did you mean ports or spec.workload.healthCheck.port? spec.workload also accepts apiToken, args, command, drainSeconds, env, envFrom, files, fsGroup, generate, healthCheck, image, imagePullSecrets, injectCredentials, mounts, nodeSelector, podAnnotations, podLabels, preStop, priorityClassName, readOnlyRootFilesystem, replicas, resources, runAsGroup, runAsUser, scratch, secretFiles, securityProfile, serviceAccountAnnotations, sidecars, strategy, terminationGracePeriodSeconds, tolerations
#> error: the manifest has 2 mistakes
---
# steward: a block that is turned off.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  cache: false
#> a.yaml: Application default/a
#>   spec.cache: must be a block: remove the line, or set any of the fields deletionPolicy, evictionPolicy, highAvailability, secretRef, size, storage, type
#> error: the manifest has 1 mistake
---
# steward: the switches of Helm and Flux, whose near names here stop backups or pods.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  suspend: true
  database: {enabled: false}
  volume: {storage: 1Gi, paths: {a: /a}, backup: {enable: false}}
  workload: {image: shop}
  observability: {enabled: false}
#> a.yaml: Application default/a
#>   spec.database.enabled: unknown field: spec.database is enabled whenever the block is present, so remove this line. To disable it, remove the whole block, and use kubectl terdut plan to check what would be deleted
#>   spec.observability.enabled: unknown field: did you mean spec.observability.metrics.enabled? Setting metrics.enabled to false turns off the metrics and their alerts. spec.observability accepts alerts, metrics, objectives
#>   spec.suspend: unknown field: did you mean suspended? spec.suspended stops all pods. To keep the pods running and only stop the operator from making changes, use kubectl terdut pause. spec also accepts cache, database, jobs, migration, network, observability, onCall, owner, queue, rollout, route, scaling, team, tier, volume, workers, workload
#>   spec.volume.backup.enable: unknown field: did you mean enabled? Setting backup.enabled to false turns off the backups. spec.volume.backup also accepts keep, schedule
#> error: the manifest has 4 mistakes
---
# steward: the size of a disk as the size of a database.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  database: {size: 20Gi}
#> a.yaml: Application default/a
#>   spec.database.size: must be one of small, medium, large, xlarge; for the size of the disk, set storage
#> error: the manifest has 1 mistake
---
# steward: a path as a key, as in helm --set.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload.image: shop
#> a.yaml: Application default/a
#>   spec.workload.image: unknown field: a YAML key cannot be a dotted path. Write workload on its own line, and indent image below it
#> error: the manifest has 1 mistake
---
# steward: a title as the name, and a misspelt field of metadata.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: My_Shop, lables: {team: payments}}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
#> a.yaml: Application default/My_Shop
#>   metadata.name is used in the names of Services, so it must begin with a letter, end with a letter or digit, and contain at most 40 lower case letters, digits and '-'
#>   metadata.lables: unknown field: did you mean labels? metadata also accepts annotations, name, namespace
#>   metadata.name: a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com')
#> error: the manifest has 3 mistakes
---
# steward: a number as a label.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: shop, labels: {version: 2}}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
#> error: "a.yaml": metadata.labels must be a map such as {key: value}, with numbers, true and false in quotes
---
# terdut: a reference as text.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: a}
spec:
  serverRef: terdut
  displayName: Payments
#> a.yaml: TerdutTeam default/a
#>   spec.serverRef: must be a block such as {name: terdut}; it accepts the fields name, namespace
#> error: the manifest has 1 mistake
---
# terdut: a required field under a shorter name.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: a}
spec:
  server: {name: terdut}
  displayName: Payments
#> a.yaml: TerdutTeam default/a
#>   spec.server: unknown field: did you mean serverRef? spec also accepts adoptionPolicy, deletionPolicy, displayName, oidc
#>   spec.serverRef: is required: add a block such as {name: terdut} (serverRef names the TerdutServer of the team)
#> error: the manifest has 2 mistakes
---
# terdut: a namespace within the name.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: a}
spec:
  serverRef: {name: oncall/terdut}
  displayName: Payments
#> a.yaml: TerdutTeam default/a
#>   spec.serverRef.name: must be text such as terdut, without "/": put the namespace into spec.serverRef.namespace
#> error: the manifest has 1 mistake
---
# terdut: an image as text.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: a}
spec:
  database: {dsn: "postgres://terdut@db/terdut"}
  image: terdut-server:v0.10.2
#> a.yaml: TerdutServer default/a
#>   spec.image: must be a block: write {} for the defaults, or set any of the fields digest, pullPolicy, repository, tag
#> error: the manifest has 1 mistake
---
# terdut: a tag within the repository, and a digest without its algorithm.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: a}
spec:
  database: {dsn: "postgres://terdut@db/terdut"}
  image: {repository: "example.com/terdut@v1", digest: 0a1b2c}
#> a.yaml: TerdutServer default/a
#>   spec.image.digest: must be text such as sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
#>   spec.image.repository: must be text such as registry.example.com/terdut-server, without "@"
#> error: the manifest has 2 mistakes
---
# terdut: a field that is indented too little, and a switch in quotes.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: a}
spec:
  database: {dsn: "postgres://terdut@db/terdut"}
  hostname: terdut.example.com
  oidc: {enabled: "false"}
#> a.yaml: TerdutServer default/a
#>   spec.hostname: unknown field: did you mean spec.networking.hostname? spec accepts affinity, allowedTeams, args, bootstrap, containerSecurityContext, credentials, database, deadman, external, extraEnv, extraVolumeMounts, extraVolumes, image, imagePullSecrets, networking, nodeSelector, notify, oidc, passwordLogin, podAnnotations, podLabels, podSecurityContext, priorityClassName, replicas, resources, sweeper, takeOver, tolerations, topologySpreadConstraints
#>   spec.oidc.enabled: must be true or false, without quotes
#> error: the manifest has 2 mistakes
---
# terdut: minutes without a unit, and a target with a hyphen.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {name: a}
spec:
  teamRef: {name: payments}
  levels: [{timeout: 5, targets: [{kind: on-call}]}]
#> a.yaml: TerdutEscalationRule default/a
#>   spec.levels[0].targets[0].kind: did you mean oncall? It must be one of oncall, user
#>   spec.levels[0].timeout: must be text; must be a duration longer than 0s with the units h, m and s, such as 24h or 1h30m
#> error: the manifest has 2 mistakes
---
# terdut: no levels, and a URL as the topic.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutEscalationRule
metadata: {name: a}
spec:
  teamRef: {name: payments}
  levels: []
  fallbackTopic: https://ntfy.sh/payments
#> a.yaml: TerdutEscalationRule default/a
#>   spec.fallbackTopic: must be text such as pages-7fq2xk9vd4mw, without "://"
#>   spec.levels: must not be empty: set it to a list such as [{targets: [{kind: oncall}], timeout: 24h}]
#> error: the manifest has 2 mistakes
---
# terdut: labels as the matcher.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {name: a}
spec:
  teamRef: {name: payments}
  name: watchdog
  matcher: {alertname: Watchdog}
  timeout: 15m
#> a.yaml: TerdutDeadmanSwitch default/a
#>   spec.matcher: must be text; matcher must consist of comma-separated label=value pairs, such as alertname=Watchdog,cluster=prod. Braces, =~ and != are not supported
#>   spec.severity: is required: add text such as critical (severity is the severity of the incident that the switch opens)
#> error: the manifest has 2 mistakes
---
# terdut: a kind without its prefix.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: AlertSource
metadata: {name: a}
spec:
  teamRef: {name: payments}
#> a.yaml: AlertSource default/a
#>   kind: this kind does not exist in terdut.ryuvia.com/v1alpha1: did you mean kind TerdutAlertSource with apiVersion terdut.ryuvia.com/v1alpha1?
#> error: the manifest has 1 mistake
---
# terdut: a kind of another module.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
#> a.yaml: Application default/a
#>   kind: this kind does not exist in terdut.ryuvia.com/v1alpha1: did you mean kind Application with apiVersion platform.steward.sh/v1alpha1?
#> error: the manifest has 1 mistake
---
# tend: a person as the owner.
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: a}
spec:
  classRef: {name: sandbox}
  requestedBy: alice
  owner: alice
  expiry: "2030-03-31T00:00:00Z"
#> a.yaml: App a
#>   spec.owner: must be a block such as {user: ...}; it accepts the fields group, user
#> error: the manifest has 1 mistake
---
# tend: a misspelt field that is required.
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: a}
spec:
  classRef: {name: sandbox}
  requestedBy: alice
  owner: {user: alice, group: finance}
  expires: "2030-03-31T00:00:00Z"
#> a.yaml: App a
#>   spec.expires: unknown field: did you mean expiry? spec also accepts classRef, dataScopes, deletionPolicy, owner, promotion, purpose, requestedBy, resourceCaps, suspended
#> error: the manifest has 1 mistake
---
# tend: data by name.
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: a}
spec:
  classRef: {name: sandbox}
  requestedBy: alice
  owner: {user: alice, group: finance}
  expiry: "2030-03-31T00:00:00Z"
  dataScopes: [invoices]
#> a.yaml: App a
#>   spec.dataScopes[0]: must be a block such as {name: invoices}; it accepts the fields access, name
#> error: the manifest has 1 mistake
---
# tend: a registry as a URL, and a server without a scheme.
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: a}
spec:
  policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]
  caps: {cpu: "4", memory: 8Gi, storage: 40Gi, pods: 20}
  production: {registries: ["https://ghcr.io/acme"]}
  cost: {url: "opencost:9003"}
#> a.yaml: AppClass a
#>   spec.cost.url: must be text such as http://opencost.opencost:9003
#>   spec.production.registries[0]: must be text such as ghcr.io/org
#> error: the manifest has 2 mistakes
---
# tend: caps as a list, and a choice in the singular.
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: a}
spec:
  policies: [{kind: NetworkPolicy, name: deny, spec: {podSelector: {}}}]
  caps: {cpu: "4", memory: 8Gi, storage: 40Gi, pods: 20}
  extraCaps: [{name: count/jobs.batch, limit: 5}]
  quotaOn: request
#> a.yaml: AppClass a
#>   spec.extraCaps: must be a map such as {count/deployments.apps: 20, limits.ephemeral-storage: 10Gi, requests.nvidia.com/gpu: 1}
#>   spec.quotaOn: did you mean Requests? It must be one of Limits, Requests
#> error: the manifest has 2 mistakes
---
# steward: two rules pasted from a Prometheus rule file.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  observability:
    alerts:
      - {alert: Down, expr: up == 0, keep_firing_for: 5m, labels: {severity: critical}, annotations: {summary: Down}}
      - {alert: Backlog, expr: waiting > 9, severity: warning, summary: Backlog, runbook_url: "https://example.com"}
#> a.yaml: Application default/a
#>   spec.observability.alerts[0].alert: unknown field: use the name field instead
#>   spec.observability.alerts[0].annotations: unknown field: write summary and description directly in the alert, and put links into description
#>   spec.observability.alerts[0].keep_firing_for: unknown field: this setting is not supported, so remove it. To keep the alert firing for longer, use a longer range in expr
#>   spec.observability.alerts[0].labels: unknown field: the operator sets the labels, so remove them. For critical severity, set urgent: true in an Application that has the critical tier or spec.onCall
#>   spec.observability.alerts[0].name: is required: add text such as NoPayments (name is the name of the alert)
#>   spec.observability.alerts[0].summary: is required: add text (summary describes the problem in one line)
#>   spec.observability.alerts[1].alert: unknown field: use the name field instead
#>   spec.observability.alerts[1].name: is required: add text such as NoPayments (name is the name of the alert)
#>   spec.observability.alerts[1].runbook_url: unknown field: put the link into description
#>   spec.observability.alerts[1].severity: unknown field: for critical severity, set urgent: true in an Application that has the critical tier or spec.onCall. All other alerts are warnings
#> error: the manifest has 10 mistakes
---
# The pod fields of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: shop
    imagePullPolicy: Always
    automountServiceAccountToken: true
    lifecycle: {preStop: {sleep: {seconds: 20}}}
    initContainers: [{name: fetch, image: fetch}]
    volumeMounts: [{name: media, mountPath: /media}]
  volumes: [{name: media, persistentVolumeClaim: {claimName: media}}]
#> a.yaml: Application default/a
#>   spec.volumes: unknown field: list each Secret, ConfigMap, existing claim or SecretProviderClass in spec.workload.mounts, as in {path: /media, claim: media}. Use spec.workload.scratch for an emptyDir, and spec.volume for new storage
#>   spec.workload.automountServiceAccountToken: unknown field: pods have no API token unless you set spec.workload.apiToken: true
#>   spec.workload.imagePullPolicy: unknown field: remove it, and give each release a new tag or digest. Pushing to the same tag restarts no pods and runs no migration, and nodes may keep the old image
#>   spec.workload.initContainers: unknown field: list each init container under the sidecars of its process, such as spec.workload.sidecars, and set runOnce: true. To change a database schema, use spec.migration instead
#>   spec.workload.lifecycle: unknown field: write the command of a preStop hook as the preStop of the workload or a worker, as in [sh, -c, 'sleep 5; nginx -s quit']. For only a sleep, set spec.workload.drainSeconds. Other hooks are not supported
#>   spec.workload.volumeMounts: unknown field: list each Secret, ConfigMap, existing claim or SecretProviderClass in spec.workload.mounts, as in {path: /media, claim: media}. Use spec.workload.scratch for an emptyDir, and spec.volume for new storage
#> error: the manifest has 6 mistakes
---
# The same fields in a worker and its sidecar.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop}
  workers: [{name: mail, initContainers: [], sidecars: [{name: proxy, image: proxy, volumeMounts: []}]}]
#> a.yaml: Application default/a
#>   spec.workers[0].initContainers: unknown field: list each init container under the sidecars of its process, such as spec.workload.sidecars, and set runOnce: true. To change a database schema, use spec.migration instead
#>   spec.workers[0].sidecars[0].volumeMounts: unknown field: list each Secret, ConfigMap, existing claim or SecretProviderClass in spec.workload.mounts, as in {path: /media, claim: media}. Use spec.workload.scratch for an emptyDir, and spec.volume for new storage
#> error: the manifest has 2 mistakes
---
# The probes, identity, Service ports and file modes of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: shop
    livenessProbe: {httpGet: {path: /livez}}
    startupProbe: {httpGet: {path: /livez}}
    securityContext: {runAsGroup: 1000}
    serviceAccountName: shop
    ports: [{name: http, containerPort: 8080, port: 80}]
    mounts: [{path: /scripts, configMap: scripts, defaultMode: 493}]
  workers: [{name: api, ports: [{name: http, containerPort: 8080, targetPort: 8080}]}]
#> a.yaml: Application default/a
#>   spec.workers[0].ports[0].targetPort: unknown field: write a Service's targetPort as containerPort, and its port as servicePort, as in {name: http, containerPort: 8080, servicePort: 80}
#>   spec.workload.livenessProbe: unknown field: in healthCheck, set liveness: true, or livenessPath for another path. Set healthCheck.livenessSeconds to the probe's periodSeconds times its failureThreshold
#>   spec.workload.mounts[0].defaultMode: unknown field: set mode to four octal digits in quotes, such as "0755". Kubernetes prints modes as decimal numbers, so its 420 is "0644", and 493 is "0755"
#>   spec.workload.ports[0].port: unknown field: write a Service's targetPort as containerPort, and its port as servicePort, as in {name: http, containerPort: 8080, servicePort: 80}
#>   spec.workload.securityContext: unknown field: write runAsUser, runAsGroup and readOnlyRootFilesystem directly in the workload, another process or a sidecar, and fsGroup in spec.workload. To drop all capabilities and require a user other than root, set spec.workload.securityProfile: Restricted
#>   spec.workload.serviceAccountName: unknown field: the pods use a ServiceAccount with the Application's name, which the operator creates. Move a cloud identity to spec.workload.serviceAccountAnnotations. For the Kubernetes API, bind your roles to that account and set spec.workload.apiToken: true
#>   spec.workload.startupProbe: unknown field: set healthCheck.startupSeconds to the probe's periodSeconds times its failureThreshold
#> error: the manifest has 7 mistakes
---
# The spec of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  selector: {matchLabels: {app: shop}}
  template: {spec: {containers: [{name: shop, image: shop}]}}
#> a.yaml: Application default/a
#>   spec.selector: unknown field: this field belongs to a Deployment. Describe its container in spec.workload, or turn the whole Deployment into an Application with kubectl terdut convert
#>   spec.template: unknown field: this field belongs to a Deployment. Describe its container in spec.workload, or turn the whole Deployment into an Application with kubectl terdut convert
#> error: the manifest has 2 mistakes
---
# The root group, modes that YAML readers disagree about, and a hook in the form of a Deployment.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: shop
    runAsGroup: 0
    fsGroup: 0
    preStop: {exec: {command: [quit]}}
    mounts: [{path: /a, configMap: a-scripts, mode: 0755}, {path: /b, configMap: a-scripts, mode: "420"}]
#> a.yaml: Application default/a
#>   spec.workload.fsGroup: must be a whole number, from 1
#>   spec.workload.mounts[0].mode: must be text such as "0755"
#>   spec.workload.mounts[1].mode: must be text such as "0755"
#>   spec.workload.preStop: must be a list such as [/app/drain, --wait]
#>   spec.workload.runAsGroup: must be a whole number, from 1
#> error: the manifest has 5 mistakes
---
# A mount in the form of a volumeMount.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {name: a}
spec:
  team: payments
  owner: payments@example.com
  workload: {image: shop, mounts: [{mountPath: /media, claim: media, readOnly: false}]}
#> a.yaml: Application default/a
#>   spec.workload.mounts[0].mountPath: unknown field: did you mean path? spec.workload.mounts[0] also accepts claim, configMap, mode, secret, secretProviderClass, subPath, writable
#>   spec.workload.mounts[0].path: is required: add text such as /etc/shop (path is where the source appears in the container)
#>   spec.workload.mounts[0].readOnly: unknown field: spec.workload.mounts[0] accepts claim, configMap, mode, path, secret, secretProviderClass, subPath, writable
#> error: the manifest has 3 mistakes
