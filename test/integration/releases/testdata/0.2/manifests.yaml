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
kind: TerdutServer
metadata: {namespace: oncall, name: database}
spec:
  database: {postgresClusterRef: {name: postgres}}
---
apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: {namespace: oncall, name: postgres}
spec: {teamId: oncall, numberOfInstances: 1, postgresql: {version: "17"}, volume: {size: 1Gi}, users: {terdut: []}, databases: {terdut: terdut}}
---
apiVersion: v1
kind: Secret
metadata: {namespace: oncall, name: terdut.postgres.credentials.postgresql.acid.zalan.do}
stringData: {username: terdut, password: password-of-the-cluster}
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
  database: {version: "17"}
  cache: {}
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
metadata: {namespace: platform, name: build, labels: {tendtech.io/app: invoice-bot}}
spec: {pipelineRef: {name: build-app}}
