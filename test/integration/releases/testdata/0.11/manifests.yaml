# Uses all three modules.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: scoped}
spec:
  database: {dsn: "postgres://terdut@db/scoped", passwordSecretRef: {name: db}}
  networking: {hostname: oncall.example.com, gatewayListener: edge/public}
  notify: {ntfyURL: "https://ntfy.example.com", tokenSecretRef: {name: ntfy, key: token}}
  bootstrap: {firstUser: {username: alice, email: alice@example.com}}
  allowedTeams: {namespaces: {from: All}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {namespace: oncall, name: mirrored}
spec:
  database: {dsn: "postgres://terdut@db/mirrored", passwordSecretRef: {name: db}}
  credentials: {mode: Mirrored}
  allowedTeams: {namespaces: {from: All}}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: search, name: search}
spec:
  serverRef: {namespace: oncall, name: mirrored}
  displayName: search
---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: payments, name: shop}
spec:
  team: payments
  owner: payments@example.com
  tier: critical
  workload:
    image: registry.example.com/shop:1
    ports: [{name: http, containerPort: 8080}]
    healthCheck: {path: /healthz}
    files: {/etc/shop/config.yaml: "currency: EUR"}
  scaling: {minReplicas: 3, maxReplicas: 6}
  route: {hostnames: [shop.example.com], gateway: {namespace: edge, name: public}}
  network: {allowFrom: [{application: held}, {application: wiki, namespace: search}]}
  database: {version: "17", backup: {drill: {query: select count(*) > 0 from orders}}}
  cache: {highAvailability: true}
  queue: {}
  observability: {metrics: {enabled: true}}
  onCall: {teamRef: {name: payments}}
---
# The scenario changes its database by hand.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: repaired}
spec:
  team: search
  owner: search@example.com
  tier: development
  database: {}
---
# The scenario gives it an image whose migration fails.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: payments, name: held}
spec:
  team: payments
  owner: payments@example.com
  workload:
    image: registry.example.com/held:1
    ports: [{name: http, containerPort: 8080}]
  migration: {args: [migrate]}
  workers: [{name: mail, args: [mail]}]
  jobs: [{name: report, schedule: "0 6 * * *", args: [report]}]
  database: {version: "17", backup: {enabled: false}}
  network: {}
---
# The scenario deletes its database, and restores it.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: wiki}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/wiki:1
    ports: [{name: http, containerPort: 8080}]
    generate: [{name: SECRET_KEY}, {name: SIGNING_KEY, length: 32}]
  migration: {args: [migrate]}
  workers: [{name: index, args: [index], replicas: 2}]
  jobs: [{name: tidy, schedule: "0 3 * * *", args: [tidy]}]
  volume: {storage: 5Gi, paths: {uploads: /var/lib/wiki}}
  database: {version: "17"}
  cache: {storage: 1Gi}
  route: {hostnames: [wiki.example.com], ingressClass: traefik, certificateIssuer: letsencrypt, annotations: {login: staff}}
---
# The scenario deploys two more revisions, and rolls back to the second.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: blog}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/blog:1
    ports: [{name: http, containerPort: 8080}]
    files: {/etc/blog/theme: theme-1}
  workers: [{name: feeds, args: [feeds]}]
  jobs: [{name: digest, schedule: "0 6 * * *", args: [digest]}]
  onCall: {}
---
# The scenario deletes its claim, and begins to restore the files.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: photos}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/photos:1
    ports: [{name: http, containerPort: 8080}]
  volume: {storage: 5Gi, paths: {albums: /var/lib/photos}, backup: {keep: 28}}
---
# The scenario switches the next two Applications to its database.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: copy}
spec:
  team: search
  owner: search@example.com
  database: {version: "17", backup: {enabled: false}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: copy-db-app}
stringData: {username: app, password: password-of-copy, dbname: app, host: copy-db-rw, port: "5432", uri: "postgresql://app:password-of-copy@copy-db-rw/app"}
---
# Its switch waits for a pod.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: orders}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/orders:1
    ports: [{name: http, containerPort: 8080}]
  workers: [{name: mail, args: [mail]}]
  jobs: [{name: report, schedule: "0 6 * * *", args: [report]}]
  database: {version: "17", backup: {enabled: false}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: orders-db-app}
stringData: {username: app, password: password-of-orders, dbname: app, host: orders-db-rw, port: "5432", uri: "postgresql://app:password-of-orders@orders-db-rw/app"}
---
# A rollback to a named revision is requested after its switch.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: invoices}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/invoices:1
    ports: [{name: http, containerPort: 8080}]
  workers: [{name: mail, args: [mail]}]
  database: {version: "17", backup: {enabled: false}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: invoices-db-app}
stringData: {username: app, password: password-of-invoices, dbname: app, host: invoices-db-rw, port: "5432", uri: "postgresql://app:password-of-invoices@invoices-db-rw/app"}
---
# The scenario hands its path /admin over to another Application.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: store}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/store:1
    ports: [{name: http, containerPort: 8080}]
  workers: [{name: admin, args: [admin], path: /admin, ports: [{name: http, containerPort: 4000}]}]
  route:
    hostnames: [store.example.com]
    gateway: {namespace: edge, name: public}
    filters: [{group: traefik.io, kind: Middleware, name: office}]
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutDeadmanSwitch
metadata: {namespace: payments, name: quoted}
spec: {teamRef: {name: payments}, name: quoted, matcher: 'alertname="Heartbeat"', timeout: 15m, severity: critical}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: restic}
stringData: {password: password-of-the-repositories}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: wiki.route.tls}
type: kubernetes.io/tls
stringData: {tls.crt: certificate-of-wiki, tls.key: key-of-the-certificate}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {namespace: payments, name: backups}
spec:
  configuration: {destinationPath: "s3://payments/"}
---
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {namespace: search, name: backups}
spec:
  configuration: {destinationPath: "s3://search/"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: payments, name: held-db-app}
stringData: {username: app, password: password-of-held, dbname: app, host: held-db-rw, port: "5432", uri: "postgresql://app:password-of-held@held-db-rw/app"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: wiki-db-app}
stringData: {username: app, password: password-of-wiki, dbname: app, host: wiki-db-rw, port: "5432", uri: "postgresql://app:password-of-wiki@wiki-db-rw/app"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: payments, name: shop-db-app}
stringData: {username: app, password: password-of-shop, dbname: app, host: shop-db-rw, port: "5432", uri: "postgresql://app:password-of-shop@shop-db-rw/app"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: payments, name: shop-queue-default-user}
stringData: {username: shop, password: password-of-the-queue, host: shop-queue.payments.svc, port: "5672", connection_string: "amqp://shop:password-of-the-queue@shop-queue/"}
---
apiVersion: v1
kind: Secret
metadata: {namespace: search, name: repaired-db-app}
stringData: {username: app, password: password-of-repaired, dbname: app, host: repaired-db-rw, port: "5432", uri: "postgresql://app:password-of-repaired@repaired-db-rw/app"}
---
apiVersion: v1
kind: Namespace
metadata: {name: platform}
---
apiVersion: v1
kind: Secret
metadata: {namespace: platform, name: gitea}
stringData: {token: token-of-the-git-server}
---
apiVersion: v1
kind: Secret
metadata: {namespace: platform, name: registry}
stringData: {password: password-of-the-registry}
---
apiVersion: tendtech.io/v1alpha1
kind: AppClass
metadata: {name: sandbox}
spec:
  policies: [{kind: NetworkPolicy, name: default-deny, spec: {podSelector: {}, policyTypes: [Ingress, Egress]}}]
  caps: {cpu: "4", memory: 8Gi, storage: 20Gi, pods: 20}
  data: {url: "https://data.example.com"}
  pullSecretRef: {namespace: platform, name: registry}
  build: {namespace: platform, pipelines: [build-app]}
  argoCD: {namespace: platform}
  git: {url: "http://gitea.git.svc", repository: platform/production, namespace: production, approverGroup: approvers, tokenSecretRef: {namespace: platform, name: gitea}}
---
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: invoice-bot}
spec:
  classRef: {name: sandbox}
  owner: {user: alice}
  expiry: "2100-01-01T00:00:00Z"
  purpose: {summary: answers questions about invoices, decisionsAboutPeople: false}
  dataScopes: [{name: invoices}]
  deletionPolicy: Delete
  promotion: {request: "1"}
---
apiVersion: tekton.dev/v1
kind: PipelineRun
metadata: {namespace: platform, name: invoice-bot, labels: {tendtech.io/app: invoice-bot}}
spec: {pipelineRef: {name: build-app}}
---
# The scenario lets it expire, and then requests a promotion.
apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: late-bot}
spec:
  classRef: {name: sandbox}
  owner: {user: alice}
  expiry: "2100-01-01T00:00:00Z"
  purpose: {summary: sends reminders for late invoices, decisionsAboutPeople: false}
  dataScopes: [{name: invoices}]
  deletionPolicy: Delete
---
apiVersion: tekton.dev/v1
kind: PipelineRun
metadata: {namespace: platform, name: late-bot, labels: {tendtech.io/app: late-bot}}
spec: {pipelineRef: {name: build-app}}
---
# The scenario adds a variable to its Deployment with kubectl.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: edited}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/edited:1
    ports: [{name: http, containerPort: 8080}]
---
# The scenario rolls it back, and then sets another image with kubectl.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: search, name: forced}
spec:
  team: search
  owner: search@example.com
  workload:
    image: registry.example.com/forced:1
    ports: [{name: http, containerPort: 8080}]
---
# The scenario gives it a policy on the server, and then a rule that the server refuses.
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {namespace: oncall, name: support}
spec:
  serverRef: {namespace: oncall, name: external}
  displayName: support
