# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2026-12-28T10:13:23Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-28T10:12:39.055185Z", id: 2, name: terdut-operator/oncall/database}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.932533Z", id: 1, key: 0385ad52bb93b23791ea1408fbe3f6bc0275dacdba6e694274d49a210fd09487, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-28T10:12:39.055192Z", id: 2, key: 27b28188dc1549f845d0b4ca5ab220b8af99b59afb9c906ce1c7b2d53ae7718b, last_used_at: null, name: terdut-operator/oncall/database, user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.932528Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-28T10:12:39.055185Z", email: "", id: 2, username: terdut-operator/oncall/database}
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
        "1": {created_at: "2026-12-28T10:12:38.756471Z", id: 1, key: eae8165284c0257427325b524a2447a623322f82b8f1a8f9cff3a9716527cfbe, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/eae8165284c0257427325b524a2447a623322f82b8f1a8f9cff3a9716527cfbe}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-28T10:12:35.09704Z", id: 1, key: b1be0da3918621c03d1f96e0ddea81cd42d49832b1b005918912e46b7b3970c5, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-28T10:12:38.321051Z", id: 2, key: cdecc846f0c1e3728ef4bc3d188574587bbea58754e148e2d6169bf3634f9510, last_used_at: null, name: terdut-operator/oncall/external, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.516127Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:35.097026Z", email: alice@example.com, id: 1, username: alice}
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
        "1": {created_at: "2026-12-28T10:12:39.867184Z", id: 1, key: 7af95608ce6c056df867c98cc23be42c6936d8557d982a92e5929b0886636238, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/7af95608ce6c056df867c98cc23be42c6936d8557d982a92e5929b0886636238}
    Keys:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.846359Z", id: 1, key: f96e922ee23fd992e66379c15340a2a70705aca02fa46e29e0a709a4996dfdd5, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-28T10:13:04.012386Z", id: 3, key: a23d39fcd91f0a719cd8e336b97c6beab376cf7c54f1d91db4c0ba804a61dbef, last_used_at: null, name: terdut-operator/oncall/mirrored, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:39.615411Z", id: 1, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:39.425244Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.846356Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-28T10:12:39.036485Z", id: 2, name: terdut-operator/oncall/scoped}
        "4": {created_at: "2026-12-28T10:12:39.542104Z", id: 4, name: terdut-team-2, team_id: 2}
        "5": {created_at: "2026-12-28T10:12:39.568806Z", id: 5, name: terdut-team-1, team_id: 1}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-28T10:12:39.80618Z", id: 1, key: 89887c4538154efd9334b90f368fdedf8007bc1f928722c7fd2ef5e3129b1847, kind: alertmanager, name: retired-1, team_id: 2, url: /api/webhooks/alertmanager/89887c4538154efd9334b90f368fdedf8007bc1f928722c7fd2ef5e3129b1847}
        "2": {created_at: "2026-12-28T10:12:40.258672Z", id: 2, key: e585f8d5b36f87d6844b2ce0d5510c1150d298f8c538989f067e23402cea25fd, kind: alertmanager, name: shop, team_id: 2, url: /api/webhooks/alertmanager/e585f8d5b36f87d6844b2ce0d5510c1150d298f8c538989f067e23402cea25fd}
        "3": {created_at: "2026-12-28T10:13:03.856206Z", id: 3, key: a98990321e720fd9f7237eddb27a8d3b2dc19c313bbc24403d6f61e5bce2930f, kind: alertmanager, name: rotated, team_id: 2, url: /api/webhooks/alertmanager/a98990321e720fd9f7237eddb27a8d3b2dc19c313bbc24403d6f61e5bce2930f}
    Keys:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.843995Z", id: 1, key: 8f3383a3bba86a399aa00363e3ffe43072eacfff6519bc68d7c476d20021b529, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-28T10:12:39.542112Z", id: 3, key: bf15ea6f010a6eeeac580e0116076630bd61a071e22f405274344d46aa81e322, last_used_at: null, name: terdut-team-2, user_id: 4}
        "4": {created_at: "2026-12-28T10:12:39.568813Z", id: 4, key: e4e27c0a1bc8574eb4eadce54bc8aadd9111a8221b354f7870d449f37eadaeb4, last_used_at: null, name: terdut-team-1, user_id: 5}
        "5": {created_at: "2026-12-28T10:13:04.009264Z", id: 5, key: d409d81b0eee43e4e561a6c68e9053d863a520c4ef9c8176e51a4dd0182fd1af, last_used_at: null, name: terdut-operator/oncall/scoped, user_id: 2}
    Policies:
      Last: 0
      Rows:
        "2": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-28T10:12:39.613018Z", id: 1, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 2, timeout: 15m0s}
    Teams:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-28T10:12:39.490917Z", id: 1, name: leaving}
        "2": {created_at: "2026-12-28T10:12:39.492446Z", id: 2, member_group: payments, name: payments, owner_group: payments-leads}
    Users:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-28T10:12:38.843989Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-28T10:12:39.036485Z", email: "", id: 2, username: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-28T10:12:39.262748Z", email: alice@example.com, id: 3, username: alice}
        "4": {created_at: "2026-12-28T10:12:39.542104Z", email: "", id: 4, username: terdut-team-2}
        "5": {created_at: "2026-12-28T10:12:39.568806Z", email: "", id: 5, username: terdut-team-1}
git:
  history: |+
    blob
    mark :1
    data 25
    What runs in production.

    reset refs/heads/main
    commit refs/heads/main
    mark :2
    author administrator <administrator@example.com> 1798452751 +0000
    committer administrator <administrator@example.com> 1798452751 +0000
    data 17
    Update README.md
    M 100644 :1 README.md

    blob
    mark :3
    data 684
    {
      "app": "invoice-bot",
      "uid": "5d42a216-1985-426e-a77d-35c604e87b74",
      "request": "1",
      "requestedBy": "",
      "requestedAt": "2026-12-28T10:12:39Z",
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

    commit refs/heads/promote/invoice-bot/616af13dfc5f
    mark :4
    author operator <operator@example.com> 1798452760 +0000
    committer operator <operator@example.com> 1798452760 +0000
    data 88
    Promote invoice-bot to production

    App invoice-bot/5d42a216-1985-426e-a77d-35c604e87b74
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
        ref: promote/invoice-bot/616af13dfc5f
cluster:
  /registry/acid.zalan.do/postgresqls/oncall/postgres:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      generation: 1
      managedFields:
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databases': {'f:terdut': {}}, 'f:numberOfInstances': {}, 'f:postgresql': {'f:version': {}}, 'f:teamId': {}, 'f:users': {'f:terdut': {}}, 'f:volume': {'f:size': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:PostgresClusterStatus': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:35Z"}
      name: postgres
      namespace: oncall
      uid: e1d646e7-4fd4-461b-a819-6897149dfcc3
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
      creationTimestamp: "2026-12-28T10:12:55Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: argoproj.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:description': {}, 'f:destinations': {}, 'f:namespaceResourceWhitelist': {}, 'f:sourceRepos': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:55Z"}
      name: tend-app-invoice-bot
      namespace: platform
      uid: 6fdbcfbd-2488-4c85-939a-16c1f42e982f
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:payments-shop-db-20261228t101238-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:43Z"}
      name: backups
      namespace: payments
      uid: 3d05c0a2-e7f1-40fc-9cdb-deb9c477f2c9
    spec:
      configuration:
        destinationPath: s3://payments/
    status:
      serverRecoveryWindow:
        payments-shop-db-20261228t101238-17:
          firstRecoverabilityPoint: "2026-12-28T10:12:43Z"
          lastSuccessfulBackupTime: "2026-12-28T10:12:43Z"
  /registry/barmancloud.cnpg.io/objectstores/search/backups:
    apiVersion: barmancloud.cnpg.io/v1
    kind: ObjectStore
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:search-wiki-db-20261228t101238-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}, 'f:search-wiki-db-20261228t101256-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:58Z"}
      name: backups
      namespace: search
      uid: 9e8d66dd-61ac-49f1-be98-c6c7af0b979f
    spec:
      configuration:
        destinationPath: s3://search/
    status:
      serverRecoveryWindow:
        search-wiki-db-20261228t101238-17:
          firstRecoverabilityPoint: "2026-12-28T10:12:43Z"
          lastSuccessfulBackupTime: "2026-12-28T10:12:43Z"
        search-wiki-db-20261228t101256-17:
          firstRecoverabilityPoint: "2026-12-28T10:12:58Z"
          lastSuccessfulBackupTime: "2026-12-28T10:12:58Z"
  /registry/configmaps/payments/held:
    apiVersion: v1
    data:
      APP_NAME: held
      APP_TEAM: payments
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.4.0
        terdut.ryuvia.com/applied: c943aa46e23409f5
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 247c8372-790c-49ab-8e5b-ead2059e9b39
  /registry/configmaps/payments/shop:
    apiVersion: v1
    data:
      APP_NAME: shop
      APP_TEAM: payments
      APP_TIER: critical
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.4.0
        terdut.ryuvia.com/applied: 818e69e4e64a16ce
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 4e228bec-44d9-4420-98e6-1263d64a3c92
  /registry/configmaps/payments/shop-files-36b5e25d97b6909a:
    apiVersion: v1
    data:
      a4c06db10f5a1656: 'currency: EUR'
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9aa338dcf789e4f2
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a4c06db10f5a1656': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-files-36b5e25d97b6909a
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 1cbda40d-3b0b-495e-97b6-f61f61f8bb0d
  /registry/configmaps/search/blog:
    apiVersion: v1
    data:
      APP_NAME: blog
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e1b069a20651d6fa
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 508e6ed5-0e8e-4f24-a7c1-294d22a47b83
  /registry/configmaps/search/blog-files-48c5c95ac8fabb93:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-3
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9512e19404ee4c99
      creationTimestamp: "2026-12-28T10:13:03Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:03Z"}
      name: blog-files-48c5c95ac8fabb93
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: abb185db-e22f-4977-a970-7de32bb68266
  /registry/configmaps/search/blog-files-8294325e9040bcd2:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-2
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c8af2d71cd39d1a1
      creationTimestamp: "2026-12-28T10:13:02Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:02Z"}
      name: blog-files-8294325e9040bcd2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 53dbb231-2b70-4afa-a499-ca0c5ad5d423
  /registry/configmaps/search/blog-files-f52c81dfce5d4726:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-1
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 347b21a5e542ab12
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog-files-f52c81dfce5d4726
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 687fa144-0c90-4012-a20f-11406344c728
  /registry/configmaps/search/photos:
    apiVersion: v1
    data:
      APP_NAME: photos
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 51b7d55f711bcd6c
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: a9e27845-8046-45bf-b0ee-60646448edbb
  /registry/configmaps/search/wiki:
    apiVersion: v1
    data:
      APP_NAME: wiki
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.4.0
        terdut.ryuvia.com/applied: fda76a80506ba521
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 9bf54ba9-9d7d-42c0-9b89-1559f853a4d7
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
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:DATA_SCOPE': {}, 'f:DATA_URL': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: tend-sandbox-data
      namespace: tend-app-invoice-bot
      uid: d9c5cb23-ed5a-4bdb-9ca5-19bfa237d9b5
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
        platform.steward.sh/facts: '{"image":"registry.example.com/held:1","migration":{"id":"210b391bcf80d372","result":"Succeeded"},"served":"2026-12-28T10:12:47Z","turn":1,"database":"cb3fa8e6-9b50-4b29-b257-7a1211484795","alone":["held-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 8f99585bbb60ba0a
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:47Z"}
      name: held.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: c12e1f14-55cd-45e8-b180-66cc8d53a521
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
        platform.steward.sh/facts: '{"image":"registry.example.com/held:2","migration":{"id":"54b241037efa2b68","result":"Failed","job":"77b04aac-7665-47ba-bff8-1db8a0cd3fb1"},"alone":["held-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: d370e915f59171e3
      creationTimestamp: "2026-12-28T10:13:13Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:13Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:13:15Z"}
      name: held.2
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 881a8117-884b-4d15-8ad7-917dbd79c5ed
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
        platform.steward.sh/facts: '{"image":"registry.example.com/shop:1","files":"shop-files-36b5e25d97b6909a","served":"2026-12-28T10:12:41Z","turn":1,"database":"b88c13b7-54f5-4de7-bff5-b86e5d021985"}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a1c7b4ffab9ac851
        terdut.ryuvia.com/applied: 2c5c59505f094589
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:41Z"}
      name: shop.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: d65d8d01-d7fd-4861-9345-c1c2b49577a8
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:1","files":"blog-files-f52c81dfce5d4726","served":"2026-12-28T10:12:39Z","turn":1,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 073e2d99a6d6ec1b
        terdut.ryuvia.com/applied: 0f9fb904bafefd45
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
      name: blog.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 1175be11-31cf-4476-aa56-bc2ce1a534eb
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:2","files":"blog-files-8294325e9040bcd2","served":"2026-12-28T10:13:03Z","turn":4,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: f01e7bb8013b60f7
      creationTimestamp: "2026-12-28T10:13:02Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:02Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:13:16Z"}
      name: blog.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 2e02dc2e-b1cf-4100-af24-f7ef757a66b2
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:3","files":"blog-files-48c5c95ac8fabb93","served":"2026-12-28T10:13:03Z","turn":3,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "3"
        platform.steward.sh/revision-id: 72425e35d7c92f52
        terdut.ryuvia.com/applied: 0ad5a8ace34a4e73
      creationTimestamp: "2026-12-28T10:13:03Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:03Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:13:03Z"}
      name: blog.3
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 2ce1c6d6-400d-4823-a6c4-215d3368377c
    revision: 3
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
        platform.steward.sh/facts: '{"image":"registry.example.com/photos:1","served":"2026-12-28T10:12:39Z","turn":1,"alone":["photos"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: fce2a61b823042df
        terdut.ryuvia.com/applied: e91b4cb07e3a8465
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:13:18Z"}
      name: photos.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: 24bb5afc-f181-4c0a-9929-f517604ffbd3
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
        platform.steward.sh/facts: '{"image":"registry.example.com/wiki:1","migration":{"id":"780f167198e18741","result":"Succeeded"},"served":"2026-12-28T10:12:47Z","turn":1,"database":"849ddb4f-7d35-46ba-85bc-18e404ceb41c","volume":"e970c2a5-78dd-4eef-8ef8-dbc46ac983df","alone":["wiki"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: cdf17e1154d830d7
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:57Z"}
      name: wiki.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 86938cfd-8a44-44b2-8fc7-3771b77be844
    revision: 1
  /registry/cronjobs/payments/held-report:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 4b587689485bf6fa
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: held-report
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 73afb458-73a7-44c9-b1e7-75cf6ae7398c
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
                  image: registry.example.com/terdut-operator:v0.4.0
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
        terdut.ryuvia.com/applied: 5cd64988f832d99b
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-digest"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:16Z"}
      name: blog-digest
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: ded15dd4-0d83-477b-8ed7-4273ab994272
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
  /registry/cronjobs/search/wiki-tidy:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 7762587232f69ef7
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-tidy"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: wiki-tidy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: dd6ce828-7e5a-4f47-af13-350c9b85844f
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
                  image: registry.example.com/terdut-operator:v0.4.0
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
        platform.steward.sh/made-for: search-wiki-data-20261228t101239-36b3e5
        terdut.ryuvia.com/applied: c27a71c1c3da5618
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"CLAIM_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"KEEP"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:successfulJobsHistoryLimit': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:49Z"}
      name: wiki.backup
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 01f56aea-3932-4326-834d-58f33b72ec01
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
                platform.steward.sh/made-for: search-wiki-data-20261228t101239-36b3e5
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
                    - {name: KEEP, value: "14"}
                    - {name: PATIENCE, value: "30"}
                    - {name: REPORT, value: /dev/termination-log}
                    - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/search-wiki-data-20261228t101239-36b3e5'}
                    - {name: TMPDIR, value: /tmp}
                  image: docker.io/restic/restic:0.18.1
                  imagePullPolicy: IfNotPresent
                  name: restic
                  resources:
                    requests:
                      cpu: 100m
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
        platform.steward.sh/made-for: 1c35b9bcbfa0089333ed5b2f193fdd34
        terdut.ryuvia.com/applied: 3858df414fcc169a
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: databases.spotahome.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:auth': {'f:secretPath': {}}, 'f:engine': {}, 'f:labelWhitelist': {}, 'f:redis': {'f:command': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:terminationGracePeriod': {}}, 'f:sentinel': {'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 9687ae09-79e7-4d4d-a332-69763182b74f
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
        terdut.ryuvia.com/applied: c0ff936688a96827
      creationTimestamp: "2026-12-28T10:12:38Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"34a274fd-9207-4549-be4a-2d69c71d4063"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:38Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 34a274fd-9207-4549-be4a-2d69c71d4063}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: 38f8071a-6afe-44f9-bcf6-c340c63a2c4e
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
        terdut.ryuvia.com/applied: ffe580fbc74fca9c
      creationTimestamp: "2026-12-28T10:12:38Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"091fc30a-ef67-4896-b221-7b4add503e27"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:38Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 091fc30a-ef67-4896-b221-7b4add503e27}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: edb82069-2f48-4eb7-846a-78f89fcdb077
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
        terdut.ryuvia.com/applied: f4935ec6d1accc01
      creationTimestamp: "2026-12-28T10:12:38Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"515b62d1-89f0-4695-8396-e5c5bdab02c6"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:38Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 515b62d1-89f0-4695-8396-e5c5bdab02c6}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: 59452689-4452-4775-b94c-3408800819ed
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
        platform.steward.sh/migration: 210b391bcf80d372
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 00a3500044211820
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:13Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:13Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: f15f7897-f2f3-47c4-8c23-db54cb65e5d1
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
        terdut.ryuvia.com/applied: c75d46927e86ddab
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:14Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:14Z"}
      name: held-mail
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 476901b1-920e-416d-9aba-25b8868f88ce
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
        terdut.ryuvia.com/applied: b4477f9647953e84
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"shop"}': {.: {}, 'f:env': {'k:{"name":"AMQP_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_USER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_SENTINEL_HOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_MASTER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_PORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/shop/config.yaml"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 29d51d59-0663-4cc7-9501-8ff3bb636849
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
            platform.steward.sh/secrets-hash: 1bb17f90d1416130e0d4cf8295edc41c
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
        terdut.ryuvia.com/applied: ce5af278559dd9b0
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:16Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:17Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: fbcb0466-94d8-4018-97b2-7232a1c1b7ec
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
        terdut.ryuvia.com/applied: 8227e19357a49577
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-feeds"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:17Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:17Z"}
      name: blog-feeds
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 70c64339-5857-450f-9ec3-f21248c5d300
    spec:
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
  /registry/deployments/search/photos:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: fce2a61b823042df
        terdut.ryuvia.com/applied: ebea1611f2dcff82
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:spec': {'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"photos"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/photos"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:13:18Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:18Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: 2ae606dc-d0c0-4de7-99b5-74dd913dc22f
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
        platform.steward.sh/migration: 780f167198e18741
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: c49c2e477b9a3eab
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:57Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:57Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 656ab629-b50a-43ef-baf3-bd8f7458aca2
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
            platform.steward.sh/secrets-hash: f10debc116d710dcccbbb336f2769c0e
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
        terdut.ryuvia.com/applied: 1423cd3527847e7d
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"cache"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":6379,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:40Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: fe41f927-a377-4231-91a1-db8de9754026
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
            platform.steward.sh/secrets-hash: 223c37c2bb86a92b50c12e04cfe2af4c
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
        terdut.ryuvia.com/applied: 2044013de4f6b5eb
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-index"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:47Z"}
      name: wiki-index
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 2d804e93-6bcf-46d8-9d1e-1da6a13a257f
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
            platform.steward.sh/defaults: "3"
            platform.steward.sh/secrets-hash: ba0af644bd0c3838f303f81fc095c902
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
        terdut.ryuvia.com/applied: 540fb6993ca6eb59
      creationTimestamp: "2026-12-28T10:12:39Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"515b62d1-89f0-4695-8396-e5c5bdab02c6"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:47Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 515b62d1-89f0-4695-8396-e5c5bdab02c6}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: e8a725d5-6cb9-4035-bf9e-9f457d35a47c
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
        terdut.ryuvia.com/applied: 89566d854836fdde
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:48Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 5f9960f1-3617-462e-a72a-96e58b0fb746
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
        terdut.ryuvia.com/applied: 61460ae688df0d88
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: autoscaling/v2, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:maxReplicas': {}, 'f:metrics': {}, 'f:minReplicas': {}, 'f:scaleTargetRef': {'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: e259450f-fd88-4ce5-bd6d-07d5719e4e6c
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
        terdut.ryuvia.com/applied: a68691014ad88ca3
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cert-manager.io/cluster-issuer': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:ingressClassName': {}, 'f:rules': {}, 'f:tls': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:loadBalancer': {'f:ingress': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:48Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 4360a00b-5383-41ca-abdd-227f49a3348d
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
        platform.steward.sh/migration: 54b241037efa2b68
        platform.steward.sh/request: 5e6da076a1e2cfe0
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: 1a86779be9f43788
      creationTimestamp: "2026-12-28T10:13:14Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}, 'k:{"uid":"cb3fa8e6-9b50-4b29-b257-7a1211484795"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:14Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}, 'f:failed': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:15Z"}
      name: held-migration
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: held-db, uid: cb3fa8e6-9b50-4b29-b257-7a1211484795}
      uid: 77b04aac-7665-47ba-bff8-1db8a0cd3fb1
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
          batch.kubernetes.io/controller-uid: 77b04aac-7665-47ba-bff8-1db8a0cd3fb1
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            batch.kubernetes.io/controller-uid: 77b04aac-7665-47ba-bff8-1db8a0cd3fb1
            batch.kubernetes.io/job-name: held-migration
            controller-uid: 77b04aac-7665-47ba-bff8-1db8a0cd3fb1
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
              image: registry.example.com/terdut-operator:v0.4.0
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
      startTime: "2026-12-28T10:13:14Z"
  /registry/jobs/payments/shop.drill-start:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/drill-run: 2026-12-28T10:13:20Z 4b1599cf2da95822
        terdut.ryuvia.com/applied: 2f04c838a217b94e
      creationTimestamp: "2026-12-28T10:13:20Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:limits': {'f:cpu': {}, 'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:20Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:22Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: a57794d8-12b0-41cb-9234-6da462676386
    spec:
      backoffLimit: 2
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podReplacementPolicy: TerminatingOrFailed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: a57794d8-12b0-41cb-9234-6da462676386
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            batch.kubernetes.io/controller-uid: a57794d8-12b0-41cb-9234-6da462676386
            batch.kubernetes.io/job-name: shop.drill-start
            controller-uid: a57794d8-12b0-41cb-9234-6da462676386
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
      completionTime: "2026-12-28T10:13:21Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-28T10:13:21Z"
      succeeded: 1
  /registry/jobs/search/photos.restore:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/claim-size: 5368709120 5368709120
        platform.steward.sh/made-for: 4142688d-bc1b-4bb1-b6bb-e2a790ea7583
        platform.steward.sh/request: 5e6da076a1e2cfe0
        platform.steward.sh/restore: search-photos-data-20261228t101238-8ae61d
        platform.steward.sh/template-hash: 0f29c7869271a99d
        terdut.ryuvia.com/applied: 16457b572a691e45
      creationTimestamp: "2026-12-28T10:13:19Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/claim-size': {}, 'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:19Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:20Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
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
          batch.kubernetes.io/controller-uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
      suspend: false
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
            platform.steward.sh/defaults: "3"
            platform.steward.sh/made-for: search-photos-data-20261228t101238-8ae61d
          labels:
            app.kubernetes.io/instance: photos
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: photos
            batch.kubernetes.io/controller-uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
            batch.kubernetes.io/job-name: photos.restore
            controller-uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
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
                  run restic --no-lock restore "$snapshot:/data" --target data --sparse --delete \
                  	--exclude /lost+found --exclude /.restore --include-xattr 'user.*' 2>"$TMPDIR/errors"
                  result=$?
                  cat "$TMPDIR/errors" >&2
                  if [ $result != 0 ]; then
                  	grep -q -e 'no space left on device' -e 'quota exceeded' "$TMPDIR/errors" && exit 24
                  	exit $result
                  fi
                  sync && mv data/.restore/begun data/.restore/done && sync
              env:
                - {name: RESTIC_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: restic}}}
                - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
                - {name: PATIENCE, value: "30"}
                - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/search-photos-data-20261228t101238-8ae61d'}
                - {name: SOURCE, value: search-photos-data-20261228t101238-8ae61d}
                - {name: TMPDIR, value: /tmp}
                - {name: UNTIL}
              image: docker.io/restic/restic:0.18.1
              imagePullPolicy: IfNotPresent
              name: restic
              resources:
                requests:
                  cpu: 100m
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
      startTime: "2026-12-28T10:13:20Z"
  /registry/jobs/search/wiki-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 780f167198e18741
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 654ddf8e23a950e5
      creationTimestamp: "2026-12-28T10:12:57Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}, 'k:{"uid":"849ddb4f-7d35-46ba-85bc-18e404ceb41c"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:57Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:57Z"}
      name: wiki-migration
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: 849ddb4f-7d35-46ba-85bc-18e404ceb41c}
      uid: 72b3bde3-03c7-487a-ba02-589e91768bb6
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
          batch.kubernetes.io/controller-uid: 72b3bde3-03c7-487a-ba02-589e91768bb6
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            batch.kubernetes.io/controller-uid: 72b3bde3-03c7-487a-ba02-589e91768bb6
            batch.kubernetes.io/job-name: wiki-migration
            controller-uid: 72b3bde3-03c7-487a-ba02-589e91768bb6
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
              image: registry.example.com/terdut-operator:v0.4.0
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
      completionTime: "2026-12-28T10:12:57Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-28T10:12:57Z"
      succeeded: 1
  /registry/limitranges/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: LimitRange
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a32dec2d99744122
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:limits': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 767a3362-f543-454c-ab80-28663f630ec1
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
        terdut.ryuvia.com/applied: b35f7f26a2056d18
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: monitoring.coreos.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:receivers': {}, 'f:route': {'f:groupBy': {}, 'f:matchers': {}, 'f:receiver': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 38740902-5845-4b64-8e1c-7c86a3f5f117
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
  /registry/monitoring.coreos.com/podmonitors/payments/held-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b26d2cfd9dcc90bc
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: held-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: cb88566e-a441-49cb-ace6-e43ea294e741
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
        terdut.ryuvia.com/applied: b51e7fb7d045c977
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 055b688f-8dd9-436d-b4d9-20774828b2e7
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: shop-db
  /registry/monitoring.coreos.com/podmonitors/search/repaired-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b1d40f64d38ac7a3
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"82c7c770-1b6d-422b-9618-aa54d8627e29"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: repaired-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 82c7c770-1b6d-422b-9618-aa54d8627e29}
      uid: 58c9edd6-eaa3-45c0-9612-6fa470bd3165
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
        terdut.ryuvia.com/applied: 88ca4dbd30626f97
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 538b09e9-b487-4e0b-aadb-6878d3800e86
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
        terdut.ryuvia.com/applied: b8a8023bb114fa4b
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:15Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: f9e4cac3-807e-4c00-a31e-f989f180711d
    spec:
      groups:
        - interval: 1m
          name: held
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="held",code!=""}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="payments",job="held",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="payments",job="held",status!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="held",status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="held",status!=""}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="held",code=~"5.."}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="payments",job="held",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="held"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="payments",job="held",status=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="held",status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="held",status=~"5.."}[5m])) / 5', labels: {application: held, namespace: payments}, record: 'application:http_failures:increase1m'}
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
        terdut.ryuvia.com/applied: a5fc6dcf8caf3ae4
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:20Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: f735140d-cc06-4825-bc5f-39edae8f8d0a
    spec:
      groups:
        - interval: 1m
          name: shop
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="shop",code!=""}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="payments",job="shop",status!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="shop",status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",status!=""}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="shop",code=~"5.."}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="payments",job="shop"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="payments",job="shop",status=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="payments",job="shop",status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",status=~"5.."}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_failures:increase1m'}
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
            - {alert: RestoreDrillOverdue, annotations: {description: 'See the condition RestoreVerified in kubectl -n payments describe application.platform.steward.sh shop. If that shows no cause, the operator may not run, or the Application is paused.', summary: 'a restore drill of database shop-db is due, and has no result'}, expr: vector(time()) > 1798460000, for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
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
        terdut.ryuvia.com/applied: dda874338cb77f2d
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:16Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: ced36432-2e35-4d0b-a194-5812b0cdc1b0
    spec:
      groups:
        - interval: 1m
          name: blog
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="blog",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="blog",code!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="blog",code!=""}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="blog",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="blog",status!=""}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="blog",status!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="blog",status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="blog",status!=""}[5m])) / 5', labels: {application: blog, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="blog",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="blog",code=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="blog",code=~"5.."}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="blog",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="blog"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="blog",status=~"5.."}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="blog",status=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="blog",status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="blog",status=~"5.."}[5m])) / 5', labels: {application: blog, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog.', summary: blog answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) >= 10)', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog.', summary: blog has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[3d]) >= 10)', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search blog) and at the errors in kubectl terdut logs -n search blog., summary: blog failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="blog"}[1d]) >= 10', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of blog answers Prometheus any more}, expr: 'max(up{namespace="search",job="blog"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d])', for: 15m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/blog, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to blog fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="blog"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="blog"}[1d])', for: 1h, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: 'blog is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="blog"}) > 0', for: 5m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: blog serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="blog"})', for: 15m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search blog --process workload --previous., summary: a pod of blog ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="blog",pod=~"blog-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: 'blog-feeds is down: none of its pods is ready'}, expr: 'max(quantile_over_time(0.5, kube_deployment_status_replicas_ready{namespace="search",deployment="blog-feeds"}[2m])) < 1 and max(kube_deployment_spec_replicas{namespace="search",deployment="blog-feeds"}) > 0', for: 5m, labels: {application: blog, namespace: search, severity: warning, team: search, worker: feeds}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh blog says why., summary: blog-feeds serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="blog-feeds"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="blog-feeds"})', for: 15m, labels: {application: blog, namespace: search, severity: warning, team: search, worker: feeds}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search blog --process feeds --previous., summary: a pod of blog-feeds ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="blog-feeds"}[30m])) >= 3', labels: {application: blog, namespace: search, severity: warning, team: search, worker: feeds}}
            - {alert: JobFailed, annotations: {description: See kubectl terdut logs -n search blog --process digest., summary: the last run of job digest of blog has failed}, expr: 'max(kube_job_status_start_time{namespace="search",job_name=~"blog-digest-[0-9]+"} and on (job_name) kube_job_failed{namespace="search",job_name=~"blog-digest-[0-9]+",condition="true"} == 1) >= (max(kube_cronjob_status_last_successful_time{namespace="search",cronjob="blog-digest"}) or vector(0))', labels: {application: blog, cronjob: digest, namespace: search, severity: warning, team: search}}
            - {alert: RolledBack, annotations: {description: 'kubectl -n search describe application.platform.steward.sh blog says why, and how to go on.', summary: blog runs an earlier revision in place of that of its spec}, expr: vector(1), labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of blog, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(blog|blog-feeds)-[a-z0-9]+-[a-z0-9]{5}|blog-digest-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: blog, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(blog|blog-feeds)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: blog, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/photos:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 11d64da9441981e0
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:19Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: c0a43668-ab93-41fe-a60d-41ac1386e5eb
    spec:
      groups:
        - interval: 1m
          name: photos
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="photos",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="photos",code!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="photos",code!=""}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="photos",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="photos",status!=""}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="photos",status!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="photos",status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="photos",status!=""}[5m])) / 5', labels: {application: photos, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="photos",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="photos",code=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="photos",code=~"5.."}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="photos",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="photos"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="photos",status=~"5.."}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="photos",status=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="photos",status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="photos",status=~"5.."}[5m])) / 5', labels: {application: photos, namespace: search}, record: 'application:http_failures:increase1m'}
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
        terdut.ryuvia.com/applied: fd1be967a175ed1d
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"82c7c770-1b6d-422b-9618-aa54d8627e29"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: repaired
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 82c7c770-1b6d-422b-9618-aa54d8627e29}
      uid: ec23d46b-e463-44a4-99ff-e29bb9680ce5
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
        terdut.ryuvia.com/applied: fbd4af54e71d9e66
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:56Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 8bdc478e-6208-48c5-a137-644c1cbdfc24
    spec:
      groups:
        - interval: 1m
          name: wiki
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="wiki",code!=""}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="wiki",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="wiki",status!=""}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="wiki",status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="wiki",status!=""}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_requests_total{namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="wiki",code=~"5.."}[5m])) / 5 or sum(increase(http_server_request_duration_count{namespace="search",job="wiki",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="wiki"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase(http_server_requests_seconds_count{namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase(django_http_responses_total_by_status_total{namespace="search",job="wiki",status=~"5.."}[5m])) / 5 or sum(increase(http_request_duration_seconds_count{namespace="search",job="wiki",status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="search",job="wiki",status=~"5.."}[5m])) / 5', labels: {application: wiki, namespace: search}, record: 'application:http_failures:increase1m'}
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
            - {alert: VolumeBackupTooOld, annotations: {description: The condition VolumeBackupReady in kubectl -n search describe application.platform.steward.sh wiki says why., summary: the volume of wiki has no backup of the last 26 hours}, expr: vector(time() - 1798452769) > 26 * 3600, for: 1h, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of wiki, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"rfr-wiki-cache-[0-9]|(wiki|wiki-index|wiki-cache)-[a-z0-9]+-[a-z0-9]{5}|wiki-db-[0-9]+|wiki-tidy-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(wiki|wiki-index|wiki-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/servicemonitors/payments/held:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ca5edb0f0f25010c
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: aaba7197-a499-4015-bf24-758f457fac3d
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
        terdut.ryuvia.com/applied: 6ae25fa7e549479d
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 5eddae9e-6b7b-45a4-a165-3f761dbe4c7c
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
        terdut.ryuvia.com/applied: 1f614fa5e4179020
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: a79559eb-8359-4f22-8502-2977506f720e
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: blog
  /registry/monitoring.coreos.com/servicemonitors/search/photos:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4cc96fd172cb740e
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: 51821705-c52f-4a64-9c17-a2ab1970f178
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
        terdut.ryuvia.com/applied: 64c951c9779a951e
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 6c609746-65c1-4f8e-821e-2116e57b4d50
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: e12748ab-cfab-4e38-8e63-055c963ab39c
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/platform:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      labels:
        kubernetes.io/metadata.name: platform
      name: platform
      uid: dbfa564f-1850-4549-8880-a104e51eee1e
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: d03e0367-1cbc-4c00-aab1-a7250869164f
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
        tendtech.io/app-ref: invoice-bot/5d42a216-1985-426e-a77d-35c604e87b74
        tendtech.io/owner: alice
        terdut.ryuvia.com/applied: 703c4d126a797906
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        kubernetes.io/metadata.name: tend-app-invoice-bot
        pod-security.kubernetes.io/enforce: restricted
        tendtech.io/app: invoice-bot
        tendtech.io/env: sandbox
        tendtech.io/generated-by: tend-operator
        tendtech.io/owner: alice
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/app-ref': {}, 'f:tendtech.io/owner': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:pod-security.kubernetes.io/enforce': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/env': {}, 'f:tendtech.io/generated-by': {}, 'f:tendtech.io/owner': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: tend-app-invoice-bot
      uid: 2b9b48d2-d0a5-40d0-8754-058c9ea7d97b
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
        terdut.ryuvia.com/applied: 83131fdf004c80d1
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: held.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: ae47f0fe-2937-49bd-98de-86e4990e7cd2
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
        terdut.ryuvia.com/applied: 024274907867e9f5
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: held.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 73b2badd-8603-4b71-8a31-1220b44b7447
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
        terdut.ryuvia.com/applied: c691599aa80afb75
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: held.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 21ea65da-bd53-49ad-9cde-03b02e2628ca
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
        terdut.ryuvia.com/applied: af1c467c9169a24e
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 508a8632-22d9-433c-ab90-b030662174c8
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
        terdut.ryuvia.com/applied: 23b995146a6d28cd
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: f80d97a3-bf75-4249-949a-f9489cc3895f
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
        terdut.ryuvia.com/applied: b877cd52d97e1ae4
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop.drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: c382bdd1-2730-4322-9a17-fb6b689d7487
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
        terdut.ryuvia.com/applied: 4e7779f23a18954a
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: aa2cef3b-e7ed-44ed-b797-90a8b2730aeb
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
        terdut.ryuvia.com/applied: 51932f4ffb3873e2
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop.queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 5d0642e4-7db0-4e65-bfeb-80c98ff4a16b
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
        terdut.ryuvia.com/applied: 39ce76f57419101b
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 95a0e5d2-09dc-4d57-a274-6681cb320fc2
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
        terdut.ryuvia.com/applied: 3b2924f7f8e62938
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 06819ff7-7d6c-4af0-bbf4-d3879b11d770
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
      creationTimestamp: "2026-12-28T10:12:38Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: default-deny
      namespace: tend-app-invoice-bot
      uid: d46a6c97-7037-4b04-afb9-3238e531d55b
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
        platform.steward.sh/restore: search-photos-data-20261228t101238-8ae61d
        platform.steward.sh/restore-state: pending
        terdut.ryuvia.com/applied: 4377db9608baf735
        terdut.ryuvia.com/owner: Application/photos
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/restore":"search-photos-data-20261228t101238-8ae61d","platform.steward.sh/restore-state":"pending"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-28T10:13:19Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/restore-state': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:19Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:19Z"}
      name: photos-data
      namespace: search
      uid: 4142688d-bc1b-4bb1-b6bb-e2a790ea7583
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
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:46Z"}
      name: wiki-cache
      namespace: search
      uid: 14d2e226-8014-4d07-a86f-8c696e1d062e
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
        terdut.ryuvia.com/applied: 1f4ad50b549ba1c1
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/key-sources":"SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:46Z"}
      name: wiki-data
      namespace: search
      uid: e970c2a5-78dd-4eef-8ef8-dbc46ac983df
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
        platform.steward.sh/reconcile: "24850"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:network': {}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:08Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-28T10:13:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:15Z"}
      name: held
      namespace: payments
      uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e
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
        - {lastTransitionTime: "2026-12-28T10:13:14Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: Cluster held-db is ready, observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-28T10:12:47Z", message: 'scheduled: held-report', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-28T10:13:14Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: MigrationReady}
        - {lastTransitionTime: "2026-12-28T10:12:47Z", message: PrometheusRule held and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 2, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-28T10:13:15Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-28T10:13:14Z", message: 'held-mail: 1 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-28T10:13:14Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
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
          uid: cb3fa8e6-9b50-4b29-b257-7a1211484795
      reconciled: "24850"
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
        platform.steward.sh/reconcile: "24850"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:highAvailability': {}}, 'f:database': {'f:backup': {'f:drill': {'f:query': {}}}, 'f:version': {}}, 'f:network': {'f:allowFrom': {}}, 'f:observability': {'f:metrics': {'f:enabled': {}}}, 'f:onCall': {'f:teamRef': {'f:name': {}}}, 'f:owner': {}, 'f:queue': {}, 'f:route': {'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:scaling': {'f:maxReplicas': {}, 'f:minReplicas': {}}, 'f:team': {}, 'f:tier': {}, 'f:workload': {'f:files': {'f:/etc/shop/config.yaml': {}}, 'f:healthCheck': {'f:path': {}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/drill': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:20Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"QueueReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RestoreVerified"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:version': {}}, 'f:drill': {.: {}, 'f:due': {}, 'f:last': {.: {}, 'f:archive': {}, 'f:durationSeconds': {}, 'f:message': {}, 'f:result': {}, 'f:startTime': {}, 'f:subject': {}}, 'f:lastSuccess': {}, 'f:running': {.: {}, 'f:startTime': {}, 'f:subject': {}, 'f:wal': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:22Z"}
      name: shop
      namespace: payments
      uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e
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
        - {lastTransitionTime: "2026-12-28T10:12:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:44Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 1, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-28T10:12:45Z", message: '6 of 6 servers and Sentinels are ready, with 1 master', observedGeneration: 1, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: 'Cluster shop-db is ready; instances of the database may share a node, and writes wait if such a node is lost: set spec.database.antiAffinity to Required if the cluster has three nodes, or to Preferred to accept that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: PrometheusRule shop and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-28T10:12:40Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 1, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: TerdutTeam "payments" accepts alerts; Alertmanager must select AlertmanagerConfig shop, observedGeneration: 1, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-28T10:12:44Z", message: RabbitmqCluster shop-queue is ready; it replicates only what clients declare as quorum queues or streams, observedGeneration: 1, reason: Ready, status: "True", type: QueueReady}
        - {lastTransitionTime: "2026-12-28T10:13:02Z", message: 'the drill of 2026-12-28T10:12:44Z has passed in 18s: payments-shop-db-20261228t101238-17 was restored up to WAL file 000000010000000000000005, and the query returned true. Now a drill restores payments-shop-db-20261228t101238-17', observedGeneration: 1, reason: Ready, status: "True", type: RestoreVerified}
        - {lastTransitionTime: "2026-12-28T10:12:48Z", message: Gateway edge/public routes shop.example.com, observedGeneration: 1, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: 3 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: payments-shop-db-20261228t101238-17
        firstRecoverabilityPoint: "2026-12-28T10:12:43Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-28T10:12:43Z"
        version: 17
      drill:
        due: "2026-12-28T10:13:20Z"
        last:
          archive: payments-shop-db-20261228t101238-17
          durationSeconds: 18
          message: 'the drill of 2026-12-28T10:12:44Z has passed in 18s: payments-shop-db-20261228t101238-17 was restored up to WAL file 000000010000000000000005, and the query returned true'
          result: Passed
          startTime: "2026-12-28T10:12:44Z"
          subject: dc438b3539a7b545
        lastSuccess: "2026-12-28T10:12:44Z"
        running:
          startTime: "2026-12-28T10:13:20Z"
          subject: 4b1599cf2da95822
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
          uid: b88c13b7-54f5-4de7-bff5-b86e5d021985
      reconciled: "24850"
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 3
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:jobs': {'k:{"name":"digest"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"feeds"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:files': {'f:/etc/blog/theme': {}}, 'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-28T10:13:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}, 'f:platform.steward.sh/rollback': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:23Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:23Z"}
      name: blog
      namespace: search
      uid: e53bc728-fcd0-488c-8ffd-460ce014ab14
    spec:
      jobs:
        - args:
            - digest
          name: digest
          schedule: 0 6 * * *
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
        - {lastTransitionTime: "2026-12-28T10:13:16Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 'scheduled: blog-digest', observedGeneration: 3, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: PrometheusRule blog and the monitors exist; Prometheus must select them, observedGeneration: 3, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-28T10:13:16Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-28T10:13:17Z", message: 'blog-feeds: 1 pods are ready', observedGeneration: 3, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-28T10:13:17Z", message: 2 pods are ready, observedGeneration: 3, reason: Ready, status: "True", type: WorkloadReady}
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
  /registry/platform.steward.sh/applications/search/photos:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:team': {}, 'f:volume': {'f:backup': {'f:keep': {}}, 'f:paths': {'f:albums': {}}, 'f:storage': {}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:volume': {'f:restore': {.: {}, 'f:repository': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-28T10:13:18Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:23Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:23Z"}
      name: photos
      namespace: search
      uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9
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
          repository: search-photos-data-20261228t101238-8ae61d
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
        - {lastTransitionTime: "2026-12-28T10:13:18Z", message: 'waiting for the volume to be restored from search-photos-data-20261228t101238-8ae61d; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: PrometheusRule photos and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-28T10:13:19Z", message: 'waiting for the volume to be restored from search-photos-data-20261228t101238-8ae61d; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-28T10:13:18Z", message: waiting for PersistentVolumeClaim photos-data to have its files, observedGeneration: 2, reason: Progressing, status: "False", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-28T10:13:18Z", message: 'waiting for the volume to be restored from search-photos-data-20261228t101238-8ae61d; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: VolumeReady}
        - {lastTransitionTime: "2026-12-28T10:13:18Z", message: 'waiting for the volume to be restored from search-photos-data-20261228t101238-8ae61d; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 1
        scrapeInterval: 30s
      observedGeneration: 1
      phase: Provisioning
      protected:
        - kind: PersistentVolumeClaim
          uid: 7dcf8ce0-a350-4adb-827e-cd48eb5f670b
      reconciled: last
      revision:
        id: fce2a61b823042df
        image: registry.example.com/photos:1
        newPods: 0
        oldPods: 0
        running: 1
        wanted: 1
      volume:
        firstRecoverabilityPoint: "2026-12-28T10:12:49Z"
        lastSuccessfulBackup: "2026-12-28T10:12:51Z"
        repository: search-photos-data-20261228t101238-8ae61d
        snapshots: 1
  /registry/platform.steward.sh/applications/search/repaired:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "24850"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {}, 'f:owner': {}, 'f:team': {}, 'f:tier': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:08Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:08Z"}
      name: repaired
      namespace: search
      uid: 82c7c770-1b6d-422b-9618-aa54d8627e29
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
        - {lastTransitionTime: "2026-12-28T10:12:42Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:42Z", message: 'Cluster repaired-db is ready; the database keeps its 50Gi, because volumes cannot shrink: set spec.database.storage to that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: PrometheusRule repaired and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
      database:
        version: 18
      effective:
        dataDeletionPolicy: Delete
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      reconciled: "24850"
  /registry/platform.steward.sh/applications/search/wiki:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/backup: "1"
        platform.steward.sh/reconcile: "24850"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:storage': {}}, 'f:database': {'f:version': {}}, 'f:jobs': {'k:{"name":"tidy"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:owner': {}, 'f:route': {'f:certificateIssuer': {}, 'f:hostnames': {}, 'f:ingressClass': {}}, 'f:team': {}, 'f:volume': {'f:paths': {'f:uploads': {}}, 'f:storage': {}}, 'f:workers': {'k:{"name":"index"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:replicas': {}}}, 'f:workload': {'f:generate': {'k:{"name":"SECRET_KEY"}': {.: {}, 'f:name': {}}, 'k:{"name":"SIGNING_KEY"}': {.: {}, 'f:length': {}, 'f:name': {}}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:restore': {.: {}, 'f:archive': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-28T10:12:56Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/backup': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:22Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:backup': {.: {}, 'f:database': {.: {}, 'f:message': {}, 'f:phase': {}}, 'f:request': {}, 'f:startTime': {}, 'f:volume': {.: {}, 'f:message': {}, 'f:phase': {}}}, 'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:previousArchive': {}, 'f:restored': {.: {}, 'f:archive': {}}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:22Z"}
      name: wiki
      namespace: search
      uid: 249be048-b2af-40ca-a15a-1989e1879a5e
    spec:
      cache:
        storage: 1Gi
        type: redis
      database:
        restore:
          archive: search-wiki-db-20261228t101238-17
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
        startTime: "2026-12-28T10:13:22Z"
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
        - {lastTransitionTime: "2026-12-28T10:12:58Z", message: everything is as the spec asks, observedGeneration: 2, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:13:02Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 2, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-28T10:12:41Z", message: 1 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-28T10:12:57Z", message: 'Cluster wiki-db is ready; the database was restored from search-wiki-db-20261228t101238-17: remove spec.database.restore, which is not used again', observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-28T10:12:58Z", message: 'scheduled: wiki-tidy', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-28T10:12:58Z", message: 'the migration for registry.example.com/wiki:1 has succeeded', observedGeneration: 2, reason: Ready, status: "True", type: MigrationReady}
        - {lastTransitionTime: "2026-12-28T10:12:56Z", message: PrometheusRule wiki and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-28T10:12:48Z", message: 'Ingress wiki of class traefik has an address for wiki.example.com, and its certificate is in Secret wiki.route.tls', observedGeneration: 2, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-28T10:12:49Z", message: the last backup has succeeded, observedGeneration: 2, reason: Ready, status: "True", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-28T10:12:46Z", message: PersistentVolumeClaim wiki-data is bound, observedGeneration: 2, reason: Ready, status: "True", type: VolumeReady}
        - {lastTransitionTime: "2026-12-28T10:12:58Z", message: 'wiki-index: 2 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-28T10:12:58Z", message: 1 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: search-wiki-db-20261228t101256-17
        firstRecoverabilityPoint: "2026-12-28T10:12:58Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-28T10:12:58Z"
        previousArchive: search-wiki-db-20261228t101238-17
        restored:
          archive: search-wiki-db-20261228t101238-17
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
          uid: 849ddb4f-7d35-46ba-85bc-18e404ceb41c
        - kind: PersistentVolumeClaim
          uid: e970c2a5-78dd-4eef-8ef8-dbc46ac983df
      reconciled: "24850"
      revision:
        id: a74a9c86e728b0f2
        image: registry.example.com/wiki:1
        newPods: 1
        oldPods: 0
        running: 1
        wanted: 1
      url: https://wiki.example.com
      volume:
        firstRecoverabilityPoint: "2026-12-28T10:12:48Z"
        lastSuccessfulBackup: "2026-12-28T10:12:49Z"
        repository: search-wiki-data-20261228t101239-36b3e5
        snapshots: 1
  /registry/poddisruptionbudgets/payments/held:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 731a3ca7a2b6868a
      creationTimestamp: "2026-12-28T10:12:47Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: db4eaf28-eb15-48a5-a1cb-06df89f2a03b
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
        terdut.ryuvia.com/applied: 36eda2eebb16b0c3
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 75847a8e-a1a1-43f6-af29-4ff391da73eb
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
        terdut.ryuvia.com/applied: abf559bcc1f8538d
      creationTimestamp: "2026-12-28T10:12:39Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop-queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 95cd2cc3-3489-4fc9-88ea-0453d66d09df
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
        terdut.ryuvia.com/applied: b35f53cf81a1c829
      creationTimestamp: "2026-12-28T10:12:38Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 646aeec6-1785-47cd-80d3-69e6ccdb98b7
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
  /registry/pods/payments/rfr-shop-cache-0:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-28T10:12:44Z"
      generation: 1
      labels:
        redisfailovers-role: master
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:44Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:44Z"}
      name: rfr-shop-cache-0
      namespace: payments
      uid: c102150a-e919-493d-952e-60a15192c536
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
      creationTimestamp: "2026-12-28T10:12:44Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:44Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:44Z"}
      name: rfr-shop-cache-1
      namespace: payments
      uid: 37dcae7d-0249-4aa3-aeee-e73106a1ce33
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
      creationTimestamp: "2026-12-28T10:12:44Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:44Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:45Z"}
      name: rfr-shop-cache-2
      namespace: payments
      uid: d9545357-50e3-4c70-92b4-63fb7f2dfa7d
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
      creationTimestamp: "2026-12-28T10:12:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:45Z"}
      name: rfs-shop-cache-0
      namespace: payments
      uid: 75529946-8e1c-4b33-987b-f81923899cd8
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
      creationTimestamp: "2026-12-28T10:12:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:45Z"}
      name: rfs-shop-cache-1
      namespace: payments
      uid: 8f046852-0655-407d-90e9-38c175d564d8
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
      creationTimestamp: "2026-12-28T10:12:45Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:45Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:12:45Z"}
      name: rfs-shop-cache-2
      namespace: payments
      uid: 57ae8dfd-f14d-421d-9b08-708bbf747c4c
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
      creationTimestamp: "2026-12-28T10:13:22Z"
      generation: 1
      labels:
        cnpg.io/cluster: shop-db-drill
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:cnpg.io/cluster': {}}}, 'f:spec': {'f:containers': {'k:{"name":"shop-db-drill-1-full-recovery"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-28T10:13:22Z"}
      name: shop-db-drill-1-full-recovery
      namespace: payments
      uid: 2eb57ca5-6c0f-4d36-be6a-97c6d6982a43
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
      creationTimestamp: "2026-12-28T10:13:21Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        batch.kubernetes.io/controller-uid: a57794d8-12b0-41cb-9234-6da462676386
        batch.kubernetes.io/job-name: shop.drill-start
        controller-uid: a57794d8-12b0-41cb-9234-6da462676386
        job-name: shop.drill-start
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/process-of: shop
        velero.io/exclude-from-backup: "true"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/defaults': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"a57794d8-12b0-41cb-9234-6da462676386"}': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:limits': {.: {}, 'f:cpu': {}, 'f:memory': {}}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-create, operation: Update, time: "2026-12-28T10:13:21Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:containerStatuses': {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:21Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: shop.drill-start, uid: a57794d8-12b0-41cb-9234-6da462676386}
      uid: 8547743c-2a4d-41f2-a75c-553f05400998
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
              finishedAt: "2026-12-28T10:13:21Z"
              message: "000000010000000000000009"
              startedAt: null
      phase: Succeeded
      qosClass: Guaranteed
  /registry/pods/search/photos.restore:
    apiVersion: v1
    kind: Pod
    metadata:
      annotations:
        linkerd.io/inject: disabled
        platform.steward.sh/defaults: "3"
        platform.steward.sh/made-for: search-photos-data-20261228t101238-8ae61d
      creationTimestamp: "2026-12-28T10:13:20Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        batch.kubernetes.io/controller-uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
        batch.kubernetes.io/job-name: photos.restore
        controller-uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780
        job-name: photos.restore
        platform.steward.sh/application: photos.data.restore
        platform.steward.sh/volume: photos-data
        sidecar.istio.io/inject: "false"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"4a06a278-b157-4d6f-a45d-a6f73ea9a780"}': {}}}, 'f:spec': {'f:affinity': {.: {}, 'f:podAffinity': {.: {}, 'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:fieldRef': {}}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:add': {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}, 'f:volumeMounts': {.: {}, 'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:volumes': {.: {}, 'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {.: {}, 'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}, manager: kubectl-create, operation: Update, time: "2026-12-28T10:13:20Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:20Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: photos.restore, uid: 4a06a278-b157-4d6f-a45d-a6f73ea9a780}
      uid: 837fabc5-b738-4b4f-aa02-de99dccc3469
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
              run restic --no-lock restore "$snapshot:/data" --target data --sparse --delete \
              	--exclude /lost+found --exclude /.restore --include-xattr 'user.*' 2>"$TMPDIR/errors"
              result=$?
              cat "$TMPDIR/errors" >&2
              if [ $result != 0 ]; then
              	grep -q -e 'no space left on device' -e 'quota exceeded' "$TMPDIR/errors" && exit 24
              	exit $result
              fi
              sync && mv data/.restore/begun data/.restore/done && sync
          env:
            - {name: RESTIC_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: restic}}}
            - {name: POD_NAMESPACE, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}}
            - {name: PATIENCE, value: "30"}
            - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/search-photos-data-20261228t101238-8ae61d'}
            - {name: SOURCE, value: search-photos-data-20261228t101238-8ae61d}
            - {name: TMPDIR, value: /tmp}
            - {name: UNTIL}
          image: docker.io/restic/restic:0.18.1
          imagePullPolicy: IfNotPresent
          name: restic
          resources:
            requests:
              cpu: 100m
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
        platform.steward.sh/made-for: backups/payments-shop-db-20261228t101238-17
        terdut.ryuvia.com/applied: 19f2cb4a378c9366
      creationTimestamp: "2026-12-28T10:12:41Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:41Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:43Z"}
      name: shop-db-first
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 7fc7a83a-989f-4b3f-abcc-e7fb11327ba0
    spec:
      cluster:
        name: shop-db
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
        platform.steward.sh/made-for: request 91924ae492a2fe76 backups/search-wiki-db-20261228t101256-17
        platform.steward.sh/request: 5e6da076a1e2cfe0
        terdut.ryuvia.com/applied: 104dd17860de1c6b
      creationTimestamp: "2026-12-28T10:13:22Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:22Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:13:22Z"}
      name: wiki-db-requested
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 7d530ada-fc4d-4bff-a1ff-f9bc365a8a38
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
      creationTimestamp: "2026-12-28T10:12:39Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:41Z"}
      name: held-db
      namespace: payments
      uid: cb3fa8e6-9b50-4b29-b257-7a1211484795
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
        terdut.ryuvia.com/applied: b068161432e546f8
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"affinity":{"additionalPodAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":{"labelSelector":{"matchLabels":{"cnpg.io/cluster":"shop-db"}},"topologyKey":"topology.kubernetes.io/zone"},"weight":100}]},"podAntiAffinityType":"preferred"},"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":true,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":3,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"payments-shop-db-20261228t101238-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"},"synchronous":{"dataDurability":"required","failoverQuorum":true,"method":"any","number":1}},"primaryUpdateMethod":"switchover","probes":{"startup":{"type":"streaming"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-28T10:12:39Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:additionalPodAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}, 'f:podAntiAffinityType': {}}, 'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}, 'f:synchronous': {'f:dataDurability': {}, 'f:failoverQuorum': {}, 'f:method': {}, 'f:number': {}}}, 'f:primaryUpdateMethod': {}, 'f:probes': {'f:startup': {'f:type': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:43Z"}
      name: shop-db
      namespace: payments
      uid: b88c13b7-54f5-4de7-bff5-b86e5d021985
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
            serverName: payments-shop-db-20261228t101238-17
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
        platform.steward.sh/drill-run: 2026-12-28T10:13:20Z 4b1599cf2da95822
        terdut.ryuvia.com/applied: e9041a5bf73157e9
      creationTimestamp: "2026-12-28T10:13:22Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:enableSuperuserAccess': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:inheritedMetadata': {'f:labels': {'f:platform.steward.sh/drill-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:log_min_messages': {}, 'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:22Z"}
      name: shop-db-drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 354bf959-af0a-4e12-93f5-8f458d12cfca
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
              serverName: payments-shop-db-20261228t101238-17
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
      creationTimestamp: "2026-12-28T10:12:38Z"
      generation: 2
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:55Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:42Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:resources': {'f:limits': {'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-28T10:12:55Z"}
      name: repaired-db
      namespace: search
      uid: 9e04d8b2-5e48-4695-9cef-75da5ab01246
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
        terdut.ryuvia.com/applied: 29ca7c9c5de96538
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/key-sources":"SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"bootstrap":{"recovery":{"source":"restored-archive"}},"enablePDB":false,"externalClusters":[{"name":"restored-archive","plugin":{"isWALArchiver":false,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search-wiki-db-20261228t101238-17"}}}],"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search-wiki-db-20261228t101256-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-28T10:12:56Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:56Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:58Z"}
      name: wiki-db
      namespace: search
      uid: 849ddb4f-7d35-46ba-85bc-18e404ceb41c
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
              serverName: search-wiki-db-20261228t101238-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 1
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: search-wiki-db-20261228t101256-17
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
        terdut.ryuvia.com/applied: 55c416bdac9c0ac6
      creationTimestamp: "2026-12-28T10:12:41Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}, 'k:{"uid":"b88c13b7-54f5-4de7-bff5-b86e5d021985"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:41Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: shop-db, uid: b88c13b7-54f5-4de7-bff5-b86e5d021985}
      uid: 7206b9ea-8345-4e08-a518-1856d5bf0998
    spec:
      cluster:
        name: shop-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      schedule: 0 0 3 * * *
  /registry/postgresql.cnpg.io/scheduledbackups/search/wiki-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: ScheduledBackup
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b6535d99bc57e657
      creationTimestamp: "2026-12-28T10:12:42Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}, 'k:{"uid":"849ddb4f-7d35-46ba-85bc-18e404ceb41c"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:57Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: 849ddb4f-7d35-46ba-85bc-18e404ceb41c}
      uid: 7da552d0-a1e1-4162-a74f-11fcf0d728a5
    spec:
      cluster:
        name: wiki-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      schedule: 0 0 3 * * *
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
      creationTimestamp: "2026-12-28T10:12:39Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {.: {}, 'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:persistence': {'f:storage': {}}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:terminationGracePeriodSeconds': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:44Z"}
      name: shop-queue
      namespace: payments
      uid: fafa8505-b392-474f-91cf-e5500e2a2d6c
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
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:hard': {'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:hard': {.: {}, 'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:55Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 2ff43b79-d86f-4b27-9a0d-1f3013620525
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
      creationTimestamp: "2026-12-28T10:12:55Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: rbac.authorization.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:roleRef': {}, 'f:subjects': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:55Z"}
      name: tend-owner
      namespace: tend-app-invoice-bot
      uid: 0a4fa150-8f50-4768-9c46-0f391d71031d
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
      key: MjdiMjgxODhkYzE1NDlmODQ1ZDBiNGNhNWFiMjIwYjhhZjk5YjU5YWZiOWM5MDZjZTFjN2IyZDUzYWU3NzE4Yg==
      previous-key: MDM4NWFkNTJiYjkzYjIzNzkxZWExNDA4ZmJlM2Y2YmMwMjc1ZGFjZGJhNmU2OTQyNzRkNDlhMjEwZmQwOTQ4Nw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: database.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-28T10:12:39Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: database-operator-credentials
      namespace: oncall
      uid: 5c9fbcd8-411a-4519-ada5-fcb6cf9d0b47
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: db
      namespace: oncall
      uid: 5e871292-5fd9-4b27-be90-df38adb9a7fc
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: YjFiZTBkYTM5MTg2MjFjMDNkMWY5NmUwZGRlYTgxY2Q0MmQ0OTgzMmIxYjAwNTkxODkxMmU0NmI3YjM5NzBjNQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:35Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-28T10:12:35Z"}
      name: external-admin
      namespace: oncall
      uid: b3ebd080-827b-4ab5-8abd-21771efed018
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: Y2RlY2M4NDZmMGMxZTM3MjhlZjRiYzNkMTg4NTc0NTg3YmJlYTU4NzU0ZTE0OGUyZDYxNjliZjM2MzRmOTUxMA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: external.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-28T10:12:38Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: external-operator-credentials
      namespace: oncall
      uid: efc06219-ec75-47b9-93d8-56f8a03ac291
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: YTIzZDM5ZmNkOTFmMGE3MTljZDhlMzM2Yjk3YzZiZWFiMzc2Y2Y3YzU0ZjFkOTFkYjRjMGJhODA0YTYxZGJlZg==
      previous-key: YzI0OTVlZDhkOTE5OGRhNzBlMTUyZTIyOTE5ZGRmODkzY2YyNjk3ZTIxZDQ3YTlkN2ZhYzEyMjFjYmU1NmM3Ng==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: mirrored.oncall.svc
        terdut.ryuvia.com/key-id: "3"
        terdut.ryuvia.com/key-issued-at: "2026-12-28T10:13:04Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:04Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      uid: 98f9109d-1084-4e3d-a2bf-0bec13b183ed
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: ntfy
      namespace: oncall
      uid: 060a994a-21cc-4755-9f1e-d1e973c9136c
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9lYWU4MTY1Mjg0YzAyNTc0MjczMjViNTI0YTI0NDdhNjIzMzIyZjgyYjhmMWE4ZjljZmYzYTk3MTY1MjdjZmJl
      key: ZWFlODE2NTI4NGMwMjU3NDI3MzI1YjUyNGEyNDQ3YTYyMzMyMmY4MmI4ZjFhOGY5Y2ZmM2E5NzE2NTI3Y2ZiZQ==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9lYWU4MTY1Mjg0YzAyNTc0MjczMjViNTI0YTI0NDdhNjIzMzIyZjgyYjhmMWE4ZjljZmYzYTk3MTY1MjdjZmJl
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "0001-01-01T00:00:00Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/platform
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"0cf18ef9-49fe-4f23-8ad1-fcab29baa0f6"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: 0cf18ef9-49fe-4f23-8ad1-fcab29baa0f6}
      uid: aa399396-3813-4a23-add4-7c69309313d1
    type: Opaque
  /registry/secrets/oncall/scoped-first-user:
    apiVersion: v1
    data:
      password: WVBDUU82NFhBWjRFUE03NzJDRTZHNDVESFI=
      username: YWxpY2U=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/done: "true"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}, 'f:username': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/done': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: scoped-first-user
      namespace: oncall
      uid: 98f75a07-e835-4a43-9260-9036180d90d9
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: ZDQwOWQ4MWIwZWVlNDNlNGU1NjFhNmM2OGU5MDUzZDg2M2E1MjBjNGVmOWM4MTc2ZTUxYTRkZDAxODJmZDFhZg==
      previous-key: N2Q2NmE2MTdjYmUwYWY0ZWEzOGFkM2ZlMWJjZTBjY2I2NzI3YzgxNzBlYWIyYTMyMmNlOGUxOTJiNTAxOTE4NA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: scoped.oncall.svc
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-28T10:13:04Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:04Z"}
      name: scoped-operator-credentials
      namespace: oncall
      uid: a7ec4766-209f-4768-8108-507cc96196f6
    type: Opaque
  /registry/secrets/oncall/terdut.postgres.credentials.postgresql.acid.zalan.do:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: dGVyZHV0
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: terdut.postgres.credentials.postgresql.acid.zalan.do
      namespace: oncall
      uid: 3b52795d-1ac2-4896-9853-61ac71745117
    type: Opaque
  /registry/secrets/payments/held:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: held
      namespace: payments
      uid: 93ab1546-b40f-4510-9a24-621b72b54f57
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: held-db-app
      namespace: payments
      uid: 4dedfd67-af4f-4ec3-aa9d-9e4cedd1b6bc
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: ZTRlMjdjMGExYmM4NTc0ZWI0ZWFkY2U1NGJjOGFhZGQ5MTExYTgyMjFiMzU0Zjc4NzBkNDQ5ZjM3ZWFkYWViNA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-28T10:12:39Z"
        terdut.ryuvia.com/object-id: "5"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"fda95fdb-3368-426b-9473-777862d0ecd9"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: fda95fdb-3368-426b-9473-777862d0ecd9}
      uid: 62c94f25-224e-4373-8449-fadf1d1fe7dc
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: YmYxNWVhNmYwMTBhNmVlZWFjNTgwZTAxMTYwNzY2MzBiZDYxYTA3MWUyMmY0MDUyNzQzNDRkNDZhYTgxZTMyMg==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-28T10:12:39Z"
        terdut.ryuvia.com/object-id: "4"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"5330e145-6f8e-4b0f-96f1-7ce6f3b0c818"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: 5330e145-6f8e-4b0f-96f1-7ce6f3b0c818}
      uid: bd8ece97-110d-4884-a6fc-4ed476841085
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9hOTg5OTAzMjFlNzIwZmQ5ZjcyMzdlZGRiMjdhOGQzYjJkYzE5YzMxM2JiYzI0NDAzZDZmNjFlNWJjZTI5MzBm
      key: YTk4OTkwMzIxZTcyMGZkOWY3MjM3ZWRkYjI3YThkM2IyZGMxOWMzMTNiYmMyNDQwM2Q2ZjYxZTViY2UyOTMwZg==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9hOTg5OTAzMjFlNzIwZmQ5ZjcyMzdlZGRiMjdhOGQzYjJkYzE5YzMxM2JiYzI0NDAzZDZmNjFlNWJjZTI5MzBm
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-28T10:13:03Z"
        terdut.ryuvia.com/object-id: "3"
        terdut.ryuvia.com/owner: TerdutAlertSource/rotated
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"0b7e5dcd-83e7-46a8-8299-43fac3ad0c1a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:03Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: 0b7e5dcd-83e7-46a8-8299-43fac3ad0c1a}
      uid: 64150412-0879-4eea-ad6c-3f8e42f13482
    type: Opaque
  /registry/secrets/payments/shop:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop
      namespace: payments
      uid: 43f48658-9514-46d0-851d-8e1d9d746208
    type: Opaque
  /registry/secrets/payments/shop-cache:
    apiVersion: v1
    data:
      host: c2hvcC1jYWNoZS5wYXltZW50cy5zdmM=
      password: Mk5TUko0RFpRSFBCSElJTUdBRktOVExHNkM=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OjJOU1JKNERaUUhQQkhJSU1HQUZLTlRMRzZDQHNob3AtY2FjaGUucGF5bWVudHMuc3ZjOjYzNzk=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 8e68b40c-7634-4b11-bc68-484ce0840c10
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: shop-db-app
      namespace: payments
      uid: 271b3188-a335-4fe8-a29e-fad28015e2e1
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:connection_string': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: shop-queue-default-user
      namespace: payments
      uid: 084a5445-031d-402a-a24e-06a2d204656d
    type: Opaque
  /registry/secrets/payments/shop-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9lNTg1ZjhkNWIzNmY4N2Q2ODQ0YjJjZTBkNTUxMGMxMTUwZDI5OGY4YzUzODk4OWYwNjdlMjM0MDJjZWEyNWZk
      key: ZTU4NWY4ZDViMzZmODdkNjg0NGIyY2UwZDU1MTBjMTE1MGQyOThmOGM1Mzg5ODlmMDY3ZTIzNDAyY2VhMjVmZA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9lNTg1ZjhkNWIzNmY4N2Q2ODQ0YjJjZTBkNTUxMGMxMTUwZDI5OGY4YzUzODk4OWYwNjdlMjM0MDJjZWEyNWZk
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-28T10:12:40Z"
        terdut.ryuvia.com/object-id: "2"
        terdut.ryuvia.com/owner: TerdutAlertSource/shop
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"6c5a2e47-f40b-40a3-a10a-f1942e0bd564"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: shop, uid: 6c5a2e47-f40b-40a3-a10a-f1942e0bd564}
      uid: 907b3fed-bb39-41b4-9a21-5928a9c6c479
    type: Opaque
  /registry/secrets/platform/gitea:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLWdpdC1zZXJ2ZXI=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: gitea
      namespace: platform
      uid: 9bed6ee6-0db9-41ca-af6d-e0343b347760
    type: Opaque
  /registry/secrets/platform/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: registry
      namespace: platform
      uid: d469dabe-7f10-4306-8aa0-15e38f19ff43
    type: Opaque
  /registry/secrets/search/blog:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog
      namespace: search
      uid: 99716dee-7587-4145-a5fd-59f20f526a70
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzdhZjk1NjA4Y2U2YzA1NmRmODY3Yzk4Y2MyM2JlNDJjNjkzNmQ4NTU3ZDk4MmE5MmU1OTI5YjA4ODY2MzYyMzg=
      key: N2FmOTU2MDhjZTZjMDU2ZGY4NjdjOThjYzIzYmU0MmM2OTM2ZDg1NTdkOTgyYTkyZTU5MjliMDg4NjYzNjIzOA==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzdhZjk1NjA4Y2U2YzA1NmRmODY3Yzk4Y2MyM2JlNDJjNjkzNmQ4NTU3ZDk4MmE5MmU1OTI5YjA4ODY2MzYyMzg=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-28T10:12:39Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/leaving
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"35248362-7880-46d5-8555-73ccea536c69"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: 35248362-7880-46d5-8555-73ccea536c69}
      uid: b43447f3-f604-4a66-a083-0ed0a0257e9d
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: YTIzZDM5ZmNkOTFmMGE3MTljZDhlMzM2Yjk3YzZiZWFiMzc2Y2Y3YzU0ZjFkOTFkYjRjMGJhODA0YTYxZGJlZg==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:13:04Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: c894a512-8338-4727-a008-10f7b772e5b1
    type: Opaque
  /registry/secrets/search/photos:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: photos
      namespace: search
      uid: b7d962aa-70c2-40f3-845f-120fa0c60e49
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: repaired-db-app
      namespace: search
      uid: 1d5faef5-9eef-4590-81a1-616c61a9b5af
    type: Opaque
  /registry/secrets/search/restic:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlcG9zaXRvcmllcw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: restic
      namespace: search
      uid: 0f310e77-dd45-4307-b1c8-5fd837e7f892
    type: Opaque
  /registry/secrets/search/wiki:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki
      namespace: search
      uid: 2033bef0-049f-4e9a-943a-5bc187df7efd
    type: Opaque
  /registry/secrets/search/wiki-cache:
    apiVersion: v1
    data:
      host: d2lraS1jYWNoZS5zZWFyY2guc3Zj
      password: MktFTExZVEM2Uk1CSjJWU0VBQ080NExQSks=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OjJLRUxMWVRDNlJNQkoyVlNFQUNPNDRMUEpLQHdpa2ktY2FjaGUuc2VhcmNoLnN2Yzo2Mzc5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 516b5c31-fa29-4803-b518-edd4943597b7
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: wiki-db-app
      namespace: search
      uid: d8323100-0558-4535-9b11-caadde2a8fca
    type: Opaque
  /registry/secrets/search/wiki.route.tls:
    apiVersion: v1
    data:
      tls.crt: Y2VydGlmaWNhdGUtb2Ytd2lraQ==
      tls.key: a2V5LW9mLXRoZS1jZXJ0aWZpY2F0ZQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:type': {}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: wiki.route.tls
      namespace: search
      uid: d6f3a616-beb2-42cf-b565-b1fe349d32dd
    type: kubernetes.io/tls
  /registry/secrets/search/wiki.secret-key:
    apiVersion: v1
    data:
      SECRET_KEY: VkZEQ0haTVpIQ0JXQTNBVllaQ1hYS0VOU1pEQ1FWRFFSU0o1VjRKQlhKNzJJWllNUE1ZRVozWU0ySklaTVQ2Mg==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SECRET_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki.secret-key
      namespace: search
      uid: 527b1120-1f50-4257-8f78-d5ec77392d48
    type: Opaque
  /registry/secrets/search/wiki.signing-key:
    apiVersion: v1
    data:
      SIGNING_KEY: N0kyWDUzNEpBTzYzTTNRNFRHQVZVNk1ZT0lRSEFVUFo=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SIGNING_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki.signing-key
      namespace: search
      uid: 5053c543-6f1c-47b2-a1cc-9d37854d866e
    type: Opaque
  /registry/secrets/tend-app-invoice-bot/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: registry
      namespace: tend-app-invoice-bot
      uid: 76ea4679-381b-4ca1-9444-9c7803a8f2e9
    type: Opaque
  /registry/serviceaccounts/payments/held:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 85ebd0bf72d20a64
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: cda65d01-51b9-4ccb-9642-3cc6fc1ac068
  /registry/serviceaccounts/payments/shop:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 523d4d5427de2048
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 0b6ac934-f5ab-479b-95d2-719fd00506a8
  /registry/serviceaccounts/search/blog:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4f3b98e6af75b4c4
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 9e67b219-e2fe-4d44-ba61-6b8520749d70
  /registry/serviceaccounts/search/photos:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6fa5386e457658ec
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: 27025cf9-d79a-440d-b5f4-e58b91c99a20
  /registry/serviceaccounts/search/wiki:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4abc8ef196b5b33a
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: d54c3e20-061c-4747-81ea-0331341cf204
  /registry/serviceaccounts/tend-app-invoice-bot/default:
    apiVersion: v1
    imagePullSecrets:
      - name: registry
    kind: ServiceAccount
    metadata:
      creationTimestamp: "2026-12-28T10:12:54Z"
      name: default
      namespace: tend-app-invoice-bot
      uid: 14bc4153-fa97-45bd-a4e0-bcbac00c3b39
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c9a3ee0703ae6125
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"34a274fd-9207-4549-be4a-2d69c71d4063"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 34a274fd-9207-4549-be4a-2d69c71d4063}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: eb333fe4-1d12-4292-ad07-b8d68215c078
    spec:
      clusterIP: 10.96.219.209
      clusterIPs:
        - 10.96.219.209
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
        terdut.ryuvia.com/applied: 79fb7b411db5fdcf
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"091fc30a-ef67-4896-b221-7b4add503e27"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 091fc30a-ef67-4896-b221-7b4add503e27}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: 41294af4-cd4c-43e3-8c14-cd551760bfc0
    spec:
      clusterIP: 10.96.188.100
      clusterIPs:
        - 10.96.188.100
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
        terdut.ryuvia.com/applied: 3fab08084f405d08
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"007a6553-437c-4b55-9be5-f6a6e48a6ca2"}': {}, 'k:{"uid":"515b62d1-89f0-4695-8396-e5c5bdab02c6"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 515b62d1-89f0-4695-8396-e5c5bdab02c6}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 007a6553-437c-4b55-9be5-f6a6e48a6ca2}
      uid: 1d41b05a-26b7-4bef-bf6a-52ce250ea799
    spec:
      clusterIP: 10.96.248.23
      clusterIPs:
        - 10.96.248.23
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
        terdut.ryuvia.com/applied: 36202a90b019ae37
      creationTimestamp: "2026-12-28T10:12:47Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"a2ad0555-7a94-4b35-8eaf-906b4d07543e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: a2ad0555-7a94-4b35-8eaf-906b4d07543e}
      uid: 8c693ffc-a45f-4442-b8f0-b6eeab1051cc
    spec:
      clusterIP: 10.96.119.81
      clusterIPs:
        - 10.96.119.81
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
        terdut.ryuvia.com/applied: 66f93ffbb1636c0d
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: d6a1ed93-95eb-4642-8a3d-bdbf57f5eecc
    spec:
      clusterIP: 10.96.113.35
      clusterIPs:
        - 10.96.113.35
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
        terdut.ryuvia.com/applied: 2d1b393848771304
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 73298190-f85e-4dc4-8618-8844416577a3
    spec:
      clusterIP: 10.96.118.246
      clusterIPs:
        - 10.96.118.246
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
        terdut.ryuvia.com/applied: 88a396c5a9ec47e0
      creationTimestamp: "2026-12-28T10:12:38Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"e53bc728-fcd0-488c-8ffd-460ce014ab14"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:38Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: e53bc728-fcd0-488c-8ffd-460ce014ab14}
      uid: 5bf8cdc6-46cd-4bb2-92b3-34001ebcbc1b
    spec:
      clusterIP: 10.96.98.92
      clusterIPs:
        - 10.96.98.92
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
  /registry/services/specs/search/photos:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: de6d4bd45d17edfa
      creationTimestamp: "2026-12-28T10:12:39Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5172581d-7dcc-40c3-91e0-5b30c2b255e9"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:39Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: 5172581d-7dcc-40c3-91e0-5b30c2b255e9}
      uid: f46c7087-620b-4f3b-a18b-99f03f4468bc
    spec:
      clusterIP: 10.96.47.193
      clusterIPs:
        - 10.96.47.193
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
        terdut.ryuvia.com/applied: f04cd12e89f7294a
      creationTimestamp: "2026-12-28T10:12:47Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:47Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: 6985a1cc-0131-433e-8598-5254dfb625ea
    spec:
      clusterIP: 10.96.229.246
      clusterIPs:
        - 10.96.229.246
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
        terdut.ryuvia.com/applied: 48b8dd0f29c0cd94
      creationTimestamp: "2026-12-28T10:12:40Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"249be048-b2af-40ca-a15a-1989e1879a5e"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: 249be048-b2af-40ca-a15a-1989e1879a5e}
      uid: cfba2dc0-314e-4e4d-9692-05b343bc51cc
    spec:
      clusterIP: 10.96.219.74
      clusterIPs:
        - 10.96.219.74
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
      creationTimestamp: "2026-12-28T10:12:35Z"
      generation: 1
      labels:
        tendtech.io/app: invoice-bot
      managedFields:
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:tendtech.io/app': {}}}, 'f:spec': {'f:pipelineRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:35Z"}
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:completionTime': {}, 'f:conditions': {}, 'f:results': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-28T10:12:35Z"}
      name: build
      namespace: platform
      uid: 3f842a91-e5ba-40dd-96a8-04730c340d47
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
      creationTimestamp: "2026-12-28T10:12:34Z"
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:argoCD': {'f:namespace': {}}, 'f:build': {'f:namespace': {}, 'f:pipelines': {'v:"build-app"': {}}}, 'f:caps': {'f:cpu': {}, 'f:memory': {}, 'f:pods': {}, 'f:storage': {}}, 'f:data': {'f:url': {}}, 'f:git': {'f:approverGroup': {}, 'f:namespace': {}, 'f:repository': {}, 'f:tokenSecretRef': {'f:name': {}, 'f:namespace': {}}, 'f:url': {}}, 'f:policies': {'k:{"kind":"NetworkPolicy","name":"default-deny"}': {.: {}, 'f:kind': {}, 'f:name': {}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}}, 'f:pullSecretRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
      name: sandbox
      uid: 4524c711-fcd9-41ef-a10c-d9649c970970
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
        tendtech.io/reconcile: "13949"
        tendtech.io/sandbox-image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
      creationTimestamp: "2026-12-28T10:12:35Z"
      finalizers:
        - tendtech.io/cleanup
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:classRef': {'f:name': {}}, 'f:dataScopes': {'k:{"name":"invoices"}': {.: {}, 'f:name': {}}}, 'f:deletionPolicy': {}, 'f:expiry': {}, 'f:owner': {'f:user': {}}, 'f:promotion': {'f:request': {}}, 'f:purpose': {'f:decisionsAboutPeople': {}, 'f:summary': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:35Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:tendtech.io/attestation-digest': {}, 'f:tendtech.io/built-at': {}, 'f:tendtech.io/model': {}, 'f:tendtech.io/prompt-hash': {}, 'f:tendtech.io/sandbox-image': {}}, 'f:finalizers': {.: {}, 'v:"tendtech.io/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:10Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attestationRefs': {}, 'f:conditions': {.: {}, 'k:{"type":"AccessReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CapsEnforced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NamespaceReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"PerimeterReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Promotion"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Running"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:production': {}, 'f:promotion': {.: {}, 'f:answers': {.: {}, 'f:dataScopes': {}, 'f:purpose': {.: {}, 'f:decisionsAboutPeople': {}, 'f:summary': {}}}, 'f:approverGroup': {}, 'f:branch': {}, 'f:digest': {}, 'f:number': {}, 'f:path': {}, 'f:repository': {}, 'f:request': {}, 'f:requestedAt': {}, 'f:snapshot': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:snapshotRef': {}, 'f:url': {}, 'f:warning': {}}, 'f:reconciled': {}, 'f:sandboxArtifact': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:state': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:11Z"}
      name: invoice-bot
      uid: 5d42a216-1985-426e-a77d-35c604e87b74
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
        - {lastTransitionTime: "2026-12-28T10:12:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:55Z", message: alice may use the sandbox, observedGeneration: 1, reason: Ready, status: "True", type: AccessReady}
        - {lastTransitionTime: "2026-12-28T10:12:55Z", message: '4 CPU, 8Gi memory, 20Gi storage, 20 pods', observedGeneration: 1, reason: Ready, status: "True", type: CapsEnforced}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: Namespace tend-app-invoice-bot exists, observedGeneration: 1, reason: Ready, status: "True", type: NamespaceReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 1 network policies are applied, observedGeneration: 1, reason: Ready, status: "True", type: PerimeterReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 'registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001 waits for a decision: http://127.0.0.1:23155/platform/production/pulls/1 (evidence only: neither the sandbox nor Git has an Application named invoice-bot)', observedGeneration: 1, reason: InReview, status: "False", type: Promotion}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the sandbox is not suspended, observedGeneration: 1, reason: Ready, status: "True", type: Running}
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
        branch: promote/invoice-bot/616af13dfc5f
        digest: e9caa22ac982366a1d257c735349343fa261c88eaf61d14bd0853a8363ef01bf
        number: 1
        path: apps/invoice-bot
        repository: platform/production
        request: "1"
        requestedAt: "2026-12-28T10:12:39Z"
        snapshot:
          attestation: attestation
          builtAt: "2026-01-01T00:00:00Z"
          image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
          model: model
          promptHash: prompt
        snapshotRef: 76a4dd2f40d6fa289ea1d351a42034528f869f0a
        url: http://127.0.0.1:23155/platform/production/pulls/1
        warning: '(evidence only: neither the sandbox nor Git has an Application named invoice-bot)'
      reconciled: "13949"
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
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: platform
      namespace: oncall
      uid: 0cf18ef9-49fe-4f23-8ad1-fcab29baa0f6
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "5387"
      remote:
        id: 1
        name: platform
        ownerUID: 0cf18ef9-49fe-4f23-8ad1-fcab29baa0f6
        server: oncall/external
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:retiring': {.: {}, 'f:createdAt': {}, 'f:deleteAfter': {}, 'f:id': {}}, 'f:rotated': {}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: rotated
      namespace: payments
      uid: 0b7e5dcd-83e7-46a8-8299-43fac3ad0c1a
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 3
      observedGeneration: 1
      reconciled: "5387"
      remote:
        createdAt: "2026-12-28T10:13:03Z"
        id: 3
        name: rotated
        ownerUID: 0b7e5dcd-83e7-46a8-8299-43fac3ad0c1a
        server: oncall/scoped
        teamID: 2
      retiring:
        createdAt: "2026-12-28T10:12:39Z"
        deleteAfter: "2026-12-28T11:13:03Z"
        id: 1
      rotated: "1"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/shop:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6af51b98912b20f1
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:40Z"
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
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"94364c20-ef6f-4493-b4ec-124ab38afe5e"}': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:40Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 94364c20-ef6f-4493-b4ec-124ab38afe5e}
      uid: 6c5a2e47-f40b-40a3-a10a-f1942e0bd564
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: shop
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:40Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:40Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:40Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "5387"
      remote:
        createdAt: "2026-12-28T10:12:40Z"
        id: 2
        name: shop
        ownerUID: 6c5a2e47-f40b-40a3-a10a-f1942e0bd564
        server: oncall/scoped
        teamID: 2
      webhookURLSecretRef:
        name: shop-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-28T10:13:23Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:39Z"}
      name: leaving
      namespace: search
      uid: 35248362-7880-46d5-8555-73ccea536c69
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 1
        name: leaving
        ownerUID: 35248362-7880-46d5-8555-73ccea536c69
        server: oncall/mirrored
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: watchdog
      namespace: payments
      uid: cda9f627-9fcc-4a37-a0cb-bc8e56468010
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "5387"
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 1
        name: watchdog
        ownerUID: cda9f627-9fcc-4a37-a0cb-bc8e56468010
        server: oncall/scoped
        teamID: 2
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-28T10:13:23Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:39Z"}
      name: leaving
      namespace: search
      uid: beafa6d7-3b49-452f-b530-f49742f24dc8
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 1
        name: leaving
        ownerUID: beafa6d7-3b49-452f-b530-f49742f24dc8
        server: oncall/mirrored
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: platform
      namespace: oncall
      uid: ec4b7ad5-0ce9-4976-9f1b-92bf275e1a3d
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
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "5387"
      remote:
        id: 1
        ownerUID: ec4b7ad5-0ce9-4976-9f1b-92bf275e1a3d
        server: oncall/external
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: payments
      namespace: payments
      uid: ffb139a0-1fd8-4362-9d06-464d9bbe32e6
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "5387"
      remote:
        id: 2
        ownerUID: ffb139a0-1fd8-4362-9d06-464d9bbe32e6
        server: oncall/scoped
        teamID: 2
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-28T10:13:23Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:39Z"}
      name: leaving
      namespace: search
      uid: 7ea91192-9b5b-43f5-af6c-fdcce60f6c9f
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        id: 1
        ownerUID: 7ea91192-9b5b-43f5-af6c-fdcce60f6c9f
        server: oncall/mirrored
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:postgresClusterRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: database
      namespace: oncall
      uid: 34a274fd-9207-4549-be4a-2d69c71d4063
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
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
      reconciled: "5387"
      serviceName: database
      url: http://database.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: external
      namespace: oncall
      uid: d89b25a2-001d-4ba3-a538-ca54cb97b55a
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
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the server answers, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: an external server has its own database, observedGeneration: 1, reason: NotVerified, status: "True", type: DatabaseReady}
      credentials:
        mode: OperatorOnly
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "5387"
      url: http://external.oncall.svc
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mirrorNamespaces': {}, 'f:mirrors': {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: mirrored
      namespace: oncall
      uid: 091fc30a-ef67-4896-b221-7b4add503e27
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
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
      reconciled: "5387"
      serviceName: mirrored
      url: http://mirrored.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:bootstrap': {'f:firstUser': {'f:email': {}, 'f:username': {}}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: scoped
      namespace: oncall
      uid: 515b62d1-89f0-4695-8396-e5c5bdab02c6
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
        - {lastTransitionTime: "2026-12-28T10:12:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-28T10:12:48Z", message: Gateway edge/public routes oncall.example.com to the server, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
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
      reconciled: "5387"
      serviceName: scoped
      url: https://oncall.example.com
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:38Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: platform
      namespace: oncall
      uid: ba1ef019-0f7c-4256-a6e6-2a8094a2dc3d
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:38Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "5387"
      remote:
        id: 1
        name: platform
        ownerUID: ba1ef019-0f7c-4256-a6e6-2a8094a2dc3d
        server: oncall/external
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2026-12-28T10:12:34Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-28T10:13:23Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:12:39Z"}
      name: leaving
      namespace: payments
      uid: fda95fdb-3368-426b-9473-777862d0ecd9
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team's own key is in Secret "leaving-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-1
        accountID: 5
        secretName: leaving-terdut-key
      observedGeneration: 1
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 1
        name: leaving
        ownerUID: fda95fdb-3368-426b-9473-777862d0ecd9
        server: oncall/scoped
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: payments
      namespace: payments
      uid: 5330e145-6f8e-4b0f-96f1-7ce6f3b0c818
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
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team's own key is in Secret "payments-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-2
        accountID: 4
        secretName: payments-terdut-key
      observedGeneration: 1
      reconciled: "5387"
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 2
        name: payments
        ownerUID: 5330e145-6f8e-4b0f-96f1-7ce6f3b0c818
        server: oncall/scoped
        teamID: 2
      teamID: 2
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "5387"
      creationTimestamp: "2026-12-28T10:12:34Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-28T10:12:34Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-28T10:12:39Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-28T10:13:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-28T10:13:04Z"}
      name: search
      namespace: search
      uid: 1d3ae2cf-429e-46bf-9821-1158ea6104f6
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-28T10:12:39Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "5387"
      remote:
        createdAt: "2026-12-28T10:12:39Z"
        id: 1
        name: search
        ownerUID: 1d3ae2cf-429e-46bf-9821-1158ea6104f6
        server: oncall/mirrored
        teamID: 1
      teamID: 1
