# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2027-01-06T14:40:00Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-26T10:14:41.171275Z", id: 2, name: terdut-operator/oncall/database}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.051614Z", id: 1, key: 8e630c28c09660f97b450a2b00896ff1e6262297acaed7aeea8d4c59dc32bee6, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-26T10:14:41.171283Z", id: 2, key: 89b89b7504102b5be3bb9eaa9ebc297ff26da2bc1eca4e48ad447dd99d50524c, last_used_at: null, name: terdut-operator/oncall/database, user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.051607Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-26T10:14:41.171275Z", email: "", id: 2, username: terdut-operator/oncall/database}
  dsn:
    Accounts:
      Last: 0
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 0
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 0
  external:
    Accounts:
      Last: 0
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.082676Z", id: 1, key: 7b9013599f5fe2f01a0e306dc7c1e148ce9c747b0519ecaa6081af8ba7395944, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/7b9013599f5fe2f01a0e306dc7c1e148ce9c747b0519ecaa6081af8ba7395944}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-26T10:14:37.859933Z", id: 1, key: 9a0bddbf79a754eeeb70049020fa6d00f366ca2e886a8f56a646a619c14829ad, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-26T10:14:40.697158Z", id: 2, key: 481664eb7f4f3e5ca5d6cc0221f04bbff8cddd444de3f33e88ee57757caca84c, last_used_at: null, name: terdut-operator/oncall/external, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:40.84297Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:37.859926Z", email: alice@example.com, id: 1, username: alice}
  mirrored:
    Accounts:
      Last: 0
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 2
      Rows:
        "2": {created_at: "2027-01-06T14:39:52.888046Z", id: 2, key: 16a4e4974c5c170b7a5f2c7b0b849f79291713538fe5620c5b725fe949ec380c, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/16a4e4974c5c170b7a5f2c7b0b849f79291713538fe5620c5b725fe949ec380c}
    Keys:
      Last: 4
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.171984Z", id: 1, key: 7fda3e45a9ba306d19ed997459ebdbf955e4e532f9c6a0393a814fe27442ae9d, last_used_at: null, name: bootstrap, user_id: 1}
        "4": {created_at: "2027-01-06T14:39:54.86223Z", id: 4, key: 57c1274f692521f95489dcf9bdfae831cae6f7f1991e3367b620a7f8577ac026, last_used_at: null, name: terdut-operator/oncall/mirrored, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 2
      Rows:
        "2": {created_at: "2027-01-06T14:39:52.806736Z", id: 2, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.367696Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.171979Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
  pguser:
    Accounts:
      Last: 0
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 0
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 0
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-26T10:14:41.301132Z", id: 2, name: terdut-operator/oncall/scoped}
        "4": {created_at: "2026-12-26T10:14:41.730673Z", id: 4, name: terdut-team-1, team_id: 1}
        "6": {created_at: "2027-01-06T14:39:52.808081Z", id: 6, name: terdut-team-3, team_id: 3}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 4
      Rows:
        "2": {created_at: "2026-12-26T10:14:41.816825Z", id: 2, key: 00fae0598ed400e20e970b3294f66ece45d254d344c9e6d78bcd9a84d6613786, kind: alertmanager, name: shop, team_id: 1, url: /api/webhooks/alertmanager/00fae0598ed400e20e970b3294f66ece45d254d344c9e6d78bcd9a84d6613786}
        "3": {created_at: "2026-12-26T10:14:52.869692Z", id: 3, key: f14698eb49b760f9397ea52d3a7d6770d8ce75fcaa7f0d85baaae6c4c79048ce, kind: alertmanager, name: retired-3, team_id: 1, url: /api/webhooks/alertmanager/f14698eb49b760f9397ea52d3a7d6770d8ce75fcaa7f0d85baaae6c4c79048ce}
        "4": {created_at: "2027-01-06T14:39:54.777888Z", id: 4, key: c624c3c33990901f6291dad12fe2fc6f274de376034bb460d855419bb4362be8, kind: alertmanager, name: rotated, team_id: 1, url: /api/webhooks/alertmanager/c624c3c33990901f6291dad12fe2fc6f274de376034bb460d855419bb4362be8}
    Keys:
      Last: 7
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.180027Z", id: 1, key: a785f6a53b46038dbaa88bcce51e8d3931bc6655898431c610f19ab6debf2755, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-26T10:14:41.73068Z", id: 3, key: 85f66a12788d12224e4c1ff06205d15c4f32c85fc6e47b593ece105dc44554f0, last_used_at: null, name: terdut-team-1, user_id: 4}
        "6": {created_at: "2027-01-06T14:39:52.808086Z", id: 6, key: 77f5bef2d3a7faa50bc11943e9174220b72d47db21248ed6928ca5f065b6bc52, last_used_at: null, name: terdut-team-3, user_id: 6}
        "7": {created_at: "2027-01-06T14:39:54.848856Z", id: 7, key: 1832659e801befb62549aa25cc8233a65dfb9c0a4f47036e056ffe078eb2f279, last_used_at: null, name: terdut-operator/oncall/scoped, user_id: 2}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.67839Z", id: 1, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.553036Z", id: 1, member_group: payments, name: payments, owner_group: payments-leads}
        "3": {created_at: "2027-01-06T14:39:52.786558Z", id: 3, name: leaving}
    Users:
      Last: 6
      Rows:
        "1": {created_at: "2026-12-26T10:14:41.180018Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-26T10:14:41.301132Z", email: "", id: 2, username: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-26T10:14:41.392806Z", email: alice@example.com, id: 3, username: alice}
        "4": {created_at: "2026-12-26T10:14:41.730673Z", email: "", id: 4, username: terdut-team-1}
        "6": {created_at: "2027-01-06T14:39:52.808081Z", email: "", id: 6, username: terdut-team-3}
git:
  history: |+
    blob
    mark :1
    data 25
    What runs in production.

    reset refs/heads/main
    commit refs/heads/main
    mark :2
    author administrator <administrator@example.com> 1798280074 +0000
    committer administrator <administrator@example.com> 1798280074 +0000
    data 17
    Update README.md
    M 100644 :1 README.md

    blob
    mark :3
    data 684
    {
      "app": "invoice-bot",
      "uid": "3171f03e-02a4-4bf8-84ad-f0f6e658ba74",
      "request": "1",
      "requestedBy": "",
      "requestedAt": "2026-12-26T10:14:41Z",
      "owner": {
        "user": "alice"
      },
      "expiry": "2100-01-01T00:00:00Z",
      "purpose": {
        "summary": "answers questions about invoices",
        "decisionsAboutPeople": false
      },
      "dataScopes": [
        {
          "name": "invoices",
          "access": "ReadOnly"
        }
      ],
      "build": {
        "image": "registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001",
        "attestation": "attestation",
        "promptHash": "prompt",
        "model": "model",
        "builtAt": "2026-01-01T00:00:00Z"
      }
    }

    commit refs/heads/promote/invoice-bot/9a6c7944d4cd
    mark :4
    author operator <operator@example.com> 1798280081 +0000
    committer operator <operator@example.com> 1798280081 +0000
    data 88
    Promote invoice-bot to production

    App invoice-bot/3171f03e-02a4-4bf8-84ad-f0f6e658ba74
    from :2
    M 100644 :3 apps/invoice-bot/evidence.txt

  pullRequests:
    - title: Promote invoice-bot to production
      body: |
        Evidence:

            Purpose                 answers questions about invoices
            Decisions about people  no
            Data                    invoices (ReadOnly)
            Owner                   alice
            Sandbox expires         2100-01-01
            Image                   registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
            Attestation             attestation
            Model                   model
            Prompt                  prompt
            Built                   2026-01-01T00:00:00Z
            Warning                 evidence only: neither the sandbox nor Git has an Application named invoice-bot

        The branch may be brought up to date. Any other change to it makes the evidence void.
      head:
        ref: promote/invoice-bot/9a6c7944d4cd
cluster:
  /registry/acid.zalan.do/postgresqls/oncall/postgres:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      generation: 1
      managedFields:
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databases': {'f:terdut': {}}, 'f:numberOfInstances': {}, 'f:postgresql': {'f:version': {}}, 'f:teamId': {}, 'f:users': {'f:terdut': {}}, 'f:volume': {'f:size': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:PostgresClusterStatus': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:38Z"}
      name: postgres
      namespace: oncall
      uid: cb696660-5d61-46b4-8faf-f01729bb89e2
    spec:
      databases:
        terdut: terdut
      numberOfInstances: 1
      postgresql:
        version: "17"
      teamId: oncall
      users:
        terdut: []
      volume:
        size: 1Gi
    status:
      PostgresClusterStatus: Running
  /registry/argoproj.io/appprojects/platform/tend-app-invoice-bot:
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6e67bd0f320cce22
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:50Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: argoproj.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:description': {}, 'f:destinations': {}, 'f:namespaceResourceWhitelist': {}, 'f:sourceRepos': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:50Z"}
      name: tend-app-invoice-bot
      namespace: platform
      uid: 39945075-9241-457a-a21c-d83dd30bee81
    spec:
      description: the sandbox of App invoice-bot
      destinations:
        - namespace: tend-app-invoice-bot
          server: https://kubernetes.default.svc
      namespaceResourceWhitelist:
        - group: ""
          kind: ConfigMap
        - group: ""
          kind: PersistentVolumeClaim
        - group: ""
          kind: Pod
        - group: ""
          kind: Secret
        - group: ""
          kind: Service
        - group: ""
          kind: ServiceAccount
        - group: apps
          kind: Deployment
        - group: apps
          kind: StatefulSet
        - group: autoscaling
          kind: HorizontalPodAutoscaler
        - group: batch
          kind: CronJob
        - group: batch
          kind: Job
        - group: gateway.networking.k8s.io
          kind: HTTPRoute
        - group: networking.k8s.io
          kind: Ingress
        - group: platform.steward.sh
          kind: Application
        - group: policy
          kind: PodDisruptionBudget
        - group: apps
          kind: ReplicaSet
      sourceRepos:
        - '*'
  /registry/barmancloud.cnpg.io/objectstores/payments/backups:
    apiVersion: barmancloud.cnpg.io/v1
    kind: ObjectStore
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:payments-shop-db-20261226t101440-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:43Z"}
      name: backups
      namespace: payments
      uid: 84f4201a-01e5-4fff-8845-01f413cbc469
    spec:
      configuration:
        destinationPath: s3://payments/
    status:
      serverRecoveryWindow:
        payments-shop-db-20261226t101440-17:
          firstRecoverabilityPoint: "2026-12-26T10:14:43Z"
          lastSuccessfulBackupTime: "2026-12-26T10:14:43Z"
  /registry/barmancloud.cnpg.io/objectstores/search/backups:
    apiVersion: barmancloud.cnpg.io/v1
    kind: ObjectStore
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:search-wiki-db-20261226t101440-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}, 'f:search-wiki-db-20261226t101450-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:52Z"}
      name: backups
      namespace: search
      uid: 6281a322-ec42-45f7-bee9-9ce3a705fdd9
    spec:
      configuration:
        destinationPath: s3://search/
    status:
      serverRecoveryWindow:
        search-wiki-db-20261226t101440-17:
          firstRecoverabilityPoint: "2026-12-26T10:14:44Z"
          lastSuccessfulBackupTime: "2026-12-26T10:14:44Z"
        search-wiki-db-20261226t101450-17:
          firstRecoverabilityPoint: "2026-12-26T10:14:52Z"
          lastSuccessfulBackupTime: "2026-12-26T10:14:52Z"
  /registry/configmaps/payments/held:
    apiVersion: v1
    data:
      APP_NAME: held
      APP_TEAM: payments
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 774089c600dd57aa
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: dac061f3-28b8-4a4f-bcc6-f249f7ef945d
  /registry/configmaps/payments/shop:
    apiVersion: v1
    data:
      APP_NAME: shop
      APP_TEAM: payments
      APP_TIER: critical
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f0aece4c99bc58e2
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 5bed265a-3ae6-4520-9c6d-69d9ca3b7c1c
  /registry/configmaps/payments/shop-files:
    apiVersion: v1
    data:
      a4c06db10f5a1656: 'currency: EUR'
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5f36513f0247b6d5
      creationTimestamp: "2026-12-26T10:14:42Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a4c06db10f5a1656': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
      name: shop-files
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 7389a002-d89b-4919-9373-5a48a69df9fd
  /registry/configmaps/search/wiki:
    apiVersion: v1
    data:
      APP_NAME: wiki
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6162aed0886bdedf
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 5edab0f5-dd5b-4d52-b065-5d673ed97a56
  /registry/configmaps/tend-app-invoice-bot/tend-sandbox-data:
    apiVersion: v1
    data:
      DATA_SCOPE: invoices:ReadOnly
      DATA_URL: https://data.example.com
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 82035be1b149ae72
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:DATA_SCOPE': {}, 'f:DATA_URL': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: tend-sandbox-data
      namespace: tend-app-invoice-bot
      uid: 04bdf68d-d3a4-4e63-9bcd-df1d5742688c
  /registry/controllerrevisions/payments/held.1:
    apiVersion: apps/v1
    data:
      processes:
        - deployment:
            replicas: 2
            strategy:
              rollingUpdate:
                maxSurge: 25%
                maxUnavailable: 0
              type: RollingUpdate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held
              spec:
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: held
                      - secretRef:
                          name: held
                          optional: true
                    image: registry.example.com/held:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: held
                    ports:
                      - containerPort: 8080
                        name: http
                        protocol: TCP
                    readinessProbe:
                      periodSeconds: 5
                      tcpSocket:
                        port: http
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: held
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - key: uri
              kind: Secret
              name: held-db-app
            - key: host
              kind: Secret
              name: held-db-app
            - key: port
              kind: Secret
              name: held-db-app
            - key: username
              kind: Secret
              name: held-db-app
            - key: password
              kind: Secret
              name: held-db-app
            - key: dbname
              kind: Secret
              name: held-db-app
            - kind: Secret
              name: held
          name: held
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: held.report
              spec:
                activeDeadlineSeconds: 3600
                backoffLimit: 0
                podFailurePolicy:
                  rules:
                    - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
                template:
                  metadata:
                    annotations:
                      platform.steward.sh/defaults: "2"
                    labels:
                      app.kubernetes.io/instance: held
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: held
                      platform.steward.sh/application: held.report
                      platform.steward.sh/process-of: held
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - report
                        env:
                          - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                          - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                          - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                          - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                          - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                          - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                        envFrom:
                          - configMapRef:
                              name: held
                          - secretRef:
                              name: held
                              optional: true
                        image: registry.example.com/held:1
                        name: held-report
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: held
            schedule: 0 6 * * *
            suspend: false
            timeZone: Etc/UTC
          name: held-report
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held.mail
                  platform.steward.sh/process-of: held
              spec:
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: held
                      - secretRef:
                          name: held
                          optional: true
                    image: registry.example.com/held:1
                    name: held-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: held
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held.mail
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - key: uri
              kind: Secret
              name: held-db-app
            - key: host
              kind: Secret
              name: held-db-app
            - key: port
              kind: Secret
              name: held-db-app
            - key: username
              kind: Secret
              name: held-db-app
            - key: password
              kind: Secret
              name: held-db-app
            - key: dbname
              kind: Secret
              name: held-db-app
            - kind: Secret
              name: held
          name: held-mail
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/held:1","migration":{"id":"d4dd445bb28fb4ff","result":"Succeeded"},"served":"2027-01-06T14:39:52Z","turn":1,"database":"0f986a77-0991-43cc-a3e2-1d8678b9d98f","alone":["held-mail"]}'
        platform.steward.sh/revision: "1"
        terdut.ryuvia.com/applied: b84f7a5274e0186f
      creationTimestamp: "2027-01-06T14:39:53Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: held.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 596b73a6-c3ec-43d2-835c-391c387ef6b4
    revision: 1
  /registry/controllerrevisions/payments/held.2:
    apiVersion: apps/v1
    data:
      processes:
        - deployment:
            replicas: 2
            strategy:
              rollingUpdate:
                maxSurge: 25%
                maxUnavailable: 0
              type: RollingUpdate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held
              spec:
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: held
                      - secretRef:
                          name: held
                          optional: true
                    image: registry.example.com/held:2
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: held
                    ports:
                      - containerPort: 8080
                        name: http
                        protocol: TCP
                    readinessProbe:
                      periodSeconds: 5
                      tcpSocket:
                        port: http
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: held
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: held
            - key: uri
              kind: Secret
              name: held-db-app
            - key: host
              kind: Secret
              name: held-db-app
            - key: port
              kind: Secret
              name: held-db-app
            - key: username
              kind: Secret
              name: held-db-app
            - key: password
              kind: Secret
              name: held-db-app
            - key: dbname
              kind: Secret
              name: held-db-app
          name: held
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held.mail
                  platform.steward.sh/process-of: held
              spec:
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: held
                      - secretRef:
                          name: held
                          optional: true
                    image: registry.example.com/held:2
                    name: held-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: held
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held.mail
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: held
            - key: uri
              kind: Secret
              name: held-db-app
            - key: host
              kind: Secret
              name: held-db-app
            - key: port
              kind: Secret
              name: held-db-app
            - key: username
              kind: Secret
              name: held-db-app
            - key: password
              kind: Secret
              name: held-db-app
            - key: dbname
              kind: Secret
              name: held-db-app
          name: held-mail
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: held.report
              spec:
                activeDeadlineSeconds: 3600
                backoffLimit: 0
                podFailurePolicy:
                  rules:
                    - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
                template:
                  metadata:
                    annotations:
                      platform.steward.sh/defaults: "3"
                    labels:
                      app.kubernetes.io/instance: held
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: held
                      platform.steward.sh/application: held.report
                      platform.steward.sh/process-of: held
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - report
                        env:
                          - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                          - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                          - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                          - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                          - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                          - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                        envFrom:
                          - configMapRef:
                              name: held
                          - secretRef:
                              name: held
                              optional: true
                        image: registry.example.com/held:2
                        name: held-report
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: held
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: held-report
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/held:2","migration":{"id":"2a2de835d929490b","result":"Failed","job":"a821c91c-9b55-49f0-82ed-8934e6bda132"},"alone":["held-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: 61e5926268314b53
      creationTimestamp: "2027-01-06T14:39:53Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: held.2
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 2e38024b-cd60-4fc7-8f53-6b871234647c
    revision: 2
  /registry/controllerrevisions/payments/shop.1:
    apiVersion: apps/v1
    data:
      processes:
        - deployment:
            replicas: 3
            strategy:
              rollingUpdate:
                maxSurge: 25%
                maxUnavailable: 0
              type: RollingUpdate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                  platform.steward.sh/files-hash: 36b5e25d97b6909a
                labels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: shop
                  platform.steward.sh/application: shop
              spec:
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: shop-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: shop-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: shop-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: shop-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: shop-db-app}}}
                      - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: shop-cache}}}
                      - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: shop-cache}}}
                      - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: shop-cache}}}
                      - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-cache}}}
                      - {name: RABBITMQ_HOST, valueFrom: {secretKeyRef: {key: host, name: shop-queue-default-user}}}
                      - {name: RABBITMQ_PORT, valueFrom: {secretKeyRef: {key: port, name: shop-queue-default-user}}}
                      - {name: RABBITMQ_USER, valueFrom: {secretKeyRef: {key: username, name: shop-queue-default-user}}}
                      - {name: RABBITMQ_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-queue-default-user}}}
                      - {name: AMQP_URL, value: 'amqp://$(RABBITMQ_USER):$(RABBITMQ_PASSWORD)@$(RABBITMQ_HOST):$(RABBITMQ_PORT)'}
                    envFrom:
                      - configMapRef:
                          name: shop
                      - secretRef:
                          name: shop
                          optional: true
                    image: registry.example.com/shop:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: shop
                    ports:
                      - containerPort: 8080
                        name: http
                        protocol: TCP
                    readinessProbe:
                      httpGet:
                        path: /healthz
                        port: http
                      periodSeconds: 5
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /etc/shop/config.yaml
                        name: files
                        readOnly: true
                        subPath: a4c06db10f5a1656
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: shop
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: shop
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: shop-files
                    name: files
          hashed:
            - kind: Secret
              name: shop
            - key: uri
              kind: Secret
              name: shop-db-app
            - key: host
              kind: Secret
              name: shop-db-app
            - key: port
              kind: Secret
              name: shop-db-app
            - key: username
              kind: Secret
              name: shop-db-app
            - key: password
              kind: Secret
              name: shop-db-app
            - key: dbname
              kind: Secret
              name: shop-db-app
            - key: uri
              kind: Secret
              name: shop-cache
            - key: host
              kind: Secret
              name: shop-cache
            - key: port
              kind: Secret
              name: shop-cache
            - key: password
              kind: Secret
              name: shop-cache
            - key: connection_string
              kind: Secret
              name: shop-queue-default-user
            - key: host
              kind: Secret
              name: shop-queue-default-user
            - key: port
              kind: Secret
              name: shop-queue-default-user
            - key: username
              kind: Secret
              name: shop-queue-default-user
            - key: password
              kind: Secret
              name: shop-queue-default-user
          name: shop
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/shop:1","files":"shop-files","served":"2027-01-06T14:39:52Z","turn":1,"database":"6a9edf6d-7683-4ecf-b95c-1bb9b313403c"}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a1c7b4ffab9ac851
        terdut.ryuvia.com/applied: 99ea9259d682205e
      creationTimestamp: "2027-01-06T14:39:53Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: c7cc06b4-0327-47f9-9445-99db2767047a
    revision: 1
  /registry/controllerrevisions/search/wiki.1:
    apiVersion: apps/v1
    data:
      processes:
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: wiki
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: wiki
                  platform.steward.sh/application: wiki
                  platform.steward.sh/volume: wiki-data
              spec:
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - labelSelector:
                          matchLabels:
                            platform.steward.sh/volume: wiki-data
                        topologyKey: kubernetes.io/hostname
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                      - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                      - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                      - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                      - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
                    envFrom:
                      - secretRef:
                          name: wiki.secret-key
                      - secretRef:
                          name: wiki.signing-key
                      - configMapRef:
                          name: wiki
                      - secretRef:
                          name: wiki
                          optional: true
                    image: registry.example.com/wiki:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: wiki
                    ports:
                      - containerPort: 8080
                        name: http
                        protocol: TCP
                    readinessProbe:
                      periodSeconds: 5
                      tcpSocket:
                        port: http
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /var/lib/wiki
                        name: data
                        subPath: uploads
                enableServiceLinks: false
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: wiki
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: wiki
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - name: data
                    persistentVolumeClaim:
                      claimName: wiki-data
          hashed:
            - kind: Secret
              name: wiki
            - key: uri
              kind: Secret
              name: wiki-db-app
            - key: host
              kind: Secret
              name: wiki-db-app
            - key: port
              kind: Secret
              name: wiki-db-app
            - key: username
              kind: Secret
              name: wiki-db-app
            - key: password
              kind: Secret
              name: wiki-db-app
            - key: dbname
              kind: Secret
              name: wiki-db-app
            - key: uri
              kind: Secret
              name: wiki-cache
            - key: host
              kind: Secret
              name: wiki-cache
            - key: port
              kind: Secret
              name: wiki-cache
            - key: password
              kind: Secret
              name: wiki-cache
            - key: SECRET_KEY
              kind: Secret
              name: wiki.secret-key
            - key: SIGNING_KEY
              kind: Secret
              name: wiki.signing-key
          name: wiki
        - deployment:
            replicas: 2
            strategy:
              rollingUpdate:
                maxSurge: 25%
                maxUnavailable: 0
              type: RollingUpdate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "2"
                labels:
                  app.kubernetes.io/instance: wiki
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: wiki
                  platform.steward.sh/application: wiki.index
                  platform.steward.sh/process-of: wiki
                  platform.steward.sh/volume: wiki-data
              spec:
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - labelSelector:
                          matchLabels:
                            platform.steward.sh/volume: wiki-data
                        topologyKey: kubernetes.io/hostname
                automountServiceAccountToken: false
                containers:
                  - args:
                      - index
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                      - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                      - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                      - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                      - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
                    envFrom:
                      - secretRef:
                          name: wiki.secret-key
                      - secretRef:
                          name: wiki.signing-key
                      - configMapRef:
                          name: wiki
                      - secretRef:
                          name: wiki
                          optional: true
                    image: registry.example.com/wiki:1
                    name: wiki-index
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /var/lib/wiki
                        name: data
                        subPath: uploads
                enableServiceLinks: false
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: wiki
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: wiki.index
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - name: data
                    persistentVolumeClaim:
                      claimName: wiki-data
          hashed:
            - kind: Secret
              name: wiki
            - key: uri
              kind: Secret
              name: wiki-db-app
            - key: host
              kind: Secret
              name: wiki-db-app
            - key: port
              kind: Secret
              name: wiki-db-app
            - key: username
              kind: Secret
              name: wiki-db-app
            - key: password
              kind: Secret
              name: wiki-db-app
            - key: dbname
              kind: Secret
              name: wiki-db-app
            - key: uri
              kind: Secret
              name: wiki-cache
            - key: host
              kind: Secret
              name: wiki-cache
            - key: port
              kind: Secret
              name: wiki-cache
            - key: password
              kind: Secret
              name: wiki-cache
            - key: SECRET_KEY
              kind: Secret
              name: wiki.secret-key
            - key: SIGNING_KEY
              kind: Secret
              name: wiki.signing-key
          name: wiki-index
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: wiki.tidy
              spec:
                activeDeadlineSeconds: 3600
                backoffLimit: 0
                podFailurePolicy:
                  rules:
                    - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
                template:
                  metadata:
                    annotations:
                      platform.steward.sh/defaults: "3"
                    labels:
                      app.kubernetes.io/instance: wiki
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: wiki
                      platform.steward.sh/application: wiki.tidy
                      platform.steward.sh/process-of: wiki
                      platform.steward.sh/volume: wiki-data
                  spec:
                    affinity:
                      podAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          - labelSelector:
                              matchLabels:
                                platform.steward.sh/volume: wiki-data
                            topologyKey: kubernetes.io/hostname
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - tidy
                        env:
                          - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                          - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                          - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                          - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                          - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                          - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                          - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                          - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                          - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                          - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
                        envFrom:
                          - secretRef:
                              name: wiki.secret-key
                          - secretRef:
                              name: wiki.signing-key
                          - configMapRef:
                              name: wiki
                          - secretRef:
                              name: wiki
                              optional: true
                        image: registry.example.com/wiki:1
                        name: wiki-tidy
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                        volumeMounts:
                          - mountPath: /var/lib/wiki
                            name: data
                            subPath: uploads
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      fsGroup: 1000
                      fsGroupChangePolicy: OnRootMismatch
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: wiki
                    volumes:
                      - name: data
                        persistentVolumeClaim:
                          claimName: wiki-data
            schedule: 0 3 * * *
            timeZone: Etc/UTC
          name: wiki-tidy
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/wiki:1","migration":{"id":"54c5fd67bb16c483","result":"Succeeded"},"served":"2027-01-06T14:39:52Z","turn":1,"database":"dc6f2c79-70d6-4bbc-b054-610b9e571853","volume":"cb89d039-ad9f-4d89-ae24-8f5fdbab2cd7","alone":["wiki"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 526c13cdfdb1af24
      creationTimestamp: "2027-01-06T14:39:53Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: wiki.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 6fb59fea-3cdb-4f6e-9fd4-aeef35d4df26
    revision: 1
  /registry/cronjobs/payments/held-report:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        terdut.ryuvia.com/applied: d3a4b9744c4c574e
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held.report
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: held-report
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: c5d118fa-a644-49fa-bc23-daeb24922f93
    spec:
      concurrencyPolicy: Forbid
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            platform.steward.sh/application: held.report
        spec:
          activeDeadlineSeconds: 3600
          backoffLimit: 0
          podFailurePolicy:
            rules:
              - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
          template:
            metadata:
              annotations:
                platform.steward.sh/defaults: "2"
              labels:
                app.kubernetes.io/instance: held
                app.kubernetes.io/managed-by: terdut-operator
                app.kubernetes.io/name: held
                platform.steward.sh/application: held.report
                platform.steward.sh/process-of: held
            spec:
              automountServiceAccountToken: false
              containers:
                - args:
                    - report
                  env:
                    - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                    - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                    - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                    - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                    - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                    - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
                  envFrom:
                    - configMapRef:
                        name: held
                    - secretRef:
                        name: held
                        optional: true
                  image: registry.example.com/held:1
                  imagePullPolicy: IfNotPresent
                  name: held-report
                  resources:
                    requests:
                      cpu: 100m
                      memory: 128Mi
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
              dnsPolicy: ClusterFirst
              enableServiceLinks: false
              restartPolicy: Never
              schedulerName: default-scheduler
              securityContext:
                seccompProfile:
                  type: RuntimeDefault
              serviceAccount: held
              serviceAccountName: held
              terminationGracePeriodSeconds: 30
      schedule: 0 6 * * *
      successfulJobsHistoryLimit: 3
      suspend: false
      timeZone: Etc/UTC
    status: {}
  /registry/cronjobs/search/wiki-tidy:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: c0698317194b0dbe
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.tidy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-tidy"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: wiki-tidy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: aba7cb5a-108f-4ebd-b25a-136b6eac2cbd
    spec:
      concurrencyPolicy: Forbid
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            platform.steward.sh/application: wiki.tidy
        spec:
          activeDeadlineSeconds: 3600
          backoffLimit: 0
          podFailurePolicy:
            rules:
              - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
          template:
            metadata:
              annotations:
                platform.steward.sh/defaults: "3"
              labels:
                app.kubernetes.io/instance: wiki
                app.kubernetes.io/managed-by: terdut-operator
                app.kubernetes.io/name: wiki
                platform.steward.sh/application: wiki.tidy
                platform.steward.sh/process-of: wiki
                platform.steward.sh/volume: wiki-data
            spec:
              affinity:
                podAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - labelSelector:
                        matchLabels:
                          platform.steward.sh/volume: wiki-data
                      topologyKey: kubernetes.io/hostname
              automountServiceAccountToken: false
              containers:
                - args:
                    - tidy
                  env:
                    - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                    - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                    - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                    - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                    - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                    - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                    - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                    - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                    - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                    - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
                  envFrom:
                    - secretRef:
                        name: wiki.secret-key
                    - secretRef:
                        name: wiki.signing-key
                    - configMapRef:
                        name: wiki
                    - secretRef:
                        name: wiki
                        optional: true
                  image: registry.example.com/wiki:1
                  imagePullPolicy: IfNotPresent
                  name: wiki-tidy
                  resources:
                    requests:
                      cpu: 100m
                      memory: 128Mi
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
                  volumeMounts:
                    - mountPath: /var/lib/wiki
                      name: data
                      subPath: uploads
              dnsPolicy: ClusterFirst
              enableServiceLinks: false
              restartPolicy: Never
              schedulerName: default-scheduler
              securityContext:
                fsGroup: 1000
                fsGroupChangePolicy: OnRootMismatch
                seccompProfile:
                  type: RuntimeDefault
              serviceAccount: wiki
              serviceAccountName: wiki
              terminationGracePeriodSeconds: 30
              volumes:
                - name: data
                  persistentVolumeClaim:
                    claimName: wiki-data
      schedule: 0 3 * * *
      successfulJobsHistoryLimit: 3
      suspend: false
      timeZone: Etc/UTC
    status: {}
  /registry/databases.spotahome.com/redisfailovers/payments/shop-cache:
    apiVersion: databases.spotahome.com/v1
    kind: RedisFailover
    metadata:
      annotations:
        platform.steward.sh/made-for: 45862477ff0065a84f9cc7696abd494a
        terdut.ryuvia.com/applied: 687115c129e0db9a
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: databases.spotahome.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:auth': {'f:secretPath': {}}, 'f:engine': {}, 'f:labelWhitelist': {}, 'f:redis': {'f:command': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:terminationGracePeriod': {}}, 'f:sentinel': {'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: b1a19586-bedf-4918-ba8f-d784bda9073a
    spec:
      auth:
        secretPath: shop-cache
      engine: Valkey
      labelWhitelist:
        - ^$
      redis:
        command:
          - valkey-server
          - /redis/redis.conf
          - --maxmemory
          - "402653184"
          - --maxmemory-policy
          - allkeys-lru
        image: docker.io/valkey/valkey:8.1
        imagePullPolicy: IfNotPresent
        replicas: 3
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 100m
            memory: 512Mi
        securityContext:
          fsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
        terminationGracePeriod: 60
      sentinel:
        image: docker.io/valkey/valkey:8.1
        imagePullPolicy: IfNotPresent
        replicas: 3
        resources:
          limits:
            memory: 64Mi
          requests:
            cpu: 100m
            memory: 64Mi
        securityContext:
          fsGroup: 1000
          runAsNonRoot: true
          runAsUser: 1000
          seccompProfile:
            type: RuntimeDefault
  /registry/deployments/oncall/database:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e55f4aeacf0b3913
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}, 'k:{"uid":"f987b503-74f8-4cb0-9148-2be737e78161"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-26T10:14:40Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: f987b503-74f8-4cb0-9148-2be737e78161}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: b515236c-7b1d-44fc-ab18-80d40dcae537
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app.kubernetes.io/instance: database
          app.kubernetes.io/name: terdut-server
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            terdut.ryuvia.com/secrets-hash: 7b078cabca8daf8ee41829f8427cb857
          labels:
            app.kubernetes.io/instance: database
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: terdut-server
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: TERDUT_DATABASE_URL, value: 'postgres://terdut@postgres.oncall.svc:5432/terdut?sslmode=require'}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: terdut.postgres.credentials.postgresql.acid.zalan.do}}}
                - {name: TERDUT_LISTEN_ADDR, value: ':8080'}
                - {name: TERDUT_BASE_URL, value: 'http://database.oncall.svc:8080'}
                - {name: TERDUT_PASSWORD_LOGIN, value: "true"}
              image: git.ryuvia.com/niklas/terdut-server:v0.10.2
              imagePullPolicy: IfNotPresent
              livenessProbe:
                failureThreshold: 6
                periodSeconds: 20
                successThreshold: 1
                tcpSocket:
                  port: http
                timeoutSeconds: 5
              name: terdut-server
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                httpGet:
                  path: /healthz
                  port: http
                  scheme: HTTP
                periodSeconds: 5
                successThreshold: 1
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 50m
                  memory: 64Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                readOnlyRootFilesystem: true
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /tmp
                  name: tmp
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 30
          volumes:
            - emptyDir: {}
              name: tmp
    status:
      availableReplicas: 1
      observedGeneration: 1
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/oncall/mirrored:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3affef463ce05c10
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"d4322cfc-7a2a-4adf-b863-179dd841bfbf"}': {}, 'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-26T10:14:40Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: d4322cfc-7a2a-4adf-b863-179dd841bfbf}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: d7683fd8-c7b1-4aca-b727-71597d772d03
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app.kubernetes.io/instance: mirrored
          app.kubernetes.io/name: terdut-server
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            terdut.ryuvia.com/secrets-hash: 51ed500473a9d38e889cc05a9a8b722d
          labels:
            app.kubernetes.io/instance: mirrored
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: terdut-server
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: TERDUT_DATABASE_URL, value: 'postgres://terdut@db/mirrored'}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: db}}}
                - {name: TERDUT_LISTEN_ADDR, value: ':8080'}
                - {name: TERDUT_BASE_URL, value: 'http://mirrored.oncall.svc:8080'}
                - {name: TERDUT_PASSWORD_LOGIN, value: "true"}
              image: git.ryuvia.com/niklas/terdut-server:v0.10.2
              imagePullPolicy: IfNotPresent
              livenessProbe:
                failureThreshold: 6
                periodSeconds: 20
                successThreshold: 1
                tcpSocket:
                  port: http
                timeoutSeconds: 5
              name: terdut-server
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                httpGet:
                  path: /healthz
                  port: http
                  scheme: HTTP
                periodSeconds: 5
                successThreshold: 1
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 50m
                  memory: 64Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                readOnlyRootFilesystem: true
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /tmp
                  name: tmp
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 30
          volumes:
            - emptyDir: {}
              name: tmp
    status:
      availableReplicas: 1
      observedGeneration: 1
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/oncall/scoped:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6558bda251ad257b
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7cf01991-d572-4b4d-a1d3-b990063c685c"}': {}, 'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-26T10:14:40Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 7cf01991-d572-4b4d-a1d3-b990063c685c}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: 4e61eb8b-40b9-425c-9d28-1186e7b2e713
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          app.kubernetes.io/instance: scoped
          app.kubernetes.io/name: terdut-server
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            terdut.ryuvia.com/secrets-hash: 8d2d05419a987078b00db931cfb75d7a
          labels:
            app.kubernetes.io/instance: scoped
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: terdut-server
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: TERDUT_DATABASE_URL, value: 'postgres://terdut@db/scoped'}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: db}}}
                - {name: TERDUT_LISTEN_ADDR, value: ':8080'}
                - {name: TERDUT_BASE_URL, value: 'https://oncall.example.com'}
                - {name: TERDUT_NTFY_URL, value: 'https://ntfy.example.com'}
                - {name: TERDUT_NTFY_TOKEN, valueFrom: {secretKeyRef: {key: token, name: ntfy}}}
                - {name: TERDUT_PASSWORD_LOGIN, value: "true"}
              image: git.ryuvia.com/niklas/terdut-server:v0.10.2
              imagePullPolicy: IfNotPresent
              livenessProbe:
                failureThreshold: 6
                periodSeconds: 20
                successThreshold: 1
                tcpSocket:
                  port: http
                timeoutSeconds: 5
              name: terdut-server
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                httpGet:
                  path: /healthz
                  port: http
                  scheme: HTTP
                periodSeconds: 5
                successThreshold: 1
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 50m
                  memory: 64Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                readOnlyRootFilesystem: true
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /tmp
                  name: tmp
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 30
          volumes:
            - emptyDir: {}
              name: tmp
    status:
      availableReplicas: 1
      observedGeneration: 1
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/payments/held:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: fc83d8fa7f541e195fc63e3cb358bcec
        platform.steward.sh/kept-edits: ""
        platform.steward.sh/migration: d4dd445bb28fb4ff
        platform.steward.sh/revision: "1"
        terdut.ryuvia.com/applied: eef48d0bd049bf8b
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 3
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/kept-edits': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 8f6610fd-1e45-4e01-8360-fe62bcef4d74
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: held
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/secrets-hash: fc83d8fa7f541e195fc63e3cb358bcec
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            platform.steward.sh/application: held
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
              envFrom:
                - configMapRef:
                    name: held
                - secretRef:
                    name: held
                    optional: true
              image: registry.example.com/held:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: held
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                periodSeconds: 5
                successThreshold: 1
                tcpSocket:
                  port: http
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: held
          serviceAccountName: held
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: held
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 2
      observedGeneration: 3
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/deployments/payments/held-mail:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: 10250dad85121af7d5e3b4f039a58024
        platform.steward.sh/revision: "1"
        terdut.ryuvia.com/applied: dbd4f005a32b8ca0
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 3
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held.mail
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: held-mail
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 0c8deacf-0fba-458f-88c2-4debb1d4d61c
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: held.mail
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/secrets-hash: 10250dad85121af7d5e3b4f039a58024
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            platform.steward.sh/application: held.mail
            platform.steward.sh/process-of: held
        spec:
          automountServiceAccountToken: false
          containers:
            - args:
                - mail
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
              envFrom:
                - configMapRef:
                    name: held
                - secretRef:
                    name: held
                    optional: true
              image: registry.example.com/held:1
              imagePullPolicy: IfNotPresent
              name: held-mail
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: held
          serviceAccountName: held
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: held.mail
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 1
      observedGeneration: 3
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/payments/shop:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a1c7b4ffab9ac851
        platform.steward.sh/template-hash: 950ef442a3d97f3d
        terdut.ryuvia.com/applied: bf01d1ce3a5d44a4
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"shop"}': {.: {}, 'f:env': {'k:{"name":"AMQP_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_USER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/shop/config.yaml"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 72e8c02c-f2be-4550-bf6f-2b5099a9de02
    spec:
      progressDeadlineSeconds: 600
      replicas: 3
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: shop
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/files-hash: 36b5e25d97b6909a
            platform.steward.sh/secrets-hash: 9e8da4e86b3a332800e46a9b05b90325
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: shop-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: shop-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: shop-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: shop-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: shop-db-app}}}
                - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: shop-cache}}}
                - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: shop-cache}}}
                - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: shop-cache}}}
                - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-cache}}}
                - {name: RABBITMQ_HOST, valueFrom: {secretKeyRef: {key: host, name: shop-queue-default-user}}}
                - {name: RABBITMQ_PORT, valueFrom: {secretKeyRef: {key: port, name: shop-queue-default-user}}}
                - {name: RABBITMQ_USER, valueFrom: {secretKeyRef: {key: username, name: shop-queue-default-user}}}
                - {name: RABBITMQ_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-queue-default-user}}}
                - {name: AMQP_URL, value: 'amqp://$(RABBITMQ_USER):$(RABBITMQ_PASSWORD)@$(RABBITMQ_HOST):$(RABBITMQ_PORT)'}
              envFrom:
                - configMapRef:
                    name: shop
                - secretRef:
                    name: shop
                    optional: true
              image: registry.example.com/shop:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: shop
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                httpGet:
                  path: /healthz
                  port: http
                  scheme: HTTP
                periodSeconds: 5
                successThreshold: 1
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /etc/shop/config.yaml
                  name: files
                  readOnly: true
                  subPath: a4c06db10f5a1656
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: shop
          serviceAccountName: shop
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: shop
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - configMap:
                defaultMode: 420
                name: shop-files
              name: files
    status:
      availableReplicas: 3
      observedGeneration: 2
      readyReplicas: 3
      replicas: 3
      updatedReplicas: 3
  /registry/deployments/search/wiki:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/key-sources: SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        platform.steward.sh/migration: 54c5fd67bb16c483
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        platform.steward.sh/template-hash: 985f82e760784ba4
        terdut.ryuvia.com/applied: 026c49149d59395a
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 4
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 5c0a4a0c-51a1-4eb9-a1a5-6059abc0e5c0
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: wiki
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/secrets-hash: 65ac8c0acf9f20e1e5763eef28c59786
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            platform.steward.sh/application: wiki
            platform.steward.sh/volume: wiki-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      platform.steward.sh/volume: wiki-data
                  topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
              envFrom:
                - secretRef:
                    name: wiki.secret-key
                - secretRef:
                    name: wiki.signing-key
                - configMapRef:
                    name: wiki
                - secretRef:
                    name: wiki
                    optional: true
              image: registry.example.com/wiki:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: wiki
              ports:
                - containerPort: 8080
                  name: http
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                periodSeconds: 5
                successThreshold: 1
                tcpSocket:
                  port: http
                timeoutSeconds: 1
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /var/lib/wiki
                  name: data
                  subPath: uploads
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: wiki
          serviceAccountName: wiki
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: wiki
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: wiki-data
    status:
      availableReplicas: 1
      observedGeneration: 4
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/wiki-cache:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/template-hash: 0c08558b99203f14
        terdut.ryuvia.com/applied: 5fb85c130eaf9100
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"cache"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":6379,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 36434f39-363b-4c42-8fd3-b4fdc6cdadca
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: wiki-cache
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/secrets-hash: e6bfef7cc35050f0b2e0c90d29522679
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            platform.steward.sh/application: wiki-cache
        spec:
          automountServiceAccountToken: false
          containers:
            - args:
                - valkey-server
                - --save
                - ""
                - --requirepass
                - $(PASSWORD)
                - --maxmemory
                - "402653184"
                - --maxmemory-policy
                - noeviction
                - --dir
                - /data
                - --appendonly
                - yes
              env:
                - {name: PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
              image: docker.io/valkey/valkey:8.1
              imagePullPolicy: IfNotPresent
              name: cache
              ports:
                - containerPort: 6379
                  name: redis
                  protocol: TCP
              readinessProbe:
                failureThreshold: 3
                periodSeconds: 5
                successThreshold: 1
                tcpSocket:
                  port: redis
                timeoutSeconds: 1
              resources:
                limits:
                  memory: 512Mi
                requests:
                  cpu: 100m
                  memory: 512Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /data
                  name: data
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 999
            fsGroupChangePolicy: OnRootMismatch
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 30
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: wiki-cache
    status:
      availableReplicas: 1
      observedGeneration: 2
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/wiki-index:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        platform.steward.sh/template-hash: fcb8fe8c69a3f909
        terdut.ryuvia.com/applied: c6c02047281697a9
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 4
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.index
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-index"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:53Z"}
      name: wiki-index
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 025a5aad-7f2e-4662-8d3e-2f57435b7644
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: wiki.index
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
            platform.steward.sh/secrets-hash: c56368a8703cd9d52e90486cf308deef
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            platform.steward.sh/application: wiki.index
            platform.steward.sh/process-of: wiki
            platform.steward.sh/volume: wiki-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      platform.steward.sh/volume: wiki-data
                  topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
            - args:
                - index
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
              envFrom:
                - secretRef:
                    name: wiki.secret-key
                - secretRef:
                    name: wiki.signing-key
                - configMapRef:
                    name: wiki
                - secretRef:
                    name: wiki
                    optional: true
              image: registry.example.com/wiki:1
              imagePullPolicy: IfNotPresent
              name: wiki-index
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /var/lib/wiki
                  name: data
                  subPath: uploads
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: wiki
          serviceAccountName: wiki
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: wiki.index
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: wiki-data
    status:
      availableReplicas: 2
      observedGeneration: 4
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/gateway.networking.k8s.io/httproutes/oncall/scoped:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7a7c31efb551a976
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7cf01991-d572-4b4d-a1d3-b990063c685c"}': {}, 'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:47Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 7cf01991-d572-4b4d-a1d3-b990063c685c}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: 46a35897-9fc5-4f77-98e9-de4295f1a202
    spec:
      hostnames:
        - oncall.example.com
      parentRefs:
        - group: gateway.networking.k8s.io
          kind: Gateway
          name: public
          namespace: edge
      rules:
        - {backendRefs: [{group: "", kind: Service, name: scoped, port: 8080, weight: 1}], matches: [{path: {type: PathPrefix, value: /}}]}
    status:
      parents:
        - conditions:
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Accepted, status: "True", type: Accepted}
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: ResolvedRefs, status: "True", type: ResolvedRefs}
          controllerName: example.com/gateway
          parentRef:
            group: gateway.networking.k8s.io
            kind: Gateway
            name: public
            namespace: edge
  /registry/gateway.networking.k8s.io/httproutes/payments/shop:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7fb0b42f30e22723
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:47Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 151a07d2-5a75-44ac-8b3f-1dfea21de26c
    spec:
      hostnames:
        - shop.example.com
      parentRefs:
        - group: gateway.networking.k8s.io
          kind: Gateway
          name: public
          namespace: edge
      rules:
        - {backendRefs: [{group: "", kind: Service, name: shop, port: 8080, weight: 1}], matches: [{path: {type: PathPrefix, value: /}}]}
    status:
      parents:
        - conditions:
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Accepted, status: "True", type: Accepted}
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: ResolvedRefs, status: "True", type: ResolvedRefs}
          controllerName: example.com/gateway
          parentRef:
            group: gateway.networking.k8s.io
            kind: Gateway
            name: public
            namespace: edge
  /registry/horizontalpodautoscalers/payments/shop:
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3d149240360be5d6
      creationTimestamp: "2026-12-26T10:14:42Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: autoscaling/v2, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:maxReplicas': {}, 'f:metrics': {}, 'f:minReplicas': {}, 'f:scaleTargetRef': {'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 483b2c71-0006-4626-93da-0c9297c69103
    spec:
      maxReplicas: 6
      metrics:
        - resource:
            name: cpu
            target:
              averageUtilization: 70
              type: Utilization
          type: Resource
      minReplicas: 3
      scaleTargetRef:
        apiVersion: apps/v1
        kind: Deployment
        name: shop
    status:
      currentMetrics: null
      desiredReplicas: 0
  /registry/jobs/payments/held-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 2a2de835d929490b
        terdut.ryuvia.com/applied: 0936a7fb27d158a9
      creationTimestamp: "2026-12-26T10:14:58Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held.migration
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"0f986a77-0991-43cc-a3e2-1d8678b9d98f"}': {}, 'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:58Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}, 'f:failed': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:59Z"}
      name: held-migration
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: held-db, uid: 0f986a77-0991-43cc-a3e2-1d8678b9d98f}
      uid: a821c91c-9b55-49f0-82ed-8934e6bda132
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podFailurePolicy:
        rules:
          - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
      podReplacementPolicy: Failed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: a821c91c-9b55-49f0-82ed-8934e6bda132
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            batch.kubernetes.io/controller-uid: a821c91c-9b55-49f0-82ed-8934e6bda132
            batch.kubernetes.io/job-name: held-migration
            controller-uid: a821c91c-9b55-49f0-82ed-8934e6bda132
            job-name: held-migration
            platform.steward.sh/application: held.migration
            platform.steward.sh/process-of: held
        spec:
          automountServiceAccountToken: false
          containers:
            - args:
                - migrate
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: held-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: held-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: held-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: held-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: held-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: held-db-app}}}
              envFrom:
                - configMapRef:
                    name: held
                - secretRef:
                    name: held
                    optional: true
              image: registry.example.com/held:2
              imagePullPolicy: IfNotPresent
              name: held-migration
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: held
          serviceAccountName: held
          terminationGracePeriodSeconds: 30
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, reason: BackoffLimitExceeded, status: "True", type: FailureTarget}
        - {lastProbeTime: null, lastTransitionTime: null, reason: BackoffLimitExceeded, status: "True", type: Failed}
      failed: 1
      startTime: "2026-12-26T10:14:59Z"
  /registry/jobs/search/wiki-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 54c5fd67bb16c483
        terdut.ryuvia.com/applied: 083b4db7c3b56bad
      creationTimestamp: "2026-12-26T10:14:51Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.migration
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}, 'k:{"uid":"dc6f2c79-70d6-4bbc-b054-610b9e571853"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:51Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:52Z"}
      name: wiki-migration
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: dc6f2c79-70d6-4bbc-b054-610b9e571853}
      uid: bc787c09-6633-4630-99df-73c05331c3e5
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podFailurePolicy:
        rules:
          - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
      podReplacementPolicy: Failed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: bc787c09-6633-4630-99df-73c05331c3e5
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "2"
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            batch.kubernetes.io/controller-uid: bc787c09-6633-4630-99df-73c05331c3e5
            batch.kubernetes.io/job-name: wiki-migration
            controller-uid: bc787c09-6633-4630-99df-73c05331c3e5
            job-name: wiki-migration
            platform.steward.sh/application: wiki.migration
            platform.steward.sh/process-of: wiki
            platform.steward.sh/volume: wiki-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      platform.steward.sh/volume: wiki-data
                  topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
            - args:
                - migrate
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: wiki-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: wiki-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: wiki-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: wiki-db-app}}}
                - {name: REDIS_URL, valueFrom: {secretKeyRef: {key: uri, name: wiki-cache}}}
                - {name: REDIS_HOST, valueFrom: {secretKeyRef: {key: host, name: wiki-cache}}}
                - {name: REDIS_PORT, valueFrom: {secretKeyRef: {key: port, name: wiki-cache}}}
                - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: wiki-cache}}}
              envFrom:
                - secretRef:
                    name: wiki.secret-key
                - secretRef:
                    name: wiki.signing-key
                - configMapRef:
                    name: wiki
                - secretRef:
                    name: wiki
                    optional: true
              image: registry.example.com/wiki:1
              imagePullPolicy: IfNotPresent
              name: wiki-migration
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /var/lib/wiki
                  name: data
                  subPath: uploads
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: wiki
          serviceAccountName: wiki
          terminationGracePeriodSeconds: 30
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: wiki-data
    status:
      completionTime: "2026-12-26T10:14:52Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-26T10:14:52Z"
      succeeded: 1
  /registry/limitranges/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: LimitRange
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a32dec2d99744122
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:limits': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 6b6cf479-c836-467d-a213-2f69324c2b48
    spec:
      limits:
        - default:
            cpu: 500m
            memory: 512Mi
          defaultRequest:
            cpu: 50m
            memory: 64Mi
          type: Container
  /registry/monitoring.coreos.com/alertmanagerconfigs/payments/shop:
    apiVersion: monitoring.coreos.com/v1alpha1
    kind: AlertmanagerConfig
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5133ec978cadf9dd
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:receivers': {}, 'f:route': {'f:groupBy': {}, 'f:matchers': {}, 'f:receiver': {}, 'f:repeatInterval': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 8c06d74d-8320-4bb3-9c9f-0bcf350cad4c
    spec:
      receivers:
        - name: team
          webhookConfigs:
            - urlSecret:
                key: internalURL
                name: shop-terdut-webhook
      route:
        groupBy:
          - alertname
        matchers:
          - matchType: =
            name: application
            value: shop
          - matchType: =
            name: severity
            value: critical
          - matchType: =
            name: namespace
            value: payments
        receiver: team
        repeatInterval: 1h
  /registry/monitoring.coreos.com/podmonitors/payments/held-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 367bdecd796b478e
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: held-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 55bbcc0f-5c40-4317-890c-987520be4426
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: held-db
  /registry/monitoring.coreos.com/podmonitors/payments/shop-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ce36b6854bd6552e
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 7777267a-ca24-4d00-862b-725dc980f505
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: shop-db
  /registry/monitoring.coreos.com/podmonitors/payments/shop.queue:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5762d6da77578eae
      creationTimestamp: "2027-01-06T14:39:53Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:app.kubernetes.io/component': {}, 'f:app.kubernetes.io/name': {}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop.queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 239bf5bb-c036-4910-88c1-e5aa8331bcea
    spec:
      podMetricsEndpoints:
        - port: prometheus
      selector:
        matchLabels:
          app.kubernetes.io/component: rabbitmq
          app.kubernetes.io/name: shop-queue
  /registry/monitoring.coreos.com/podmonitors/search/repaired-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d4e9e2f3a0659349
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: repaired
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"844a91be-eee1-40b4-898f-a4ce069da839"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: repaired-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 844a91be-eee1-40b4-898f-a4ce069da839}
      uid: 3c1f0d91-89dd-46bd-9c2d-2ef4d8b2d2df
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: repaired-db
  /registry/monitoring.coreos.com/podmonitors/search/wiki-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0a721295118cebe3
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: e915116d-bcc4-45ac-a290-cdee9461126e
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: wiki-db
  /registry/monitoring.coreos.com/prometheusrules/payments/held:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a630cf33a03b01f1
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 3
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: f39485c4-f6aa-47aa-8a08-fa1874582dcf
    spec:
      groups:
        - interval: 1m
          name: held
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",status!=""}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",status=~"5.."}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the 30-day error budget for 99.5% availability will be used up within 5 days. Check the most recent changes (kubectl terdut history -n payments held) and look for errors with kubectl terdut logs -n payments held.', summary: many requests to held are failing}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) >= 10)', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, held will miss its 30-day objective of 99.5% availability. Check the most recent changes (kubectl terdut history -n payments held) and look for errors with kubectl terdut logs -n payments held.', summary: the error rate of held has exceeded its objective for a long time}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[3d]) >= 10)', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: RequestsFail, annotations: {description: 'Unlike the error budget alerts, this alert also fires for a service with little traffic. Check the most recent changes (kubectl terdut history -n payments held) and look for errors with kubectl terdut logs -n payments held.', summary: over 5% of requests to held failed in the last day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) >= 10', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: MetricsDown, annotations: {description: 'The pods may be hanging. Until they are scraped again, failed requests do not raise an alert. The Targets page of Prometheus shows the scrape error.', summary: Prometheus can no longer scrape any pod of held}, expr: 'max(up{namespace="payments",job="held"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d]) unless on () kube_deployment_spec_replicas{namespace="payments",deployment="held"} == 0', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus has not found any of the supported request counters. Check port, path and requestCounter in spec.observability.metrics of Application payments/held, or set enabled: false there to turn off scraping. If the program''s metric and label names contain dots, write them with dots in the spec too.', summary: 'held has no request metrics, so failed requests would not raise an alert'}, expr: 'max(up{namespace="payments",job="held"}) unless on() last_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d])', for: 1h, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh held shows the cause., summary: 'held is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held"}) == 0 and max(kube_deployment_spec_replicas{namespace="payments",deployment="held"}) > 0', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: PodsDegraded, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh held shows the cause., summary: held has fewer ready pods than desired}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="held"})', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: CrashLooping, annotations: {description: The container has restarted at least three times in the last 30 minutes. See kubectl terdut logs -n payments held --process workload --previous., summary: a pod of held keeps restarting}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="held",pod=~"held-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh held shows the cause., summary: 'held-mail is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="payments",deployment="held-mail"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="payments",deployment="held-mail"}) > 0 unless on () (kube_pod_deletion_timestamp{namespace="payments"} > time() and on (pod) (kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"held-mail-[a-z0-9]+"} unless on (node) kube_node_status_condition{condition="Ready",status="true"} == 0))', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: PodsDegraded, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh held shows the cause., summary: held-mail has fewer ready pods than desired}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held-mail"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="held-mail"})', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: CrashLooping, annotations: {description: The container has restarted at least three times in the last 30 minutes. See kubectl terdut logs -n payments held --process mail --previous., summary: a pod of held-mail keeps restarting}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="held-mail"}[30m])) >= 3', labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n payments held --process report., summary: the last run of job report of held has failed}, expr: 'max(kube_job_status_start_time{namespace="payments",job_name=~"held-report-[0-9]+"} and on (job_name) kube_job_failed{namespace="payments",job_name=~"held-report-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="payments",cronjob="held-report"}) or vector(0))', labels: {application: held, cronjob: report, namespace: payments, severity: warning, team: payments}}
            - {alert: MigrationFailed, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh held shows the cause and what to do next., summary: 'the migration of held has failed, so the new version is not being rolled out'}, expr: vector(1), labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n payments describe cluster.postgresql.cnpg.io held-db., summary: 'database held-db is down: no primary instance is responding'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"held-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="payments",pod=~"held-db-[0-9]+"} == 1)', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseRestarts, annotations: {description: 'The instance has restarted at least twice in the last hour. Check its last state with kubectl -n payments describe pod {{ $labels.pod }}. If the reason is OOMKilled, increase spec.database.size of Application payments/held.', summary: 'instance {{ $labels.pod }} of database held-db keeps restarting'}, expr: 'max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="payments",pod=~"held-db-[0-9]+",container="postgres"}[1h])) >= 2', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/held-db, and see kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: 'Prometheus has no metrics for database held-db, so an outage would not raise an alert'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"}[1d]))', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application payments/held. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: a volume of database held-db has less than 5% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application payments/held. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: a volume of database held-db has less than 15% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'At the limit, PostgreSQL rejects new connections. Each pod of held has its own connection pool, and a rollout adds pods. Make the pools smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections of Application payments/held. Changing maxConnections restarts the database.', summary: database held-db is using more than 80% of its connection limit}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"held-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"held-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }}, which runs pods of held, is not responding'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"held-[a-z0-9]+-[a-z0-9]{5}|held-mail-[a-z0-9]+-[a-z0-9]{5}|held-db-[0-9]+|held-report-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} is not responding'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(held|held-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 18c54d9005bda8d1
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 10f03f3a-7a69-41c4-bc4e-f42cf7d80e4b
    spec:
      groups:
        - interval: 1m
          name: shop
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",status!=""}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",status=~"5.."}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the 30-day error budget for 99.9% availability will be used up within 5 days. Check the most recent changes (kubectl terdut history -n payments shop) and look for errors with kubectl terdut logs -n payments shop.', summary: many requests to shop are failing}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1h]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[5m]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[30m]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) >= 10)', labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, shop will miss its 30-day objective of 99.9% availability. Check the most recent changes (kubectl terdut history -n payments shop) and look for errors with kubectl terdut logs -n payments shop.', summary: the error rate of shop has exceeded its objective for a long time}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[2h]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[3d]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) >= 10)', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: RequestsFail, annotations: {description: 'Unlike the error budget alerts, this alert also fires for a service with little traffic. Check the most recent changes (kubectl terdut history -n payments shop) and look for errors with kubectl terdut logs -n payments shop.', summary: over 5% of requests to shop failed in the last day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: MetricsDown, annotations: {description: 'The pods may be hanging. Until they are scraped again, failed requests do not raise an alert. The Targets page of Prometheus shows the scrape error.', summary: Prometheus can no longer scrape any pod of shop}, expr: 'max(up{namespace="payments",job="shop"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) unless on () kube_deployment_spec_replicas{namespace="payments",deployment="shop"} == 0', for: 15m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus has not found any of the supported request counters. Check port, path and requestCounter in spec.observability.metrics of Application payments/shop, or set enabled: false there to turn off scraping. If the program''s metric and label names contain dots, write them with dots in the spec too.', summary: 'shop has no request metrics, so failed requests would not raise an alert'}, expr: 'max(up{namespace="payments",job="shop"}) unless on() last_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d])', for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause., summary: 'shop is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="payments",deployment="shop"}) == 0 and max(kube_deployment_spec_replicas{namespace="payments",deployment="shop"}) > 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: PodsDegraded, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause., summary: shop has fewer ready pods than desired}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="shop"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="shop"})', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CrashLooping, annotations: {description: The container has restarted at least three times in the last 30 minutes. See kubectl terdut logs -n payments shop --process workload --previous., summary: a pod of shop keeps restarting}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: ScaledToMaximum, annotations: {description: 'The autoscaler has been at its limit for 30 minutes. Check the load (kubectl -n payments describe hpa shop), and raise spec.scaling.maxReplicas if the load is legitimate.', summary: shop is scaled to its maximum number of pods}, expr: 'max(kube_horizontalpodautoscaler_status_current_replicas{namespace="payments",horizontalpodautoscaler="shop"}) >= 6', for: 30m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n payments describe cluster.postgresql.cnpg.io shop-db., summary: 'database shop-db is down: no primary instance is responding'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseRestarts, annotations: {description: 'The instance has restarted at least twice in the last hour. Check its last state with kubectl -n payments describe pod {{ $labels.pod }}. If the reason is OOMKilled, increase spec.database.size of Application payments/shop.', summary: 'instance {{ $labels.pod }} of database shop-db keeps restarting'}, expr: 'max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="payments",pod=~"shop-db-[0-9]+",container="postgres"}[1h])) >= 2', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/shop-db, and see kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: 'Prometheus has no metrics for database shop-db, so an outage would not raise an alert'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"}[1d]))', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application payments/shop. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: a volume of database shop-db has less than 5% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application payments/shop. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: a volume of database shop-db has less than 15% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'At the limit, PostgreSQL rejects new connections. Each pod of shop has its own connection pool, and a rollout adds pods. Make the pools smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections of Application payments/shop. Changing maxConnections restarts the database.', summary: database shop-db is using more than 80% of its connection limit}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"shop-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"shop-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: 'The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause. If the standby does not recover, rebuild it as described in docs/operate/availability.md.', summary: 'database shop-db is missing a standby{{ range query `max by (pod) (label_replace(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}, "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}, and cannot tolerate the loss of another instance'}, expr: '0 < max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) < 2', for: 15m, labels: {application: shop, namespace: payments, severity: warning, standbys: some, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: 'Writes are blocked until a standby is available again. If the database still uses the defaults of an operator version before 0.4, writes continue without replication instead. The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause.', summary: 'database shop-db has no standby{{ range query `max by (pod) (label_replace(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}, "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}'}, expr: 'max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, standbys: none, team: payments}}
            - {alert: DatabaseSharesNode, annotations: {description: 'If that node fails, writes to the database are blocked. If the cluster has at least three nodes, set spec.database.antiAffinity of Application payments/shop to Required. To accept the risk instead, set it to Preferred.', summary: 'instances of database shop-db share node {{ $labels.node }}'}, expr: 'count by (node) (max by (node, pod) (kube_pod_info{namespace="payments",pod=~"shop-db-[0-9]+",node!=""})) > 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not being backed up, and the unarchived WAL is filling the volume. Check the ObjectStore, and see kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: database shop-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="payments",pod=~"shop-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="payments",pod=~"shop-db-[0-9]+"}) > 0', for: 15m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'List the backups with kubectl -n payments get backups.postgresql.cnpg.io, and describe any that failed. Then take a backup with kubectl terdut backup -n payments shop.', summary: database shop-db has not been backed up for 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="payments",pod=~"shop-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheDown, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause., summary: 'shop-cache is down: none of its pods is ready'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: CacheDegraded, annotations: {description: The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause., summary: cache shop-cache has fewer ready instances than desired}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="rfr-shop-cache"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheHasNoMaster, annotations: {description: The Redis operator points the Service to a new master only while all Redis servers and Sentinels are running. The output of kubectl -n payments describe application.platform.steward.sh shop shows which of them is down., summary: 'cache shop-cache is down: its Service does not point to a master'}, expr: 'count(kube_endpoint_info{namespace="payments",endpoint="shop-cache"} or kube_endpointslice_info{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}"}) unless count(kube_endpoint_address{namespace="payments",endpoint="shop-cache",ready="true"} or kube_endpointslice_endpoints{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}",ready="true"}) unless max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDown, annotations: {description: 'See kubectl -n payments describe rabbitmqcluster shop-queue. If expanding its disks has failed, ask the platform team to set spec.persistence.storage back to its previous value.', summary: 'queue shop-queue is down: half or more of its instances are not ready, or its StatefulSet is missing'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) <= 0.5 or (max(max_over_time(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}[7d])) > 0 and count(kube_service_info{namespace="payments",service="shop-queue"}) unless max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}))', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDegraded, annotations: {description: Classic queues that are stored on the missing instance are unavailable. The output of kubectl -n payments describe application.platform.steward.sh shop shows the cause., summary: queue shop-queue has fewer ready instances than desired}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: QueueBlocked, annotations: {description: 'Publishers hang until the consumers catch up, so check that the consumers are running. To add memory, increase spec.queue.size of Application payments/shop. If QueueDiskNearlyFull is also firing, ask the platform team to increase spec.persistence.storage of RabbitmqCluster payments/shop-queue, but only if its StorageClass has allowVolumeExpansion enabled. Without volume expansion, the queue''s pods are not replaced until the size is set back to its previous value.', summary: queue shop-queue is blocking all publishers because it is low on memory or disk space}, expr: 'max(last_over_time({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="payments",pod=~"shop-queue-server-[0-9]+"}[2m])) == 1', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDiskNearlyFull, annotations: {description: 'RabbitMQ will block all publishers before the disk is completely full. Check that the consumers are keeping up, or ask the platform team to increase spec.persistence.storage of RabbitmqCluster payments/shop-queue, but only if its StorageClass has allowVolumeExpansion enabled. Without volume expansion, the queue''s pods are not replaced until the size is set back to its previous value.', summary: a disk of queue shop-queue is nearly full}, expr: 'min(rabbitmq_disk_space_available_bytes{namespace="payments",pod=~"shop-queue-server-[0-9]+"} / rabbitmq_disk_space_available_limit_bytes{namespace="payments",pod=~"shop-queue-server-[0-9]+"}) < 1.5', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoQueueMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/shop.queue, and look for an error on the Targets page of Prometheus.', summary: 'Prometheus has no metrics for queue shop-queue, so blocked publishers would not raise an alert'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) > 0 unless count({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="payments",pod=~"shop-queue-server-[0-9]+"})', for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }}, which runs pods of shop, is not responding'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"rfr-shop-cache-[0-9]|shop-[a-z0-9]+-[a-z0-9]{5}|shop-cache-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+|shop-queue-server-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} is not responding'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/search/repaired:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e399fef7eacb2a72
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: repaired
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"844a91be-eee1-40b4-898f-a4ce069da839"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: repaired
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 844a91be-eee1-40b4-898f-a4ce069da839}
      uid: 18684d47-f761-4791-a9de-f6f684d4d43d
    spec:
      groups:
        - interval: 1m
          name: repaired
          rules:
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io repaired-db., summary: 'database repaired-db is down: no primary instance is responding'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"repaired-db-[0-9]+"} == 1)', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseRestarts, annotations: {description: 'The instance has restarted at least twice in the last hour. Check its last state with kubectl -n search describe pod {{ $labels.pod }}. If the reason is OOMKilled, increase spec.database.size of Application search/repaired.', summary: 'instance {{ $labels.pod }} of database repaired-db keeps restarting'}, expr: 'max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="search",pod=~"repaired-db-[0-9]+",container="postgres"}[1h])) >= 2', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/repaired-db, and see kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: 'Prometheus has no metrics for database repaired-db, so an outage would not raise an alert'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d]))', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application search/repaired. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: a volume of database repaired-db has less than 5% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application search/repaired. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: a volume of database repaired-db has less than 15% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'At the limit, PostgreSQL rejects new connections. Each pod of repaired has its own connection pool, and a rollout adds pods. Make the pools smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections of Application search/repaired. Changing maxConnections restarts the database.', summary: database repaired-db is using more than 80% of its connection limit}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"repaired-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"repaired-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }}, which runs pods of repaired, is not responding'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"repaired-db-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 86bee2614091ebe0
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 5
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 961a38b9-781f-40e2-8336-331927da3e1a
    spec:
      groups:
        - interval: 1m
          name: wiki
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",status!=""}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",status=~"5.."}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the 30-day error budget for 99.5% availability will be used up within 5 days. Check the most recent changes (kubectl terdut history -n search wiki) and look for errors with kubectl terdut logs -n search wiki.', summary: many requests to wiki are failing}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) >= 10)', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, wiki will miss its 30-day objective of 99.5% availability. Check the most recent changes (kubectl terdut history -n search wiki) and look for errors with kubectl terdut logs -n search wiki.', summary: the error rate of wiki has exceeded its objective for a long time}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[3d]) >= 10)', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: 'Unlike the error budget alerts, this alert also fires for a service with little traffic. Check the most recent changes (kubectl terdut history -n search wiki) and look for errors with kubectl terdut logs -n search wiki.', summary: over 5% of requests to wiki failed in the last day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) >= 10', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may be hanging. Until they are scraped again, failed requests do not raise an alert. The Targets page of Prometheus shows the scrape error.', summary: Prometheus can no longer scrape any pod of wiki}, expr: 'max(up{namespace="search",job="wiki"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d]) unless on () kube_deployment_spec_replicas{namespace="search",deployment="wiki"} == 0', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus has not found any of the supported request counters. Check port, path and requestCounter in spec.observability.metrics of Application search/wiki, or set enabled: false there to turn off scraping. If the program''s metric and label names contain dots, write them with dots in the spec too.', summary: 'wiki has no request metrics, so failed requests would not raise an alert'}, expr: 'max(up{namespace="search",job="wiki"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d])', for: 1h, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause., summary: 'wiki is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause., summary: wiki has fewer ready pods than desired}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="wiki"})', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: The container has restarted at least three times in the last 30 minutes. See kubectl terdut logs -n search wiki --process workload --previous., summary: a pod of wiki keeps restarting}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="wiki",pod=~"wiki-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause., summary: 'wiki-index is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-index"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-index"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: PodsDegraded, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause., summary: wiki-index has fewer ready pods than desired}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-index"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-index"})', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: CrashLooping, annotations: {description: The container has restarted at least three times in the last 30 minutes. See kubectl terdut logs -n search wiki --process index --previous., summary: a pod of wiki-index keeps restarting}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="wiki-index"}[30m])) >= 3', labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n search wiki --process tidy., summary: the last run of job tidy of wiki has failed}, expr: 'max(kube_job_status_start_time{namespace="search",job_name=~"wiki-tidy-[0-9]+"} and on (job_name) kube_job_failed{namespace="search",job_name=~"wiki-tidy-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="search",cronjob="wiki-tidy"}) or vector(0))', labels: {application: wiki, cronjob: tidy, namespace: search, severity: warning, team: search}}
            - {alert: MigrationFailed, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause and what to do next., summary: 'the migration of wiki has failed, so the new version is not being rolled out'}, expr: 'max(kube_job_failed{namespace="search",job_name="wiki-migration",condition="true"}) == 1', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io wiki-db., summary: 'database wiki-db is down: no primary instance is responding'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"wiki-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"wiki-db-[0-9]+"} == 1)', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseRestarts, annotations: {description: 'The instance has restarted at least twice in the last hour. Check its last state with kubectl -n search describe pod {{ $labels.pod }}. If the reason is OOMKilled, increase spec.database.size of Application search/wiki.', summary: 'instance {{ $labels.pod }} of database wiki-db keeps restarting'}, expr: 'max by (pod) (increase(kube_pod_container_status_restarts_total{namespace="search",pod=~"wiki-db-[0-9]+",container="postgres"}[1h])) >= 2', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/wiki-db, and see kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: 'Prometheus has no metrics for database wiki-db, so an outage would not raise an alert'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"}[1d]))', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application search/wiki. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: a volume of database wiki-db has less than 5% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when the volume is full. Increase spec.database.storage of Application search/wiki. If the volume is filling quickly, check for a missing standby or failed WAL archiving with kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: a volume of database wiki-db has less than 15% free space}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'At the limit, PostgreSQL rejects new connections. Each pod of wiki has its own connection pool, and a rollout adds pods. Make the pools smaller, lower spec.scaling.maxReplicas, or raise spec.database.maxConnections of Application search/wiki. Changing maxConnections restarts the database.', summary: database wiki-db is using more than 80% of its connection limit}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"wiki-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"wiki-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not being backed up, and the unarchived WAL is filling the volume. Check the ObjectStore, and see kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: database wiki-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="search",pod=~"wiki-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="search",pod=~"wiki-db-[0-9]+"}) > 0', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'List the backups with kubectl -n search get backups.postgresql.cnpg.io, and describe any that failed. Then take a backup with kubectl terdut backup -n search wiki.', summary: database wiki-db has not been backed up for 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="search",pod=~"wiki-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheDown, annotations: {description: The output of kubectl -n search describe application.platform.steward.sh wiki shows the cause., summary: 'wiki-cache is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-cache"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-cache"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheNearlyFull, annotations: {description: 'When the cache is full, it rejects new keys and jobs. Check that the workers are keeping up, or increase spec.cache.size of Application search/wiki.', summary: cache wiki-cache is more than 90% full}, expr: 'max(container_memory_rss{namespace="search",pod=~"wiki-cache-[a-z0-9]+-[a-z0-9]{5}",container="cache"}) > 0.9 * 402653184', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeFull, annotations: {description: Increase the volume's storage size in Application search/wiki., summary: 'volume {{ $labels.persistentvolumeclaim }} has less than 5% free space'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 5', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeNearlyFull, annotations: {description: Increase the volume's storage size in Application search/wiki., summary: 'volume {{ $labels.persistentvolumeclaim }} has less than 15% free space'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }}, which runs pods of wiki, is not responding'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"rfr-wiki-cache-[0-9]|wiki-[a-z0-9]+-[a-z0-9]{5}|wiki-index-[a-z0-9]+-[a-z0-9]{5}|wiki-cache-[a-z0-9]+-[a-z0-9]{5}|wiki-db-[0-9]+|wiki-tidy-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods that use a volume cannot move to another node until this node recovers or is removed. If the node will not recover, ask the platform team to power it off, and then to delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} is not responding'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(wiki|wiki-index|wiki-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/servicemonitors/payments/held:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3c1d84f3bef77d4a
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchExpressions': {}, 'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 5b049afc-a3ee-4bd9-9b7d-2cde0b912e17
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchExpressions:
          - key: app.kubernetes.io/component
            operator: NotIn
            values:
              - rabbitmq
        matchLabels:
          platform.steward.sh/application: held
  /registry/monitoring.coreos.com/servicemonitors/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0194a5bbcac4a8a0
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchExpressions': {}, 'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 3413b294-2d05-4525-b4ba-5204cadcfb93
    spec:
      endpoints:
        - interval: 15s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchExpressions:
          - key: app.kubernetes.io/component
            operator: NotIn
            values:
              - rabbitmq
        matchLabels:
          platform.steward.sh/application: shop
  /registry/monitoring.coreos.com/servicemonitors/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ddba7b3a98e52b23
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchExpressions': {}, 'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 57257a23-6485-4ebd-a60d-cfd62a7007fb
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchExpressions:
          - key: app.kubernetes.io/component
            operator: NotIn
            values:
              - rabbitmq
        matchLabels:
          platform.steward.sh/application: wiki
  /registry/namespaces/oncall:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: 4459598d-9a02-4a45-a53c-bc5c85bfd216
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/platform:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      labels:
        kubernetes.io/metadata.name: platform
      name: platform
      uid: a63a2e3b-6cf8-467c-9720-38b517e3c93b
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: 88a12ae9-d4e1-49fa-a4ec-0dcba0b0c2d0
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/tend-app-invoice-bot:
    apiVersion: v1
    kind: Namespace
    metadata:
      annotations:
        tendtech.io/app-ref: invoice-bot/3171f03e-02a4-4bf8-84ad-f0f6e658ba74
        tendtech.io/owner: alice
        terdut.ryuvia.com/applied: 027356fccbcb734b
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        kubernetes.io/metadata.name: tend-app-invoice-bot
        pod-security.kubernetes.io/enforce: restricted
        tendtech.io/app: invoice-bot
        tendtech.io/env: sandbox
        tendtech.io/generated-by: tend-operator
        tendtech.io/owner: alice
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/app-ref': {}, 'f:tendtech.io/owner': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:pod-security.kubernetes.io/enforce': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/env': {}, 'f:tendtech.io/generated-by': {}, 'f:tendtech.io/owner': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: tend-app-invoice-bot
      uid: 6d567ebe-215e-4851-9e6e-48a3fe4e0f1a
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/networkpolicies/payments/shop-cache:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 118359a22db30037
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 9463fe4b-a189-4a8a-84ef-dc402f45acec
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: shop
            - podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - shop
            - podSelector:
                matchLabels:
                  redisfailovers.databases.spotahome.com/name: shop-cache
            - namespaceSelector: {}
              podSelector:
                matchLabels:
                  app.kubernetes.io/name: redis-operator
      podSelector:
        matchLabels:
          redisfailovers.databases.spotahome.com/name: shop-cache
      policyTypes:
        - Ingress
  /registry/networkpolicies/search/wiki-cache:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f3b6707934e9184c
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: b81f8b45-493f-48ec-bd78-0873c46e6a0f
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: wiki
            - podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - wiki
      podSelector:
        matchLabels:
          platform.steward.sh/application: wiki-cache
      policyTypes:
        - Ingress
  /registry/networkpolicies/tend-app-invoice-bot/default-deny:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 64b70712731d74ca
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: default-deny
      namespace: tend-app-invoice-bot
      uid: 9871a771-fe9a-417d-b1e9-37ed98b1df33
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
        - Egress
  /registry/persistentvolumeclaims/search/wiki-cache:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations:
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 518d4de8d3b2a1d4
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}'
      creationTimestamp: "2026-12-26T10:14:41Z"
      finalizers:
        - kubernetes.io/pvc-protection
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:46Z"}
      name: wiki-cache
      namespace: search
      uid: 87b87d02-8193-4864-ad44-f20c6fb25ca7
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
      volumeMode: Filesystem
    status:
      phase: Bound
  /registry/persistentvolumeclaims/search/wiki-data:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations:
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        terdut.ryuvia.com/applied: ed3da46e71dbec45
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-26T10:14:41Z"
      finalizers:
        - kubernetes.io/pvc-protection
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:46Z"}
      name: wiki-data
      namespace: search
      uid: cb89d039-ad9f-4d89-ae24-8f5fdbab2cd7
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
      volumeMode: Filesystem
    status:
      phase: Bound
  /registry/platform.steward.sh/applications/payments/held:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "6235"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-26T10:14:56Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-26T10:14:58Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:54Z"}
      name: held
      namespace: payments
      uid: d196f3d2-47bb-41d2-863d-2067020bc992
    spec:
      database:
        backup:
          enabled: false
        type: postgres
        version: "17"
      jobs:
        - args:
            - report
          name: report
          schedule: 0 6 * * *
      migration:
        args:
          - migrate
      owner: payments@example.com
      team: payments
      tier: standard
      workers:
        - args:
            - mail
          name: mail
      workload:
        image: registry.example.com/held:2
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - Cluster held-db
        - ServiceAccount held
        - ConfigMap held
        - Deployment held
        - Service held
        - PodDisruptionBudget held
        - Deployment held-mail
        - CronJob held-report
        - PrometheusRule held
        - ServiceMonitor held
        - PodMonitor held-db
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:58Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod no longer exists. This version is not rolled out. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: Cluster held-db is ready, observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 'scheduled: held-report', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-26T10:14:58Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod no longer exists. This version is not rolled out. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: MigrationReady}
        - {lastTransitionTime: "2026-12-26T10:14:46Z", message: PrometheusRule held and the monitors exist; Prometheus must be configured to select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-26T10:14:59Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod no longer exists. This version is not rolled out. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "True", type: Stalled}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 'held-mail: 1 pod is ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        version: 17
      effective:
        availability: "99.5"
        dataDeletionPolicy: Retain
        databaseInstances: 1
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 1
      phase: Failed
      protected:
        - kind: Cluster
          uid: 0f986a77-0991-43cc-a3e2-1d8678b9d98f
      reconciled: "6235"
      revision:
        id: e28344ffb0f34641
        image: registry.example.com/held:1
        newPods: 0
        oldPods: 2
        running: 1
        wanted: 2
  /registry/platform.steward.sh/applications/payments/shop:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "7350"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:highAvailability': {}}, 'f:database': {'f:version': {}}, 'f:observability': {'f:metrics': {'f:enabled': {}}}, 'f:onCall': {'f:teamRef': {'f:name': {}}}, 'f:owner': {}, 'f:queue': {}, 'f:route': {'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:scaling': {'f:maxReplicas': {}, 'f:minReplicas': {}}, 'f:team': {}, 'f:tier': {}, 'f:workload': {'f:files': {'f:/etc/shop/config.yaml': {}}, 'f:healthCheck': {'f:path': {}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:59Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"QueueReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:59Z"}
      name: shop
      namespace: payments
      uid: 043aa110-b382-4205-87a9-ddfac5ff1df1
    spec:
      cache:
        highAvailability: true
        type: redis
      database:
        type: postgres
        version: "17"
      observability:
        metrics:
          enabled: true
      onCall:
        teamRef:
          name: payments
      owner: payments@example.com
      queue:
        type: rabbitmq
      route:
        gateway:
          name: public
          namespace: edge
        hostnames:
          - shop.example.com
      scaling:
        maxReplicas: 6
        minReplicas: 3
      team: payments
      tier: critical
      workload:
        files:
          /etc/shop/config.yaml: 'currency: EUR'
        healthCheck:
          path: /healthz
        image: registry.example.com/shop:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - Cluster shop-db
        - ScheduledBackup shop-db
        - RabbitmqCluster shop-queue
        - PodDisruptionBudget shop-queue
        - RedisFailover shop-cache
        - NetworkPolicy shop-cache
        - Service shop-cache
        - ServiceAccount shop
        - ConfigMap shop
        - ConfigMap shop-files
        - Deployment shop
        - Service shop
        - HorizontalPodAutoscaler shop
        - PodDisruptionBudget shop
        - HTTPRoute shop
        - PrometheusRule shop
        - ServiceMonitor shop
        - PodMonitor shop-db
        - PodMonitor shop.queue
        - TerdutAlertSource shop
        - AlertmanagerConfig shop
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:53Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:44Z", message: 'the last backup has succeeded, and WAL archiving is working', observedGeneration: 1, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-26T10:14:46Z", message: '6 of 6 servers and Sentinels are ready, with 1 master; warning: the cache''s NetworkPolicy allows connections from pods in any namespace that have the Redis operator''s label. Ask the platform team to set modules.steward.site.peers.cacheOperator', observedGeneration: 1, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: 'Cluster shop-db is ready; warning: the database uses the settings of an earlier operator version, so it can lose acknowledged commits if a node fails. To restart the Application with safe settings, run: kubectl -n payments annotate --overwrite sapp shop platform.steward.sh/take-defaults=0.4 --field-manager=terdut-plugin', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: PrometheusRule shop and the monitors exist; Prometheus must be configured to select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: TerdutTeam "payments" accepts alerts; Alertmanager must be configured to select AlertmanagerConfig shop, observedGeneration: 1, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-26T10:14:44Z", message: 'RabbitmqCluster shop-queue is ready; RabbitMQ replicates only the queues that clients declare as quorum queues or streams; quorum queues that were declared on a single instance still have only one member. To replicate them, run rabbitmq-queues grow "$RABBITMQ_NODENAME" all in each pod of the queue; warning: spec.queue.size is not set. With the default size, small, RabbitMQ blocks all publishers once quorum queues hold about 200 MB of messages. Set the size to medium, which restarts the queue, or set it to small to accept this limit', observedGeneration: 1, reason: Ready, status: "True", type: QueueReady}
        - {lastTransitionTime: "2026-12-26T10:14:47Z", message: Gateway edge/public has accepted the route for shop.example.com, observedGeneration: 1, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2027-01-06T14:39:53Z", message: 3 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: payments-shop-db-20261226t101440-17
        firstRecoverabilityPoint: "2026-12-26T10:14:43Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-26T10:14:43Z"
        version: 17
      effective:
        availability: "99.9"
        backupSchedule: 0 3 * * *
        dataDeletionPolicy: Retain
        databaseInstances: 3
        replicas: 3
        scrapeInterval: 15s
      observedGeneration: 1
      phase: Ready
      protected:
        - kind: Cluster
          uid: 6a9edf6d-7683-4ecf-b95c-1bb9b313403c
      reconciled: "7350"
      revision:
        id: a1c7b4ffab9ac851
        image: registry.example.com/shop:1
        newPods: 3
        oldPods: 0
        running: 1
        wanted: 1
      url: https://shop.example.com
  /registry/platform.steward.sh/applications/search/repaired:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "7350"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {}, 'f:owner': {}, 'f:team': {}, 'f:tier': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:59Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:59Z"}
      name: repaired
      namespace: search
      uid: 844a91be-eee1-40b4-898f-a4ce069da839
    spec:
      database:
        type: postgres
      owner: search@example.com
      team: search
      tier: development
    status:
      children:
        - Cluster repaired-db
        - PrometheusRule repaired
        - PodMonitor repaired-db
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:42Z", message: 'Cluster repaired-db is ready; warning: the database storage stays at 50Gi because volumes cannot shrink. Set spec.database.storage to the current size', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: PrometheusRule repaired and the monitors exist; Prometheus must be configured to select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
      database:
        version: 18
      effective:
        dataDeletionPolicy: Delete
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      reconciled: "7350"
  /registry/platform.steward.sh/applications/search/wiki:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "7350"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:storage': {}}, 'f:database': {'f:version': {}}, 'f:jobs': {'k:{"name":"tidy"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:owner': {}, 'f:team': {}, 'f:volume': {'f:paths': {'f:uploads': {}}, 'f:storage': {}}, 'f:workers': {'k:{"name":"index"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:replicas': {}}}, 'f:workload': {'f:generate': {'k:{"name":"SECRET_KEY"}': {.: {}, 'f:name': {}}, 'k:{"name":"SIGNING_KEY"}': {.: {}, 'f:length': {}, 'f:name': {}}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:restore': {.: {}, 'f:archive': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-26T10:14:50Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:59Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:restored': {.: {}, 'f:archive': {}}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:59Z"}
      name: wiki
      namespace: search
      uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2
    spec:
      cache:
        storage: 1Gi
        type: redis
      database:
        restore:
          archive: search-wiki-db-20261226t101440-17
        type: postgres
        version: "17"
      jobs:
        - args:
            - tidy
          name: tidy
          schedule: 0 3 * * *
      migration:
        args:
          - migrate
      owner: search@example.com
      team: search
      tier: standard
      volume:
        paths:
          uploads: /var/lib/wiki
        storage: 5Gi
      workers:
        - args:
            - index
          name: index
          replicas: 2
      workload:
        generate:
          - name: SECRET_KEY
          - length: 32
            name: SIGNING_KEY
        image: registry.example.com/wiki:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - Cluster wiki-db
        - ScheduledBackup wiki-db
        - PersistentVolumeClaim wiki-cache
        - Deployment wiki-cache
        - NetworkPolicy wiki-cache
        - Service wiki-cache
        - PersistentVolumeClaim wiki-data
        - ServiceAccount wiki
        - ConfigMap wiki
        - Deployment wiki
        - Service wiki
        - Deployment wiki-index
        - CronJob wiki-tidy
        - PrometheusRule wiki
        - ServiceMonitor wiki
        - PodMonitor wiki-db
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: the actual state matches the spec, observedGeneration: 2, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:56Z", message: 'the last backup has succeeded, and WAL archiving is working', observedGeneration: 2, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 1 pod is ready, observedGeneration: 2, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-26T10:14:51Z", message: 'Cluster wiki-db is ready; warning: the database was restored from search-wiki-db-20261226t101440-17. Remove spec.database.restore, because it will not be used again', observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 'scheduled: wiki-tidy', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-26T10:14:52Z", message: 'the migration for registry.example.com/wiki:1 has succeeded', observedGeneration: 2, reason: Ready, status: "True", type: MigrationReady}
        - {lastTransitionTime: "2026-12-26T10:14:50Z", message: PrometheusRule wiki and the monitors exist; Prometheus must be configured to select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-26T10:14:46Z", message: PersistentVolumeClaim wiki-data is bound; it is not backed up, observedGeneration: 2, reason: Ready, status: "True", type: VolumeReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 'wiki-index: 2 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2027-01-06T14:39:54Z", message: 1 pod is ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: search-wiki-db-20261226t101450-17
        firstRecoverabilityPoint: "2026-12-26T10:14:52Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-26T10:14:52Z"
        restored:
          archive: search-wiki-db-20261226t101440-17
        version: 17
      effective:
        availability: "99.5"
        backupSchedule: 0 3 * * *
        dataDeletionPolicy: Retain
        databaseInstances: 1
        replicas: 1
        scrapeInterval: 30s
      observedGeneration: 2
      phase: Ready
      protected:
        - kind: Cluster
          uid: dc6f2c79-70d6-4bbc-b054-610b9e571853
        - kind: PersistentVolumeClaim
          uid: cb89d039-ad9f-4d89-ae24-8f5fdbab2cd7
      reconciled: "7350"
      revision:
        id: a74a9c86e728b0f2
        image: registry.example.com/wiki:1
        newPods: 1
        oldPods: 0
        running: 1
        wanted: 1
  /registry/poddisruptionbudgets/payments/held:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9e133be98b0a5de3
      creationTimestamp: "2026-12-26T10:14:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:46Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: f4ed7990-0aa7-4a26-83c6-f4dc108719ae
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: held
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/poddisruptionbudgets/payments/shop:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8108354816819d97
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 1d48db21-76e6-4269-a7df-f4aac4432087
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: shop
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/poddisruptionbudgets/payments/shop-queue:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7d9ae62594910a39
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 5979ce30-5f97-49e2-9326-65f0edf415c0
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          app.kubernetes.io/component: rabbitmq
          app.kubernetes.io/name: shop-queue
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/pods/payments/rfr-shop-cache-0:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:44Z"
      generation: 1
      labels:
        redisfailovers-role: master
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:44Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:44Z"}
      name: rfr-shop-cache-0
      namespace: payments
      uid: df45d8b9-1efe-493e-bfd8-b7d86471bbd4
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfr-shop-cache-0
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/pods/payments/rfr-shop-cache-1:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:45Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:45Z"}
      name: rfr-shop-cache-1
      namespace: payments
      uid: fe4b5e95-48fd-4401-a290-4d6dbc590a60
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfr-shop-cache-1
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/pods/payments/rfr-shop-cache-2:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:45Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:45Z"}
      name: rfr-shop-cache-2
      namespace: payments
      uid: 26da3975-64dd-4e77-89cf-3059ade6fa49
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfr-shop-cache-2
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/pods/payments/rfs-shop-cache-0:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:45Z"}
      name: rfs-shop-cache-0
      namespace: payments
      uid: d89bdba9-1f7c-4de3-b965-f74f574ff604
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfs-shop-cache-0
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/pods/payments/rfs-shop-cache-1:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:45Z"}
      name: rfs-shop-cache-1
      namespace: payments
      uid: af91d69f-5bf4-47e1-869f-ce1813cef058
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfs-shop-cache-1
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/pods/payments/rfs-shop-cache-2:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-26T10:14:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-26T10:14:45Z"}
      name: rfs-shop-cache-2
      namespace: payments
      uid: fabc0d89-390d-4ddb-8994-c7ed8f7bcd51
    spec:
      containers:
        - image: docker.io/valkey/valkey:8.1
          imagePullPolicy: IfNotPresent
          name: rfs-shop-cache-2
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
    status:
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Ready}
      phase: Running
      qosClass: BestEffort
  /registry/postgresql.cnpg.io/backups/payments/shop-db-first:
    apiVersion: postgresql.cnpg.io/v1
    kind: Backup
    metadata:
      annotations:
        platform.steward.sh/made-for: backups/payments-shop-db-20261226t101440-17
        terdut.ryuvia.com/applied: 8a463d37a6b34e3e
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:43Z"}
      name: shop-db-first
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: dcc37000-588a-4d8c-86f6-79c7ae510bb1
    spec:
      cluster:
        name: shop-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      target: primary
    status:
      phase: completed
  /registry/postgresql.cnpg.io/backups/search/wiki-db-first:
    apiVersion: postgresql.cnpg.io/v1
    kind: Backup
    metadata:
      annotations:
        platform.steward.sh/made-for: backups/search-wiki-db-20261226t101440-17
        terdut.ryuvia.com/applied: a51d4155e342e42c
      creationTimestamp: "2026-12-26T10:14:43Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-26T10:14:51Z"
      finalizers:
        - foregroundDeletion
      generation: 2
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:43Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:44Z"}
      name: wiki-db-first
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 03fe65e7-73ff-4ec6-acd8-4207928030c9
    spec:
      cluster:
        name: wiki-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      target: primary
    status:
      phase: completed
  /registry/postgresql.cnpg.io/clusters/payments/held-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 7b1b39b235695e11
        terdut.ryuvia.com/owner: Application/held
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:42Z"}
      name: held-db
      namespace: payments
      uid: 0f986a77-0991-43cc-a3e2-1d8678b9d98f
    spec:
      enablePDB: false
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 1
      postgresql:
        parameters:
          shared_buffers: 128MB
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: held-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - held-db-1
      instances: 1
      instancesStatus:
        healthy:
          - held-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: held-db-1
  /registry/postgresql.cnpg.io/clusters/payments/shop-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/backup-place: 72f06e6bcae1c460
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: dab181eb1f96e60e
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"enablePDB":true,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":3,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"payments-shop-db-20261226t101440-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"},"synchronous":{"dataDurability":"preferred","method":"any","number":1}},"primaryUpdateMethod":"switchover","resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}, 'f:synchronous': {'f:dataDurability': {}, 'f:method': {}, 'f:number': {}}}, 'f:primaryUpdateMethod': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:43Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/backup-place': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:53Z"}
      name: shop-db
      namespace: payments
      uid: 6a9edf6d-7683-4ecf-b95c-1bb9b313403c
    spec:
      enablePDB: true
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 3
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: payments-shop-db-20261226t101440-17
      postgresql:
        parameters:
          shared_buffers: 128MB
        synchronous:
          dataDurability: preferred
          method: any
          number: 1
      primaryUpdateMethod: switchover
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: ContinuousArchiving, status: "True", type: ContinuousArchiving}
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: LastBackupSucceeded, status: "True", type: LastBackupSucceeded}
      currentPrimary: shop-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - shop-db-1
        - shop-db-2
        - shop-db-3
      instances: 3
      instancesStatus:
        healthy:
          - shop-db-1
          - shop-db-2
          - shop-db-3
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 3
      targetPrimary: shop-db-1
  /registry/postgresql.cnpg.io/clusters/search/repaired-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Delete
        terdut.ryuvia.com/applied: 55343f77f51b9930
        terdut.ryuvia.com/owner: Application/repaired
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Delete"}},"spec":{"enablePDB":false,"instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"storage":{"size":"50Gi"}}}'
      creationTimestamp: "2026-12-26T10:14:40Z"
      generation: 2
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:enablePDB': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:50Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:42Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:resources': {'f:limits': {'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-26T10:14:50Z"}
      name: repaired-db
      namespace: search
      uid: e5e72cee-9ea4-4848-aebb-e49fcbd19e27
    spec:
      enablePDB: false
      instances: 1
      postgresql:
        parameters:
          shared_buffers: 128MB
      resources:
        limits:
          memory: 4Gi
        requests:
          cpu: 250m
          memory: 512Mi
      storage:
        size: 50Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: repaired-db-1
      image: ghcr.io/cloudnative-pg/postgresql:18.0-system-trixie
      instanceNames:
        - repaired-db-1
      instances: 1
      instancesStatus:
        healthy:
          - repaired-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:18.0-system-trixie
        majorVersion: 18
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: repaired-db-1
  /registry/postgresql.cnpg.io/clusters/search/wiki-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/backup-place: 147e55c5caf47a5c
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        terdut.ryuvia.com/applied: f25ccf8015d1284a
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"bootstrap":{"recovery":{"source":"restored-archive"}},"enablePDB":false,"externalClusters":[{"name":"restored-archive","plugin":{"isWALArchiver":false,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search-wiki-db-20261226t101440-17"}}}],"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search-wiki-db-20261226t101450-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-26T10:14:50Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:50Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:52Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/backup-place': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:53Z"}
      name: wiki-db
      namespace: search
      uid: dc6f2c79-70d6-4bbc-b054-610b9e571853
    spec:
      bootstrap:
        recovery:
          source: restored-archive
      enablePDB: false
      externalClusters:
        - name: restored-archive
          plugin:
            isWALArchiver: false
            name: barman-cloud.cloudnative-pg.io
            parameters:
              barmanObjectName: backups
              serverName: search-wiki-db-20261226t101440-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 1
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: search-wiki-db-20261226t101450-17
      postgresql:
        parameters:
          shared_buffers: 128MB
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: ContinuousArchiving, status: "True", type: ContinuousArchiving}
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: LastBackupSucceeded, status: "True", type: LastBackupSucceeded}
      currentPrimary: wiki-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - wiki-db-1
      instances: 1
      instancesStatus:
        healthy:
          - wiki-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: wiki-db-1
  /registry/postgresql.cnpg.io/scheduledbackups/payments/shop-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: ScheduledBackup
    metadata:
      annotations:
        platform.steward.sh/unlimited-wal-spec: 4aa645af255d20f1
        terdut.ryuvia.com/applied: 944e3a5642e86f18
      creationTimestamp: "2026-12-26T10:14:42Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/unlimited-wal-spec': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}, 'k:{"uid":"6a9edf6d-7683-4ecf-b95c-1bb9b313403c"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: shop-db, uid: 6a9edf6d-7683-4ecf-b95c-1bb9b313403c}
      uid: d8dbd9f4-fbf4-403b-a5b2-44b7745e7918
    spec:
      cluster:
        name: shop-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      schedule: 0 0 3 * * *
      target: primary
  /registry/postgresql.cnpg.io/scheduledbackups/search/wiki-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: ScheduledBackup
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e832094b21957d5a
      creationTimestamp: "2026-12-26T10:14:43Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}, 'k:{"uid":"dc6f2c79-70d6-4bbc-b054-610b9e571853"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:53Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: dc6f2c79-70d6-4bbc-b054-610b9e571853}
      uid: d77a06e3-b1c5-412e-a404-15ba3b2ce07f
    spec:
      cluster:
        name: wiki-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      schedule: 0 0 3 * * *
      target: primary
  /registry/rabbitmq.com/rabbitmqclusters/payments/shop-queue:
    apiVersion: rabbitmq.com/v1beta1
    kind: RabbitmqCluster
    metadata:
      annotations:
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 03c671b58f116b02
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"persistence":{"storage":"10Gi"},"replicas":3,"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"terminationGracePeriodSeconds":600}}'
      creationTimestamp: "2026-12-26T10:14:41Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:persistence': {'f:storage': {}}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:terminationGracePeriodSeconds': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:44Z"}
      name: shop-queue
      namespace: payments
      uid: 90203f97-d481-4333-bdd4-1f46e70e6c7c
    spec:
      persistence:
        storage: 10Gi
      replicas: 3
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      terminationGracePeriodSeconds: 600
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", reason: AllReplicasReady, status: "True", type: AllReplicasReady}
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", reason: ReconcileSuccess, status: "True", type: ReconcileSuccess}
  /registry/resourcequotas/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d30d140c9240fcbf
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:hard': {'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:hard': {.: {}, 'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:50Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 172e76f2-7380-4a53-b448-ea952989f9a3
    spec:
      hard:
        limits.cpu: "4"
        limits.memory: 8Gi
        pods: "20"
        requests.cpu: "4"
        requests.memory: 8Gi
        requests.storage: 20Gi
        services.loadbalancers: "0"
        services.nodeports: "0"
    status:
      hard:
        limits.cpu: "4"
        limits.memory: 8Gi
        pods: "20"
        requests.cpu: "4"
        requests.memory: 8Gi
        requests.storage: 20Gi
        services.loadbalancers: "0"
        services.nodeports: "0"
  /registry/rolebindings/tend-app-invoice-bot/tend-owner:
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3969ad15df47553b
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-26T10:14:50Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: rbac.authorization.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:roleRef': {}, 'f:subjects': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:50Z"}
      name: tend-owner
      namespace: tend-app-invoice-bot
      uid: 7c6e8fe1-341e-41e0-8565-088a9839cebd
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: tend-sandbox-owner
    subjects:
      - apiGroup: rbac.authorization.k8s.io
        kind: User
        name: alice
  /registry/secrets/oncall/database-operator-credentials:
    apiVersion: v1
    data:
      key: ODliODliNzUwNDEwMmI1YmUzYmI5ZWFhOWViYzI5N2ZmMjZkYTJiYzFlY2E0ZTQ4YWQ0NDdkZDk5ZDUwNTI0Yw==
      previous-key: OGU2MzBjMjhjMDk2NjBmOTdiNDUwYTJiMDA4OTZmZjFlNjI2MjI5N2FjYWVkN2FlZWE4ZDRjNTlkYzMyYmVlNg==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: database.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-26T10:14:41Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: database-operator-credentials
      namespace: oncall
      uid: 174fb905-6ebe-435e-8e46-08bf2dcb74ad
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: db
      namespace: oncall
      uid: 04b8e508-d487-413d-b741-cba2a74496a0
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: OWEwYmRkYmY3OWE3NTRlZWViNzAwNDkwMjBmYTZkMDBmMzY2Y2EyZTg4NmE4ZjU2YTY0NmE2MTljMTQ4MjlhZA==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-26T10:14:37Z"}
      name: external-admin
      namespace: oncall
      uid: d6478d3c-0ddd-4eac-a9ad-96bf09c7a1bf
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: NDgxNjY0ZWI3ZjRmM2U1Y2E1ZDZjYzAyMjFmMDRiYmZmOGNkZGQ0NDRkZTNmMzNlODhlZTU3NzU3Y2FjYTg0Yw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: external.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-26T10:14:40Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: external-operator-credentials
      namespace: oncall
      uid: ea47412d-31d0-45a0-a3cf-d3be45b922e8
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: NTdjMTI3NGY2OTI1MjFmOTU0ODlkY2Y5YmRmYWU4MzFjYWU2ZjdmMTk5MWUzMzY3YjYyMGE3Zjg1NzdhYzAyNg==
      previous-key: OWMwMTU1MjVkZjJhYmU1YzUwZjZjNTNhYmNmYjY1NTgxYTQ5MGJhOGU2Yzg0NWE2NzhkNGU2N2M1MTYwZmQxYQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: mirrored.oncall.svc
        terdut.ryuvia.com/key-id: "4"
        terdut.ryuvia.com/key-issued-at: "2027-01-06T14:39:54Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/previous-key-source: Minted
        terdut.ryuvia.com/rotated: "2"
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/previous-key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      uid: 7af842e0-7570-4d53-99a7-20c148ec891a
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: ntfy
      namespace: oncall
      uid: 0f62390d-243b-4c36-a19a-561ac9311e50
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83YjkwMTM1OTlmNWZlMmYwMWEwZTMwNmRjN2MxZTE0OGNlOWM3NDdiMDUxOWVjYWE2MDgxYWY4YmE3Mzk1OTQ0
      key: N2I5MDEzNTk5ZjVmZTJmMDFhMGUzMDZkYzdjMWUxNDhjZTljNzQ3YjA1MTllY2FhNjA4MWFmOGJhNzM5NTk0NA==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83YjkwMTM1OTlmNWZlMmYwMWEwZTMwNmRjN2MxZTE0OGNlOWM3NDdiMDUxOWVjYWE2MDgxYWY4YmE3Mzk1OTQ0
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "0001-01-01T00:00:00Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/platform
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"57687b0a-e6ea-4233-a9eb-55e62307f707"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: 57687b0a-e6ea-4233-a9eb-55e62307f707}
      uid: d155cc51-f7f2-436c-b19b-ed875b386832
    type: Opaque
  /registry/secrets/oncall/scoped-first-user:
    apiVersion: v1
    data:
      password: NUxFM1JSRVRMNlNGWEVOSlNXMlZQSlBRSFM=
      username: YWxpY2U=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/done: "true"
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}, 'f:username': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/done': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: scoped-first-user
      namespace: oncall
      uid: c4a1b091-42d4-4611-aa2f-1bcf921a2a82
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: MTgzMjY1OWU4MDFiZWZiNjI1NDlhYTI1Y2M4MjMzYTY1ZGZiOWMwYTRmNDcwMzZlMDU2ZmZlMDc4ZWIyZjI3OQ==
      previous-key: ZGM2NzQxOTdkM2Y5YTY3OTBmZGQ4ZjNiZTk4MTFhYzhmZTU4YTY0YzdlY2M4ZGMyMDA5MjgzMzBmNTFiN2I4Yw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: scoped.oncall.svc
        terdut.ryuvia.com/key-id: "7"
        terdut.ryuvia.com/key-issued-at: "2027-01-06T14:39:54Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/previous-key-source: Minted
        terdut.ryuvia.com/rotated: "2"
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/previous-key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: scoped-operator-credentials
      namespace: oncall
      uid: d1d8da42-a1b0-4d1c-91c8-08c898d0231d
    type: Opaque
  /registry/secrets/oncall/terdut.postgres.credentials.postgresql.acid.zalan.do:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: dGVyZHV0
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: terdut.postgres.credentials.postgresql.acid.zalan.do
      namespace: oncall
      uid: 9b852e41-fb15-4e28-a2a2-38b502176770
    type: Opaque
  /registry/secrets/payments/held:
    apiVersion: v1
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: held
      namespace: payments
      uid: 99c5753d-4034-4d59-83fa-73d5a8b72734
    type: Opaque
  /registry/secrets/payments/held-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: aGVsZC1kYi1ydw==
      password: cGFzc3dvcmQtb2YtaGVsZA==
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1oZWxkQGhlbGQtZGItcncvYXBw
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: held-db-app
      namespace: payments
      uid: 4934f35f-08fb-4359-9ab6-c175867e9f05
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: NzdmNWJlZjJkM2E3ZmFhNTBiYzExOTQzZTkxNzQyMjBiNzJkNDdkYjIxMjQ4ZWQ2OTI4Y2E1ZjA2NWI2YmM1Mg==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2027-01-06T14:39:52Z"
        terdut.ryuvia.com/object-id: "6"
      creationTimestamp: "2027-01-06T14:39:52Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"5c77c009-6d2a-4b34-80df-d4018920f4c7"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:52Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: 5c77c009-6d2a-4b34-80df-d4018920f4c7}
      uid: baa81f44-18cb-4afc-ae8d-bc4e3ff3b88a
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: ODVmNjZhMTI3ODhkMTIyMjRlNGMxZmYwNjIwNWQxNWM0ZjMyYzg1ZmM2ZTQ3YjU5M2VjZTEwNWRjNDQ1NTRmMA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-26T10:14:41Z"
        terdut.ryuvia.com/object-id: "4"
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"2f3b95b5-fce0-4166-811d-104ccae25cc6"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: 2f3b95b5-fce0-4166-811d-104ccae25cc6}
      uid: 20cabf94-1478-4788-80c2-6818367ec848
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jNjI0YzNjMzM5OTA5MDFmNjI5MWRhZDEyZmUyZmM2ZjI3NGRlMzc2MDM0YmI0NjBkODU1NDE5YmI0MzYyYmU4
      key: YzYyNGMzYzMzOTkwOTAxZjYyOTFkYWQxMmZlMmZjNmYyNzRkZTM3NjAzNGJiNDYwZDg1NTQxOWJiNDM2MmJlOA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jNjI0YzNjMzM5OTA5MDFmNjI5MWRhZDEyZmUyZmM2ZjI3NGRlMzc2MDM0YmI0NjBkODU1NDE5YmI0MzYyYmU4
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2027-01-06T14:39:54Z"
        terdut.ryuvia.com/object-id: "4"
        terdut.ryuvia.com/owner: TerdutAlertSource/rotated
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"f506f25f-def5-48a0-8f44-0e0483e3b11b"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: f506f25f-def5-48a0-8f44-0e0483e3b11b}
      uid: a8b4fe4a-55c4-43ef-ba7d-7353815767be
    type: Opaque
  /registry/secrets/payments/shop:
    apiVersion: v1
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop
      namespace: payments
      uid: 296f14e9-70cc-4b35-b682-984edb330ae0
    type: Opaque
  /registry/secrets/payments/shop-cache:
    apiVersion: v1
    data:
      host: c2hvcC1jYWNoZS5wYXltZW50cy5zdmM=
      password: Nk03MkhPWFZIUVhLNFg1SkQ0NUZMNlJHTzM=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OjZNNzJIT1hWSFFYSzRYNUpENDVGTDZSR08zQHNob3AtY2FjaGUucGF5bWVudHMuc3ZjOjYzNzk=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: aec82a63-cbc2-44c1-9215-dd3b002bc439
    type: Opaque
  /registry/secrets/payments/shop-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: c2hvcC1kYi1ydw==
      password: cGFzc3dvcmQtb2Ytc2hvcA==
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1zaG9wQHNob3AtZGItcncvYXBw
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: shop-db-app
      namespace: payments
      uid: be43b085-2f97-44e2-8037-e37fe645993c
    type: Opaque
  /registry/secrets/payments/shop-queue-default-user:
    apiVersion: v1
    data:
      connection_string: YW1xcDovL3Nob3A6cGFzc3dvcmQtb2YtdGhlLXF1ZXVlQHNob3AtcXVldWUv
      host: c2hvcC1xdWV1ZS5wYXltZW50cy5zdmM=
      password: cGFzc3dvcmQtb2YtdGhlLXF1ZXVl
      port: NTY3Mg==
      username: c2hvcA==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:connection_string': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: shop-queue-default-user
      namespace: payments
      uid: bc0ffc0f-0407-4e1c-9e0b-13ec4f91480d
    type: Opaque
  /registry/secrets/payments/shop-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8wMGZhZTA1OThlZDQwMGUyMGU5NzBiMzI5NGY2NmVjZTQ1ZDI1NGQzNDRjOWU2ZDc4YmNkOWE4NGQ2NjEzNzg2
      key: MDBmYWUwNTk4ZWQ0MDBlMjBlOTcwYjMyOTRmNjZlY2U0NWQyNTRkMzQ0YzllNmQ3OGJjZDlhODRkNjYxMzc4Ng==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8wMGZhZTA1OThlZDQwMGUyMGU5NzBiMzI5NGY2NmVjZTQ1ZDI1NGQzNDRjOWU2ZDc4YmNkOWE4NGQ2NjEzNzg2
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-26T10:14:41Z"
        terdut.ryuvia.com/object-id: "2"
        terdut.ryuvia.com/owner: TerdutAlertSource/shop
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"48e3b499-b803-414f-9807-a23d4e1d63c4"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: shop, uid: 48e3b499-b803-414f-9807-a23d4e1d63c4}
      uid: 744f99ea-530a-4659-8484-7b75c0efaab9
    type: Opaque
  /registry/secrets/platform/gitea:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLWdpdC1zZXJ2ZXI=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: gitea
      namespace: platform
      uid: 163dcb4f-46dd-4db7-bf35-21c0e846c008
    type: Opaque
  /registry/secrets/platform/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: registry
      namespace: platform
      uid: 691ce004-9ec5-4073-ab04-2aa79136c689
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzE2YTRlNDk3NGM1YzE3MGI3YTVmMmM3YjBiODQ5Zjc5MjkxNzEzNTM4ZmU1NjIwYzViNzI1ZmU5NDllYzM4MGM=
      key: MTZhNGU0OTc0YzVjMTcwYjdhNWYyYzdiMGI4NDlmNzkyOTE3MTM1MzhmZTU2MjBjNWI3MjVmZTk0OWVjMzgwYw==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzE2YTRlNDk3NGM1YzE3MGI3YTVmMmM3YjBiODQ5Zjc5MjkxNzEzNTM4ZmU1NjIwYzViNzI1ZmU5NDllYzM4MGM=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2027-01-06T14:39:52Z"
        terdut.ryuvia.com/object-id: "2"
        terdut.ryuvia.com/owner: TerdutAlertSource/leaving
      creationTimestamp: "2027-01-06T14:39:52Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"a8b98147-db83-4eed-8f08-b29c11a4cd91"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:52Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: a8b98147-db83-4eed-8f08-b29c11a4cd91}
      uid: a1fd7853-f5d1-4180-98ad-929d95a65a66
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: NTdjMTI3NGY2OTI1MjFmOTU0ODlkY2Y5YmRmYWU4MzFjYWU2ZjdmMTk5MWUzMzY3YjYyMGE3Zjg1NzdhYzAyNg==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}}}, manager: terdut-operator, operation: Apply, time: "2027-01-06T14:39:54Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: 7b42c1d9-b892-48b4-b84c-441c25e67adb
    type: Opaque
  /registry/secrets/search/repaired-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: cmVwYWlyZWQtZGItcnc=
      password: cGFzc3dvcmQtb2YtcmVwYWlyZWQ=
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1yZXBhaXJlZEByZXBhaXJlZC1kYi1ydy9hcHA=
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: repaired-db-app
      namespace: search
      uid: 63de30a3-c903-4384-b454-5145c1a4bb1f
    type: Opaque
  /registry/secrets/search/wiki:
    apiVersion: v1
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki
      namespace: search
      uid: 5e028c04-ea7a-4306-9aca-1b467a344113
    type: Opaque
  /registry/secrets/search/wiki-cache:
    apiVersion: v1
    data:
      host: d2lraS1jYWNoZS5zZWFyY2guc3Zj
      password: NkxIRldXNzNMQlVESzJGWUZCWUtTUUo1WEE=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OjZMSEZXVzczTEJVREsyRllGQllLU1FKNVhBQHdpa2ktY2FjaGUuc2VhcmNoLnN2Yzo2Mzc5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: b65b1b3e-91f0-43e4-9918-539b48123a98
    type: Opaque
  /registry/secrets/search/wiki-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: d2lraS1kYi1ydw==
      password: cGFzc3dvcmQtb2Ytd2lraQ==
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi13aWtpQHdpa2ktZGItcncvYXBw
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: wiki-db-app
      namespace: search
      uid: 3778b209-71ec-4244-9bed-15efa15ea1d4
    type: Opaque
  /registry/secrets/search/wiki.secret-key:
    apiVersion: v1
    data:
      SECRET_KEY: U0tGQ0dKUk9UMlBCNVFQWkMyS0tDSVpPNVFKRlk2RDRBNDNFR1kyMjZJRldIM1lBM1Q3NlJIRlMzVDRDWVRUVw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SECRET_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki.secret-key
      namespace: search
      uid: e9320e14-ee02-4a4f-8c62-55a5332aa2aa
    type: Opaque
  /registry/secrets/search/wiki.signing-key:
    apiVersion: v1
    data:
      SIGNING_KEY: UjZER1k3U1FNQk9VQktMU1ZGUFVCNlNPQ082NUFWTVU=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SIGNING_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki.signing-key
      namespace: search
      uid: 0772ae23-5074-4892-90cd-77b919d01866
    type: Opaque
  /registry/secrets/tend-app-invoice-bot/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: registry
      namespace: tend-app-invoice-bot
      uid: ef018481-7520-439e-838e-606be18ed729
    type: Opaque
  /registry/serviceaccounts/payments/held:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a6956d84ddab9f42
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 910233eb-eeaf-4e9b-9d73-9d1b3d85ce05
  /registry/serviceaccounts/payments/shop:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 534a356fb1423bc1
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 287ca275-29ca-408a-ac53-e42d422a9308
  /registry/serviceaccounts/search/wiki:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0cb30428fe7e666c
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 50c07c42-09de-4b1a-aa9e-1fdbc27ff596
  /registry/serviceaccounts/tend-app-invoice-bot/default:
    apiVersion: v1
    imagePullSecrets:
      - name: registry
    kind: ServiceAccount
    metadata:
      creationTimestamp: "2026-12-26T10:14:50Z"
      name: default
      namespace: tend-app-invoice-bot
      uid: a3f406cf-2acc-4d79-8663-8863ba706f42
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0314a83c38c42f07
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}, 'k:{"uid":"f987b503-74f8-4cb0-9148-2be737e78161"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: f987b503-74f8-4cb0-9148-2be737e78161}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: a9abf41f-2683-4fc4-9b5c-a323e2ed79ac
    spec:
      clusterIP: 10.96.110.26
      clusterIPs:
        - 10.96.110.26
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        app.kubernetes.io/instance: database
        app.kubernetes.io/name: terdut-server
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/oncall/mirrored:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0fdc0bfb0c0ddfd6
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"d4322cfc-7a2a-4adf-b863-179dd841bfbf"}': {}, 'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: d4322cfc-7a2a-4adf-b863-179dd841bfbf}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: f137b83d-c1f4-4400-8e84-359c40d43319
    spec:
      clusterIP: 10.96.236.70
      clusterIPs:
        - 10.96.236.70
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/name: terdut-server
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/oncall/scoped:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 576a7060306ebd18
      creationTimestamp: "2026-12-26T10:14:40Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7cf01991-d572-4b4d-a1d3-b990063c685c"}': {}, 'k:{"uid":"d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:40Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 7cf01991-d572-4b4d-a1d3-b990063c685c}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: d88fe0fd-2ba7-4c5b-a6a5-72ba15160ec9}
      uid: 1aa20de6-c90e-43b2-af0f-3a3bca19a72e
    spec:
      clusterIP: 10.96.253.125
      clusterIPs:
        - 10.96.253.125
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/name: terdut-server
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/payments/held:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0edbd0aa3c97b4ab
      creationTimestamp: "2026-12-26T10:14:46Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"d196f3d2-47bb-41d2-863d-2067020bc992"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:46Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: d196f3d2-47bb-41d2-863d-2067020bc992}
      uid: 7e3f06c8-c85f-4bef-92a8-f6614c4e92e9
    spec:
      clusterIP: 10.96.148.174
      clusterIPs:
        - 10.96.148.174
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        platform.steward.sh/application: held
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/payments/shop:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        platform.steward.sh/route: '{"paths":[{"prefix":"/","service":"shop","port":8080}]}'
        terdut.ryuvia.com/applied: 01a51b8b240e65d3
      creationTimestamp: "2026-12-26T10:14:42Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/route': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 2f1db8a4-5771-4efd-b865-8724b4785c47
    spec:
      clusterIP: 10.96.71.105
      clusterIPs:
        - 10.96.71.105
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        platform.steward.sh/application: shop
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/payments/shop-cache:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 87892e2642826d0e
      creationTimestamp: "2026-12-26T10:14:41Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 59bced56-6334-4263-9a46-503671760e4b
    spec:
      clusterIP: 10.96.15.60
      clusterIPs:
        - 10.96.15.60
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: redis
          port: 6379
          protocol: TCP
          targetPort: 6379
      selector:
        redisfailovers-role: master
        redisfailovers.databases.spotahome.com/name: shop-cache
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/wiki:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d3ee4bf555941211
      creationTimestamp: "2026-12-26T10:14:46Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:46Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: bccd7af3-bfef-4415-a335-1c81257cd17b
    spec:
      clusterIP: 10.96.16.126
      clusterIPs:
        - 10.96.16.126
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 8080
          protocol: TCP
          targetPort: http
      selector:
        platform.steward.sh/application: wiki
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/wiki-cache:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: eeb6d0cd0865c776
      creationTimestamp: "2026-12-26T10:14:42Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa311f2d-a50d-4bce-b83f-dcea640a3bf2"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:42Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: aa311f2d-a50d-4bce-b83f-dcea640a3bf2}
      uid: 87040c92-7749-4a0b-bd35-0fd483246cc5
    spec:
      clusterIP: 10.96.95.186
      clusterIPs:
        - 10.96.95.186
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: redis
          port: 6379
          protocol: TCP
          targetPort: redis
      selector:
        platform.steward.sh/application: wiki-cache
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/tekton.dev/pipelineruns/platform/build:
    apiVersion: tekton.dev/v1
    kind: PipelineRun
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      generation: 1
      labels:
        tendtech.io/app: invoice-bot
      managedFields:
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:tendtech.io/app': {}}}, 'f:spec': {'f:pipelineRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:completionTime': {}, 'f:conditions': {}, 'f:results': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-26T10:14:38Z"}
      name: build
      namespace: platform
      uid: 725f0193-f31d-4c2d-a979-fe8bc008dfb0
    spec:
      pipelineRef:
        name: build-app
    status:
      completionTime: "2026-01-01T00:00:00Z"
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", reason: Succeeded, status: "True", type: Succeeded}
      results:
        - name: image
          value: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
        - name: attestation-digest
          value: attestation
        - name: prompt-hash
          value: prompt
        - name: model
          value: model
  /registry/tendtech.io/appclasses/sandbox:
    apiVersion: tendtech.io/v1alpha1
    kind: AppClass
    metadata:
      creationTimestamp: "2026-12-26T10:14:37Z"
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:argoCD': {'f:namespace': {}}, 'f:build': {'f:namespace': {}, 'f:pipelines': {'v:"build-app"': {}}}, 'f:caps': {'f:cpu': {}, 'f:memory': {}, 'f:pods': {}, 'f:storage': {}}, 'f:data': {'f:url': {}}, 'f:git': {'f:approverGroup': {}, 'f:namespace': {}, 'f:repository': {}, 'f:tokenSecretRef': {'f:name': {}, 'f:namespace': {}}, 'f:url': {}}, 'f:policies': {'k:{"kind":"NetworkPolicy","name":"default-deny"}': {.: {}, 'f:kind': {}, 'f:name': {}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}}, 'f:pullSecretRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
      name: sandbox
      uid: 338db4a7-902d-4caa-8cbb-5b88f0b78a78
    spec:
      argoCD:
        namespace: platform
      build:
        namespace: platform
        pipelines:
          - build-app
      caps:
        cpu: "4"
        memory: 8Gi
        pods: 20
        storage: 20Gi
      data:
        url: https://data.example.com
      git:
        approverGroup: approvers
        baseBranch: main
        namespace: production
        path: apps/__APP__
        repository: platform/production
        tokenSecretRef:
          name: gitea
          namespace: platform
        url: http://gitea.git.svc
      policies:
        - kind: NetworkPolicy
          name: default-deny
          spec:
            podSelector: {}
            policyTypes:
              - Ingress
              - Egress
      pullSecretRef:
        name: registry
        namespace: platform
  /registry/tendtech.io/apps/invoice-bot:
    apiVersion: tendtech.io/v1alpha1
    kind: App
    metadata:
      annotations:
        tendtech.io/attestation-digest: attestation
        tendtech.io/built-at: "2026-01-01T00:00:00Z"
        tendtech.io/model: model
        tendtech.io/prompt-hash: prompt
        tendtech.io/reconcile: "7674"
        tendtech.io/sandbox-image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - tendtech.io/cleanup
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:classRef': {'f:name': {}}, 'f:dataScopes': {'k:{"name":"invoices"}': {.: {}, 'f:name': {}}}, 'f:deletionPolicy': {}, 'f:expiry': {}, 'f:owner': {'f:user': {}}, 'f:promotion': {'f:request': {}}, 'f:purpose': {'f:decisionsAboutPeople': {}, 'f:summary': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:tendtech.io/attestation-digest': {}, 'f:tendtech.io/built-at': {}, 'f:tendtech.io/model': {}, 'f:tendtech.io/prompt-hash': {}, 'f:tendtech.io/sandbox-image': {}}, 'f:finalizers': {.: {}, 'v:"tendtech.io/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:43Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:58Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attestationRefs': {}, 'f:conditions': {.: {}, 'k:{"type":"AccessReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CapsEnforced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ClassReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NamespaceReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"PerimeterReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Promotion"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Running"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:production': {}, 'f:promotion': {.: {}, 'f:answers': {.: {}, 'f:dataScopes': {}, 'f:purpose': {.: {}, 'f:decisionsAboutPeople': {}, 'f:summary': {}}}, 'f:approverGroup': {}, 'f:branch': {}, 'f:digest': {}, 'f:number': {}, 'f:path': {}, 'f:repository': {}, 'f:request': {}, 'f:requestedAt': {}, 'f:snapshot': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:snapshotRef': {}, 'f:url': {}, 'f:warning': {}}, 'f:reconciled': {}, 'f:sandboxArtifact': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:state': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:58Z"}
      name: invoice-bot
      uid: 3171f03e-02a4-4bf8-84ad-f0f6e658ba74
    spec:
      classRef:
        name: sandbox
      dataScopes:
        - access: ReadOnly
          name: invoices
      deletionPolicy: Delete
      expiry: "2100-01-01T00:00:00Z"
      owner:
        user: alice
      promotion:
        request: "1"
      purpose:
        decisionsAboutPeople: false
        summary: answers questions about invoices
    status:
      attestationRefs:
        - attestation
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:50Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:50Z", message: alice may use the sandbox, observedGeneration: 1, reason: Ready, status: "True", type: AccessReady}
        - {lastTransitionTime: "2026-12-26T10:14:50Z", message: '4 CPU, 8Gi memory, 20Gi storage, 20 pods', observedGeneration: 1, reason: Ready, status: "True", type: CapsEnforced}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: AppClass sandbox applies, observedGeneration: 1, reason: Ready, status: "True", type: ClassReady}
        - {lastTransitionTime: "2026-12-26T10:14:43Z", message: Namespace tend-app-invoice-bot exists, observedGeneration: 1, reason: Ready, status: "True", type: NamespaceReady}
        - {lastTransitionTime: "2026-12-26T10:14:43Z", message: 1 network policy is applied, observedGeneration: 1, reason: Ready, status: "True", type: PerimeterReady}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 'registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001 is waiting for review: http://127.0.0.1:28405/platform/production/pulls/1 (evidence only: neither the sandbox nor Git has an Application named invoice-bot)', observedGeneration: 1, reason: InReview, status: "False", type: Promotion}
        - {lastTransitionTime: "2026-12-26T10:14:43Z", message: 'the sandbox is not suspended; it expires on 2100-01-01 00:00 UTC, which stops its pods but keeps its volumes', observedGeneration: 1, reason: Ready, status: "True", type: Running}
      observedGeneration: 1
      production: {}
      promotion:
        answers:
          dataScopes:
            - access: ReadOnly
              name: invoices
          purpose:
            decisionsAboutPeople: false
            summary: answers questions about invoices
        approverGroup: approvers
        branch: promote/invoice-bot/9a6c7944d4cd
        digest: 73e9ce957af50920196f1bbf92e1208509d1ece4d899403e30c6e926f1fdd74d
        number: 1
        path: apps/invoice-bot
        repository: platform/production
        request: "1"
        requestedAt: "2026-12-26T10:14:41Z"
        snapshot:
          attestation: attestation
          builtAt: "2026-01-01T00:00:00Z"
          image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
          model: model
          promptHash: prompt
        snapshotRef: 1625e796db75bb0c27c61753fe214f0bd7b05ef3
        url: http://127.0.0.1:28405/platform/production/pulls/1
        warning: '(evidence only: neither the sandbox nor Git has an Application named invoice-bot)'
      reconciled: "7674"
      sandboxArtifact:
        attestation: attestation
        builtAt: "2026-01-01T00:00:00Z"
        image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
        model: model
        promptHash: prompt
      state: InReview
  /registry/terdut.ryuvia.com/terdutalertsources/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: platform
      namespace: oncall
      uid: 57687b0a-e6ea-4233-a9eb-55e62307f707
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 'the integration exists on the server, and its key is stored in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "32516"
      remote:
        id: 1
        name: platform
        ownerUID: 57687b0a-e6ea-4233-a9eb-55e62307f707
        server: oncall/external
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
        terdut.ryuvia.com/rotate: "2"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:retiring': {.: {}, 'f:createdAt': {}, 'f:deleteAfter': {}, 'f:id': {}}, 'f:rotated': {}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: rotated
      namespace: payments
      uid: f506f25f-def5-48a0-8f44-0e0483e3b11b
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 'the integration exists on the server, and its key is stored in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 4
      observedGeneration: 1
      reconciled: "32516"
      remote:
        createdAt: "2027-01-06T14:39:54Z"
        id: 4
        name: rotated
        ownerUID: f506f25f-def5-48a0-8f44-0e0483e3b11b
        server: oncall/scoped
        teamID: 1
      retiring:
        createdAt: "2026-12-26T10:14:52Z"
        deleteAfter: "2027-01-06T15:39:54Z"
        id: 3
      rotated: "2"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/shop:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1f856d3d6d3a7202
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:41Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"043aa110-b382-4205-87a9-ddfac5ff1df1"}': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 043aa110-b382-4205-87a9-ddfac5ff1df1}
      uid: 48e3b499-b803-414f-9807-a23d4e1d63c4
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: shop
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 'the integration exists on the server, and its key is stored in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "32516"
      remote:
        createdAt: "2026-12-26T10:14:41Z"
        id: 2
        name: shop
        ownerUID: 48e3b499-b803-414f-9807-a23d4e1d63c4
        server: oncall/scoped
        teamID: 1
      webhookURLSecretRef:
        name: shop-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2027-01-06T14:39:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2027-01-06T14:40:00Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:52Z"}
      name: leaving
      namespace: search
      uid: a8b98147-db83-4eed-8f08-b29c11a4cd91
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: 'the integration exists on the server, and its key is stored in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      remote:
        createdAt: "2027-01-06T14:39:52Z"
        id: 2
        name: leaving
        ownerUID: a8b98147-db83-4eed-8f08-b29c11a4cd91
        server: oncall/mirrored
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: watchdog
      namespace: payments
      uid: 1e3a7e26-b324-4747-aa4e-04245e824273
    spec:
      deletionPolicy: Delete
      matcher: alertname=Watchdog
      name: watchdog
      severity: critical
      teamRef:
        name: payments
      timeout: 15m
    status:
      applied:
        matcher: alertname=Watchdog
        name: watchdog
        severity: critical
        timeout: 15m
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the dead man's switch on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "32516"
      remote:
        createdAt: "2026-12-26T10:14:41Z"
        id: 1
        name: watchdog
        ownerUID: 1e3a7e26-b324-4747-aa4e-04245e824273
        server: oncall/scoped
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2027-01-06T14:39:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2027-01-06T14:40:00Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:52Z"}
      name: leaving
      namespace: search
      uid: 409f5162-5151-48e5-ac8d-86da68844db2
    spec:
      deletionPolicy: Delete
      matcher: alertname=Watchdog
      name: leaving
      severity: critical
      teamRef:
        name: search
      timeout: 15m
    status:
      applied:
        matcher: alertname=Watchdog
        name: leaving
        severity: critical
        timeout: 15m
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the team exists on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the dead man's switch on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2027-01-06T14:39:52Z"
        id: 2
        name: leaving
        ownerUID: 409f5162-5151-48e5-ac8d-86da68844db2
        server: oncall/mirrored
        teamID: 1
      switchID: 2
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: platform
      namespace: oncall
      uid: 8c389776-3c76-4b8e-a846-e8039291f55a
    spec:
      deletionPolicy: Delete
      fallbackTopic: platform
      levels:
        - targets:
            - kind: user
              username: alice
          timeout: 5m
      repeatCount: 2
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the team and all users exist on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the escalation policy on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "32516"
      remote:
        id: 1
        ownerUID: 8c389776-3c76-4b8e-a846-e8039291f55a
        server: oncall/external
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: payments
      namespace: payments
      uid: cd47b875-7a81-44e1-b903-2002c4b77e85
    spec:
      deletionPolicy: Delete
      fallbackTopic: payments
      levels:
        - targets:
            - kind: oncall
          timeout: 5m
      repeatCount: 2
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team and all users exist on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the escalation policy on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "32516"
      remote:
        id: 1
        ownerUID: cd47b875-7a81-44e1-b903-2002c4b77e85
        server: oncall/scoped
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2027-01-06T14:39:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2027-01-06T14:40:00Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:52Z"}
      name: leaving
      namespace: search
      uid: ccc20b83-0ce7-4c20-9fc5-4e0fe746e684
    spec:
      deletionPolicy: Delete
      fallbackTopic: leaving
      levels:
        - targets:
            - kind: oncall
          timeout: 5m
      repeatCount: 2
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the team and all users exist on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the escalation policy on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-26T10:14:41Z"
        id: 1
        name: search
        ownerUID: ccc20b83-0ce7-4c20-9fc5-4e0fe746e684
        server: oncall/mirrored
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:postgresClusterRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: database
      namespace: oncall
      uid: f987b503-74f8-4cb0-9148-2be737e78161
    spec:
      allowedTeams:
        namespaces:
          from: None
      database:
        postgresClusterRef:
          name: postgres
      networking:
        servicePort: 8080
      passwordLogin: true
    status:
      attachedTeams: 0
      capabilities:
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Present}
        - {name: version, source: probe, state: Absent}
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
      credentials:
        mode: Scoped
      database:
        passwordHMAC: 7b078cabca8daf8ee41829f8427cb857
        passwordSecretRef:
          key: password
          name: terdut.postgres.credentials.postgresql.acid.zalan.do
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: database-operator-credentials
      reconciled: "32516"
      serviceName: database
      url: http://database.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: external
      namespace: oncall
      uid: 11ba69a3-fffc-4aed-983c-6fd485531f93
    spec:
      allowedTeams:
        namespaces:
          from: None
      external:
        adminKeySecretRef:
          key: key
          name: external-admin
        url: http://external.oncall.svc
      networking:
        servicePort: 8080
      passwordLogin: true
    status:
      attachedTeams: 1
      capabilities:
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Absent}
        - {name: version, source: probe, state: Absent}
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the server is responding, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the database of an external server is not managed or checked by the operator, observedGeneration: 1, reason: NotVerified, status: "True", type: DatabaseReady}
      credentials:
        mode: OperatorOnly
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "32516"
      url: http://external.oncall.svc
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
        terdut.ryuvia.com/rotate: "2"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mirrorNamespaces': {}, 'f:mirrors': {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: mirrored
      namespace: oncall
      uid: d4322cfc-7a2a-4adf-b863-179dd841bfbf
    spec:
      allowedTeams:
        namespaces:
          from: All
      credentials:
        mode: Mirrored
      database:
        dsn: postgres://terdut@db/mirrored
        passwordSecretRef:
          name: db
      networking:
        servicePort: 8080
      passwordLogin: true
    status:
      attachedTeams: 1
      capabilities:
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Absent}
        - {name: version, source: probe, state: Absent}
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
      credentials:
        mirrorNamespaces:
          - search
        mirrors: 1
        mode: Mirrored
        rotated: "2"
      database:
        passwordHMAC: 51ed500473a9d38e889cc05a9a8b722d
        passwordSecretRef:
          key: password
          name: db
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: mirrored-operator-credentials
      reconciled: "32516"
      serviceName: mirrored
      url: http://mirrored.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
        terdut.ryuvia.com/rotate: "2"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:bootstrap': {'f:firstUser': {'f:email': {}, 'f:username': {}}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: scoped
      namespace: oncall
      uid: 7cf01991-d572-4b4d-a1d3-b990063c685c
    spec:
      allowedTeams:
        namespaces:
          from: All
      bootstrap:
        firstUser:
          email: alice@example.com
          username: alice
      database:
        dsn: postgres://terdut@db/scoped
        passwordSecretRef:
          name: db
      networking:
        gatewayListener: edge/public
        hostname: oncall.example.com
        servicePort: 8080
      notify:
        ntfyURL: https://ntfy.example.com
        tokenSecretRef:
          key: token
          name: ntfy
      passwordLogin: true
    status:
      attachedTeams: 2
      capabilities:
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Present}
        - {name: version, source: probe, state: Absent}
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:47Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-26T10:14:47Z", message: Gateway edge/public has accepted the route for oncall.example.com, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
      credentials:
        mode: Scoped
        rotated: "2"
      database:
        passwordHMAC: 1ea9e008ea1d6042ba2b7dc4d730bef9
        passwordSecretRef:
          key: password
          name: db
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: scoped-operator-credentials
      reconciled: "32516"
      serviceName: scoped
      url: https://oncall.example.com
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: platform
      namespace: oncall
      uid: b00034a1-48f8-4568-9876-d92ca566829d
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:40Z", message: the team on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "32516"
      remote:
        id: 1
        name: platform
        ownerUID: b00034a1-48f8-4568-9876-d92ca566829d
        server: oncall/external
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2027-01-06T14:39:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2027-01-06T14:40:00Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2027-01-06T14:39:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:52Z"}
      name: leaving
      namespace: payments
      uid: 5c77c009-6d2a-4b34-80df-d4018920f4c7
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the team's API key is stored in Secret "leaving-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: the team on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-3
        accountID: 6
        secretName: leaving-terdut-key
      observedGeneration: 1
      remote:
        createdAt: "2027-01-06T14:39:52Z"
        id: 3
        name: leaving
        ownerUID: 5c77c009-6d2a-4b34-80df-d4018920f4c7
        server: oncall/scoped
        teamID: 3
      teamID: 3
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: payments
      namespace: payments
      uid: 2f3b95b5-fce0-4166-811d-104ccae25cc6
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: payments
      oidc:
        memberGroup: payments
        ownerGroup: payments-leads
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team's API key is stored in Secret "payments-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-1
        accountID: 4
        secretName: payments-terdut-key
      observedGeneration: 1
      reconciled: "32516"
      remote:
        createdAt: "2026-12-26T10:14:41Z"
        id: 1
        name: payments
        ownerUID: 2f3b95b5-fce0-4166-811d-104ccae25cc6
        server: oncall/scoped
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "32516"
      creationTimestamp: "2026-12-26T10:14:37Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-26T10:14:37Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-26T10:14:41Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2027-01-06T14:39:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CannotPage"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2027-01-06T14:39:55Z"}
      name: search
      namespace: search
      uid: 9923e349-30d7-4687-a256-55a7ff365ff4
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the actual state matches the spec, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2027-01-06T14:39:52Z", message: 'TerdutTeam "search" uses a server on which ntfy is not configured, so its alerts cannot page anyone. Ask the owner of TerdutServer oncall/mirrored to set spec.notify.ntfyURL', observedGeneration: 1, reason: NobodyToPage, status: "True", type: CannotPage}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-26T10:14:41Z", message: the team on the server matches the spec, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "32516"
      remote:
        createdAt: "2026-12-26T10:14:41Z"
        id: 1
        name: search
        ownerUID: 9923e349-30d7-4687-a256-55a7ff365ff4
        server: oncall/mirrored
        teamID: 1
      teamID: 1
