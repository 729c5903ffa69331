# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2026-12-30T15:12:30Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-30T15:11:46.714922Z", id: 2, name: terdut-operator/oncall/database}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.574993Z", id: 1, key: 587a06cf830157f38d37c6e80c6a1edf09aa1e55cf3a38a8e2fd32d3ec4face4, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-30T15:11:46.714928Z", id: 2, key: 94c5a36260ca350bc767054b150cd1aced2c87c8401b76994b8c551e0457116e, last_used_at: null, name: terdut-operator/oncall/database, user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.574991Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-30T15:11:46.714922Z", email: "", id: 2, username: terdut-operator/oncall/database}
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
        "1": {created_at: "2026-12-30T15:11:46.500261Z", id: 1, key: 34ef0db517fcfcfe05524eabb50c5025bda3e2ed36e62a252c46a2ce47a36965, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/34ef0db517fcfcfe05524eabb50c5025bda3e2ed36e62a252c46a2ce47a36965}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-30T15:11:42.464368Z", id: 1, key: 747bebbeb15816637f4ccd52aaeae19f524d44a9a366202bf029cda7b2ff2e10, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-30T15:11:45.987627Z", id: 2, key: 77e0a91899d0d3dda537274a7b2cd869f406a2aaae647ee79f808aac02d44878, last_used_at: null, name: terdut-operator/oncall/external, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.215428Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:42.46436Z", email: alice@example.com, id: 1, username: alice}
  mirrored:
    Accounts:
      Last: 0
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:47.509455Z", id: 1, key: e0c99cd841bdf5cb93f6e7c238864ce9311b6b403117c35c74da8dd1831c8c20, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/e0c99cd841bdf5cb93f6e7c238864ce9311b6b403117c35c74da8dd1831c8c20}
    Keys:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.574627Z", id: 1, key: 293ba157c777aa683b963edc6ce3d6e6dd1b36784ae3fce39701ab0afc64fba2, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-30T15:12:12.467914Z", id: 3, key: 5fa082ca80847b77e2b27c925a45ae37226155c066c20a073bfebc0b69014151, last_used_at: null, name: terdut-operator/oncall/mirrored, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:47.149781Z", id: 1, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.98729Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.574622Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-30T15:11:47.039146Z", id: 2, name: terdut-operator/oncall/scoped}
        "4": {created_at: "2026-12-30T15:11:47.973319Z", id: 4, name: terdut-team-2, team_id: 2}
        "5": {created_at: "2026-12-30T15:11:48.002156Z", id: 5, name: terdut-team-1, team_id: 1}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-30T15:11:48.262938Z", id: 1, key: b1a8d15f6f0f78d1c4d7156bdbc4c67901dceb62cf40daeb931a407b8897f5e8, kind: alertmanager, name: retired-1, team_id: 1, url: /api/webhooks/alertmanager/b1a8d15f6f0f78d1c4d7156bdbc4c67901dceb62cf40daeb931a407b8897f5e8}
        "2": {created_at: "2026-12-30T15:11:48.575273Z", id: 2, key: f6b482b253fdd045e41ae1deb53ca9047e7646a204673ce3f45147055f909939, kind: alertmanager, name: shop, team_id: 1, url: /api/webhooks/alertmanager/f6b482b253fdd045e41ae1deb53ca9047e7646a204673ce3f45147055f909939}
        "3": {created_at: "2026-12-30T15:12:12.29308Z", id: 3, key: 00c8303892ae7b1355a83d40ba9edf48ae628a34628190357e57bad4ddd33139, kind: alertmanager, name: rotated, team_id: 1, url: /api/webhooks/alertmanager/00c8303892ae7b1355a83d40ba9edf48ae628a34628190357e57bad4ddd33139}
    Keys:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.809995Z", id: 1, key: b72c82362fb8f6c666f26272bda0d3cc79ec57f71937166c28a0887ab4527dac, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-30T15:11:47.973325Z", id: 3, key: 0c20be568454ec229e8ac66aafacd4728d3d836dd8c68a2f5b9752bd60e7450c, last_used_at: null, name: terdut-team-2, user_id: 4}
        "4": {created_at: "2026-12-30T15:11:48.002163Z", id: 4, key: 76e0128ade384d5b10c415e6706b53a558ab75c1d11acbd14903c5f3be9edbd7, last_used_at: null, name: terdut-team-1, user_id: 5}
        "5": {created_at: "2026-12-30T15:12:12.429777Z", id: 5, key: 6c218d2bf1d167f2858200cc07f8ad58aa1a97fad278dbddf9e437e834b7f9bc, last_used_at: null, name: terdut-operator/oncall/scoped, user_id: 2}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-30T15:11:48.066899Z", id: 1, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-30T15:11:47.864907Z", id: 1, member_group: payments, name: payments, owner_group: payments-leads}
        "2": {created_at: "2026-12-30T15:11:47.865313Z", id: 2, name: leaving}
    Users:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-30T15:11:46.80999Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-30T15:11:47.039146Z", email: "", id: 2, username: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-30T15:11:47.442168Z", email: alice@example.com, id: 3, username: alice}
        "4": {created_at: "2026-12-30T15:11:47.973319Z", email: "", id: 4, username: terdut-team-2}
        "5": {created_at: "2026-12-30T15:11:48.002156Z", email: "", id: 5, username: terdut-team-1}
git:
  history: |+
    blob
    mark :1
    data 25
    What runs in production.

    reset refs/heads/main
    commit refs/heads/main
    mark :2
    author administrator <administrator@example.com> 1798643498 +0000
    committer administrator <administrator@example.com> 1798643498 +0000
    data 17
    Update README.md
    M 100644 :1 README.md

    blob
    mark :3
    data 684
    {
      "app": "invoice-bot",
      "uid": "2c676791-5537-41b9-bf5f-88f3139e7566",
      "request": "1",
      "requestedBy": "",
      "requestedAt": "2026-12-30T15:11:47Z",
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

    commit refs/heads/promote/invoice-bot/b61ef443a495
    mark :4
    author operator <operator@example.com> 1798643509 +0000
    committer operator <operator@example.com> 1798643509 +0000
    data 88
    Promote invoice-bot to production

    App invoice-bot/2c676791-5537-41b9-bf5f-88f3139e7566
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

        The branch may be brought up to date. The evidence covers no other change to it.
      head:
        ref: promote/invoice-bot/b61ef443a495
cluster:
  /registry/acid.zalan.do/postgresqls/oncall/postgres:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      generation: 1
      managedFields:
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databases': {'f:terdut': {}}, 'f:numberOfInstances': {}, 'f:postgresql': {'f:version': {}}, 'f:teamId': {}, 'f:users': {'f:terdut': {}}, 'f:volume': {'f:size': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:PostgresClusterStatus': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:42Z"}
      name: postgres
      namespace: oncall
      uid: 397bb8d7-0fbc-45ec-8e7a-7e50e0568603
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
      creationTimestamp: "2026-12-30T15:12:05Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: argoproj.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:description': {}, 'f:destinations': {}, 'f:namespaceResourceWhitelist': {}, 'f:sourceRepos': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:05Z"}
      name: tend-app-invoice-bot
      namespace: platform
      uid: 1600eba3-d804-4ced-9569-f18ea139c120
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:payments.shop-db-20261230t151145-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:53Z"}
      name: backups
      namespace: payments
      uid: 55f43a50-fdd9-4686-8760-eaf4fe6032f5
    spec:
      configuration:
        destinationPath: s3://payments/
    status:
      serverRecoveryWindow:
        payments.shop-db-20261230t151145-17:
          firstRecoverabilityPoint: "2026-12-30T15:11:53Z"
          lastSuccessfulBackupTime: "2026-12-30T15:11:53Z"
  /registry/barmancloud.cnpg.io/objectstores/search/backups:
    apiVersion: barmancloud.cnpg.io/v1
    kind: ObjectStore
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:search.wiki-db-20261230t151145-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}, 'f:search.wiki-db-20261230t151205-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:08Z"}
      name: backups
      namespace: search
      uid: 278b4e27-5704-405a-a47f-fe966b876aa6
    spec:
      configuration:
        destinationPath: s3://search/
    status:
      serverRecoveryWindow:
        search.wiki-db-20261230t151145-17:
          firstRecoverabilityPoint: "2026-12-30T15:11:54Z"
          lastSuccessfulBackupTime: "2026-12-30T15:11:54Z"
        search.wiki-db-20261230t151205-17:
          firstRecoverabilityPoint: "2026-12-30T15:12:07Z"
          lastSuccessfulBackupTime: "2026-12-30T15:12:07Z"
  /registry/configmaps/payments/held:
    apiVersion: v1
    data:
      APP_NAME: held
      APP_TEAM: payments
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.5.0
        terdut.ryuvia.com/applied: 6274f80ddc14a72a
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 74761a53-3e0e-455c-8143-38ff9d119550
  /registry/configmaps/payments/shop:
    apiVersion: v1
    data:
      APP_NAME: shop
      APP_TEAM: payments
      APP_TIER: critical
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.5.0
        terdut.ryuvia.com/applied: 298013f0f4f2e562
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 39f50045-b45c-413c-aa41-bffe03d00ac2
  /registry/configmaps/payments/shop-files-36b5e25d97b6909a:
    apiVersion: v1
    data:
      a4c06db10f5a1656: 'currency: EUR'
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 39e0bee7eca10a6c
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a4c06db10f5a1656': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop-files-36b5e25d97b6909a
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 8474f9d6-deef-42b7-a5c5-8717d8cb8d48
  /registry/configmaps/search/blog:
    apiVersion: v1
    data:
      APP_NAME: blog
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 861f52360c10a237
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 41c10a5f-9ce8-4ca2-b842-bea03081e113
  /registry/configmaps/search/blog-files-48c5c95ac8fabb93:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-3
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 77e16da415b5ee89
      creationTimestamp: "2026-12-30T15:12:11Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:11Z"}
      name: blog-files-48c5c95ac8fabb93
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 57393578-e325-477e-a7d5-5b0e9d7a2532
  /registry/configmaps/search/blog-files-8294325e9040bcd2:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-2
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b40faabdb0b6b4e4
      creationTimestamp: "2026-12-30T15:12:11Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:11Z"}
      name: blog-files-8294325e9040bcd2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: a2784ac9-5d3b-44e8-a611-2d58e37af056
  /registry/configmaps/search/blog-files-f52c81dfce5d4726:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-1
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 01ae1f593522c63f
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog-files-f52c81dfce5d4726
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 092f88b2-5679-4d32-8b7d-7da30a4ae280
  /registry/configmaps/search/invoices:
    apiVersion: v1
    data:
      APP_NAME: invoices
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6d3e550f86464090
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:27Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 4b5a9ec2-5989-40d4-93d1-4f7aac42cade
  /registry/configmaps/search/ledger:
    apiVersion: v1
    data:
      APP_NAME: ledger
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: dffe308ca40735af
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:27Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: aa2a475e-ba12-4892-92a4-eb29cbdddfc1
  /registry/configmaps/search/orders:
    apiVersion: v1
    data:
      APP_NAME: orders
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6da9bf431c9f6ae6
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:26Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: ddd67a40-6eda-4882-a1a0-edddb5ebf080
  /registry/configmaps/search/photos:
    apiVersion: v1
    data:
      APP_NAME: photos
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5172e90a30d2656b
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 1f35062f-f212-4e7c-9183-94ec1452a5e1
  /registry/configmaps/search/wiki:
    apiVersion: v1
    data:
      APP_NAME: wiki
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.5.0
        terdut.ryuvia.com/applied: de78eadad0797d70
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: eae1145e-d848-4edf-a9aa-fbf23a1c0a32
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
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:DATA_SCOPE': {}, 'f:DATA_URL': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: tend-sandbox-data
      namespace: tend-app-invoice-bot
      uid: d747f96c-06c2-4b48-9d8b-542d37f466f7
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: held
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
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
                    matchLabelKeys:
                      - pod-template-hash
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held.mail
                  platform.steward.sh/process-of: held
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: held.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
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
                    matchLabelKeys:
                      - pod-template-hash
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
            timeZone: Etc/UTC
          name: held-report
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/held:1","migration":{"id":"960e766974227de5","result":"Succeeded"},"served":"2026-12-30T15:11:57Z","turn":1,"database":"5debb021-d33d-42bb-a1e4-c4ed689135a3","alone":["held-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 64e6b626c6459b66
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:57Z"}
      name: held.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 373c46a9-5557-40ac-8ee2-42edca07efc8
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: held
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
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
                    matchLabelKeys:
                      - pod-template-hash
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: held
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: held
                  platform.steward.sh/application: held.mail
                  platform.steward.sh/process-of: held
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: held.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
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
                    matchLabelKeys:
                      - pod-template-hash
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
        platform.steward.sh/facts: '{"image":"registry.example.com/held:2","migration":{"id":"3158a59014a25cd9","result":"Failed","job":"7caf8162-bb5c-45cc-a91a-cef6a2ef0947"},"alone":["held-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: 9e860afdefd7b208
      creationTimestamp: "2026-12-30T15:12:20Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:20Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:21Z"}
      name: held.2
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: cc3e6115-d6b4-4d27-8d1b-c47b56284bff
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
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: 36b5e25d97b6909a
                labels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: shop
                  platform.steward.sh/application: shop
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: shop
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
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
                      - {name: REDIS_SENTINEL_HOST, value: rfs-shop-cache}
                      - {name: REDIS_SENTINEL_PORT, value: "26379"}
                      - {name: REDIS_SENTINEL_MASTER, value: mymaster}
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
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: shop-files-36b5e25d97b6909a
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
        platform.steward.sh/facts: '{"image":"registry.example.com/shop:1","files":"shop-files-36b5e25d97b6909a","served":"2026-12-30T15:11:49Z","turn":1,"database":"2aa540f8-7d92-4e51-94af-e90fd8fc8786"}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a1c7b4ffab9ac851
        terdut.ryuvia.com/applied: b4d4bb5cb30376e1
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:49Z"}
      name: shop.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 29bcdccb-9335-493b-b5ce-133a083a3077
    revision: 1
  /registry/controllerrevisions/search/blog.1:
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
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: f52c81dfce5d4726
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: blog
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
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-f52c81dfce5d4726
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: f52c81dfce5d4726
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog.feeds
                  platform.steward.sh/process-of: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog.feeds
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - feeds
                    envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:1
                    name: blog-feeds
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog.feeds
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-f52c81dfce5d4726
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog-feeds
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: blog.digest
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
                      platform.steward.sh/files-hash: f52c81dfce5d4726
                    labels:
                      app.kubernetes.io/instance: blog
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: blog
                      platform.steward.sh/application: blog.digest
                      platform.steward.sh/process-of: blog
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - digest
                        envFrom:
                          - configMapRef:
                              name: blog
                          - secretRef:
                              name: blog
                              optional: true
                        image: registry.example.com/blog:1
                        name: blog-digest
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                        volumeMounts:
                          - mountPath: /etc/blog/theme
                            name: files
                            readOnly: true
                            subPath: b2f28de552bc4d91
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: blog
                    volumes:
                      - configMap:
                          name: blog-files-f52c81dfce5d4726
                        name: files
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: blog-digest
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:1","files":"blog-files-f52c81dfce5d4726","served":"2026-12-30T15:11:47Z","turn":1,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 073e2d99a6d6ec1b
        terdut.ryuvia.com/applied: 19ed7466e3171ce4
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
      name: blog.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 25c6c181-28fd-4975-b642-9d63ef082e32
    revision: 1
  /registry/controllerrevisions/search/blog.2:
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
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: 8294325e9040bcd2
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:2
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: blog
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
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-8294325e9040bcd2
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: 8294325e9040bcd2
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog.feeds
                  platform.steward.sh/process-of: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog.feeds
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - feeds
                    envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:2
                    name: blog-feeds
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog.feeds
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-8294325e9040bcd2
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog-feeds
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: blog.digest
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
                      platform.steward.sh/files-hash: 8294325e9040bcd2
                    labels:
                      app.kubernetes.io/instance: blog
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: blog
                      platform.steward.sh/application: blog.digest
                      platform.steward.sh/process-of: blog
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - digest
                        envFrom:
                          - configMapRef:
                              name: blog
                          - secretRef:
                              name: blog
                              optional: true
                        image: registry.example.com/blog:2
                        name: blog-digest
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                        volumeMounts:
                          - mountPath: /etc/blog/theme
                            name: files
                            readOnly: true
                            subPath: b2f28de552bc4d91
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: blog
                    volumes:
                      - configMap:
                          name: blog-files-8294325e9040bcd2
                        name: files
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: blog-digest
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:2","files":"blog-files-8294325e9040bcd2","served":"2026-12-30T15:12:11Z","turn":4,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: 205c1e844c1a258f
      creationTimestamp: "2026-12-30T15:12:11Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:11Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:22Z"}
      name: blog.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 7a26adfc-ce06-4217-b49a-ed30cbaf201d
    revision: 2
  /registry/controllerrevisions/search/blog.3:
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
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: 48c5c95ac8fabb93
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:3
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: blog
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
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-48c5c95ac8fabb93
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                  platform.steward.sh/files-hash: 48c5c95ac8fabb93
                labels:
                  app.kubernetes.io/instance: blog
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: blog
                  platform.steward.sh/application: blog.feeds
                  platform.steward.sh/process-of: blog
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: blog.feeds
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - feeds
                    envFrom:
                      - configMapRef:
                          name: blog
                      - secretRef:
                          name: blog
                          optional: true
                    image: registry.example.com/blog:3
                    name: blog-feeds
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                    volumeMounts:
                      - mountPath: /etc/blog/theme
                        name: files
                        readOnly: true
                        subPath: b2f28de552bc4d91
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: blog
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog.feeds
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - configMap:
                      name: blog-files-48c5c95ac8fabb93
                    name: files
          hashed:
            - kind: Secret
              name: blog
          name: blog-feeds
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: blog.digest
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
                      platform.steward.sh/files-hash: 48c5c95ac8fabb93
                    labels:
                      app.kubernetes.io/instance: blog
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: blog
                      platform.steward.sh/application: blog.digest
                      platform.steward.sh/process-of: blog
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - digest
                        envFrom:
                          - configMapRef:
                              name: blog
                          - secretRef:
                              name: blog
                              optional: true
                        image: registry.example.com/blog:3
                        name: blog-digest
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                        volumeMounts:
                          - mountPath: /etc/blog/theme
                            name: files
                            readOnly: true
                            subPath: b2f28de552bc4d91
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: blog
                    volumes:
                      - configMap:
                          name: blog-files-48c5c95ac8fabb93
                        name: files
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: blog-digest
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:3","files":"blog-files-48c5c95ac8fabb93","served":"2026-12-30T15:12:12Z","turn":3,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "3"
        platform.steward.sh/revision-id: 72425e35d7c92f52
        terdut.ryuvia.com/applied: c83d0d09673da582
      creationTimestamp: "2026-12-30T15:12:11Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:11Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:12Z"}
      name: blog.3
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 2eff1e85-6a35-4d9f-ab8d-67d3a529258e
    revision: 3
  /registry/controllerrevisions/search/invoices.1:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: invoices
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: invoices
                  platform.steward.sh/application: invoices
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: invoices
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: invoices-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: invoices-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: invoices-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: invoices-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: invoices-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: invoices-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: invoices
                      - secretRef:
                          name: invoices
                          optional: true
                    image: registry.example.com/invoices:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: invoices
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
                serviceAccountName: invoices
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: invoices
            - key: uri
              kind: Secret
              name: invoices-db-app
            - key: host
              kind: Secret
              name: invoices-db-app
            - key: port
              kind: Secret
              name: invoices-db-app
            - key: username
              kind: Secret
              name: invoices-db-app
            - key: password
              kind: Secret
              name: invoices-db-app
            - key: dbname
              kind: Secret
              name: invoices-db-app
          name: invoices
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: invoices
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: invoices
                  platform.steward.sh/application: invoices.mail
                  platform.steward.sh/process-of: invoices
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: invoices.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: invoices-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: invoices-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: invoices-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: invoices-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: invoices-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: invoices-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: invoices
                      - secretRef:
                          name: invoices
                          optional: true
                    image: registry.example.com/invoices:1
                    name: invoices-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: invoices
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: invoices
            - key: uri
              kind: Secret
              name: invoices-db-app
            - key: host
              kind: Secret
              name: invoices-db-app
            - key: port
              kind: Secret
              name: invoices-db-app
            - key: username
              kind: Secret
              name: invoices-db-app
            - key: password
              kind: Secret
              name: invoices-db-app
            - key: dbname
              kind: Secret
              name: invoices-db-app
          name: invoices-mail
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/invoices:1","served":"2026-12-30T15:11:47Z","turn":3,"database":"98c074a8-f4dd-4517-bba2-ac4a4779d4e6","alone":["invoices-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a35a8d67286c1e54
        terdut.ryuvia.com/applied: 2e066c750f3e8793
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:28Z"}
      name: invoices.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 2532a3d2-4725-4dfe-87c4-032489c94f13
    revision: 1
  /registry/controllerrevisions/search/invoices.2:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: invoices
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: invoices
                  platform.steward.sh/application: invoices
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: invoices
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: invoices
                      - secretRef:
                          name: invoices
                          optional: true
                    image: registry.example.com/invoices:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: invoices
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
                serviceAccountName: invoices
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: invoices
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: invoices
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: invoices
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: invoices
                  platform.steward.sh/application: invoices.mail
                  platform.steward.sh/process-of: invoices
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: invoices.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: invoices
                      - secretRef:
                          name: invoices
                          optional: true
                    image: registry.example.com/invoices:1
                    name: invoices-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: invoices
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: invoices
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: invoices-mail
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/invoices:1","served":"2026-12-30T15:12:27Z","turn":2,"alone":["invoices-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 3f8105533b2374c7
        terdut.ryuvia.com/applied: c20b585abcd4e889
      creationTimestamp: "2026-12-30T15:12:27Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:27Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:27Z"}
      name: invoices.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: bdbe4481-bf5a-401f-8e98-81ee23f9a73f
    revision: 2
  /registry/controllerrevisions/search/ledger.1:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: ledger
                  platform.steward.sh/application: ledger
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: ledger
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: ledger-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: ledger-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: ledger-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: ledger-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: ledger-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: ledger-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: ledger
                      - secretRef:
                          name: ledger
                          optional: true
                    image: registry.example.com/ledger:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: ledger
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
                serviceAccountName: ledger
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: ledger
            - key: uri
              kind: Secret
              name: ledger-db-app
            - key: host
              kind: Secret
              name: ledger-db-app
            - key: port
              kind: Secret
              name: ledger-db-app
            - key: username
              kind: Secret
              name: ledger-db-app
            - key: password
              kind: Secret
              name: ledger-db-app
            - key: dbname
              kind: Secret
              name: ledger-db-app
          name: ledger
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: ledger
                  platform.steward.sh/application: ledger.mail
                  platform.steward.sh/process-of: ledger
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: ledger.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: ledger-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: ledger-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: ledger-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: ledger-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: ledger-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: ledger-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: ledger
                      - secretRef:
                          name: ledger
                          optional: true
                    image: registry.example.com/ledger:1
                    name: ledger-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: ledger
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: ledger
            - key: uri
              kind: Secret
              name: ledger-db-app
            - key: host
              kind: Secret
              name: ledger-db-app
            - key: port
              kind: Secret
              name: ledger-db-app
            - key: username
              kind: Secret
              name: ledger-db-app
            - key: password
              kind: Secret
              name: ledger-db-app
            - key: dbname
              kind: Secret
              name: ledger-db-app
          name: ledger-mail
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/ledger:1","served":"2026-12-30T15:11:47Z","turn":1,"database":"d3675a80-a255-4cb4-b605-6c5647ee2007","alone":["ledger-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: b7171845884a3f77
        terdut.ryuvia.com/applied: 4dc528ae530192eb
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
      name: ledger.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 22c1043b-361c-4756-b111-ff25e049029b
    revision: 1
  /registry/controllerrevisions/search/ledger.2:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: ledger
                  platform.steward.sh/application: ledger
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: ledger
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: ledger
                      - secretRef:
                          name: ledger
                          optional: true
                    image: registry.example.com/ledger:times-out
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: ledger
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
                serviceAccountName: ledger
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: ledger
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: ledger
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: ledger
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: ledger
                  platform.steward.sh/application: ledger.mail
                  platform.steward.sh/process-of: ledger
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: ledger.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: ledger
                      - secretRef:
                          name: ledger
                          optional: true
                    image: registry.example.com/ledger:times-out
                    name: ledger-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: ledger
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: ledger
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: ledger-mail
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/ledger:times-out","failed":true,"rolledOut":true,"alone":["ledger-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 85b1b36973635384
        terdut.ryuvia.com/applied: 0b6da6ea31fe68c7
      creationTimestamp: "2026-12-30T15:12:27Z"
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:27Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:28Z"}
      name: ledger.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 0ab01b38-a775-4f2a-a05c-51f6b29004a7
    revision: 2
  /registry/controllerrevisions/search/orders.1:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: orders
                  platform.steward.sh/application: orders
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: orders
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: orders
                      - secretRef:
                          name: orders
                          optional: true
                    image: registry.example.com/orders:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: orders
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
                serviceAccountName: orders
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: orders
            - key: uri
              kind: Secret
              name: orders-db-app
            - key: host
              kind: Secret
              name: orders-db-app
            - key: port
              kind: Secret
              name: orders-db-app
            - key: username
              kind: Secret
              name: orders-db-app
            - key: password
              kind: Secret
              name: orders-db-app
            - key: dbname
              kind: Secret
              name: orders-db-app
          name: orders
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: orders
                  platform.steward.sh/application: orders.mail
                  platform.steward.sh/process-of: orders
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: orders.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: orders
                      - secretRef:
                          name: orders
                          optional: true
                    image: registry.example.com/orders:1
                    name: orders-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: orders
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: orders
            - key: uri
              kind: Secret
              name: orders-db-app
            - key: host
              kind: Secret
              name: orders-db-app
            - key: port
              kind: Secret
              name: orders-db-app
            - key: username
              kind: Secret
              name: orders-db-app
            - key: password
              kind: Secret
              name: orders-db-app
            - key: dbname
              kind: Secret
              name: orders-db-app
          name: orders-mail
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: orders.report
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
                      app.kubernetes.io/instance: orders
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: orders
                      platform.steward.sh/application: orders.report
                      platform.steward.sh/process-of: orders
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - report
                        env:
                          - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                          - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                          - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                          - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                          - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                          - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
                        envFrom:
                          - configMapRef:
                              name: orders
                          - secretRef:
                              name: orders
                              optional: true
                        image: registry.example.com/orders:1
                        name: orders-report
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: orders
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: orders-report
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/orders:1","served":"2026-12-30T15:11:47Z","turn":1,"database":"911081fa-9dcd-4941-9b71-d6dc30f0224a","alone":["orders-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: 197bc1d396dd4762
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
      name: orders.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: 671de141-d344-4f33-ab5a-8aa456d21ed3
    revision: 1
  /registry/controllerrevisions/search/orders.2:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: orders
                  platform.steward.sh/application: orders
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: orders
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: orders
                      - secretRef:
                          name: orders
                          optional: true
                    image: registry.example.com/orders:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: orders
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
                serviceAccountName: orders
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: orders
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: orders
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: orders
                  platform.steward.sh/application: orders.mail
                  platform.steward.sh/process-of: orders
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: orders.mail
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - mail
                    env:
                      - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                      - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                      - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                      - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                      - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                      - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                    envFrom:
                      - configMapRef:
                          name: orders
                      - secretRef:
                          name: orders
                          optional: true
                    image: registry.example.com/orders:1
                    name: orders-mail
                    resources:
                      requests:
                        cpu: 100m
                        memory: 128Mi
                enableServiceLinks: false
                securityContext:
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: orders
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders.mail
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: orders
            - key: uri
              kind: Secret
              name: copy-db-app
            - key: host
              kind: Secret
              name: copy-db-app
            - key: port
              kind: Secret
              name: copy-db-app
            - key: username
              kind: Secret
              name: copy-db-app
            - key: password
              kind: Secret
              name: copy-db-app
            - key: dbname
              kind: Secret
              name: copy-db-app
          name: orders-mail
        - cronJob:
            concurrencyPolicy: Forbid
            jobTemplate:
              metadata:
                labels:
                  platform.steward.sh/application: orders.report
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
                      app.kubernetes.io/instance: orders
                      app.kubernetes.io/managed-by: terdut-operator
                      app.kubernetes.io/name: orders
                      platform.steward.sh/application: orders.report
                      platform.steward.sh/process-of: orders
                  spec:
                    automountServiceAccountToken: false
                    containers:
                      - args:
                          - report
                        env:
                          - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: copy-db-app}}}
                          - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: copy-db-app}}}
                          - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: copy-db-app}}}
                          - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: copy-db-app}}}
                          - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: copy-db-app}}}
                          - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: copy-db-app}}}
                        envFrom:
                          - configMapRef:
                              name: orders
                          - secretRef:
                              name: orders
                              optional: true
                        image: registry.example.com/orders:1
                        name: orders-report
                        resources:
                          requests:
                            cpu: 100m
                            memory: 128Mi
                    enableServiceLinks: false
                    restartPolicy: Never
                    securityContext:
                      seccompProfile:
                        type: RuntimeDefault
                    serviceAccountName: orders
            schedule: 0 6 * * *
            timeZone: Etc/UTC
          name: orders-report
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/orders:1","alone":["orders-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 6534a737fe11f5a7
        terdut.ryuvia.com/applied: c71d5a4f12404559
      creationTimestamp: "2026-12-30T15:12:26Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:26Z"}
      name: orders.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: b3d90ce0-33b0-4e7b-9a0c-60dc491c886e
    revision: 2
  /registry/controllerrevisions/search/photos.1:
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
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: photos
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: photos
                  platform.steward.sh/application: photos
                  platform.steward.sh/volume: photos-data
              spec:
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - labelSelector:
                          matchLabels:
                            platform.steward.sh/volume: photos-data
                        topologyKey: kubernetes.io/hostname
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: photos
                      - secretRef:
                          name: photos
                          optional: true
                    image: registry.example.com/photos:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: photos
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
                      - mountPath: /var/lib/photos
                        name: data
                        subPath: albums
                enableServiceLinks: false
                securityContext:
                  fsGroup: 1000
                  fsGroupChangePolicy: OnRootMismatch
                  seccompProfile:
                    type: RuntimeDefault
                serviceAccountName: photos
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: photos
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                volumes:
                  - name: data
                    persistentVolumeClaim:
                      claimName: photos-data
          hashed:
            - kind: Secret
              name: photos
          name: photos
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/photos:1","served":"2026-12-30T15:11:46Z","turn":1,"alone":["photos"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: fce2a61b823042df
        terdut.ryuvia.com/applied: ba4ad801a35ecef4
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:22Z"}
      name: photos.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 50b15a6c-034b-4f23-8b87-e68f31313f7c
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
                  platform.steward.sh/defaults: "3"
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
                  platform.steward.sh/defaults: "3"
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
        platform.steward.sh/facts: '{"image":"registry.example.com/wiki:1","migration":{"id":"90ecaacc2dc3a2b6","result":"Succeeded"},"served":"2026-12-30T15:11:58Z","turn":1,"database":"9b7e906a-fbe4-41d3-9394-20937e646682","volume":"d9373451-e044-4128-8ae7-bf2105832286","alone":["wiki"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 094bd1b576fb8f44
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:07Z"}
      name: wiki.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: b9d19c96-6b82-4b6a-9376-5579706bf538
    revision: 1
  /registry/cronjobs/payments/held-report:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: b0564436501e3968
      creationTimestamp: "2026-12-30T15:11:57Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:57Z"}
      name: held-report
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: adfad54f-3e14-4e37-9017-54ca4bda83c3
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
              initContainers:
                - args:
                    - wait
                    - --timeout=30s
                    - held-db-rw.payments.svc:5432
                  image: registry.example.com/terdut-operator:v0.5.0
                  imagePullPolicy: IfNotPresent
                  name: wait
                  resources:
                    requests:
                      cpu: 100m
                      memory: 128Mi
                  securityContext:
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    readOnlyRootFilesystem: true
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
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
  /registry/cronjobs/search/blog-digest:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: a01474e6eb7ca0c9
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 4
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog.digest
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-digest"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
      name: blog-digest
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 8e0f06c0-1751-45e8-99d1-5425e80462fe
    spec:
      concurrencyPolicy: Forbid
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            platform.steward.sh/application: blog.digest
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
                platform.steward.sh/files-hash: 8294325e9040bcd2
              labels:
                app.kubernetes.io/instance: blog
                app.kubernetes.io/managed-by: terdut-operator
                app.kubernetes.io/name: blog
                platform.steward.sh/application: blog.digest
                platform.steward.sh/process-of: blog
            spec:
              automountServiceAccountToken: false
              containers:
                - args:
                    - digest
                  envFrom:
                    - configMapRef:
                        name: blog
                    - secretRef:
                        name: blog
                        optional: true
                  image: registry.example.com/blog:2
                  imagePullPolicy: IfNotPresent
                  name: blog-digest
                  resources:
                    requests:
                      cpu: 100m
                      memory: 128Mi
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
                  volumeMounts:
                    - mountPath: /etc/blog/theme
                      name: files
                      readOnly: true
                      subPath: b2f28de552bc4d91
              dnsPolicy: ClusterFirst
              enableServiceLinks: false
              restartPolicy: Never
              schedulerName: default-scheduler
              securityContext:
                seccompProfile:
                  type: RuntimeDefault
              serviceAccount: blog
              serviceAccountName: blog
              terminationGracePeriodSeconds: 30
              volumes:
                - configMap:
                    defaultMode: 420
                    name: blog-files-8294325e9040bcd2
                  name: files
      schedule: 0 6 * * *
      successfulJobsHistoryLimit: 3
      suspend: false
      timeZone: Etc/UTC
    status: {}
  /registry/cronjobs/search/orders-report:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: e1df44b7f4f712e9
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders.report
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:26Z"}
      name: orders-report
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: e217df92-8038-4745-9483-923de9f2e71d
    spec:
      concurrencyPolicy: Forbid
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            platform.steward.sh/application: orders.report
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
                app.kubernetes.io/instance: orders
                app.kubernetes.io/managed-by: terdut-operator
                app.kubernetes.io/name: orders
                platform.steward.sh/application: orders.report
                platform.steward.sh/process-of: orders
            spec:
              automountServiceAccountToken: false
              containers:
                - args:
                    - report
                  env:
                    - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                    - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                    - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                    - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                    - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                    - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
                  envFrom:
                    - configMapRef:
                        name: orders
                    - secretRef:
                        name: orders
                        optional: true
                  image: registry.example.com/orders:1
                  imagePullPolicy: IfNotPresent
                  name: orders-report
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
              serviceAccount: orders
              serviceAccountName: orders
              terminationGracePeriodSeconds: 30
      schedule: 0 6 * * *
      successfulJobsHistoryLimit: 3
      suspend: true
      timeZone: Etc/UTC
    status: {}
  /registry/cronjobs/search/wiki-tidy:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 9ede969611e40574
      creationTimestamp: "2026-12-30T15:11:58Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.tidy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-tidy"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:58Z"}
      name: wiki-tidy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 6a8b43cb-c6e1-450e-b1e9-d745bfcda44b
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
              initContainers:
                - args:
                    - wait
                    - --timeout=30s
                    - wiki-cache.search.svc:6379
                  image: registry.example.com/terdut-operator:v0.5.0
                  imagePullPolicy: IfNotPresent
                  name: wait
                  resources:
                    requests:
                      cpu: 100m
                      memory: 128Mi
                  securityContext:
                    allowPrivilegeEscalation: false
                    capabilities:
                      drop: [ALL]
                    readOnlyRootFilesystem: true
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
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
  /registry/cronjobs/search/wiki.backup:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/made-for: restic_search.wiki-data-20261230t151146-583879
        terdut.ryuvia.com/applied: a31789f6d5e52ea0
      creationTimestamp: "2026-12-30T15:11:48Z"
      generation: 3
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.data.backup
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"CLAIM_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"KEEP"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:successfulJobsHistoryLimit': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:59Z"}
      name: wiki.backup
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 5312ebb4-8baa-4347-bf00-c96f3e6dce8c
    spec:
      concurrencyPolicy: Forbid
      failedJobsHistoryLimit: 1
      jobTemplate:
        metadata:
          labels:
            platform.steward.sh/application: wiki.data.backup
        spec:
          activeDeadlineSeconds: 43200
          backoffLimit: 0
          podFailurePolicy:
            rules:
              - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
          template:
            metadata:
              annotations:
                linkerd.io/inject: disabled
                platform.steward.sh/defaults: "3"
                platform.steward.sh/made-for: restic_search.wiki-data-20261230t151146-583879
              labels:
                app.kubernetes.io/instance: wiki
                app.kubernetes.io/managed-by: terdut-operator
                app.kubernetes.io/name: wiki
                platform.steward.sh/application: wiki.data.backup
                platform.steward.sh/volume: wiki-data
                sidecar.istio.io/inject: "false"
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
                - command:
                    - /bin/sh
                    - -c
                    - |
                      # The volume is ./data. Exit codes from 20 on are ours, and the others are those of restic.
                      set -u
                      export TZ=UTC RESTIC_CACHE_DIR="$TMPDIR/cache"
                      trap 'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its lock

                      # run passes signals on to a command.
                      run() {
                      	"$@" &
                      	wait $!
                      }

                      # reach ends the script unless the repository opens. By itself, restic would try for 15 minutes.
                      reach() {
                      	run timeout "$PATIENCE" restic --no-lock cat config >/dev/null
                      	code=$?
                      	case $code in 0) ;; 10 | 12) exit $code ;; *) exit 21 ;; esac
                      }

                      # list writes the ID and the time of each complete snapshot into $TMPDIR/list, the oldest first.
                      list() {
                      	run restic --no-lock snapshots --compact --tag complete >"$TMPDIR/table" || exit
                      	awk '$2 ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print $1, $2 "T" $3 "Z" }' "$TMPDIR/table" >"$TMPDIR/list"
                      }

                      # locking runs restic, and outwaits the lock of a pod that was killed: that is stale after 30 minutes.
                      locking() {
                      	run restic "$@"
                      	code=$? tries=0
                      	while [ $code = 11 ] && [ $tries -lt 35 ]; do
                      		run restic unlock
                      		run restic --retry-lock 1m "$@"
                      		code=$? tries=$((tries + 1))
                      	done
                      	return $code
                      }

                      [ "$POD_NAMESPACE" = "$CLAIM_NAMESPACE" ] || exit 20 # a copy of this Job must not touch the repository of the original
                      run timeout "$PATIENCE" restic init >/dev/null 2>&1  # it fails for a repository that exists
                      reach

                      # A snapshot reuses data without reading it, so the check comes first. Failed runs then displace no intact snapshot either.
                      run restic --no-lock check --quiet --with-cache 2>"$TMPDIR/errors"
                      result=$?
                      cat "$TMPDIR/errors" >&2
                      if [ $result != 0 ]; then
                      	grep -q 'repository contains errors' "$TMPDIR/errors" && exit 25
                      	exit $result
                      fi

                      locking backup --host volume --exclude "${PWD%/}/data/lost+found" --exclude "${PWD%/}/data/.restore" data >"$TMPDIR/log"
                      result=$?
                      cat "$TMPDIR/log"
                      case $result in
                      0) locking tag --add "${TAGS:-complete}" "$(awk '$1 == "snapshot" && $3 == "saved" { print $2 }' "$TMPDIR/log")" || exit ;;
                      3) ;; # a snapshot with unread files has no tag: it is never restored, and displaces no complete one
                      *) exit $result ;;
                      esac
                      locking forget --quiet --group-by tags --keep-last "$KEEP" --prune || exit
                      list
                      awk 'NR == 1 { first = $2 } END { print NR, first }' "$TMPDIR/list" >"$REPORT"
                      exit $result
                  env:
                    - {name: RESTIC_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: restic}}}
                    - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
                    - {name: CLAIM_NAMESPACE, value: search}
                    - {name: GOMAXPROCS, value: "2"}
                    - {name: KEEP, value: "14"}
                    - {name: PATIENCE, value: "30"}
                    - {name: REPORT, value: /dev/termination-log}
                    - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.wiki-data-20261230t151146-583879'}
                    - {name: TMPDIR, value: /tmp}
                  image: docker.io/restic/restic:0.18.1
                  imagePullPolicy: IfNotPresent
                  name: restic
                  resources:
                    requests:
                      cpu: "0"
                      memory: 128Mi
                  securityContext:
                    allowPrivilegeEscalation: false
                    capabilities:
                      add: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID]
                      drop: [ALL]
                  terminationMessagePath: /dev/termination-log
                  terminationMessagePolicy: File
                  volumeMounts:
                    - mountPath: /data
                      name: data
                      readOnly: true
                    - mountPath: /tmp
                      name: tmp
                  workingDir: /
              dnsPolicy: ClusterFirst
              enableServiceLinks: false
              restartPolicy: Never
              schedulerName: default-scheduler
              securityContext:
                fsGroup: 1000
                fsGroupChangePolicy: OnRootMismatch
                runAsNonRoot: false
                runAsUser: 0
                seccompProfile:
                  type: RuntimeDefault
              serviceAccount: wiki
              serviceAccountName: wiki
              terminationGracePeriodSeconds: 30
              volumes:
                - emptyDir: {}
                  name: tmp
                - name: data
                  persistentVolumeClaim:
                    claimName: wiki-data
      schedule: 0 2 * * *
      successfulJobsHistoryLimit: 1
      suspend: false
      timeZone: Etc/UTC
    status: {}
  /registry/databases.spotahome.com/redisfailovers/payments/shop-cache:
    apiVersion: databases.spotahome.com/v1
    kind: RedisFailover
    metadata:
      annotations:
        platform.steward.sh/cache-image: docker.io/valkey/valkey:9.1
        platform.steward.sh/made-for: 8ae9c23a28d5fdb93a4480c3c44808d7
        terdut.ryuvia.com/applied: ebc65d343ea61ffc
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: databases.spotahome.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:auth': {'f:secretPath': {}}, 'f:engine': {}, 'f:labelWhitelist': {}, 'f:redis': {'f:command': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:terminationGracePeriod': {}}, 'f:sentinel': {'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 8be08b2e-d08c-466d-855e-11bfab56d3b4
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
        image: docker.io/valkey/valkey:9.1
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
        image: docker.io/valkey/valkey:9.1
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
        terdut.ryuvia.com/applied: b961604b933f1887
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}, 'k:{"uid":"72ec5f5a-d6ac-4fe1-b055-c523bcf3767e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:46Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 72ec5f5a-d6ac-4fe1-b055-c523bcf3767e}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: f1ea3c7b-7a1f-4268-a195-826072eeced4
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
            terdut.ryuvia.com/defaults: "2"
            terdut.ryuvia.com/secrets-hash: 7b078cabca8daf8ee41829f8427cb857
          labels:
            app.kubernetes.io/instance: database
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: terdut-server
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: TERDUT_DATABASE_URL, value: 'postgres://postgres.oncall.svc:5432/terdut?sslmode=require'}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: terdut.postgres.credentials.postgresql.acid.zalan.do}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: terdut.postgres.credentials.postgresql.acid.zalan.do}}}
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
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 30
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 30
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
        terdut.ryuvia.com/applied: 2a5dc9c8c3bbbdac
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"1b588c84-247f-42ae-92a1-5f5ffaff78dd"}': {}, 'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:46Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 1b588c84-247f-42ae-92a1-5f5ffaff78dd}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: 07960ceb-6c7d-44c7-bb23-e6233cb19987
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
            terdut.ryuvia.com/defaults: "2"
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
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 30
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 30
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
        terdut.ryuvia.com/applied: 57315fc864525116
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}, 'k:{"uid":"a1fb93f5-a644-42e4-8bba-e2e4e83623a4"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:46Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: a1fb93f5-a644-42e4-8bba-e2e4e83623a4}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: 4439e209-f233-4248-9d25-ebc206fc1b33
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
            terdut.ryuvia.com/defaults: "2"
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
          tolerations:
            - effect: NoExecute
              key: node.kubernetes.io/not-ready
              operator: Exists
              tolerationSeconds: 30
            - effect: NoExecute
              key: node.kubernetes.io/unreachable
              operator: Exists
              tolerationSeconds: 30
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
        platform.steward.sh/migration: 960e766974227de5
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 4c7b9c2d98fd5561
      creationTimestamp: "2026-12-30T15:11:57Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:20Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:20Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: c1491820-c6e3-4a02-823a-4cdbb98f3116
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: fc83d8fa7f541e195fc63e3cb358bcec
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            platform.steward.sh/application: held
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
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
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 2
      observedGeneration: 2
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
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 3a60d8aaf7e1ac42
      creationTimestamp: "2026-12-30T15:11:57Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held.mail
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:20Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:20Z"}
      name: held-mail
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 558f09d6-13a9-467f-842f-be74f126dcda
    spec:
      minReadySeconds: 10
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 10250dad85121af7d5e3b4f039a58024
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            platform.steward.sh/application: held.mail
            platform.steward.sh/process-of: held
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: held.mail
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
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
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 1
      observedGeneration: 2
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
        terdut.ryuvia.com/applied: f2b16e1a9fe61c16
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"shop"}': {.: {}, 'f:env': {'k:{"name":"AMQP_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_USER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_SENTINEL_HOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_MASTER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_PORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/shop/config.yaml"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:49Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 6d97f7bb-7024-4be7-862c-b7a8b95a9291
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: 36b5e25d97b6909a
            platform.steward.sh/secrets-hash: 4bb22296aec5b14a16d8af26035bb795
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: shop
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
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
                - {name: REDIS_SENTINEL_HOST, value: rfs-shop-cache}
                - {name: REDIS_SENTINEL_PORT, value: "26379"}
                - {name: REDIS_SENTINEL_MASTER, value: mymaster}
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
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - configMap:
                defaultMode: 420
                name: shop-files-36b5e25d97b6909a
              name: files
    status:
      availableReplicas: 3
      observedGeneration: 1
      readyReplicas: 3
      replicas: 3
      updatedReplicas: 3
  /registry/deployments/search/blog:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: ""
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: 2fd783a85d82fab6
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 5
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:22Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 4688989a-a699-47af-89d0-9aab041ce161
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: blog
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: 8294325e9040bcd2
          labels:
            app.kubernetes.io/instance: blog
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: blog
            platform.steward.sh/application: blog
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - envFrom:
                - configMapRef:
                    name: blog
                - secretRef:
                    name: blog
                    optional: true
              image: registry.example.com/blog:2
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: blog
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
                - mountPath: /etc/blog/theme
                  name: files
                  readOnly: true
                  subPath: b2f28de552bc4d91
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: blog
          serviceAccountName: blog
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: blog
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - configMap:
                defaultMode: 420
                name: blog-files-8294325e9040bcd2
              name: files
    status:
      availableReplicas: 2
      observedGeneration: 5
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/deployments/search/blog-feeds:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: ""
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: 21e84dfbf8bfb126
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 5
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog.feeds
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-feeds"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:22Z"}
      name: blog-feeds
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: bab520ee-1f58-45fb-ae3b-b74a2d57a605
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: blog.feeds
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/files-hash: 8294325e9040bcd2
          labels:
            app.kubernetes.io/instance: blog
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: blog
            platform.steward.sh/application: blog.feeds
            platform.steward.sh/process-of: blog
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: blog.feeds
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - args:
                - feeds
              envFrom:
                - configMapRef:
                    name: blog
                - secretRef:
                    name: blog
                    optional: true
              image: registry.example.com/blog:2
              imagePullPolicy: IfNotPresent
              name: blog-feeds
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /etc/blog/theme
                  name: files
                  readOnly: true
                  subPath: b2f28de552bc4d91
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: blog
          serviceAccountName: blog
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: blog.feeds
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - configMap:
                defaultMode: 420
                name: blog-files-8294325e9040bcd2
              name: files
    status:
      availableReplicas: 1
      observedGeneration: 5
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/invoices:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: 06e5464d291580a8b2f7320ccd3ea3f5
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a35a8d67286c1e54
        terdut.ryuvia.com/applied: 61a9c4b19d229cd0
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 6
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"invoices"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:28Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 198f8d1c-df33-4aa4-8490-8dad836ac8f5
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: invoices
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 06e5464d291580a8b2f7320ccd3ea3f5
          labels:
            app.kubernetes.io/instance: invoices
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: invoices
            platform.steward.sh/application: invoices
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: invoices-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: invoices-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: invoices-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: invoices-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: invoices-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: invoices-db-app}}}
              envFrom:
                - configMapRef:
                    name: invoices
                - secretRef:
                    name: invoices
                    optional: true
              image: registry.example.com/invoices:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: invoices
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
          serviceAccount: invoices
          serviceAccountName: invoices
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: invoices
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 2
      observedGeneration: 6
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/deployments/search/invoices-mail:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: 8973fd570fe23a488b95d4d9ec6d1393
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a35a8d67286c1e54
        terdut.ryuvia.com/applied: 62ade3c2d0642246
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 6
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices.mail
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"invoices-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:28Z"}
      name: invoices-mail
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 53a330f2-0d81-41f2-8251-2ad7d5cb65c7
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: invoices.mail
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 8973fd570fe23a488b95d4d9ec6d1393
          labels:
            app.kubernetes.io/instance: invoices
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: invoices
            platform.steward.sh/application: invoices.mail
            platform.steward.sh/process-of: invoices
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: invoices.mail
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - args:
                - mail
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: invoices-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: invoices-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: invoices-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: invoices-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: invoices-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: invoices-db-app}}}
              envFrom:
                - configMapRef:
                    name: invoices
                - secretRef:
                    name: invoices
                    optional: true
              image: registry.example.com/invoices:1
              imagePullPolicy: IfNotPresent
              name: invoices-mail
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
          serviceAccount: invoices
          serviceAccountName: invoices
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: invoices.mail
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 1
      observedGeneration: 6
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/ledger:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: 9cb43343a7d8408cea6173b953059139
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: b7171845884a3f77
        terdut.ryuvia.com/applied: d584651ea7bad351
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 6
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"ledger"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:28Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: e3e4be78-e388-4389-98db-b72d0a084983
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: ledger
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 9cb43343a7d8408cea6173b953059139
          labels:
            app.kubernetes.io/instance: ledger
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: ledger
            platform.steward.sh/application: ledger
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: ledger-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: ledger-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: ledger-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: ledger-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: ledger-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: ledger-db-app}}}
              envFrom:
                - configMapRef:
                    name: ledger
                - secretRef:
                    name: ledger
                    optional: true
              image: registry.example.com/ledger:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: ledger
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
          serviceAccount: ledger
          serviceAccountName: ledger
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: ledger
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 2
      observedGeneration: 6
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/deployments/search/ledger-mail:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: d7a69100d5e35f8aa083ce515e969c45
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: b7171845884a3f77
        terdut.ryuvia.com/applied: 99387af2036b8a80
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 6
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger.mail
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"ledger-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:28Z"}
      name: ledger-mail
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 6fc3443e-c957-4d31-b37c-1023e5340bc6
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: ledger.mail
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: d7a69100d5e35f8aa083ce515e969c45
          labels:
            app.kubernetes.io/instance: ledger
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: ledger
            platform.steward.sh/application: ledger.mail
            platform.steward.sh/process-of: ledger
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: ledger.mail
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - args:
                - mail
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: ledger-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: ledger-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: ledger-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: ledger-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: ledger-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: ledger-db-app}}}
              envFrom:
                - configMapRef:
                    name: ledger
                - secretRef:
                    name: ledger
                    optional: true
              image: registry.example.com/ledger:1
              imagePullPolicy: IfNotPresent
              name: ledger-mail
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
          serviceAccount: ledger
          serviceAccountName: ledger
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: ledger.mail
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 1
      observedGeneration: 6
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/orders:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: 9f514ac952156ce8
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:26Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:26Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: fb51ed01-a0a3-4f07-bd85-6aa33e0e4695
    spec:
      progressDeadlineSeconds: 600
      replicas: 0
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: orders
      strategy:
        rollingUpdate:
          maxSurge: 25%
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: cd24086930defff11480ae329b74a343
          labels:
            app.kubernetes.io/instance: orders
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: orders
            platform.steward.sh/application: orders
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
              envFrom:
                - configMapRef:
                    name: orders
                - secretRef:
                    name: orders
                    optional: true
              image: registry.example.com/orders:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: orders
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
          serviceAccount: orders
          serviceAccountName: orders
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: orders
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      observedGeneration: 2
  /registry/deployments/search/orders-mail:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: 2a7e7f2e043164d4
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders.mail
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:26Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:26Z"}
      name: orders-mail
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: 2bd2286e-a6be-4ef7-aad1-851b7265030d
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 0
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: orders.mail
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 53b36b11f4f41607e5122f4f05b067dc
          labels:
            app.kubernetes.io/instance: orders
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: orders
            platform.steward.sh/application: orders.mail
            platform.steward.sh/process-of: orders
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: orders.mail
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - args:
                - mail
              env:
                - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
                - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
                - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
                - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
                - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
              envFrom:
                - configMapRef:
                    name: orders
                - secretRef:
                    name: orders
                    optional: true
              image: registry.example.com/orders:1
              imagePullPolicy: IfNotPresent
              name: orders-mail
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
          serviceAccount: orders
          serviceAccountName: orders
          terminationGracePeriodSeconds: 30
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: orders.mail
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      observedGeneration: 2
  /registry/deployments/search/photos:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: fce2a61b823042df
        terdut.ryuvia.com/applied: dfd39c0b8adf0bdc
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:spec': {'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"photos"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/photos"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:22Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:22Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: d9a59138-e6c6-4d34-bca4-ae6de278993d
    spec:
      progressDeadlineSeconds: 600
      replicas: 0
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: photos
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: photos
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: photos
            platform.steward.sh/application: photos
            platform.steward.sh/volume: photos-data
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      platform.steward.sh/volume: photos-data
                  topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
            - envFrom:
                - configMapRef:
                    name: photos
                - secretRef:
                    name: photos
                    optional: true
              image: registry.example.com/photos:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: photos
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
                - mountPath: /var/lib/photos
                  name: data
                  subPath: albums
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: photos
          serviceAccountName: photos
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: photos
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: photos-data
    status:
      observedGeneration: 2
  /registry/deployments/search/wiki:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/key-sources: SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        platform.steward.sh/migration: 90ecaacc2dc3a2b6
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: a7143c776c3e5729
      creationTimestamp: "2026-12-30T15:11:57Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:07Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:07Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 68959560-d0b5-4644-8925-a3d4267348a3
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: faab36a947abd84a8022d7662dccb169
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
      observedGeneration: 2
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/wiki-cache:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/cache-image: docker.io/valkey/valkey:9.1
        terdut.ryuvia.com/applied: ae191ba6addd06f6
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"cache"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":6379,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:48Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 378a8b6d-d18e-4a9f-8734-bf9d0fba9c67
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 02dd38974bf9e650173522147b3dbdf7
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
              image: docker.io/valkey/valkey:9.1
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
      observedGeneration: 1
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
        terdut.ryuvia.com/applied: 9818d15ad4afc3bf
      creationTimestamp: "2026-12-30T15:11:58Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki.index
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-index"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:58Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:58Z"}
      name: wiki-index
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 16347fac-7386-491f-9bdf-6013a4f7c455
    spec:
      minReadySeconds: 10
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: 217009cc4004ba8822f43e6967bde697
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
      observedGeneration: 1
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/gateway.networking.k8s.io/httproutes/oncall/scoped:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2f4aefb208dd3383
      creationTimestamp: "2026-12-30T15:11:48Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}, 'k:{"uid":"a1fb93f5-a644-42e4-8bba-e2e4e83623a4"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:58Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: a1fb93f5-a644-42e4-8bba-e2e4e83623a4}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: 7c712b7e-0f28-4f0c-a89a-258e6c098f8d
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
        terdut.ryuvia.com/applied: b54b42970112ec2f
      creationTimestamp: "2026-12-30T15:11:49Z"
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
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:58Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 1b637e63-5486-4d78-bf92-17dfa8e634f4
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
        terdut.ryuvia.com/applied: 582ed3c02c4c4653
      creationTimestamp: "2026-12-30T15:11:49Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: autoscaling/v2, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:maxReplicas': {}, 'f:metrics': {}, 'f:minReplicas': {}, 'f:scaleTargetRef': {'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 3a0def40-a729-43b4-84a9-4886da32e48b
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
  /registry/ingress/search/wiki:
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata:
      annotations:
        cert-manager.io/cluster-issuer: letsencrypt
        terdut.ryuvia.com/applied: 8bb97a143e42e795
      creationTimestamp: "2026-12-30T15:11:58Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cert-manager.io/cluster-issuer': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:ingressClassName': {}, 'f:rules': {}, 'f:tls': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:58Z"}
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:loadBalancer': {'f:ingress': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:59Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 3604f95f-4a1e-4115-b83a-c76fc99f6f11
    spec:
      ingressClassName: traefik
      rules:
        - {host: wiki.example.com, http: {paths: [{backend: {service: {name: wiki, port: {number: 8080}}}, path: /, pathType: Prefix}]}}
      tls:
        - hosts:
            - wiki.example.com
          secretName: wiki.route.tls
    status:
      loadBalancer:
        ingress:
          - hostname: edge.example.com
  /registry/jobs/payments/held-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 3158a59014a25cd9
        platform.steward.sh/request: bb24483b6924e076
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: c22655bc12cf1d8d
      creationTimestamp: "2026-12-30T15:12:20Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5debb021-d33d-42bb-a1e4-c4ed689135a3"}': {}, 'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:20Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}, 'f:failed': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:21Z"}
      name: held-migration
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: held-db, uid: 5debb021-d33d-42bb-a1e4-c4ed689135a3}
      uid: 7caf8162-bb5c-45cc-a91a-cef6a2ef0947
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
          batch.kubernetes.io/controller-uid: 7caf8162-bb5c-45cc-a91a-cef6a2ef0947
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            batch.kubernetes.io/controller-uid: 7caf8162-bb5c-45cc-a91a-cef6a2ef0947
            batch.kubernetes.io/job-name: held-migration
            controller-uid: 7caf8162-bb5c-45cc-a91a-cef6a2ef0947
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
          initContainers:
            - args:
                - wait
                - --timeout=30s
                - held-db-rw.payments.svc:5432
              image: registry.example.com/terdut-operator:v0.5.0
              imagePullPolicy: IfNotPresent
              name: wait
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                readOnlyRootFilesystem: true
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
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
      startTime: "2026-12-30T15:12:21Z"
  /registry/jobs/payments/shop.drill-start:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/drill-run: 2026-12-30T15:12:23Z 5ddfaf0c3977fa7b
        terdut.ryuvia.com/applied: 4632bf8cf1a2c3cd
      creationTimestamp: "2026-12-30T15:12:23Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
        velero.io/exclude-from-backup: "true"
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:limits': {'f:cpu': {}, 'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:23Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:24Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
    spec:
      backoffLimit: 2
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podReplacementPolicy: TerminatingOrFailed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            batch.kubernetes.io/controller-uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
            batch.kubernetes.io/job-name: shop.drill-start
            controller-uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
            job-name: shop.drill-start
            platform.steward.sh/application: shop.drill
            platform.steward.sh/drill-of: shop
            platform.steward.sh/process-of: shop
            velero.io/exclude-from-backup: "true"
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - sh
                - -c
                - |
                  # Sends $$SQL to PostgreSQL, and reports the answer as the termination message of the container: "unreachable",
                  # "error" with an SQLSTATE, or else the rows. With VERDICT set, it says only whether they are a single true.
                  report() {
                  	echo "$$1"
                  	printf %s "$$1" >"$${REPORT:-/dev/termination-log}"
                  	exit 0
                  }

                  # A NetworkPolicy may admit a new pod late, and a new copy gets its passwords after its start.
                  attempts=1
                  until psql -X -c ''; do
                  	[ "$$attempts" -lt "$${ATTEMPTS:-30}" ] || report unreachable
                  	attempts=$$((attempts + 1))
                  	sleep 4
                  done

                  # The space keeps psql from taking the text for a command of its own. Messages of errors may quote rows.
                  output=$$(psql -X -qAt -v SHOW_ALL_RESULTS=off -c " $$SQL" -c '\echo :SQLSTATE' 2>/dev/null) || exit 1
                  newline='
                  '
                  state=$${output##*"$$newline"}
                  [ "$$state" = 00000 ] || report "error $$state"
                  [ -n "$$VERDICT" ] || report "$${output%"$$newline"*}"
                  [ "$$output" = "t$$newline$$state" ] || report untrue
                  report true
              env:
                - {name: SQL, value: "SELECT coalesce(\n  substring(last_archived_wal FROM '^([0-9A-F]{24})(?:[.][0-9A-F]{8}[.]backup)?$$'),\n  pg_walfile_name(pg_current_wal_lsn() - pg_size_bytes(current_setting('wal_segment_size'))))\nFROM pg_catalog.pg_stat_archiver"}
                - {name: PGHOST, value: shop-db-rw}
                - {name: PGUSER, value: app}
                - {name: PGCONNECT_TIMEOUT, value: "5"}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-db-app}}}
                - {name: PGOPTIONS, value: -c default_transaction_read_only=on}
              image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
              imagePullPolicy: IfNotPresent
              name: archived
              resources:
                limits:
                  cpu: 100m
                  memory: 64Mi
                requests:
                  cpu: 100m
                  memory: 64Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext:
            runAsNonRoot: true
            runAsUser: 26
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: shop-db
          serviceAccountName: shop-db
          terminationGracePeriodSeconds: 1
    status:
      completionTime: "2026-12-30T15:12:24Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-30T15:12:24Z"
      succeeded: 1
  /registry/jobs/search/photos.restore:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/claim-size: 5368709120 5368709120
        platform.steward.sh/made-for: 5cefa203-7da6-4b0e-a733-01343936d863
        platform.steward.sh/request: bb24483b6924e076
        platform.steward.sh/restore: restic_search.photos-data-20261230t151146-118449
        platform.steward.sh/template-hash: 0d05632af2819261
        terdut.ryuvia.com/applied: 03b548f8d1144fc1
      creationTimestamp: "2026-12-30T15:12:23Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos.data.restore
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/claim-size': {}, 'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:23Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:23Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
    spec:
      backoffLimit: 6
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podFailurePolicy:
        rules:
          - {action: Ignore, onPodConditions: [{status: "True", type: DisruptionTarget}]}
          - {action: FailJob, onExitCodes: {operator: In, values: [10, 12, 22, 23, 24]}}
      podReplacementPolicy: Failed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
      suspend: false
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
            platform.steward.sh/defaults: "3"
            platform.steward.sh/made-for: restic_search.photos-data-20261230t151146-118449
          labels:
            app.kubernetes.io/instance: photos
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: photos
            batch.kubernetes.io/controller-uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
            batch.kubernetes.io/job-name: photos.restore
            controller-uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
            job-name: photos.restore
            platform.steward.sh/application: photos.data.restore
            platform.steward.sh/volume: photos-data
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - labelSelector:
                    matchLabels:
                      platform.steward.sh/volume: photos-data
                  topologyKey: kubernetes.io/hostname
          automountServiceAccountToken: false
          containers:
            - command:
                - /bin/sh
                - -c
                - |
                  # The volume is ./data. Exit codes from 20 on are ours, and the others are those of restic.
                  set -u
                  export TZ=UTC RESTIC_CACHE_DIR="$TMPDIR/cache"
                  trap 'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its lock

                  # run passes signals on to a command.
                  run() {
                  	"$@" &
                  	wait $!
                  }

                  # reach ends the script unless the repository opens. By itself, restic would try for 15 minutes.
                  reach() {
                  	run timeout "$PATIENCE" restic --no-lock cat config >/dev/null
                  	code=$?
                  	case $code in 0) ;; 10 | 12) exit $code ;; *) exit 21 ;; esac
                  }

                  # list writes the ID and the time of each complete snapshot into $TMPDIR/list, the oldest first.
                  list() {
                  	run restic --no-lock snapshots --compact --tag complete >"$TMPDIR/table" || exit
                  	awk '$2 ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print $1, $2 "T" $3 "Z" }' "$TMPDIR/table" >"$TMPDIR/list"
                  }

                  # data/.restore says whose files the volume has. No process sees it, because each mounts only directories of the volume.
                  case $(ls data/.restore 2>/dev/null) in
                  done) [ "$(cat data/.restore/done)" = "$SOURCE" ] && exit 0 || exit 23 ;;
                  begun) chmod -R u+rwX data/* 2>/dev/null ;; # an earlier attempt may have restored a directory without write permission
                  *) [ -z "$(find data -path data/lost+found -prune -o ! -type d -print)" ] || exit 23 ;;
                  esac

                  reach
                  list
                  snapshot=$(awk 'ENVIRON["UNTIL"] == "" || $2 <= ENVIRON["UNTIL"] { id = $1 } END { print id }' "$TMPDIR/list")
                  cat "$TMPDIR/table"
                  [ "$snapshot" ] || exit 22

                  mkdir -p data/.restore && echo "$SOURCE" >data/.restore/begun && sync || exit 1
                  # Without a lock, it writes nothing into the repository, which may be that of a running original.
                  run restic --no-lock restore "$snapshot:/data" --target data --sparse --delete --json --quiet \
                  	--exclude /lost+found --exclude /.restore --include-xattr 'user.*' 2>"$TMPDIR/errors"
                  result=$?
                  # EFS and NFS with root_squash refuse chown. restic goes on after each error, and counts them when it has reached the end.
                  refusal='"message":"lchown .*: (operation not (permitted|supported)|permission denied|invalid argument)"[}]'
                  refused=$(grep -cE "$refusal" "$TMPDIR/errors")
                  if [ $result = 1 ] && tail -n 1 "$TMPDIR/errors" | grep -q "There were $refused errors"; then
                  	echo "the storage has refused the owners of $refused files"
                  	printf owners-refused >"$REPORT"
                  elif [ $result != 0 ]; then
                  	grep -vE "$refusal" "$TMPDIR/errors" >&2
                  	grep -q -e 'no space left on device' -e 'quota exceeded' "$TMPDIR/errors" && exit 24
                  	exit $result
                  fi
                  sync && mv data/.restore/begun data/.restore/done && sync
              env:
                - {name: RESTIC_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: restic}}}
                - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
                - {name: GOMAXPROCS, value: "2"}
                - {name: PATIENCE, value: "30"}
                - {name: REPORT, value: /dev/termination-log}
                - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.photos-data-20261230t151146-118449'}
                - {name: SOURCE, value: restic_search.photos-data-20261230t151146-118449}
                - {name: TMPDIR, value: /tmp}
                - {name: UNTIL}
              image: docker.io/restic/restic:0.18.1
              imagePullPolicy: IfNotPresent
              name: restic
              resources:
                requests:
                  cpu: "0"
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  add: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID]
                  drop: [ALL]
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
              volumeMounts:
                - mountPath: /data
                  name: data
                - mountPath: /tmp
                  name: tmp
              workingDir: /
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 1000
            fsGroupChangePolicy: OnRootMismatch
            runAsNonRoot: false
            runAsUser: 0
            seccompProfile:
              type: RuntimeDefault
          serviceAccount: photos
          serviceAccountName: photos
          terminationGracePeriodSeconds: 30
          volumes:
            - emptyDir: {}
              name: tmp
            - name: data
              persistentVolumeClaim:
                claimName: photos-data
    status:
      active: 1
      startTime: "2026-12-30T15:12:23Z"
  /registry/jobs/search/wiki-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 90ecaacc2dc3a2b6
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: d581cc5d7d115f9e
      creationTimestamp: "2026-12-30T15:12:06Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}, 'k:{"uid":"9b7e906a-fbe4-41d3-9394-20937e646682"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:06Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:07Z"}
      name: wiki-migration
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: 9b7e906a-fbe4-41d3-9394-20937e646682}
      uid: 1337242a-51e9-48ca-a0ef-36a15694aa46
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
          batch.kubernetes.io/controller-uid: 1337242a-51e9-48ca-a0ef-36a15694aa46
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            batch.kubernetes.io/controller-uid: 1337242a-51e9-48ca-a0ef-36a15694aa46
            batch.kubernetes.io/job-name: wiki-migration
            controller-uid: 1337242a-51e9-48ca-a0ef-36a15694aa46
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
          initContainers:
            - args:
                - wait
                - --timeout=30s
                - wiki-cache.search.svc:6379
              image: registry.example.com/terdut-operator:v0.5.0
              imagePullPolicy: IfNotPresent
              name: wait
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
                readOnlyRootFilesystem: true
              terminationMessagePath: /dev/termination-log
              terminationMessagePolicy: File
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
      completionTime: "2026-12-30T15:12:07Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-30T15:12:07Z"
      succeeded: 1
  /registry/limitranges/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: LimitRange
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a32dec2d99744122
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:limits': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 48776843-bfb3-4fa7-b685-fda7361bc6d9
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
        terdut.ryuvia.com/applied: 75e40236d0181d6d
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: monitoring.coreos.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:receivers': {}, 'f:route': {'f:groupBy': {}, 'f:matchers': {}, 'f:receiver': {}, 'f:repeatInterval': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: dea074df-ecdb-40d9-a6f7-dc981b6c990b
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
        terdut.ryuvia.com/applied: 3d041a2352f39c74
      creationTimestamp: "2026-12-30T15:11:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: held-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 8ccb36f0-cd53-4411-b236-7ebdc92f4879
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
        terdut.ryuvia.com/applied: a404aac6fa8b5a95
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 65deb184-5a1d-411e-b943-1e6c64675c74
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: shop-db
  /registry/monitoring.coreos.com/podmonitors/search/copy-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6675bcbb9d6a5c86
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: copy
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: copy
        platform.steward.sh/application: copy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b101737e-c653-42c6-b88c-8a23ff2feb6a"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: copy-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: copy, uid: b101737e-c653-42c6-b88c-8a23ff2feb6a}
      uid: 0399e82e-75c0-4f4f-b565-0c60c583833e
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: copy-db
  /registry/monitoring.coreos.com/podmonitors/search/invoices-db.retained:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7b98bf0d12a87be5
        terdut.ryuvia.com/owner: Cluster/invoices-db
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":null},"spec":{"podMetricsEndpoints":[{"port":"metrics"}],"selector":{"matchLabels":{"cnpg.io/cluster":"invoices-db"}}}}'
      creationTimestamp: "2026-12-30T15:12:28Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"98c074a8-f4dd-4517-bba2-ac4a4779d4e6"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
      name: invoices-db.retained
      namespace: search
      ownerReferences:
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: invoices-db, uid: 98c074a8-f4dd-4517-bba2-ac4a4779d4e6}
      uid: 20da5367-52f8-46c6-9f84-4c57ebf967f0
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: invoices-db
  /registry/monitoring.coreos.com/podmonitors/search/repaired-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1e8a02e85d51acc2
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa386ca0-a89b-45c9-86c8-8850ae53faac"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: repaired-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: aa386ca0-a89b-45c9-86c8-8850ae53faac}
      uid: 03b3ca84-605b-4110-8ae5-17658fffcdae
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
        terdut.ryuvia.com/applied: 16df9660dc26842a
      creationTimestamp: "2026-12-30T15:11:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 7548b938-a8fd-4296-90a9-d88fcd275f7f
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
        terdut.ryuvia.com/applied: 28b073ea262cd27a
      creationTimestamp: "2026-12-30T15:11:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:21Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: e120f935-34a3-4fb6-a2c8-037f88496166
    spec:
      groups:
        - interval: 1m
          name: held
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",status!=""}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="held",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="held",status=~"5.."}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n payments held) and at the errors in kubectl terdut logs -n payments held.', summary: held answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) >= 10)', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n payments held) and at the errors in kubectl terdut logs -n payments held.', summary: held has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[3d]) >= 10)', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n payments held) and at the errors in kubectl terdut logs -n payments held., summary: held failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="payments",application="held"}[1d]) >= 10', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of held answers Prometheus any more}, expr: 'max(up{namespace="payments",job="held"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d])', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application payments/held, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to held fail: it has no metrics of them'}, expr: 'max(up{namespace="payments",job="held"}) unless on() last_over_time(application:http_requests:increase1m{namespace="payments",application="held"}[1d])', for: 1h, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n payments describe application.platform.steward.sh held says why., summary: 'held is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held"}) == 0 and max(kube_deployment_spec_replicas{namespace="payments",deployment="held"}) > 0', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh held says why., summary: held serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="held"})', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n payments held --process workload --previous., summary: a pod of held ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="held",pod=~"held-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n payments describe application.platform.steward.sh held says why., summary: 'held-mail is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="payments",deployment="held-mail"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="payments",deployment="held-mail"}) > 0', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh held says why., summary: held-mail serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="held-mail"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="held-mail"})', for: 15m, labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n payments held --process mail --previous., summary: a pod of held-mail ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="held-mail"}[30m])) >= 3', labels: {application: held, namespace: payments, severity: warning, team: payments, worker: mail}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n payments held --process report., summary: the last run of job report of held has failed}, expr: 'max(kube_job_status_start_time{namespace="payments",job_name=~"held-report-[0-9]+"} and on (job_name) kube_job_failed{namespace="payments",job_name=~"held-report-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="payments",cronjob="held-report"}) or vector(0))', labels: {application: held, cronjob: report, namespace: payments, severity: warning, team: payments}}
            - {alert: MigrationFailed, annotations: {description: 'kubectl -n payments describe application.platform.steward.sh held says why, and how to go on.', summary: 'the migration of held has failed, and the new version is not rolled out'}, expr: vector(1), labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n payments describe cluster.postgresql.cnpg.io held-db., summary: 'database held-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"held-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="payments",pod=~"held-db-[0-9]+"} == 1)', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/held-db, and see kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: 'nobody notices when database held-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"held-db-[0-9]+"}[1d]))', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/held. If the volume fills quickly, look for WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: less than 5 % of a volume of database held-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/held. If the volume fills quickly, look for WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: less than 15 % of a volume of database held-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of held holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application payments/held.', summary: more than 80 % of the connections of database held-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"held-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"held-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of held, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"(held|held-mail)-[a-z0-9]+-[a-z0-9]{5}|held-db-[0-9]+|held-report-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(held|held-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 21f80199280d51a5
      creationTimestamp: "2026-12-30T15:11:48Z"
      generation: 4
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:23Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: c45ec0ae-99af-444f-ba96-b04555f10791
    spec:
      groups:
        - interval: 1m
          name: shop
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",status!=""}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="payments",job="shop",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="payments",job="shop",status=~"5.."}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.9 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n payments shop) and at the errors in kubectl terdut logs -n payments shop.', summary: shop answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1h]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[5m]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[30m]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) >= 10)', labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.9 % in 30 days is missed. Look at what changed last (kubectl terdut history -n payments shop) and at the errors in kubectl terdut logs -n payments shop.', summary: shop has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[2h]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[3d]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) >= 10)', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n payments shop) and at the errors in kubectl terdut logs -n payments shop., summary: shop failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of shop answers Prometheus any more}, expr: 'max(up{namespace="payments",job="shop"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d])', for: 15m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application payments/shop, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to shop fail: it has no metrics of them'}, expr: 'max(up{namespace="payments",job="shop"}) unless on() last_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d])', for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: 'shop is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="payments",deployment="shop"}) == 0 and max(kube_deployment_spec_replicas{namespace="payments",deployment="shop"}) > 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: shop serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="payments",deployment="shop"}) < max(kube_deployment_spec_replicas{namespace="payments",deployment="shop"})', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n payments shop --process workload --previous., summary: a pod of shop ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: ScaledToMaximum, annotations: {description: 'It has run with the largest number of pods for half an hour. Look at its load (kubectl -n payments describe hpa shop), and raise spec.scaling.maxReplicas if the load is real.', summary: shop cannot get more pods}, expr: 'max(kube_horizontalpodautoscaler_status_current_replicas{namespace="payments",horizontalpodautoscaler="shop"}) >= 6', for: 30m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n payments describe cluster.postgresql.cnpg.io shop-db., summary: 'database shop-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/shop-db, and see kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: 'nobody notices when database shop-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="payments",pod=~"shop-db-[0-9]+"}[1d]))', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/shop. If the volume fills quickly, look for WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: less than 5 % of a volume of database shop-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/shop. If the volume fills quickly, look for WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: less than 15 % of a volume of database shop-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of shop holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application payments/shop.', summary: more than 80 % of the connections of database shop-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"shop-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"shop-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: 'database shop-db lacks a standby, and cannot lose another instance'}, expr: '0 < max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) < 2', for: 15m, labels: {application: shop, namespace: payments, severity: warning, standbys: some, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: 'Its writes wait for one, or have no copy if it has the settings of an earlier release. kubectl -n payments describe application.platform.steward.sh shop says why.', summary: database shop-db has no standby}, expr: 'max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, standbys: none, team: payments}}
            - {alert: DatabaseSharesNode, annotations: {description: 'Its writes wait if that node is lost. Set spec.database.antiAffinity of Application payments/shop to Required if the cluster has three nodes, or to Preferred to accept that.', summary: 'instances of database shop-db share node {{ $labels.node }}'}, expr: 'count by (node) (max by (node, pod) (kube_pod_info{namespace="payments",pod=~"shop-db-[0-9]+",node!=""})) > 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not backed up, and WAL fills the volume. Check the ObjectStore, and see kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: database shop-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="payments",pod=~"shop-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="payments",pod=~"shop-db-[0-9]+"}) > 0', for: 15m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'Look at the last ones: kubectl -n payments get backups.postgresql.cnpg.io, and describe the one that failed. Then take one with kubectl terdut backup -n payments shop.', summary: database shop-db has no backup of the last 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="payments",pod=~"shop-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: RestoreDrillOverdue, annotations: {description: 'See the condition RestoreVerified in kubectl -n payments describe application.platform.steward.sh shop. If that shows no cause, the operator may not run, or the Application is paused.', summary: 'a restore drill of database shop-db is due, and has no result'}, expr: vector(time()) > 1798650743, for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheDown, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: 'shop-cache is down: none of its pods is ready'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: CacheDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: cache shop-cache serves with fewer instances than it should have}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="rfr-shop-cache"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheHasNoMaster, annotations: {description: The Redis operator moves the Service only while all servers and Sentinels run. kubectl -n payments describe application.platform.steward.sh shop says which does not., summary: 'cache shop-cache is down: its Service leads to no master'}, expr: 'count(kube_endpoint_info{namespace="payments",endpoint="shop-cache"} or kube_endpointslice_info{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}"}) unless count(kube_endpoint_address{namespace="payments",endpoint="shop-cache",ready="true"} or kube_endpointslice_endpoints{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}",ready="true"}) unless max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDown, annotations: {description: See kubectl -n payments describe rabbitmqcluster shop-queue., summary: 'queue shop-queue is down: it has no majority of ready instances'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) <= 0.5', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDegraded, annotations: {description: The classic queues of the missing instance are unavailable. kubectl -n payments describe application.platform.steward.sh shop says why., summary: queue shop-queue serves with fewer instances than it should have}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of shop, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"rfr-shop-cache-[0-9]|(shop|shop-cache)-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+|shop-queue-server-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/search/blog:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9e17056579b963a4
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 4322673a-bdf9-448a-b00e-314bd450512a
    spec:
      groups:
        - interval: 1m
          name: blog
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="blog",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="blog",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="blog",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="blog",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="blog",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="blog",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="blog",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="blog",status!=""}[5m])) / 5', labels: {application: blog, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="blog",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="blog",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="blog",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="blog",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="blog",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="blog",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="blog",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="blog",status=~"5.."}[5m])) / 5', labels: {application: blog, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog.', summary: blog answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) >= 10)', labels: {application: blog, namespace: search, severity: critical, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog.', summary: blog has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[3d]) >= 10)', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog., summary: blog failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) >= 10', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of blog answers Prometheus any more}, expr: 'max(up{namespace="search",job="blog"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d])', for: 15m, labels: {application: blog, namespace: search, severity: critical, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/blog, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to blog fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="blog"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d])', for: 1h, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: 'blog is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="blog"}) > 0', for: 5m, labels: {application: blog, namespace: search, severity: critical, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: blog serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="blog"})', for: 15m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search blog --process workload --previous., summary: a pod of blog ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="blog",pod=~"blog-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: 'blog-feeds is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="blog-feeds"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="blog-feeds"}) > 0', for: 5m, labels: {application: blog, namespace: search, severity: critical, team: search, worker: feeds}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: blog-feeds serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog-feeds"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="blog-feeds"})', for: 15m, labels: {application: blog, namespace: search, severity: warning, team: search, worker: feeds}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search blog --process feeds --previous., summary: a pod of blog-feeds ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="blog-feeds"}[30m])) >= 3', labels: {application: blog, namespace: search, severity: warning, team: search, worker: feeds}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n search blog --process digest., summary: the last run of job digest of blog has failed}, expr: 'max(kube_job_status_start_time{namespace="search",job_name=~"blog-digest-[0-9]+"} and on (job_name) kube_job_failed{namespace="search",job_name=~"blog-digest-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="search",cronjob="blog-digest"}) or vector(0))', labels: {application: blog, cronjob: digest, namespace: search, severity: warning, team: search}}
            - {alert: RolledBack, annotations: {description: 'kubectl -n search describe application.platform.steward.sh blog says why, and how to go on.', summary: blog runs an earlier revision in place of that of its spec}, expr: vector(1), labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of blog, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(blog|blog-feeds)-[a-z0-9]+-[a-z0-9]{5}|blog-digest-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(blog|blog-feeds)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: blog, namespace: search, severity: critical, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/copy:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f1529793681541ea
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: copy
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: copy
        platform.steward.sh/application: copy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b101737e-c653-42c6-b88c-8a23ff2feb6a"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: copy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: copy, uid: b101737e-c653-42c6-b88c-8a23ff2feb6a}
      uid: abdbf123-118f-4e35-8c4c-a686d8cef1f4
    spec:
      groups:
        - interval: 1m
          name: copy
          rules:
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io copy-db., summary: 'database copy-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"copy-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"copy-db-[0-9]+"} == 1)', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/copy-db, and see kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: 'nobody notices when database copy-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"}[1d]))', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/copy. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: less than 5 % of a volume of database copy-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/copy. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: less than 15 % of a volume of database copy-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of copy holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/copy.', summary: more than 80 % of the connections of database copy-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"copy-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"copy-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of copy, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"copy-db-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: copy, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/invoices:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 994161f815ad6743
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 3
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: cf9284db-5d49-4fa8-a5e9-4dff372a69d0
    spec:
      groups:
        - interval: 1m
          name: invoices
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="invoices",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="invoices"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="invoices",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="invoices",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="invoices",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="invoices"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="invoices",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="invoices",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="invoices",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="invoices",status!=""}[5m])) / 5', labels: {application: invoices, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="invoices",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="invoices"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="invoices",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="invoices",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="invoices",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="invoices"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="invoices",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="invoices",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="invoices",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="invoices",status=~"5.."}[5m])) / 5', labels: {application: invoices, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search invoices) and at the errors in kubectl terdut logs -n search invoices.', summary: invoices answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[6h]) >= 10)', labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search invoices) and at the errors in kubectl terdut logs -n search invoices.', summary: invoices has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[3d]) >= 10)', labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search invoices) and at the errors in kubectl terdut logs -n search invoices., summary: invoices failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="invoices"}[1d]) >= 10', labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of invoices answers Prometheus any more}, expr: 'max(up{namespace="search",job="invoices"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[1d])', for: 15m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/invoices, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to invoices fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="invoices"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="invoices"}[1d])', for: 1h, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh invoices says why., summary: 'invoices is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="invoices"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="invoices"}) > 0', for: 5m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh invoices says why., summary: invoices serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="invoices"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="invoices"})', for: 15m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search invoices --process workload --previous., summary: a pod of invoices ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="invoices",pod=~"invoices-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh invoices says why., summary: 'invoices-mail is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="invoices-mail"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="invoices-mail"}) > 0', for: 5m, labels: {application: invoices, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh invoices says why., summary: invoices-mail serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="invoices-mail"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="invoices-mail"})', for: 15m, labels: {application: invoices, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search invoices --process mail --previous., summary: a pod of invoices-mail ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="invoices-mail"}[30m])) >= 3', labels: {application: invoices, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: RolledBack, annotations: {description: 'kubectl -n search describe application.platform.steward.sh invoices says why, and how to go on.', summary: invoices runs an earlier revision in place of that of its spec}, expr: vector(1), labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of invoices, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(invoices|invoices-mail)-[a-z0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(invoices|invoices-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/invoices-db.retained:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5b0d0b1cc43a0230
        terdut.ryuvia.com/owner: Cluster/invoices-db
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":null},"spec":{"groups":[{"interval":"1m","name":"invoices","rules":[{"alert":"DatabaseVolumeNearlyFull","annotations":{"description":"It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.","summary":"less than 15 % of a volume of database invoices-db is free"},"expr":"min(kubelet_volume_stats_available_bytes{namespace=\"search\",persistentvolumeclaim=~\"invoices-db-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"search\",persistentvolumeclaim=~\"invoices-db-[0-9]+\"}) \u003c 0.15","for":"5m","labels":{"application":"invoices","namespace":"search","severity":"warning","team":"search"}},{"alert":"DatabaseArchivingFails","annotations":{"description":"It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.","summary":"database invoices-db cannot archive its WAL"},"expr":"max(cnpg_pg_stat_archiver_last_failed_time{namespace=\"search\",pod=~\"invoices-db-[0-9]+\"} - cnpg_pg_stat_archiver_last_archived_time{namespace=\"search\",pod=~\"invoices-db-[0-9]+\"}) \u003e 0","for":"15m","labels":{"application":"invoices","namespace":"search","severity":"warning","team":"search"}}]}]}}'
      creationTimestamp: "2026-12-30T15:12:28Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"98c074a8-f4dd-4517-bba2-ac4a4779d4e6"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:28Z"}
      name: invoices-db.retained
      namespace: search
      ownerReferences:
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: invoices-db, uid: 98c074a8-f4dd-4517-bba2-ac4a4779d4e6}
      uid: 3091cb3b-1e2b-4893-83a4-7a5eb4484dce
    spec:
      groups:
        - interval: 1m
          name: invoices
          rules:
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.', summary: less than 15 % of a volume of database invoices-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"invoices-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"invoices-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.', summary: database invoices-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="search",pod=~"invoices-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="search",pod=~"invoices-db-[0-9]+"}) > 0', for: 15m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/ledger:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9961c5697a48e77b
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 4
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:27Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 3a1a14df-1c0a-4104-894b-46104eeb6530
    spec:
      groups:
        - interval: 1m
          name: ledger
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="ledger",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="ledger"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="ledger",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="ledger",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="ledger",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="ledger"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="ledger",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="ledger",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="ledger",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="ledger",status!=""}[5m])) / 5', labels: {application: ledger, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="ledger",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="ledger"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="ledger",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="ledger",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="ledger",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="ledger"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="ledger",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="ledger",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="ledger",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="ledger",status=~"5.."}[5m])) / 5', labels: {application: ledger, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search ledger) and at the errors in kubectl terdut logs -n search ledger.', summary: ledger answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[6h]) >= 10)', labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search ledger) and at the errors in kubectl terdut logs -n search ledger.', summary: ledger has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[3d]) >= 10)', labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search ledger) and at the errors in kubectl terdut logs -n search ledger., summary: ledger failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="ledger"}[1d]) >= 10', labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of ledger answers Prometheus any more}, expr: 'max(up{namespace="search",job="ledger"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[1d])', for: 15m, labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/ledger, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to ledger fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="ledger"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="ledger"}[1d])', for: 1h, labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh ledger says why., summary: 'ledger is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="ledger"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="ledger"}) > 0', for: 5m, labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh ledger says why., summary: ledger serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="ledger"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="ledger"})', for: 15m, labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search ledger --process workload --previous., summary: a pod of ledger ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="ledger",pod=~"ledger-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh ledger says why., summary: 'ledger-mail is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="ledger-mail"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="ledger-mail"}) > 0', for: 5m, labels: {application: ledger, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh ledger says why., summary: ledger-mail serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="ledger-mail"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="ledger-mail"})', for: 15m, labels: {application: ledger, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search ledger --process mail --previous., summary: a pod of ledger-mail ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="ledger-mail"}[30m])) >= 3', labels: {application: ledger, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: RolledBack, annotations: {description: 'kubectl -n search describe application.platform.steward.sh ledger says why, and how to go on.', summary: ledger runs an earlier revision in place of that of its spec}, expr: vector(1), labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of ledger, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(ledger|ledger-mail)-[a-z0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: ledger, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(ledger|ledger-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: ledger, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/orders:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f3c795cb4454718c
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:26Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: 68b2b272-531c-44c1-8e81-bfa1a44e1f54
    spec:
      groups:
        - interval: 1m
          name: orders
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="orders",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="orders"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="orders",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="orders",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="orders",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="orders"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="orders",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="orders",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="orders",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="orders",status!=""}[5m])) / 5', labels: {application: orders, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="orders",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="orders"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="orders",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="orders",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="orders",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="orders"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="orders",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="orders",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="orders",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="orders",status=~"5.."}[5m])) / 5', labels: {application: orders, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search orders) and at the errors in kubectl terdut logs -n search orders.', summary: orders answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[6h]) >= 10)', labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search orders) and at the errors in kubectl terdut logs -n search orders.', summary: orders has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[3d]) >= 10)', labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search orders) and at the errors in kubectl terdut logs -n search orders., summary: orders failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="orders"}[1d]) >= 10', labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of orders answers Prometheus any more}, expr: 'max(up{namespace="search",job="orders"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[1d])', for: 15m, labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/orders, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to orders fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="orders"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="orders"}[1d])', for: 1h, labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh orders says why., summary: 'orders is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="orders"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="orders"}) > 0', for: 5m, labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh orders says why., summary: orders serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="orders"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="orders"})', for: 15m, labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search orders --process workload --previous., summary: a pod of orders ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="orders",pod=~"orders-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh orders says why., summary: 'orders-mail is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="orders-mail"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="orders-mail"}) > 0', for: 5m, labels: {application: orders, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh orders says why., summary: orders-mail serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="orders-mail"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="orders-mail"})', for: 15m, labels: {application: orders, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search orders --process mail --previous., summary: a pod of orders-mail ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="orders-mail"}[30m])) >= 3', labels: {application: orders, namespace: search, severity: warning, team: search, worker: mail}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n search orders --process report., summary: the last run of job report of orders has failed}, expr: 'max(kube_job_status_start_time{namespace="search",job_name=~"orders-report-[0-9]+"} and on (job_name) kube_job_failed{namespace="search",job_name=~"orders-report-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="search",cronjob="orders-report"}) or vector(0))', labels: {application: orders, cronjob: report, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of orders, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(orders|orders-mail)-[a-z0-9]+-[a-z0-9]{5}|orders-report-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: orders, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(orders|orders-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: orders, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/photos:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 76b654a683d9a1ed
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 6
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 6c7eb3e8-5e1b-406e-89b4-6bdfcd86d3c7
    spec:
      groups:
        - interval: 1m
          name: photos
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="photos",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="photos",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="photos",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="photos",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="photos",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="photos",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="photos",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="photos",status!=""}[5m])) / 5', labels: {application: photos, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="photos",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="photos",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="photos",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="photos",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="photos",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="photos",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="photos",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="photos",status=~"5.."}[5m])) / 5', labels: {application: photos, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search photos) and at the errors in kubectl terdut logs -n search photos.', summary: photos answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[6h]) >= 10)', labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search photos) and at the errors in kubectl terdut logs -n search photos.', summary: photos has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[3d]) >= 10)', labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search photos) and at the errors in kubectl terdut logs -n search photos., summary: photos failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="photos"}[1d]) >= 10', labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of photos answers Prometheus any more}, expr: 'max(up{namespace="search",job="photos"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[1d])', for: 15m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/photos, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to photos fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="photos"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="photos"}[1d])', for: 1h, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh photos says why., summary: 'photos is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="photos"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="photos"}) > 0', for: 5m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh photos says why., summary: photos serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="photos"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="photos"})', for: 15m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search photos --process workload --previous., summary: a pod of photos ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="photos",pod=~"photos-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: VolumeFull, annotations: {description: Raise its storage in Application search/photos., summary: 'less than 5 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"photos-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"photos-data"}) < 5', for: 1m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: VolumeNearlyFull, annotations: {description: Raise its storage in Application search/photos., summary: 'less than 15 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"photos-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"photos-data"}) < 15', for: 5m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of photos, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(photos)-[a-z0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: photos, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(photos)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: photos, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/repaired:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2b795b09f11be644
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"aa386ca0-a89b-45c9-86c8-8850ae53faac"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: repaired
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: aa386ca0-a89b-45c9-86c8-8850ae53faac}
      uid: 78e93f7f-3015-4510-8b5f-99f57e37d67d
    spec:
      groups:
        - interval: 1m
          name: repaired
          rules:
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io repaired-db., summary: 'database repaired-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"repaired-db-[0-9]+"} == 1)', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/repaired-db, and see kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: 'nobody notices when database repaired-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d]))', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/repaired. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: less than 5 % of a volume of database repaired-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/repaired. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: less than 15 % of a volume of database repaired-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of repaired holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/repaired.', summary: more than 80 % of the connections of database repaired-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"repaired-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"repaired-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of repaired, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"repaired-db-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ac88080c71957827
      creationTimestamp: "2026-12-30T15:11:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:06Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 9caecac8-a091-4497-ae14-cacaee489dac
    spec:
      groups:
        - interval: 1m
          name: wiki
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",status!=""}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="wiki",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="wiki",status=~"5.."}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search wiki) and at the errors in kubectl terdut logs -n search wiki.', summary: wiki answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) >= 10)', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search wiki) and at the errors in kubectl terdut logs -n search wiki.', summary: wiki has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[3d]) >= 10)', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search wiki) and at the errors in kubectl terdut logs -n search wiki., summary: wiki failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="wiki"}[1d]) >= 10', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of wiki answers Prometheus any more}, expr: 'max(up{namespace="search",job="wiki"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d])', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/wiki, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to wiki fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="wiki"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="wiki"}[1d])', for: 1h, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: 'wiki is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: wiki serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="wiki"})', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search wiki --process workload --previous., summary: a pod of wiki ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="wiki",pod=~"wiki-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: 'wiki-index is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-index"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-index"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: wiki-index serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-index"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-index"})', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search wiki --process index --previous., summary: a pod of wiki-index ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="wiki-index"}[30m])) >= 3', labels: {application: wiki, namespace: search, severity: warning, team: search, worker: index}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n search wiki --process tidy., summary: the last run of job tidy of wiki has failed}, expr: 'max(kube_job_status_start_time{namespace="search",job_name=~"wiki-tidy-[0-9]+"} and on (job_name) kube_job_failed{namespace="search",job_name=~"wiki-tidy-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="search",cronjob="wiki-tidy"}) or vector(0))', labels: {application: wiki, cronjob: tidy, namespace: search, severity: warning, team: search}}
            - {alert: MigrationFailed, annotations: {description: 'kubectl -n search describe application.platform.steward.sh wiki says why, and how to go on.', summary: 'the migration of wiki has failed, and the new version is not rolled out'}, expr: 'max(kube_job_failed{namespace="search",job_name="wiki-migration",condition="true"}) == 1', labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io wiki-db., summary: 'database wiki-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"wiki-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"wiki-db-[0-9]+"} == 1)', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/wiki-db, and see kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: 'nobody notices when database wiki-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"wiki-db-[0-9]+"}[1d]))', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/wiki. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: less than 5 % of a volume of database wiki-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/wiki. If the volume fills quickly, look for WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: less than 15 % of a volume of database wiki-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of wiki holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/wiki.', summary: more than 80 % of the connections of database wiki-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"wiki-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"wiki-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not backed up, and WAL fills the volume. Check the ObjectStore, and see kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: database wiki-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="search",pod=~"wiki-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="search",pod=~"wiki-db-[0-9]+"}) > 0', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'Look at the last ones: kubectl -n search get backups.postgresql.cnpg.io, and describe the one that failed. Then take one with kubectl terdut backup -n search wiki.', summary: database wiki-db has no backup of the last 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="search",pod=~"wiki-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheDown, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: 'wiki-cache is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-cache"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-cache"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheNearlyFull, annotations: {description: 'It refuses new keys and jobs when it is full. Check that the workers keep up, or raise spec.cache.size of Application search/wiki.', summary: cache wiki-cache is more than 90 % full}, expr: 'max(container_memory_rss{namespace="search",pod=~"wiki-cache-[a-z0-9]+-[a-z0-9]{5}",container="cache"}) > 0.9 * 402653184', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeFull, annotations: {description: Raise its storage in Application search/wiki., summary: 'less than 5 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 5', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeNearlyFull, annotations: {description: Raise its storage in Application search/wiki., summary: 'less than 15 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeBackupTooOld, annotations: {description: The condition VolumeBackupReady in kubectl -n search describe application.platform.steward.sh wiki says why., summary: the volume of wiki has no backup of the last 26 hours}, expr: vector(time() - 1798643519) > 26 * 3600, for: 1h, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of wiki, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"rfr-wiki-cache-[0-9]|(wiki|wiki-index|wiki-cache)-[a-z0-9]+-[a-z0-9]{5}|wiki-db-[0-9]+|wiki-tidy-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(wiki|wiki-index|wiki-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/servicemonitors/payments/held:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8e7956245468a65b
      creationTimestamp: "2026-12-30T15:11:57Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:57Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 075c8a3f-3d83-487e-b7b8-fb5069a33930
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: held
  /registry/monitoring.coreos.com/servicemonitors/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: af0371c1e72dd9dc
      creationTimestamp: "2026-12-30T15:11:49Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 1a361abe-0bcf-46e2-862d-8fa8f5005fe7
    spec:
      endpoints:
        - interval: 15s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: shop
  /registry/monitoring.coreos.com/servicemonitors/search/blog:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: bf355192824f03dc
      creationTimestamp: "2026-12-30T15:11:47Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: bb13ee4c-b29c-40df-b113-a856078f0917
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: blog
  /registry/monitoring.coreos.com/servicemonitors/search/invoices:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1f4bff553b0c32af
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 0a2401f9-34a9-4ef8-8406-20a9fe6c2a29
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: invoices
  /registry/monitoring.coreos.com/servicemonitors/search/ledger:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 956a07c56a30b5c5
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: c63a6328-2e10-42da-a061-87029ba0d9a5
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: ledger
  /registry/monitoring.coreos.com/servicemonitors/search/orders:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0d2ff94c08fa66be
      creationTimestamp: "2026-12-30T15:11:47Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: 3ff19f4e-f05f-4f5b-949b-6e54e2e9bc37
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: orders
  /registry/monitoring.coreos.com/servicemonitors/search/photos:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4a815504f9a846ef
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 260b3faa-3a5c-4732-8b21-5eed7443f8c3
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: photos
  /registry/monitoring.coreos.com/servicemonitors/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e1a329f2fad1dd62
      creationTimestamp: "2026-12-30T15:11:58Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:58Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 5445c6f7-32b2-4867-b34c-22e5bd7f8310
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: wiki
  /registry/namespaces/oncall:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-30T15:11:41Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: 621b54df-052c-4da6-bffd-2f115c171e33
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-30T15:11:41Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: a7b79644-8b3c-4a19-a00c-5013eeb11476
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/platform:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      labels:
        kubernetes.io/metadata.name: platform
      name: platform
      uid: bbabe149-601c-4afd-bc5e-1aabcf70bad5
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-30T15:11:41Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: 2574fbc4-f6b7-48ce-95ac-8743273e2c98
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
        tendtech.io/app-ref: invoice-bot/2c676791-5537-41b9-bf5f-88f3139e7566
        tendtech.io/owner: alice
        terdut.ryuvia.com/applied: 802aea4d898e9fa3
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        kubernetes.io/metadata.name: tend-app-invoice-bot
        pod-security.kubernetes.io/enforce: restricted
        tendtech.io/app: invoice-bot
        tendtech.io/env: sandbox
        tendtech.io/generated-by: tend-operator
        tendtech.io/owner: alice
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/app-ref': {}, 'f:tendtech.io/owner': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:pod-security.kubernetes.io/enforce': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/env': {}, 'f:tendtech.io/generated-by': {}, 'f:tendtech.io/owner': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
      name: tend-app-invoice-bot
      uid: c8e607b8-3b9c-4a05-b415-8507d8244595
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/networkpolicies/payments/held.database:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 702d28ff9059155e
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 1c3b5ce8-58ad-4151-a5fa-eafe68153ddb
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  cnpg.io/cluster: held-db
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
          ports:
            - port: 5432
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 9187
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 8000
              protocol: TCP
            - port: 5432
              protocol: TCP
      podSelector:
        matchLabels:
          cnpg.io/cluster: held-db
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/held.processes:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8016b6be28b62260
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 15c8e853-6800-4c0f-ba81-f2481ceec886
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
      podSelector:
        matchLabels:
          platform.steward.sh/process-of: held
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/held.workload:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0d6802652d639684
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: dc48eefe-fff0-45f2-87d6-198b0dae9dd5
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: http
              protocol: TCP
            - port: 8080
              protocol: TCP
      podSelector:
        matchLabels:
          platform.steward.sh/application: held
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop-cache:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
        terdut.ryuvia.com/applied: 55d1a6e08d8dddba
      creationTimestamp: "2026-12-30T15:11:48Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 12b6f3c2-8470-4fbc-8730-adaa4f605824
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
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 6379
              protocol: TCP
            - port: 26379
              protocol: TCP
      podSelector:
        matchLabels:
          redisfailovers.databases.spotahome.com/name: shop-cache
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop.database:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f295fe69d8139f6f
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: shop.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 13be2b8b-9d76-4e54-8b59-102fb416c812
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  cnpg.io/cluster: shop-db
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
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchLabels:
                  platform.steward.sh/application: wiki
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - wiki
          ports:
            - port: 5432
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 9187
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 8000
              protocol: TCP
            - port: 5432
              protocol: TCP
      podSelector:
        matchLabels:
          cnpg.io/cluster: shop-db
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop.drill:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: bbd5c690aac8b182
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: shop.drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 33bc4aaf-616a-4e7e-b960-5c05cfc7acde
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: shop.drill
          ports:
            - port: 5432
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 8000
              protocol: TCP
            - port: 5432
              protocol: TCP
      podSelector:
        matchLabels:
          cnpg.io/cluster: shop-db-drill
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop.processes:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 741a9a2a1b96b2b6
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: shop.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: bd509779-77d3-4d87-ab7c-2543220d1e8f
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
      podSelector:
        matchLabels:
          platform.steward.sh/process-of: shop
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop.queue:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 70cc1b9b2aed73e6
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: shop.queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 95a2b4b1-eefe-4651-a3ea-97b86271b6a0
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
                  app.kubernetes.io/component: rabbitmq
                  app.kubernetes.io/name: shop-queue
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchLabels:
                  platform.steward.sh/application: wiki
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - wiki
          ports:
            - port: 5672
              protocol: TCP
            - port: 5671
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 15692
              protocol: TCP
            - port: 15691
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: 15672
              protocol: TCP
            - port: 15671
              protocol: TCP
      podSelector:
        matchLabels:
          app.kubernetes.io/component: rabbitmq
          app.kubernetes.io/name: shop-queue
      policyTypes:
        - Ingress
  /registry/networkpolicies/payments/shop.workload:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d31a06d36c71a4ef
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: shop.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 67560aaa-21da-4c72-b5a9-0c04fa663a4a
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
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchLabels:
                  platform.steward.sh/application: held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: payments
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - held
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchLabels:
                  platform.steward.sh/application: wiki
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: search
              podSelector:
                matchExpressions:
                  - key: platform.steward.sh/process-of
                    operator: In
                    values:
                      - wiki
          ports:
            - port: http
              protocol: TCP
            - port: 8080
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: http
              protocol: TCP
            - port: 8080
              protocol: TCP
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: platform
              podSelector:
                matchLabels:
                  app: peer
          ports:
            - port: http
              protocol: TCP
            - port: 8080
              protocol: TCP
      podSelector:
        matchLabels:
          platform.steward.sh/application: shop
      policyTypes:
        - Ingress
  /registry/networkpolicies/search/wiki-cache:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: eef80a199cad6c33
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: a49b45c8-dcc9-4b24-bd18-4a2e06d0baa4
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
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: default-deny
      namespace: tend-app-invoice-bot
      uid: 0d78ce05-2e08-409d-94df-3851e4c12940
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
        - Egress
  /registry/persistentvolumeclaims/search/photos-data:
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations:
        platform.steward.sh/defaults: "2"
        platform.steward.sh/deletion-policy: Retain
        platform.steward.sh/prefixed-repository: "true"
        platform.steward.sh/restore: restic_search.photos-data-20261230t151146-118449
        platform.steward.sh/restore-state: pending
        terdut.ryuvia.com/applied: 37073496d5c17589
        terdut.ryuvia.com/owner: Application/photos
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/prefixed-repository":"true","platform.steward.sh/restore":"restic_search.photos-data-20261230t151146-118449","platform.steward.sh/restore-state":"pending"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-30T15:12:22Z"
      finalizers:
        - kubernetes.io/pvc-protection
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/prefixed-repository': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/restore-state': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:22Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:23Z"}
      name: photos-data
      namespace: search
      uid: 5cefa203-7da6-4b0e-a733-01343936d863
    spec:
      accessModes:
        - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
      volumeMode: Filesystem
    status:
      phase: Bound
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
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:57Z"}
      name: wiki-cache
      namespace: search
      uid: 4d814718-4b2c-475d-be8c-30246aaf799b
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
        platform.steward.sh/key-sources: SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        platform.steward.sh/prefixed-repository: "true"
        terdut.ryuvia.com/applied: db881458c12a8e04
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/key-sources":"SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY","platform.steward.sh/prefixed-repository":"true"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/prefixed-repository': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:56Z"}
      name: wiki-data
      namespace: search
      uid: d9373451-e044-4128-8ae7-bf2105832286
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
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:network': {}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:16Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:20Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:21Z"}
      name: held
      namespace: payments
      uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316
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
      network: {}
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
        - NetworkPolicy held.workload
        - NetworkPolicy held.processes
        - NetworkPolicy held.database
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
        - {lastTransitionTime: "2026-12-30T15:12:20Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: Cluster held-db is ready, observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:11:57Z", message: 'scheduled: held-report', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-30T15:12:20Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: MigrationReady}
        - {lastTransitionTime: "2026-12-30T15:11:57Z", message: PrometheusRule held and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 2, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-30T15:12:21Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-30T15:12:20Z", message: 'held-mail: 1 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:20Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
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
          uid: 5debb021-d33d-42bb-a1e4-c4ed689135a3
      reconciled: "3066"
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
        platform.steward.sh/drill: "2"
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:highAvailability': {}}, 'f:database': {'f:backup': {'f:drill': {'f:query': {}}}, 'f:version': {}}, 'f:network': {'f:allowFrom': {}}, 'f:observability': {'f:metrics': {'f:enabled': {}}}, 'f:onCall': {'f:teamRef': {'f:name': {}}}, 'f:owner': {}, 'f:queue': {}, 'f:route': {'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:scaling': {'f:maxReplicas': {}, 'f:minReplicas': {}}, 'f:team': {}, 'f:tier': {}, 'f:workload': {'f:files': {'f:/etc/shop/config.yaml': {}}, 'f:healthCheck': {'f:path': {}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/drill': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:23Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"QueueReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RestoreVerified"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:version': {}}, 'f:drill': {.: {}, 'f:due': {}, 'f:last': {.: {}, 'f:archive': {}, 'f:durationSeconds': {}, 'f:message': {}, 'f:result': {}, 'f:startTime': {}, 'f:subject': {}}, 'f:lastSuccess': {}, 'f:running': {.: {}, 'f:startTime': {}, 'f:subject': {}, 'f:wal': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:25Z"}
      name: shop
      namespace: payments
      uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb
    spec:
      cache:
        highAvailability: true
        type: redis
      database:
        backup:
          drill:
            query: select count(*) > 0 from orders
        type: postgres
        version: "17"
      network:
        allowFrom:
          - application: held
          - application: wiki
            namespace: search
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
        - NetworkPolicy shop.workload
        - NetworkPolicy shop.processes
        - NetworkPolicy shop.database
        - NetworkPolicy shop.drill
        - NetworkPolicy shop.queue
        - Cluster shop-db
        - ScheduledBackup shop-db
        - RabbitmqCluster shop-queue
        - PodDisruptionBudget shop-queue
        - RedisFailover shop-cache
        - NetworkPolicy shop-cache
        - Service shop-cache
        - ServiceAccount shop
        - ConfigMap shop
        - ConfigMap shop-files-36b5e25d97b6909a
        - Deployment shop
        - Service shop
        - HorizontalPodAutoscaler shop
        - PodDisruptionBudget shop
        - HTTPRoute shop
        - PrometheusRule shop
        - ServiceMonitor shop
        - PodMonitor shop-db
        - TerdutAlertSource shop
        - AlertmanagerConfig shop
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:58Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:54Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 1, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-30T15:11:56Z", message: '6 of 6 servers and Sentinels are ready, with 1 master', observedGeneration: 1, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: 'Cluster shop-db is ready; warning: instances of the database may share a node, and writes wait if such a node is lost: set spec.database.antiAffinity to Required if the cluster has three nodes, or to Preferred to accept that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: PrometheusRule shop and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 1, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: TerdutTeam "payments" accepts alerts; Alertmanager must select AlertmanagerConfig shop, observedGeneration: 1, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-30T15:11:54Z", message: RabbitmqCluster shop-queue is ready; it replicates only what clients declare as quorum queues or streams, observedGeneration: 1, reason: Ready, status: "True", type: QueueReady}
        - {lastTransitionTime: "2026-12-30T15:12:11Z", message: 'the drill of 2026-12-30T15:11:54Z has passed in 17s: payments.shop-db-20261230t151145-17 was restored up to WAL file 000000010000000000000005, and the query returned true. Now a drill restores payments.shop-db-20261230t151145-17', observedGeneration: 1, reason: Ready, status: "True", type: RestoreVerified}
        - {lastTransitionTime: "2026-12-30T15:11:58Z", message: Gateway edge/public routes shop.example.com, observedGeneration: 1, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: 3 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: payments.shop-db-20261230t151145-17
        firstRecoverabilityPoint: "2026-12-30T15:11:53Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-30T15:11:53Z"
        version: 17
      drill:
        due: "2026-12-30T15:12:23Z"
        last:
          archive: payments.shop-db-20261230t151145-17
          durationSeconds: 17
          message: 'the drill of 2026-12-30T15:11:54Z has passed in 17s: payments.shop-db-20261230t151145-17 was restored up to WAL file 000000010000000000000005, and the query returned true'
          result: Passed
          startTime: "2026-12-30T15:11:54Z"
          subject: fe2a25b34b74f50f
        lastSuccess: "2026-12-30T15:11:54Z"
        running:
          startTime: "2026-12-30T15:12:23Z"
          subject: 5ddfaf0c3977fa7b
          wal: "000000010000000000000009"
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
          uid: 2aa540f8-7d92-4e51-94af-e90fd8fc8786
      reconciled: "3066"
      revision:
        id: a1c7b4ffab9ac851
        image: registry.example.com/shop:1
        newPods: 3
        oldPods: 0
        running: 1
        wanted: 1
      url: https://shop.example.com
  /registry/platform.steward.sh/applications/search/blog:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
        platform.steward.sh/rollback: from=3,id=72425e35d7c92f52,to=2
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 3
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:jobs': {'k:{"name":"digest"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:onCall': {}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"feeds"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:files': {'f:/etc/blog/theme': {}}, 'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:11Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}, 'f:platform.steward.sh/rollback': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:29Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:30Z"}
      name: blog
      namespace: search
      uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73
    spec:
      jobs:
        - args:
            - digest
          name: digest
          schedule: 0 6 * * *
      onCall: {}
      owner: search@example.com
      team: search
      tier: standard
      workers:
        - args:
            - feeds
          name: feeds
      workload:
        files:
          /etc/blog/theme: theme-3
        image: registry.example.com/blog:3
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount blog
        - ConfigMap blog
        - ConfigMap blog-files-48c5c95ac8fabb93
        - Deployment blog
        - Service blog
        - PodDisruptionBudget blog
        - Deployment blog-feeds
        - CronJob blog-digest
        - PrometheusRule blog
        - ServiceMonitor blog
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 'scheduled: blog-digest', observedGeneration: 3, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: PrometheusRule blog and the monitors exist; Prometheus must select them, observedGeneration: 3, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 'urgent alerts are critical; the site''s Alertmanager must route them, which the operator cannot see', observedGeneration: 3, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'blog-feeds: 1 pods are ready', observedGeneration: 3, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 2 pods are ready, observedGeneration: 3, reason: Ready, status: "True", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 3
      phase: Failed
      reconciled: last
      revision:
        id: 72425e35d7c92f52
        image: registry.example.com/blog:2
        newPods: 0
        oldPods: 2
        rollback:
          to: 2
        running: 2
        wanted: 3
  /registry/platform.steward.sh/applications/search/copy:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:owner': {}, 'f:team': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:16Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:16Z"}
      name: copy
      namespace: search
      uid: b101737e-c653-42c6-b88c-8a23ff2feb6a
    spec:
      database:
        backup:
          enabled: false
        type: postgres
        version: "17"
      owner: search@example.com
      team: search
      tier: standard
    status:
      children:
        - Cluster copy-db
        - PrometheusRule copy
        - PodMonitor copy-db
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:52Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:52Z", message: Cluster copy-db is ready, observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: PrometheusRule copy and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
      database:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        version: 17
      effective:
        dataDeletionPolicy: Retain
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      protected:
        - kind: Cluster
          uid: 85d29965-361e-48ec-84c1-a0bfe4564aac
      reconciled: "3066"
  /registry/platform.steward.sh/applications/search/invoices:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
        platform.steward.sh/rollback: from=2,id=3f8105533b2374c7,to=1
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:secretRef': {.: {}, 'f:name': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:27Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}, 'f:platform.steward.sh/rollback': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:30Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:retained': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:30Z"}
      name: invoices
      namespace: search
      uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259
    spec:
      database:
        secretRef:
          name: copy-db-app
        type: postgres
      owner: search@example.com
      team: search
      tier: standard
      workers:
        - args:
            - mail
          name: mail
      workload:
        image: registry.example.com/invoices:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount invoices
        - ConfigMap invoices
        - Deployment invoices
        - Service invoices
        - PodDisruptionBudget invoices
        - Deployment invoices-mail
        - PrometheusRule invoices
        - ServiceMonitor invoices
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 'revision 1 runs in place of revision 2, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/invoices', observedGeneration: 2, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: PrometheusRule invoices and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 'revision 1 runs in place of revision 2, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/invoices', observedGeneration: 2, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 'invoices-mail: 1 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        version: 17
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 2
      phase: Failed
      reconciled: last
      retained:
        - Cluster invoices-db
      revision:
        id: 3f8105533b2374c7
        image: registry.example.com/invoices:1
        newPods: 0
        oldPods: 2
        rollback:
          to: 1
        running: 1
        wanted: 2
  /registry/platform.steward.sh/applications/search/ledger:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:rollout': {'f:onFailure': {}}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:16Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:secretRef': {.: {}, 'f:name': {}}}, 'f:workload': {'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:27Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:28Z"}
      name: ledger
      namespace: search
      uid: 96b981bd-237b-48d4-b97d-47f83490f73c
    spec:
      database:
        secretRef:
          name: copy-db-app
        type: postgres
      owner: search@example.com
      rollout:
        onFailure: Rollback
      team: search
      tier: standard
      workers:
        - args:
            - mail
          name: mail
      workload:
        image: registry.example.com/ledger:times-out
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount ledger
        - ConfigMap ledger
        - Deployment ledger
        - Service ledger
        - PodDisruptionBudget ledger
        - Deployment ledger-mail
        - PrometheusRule ledger
        - ServiceMonitor ledger
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:27Z", message: 'revision 1 runs in place of revision 2, whose rollout has failed. Correct the spec, or try again with kubectl terdut reconcile -n search application/ledger', observedGeneration: 2, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: PrometheusRule ledger and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 'revision 1 runs in place of revision 2, whose rollout has failed. Correct the spec, or try again with kubectl terdut reconcile -n search application/ledger', observedGeneration: 2, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 'ledger-mail: 1 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:28Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        version: 17
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 2
      phase: Failed
      reconciled: "3066"
      revision:
        id: 85b1b36973635384
        image: registry.example.com/ledger:1
        newPods: 0
        oldPods: 2
        rollback:
          to: 1
        running: 1
        wanted: 2
  /registry/platform.steward.sh/applications/search/orders:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:secretRef': {.: {}, 'f:name': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:26Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:30Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:30Z"}
      name: orders
      namespace: search
      uid: 5e577b97-4682-454a-819b-b4730109fcf0
    spec:
      database:
        secretRef:
          name: copy-db-app
        type: postgres
      jobs:
        - args:
            - report
          name: report
          schedule: 0 6 * * *
      owner: search@example.com
      team: search
      tier: standard
      workers:
        - args:
            - mail
          name: mail
      workload:
        image: registry.example.com/orders:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount orders
        - ConfigMap orders
        - Deployment orders
        - Service orders
        - PodDisruptionBudget orders
        - Deployment orders-mail
        - CronJob orders-report
        - PrometheusRule orders
        - ServiceMonitor orders
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:26Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:12:26Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: JobsReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: PrometheusRule orders and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:12:26Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-30T15:12:26Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:26Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: WorkloadReady}
      database:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        version: 17
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 1
      phase: Provisioning
      reconciled: last
      revision:
        id: 6534a737fe11f5a7
        image: registry.example.com/orders:1
        newPods: 0
        oldPods: 0
        running: 1
        wanted: 2
  /registry/platform.steward.sh/applications/search/photos:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:team': {}, 'f:volume': {'f:backup': {'f:keep': {}}, 'f:paths': {'f:albums': {}}, 'f:storage': {}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:volume': {'f:restore': {.: {}, 'f:repository': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:22Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:29Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:30Z"}
      name: photos
      namespace: search
      uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21
    spec:
      owner: search@example.com
      team: search
      tier: standard
      volume:
        backup:
          keep: 28
        paths:
          albums: /var/lib/photos
        restore:
          repository: restic_search.photos-data-20261230t151146-118449
        storage: 5Gi
      workload:
        image: registry.example.com/photos:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - PersistentVolumeClaim photos-data
        - ServiceAccount photos
        - ConfigMap photos
        - Deployment photos
        - Service photos
        - PrometheusRule photos
        - ServiceMonitor photos
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261230t151146-118449; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: PrometheusRule photos and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261230t151146-118449; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: waiting for PersistentVolumeClaim photos-data to have its files, observedGeneration: 2, reason: Progressing, status: "False", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261230t151146-118449; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: VolumeReady}
        - {lastTransitionTime: "2026-12-30T15:12:22Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261230t151146-118449; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 1
        scrapeInterval: 30s
      observedGeneration: 1
      phase: Provisioning
      protected:
        - kind: PersistentVolumeClaim
          uid: 0c652df4-9816-4cb8-85ce-a5ec02be561d
      reconciled: last
      revision:
        id: fce2a61b823042df
        image: registry.example.com/photos:1
        newPods: 0
        oldPods: 0
        running: 1
        wanted: 1
      volume:
        firstRecoverabilityPoint: "2026-12-30T15:11:59Z"
        lastSuccessfulBackup: "2026-12-30T15:12:00Z"
        repository: restic_search.photos-data-20261230t151146-118449
        snapshots: 1
  /registry/platform.steward.sh/applications/search/repaired:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {}, 'f:owner': {}, 'f:team': {}, 'f:tier': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:16Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:16Z"}
      name: repaired
      namespace: search
      uid: aa386ca0-a89b-45c9-86c8-8850ae53faac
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
        - {lastTransitionTime: "2026-12-30T15:11:50Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:50Z", message: 'Cluster repaired-db is ready; warning: the database keeps its 50Gi, because volumes cannot shrink: set spec.database.storage to that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: PrometheusRule repaired and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
      database:
        version: 18
      effective:
        dataDeletionPolicy: Delete
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      reconciled: "3066"
  /registry/platform.steward.sh/applications/search/wiki:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/backup: "1"
        platform.steward.sh/reconcile: "3066"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:storage': {}}, 'f:database': {'f:version': {}}, 'f:jobs': {'k:{"name":"tidy"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:owner': {}, 'f:route': {'f:certificateIssuer': {}, 'f:hostnames': {}, 'f:ingressClass': {}}, 'f:team': {}, 'f:volume': {'f:paths': {'f:uploads': {}}, 'f:storage': {}}, 'f:workers': {'k:{"name":"index"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:replicas': {}}}, 'f:workload': {'f:generate': {'k:{"name":"SECRET_KEY"}': {.: {}, 'f:name': {}}, 'k:{"name":"SIGNING_KEY"}': {.: {}, 'f:length': {}, 'f:name': {}}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:restore': {.: {}, 'f:archive': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:05Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/backup': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:25Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:backup': {.: {}, 'f:database': {.: {}, 'f:message': {}, 'f:phase': {}}, 'f:request': {}, 'f:startTime': {}, 'f:volume': {.: {}, 'f:message': {}, 'f:phase': {}}}, 'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:previousArchive': {}, 'f:restored': {.: {}, 'f:archive': {}}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:26Z"}
      name: wiki
      namespace: search
      uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8
    spec:
      cache:
        storage: 1Gi
        type: redis
      database:
        restore:
          archive: search.wiki-db-20261230t151145-17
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
      route:
        certificateIssuer: letsencrypt
        hostnames:
          - wiki.example.com
        ingressClass: traefik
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
      backup:
        database:
          message: copying the data
          phase: Running
        request: "1"
        startTime: "2026-12-30T15:12:25Z"
        volume:
          message: waiting for the backup of the database
          phase: Running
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
        - CronJob wiki.backup
        - Deployment wiki-index
        - CronJob wiki-tidy
        - Ingress wiki
        - PrometheusRule wiki
        - ServiceMonitor wiki
        - PodMonitor wiki-db
      conditions:
        - {lastTransitionTime: "2026-12-30T15:12:07Z", message: everything is as the spec asks, observedGeneration: 2, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:12:12Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 2, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-30T15:11:49Z", message: 1 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-30T15:12:06Z", message: 'Cluster wiki-db is ready; warning: the database was restored from search.wiki-db-20261230t151145-17: remove spec.database.restore, which is not used again', observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:12:07Z", message: 'scheduled: wiki-tidy', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-30T15:12:07Z", message: 'the migration for registry.example.com/wiki:1 has succeeded', observedGeneration: 2, reason: Ready, status: "True", type: MigrationReady}
        - {lastTransitionTime: "2026-12-30T15:12:06Z", message: PrometheusRule wiki and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-30T15:11:59Z", message: 'Ingress wiki of class traefik has an address for wiki.example.com, and its certificate is in Secret wiki.route.tls', observedGeneration: 2, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-30T15:11:59Z", message: the last backup has succeeded, observedGeneration: 2, reason: Ready, status: "True", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-30T15:11:56Z", message: PersistentVolumeClaim wiki-data is bound, observedGeneration: 2, reason: Ready, status: "True", type: VolumeReady}
        - {lastTransitionTime: "2026-12-30T15:12:07Z", message: 'wiki-index: 2 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-30T15:12:07Z", message: 1 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: search.wiki-db-20261230t151205-17
        firstRecoverabilityPoint: "2026-12-30T15:12:07Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-30T15:12:07Z"
        previousArchive: search.wiki-db-20261230t151145-17
        restored:
          archive: search.wiki-db-20261230t151145-17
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
          uid: 9b7e906a-fbe4-41d3-9394-20937e646682
        - kind: PersistentVolumeClaim
          uid: d9373451-e044-4128-8ae7-bf2105832286
      reconciled: "3066"
      revision:
        id: a74a9c86e728b0f2
        image: registry.example.com/wiki:1
        newPods: 1
        oldPods: 0
        running: 1
        wanted: 1
      url: https://wiki.example.com
      volume:
        firstRecoverabilityPoint: "2026-12-30T15:11:59Z"
        lastSuccessfulBackup: "2026-12-30T15:11:59Z"
        repository: restic_search.wiki-data-20261230t151146-583879
        snapshots: 1
  /registry/poddisruptionbudgets/payments/held:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a646ed0d507ff443
      creationTimestamp: "2026-12-30T15:11:57Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:57Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: c34f2a1e-ae11-40ae-a9b5-5c4dc2ea60fe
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
        terdut.ryuvia.com/applied: 814985e0358922c3
      creationTimestamp: "2026-12-30T15:11:49Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 746a33c9-3b63-43a8-bcf3-1ef9947d3492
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
        terdut.ryuvia.com/applied: 2565aefa8a7f46f1
      creationTimestamp: "2026-12-30T15:11:47Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop-queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 2a57732b-fdb3-413b-b780-470aa736a187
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
  /registry/poddisruptionbudgets/search/blog:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ea0f2e9f18347c01
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: a65954f1-515a-4ed0-93d4-7c40829c4d38
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: blog
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/poddisruptionbudgets/search/invoices:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6b98b2ebf42c130e
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 2b4111ee-d0ac-407e-b6c3-7f0e25f0aea9
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: invoices
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/poddisruptionbudgets/search/ledger:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: fcd0d495909aa4a6
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 6428142a-558e-44dd-ab37-b33c54a68971
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: ledger
      unhealthyPodEvictionPolicy: AlwaysAllow
    status:
      currentHealthy: 0
      desiredHealthy: 0
      disruptionsAllowed: 0
      expectedPods: 0
  /registry/poddisruptionbudgets/search/orders:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a5d5295ff13fe6e8
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: feb23c9e-305c-4371-8bd7-13b938331e68
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: orders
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
      creationTimestamp: "2026-12-30T15:11:55Z"
      generation: 1
      labels:
        redisfailovers-role: master
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:55Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:55Z"}
      name: rfr-shop-cache-0
      namespace: payments
      uid: 64393df9-81f3-4fea-a2e9-9cde62d06c30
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
      creationTimestamp: "2026-12-30T15:11:55Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:55Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:55Z"}
      name: rfr-shop-cache-1
      namespace: payments
      uid: 4319de6c-58a6-44e2-b0b3-4916b5a7faf7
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
      creationTimestamp: "2026-12-30T15:11:55Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:55Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:55Z"}
      name: rfr-shop-cache-2
      namespace: payments
      uid: 6a9a6557-7d06-4f4e-a2d4-a8f6419cf306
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
      creationTimestamp: "2026-12-30T15:11:55Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:55Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:55Z"}
      name: rfs-shop-cache-0
      namespace: payments
      uid: 275d7de2-1436-42e3-87a8-abe0278b0392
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
      creationTimestamp: "2026-12-30T15:11:56Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:56Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:56Z"}
      name: rfs-shop-cache-1
      namespace: payments
      uid: 19f3f4c7-0f89-4bd4-a30f-122e9878e05a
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
      creationTimestamp: "2026-12-30T15:11:56Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:56Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:11:56Z"}
      name: rfs-shop-cache-2
      namespace: payments
      uid: 8ee18c9a-3d83-4465-9227-8869e12195df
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
  /registry/pods/payments/shop-db-drill-1-full-recovery:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-30T15:12:25Z"
      generation: 1
      labels:
        cnpg.io/cluster: shop-db-drill
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:cnpg.io/cluster': {}}}, 'f:spec': {'f:containers': {'k:{"name":"shop-db-drill-1-full-recovery"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-30T15:12:25Z"}
      name: shop-db-drill-1-full-recovery
      namespace: payments
      uid: cc6ca770-846a-4bbe-9ddf-34c00848ec1f
    spec:
      containers:
        - image: ghcr.io/cloudnative-pg/postgresql:17
          imagePullPolicy: IfNotPresent
          name: shop-db-drill-1-full-recovery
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
      phase: Pending
      qosClass: BestEffort
  /registry/pods/payments/shop.drill-start:
    apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        platform.steward.sh/defaults: "3"
      creationTimestamp: "2026-12-30T15:12:24Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        batch.kubernetes.io/controller-uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
        batch.kubernetes.io/job-name: shop.drill-start
        controller-uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf
        job-name: shop.drill-start
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/process-of: shop
        velero.io/exclude-from-backup: "true"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/defaults': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf"}': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:limits': {.: {}, 'f:cpu': {}, 'f:memory': {}}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-create, operation: Update, time: "2026-12-30T15:12:24Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:containerStatuses': {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:24Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: shop.drill-start, uid: cf269f12-eb4f-4fc3-a2b3-2b24ba9ca4bf}
      uid: 7af5fa1a-ba81-443b-8cfc-347fe8435547
    spec:
      automountServiceAccountToken: false
      containers:
        - command:
            - sh
            - -c
            - |
              # Sends $$SQL to PostgreSQL, and reports the answer as the termination message of the container: "unreachable",
              # "error" with an SQLSTATE, or else the rows. With VERDICT set, it says only whether they are a single true.
              report() {
              	echo "$$1"
              	printf %s "$$1" >"$${REPORT:-/dev/termination-log}"
              	exit 0
              }

              # A NetworkPolicy may admit a new pod late, and a new copy gets its passwords after its start.
              attempts=1
              until psql -X -c ''; do
              	[ "$$attempts" -lt "$${ATTEMPTS:-30}" ] || report unreachable
              	attempts=$$((attempts + 1))
              	sleep 4
              done

              # The space keeps psql from taking the text for a command of its own. Messages of errors may quote rows.
              output=$$(psql -X -qAt -v SHOW_ALL_RESULTS=off -c " $$SQL" -c '\echo :SQLSTATE' 2>/dev/null) || exit 1
              newline='
              '
              state=$${output##*"$$newline"}
              [ "$$state" = 00000 ] || report "error $$state"
              [ -n "$$VERDICT" ] || report "$${output%"$$newline"*}"
              [ "$$output" = "t$$newline$$state" ] || report untrue
              report true
          env:
            - {name: SQL, value: "SELECT coalesce(\n  substring(last_archived_wal FROM '^([0-9A-F]{24})(?:[.][0-9A-F]{8}[.]backup)?$$'),\n  pg_walfile_name(pg_current_wal_lsn() - pg_size_bytes(current_setting('wal_segment_size'))))\nFROM pg_catalog.pg_stat_archiver"}
            - {name: PGHOST, value: shop-db-rw}
            - {name: PGUSER, value: app}
            - {name: PGCONNECT_TIMEOUT, value: "5"}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-db-app}}}
            - {name: PGOPTIONS, value: -c default_transaction_read_only=on}
          image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
          imagePullPolicy: IfNotPresent
          name: archived
          resources:
            limits:
              cpu: 100m
              memory: 64Mi
            requests:
              cpu: 100m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        runAsNonRoot: true
        runAsUser: 26
        seccompProfile:
          type: RuntimeDefault
      serviceAccount: shop-db
      serviceAccountName: shop-db
      terminationGracePeriodSeconds: 1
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
      containerStatuses:
        - image: ""
          imageID: ""
          lastState: {}
          name: archived
          ready: false
          restartCount: 0
          state:
            terminated:
              exitCode: 0
              finishedAt: "2026-12-30T15:12:24Z"
              message: "000000010000000000000009"
              startedAt: null
      phase: Succeeded
      qosClass: Guaranteed
  /registry/pods/search/orders-old:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-30T15:12:26Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {.: {}, 'f:podAntiAffinity': {.: {}, 'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders"}': {.: {}, 'f:env': {.: {}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:lifecycle': {.: {}, 'f:preStop': {.: {}, 'f:sleep': {.: {}, 'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {.: {}, 'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {.: {}, 'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:successThreshold': {}, 'f:tcpSocket': {.: {}, 'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:resources': {.: {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {.: {}, 'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}, manager: kubectl-create, operation: Update, time: "2026-12-30T15:12:26Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:26Z"}
      name: orders-old
      namespace: search
      uid: 6239c810-4cd9-4460-8618-f0d7c26ea5cc
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    platform.steward.sh/application: orders
                matchLabelKeys:
                  - pod-template-hash
                topologyKey: topology.kubernetes.io/zone
              weight: 100
      automountServiceAccountToken: false
      containers:
        - env:
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {key: uri, name: orders-db-app}}}
            - {name: PGHOST, valueFrom: {secretKeyRef: {key: host, name: orders-db-app}}}
            - {name: PGPORT, valueFrom: {secretKeyRef: {key: port, name: orders-db-app}}}
            - {name: PGUSER, valueFrom: {secretKeyRef: {key: username, name: orders-db-app}}}
            - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: orders-db-app}}}
            - {name: PGDATABASE, valueFrom: {secretKeyRef: {key: dbname, name: orders-db-app}}}
          envFrom:
            - configMapRef:
                name: orders
            - secretRef:
                name: orders
                optional: true
          image: registry.example.com/orders:1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          name: orders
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
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext:
        seccompProfile:
          type: RuntimeDefault
      serviceAccount: orders
      serviceAccountName: orders
      terminationGracePeriodSeconds: 35
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              platform.steward.sh/application: orders
          matchLabelKeys:
            - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
    status:
      phase: Running
      qosClass: Burstable
  /registry/pods/search/photos.restore:
    apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        linkerd.io/inject: disabled
        platform.steward.sh/defaults: "3"
        platform.steward.sh/made-for: restic_search.photos-data-20261230t151146-118449
      creationTimestamp: "2026-12-30T15:12:23Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        batch.kubernetes.io/controller-uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
        batch.kubernetes.io/job-name: photos.restore
        controller-uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5
        job-name: photos.restore
        platform.steward.sh/application: photos.data.restore
        platform.steward.sh/volume: photos-data
        sidecar.istio.io/inject: "false"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5"}': {}}}, 'f:spec': {'f:affinity': {.: {}, 'f:podAffinity': {.: {}, 'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:add': {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}, 'f:volumeMounts': {.: {}, 'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:volumes': {.: {}, 'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {.: {}, 'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}, manager: kubectl-create, operation: Update, time: "2026-12-30T15:12:23Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:23Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: photos.restore, uid: 0e8bb9ec-7a28-4ff0-9fc0-8ac60b4030d5}
      uid: bb25e945-f448-48f1-a6d5-b1984338260c
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/volume: photos-data
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - command:
            - /bin/sh
            - -c
            - |
              # The volume is ./data. Exit codes from 20 on are ours, and the others are those of restic.
              set -u
              export TZ=UTC RESTIC_CACHE_DIR="$TMPDIR/cache"
              trap 'kill $! 2>/dev/null; wait; exit 143' TERM # restic then removes its lock

              # run passes signals on to a command.
              run() {
              	"$@" &
              	wait $!
              }

              # reach ends the script unless the repository opens. By itself, restic would try for 15 minutes.
              reach() {
              	run timeout "$PATIENCE" restic --no-lock cat config >/dev/null
              	code=$?
              	case $code in 0) ;; 10 | 12) exit $code ;; *) exit 21 ;; esac
              }

              # list writes the ID and the time of each complete snapshot into $TMPDIR/list, the oldest first.
              list() {
              	run restic --no-lock snapshots --compact --tag complete >"$TMPDIR/table" || exit
              	awk '$2 ~ /^[0-9]+-[0-9]+-[0-9]+$/ { print $1, $2 "T" $3 "Z" }' "$TMPDIR/table" >"$TMPDIR/list"
              }

              # data/.restore says whose files the volume has. No process sees it, because each mounts only directories of the volume.
              case $(ls data/.restore 2>/dev/null) in
              done) [ "$(cat data/.restore/done)" = "$SOURCE" ] && exit 0 || exit 23 ;;
              begun) chmod -R u+rwX data/* 2>/dev/null ;; # an earlier attempt may have restored a directory without write permission
              *) [ -z "$(find data -path data/lost+found -prune -o ! -type d -print)" ] || exit 23 ;;
              esac

              reach
              list
              snapshot=$(awk 'ENVIRON["UNTIL"] == "" || $2 <= ENVIRON["UNTIL"] { id = $1 } END { print id }' "$TMPDIR/list")
              cat "$TMPDIR/table"
              [ "$snapshot" ] || exit 22

              mkdir -p data/.restore && echo "$SOURCE" >data/.restore/begun && sync || exit 1
              # Without a lock, it writes nothing into the repository, which may be that of a running original.
              run restic --no-lock restore "$snapshot:/data" --target data --sparse --delete --json --quiet \
              	--exclude /lost+found --exclude /.restore --include-xattr 'user.*' 2>"$TMPDIR/errors"
              result=$?
              # EFS and NFS with root_squash refuse chown. restic goes on after each error, and counts them when it has reached the end.
              refusal='"message":"lchown .*: (operation not (permitted|supported)|permission denied|invalid argument)"[}]'
              refused=$(grep -cE "$refusal" "$TMPDIR/errors")
              if [ $result = 1 ] && tail -n 1 "$TMPDIR/errors" | grep -q "There were $refused errors"; then
              	echo "the storage has refused the owners of $refused files"
              	printf owners-refused >"$REPORT"
              elif [ $result != 0 ]; then
              	grep -vE "$refusal" "$TMPDIR/errors" >&2
              	grep -q -e 'no space left on device' -e 'quota exceeded' "$TMPDIR/errors" && exit 24
              	exit $result
              fi
              sync && mv data/.restore/begun data/.restore/done && sync
          env:
            - {name: RESTIC_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: restic}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
            - {name: GOMAXPROCS, value: "2"}
            - {name: PATIENCE, value: "30"}
            - {name: REPORT, value: /dev/termination-log}
            - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.photos-data-20261230t151146-118449'}
            - {name: SOURCE, value: restic_search.photos-data-20261230t151146-118449}
            - {name: TMPDIR, value: /tmp}
            - {name: UNTIL}
          image: docker.io/restic/restic:0.18.1
          imagePullPolicy: IfNotPresent
          name: restic
          resources:
            requests:
              cpu: "0"
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add: [CHOWN, DAC_OVERRIDE, FOWNER, FSETID]
              drop: [ALL]
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          volumeMounts:
            - mountPath: /data
              name: data
            - mountPath: /tmp
              name: tmp
          workingDir: /
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Never
      schedulerName: default-scheduler
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsNonRoot: false
        runAsUser: 0
        seccompProfile:
          type: RuntimeDefault
      serviceAccount: photos
      serviceAccountName: photos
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
      volumes:
        - emptyDir: {}
          name: tmp
        - name: data
          persistentVolumeClaim:
            claimName: photos-data
    status:
      phase: Running
      qosClass: Burstable
  /registry/postgresql.cnpg.io/backups/payments/shop-db-first:
    apiVersion: postgresql.cnpg.io/v1
    kind: Backup
    metadata:
      annotations:
        platform.steward.sh/made-for: backups/payments.shop-db-20261230t151145-17
        terdut.ryuvia.com/applied: 1fe710bfbc56f713
      creationTimestamp: "2026-12-30T15:11:49Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:53Z"}
      name: shop-db-first
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 014e4daa-93b3-4fd1-95d4-71224d56d073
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
        platform.steward.sh/made-for: backups/search.wiki-db-20261230t151205-17
        terdut.ryuvia.com/applied: 16dcdbffecb89717
      creationTimestamp: "2026-12-30T15:12:06Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:06Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:07Z"}
      name: wiki-db-first
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 6e8dd094-6995-4cce-b1eb-5b825530fc82
    spec:
      cluster:
        name: wiki-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      target: primary
    status:
      phase: completed
  /registry/postgresql.cnpg.io/backups/search/wiki-db-requested:
    apiVersion: postgresql.cnpg.io/v1
    kind: Backup
    metadata:
      annotations:
        platform.steward.sh/made-for: request 1be04ca6ccfc50fa backups/search.wiki-db-20261230t151205-17
        platform.steward.sh/request: bb24483b6924e076
        terdut.ryuvia.com/applied: b6d6ddf71500978d
      creationTimestamp: "2026-12-30T15:12:25Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:25Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:25Z"}
      name: wiki-db-requested
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 782a87df-02a0-47c9-a5eb-e672ab89a6a0
    spec:
      cluster:
        name: wiki-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      target: primary
    status:
      phase: running
  /registry/postgresql.cnpg.io/clusters/payments/held-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 6f0d71387c9742d3
        terdut.ryuvia.com/owner: Application/held
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:49Z"}
      name: held-db
      namespace: payments
      uid: 5debb021-d33d-42bb-a1e4-c4ed689135a3
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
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
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 66a4141ff7797173
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"affinity":{"additionalPodAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":{"labelSelector":{"matchLabels":{"cnpg.io/cluster":"shop-db"}},"topologyKey":"topology.kubernetes.io/zone"},"weight":100}]},"podAntiAffinityType":"preferred"},"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":true,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":3,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"payments.shop-db-20261230t151145-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"},"synchronous":{"dataDurability":"required","failoverQuorum":true,"method":"any","number":1}},"primaryUpdateMethod":"switchover","probes":{"startup":{"type":"streaming"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:47Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:additionalPodAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}, 'f:podAntiAffinityType': {}}, 'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}, 'f:synchronous': {'f:dataDurability': {}, 'f:failoverQuorum': {}, 'f:method': {}, 'f:number': {}}}, 'f:primaryUpdateMethod': {}, 'f:probes': {'f:startup': {'f:type': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:53Z"}
      name: shop-db
      namespace: payments
      uid: 2aa540f8-7d92-4e51-94af-e90fd8fc8786
    spec:
      affinity:
        additionalPodAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    cnpg.io/cluster: shop-db
                topologyKey: topology.kubernetes.io/zone
              weight: 100
        podAntiAffinityType: preferred
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
      enablePDB: true
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 3
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: payments.shop-db-20261230t151145-17
      postgresql:
        parameters:
          shared_buffers: 128MB
        synchronous:
          dataDurability: required
          failoverQuorum: true
          method: any
          number: 1
      primaryUpdateMethod: switchover
      probes:
        startup:
          type: streaming
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      smartShutdownTimeout: 15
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
  /registry/postgresql.cnpg.io/clusters/payments/shop-db-drill:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        platform.steward.sh/drill-run: 2026-12-30T15:12:23Z 5ddfaf0c3977fa7b
        terdut.ryuvia.com/applied: f8373f12a615b789
      creationTimestamp: "2026-12-30T15:12:25Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
        velero.io/exclude-from-backup: "true"
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:enableSuperuserAccess': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:inheritedMetadata': {'f:labels': {'f:platform.steward.sh/drill-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:log_min_messages': {}, 'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:25Z"}
      name: shop-db-drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 0b07eacf-9474-46fa-8976-06f62d3f6aa4
    spec:
      bootstrap:
        recovery:
          source: restored-archive
      enablePDB: false
      enableSuperuserAccess: true
      externalClusters:
        - name: restored-archive
          plugin:
            isWALArchiver: false
            name: barman-cloud.cloudnative-pg.io
            parameters:
              barmanObjectName: backups
              serverName: payments.shop-db-20261230t151145-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      inheritedMetadata:
        labels:
          platform.steward.sh/drill-of: shop
          velero.io/exclude-from-backup: "true"
      instances: 1
      postgresql:
        parameters:
          log_min_messages: log
          shared_buffers: 128MB
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      smartShutdownTimeout: 1
      storage:
        size: 10Gi
  /registry/postgresql.cnpg.io/clusters/search/copy-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: bfcaabc31bae1b54
        terdut.ryuvia.com/owner: Application/copy
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: copy
        platform.steward.sh/application: copy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:51Z"}
      name: copy-db
      namespace: search
      uid: 85d29965-361e-48ec-84c1-a0bfe4564aac
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: copy-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - copy-db-1
      instances: 1
      instancesStatus:
        healthy:
          - copy-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: copy-db-1
  /registry/postgresql.cnpg.io/clusters/search/invoices-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        platform.steward.sh/retained: "2026-12-30T15:12:27Z"
        terdut.ryuvia.com/applied: 7c0d5ead6b144cb3
        terdut.ryuvia.com/owner: Application/invoices
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:53Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/retained': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:12:27Z"}
      name: invoices-db
      namespace: search
      uid: 98c074a8-f4dd-4517-bba2-ac4a4779d4e6
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: invoices-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - invoices-db-1
      instances: 1
      instancesStatus:
        healthy:
          - invoices-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: invoices-db-1
  /registry/postgresql.cnpg.io/clusters/search/ledger-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: bb569f1ac8f58d10
        terdut.ryuvia.com/owner: Application/ledger
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:52Z"}
      name: ledger-db
      namespace: search
      uid: d3675a80-a255-4cb4-b605-6c5647ee2007
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: ledger-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - ledger-db-1
      instances: 1
      instancesStatus:
        healthy:
          - ledger-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: ledger-db-1
  /registry/postgresql.cnpg.io/clusters/search/orders-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: ef2886e2424f76a7
        terdut.ryuvia.com/owner: Application/orders
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:52Z"}
      name: orders-db
      namespace: search
      uid: 911081fa-9dcd-4941-9b71-d6dc30f0224a
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
      storage:
        size: 10Gi
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      currentPrimary: orders-db-1
      image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instanceNames:
        - orders-db-1
      instances: 1
      instancesStatus:
        healthy:
          - orders-db-1
      pgDataImageInfo:
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        majorVersion: 17
      phase: Cluster in healthy state
      readyInstances: 1
      targetPrimary: orders-db-1
  /registry/postgresql.cnpg.io/clusters/search/repaired-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Delete
        terdut.ryuvia.com/applied: c9dde55440d0dae1
        terdut.ryuvia.com/owner: Application/repaired
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Delete"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"50Gi"}}}'
      creationTimestamp: "2026-12-30T15:11:46Z"
      generation: 2
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:05Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:50Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:resources': {'f:limits': {'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-30T15:12:05Z"}
      name: repaired-db
      namespace: search
      uid: dded15d8-c036-4691-a3c4-5634a8409885
    spec:
      bootstrap:
        initdb:
          localeCType: C.UTF-8
          localeCollate: C.UTF-8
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
      smartShutdownTimeout: 15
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
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        platform.steward.sh/key-sources: SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        terdut.ryuvia.com/applied: e185265de4dee0b1
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/key-sources":"SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"bootstrap":{"recovery":{"source":"restored-archive"}},"enablePDB":false,"externalClusters":[{"name":"restored-archive","plugin":{"isWALArchiver":false,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search.wiki-db-20261230t151145-17"}}}],"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search.wiki-db-20261230t151205-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-30T15:12:06Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:06Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:07Z"}
      name: wiki-db
      namespace: search
      uid: 9b7e906a-fbe4-41d3-9394-20937e646682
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
              serverName: search.wiki-db-20261230t151145-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 1
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: search.wiki-db-20261230t151205-17
      postgresql:
        parameters:
          shared_buffers: 128MB
      resources:
        limits:
          memory: 512Mi
        requests:
          cpu: 250m
          memory: 512Mi
      smartShutdownTimeout: 15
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
        terdut.ryuvia.com/applied: 5a1891983c0b084c
      creationTimestamp: "2026-12-30T15:11:49Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"2aa540f8-7d92-4e51-94af-e90fd8fc8786"}': {}, 'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: shop-db, uid: 2aa540f8-7d92-4e51-94af-e90fd8fc8786}
      uid: da0eafb6-a431-40a8-9702-2cbe021fcdf1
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
        terdut.ryuvia.com/applied: 181ccf22aef147ff
      creationTimestamp: "2026-12-30T15:11:51Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}, 'k:{"uid":"9b7e906a-fbe4-41d3-9394-20937e646682"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:06Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: 9b7e906a-fbe4-41d3-9394-20937e646682}
      uid: df3287b9-3136-4d4c-8a9e-525a0a0f9720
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
        platform.steward.sh/defaults: "3"
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 1d03c469a32941cd
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"affinity":{"podAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":{"labelSelector":{"matchLabels":{"app.kubernetes.io/component":"rabbitmq","app.kubernetes.io/name":"shop-queue"}},"topologyKey":"kubernetes.io/hostname"},"weight":100}]}},"persistence":{"storage":"10Gi"},"replicas":3,"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"terminationGracePeriodSeconds":600}}'
      creationTimestamp: "2026-12-30T15:11:47Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {.: {}, 'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:persistence': {'f:storage': {}}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:terminationGracePeriodSeconds': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:54Z"}
      name: shop-queue
      namespace: payments
      uid: 5753afed-11cb-48a0-a6f3-951cd0d9739a
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: rabbitmq
                    app.kubernetes.io/name: shop-queue
                topologyKey: kubernetes.io/hostname
              weight: 100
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
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:hard': {'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:hard': {.: {}, 'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:12:05Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: e0371e54-b99a-459d-b2da-a0d08f890de6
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
      creationTimestamp: "2026-12-30T15:12:05Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: rbac.authorization.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:roleRef': {}, 'f:subjects': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:05Z"}
      name: tend-owner
      namespace: tend-app-invoice-bot
      uid: a218d91b-e120-4baf-b879-c6bf800de38c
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
      key: OTRjNWEzNjI2MGNhMzUwYmM3NjcwNTRiMTUwY2QxYWNlZDJjODdjODQwMWI3Njk5NGI4YzU1MWUwNDU3MTE2ZQ==
      previous-key: NTg3YTA2Y2Y4MzAxNTdmMzhkMzdjNmU4MGM2YTFlZGYwOWFhMWU1NWNmM2EzOGE4ZTJmZDMyZDNlYzRmYWNlNA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: database.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-30T15:11:46Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: database-operator-credentials
      namespace: oncall
      uid: fb97f9e5-31a0-40c4-aa56-b65cef9b452c
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: db
      namespace: oncall
      uid: 8b266474-c288-4b4a-ae63-93f682a5b67e
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: NzQ3YmViYmViMTU4MTY2MzdmNGNjZDUyYWFlYWUxOWY1MjRkNDRhOWEzNjYyMDJiZjAyOWNkYTdiMmZmMmUxMA==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-30T15:11:42Z"}
      name: external-admin
      namespace: oncall
      uid: c984ed31-abe9-48cb-a945-a6544eab5ae3
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: NzdlMGE5MTg5OWQwZDNkZGE1MzcyNzRhN2IyY2Q4NjlmNDA2YTJhYWFlNjQ3ZWU3OWY4MDhhYWMwMmQ0NDg3OA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: external.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-30T15:11:46Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: external-operator-credentials
      namespace: oncall
      uid: d1d82b44-7292-4c8d-b2b1-a5c4a2c56f4d
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: NWZhMDgyY2E4MDg0N2I3N2UyYjI3YzkyNWE0NWFlMzcyMjYxNTVjMDY2YzIwYTA3M2JmZWJjMGI2OTAxNDE1MQ==
      previous-key: MDMxNDY3Mzc0N2JjZDA0NDA4MmI4NWRmNmYzNGIxODNlZjM2ODgwNzhjNzI0OWMzMjExYTYyYzg4MGFkNWFiYQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: mirrored.oncall.svc
        terdut.ryuvia.com/key-id: "3"
        terdut.ryuvia.com/key-issued-at: "2026-12-30T15:12:12Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:12Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      uid: 126b3005-9b4b-42cc-aa26-be9eb3541439
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: ntfy
      namespace: oncall
      uid: 88aa833e-c66a-438d-8e25-1ba6fc371814
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8zNGVmMGRiNTE3ZmNmY2ZlMDU1MjRlYWJiNTBjNTAyNWJkYTNlMmVkMzZlNjJhMjUyYzQ2YTJjZTQ3YTM2OTY1
      key: MzRlZjBkYjUxN2ZjZmNmZTA1NTI0ZWFiYjUwYzUwMjViZGEzZTJlZDM2ZTYyYTI1MmM0NmEyY2U0N2EzNjk2NQ==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8zNGVmMGRiNTE3ZmNmY2ZlMDU1MjRlYWJiNTBjNTAyNWJkYTNlMmVkMzZlNjJhMjUyYzQ2YTJjZTQ3YTM2OTY1
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "0001-01-01T00:00:00Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/platform
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"93c8127f-a1a6-4acd-ab6a-350b19f891f4"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: 93c8127f-a1a6-4acd-ab6a-350b19f891f4}
      uid: 619139ad-8d41-42ff-9ab8-73b283ceec36
    type: Opaque
  /registry/secrets/oncall/scoped-first-user:
    apiVersion: v1
    data:
      password: MklBUkhGU0FMNkIzVkRWRVlCVUg1N0NQTUM=
      username: YWxpY2U=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/done: "true"
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}, 'f:username': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/done': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: scoped-first-user
      namespace: oncall
      uid: c0bfe1cc-dca4-4f09-803a-c04fc98d7f1b
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: NmMyMThkMmJmMWQxNjdmMjg1ODIwMGNjMDdmOGFkNThhYTFhOTdmYWQyNzhkYmRkZjllNDM3ZTgzNGI3ZjliYw==
      previous-key: NDI5MjY1YTllYmRiYjQ0NTg0NDllZTc4OTY3M2ExY2EwNDYwMDU0NGMyMTQwM2Y1ZTI1MDAxZTU1NDI5YWQ5MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: scoped.oncall.svc
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-30T15:12:12Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:12Z"}
      name: scoped-operator-credentials
      namespace: oncall
      uid: 9c485796-ed9f-4b93-993a-64386b85dcaf
    type: Opaque
  /registry/secrets/oncall/terdut.postgres.credentials.postgresql.acid.zalan.do:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: dGVyZHV0
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: terdut.postgres.credentials.postgresql.acid.zalan.do
      namespace: oncall
      uid: fd7e8df8-2791-456f-b38b-aca1f8dd86e6
    type: Opaque
  /registry/secrets/payments/held:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held
      namespace: payments
      uid: 509a1980-8ca0-45b3-b992-c480f2781b10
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: held-db-app
      namespace: payments
      uid: 429eb218-f0ac-455e-9952-d3c39cfa7f55
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: MGMyMGJlNTY4NDU0ZWMyMjllOGFjNjZhYWZhY2Q0NzI4ZDNkODM2ZGQ4YzY4YTJmNWI5NzUyYmQ2MGU3NDUwYw==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-30T15:11:47Z"
        terdut.ryuvia.com/object-id: "4"
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"5bf28806-27de-4491-ba03-369c0cf04c88"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: 5bf28806-27de-4491-ba03-369c0cf04c88}
      uid: 579e1984-14c2-4919-a160-e3d95cac6f12
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: NzZlMDEyOGFkZTM4NGQ1YjEwYzQxNWU2NzA2YjUzYTU1OGFiNzVjMWQxMWFjYmQxNDkwM2M1ZjNiZTllZGJkNw==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-30T15:11:48Z"
        terdut.ryuvia.com/object-id: "5"
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"94d3d8e5-577f-40fd-a91e-8ebcf43924b0"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: 94d3d8e5-577f-40fd-a91e-8ebcf43924b0}
      uid: 31139844-f28b-425c-b466-ee2daf04b059
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8wMGM4MzAzODkyYWU3YjEzNTVhODNkNDBiYTllZGY0OGFlNjI4YTM0NjI4MTkwMzU3ZTU3YmFkNGRkZDMzMTM5
      key: MDBjODMwMzg5MmFlN2IxMzU1YTgzZDQwYmE5ZWRmNDhhZTYyOGEzNDYyODE5MDM1N2U1N2JhZDRkZGQzMzEzOQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci8wMGM4MzAzODkyYWU3YjEzNTVhODNkNDBiYTllZGY0OGFlNjI4YTM0NjI4MTkwMzU3ZTU3YmFkNGRkZDMzMTM5
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-30T15:12:12Z"
        terdut.ryuvia.com/object-id: "3"
        terdut.ryuvia.com/owner: TerdutAlertSource/rotated
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"f3498152-cb50-4009-ae35-982a8a99fd70"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:12Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: f3498152-cb50-4009-ae35-982a8a99fd70}
      uid: 2b2cd291-7432-4278-a30d-2366286629d2
    type: Opaque
  /registry/secrets/payments/shop:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop
      namespace: payments
      uid: d2d128a3-c84f-4524-b935-d21ca20a1be0
    type: Opaque
  /registry/secrets/payments/shop-cache:
    apiVersion: v1
    data:
      host: c2hvcC1jYWNoZS5wYXltZW50cy5zdmM=
      password: UEZaRFpXWFRPSUVYQlNaWjJXVE5ENU5SUjY=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OlBGWkRaV1hUT0lFWEJTWloyV1RORDVOUlI2QHNob3AtY2FjaGUucGF5bWVudHMuc3ZjOjYzNzk=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 5ba9178b-84dc-4b04-970a-24b56086924c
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: shop-db-app
      namespace: payments
      uid: 7234aba6-1176-4841-910b-16e9b628cb5a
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:connection_string': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: shop-queue-default-user
      namespace: payments
      uid: 60f73413-7ac8-41e1-b8f8-8269dbfc80ad
    type: Opaque
  /registry/secrets/payments/shop-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9mNmI0ODJiMjUzZmRkMDQ1ZTQxYWUxZGViNTNjYTkwNDdlNzY0NmEyMDQ2NzNjZTNmNDUxNDcwNTVmOTA5OTM5
      key: ZjZiNDgyYjI1M2ZkZDA0NWU0MWFlMWRlYjUzY2E5MDQ3ZTc2NDZhMjA0NjczY2UzZjQ1MTQ3MDU1ZjkwOTkzOQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9mNmI0ODJiMjUzZmRkMDQ1ZTQxYWUxZGViNTNjYTkwNDdlNzY0NmEyMDQ2NzNjZTNmNDUxNDcwNTVmOTA5OTM5
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-30T15:11:48Z"
        terdut.ryuvia.com/object-id: "2"
        terdut.ryuvia.com/owner: TerdutAlertSource/shop
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"c36a30f3-e63e-4f16-9300-0dee73d70af7"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: shop, uid: c36a30f3-e63e-4f16-9300-0dee73d70af7}
      uid: 2a99efc0-5c1b-4d06-a158-be88532c0b69
    type: Opaque
  /registry/secrets/platform/gitea:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLWdpdC1zZXJ2ZXI=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: gitea
      namespace: platform
      uid: 384fb826-a4c8-44ca-8d64-265a505f8c1d
    type: Opaque
  /registry/secrets/platform/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: registry
      namespace: platform
      uid: d9127764-7fe0-4039-9cc3-301ac764be39
    type: Opaque
  /registry/secrets/search/blog:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog
      namespace: search
      uid: f3042546-7d79-494d-8d80-4f0ef602e1fd
    type: Opaque
  /registry/secrets/search/copy-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: Y29weS1kYi1ydw==
      password: cGFzc3dvcmQtb2YtY29weQ==
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1jb3B5QGNvcHktZGItcncvYXBw
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: copy-db-app
      namespace: search
      uid: 21b0e7d6-9f32-4e44-a072-79186075c38c
    type: Opaque
  /registry/secrets/search/invoices:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: invoices
      namespace: search
      uid: 0dbc0915-ff2f-471c-8c5c-daff04aa8db5
    type: Opaque
  /registry/secrets/search/invoices-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: aW52b2ljZXMtZGItcnc=
      password: cGFzc3dvcmQtb2YtaW52b2ljZXM=
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1pbnZvaWNlc0BpbnZvaWNlcy1kYi1ydy9hcHA=
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: invoices-db-app
      namespace: search
      uid: 7e5d5855-b232-426e-aba8-1cd37c2c6a19
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2UwYzk5Y2Q4NDFiZGY1Y2I5M2Y2ZTdjMjM4ODY0Y2U5MzExYjZiNDAzMTE3YzM1Yzc0ZGE4ZGQxODMxYzhjMjA=
      key: ZTBjOTljZDg0MWJkZjVjYjkzZjZlN2MyMzg4NjRjZTkzMTFiNmI0MDMxMTdjMzVjNzRkYThkZDE4MzFjOGMyMA==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2UwYzk5Y2Q4NDFiZGY1Y2I5M2Y2ZTdjMjM4ODY0Y2U5MzExYjZiNDAzMTE3YzM1Yzc0ZGE4ZGQxODMxYzhjMjA=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-30T15:11:47Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/leaving
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"4e53e671-47cc-4182-9ccd-1771c26139ae"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: 4e53e671-47cc-4182-9ccd-1771c26139ae}
      uid: f33b25db-da78-4315-892f-a21634125fa1
    type: Opaque
  /registry/secrets/search/ledger:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: ledger
      namespace: search
      uid: 68d0b2c9-aba6-4352-8c40-807ed865ccfc
    type: Opaque
  /registry/secrets/search/ledger-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: bGVkZ2VyLWRiLXJ3
      password: cGFzc3dvcmQtb2YtbGVkZ2Vy
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1sZWRnZXJAbGVkZ2VyLWRiLXJ3L2FwcA==
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: ledger-db-app
      namespace: search
      uid: 54094a75-1153-427b-8e94-4046281cdc7e
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: NWZhMDgyY2E4MDg0N2I3N2UyYjI3YzkyNWE0NWFlMzcyMjYxNTVjMDY2YzIwYTA3M2JmZWJjMGI2OTAxNDE1MQ==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:12:12Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: cb89504a-f259-46c6-94bd-a8fb23ccb8a3
    type: Opaque
  /registry/secrets/search/orders:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: orders
      namespace: search
      uid: 77632fb8-24fa-4cb9-bf6c-7f79b97191c5
    type: Opaque
  /registry/secrets/search/orders-db-app:
    apiVersion: v1
    data:
      dbname: YXBw
      host: b3JkZXJzLWRiLXJ3
      password: cGFzc3dvcmQtb2Ytb3JkZXJz
      port: NTQzMg==
      uri: cG9zdGdyZXNxbDovL2FwcDpwYXNzd29yZC1vZi1vcmRlcnNAb3JkZXJzLWRiLXJ3L2FwcA==
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: orders-db-app
      namespace: search
      uid: 18a756b5-9ff0-4daa-bc06-7db0bd490069
    type: Opaque
  /registry/secrets/search/photos:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: photos
      namespace: search
      uid: e0966c18-f213-48d1-ae12-a88e8e50d4f7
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: repaired-db-app
      namespace: search
      uid: d5167cb4-54ed-4f9b-8b15-88abc2ccddb4
    type: Opaque
  /registry/secrets/search/restic:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlcG9zaXRvcmllcw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: restic
      namespace: search
      uid: 575ba974-e35a-4459-958c-f4afdc682876
    type: Opaque
  /registry/secrets/search/wiki:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: wiki
      namespace: search
      uid: 10df9559-1305-48cf-9972-d919467cede1
    type: Opaque
  /registry/secrets/search/wiki-cache:
    apiVersion: v1
    data:
      host: d2lraS1jYWNoZS5zZWFyY2guc3Zj
      password: U0VQQTRDTlBKT1BXRkZWNzdCWUZDVVFENVE=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OlNFUEE0Q05QSk9QV0ZGVjc3QllGQ1VRRDVRQHdpa2ktY2FjaGUuc2VhcmNoLnN2Yzo2Mzc5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: 27734f01-1b4b-44ff-b6b2-ea6a2f26e22e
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: wiki-db-app
      namespace: search
      uid: 8cbafdf8-a1b9-4a3f-b5c0-c24e81f6f572
    type: Opaque
  /registry/secrets/search/wiki.route.tls:
    apiVersion: v1
    data:
      tls.crt: Y2VydGlmaWNhdGUtb2Ytd2lraQ==
      tls.key: a2V5LW9mLXRoZS1jZXJ0aWZpY2F0ZQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:type': {}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: wiki.route.tls
      namespace: search
      uid: 5de8557b-bf04-4d57-ad8a-52bb4764aa0a
    type: kubernetes.io/tls
  /registry/secrets/search/wiki.secret-key:
    apiVersion: v1
    data:
      SECRET_KEY: NE5DUDJOMldLQ05OUU9NQTRBN09UWjZCQlVLUkw3RVpBUUtFT1hETkZETTNMS1dMNUdHSzJSTFpHSEdQWEJNTw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SECRET_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: wiki.secret-key
      namespace: search
      uid: dc6d7b40-cba0-4a8f-9fde-6b5e34011cd9
    type: Opaque
  /registry/secrets/search/wiki.signing-key:
    apiVersion: v1
    data:
      SIGNING_KEY: SkNFQ0lOQ01MN09QT0NSSUZZVU5QVUtXRUo0VlpJN0Y=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SIGNING_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: wiki.signing-key
      namespace: search
      uid: 57721a8e-77a1-4085-9ba2-bae978802c57
    type: Opaque
  /registry/secrets/tend-app-invoice-bot/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: registry
      namespace: tend-app-invoice-bot
      uid: 89f4f062-e41b-4d73-8bce-c19927562ed2
    type: Opaque
  /registry/serviceaccounts/payments/held:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 93c75ed497758526
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 5ded15c7-b23d-4cf7-a2c0-d59ba5bd3620
  /registry/serviceaccounts/payments/shop:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3cb680742893081b
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: 99adde1d-d7b5-47e1-9dd3-80c787551fdf
  /registry/serviceaccounts/search/blog:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d9cdedc86621e662
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: 3f220bd1-b76a-428e-8366-7c810f81a82d
  /registry/serviceaccounts/search/invoices:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9e2627acf380e901
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: 6d603180-9c70-40a6-ab6b-138f36fb8332
  /registry/serviceaccounts/search/ledger:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: dcd86defcb41b498
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 019b23d3-204a-4485-ba3c-d027f454a8db
  /registry/serviceaccounts/search/orders:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d650ef9ff539e5f5
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: d826a5f6-433b-47e6-b75d-7cd4be8a2e40
  /registry/serviceaccounts/search/photos:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8505586818a7afb4
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: e38a596d-03c5-4578-a4fa-5d8dcb2ec135
  /registry/serviceaccounts/search/wiki:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: bd6ed5a167310789
      creationTimestamp: "2026-12-30T15:11:47Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:47Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: f595d49d-7dd7-4419-a1fd-18ddefe4f901
  /registry/serviceaccounts/tend-app-invoice-bot/default:
    apiVersion: v1
    imagePullSecrets:
      - name: registry
    kind: ServiceAccount
    metadata:
      creationTimestamp: "2026-12-30T15:12:04Z"
      name: default
      namespace: tend-app-invoice-bot
      uid: 8ff51a8d-6c6f-49a9-835b-68910d8a48a9
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: bf314c268219eac5
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}, 'k:{"uid":"72ec5f5a-d6ac-4fe1-b055-c523bcf3767e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 72ec5f5a-d6ac-4fe1-b055-c523bcf3767e}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: 3e31a4fd-9bac-4453-a441-cf6e283de05c
    spec:
      clusterIP: 10.96.115.140
      clusterIPs:
        - 10.96.115.140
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
        terdut.ryuvia.com/applied: 932c57d5de494a57
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"1b588c84-247f-42ae-92a1-5f5ffaff78dd"}': {}, 'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 1b588c84-247f-42ae-92a1-5f5ffaff78dd}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: 8622aff9-aeb8-421a-ae19-5a1a8afdcb78
    spec:
      clusterIP: 10.96.225.159
      clusterIPs:
        - 10.96.225.159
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
        terdut.ryuvia.com/applied: 219b414bc5fe4288
      creationTimestamp: "2026-12-30T15:11:45Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"621b54df-052c-4da6-bffd-2f115c171e33"}': {}, 'k:{"uid":"a1fb93f5-a644-42e4-8bba-e2e4e83623a4"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:45Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: a1fb93f5-a644-42e4-8bba-e2e4e83623a4}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 621b54df-052c-4da6-bffd-2f115c171e33}
      uid: ed9554fe-af21-4644-9422-74b641b9b4ff
    spec:
      clusterIP: 10.96.197.176
      clusterIPs:
        - 10.96.197.176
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
        terdut.ryuvia.com/applied: 781f4c8268898677
      creationTimestamp: "2026-12-30T15:11:57Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a94e8cae-0daa-4416-894f-d5c1a5cb4316"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:57Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a94e8cae-0daa-4416-894f-d5c1a5cb4316}
      uid: 75a3f713-08fb-47a5-97b1-f8ec984b5e52
    spec:
      clusterIP: 10.96.155.97
      clusterIPs:
        - 10.96.155.97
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
        terdut.ryuvia.com/applied: 1c26d8f026aeacfc
      creationTimestamp: "2026-12-30T15:11:49Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:49Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: ab2c96b9-ec72-4f91-8b75-08101bc1f01d
    spec:
      clusterIP: 10.96.243.107
      clusterIPs:
        - 10.96.243.107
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
        terdut.ryuvia.com/applied: b2b6f1ac51205730
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: ee5044c1-3b5a-46c9-8fec-9d667f53a8ff
    spec:
      clusterIP: 10.96.164.18
      clusterIPs:
        - 10.96.164.18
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
  /registry/services/specs/search/blog:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 00f53e20f8efb2d6
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f9e32629-9225-4ef9-8f68-ae8b28bd8a73"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: f9e32629-9225-4ef9-8f68-ae8b28bd8a73}
      uid: be96c66b-23af-4fba-af7d-78dcfcfa3453
    spec:
      clusterIP: 10.96.191.201
      clusterIPs:
        - 10.96.191.201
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
        platform.steward.sh/application: blog
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/invoices:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d6344571e7a2c193
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a04d02c3-55e2-4385-ace7-f0a4a1f55259"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: a04d02c3-55e2-4385-ace7-f0a4a1f55259}
      uid: d786e105-ea9b-40ef-b90e-863228ec2730
    spec:
      clusterIP: 10.96.238.43
      clusterIPs:
        - 10.96.238.43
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
        platform.steward.sh/application: invoices
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/ledger:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: efda518c236d3525
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: ledger
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: ledger
        platform.steward.sh/application: ledger
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"96b981bd-237b-48d4-b97d-47f83490f73c"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: ledger
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: ledger, uid: 96b981bd-237b-48d4-b97d-47f83490f73c}
      uid: 0b0f6fe4-8b9b-4cb4-85e8-04ed5ec343de
    spec:
      clusterIP: 10.96.107.138
      clusterIPs:
        - 10.96.107.138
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
        platform.steward.sh/application: ledger
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/orders:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d71273802fa1c772
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5e577b97-4682-454a-819b-b4730109fcf0"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: 5e577b97-4682-454a-819b-b4730109fcf0}
      uid: fa3bce85-68de-443a-8d62-6b1c96707b05
    spec:
      clusterIP: 10.96.252.180
      clusterIPs:
        - 10.96.252.180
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
        platform.steward.sh/application: orders
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/photos:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: afb9f2c3064e8495
      creationTimestamp: "2026-12-30T15:11:46Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:46Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: b6ca59f5-f7d8-4a61-8b2d-cd0f79affb21}
      uid: 31c356f8-e3fb-4962-894a-68c33f3fabf1
    spec:
      clusterIP: 10.96.172.27
      clusterIPs:
        - 10.96.172.27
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
        platform.steward.sh/application: photos
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/wiki:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 535d75ebe47e8a8c
      creationTimestamp: "2026-12-30T15:11:58Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:58Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: f188bccb-953d-4a69-bce3-1c2307ea84e1
    spec:
      clusterIP: 10.96.181.189
      clusterIPs:
        - 10.96.181.189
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
        terdut.ryuvia.com/applied: 3b4d3c706c89d953
      creationTimestamp: "2026-12-30T15:11:48Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"99bc6658-317c-4c1b-be6d-f8d2ed2a60b8"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 99bc6658-317c-4c1b-be6d-f8d2ed2a60b8}
      uid: b6eab674-879b-4484-89c7-17bcbee7eba7
    spec:
      clusterIP: 10.96.254.135
      clusterIPs:
        - 10.96.254.135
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      generation: 1
      labels:
        tendtech.io/app: invoice-bot
      managedFields:
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:tendtech.io/app': {}}}, 'f:spec': {'f:pipelineRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:completionTime': {}, 'f:conditions': {}, 'f:results': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-30T15:11:43Z"}
      name: build
      namespace: platform
      uid: 5b5ada65-12da-4957-825c-e3c9e2bc8f14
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
      creationTimestamp: "2026-12-30T15:11:42Z"
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:argoCD': {'f:namespace': {}}, 'f:build': {'f:namespace': {}, 'f:pipelines': {'v:"build-app"': {}}}, 'f:caps': {'f:cpu': {}, 'f:memory': {}, 'f:pods': {}, 'f:storage': {}}, 'f:data': {'f:url': {}}, 'f:git': {'f:approverGroup': {}, 'f:namespace': {}, 'f:repository': {}, 'f:tokenSecretRef': {'f:name': {}, 'f:namespace': {}}, 'f:url': {}}, 'f:policies': {'k:{"kind":"NetworkPolicy","name":"default-deny"}': {.: {}, 'f:kind': {}, 'f:name': {}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}}, 'f:pullSecretRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
      name: sandbox
      uid: 71fdef31-e59e-48a9-8bf7-6c06d99d7a43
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
        tendtech.io/reconcile: "22742"
        tendtech.io/sandbox-image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - tendtech.io/cleanup
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:classRef': {'f:name': {}}, 'f:dataScopes': {'k:{"name":"invoices"}': {.: {}, 'f:name': {}}}, 'f:deletionPolicy': {}, 'f:expiry': {}, 'f:owner': {'f:user': {}}, 'f:promotion': {'f:request': {}}, 'f:purpose': {'f:decisionsAboutPeople': {}, 'f:summary': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:tendtech.io/attestation-digest': {}, 'f:tendtech.io/built-at': {}, 'f:tendtech.io/model': {}, 'f:tendtech.io/prompt-hash': {}, 'f:tendtech.io/sandbox-image': {}}, 'f:finalizers': {.: {}, 'v:"tendtech.io/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:18Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attestationRefs': {}, 'f:conditions': {.: {}, 'k:{"type":"AccessReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CapsEnforced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NamespaceReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"PerimeterReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Promotion"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Running"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:production': {}, 'f:promotion': {.: {}, 'f:answers': {.: {}, 'f:dataScopes': {}, 'f:purpose': {.: {}, 'f:decisionsAboutPeople': {}, 'f:summary': {}}}, 'f:approverGroup': {}, 'f:branch': {}, 'f:digest': {}, 'f:number': {}, 'f:path': {}, 'f:repository': {}, 'f:request': {}, 'f:requestedAt': {}, 'f:snapshot': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:snapshotRef': {}, 'f:url': {}, 'f:warning': {}}, 'f:reconciled': {}, 'f:sandboxArtifact': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:state': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:19Z"}
      name: invoice-bot
      uid: 2c676791-5537-41b9-bf5f-88f3139e7566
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
        - {lastTransitionTime: "2026-12-30T15:12:05Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:12:05Z", message: alice may use the sandbox, observedGeneration: 1, reason: Ready, status: "True", type: AccessReady}
        - {lastTransitionTime: "2026-12-30T15:12:05Z", message: '4 CPU, 8Gi memory, 20Gi storage, 20 pods', observedGeneration: 1, reason: Ready, status: "True", type: CapsEnforced}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: Namespace tend-app-invoice-bot exists, observedGeneration: 1, reason: Ready, status: "True", type: NamespaceReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 1 network policies are applied, observedGeneration: 1, reason: Ready, status: "True", type: PerimeterReady}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 'registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001 waits for a decision: http://127.0.0.1:20022/platform/production/pulls/1 (evidence only: neither the sandbox nor Git has an Application named invoice-bot)', observedGeneration: 1, reason: InReview, status: "False", type: Promotion}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the sandbox is not suspended, observedGeneration: 1, reason: Ready, status: "True", type: Running}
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
        branch: promote/invoice-bot/b61ef443a495
        digest: 9077731eb834f49552bab8b3a926810ca3f7329707a66bd1ac9d5d0651c26293
        number: 1
        path: apps/invoice-bot
        repository: platform/production
        request: "1"
        requestedAt: "2026-12-30T15:11:47Z"
        snapshot:
          attestation: attestation
          builtAt: "2026-01-01T00:00:00Z"
          image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
          model: model
          promptHash: prompt
        snapshotRef: 1c1d759a4ee1f3bd7cb3d58ca7c5e24fda1b8589
        url: http://127.0.0.1:20022/platform/production/pulls/1
        warning: '(evidence only: neither the sandbox nor Git has an Application named invoice-bot)'
      reconciled: "22742"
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
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:13Z"}
      name: platform
      namespace: oncall
      uid: 93c8127f-a1a6-4acd-ab6a-350b19f891f4
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "22455"
      remote:
        id: 1
        name: platform
        ownerUID: 93c8127f-a1a6-4acd-ab6a-350b19f891f4
        server: oncall/external
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:retiring': {.: {}, 'f:createdAt': {}, 'f:deleteAfter': {}, 'f:id': {}}, 'f:rotated': {}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:13Z"}
      name: rotated
      namespace: payments
      uid: f3498152-cb50-4009-ae35-982a8a99fd70
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 3
      observedGeneration: 1
      reconciled: "22455"
      remote:
        createdAt: "2026-12-30T15:12:12Z"
        id: 3
        name: rotated
        ownerUID: f3498152-cb50-4009-ae35-982a8a99fd70
        server: oncall/scoped
        teamID: 1
      retiring:
        createdAt: "2026-12-30T15:11:48Z"
        deleteAfter: "2026-12-30T16:12:12Z"
        id: 1
      rotated: "1"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/shop:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8b19f7ec4679492e
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:48Z"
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
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f631e711-cb4a-44c4-a564-1acc95aa4ddb"}': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:13Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: f631e711-cb4a-44c4-a564-1acc95aa4ddb}
      uid: c36a30f3-e63e-4f16-9300-0dee73d70af7
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: shop
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "22455"
      remote:
        createdAt: "2026-12-30T15:11:48Z"
        id: 2
        name: shop
        ownerUID: c36a30f3-e63e-4f16-9300-0dee73d70af7
        server: oncall/scoped
        teamID: 1
      webhookURLSecretRef:
        name: shop-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-30T15:12:30Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:47Z"}
      name: leaving
      namespace: search
      uid: 4e53e671-47cc-4182-9ccd-1771c26139ae
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      remote:
        createdAt: "2026-12-30T15:11:47Z"
        id: 1
        name: leaving
        ownerUID: 4e53e671-47cc-4182-9ccd-1771c26139ae
        server: oncall/mirrored
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:13Z"}
      name: watchdog
      namespace: payments
      uid: 0f46d658-a16c-4d42-bc4c-de8d980fc7cb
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
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22455"
      remote:
        createdAt: "2026-12-30T15:11:48Z"
        id: 1
        name: watchdog
        ownerUID: 0f46d658-a16c-4d42-bc4c-de8d980fc7cb
        server: oncall/scoped
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-30T15:12:30Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:47Z"}
      name: leaving
      namespace: search
      uid: fa423d17-dba1-4345-b473-7f6abb915bcc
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
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-30T15:11:47Z"
        id: 1
        name: leaving
        ownerUID: fa423d17-dba1-4345-b473-7f6abb915bcc
        server: oncall/mirrored
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: platform
      namespace: oncall
      uid: a1224461-c922-4aef-8c2a-918dce0be5f8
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
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22455"
      remote:
        id: 1
        ownerUID: a1224461-c922-4aef-8c2a-918dce0be5f8
        server: oncall/external
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: payments
      namespace: payments
      uid: 6f0a8ee2-e117-4c59-b433-0fa5230acd5a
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
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22455"
      remote:
        id: 1
        ownerUID: 6f0a8ee2-e117-4c59-b433-0fa5230acd5a
        server: oncall/scoped
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-30T15:12:30Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:47Z"}
      name: leaving
      namespace: search
      uid: 09ba8f20-e35d-4f1a-b228-302d4de5f449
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
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        id: 1
        ownerUID: 09ba8f20-e35d-4f1a-b228-302d4de5f449
        server: oncall/mirrored
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:postgresClusterRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: database
      namespace: oncall
      uid: 72ec5f5a-d6ac-4fe1-b055-c523bcf3767e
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
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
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
      reconciled: "22455"
      serviceName: database
      url: http://database.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: external
      namespace: oncall
      uid: f0b429b5-ad46-4a1a-bc20-6e0f1e0fd1f7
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
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the server answers, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: an external server has its own database, observedGeneration: 1, reason: NotVerified, status: "True", type: DatabaseReady}
      credentials:
        mode: OperatorOnly
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "22455"
      url: http://external.oncall.svc
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mirrorNamespaces': {}, 'f:mirrors': {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: mirrored
      namespace: oncall
      uid: 1b588c84-247f-42ae-92a1-5f5ffaff78dd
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
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
      credentials:
        mirrorNamespaces:
          - search
        mirrors: 1
        mode: Mirrored
        rotated: "1"
      database:
        passwordHMAC: 51ed500473a9d38e889cc05a9a8b722d
        passwordSecretRef:
          key: password
          name: db
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: mirrored-operator-credentials
      reconciled: "22455"
      serviceName: mirrored
      url: http://mirrored.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:bootstrap': {'f:firstUser': {'f:email': {}, 'f:username': {}}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: scoped
      namespace: oncall
      uid: a1fb93f5-a644-42e4-8bba-e2e4e83623a4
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
        - {lastTransitionTime: "2026-12-30T15:11:58Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-30T15:11:58Z", message: Gateway edge/public routes oncall.example.com to the server, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
      credentials:
        mode: Scoped
        rotated: "1"
      database:
        passwordHMAC: 1ea9e008ea1d6042ba2b7dc4d730bef9
        passwordSecretRef:
          key: password
          name: db
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: scoped-operator-credentials
      reconciled: "22455"
      serviceName: scoped
      url: https://oncall.example.com
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: platform
      namespace: oncall
      uid: 7c1cb7d1-f1e1-407d-9760-16feae24eea9
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:46Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22455"
      remote:
        id: 1
        name: platform
        ownerUID: 7c1cb7d1-f1e1-407d-9760-16feae24eea9
        server: oncall/external
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2026-12-30T15:11:42Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-30T15:12:30Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:11:48Z"}
      name: leaving
      namespace: payments
      uid: 5bf28806-27de-4491-ba03-369c0cf04c88
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team's own key is in Secret "leaving-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-2
        accountID: 4
        secretName: leaving-terdut-key
      observedGeneration: 1
      remote:
        createdAt: "2026-12-30T15:11:47Z"
        id: 2
        name: leaving
        ownerUID: 5bf28806-27de-4491-ba03-369c0cf04c88
        server: oncall/scoped
        teamID: 2
      teamID: 2
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: payments
      namespace: payments
      uid: 94d3d8e5-577f-40fd-a91e-8ebcf43924b0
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
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team's own key is in Secret "payments-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:48Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-1
        accountID: 5
        secretName: payments-terdut-key
      observedGeneration: 1
      reconciled: "22455"
      remote:
        createdAt: "2026-12-30T15:11:47Z"
        id: 1
        name: payments
        ownerUID: 94d3d8e5-577f-40fd-a91e-8ebcf43924b0
        server: oncall/scoped
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22455"
      creationTimestamp: "2026-12-30T15:11:42Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-30T15:11:42Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-30T15:11:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-30T15:12:12Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CannotPage"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-30T15:12:12Z"}
      name: search
      namespace: search
      uid: 12bb830b-9f13-4fd0-b367-aff79802300e
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: 'TerdutTeam "search" is on a server without ntfy, so its alerts page nobody: ask the owner of TerdutServer oncall/mirrored to set spec.notify.ntfyURL', observedGeneration: 1, reason: NobodyToPage, status: "True", type: CannotPage}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-30T15:11:47Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22455"
      remote:
        createdAt: "2026-12-30T15:11:46Z"
        id: 1
        name: search
        ownerUID: 12bb830b-9f13-4fd0-b367-aff79802300e
        server: oncall/mirrored
        teamID: 1
      teamID: 1
