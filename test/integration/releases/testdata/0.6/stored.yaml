# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2026-12-31T18:29:04Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-31T18:24:24.438397Z", id: 2, name: terdut-operator/oncall/database}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.244195Z", id: 1, key: 8395b21ec0dabac3e3f8886f419fe0c8d359068a55c8019d8077e8953bf309fa, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-31T18:24:24.438407Z", id: 2, key: 9da8181f6f33590588e87b1fcaa434ce4eebc56f0072017baa12b460678b9591, last_used_at: null, name: terdut-operator/oncall/database, user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.244191Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-31T18:24:24.438397Z", email: "", id: 2, username: terdut-operator/oncall/database}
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
        "1": {created_at: "2026-12-31T18:24:22.075829Z", id: 1, key: c2133e80dd8ce5e0fe72d579c2b1847037e3d855c7a71098a3c1d17f46786906, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/c2133e80dd8ce5e0fe72d579c2b1847037e3d855c7a71098a3c1d17f46786906}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-31T18:24:05.699766Z", id: 1, key: 4e6d97d1e35ae491f8fe229673ddfc2d8aaf9d2fa551c9c032c0fa5def457f93, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-31T18:24:16.518066Z", id: 2, key: 37b94c53a6d70b37ff3638fac7b1758aae951c936f496c1c46b83c01f9878806, last_used_at: null, name: terdut-operator/oncall/external, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-31T18:24:19.641064Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-31T18:24:05.699753Z", email: alice@example.com, id: 1, username: alice}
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
        "1": {created_at: "2026-12-31T18:24:29.731755Z", id: 1, key: de32d497a5c8da8f044732c614c3224ea432dda6abfa9ad7cdddc40ceb37b676, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/de32d497a5c8da8f044732c614c3224ea432dda6abfa9ad7cdddc40ceb37b676}
    Keys:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.477314Z", id: 1, key: 5a2ebd3a42be5a1d6f7cf3af92b32b85350aa88a7a4fde7f2b34728ec06cce66, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-31T18:27:41.879956Z", id: 3, key: bdb3fc5caadf7e33c1f6ca0969494d2c0d37e0d0d6e8a2ab45d7da07c13d8625, last_used_at: null, name: terdut-operator/oncall/mirrored, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-31T18:24:25.473857Z", id: 1, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-31T18:24:24.438837Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.477307Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-31T18:24:23.749131Z", id: 2, name: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-31T18:24:25.750795Z", id: 3, name: terdut-team-1, team_id: 1}
        "4": {created_at: "2026-12-31T18:24:26.656759Z", id: 4, name: terdut-team-2, team_id: 2}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-31T18:24:29.688856Z", id: 1, key: 4521d9c812797da95c07257a34e547f39c4ca896c01823f8d4ef473c9a8ba2d4, kind: alertmanager, name: retired-1, team_id: 1, url: /api/webhooks/alertmanager/4521d9c812797da95c07257a34e547f39c4ca896c01823f8d4ef473c9a8ba2d4}
        "2": {created_at: "2026-12-31T18:24:36.892277Z", id: 2, key: 90c213e349bb5d0ee859f0e1c6970d848cda4b86b52d8124c2ab633142fa2d3e, kind: alertmanager, name: shop, team_id: 1, url: /api/webhooks/alertmanager/90c213e349bb5d0ee859f0e1c6970d848cda4b86b52d8124c2ab633142fa2d3e}
        "3": {created_at: "2026-12-31T18:27:39.870137Z", id: 3, key: 78761762d9cee82cff1cdc298f1d17a4e864619857625ef6c7bac294294480c0, kind: alertmanager, name: rotated, team_id: 1, url: /api/webhooks/alertmanager/78761762d9cee82cff1cdc298f1d17a4e864619857625ef6c7bac294294480c0}
    Keys:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.241281Z", id: 1, key: 8a855665c567293579b94d06a851aa6d0a2c96d1770f7cfb0b2150528eea69d4, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-31T18:24:25.750802Z", id: 3, key: 1bfa93aecf93121f8098953ad88ff5321fec66ce65c9046b9386faec05ac7ff3, last_used_at: null, name: terdut-team-1, user_id: 3}
        "4": {created_at: "2026-12-31T18:24:26.656769Z", id: 4, key: 09a7cf9788c5aa1313276ea52ced4423099f6e20cd966594150df72dcacc061e, last_used_at: null, name: terdut-team-2, user_id: 4}
        "5": {created_at: "2026-12-31T18:27:41.842388Z", id: 5, key: 4d9edf0a7760e8a0d60ffaf746296cd18cc18cf6d0e456a5a2f828739817d130, last_used_at: null, name: terdut-operator/oncall/scoped, user_id: 2}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-31T18:24:25.635066Z", id: 1, matcher: alertname="Heartbeat", name: quoted, severity: critical, team_id: 1, timeout: 15m0s}
        "2": {created_at: "2026-12-31T18:24:25.65628Z", id: 2, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-31T18:24:24.556231Z", id: 1, member_group: payments, name: payments, owner_group: payments-leads}
        "2": {created_at: "2026-12-31T18:24:25.537832Z", id: 2, name: leaving}
    Users:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-31T18:24:22.241274Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-31T18:24:23.749131Z", email: "", id: 2, username: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-31T18:24:25.750795Z", email: "", id: 3, username: terdut-team-1}
        "4": {created_at: "2026-12-31T18:24:26.656759Z", email: "", id: 4, username: terdut-team-2}
        "5": {created_at: "2026-12-31T18:24:26.683243Z", email: alice@example.com, id: 5, username: alice}
git:
  history: |+
    blob
    mark :1
    data 25
    What runs in production.

    reset refs/heads/main
    commit refs/heads/main
    mark :2
    author administrator <administrator@example.com> 1798741425 +0000
    committer administrator <administrator@example.com> 1798741425 +0000
    data 17
    Update README.md
    M 100644 :1 README.md

    blob
    mark :3
    data 684
    {
      "app": "invoice-bot",
      "uid": "230e19aa-63c9-45b5-9b4d-48ad3f366e97",
      "request": "1",
      "requestedBy": "",
      "requestedAt": "2026-12-31T18:24:32Z",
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

    commit refs/heads/promote/invoice-bot/35dcb7f5c773
    mark :4
    author operator <operator@example.com> 1798741477 +0000
    committer operator <operator@example.com> 1798741477 +0000
    data 88
    Promote invoice-bot to production

    App invoice-bot/230e19aa-63c9-45b5-9b4d-48ad3f366e97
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
        ref: promote/invoice-bot/35dcb7f5c773
cluster:
  /registry/acid.zalan.do/postgresqls/oncall/postgres:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      generation: 1
      managedFields:
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databases': {'f:terdut': {}}, 'f:numberOfInstances': {}, 'f:postgresql': {'f:version': {}}, 'f:teamId': {}, 'f:users': {'f:terdut': {}}, 'f:volume': {'f:size': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:PostgresClusterStatus': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:24:07Z"}
      name: postgres
      namespace: oncall
      uid: 24fd9141-fa54-494d-91fb-b8aa2de0cace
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
      creationTimestamp: "2026-12-31T18:26:47Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: argoproj.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:description': {}, 'f:destinations': {}, 'f:namespaceResourceWhitelist': {}, 'f:sourceRepos': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:47Z"}
      name: tend-app-invoice-bot
      namespace: platform
      uid: 05b691ee-37c0-412e-b3e4-9044555a3346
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:payments.shop-db-20261231t182414-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:10Z"}
      name: backups
      namespace: payments
      uid: 8841f24e-d0a0-419f-bf85-ba99a031b724
    spec:
      configuration:
        destinationPath: s3://payments/
    status:
      serverRecoveryWindow:
        payments.shop-db-20261231t182414-17:
          firstRecoverabilityPoint: "2026-12-31T18:25:09Z"
          lastSuccessfulBackupTime: "2026-12-31T18:25:09Z"
  /registry/barmancloud.cnpg.io/objectstores/search/backups:
    apiVersion: barmancloud.cnpg.io/v1
    kind: ObjectStore
    metadata:
      creationTimestamp: "2026-12-31T18:24:04Z"
      generation: 1
      managedFields:
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:configuration': {'f:destinationPath': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
        - {apiVersion: barmancloud.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:serverRecoveryWindow': {.: {}, 'f:search.wiki-db-20261231t182414-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}, 'f:search.wiki-db-20261231t182652-17': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackupTime': {}}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:27:08Z"}
      name: backups
      namespace: search
      uid: e62cd2cc-7ec4-4a93-9e7a-d33ade9c7491
    spec:
      configuration:
        destinationPath: s3://search/
    status:
      serverRecoveryWindow:
        search.wiki-db-20261231t182414-17:
          firstRecoverabilityPoint: "2026-12-31T18:25:14Z"
          lastSuccessfulBackupTime: "2026-12-31T18:25:14Z"
        search.wiki-db-20261231t182652-17:
          firstRecoverabilityPoint: "2026-12-31T18:27:07Z"
          lastSuccessfulBackupTime: "2026-12-31T18:27:07Z"
  /registry/configmaps/payments/held:
    apiVersion: v1
    data:
      APP_NAME: held
      APP_TEAM: payments
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.6.0
        terdut.ryuvia.com/applied: 9ea53ab45a9ec5ae
      creationTimestamp: "2026-12-31T18:24:23Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:23Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: aa52be2f-b4a6-4399-8984-47d2061d0412
  /registry/configmaps/payments/shop:
    apiVersion: v1
    data:
      APP_NAME: shop
      APP_TEAM: payments
      APP_TIER: critical
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.6.0
        terdut.ryuvia.com/applied: d7c1532bc9079c31
      creationTimestamp: "2026-12-31T18:24:33Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:33Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: a1fd1f2a-050e-44c8-87cb-aedf1239d337
  /registry/configmaps/payments/shop-files-36b5e25d97b6909a:
    apiVersion: v1
    data:
      a4c06db10f5a1656: 'currency: EUR'
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9503f0ea409edf02
      creationTimestamp: "2026-12-31T18:24:33Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a4c06db10f5a1656': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:33Z"}
      name: shop-files-36b5e25d97b6909a
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 7b2dc8ae-7550-4426-bfc2-d32efdc60cc2
  /registry/configmaps/search/backoffice:
    apiVersion: v1
    data:
      APP_NAME: backoffice
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5394539db5f067f4
      creationTimestamp: "2026-12-31T18:28:56Z"
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: 8490ab84-50d2-4eb8-b55f-cd78763bf808
  /registry/configmaps/search/blog:
    apiVersion: v1
    data:
      APP_NAME: blog
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: ae43bc5003c77eaf
      creationTimestamp: "2026-12-31T18:24:19Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 0aa327fa-ce1e-4296-95de-34987cf841b1
  /registry/configmaps/search/blog-files-48c5c95ac8fabb93:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-3
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6d9c06831f7127e1
      creationTimestamp: "2026-12-31T18:27:37Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:37Z"}
      name: blog-files-48c5c95ac8fabb93
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 8cba14ab-911c-4396-a39a-b3527fa0d401
  /registry/configmaps/search/blog-files-8294325e9040bcd2:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-2
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d8fcd6653a09a524
      creationTimestamp: "2026-12-31T18:27:34Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:34Z"}
      name: blog-files-8294325e9040bcd2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 171447d6-641f-4e05-b563-d87d93d0bb89
  /registry/configmaps/search/blog-files-f52c81dfce5d4726:
    apiVersion: v1
    data:
      b2f28de552bc4d91: theme-1
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8b9b8add04161135
      creationTimestamp: "2026-12-31T18:24:19Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b2f28de552bc4d91': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
      name: blog-files-f52c81dfce5d4726
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 5ed07780-8742-45f6-832f-3832db898a24
  /registry/configmaps/search/invoices:
    apiVersion: v1
    data:
      APP_NAME: invoices
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b7b76799c9d6d461
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:49Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 327b4b9a-d6c1-4e68-9a30-2d62a402b69d
  /registry/configmaps/search/orders:
    apiVersion: v1
    data:
      APP_NAME: orders
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4ec3a027f4f33a77
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: ea3df9f8-049b-4b10-9cd3-5761bd53b494
  /registry/configmaps/search/photos:
    apiVersion: v1
    data:
      APP_NAME: photos
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3ebd47d429d1c9d3
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 622665d0-a64e-41fe-ab6d-2949c030a66b
  /registry/configmaps/search/store:
    apiVersion: v1
    data:
      APP_NAME: store
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2a8e4b9129b8f379
      creationTimestamp: "2026-12-31T18:24:19Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 5980e0f3-da99-4854-b127-9463379b8be3
  /registry/configmaps/search/wiki:
    apiVersion: v1
    data:
      APP_NAME: wiki
      APP_TEAM: search
      APP_TIER: standard
    kind: ConfigMap
    metadata:
      annotations:
        platform.steward.sh/wait-image: registry.example.com/terdut-operator:v0.6.0
        terdut.ryuvia.com/applied: ed075d398d17770b
      creationTimestamp: "2026-12-31T18:24:28Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/wait-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:28Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: bb32a9c4-2927-4363-ae3e-0088b54c9306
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
      creationTimestamp: "2026-12-31T18:24:23Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:DATA_SCOPE': {}, 'f:DATA_URL': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:23Z"}
      name: tend-sandbox-data
      namespace: tend-app-invoice-bot
      uid: 34722b1e-736a-4358-8e55-6986ce63aa56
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
        platform.steward.sh/facts: '{"image":"registry.example.com/held:1","migration":{"id":"4d2ec8d62d7eb769","result":"Succeeded"},"served":"2026-12-31T18:25:49Z","turn":1,"database":"12a63635-d1dc-4c54-abeb-470faa7cd5d1","alone":["held-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: f2b705e0ce2e6260
      creationTimestamp: "2026-12-31T18:24:19Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:25:49Z"}
      name: held.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 8687fd6b-04f0-45df-a896-a975eff040aa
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
        platform.steward.sh/facts: '{"image":"registry.example.com/held:2","migration":{"id":"c8187bc88bc8da2f","result":"Failed","job":"1df9dc77-4461-47af-8140-1a8353badc8e"},"alone":["held-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: 2fc54514cdf3e02d
      creationTimestamp: "2026-12-31T18:28:15Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:15Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:19Z"}
      name: held.2
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: deaf40aa-7872-4131-a57b-3bfbe10e2eb5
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
        platform.steward.sh/facts: '{"image":"registry.example.com/shop:1","files":"shop-files-36b5e25d97b6909a","served":"2026-12-31T18:24:42Z","turn":1,"database":"fa63158a-2341-4f27-9f2c-34e2bd9c5da5"}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a1c7b4ffab9ac851
        terdut.ryuvia.com/applied: 82850754a5e0cbcf
      creationTimestamp: "2026-12-31T18:24:38Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:43Z"}
      name: shop.1
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: dae5da08-8cbe-41f0-bda2-afd6d6fb768e
    revision: 1
  /registry/controllerrevisions/search/backoffice.1:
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
                  app.kubernetes.io/instance: backoffice
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: backoffice
                  platform.steward.sh/application: backoffice
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: backoffice
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: backoffice
                      - secretRef:
                          name: backoffice
                          optional: true
                    image: registry.example.com/backoffice:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: backoffice
                    ports:
                      - containerPort: 4000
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
                serviceAccountName: backoffice
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: backoffice
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: backoffice
          name: backoffice
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/backoffice:1","served":"2026-12-31T18:28:56Z","turn":1}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 5d505b7a22c39ddb
        terdut.ryuvia.com/applied: 666df289c1ecb759
      creationTimestamp: "2026-12-31T18:28:55Z"
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:55Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:56Z"}
      name: backoffice.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: a44a4cf1-cc01-47df-90e3-5789ccfd64ca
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:1","files":"blog-files-f52c81dfce5d4726","served":"2026-12-31T18:24:26Z","turn":1,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 073e2d99a6d6ec1b
        terdut.ryuvia.com/applied: f8680b91d17f1843
      creationTimestamp: "2026-12-31T18:24:16Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:16Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:26Z"}
      name: blog.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: a9343638-c7a8-4445-a20e-c7db1e881c76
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:2","files":"blog-files-8294325e9040bcd2","served":"2026-12-31T18:27:36Z","turn":4,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: 911e91982ef919a1
      creationTimestamp: "2026-12-31T18:27:34Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:34Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:22Z"}
      name: blog.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 4af7af21-1bb6-4d53-81e3-09c07a3f0f21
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
        platform.steward.sh/facts: '{"image":"registry.example.com/blog:3","files":"blog-files-48c5c95ac8fabb93","served":"2026-12-31T18:27:38Z","turn":3,"alone":["blog-feeds"]}'
        platform.steward.sh/revision: "3"
        platform.steward.sh/revision-id: 72425e35d7c92f52
        terdut.ryuvia.com/applied: 2bb223443e29b04d
      creationTimestamp: "2026-12-31T18:27:37Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:37Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:27:38Z"}
      name: blog.3
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: ead7d8d8-8061-47d4-afd9-ce4c4227ad0b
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
        platform.steward.sh/facts: '{"image":"registry.example.com/invoices:1","served":"2026-12-31T18:24:29Z","turn":3,"database":"f84c7f93-0229-45ef-8824-35edee0aef6b","alone":["invoices-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a35a8d67286c1e54
        terdut.ryuvia.com/applied: 9b4569896261a197
      creationTimestamp: "2026-12-31T18:24:18Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:52Z"}
      name: invoices.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: d44edd30-67af-45a1-a6f0-9fbb54bbb490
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
        platform.steward.sh/facts: '{"image":"registry.example.com/invoices:1","served":"2026-12-31T18:28:50Z","turn":2,"alone":["invoices-mail"]}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 3f8105533b2374c7
        terdut.ryuvia.com/applied: 937d87a32f21514e
      creationTimestamp: "2026-12-31T18:28:49Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:49Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:50Z"}
      name: invoices.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: f9be8074-803c-477d-991e-721b4f58970a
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
        platform.steward.sh/facts: '{"image":"registry.example.com/orders:1","served":"2026-12-31T18:24:32Z","turn":1,"database":"8e9f931a-08f4-4f0b-b45b-80d690bf785d","alone":["orders-mail"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: 159032aab2077659
      creationTimestamp: "2026-12-31T18:24:18Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:32Z"}
      name: orders.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: 11f1e512-ae9c-456a-b9c2-38f82cb49182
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
        terdut.ryuvia.com/applied: da5af43190827e8d
      creationTimestamp: "2026-12-31T18:28:46Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:46Z"}
      name: orders.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: c8b46a14-f65b-45bc-8440-b051ab4efa98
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
        platform.steward.sh/facts: '{"image":"registry.example.com/photos:1","served":"2026-12-31T18:24:27Z","turn":1,"alone":["photos"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: fce2a61b823042df
        terdut.ryuvia.com/applied: 87b018cfba92f10b
      creationTimestamp: "2026-12-31T18:24:18Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:27Z"}
      name: photos.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 247b2ed3-520b-4124-94e9-f3b6f5495e0f
    revision: 1
  /registry/controllerrevisions/search/store.1:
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
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: store
                  platform.steward.sh/application: store
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: store
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: store
                      - secretRef:
                          name: store
                          optional: true
                    image: registry.example.com/store:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: store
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
                serviceAccountName: store
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: store
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: store
          name: store
        - deployment:
            replicas: 1
            strategy:
              type: Recreate
            template:
              metadata:
                annotations:
                  platform.steward.sh/defaults: "3"
                labels:
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: store
                  platform.steward.sh/application: store.admin
                  platform.steward.sh/process-of: store
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: store.admin
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - args:
                      - admin
                    envFrom:
                      - configMapRef:
                          name: store
                      - secretRef:
                          name: store
                          optional: true
                    image: registry.example.com/store:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: store-admin
                    ports:
                      - containerPort: 4000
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
                serviceAccountName: store
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: store.admin
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: store
          name: store-admin
          path: /admin
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/store:1","served":"2026-12-31T18:24:29Z","turn":1,"alone":["store-admin"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 1ca55ccd82dc2150
        terdut.ryuvia.com/applied: 40926e2bda48cb56
      creationTimestamp: "2026-12-31T18:24:16Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:16Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:30Z"}
      name: store.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: e530993d-6fbe-40ad-8c25-0a91ec2c8bd4
    revision: 1
  /registry/controllerrevisions/search/store.2:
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
                  app.kubernetes.io/instance: store
                  app.kubernetes.io/managed-by: terdut-operator
                  app.kubernetes.io/name: store
                  platform.steward.sh/application: store
              spec:
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - podAffinityTerm:
                          labelSelector:
                            matchLabels:
                              platform.steward.sh/application: store
                          matchLabelKeys:
                            - pod-template-hash
                          topologyKey: topology.kubernetes.io/zone
                        weight: 100
                automountServiceAccountToken: false
                containers:
                  - envFrom:
                      - configMapRef:
                          name: store
                      - secretRef:
                          name: store
                          optional: true
                    image: registry.example.com/store:1
                    lifecycle:
                      preStop:
                        sleep:
                          seconds: 5
                    name: store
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
                serviceAccountName: store
                terminationGracePeriodSeconds: 35
                topologySpreadConstraints:
                  - labelSelector:
                      matchLabels:
                        platform.steward.sh/application: store
                    matchLabelKeys:
                      - pod-template-hash
                    maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
          hashed:
            - kind: Secret
              name: store
          name: store
    kind: ControllerRevision
    metadata:
      annotations:
        platform.steward.sh/facts: '{"image":"registry.example.com/store:1"}'
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 486c80b41d9c321e
        terdut.ryuvia.com/applied: b0b4706604d0a800
      creationTimestamp: "2026-12-31T18:28:59Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:59Z"}
      name: store.2
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 9845846d-09a8-41fa-b3d2-f93bc8a2f806
    revision: 2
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
        platform.steward.sh/facts: '{"image":"registry.example.com/wiki:1","migration":{"id":"95badebff59b2476","result":"Succeeded"},"served":"2026-12-31T18:25:53Z","turn":1,"database":"c1538f6e-e7b1-4062-a348-48992568f1c3","volume":"ae7d1710-7881-439f-876a-d7e4b23d3d1f","alone":["wiki"]}'
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: e8816d697b67821b
      creationTimestamp: "2026-12-31T18:24:36Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {}, 'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:revision': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:36Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/facts': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:27:01Z"}
      name: wiki.1
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 88eef946-29af-4523-9dfc-4eb5b5191b0b
    revision: 1
  /registry/cronjobs/payments/held-report:
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 4bf66f5745d10fe5
      creationTimestamp: "2026-12-31T18:25:48Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:48Z"}
      name: held-report
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 86d457b5-48f2-462a-b02c-5dac85c6df40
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
                  image: registry.example.com/terdut-operator:v0.6.0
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
        terdut.ryuvia.com/applied: f0b3bce8b1e653ed
      creationTimestamp: "2026-12-31T18:24:22Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-digest"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:22Z"}
      name: blog-digest
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 0a47365a-301f-42a2-ab3b-669f19e67ca2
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
        terdut.ryuvia.com/applied: 9231e8030b1816cd
      creationTimestamp: "2026-12-31T18:24:26Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders-report"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, 'f:schedule': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:26Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:46Z"}
      name: orders-report
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: da1cda78-5056-445b-89b2-af6299841025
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
        terdut.ryuvia.com/applied: c3f4ffdd56327f2b
      creationTimestamp: "2026-12-31T18:25:52Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-tidy"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, 'f:schedule': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:52Z"}
      name: wiki-tidy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 9bd259eb-dda1-4a49-8fe9-c889a7e16232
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
                  image: registry.example.com/terdut-operator:v0.6.0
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
        platform.steward.sh/made-for: restic_search.wiki-data-20261231t182424-2adb7f
        terdut.ryuvia.com/applied: 3c8c39eff1eb61c9
      creationTimestamp: "2026-12-31T18:24:39Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:concurrencyPolicy': {}, 'f:jobTemplate': {'f:metadata': {'f:labels': {'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"CLAIM_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"KEEP"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, 'f:schedule': {}, 'f:successfulJobsHistoryLimit': {}, 'f:suspend': {}, 'f:timeZone': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:24Z"}
      name: wiki.backup
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 4131fbf2-22c6-488f-9fd3-607ee1a54f32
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
                platform.steward.sh/made-for: restic_search.wiki-data-20261231t182424-2adb7f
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
                    - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.wiki-data-20261231t182424-2adb7f'}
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
        platform.steward.sh/made-for: de86d8a112a61a26a0e44eb2ed0d40dc
        terdut.ryuvia.com/applied: 7ca8970e0a756ea0
      creationTimestamp: "2026-12-31T18:24:39Z"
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
        - {apiVersion: databases.spotahome.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:auth': {'f:secretPath': {}}, 'f:engine': {}, 'f:labelWhitelist': {}, 'f:redis': {'f:command': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:terminationGracePeriod': {}}, 'f:sentinel': {'f:image': {}, 'f:imagePullPolicy': {}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:fsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:39Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 7ae0a783-7fd7-4f10-8f7b-5326a03fb88c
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
        terdut.ryuvia.com/applied: 880fdc4f99702523
      creationTimestamp: "2026-12-31T18:24:19Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}, 'k:{"uid":"8a6c7bb8-f26e-4f9e-aa05-517593176b13"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:20Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 8a6c7bb8-f26e-4f9e-aa05-517593176b13}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: b2545194-5a36-42a8-9048-f048233ea04d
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
        terdut.ryuvia.com/applied: 929b26afeadeff17
      creationTimestamp: "2026-12-31T18:24:20Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}, 'k:{"uid":"bac90e3b-ebba-4d96-909b-c7f85ce74f25"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:20Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: bac90e3b-ebba-4d96-909b-c7f85ce74f25}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: bfd01c9d-f17e-4b6f-9dfa-ff745afa4acc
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
        terdut.ryuvia.com/applied: 5be2f20cadb291e1
      creationTimestamp: "2026-12-31T18:24:19Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0"}': {}, 'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/defaults': {}, 'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:tolerations': {}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:20Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: e6972520-18fc-45cd-ba52-344627f56e86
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
        platform.steward.sh/migration: 4d2ec8d62d7eb769
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 4457ffd70819d07b
        terdut.ryuvia.com/applied: 928d89d6fc12ed0a
      creationTimestamp: "2026-12-31T18:25:47Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:16Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:16Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: c3bcedd2-9621-4118-8e87-d68dd174afe7
    spec:
      minReadySeconds: 10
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
        terdut.ryuvia.com/applied: 7b2e5c1e8025a9d5
      creationTimestamp: "2026-12-31T18:25:48Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:16Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:16Z"}
      name: held-mail
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 9d1f8ac4-3e3c-4a65-aec6-d87f034e15e1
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
        terdut.ryuvia.com/applied: f7860363a7a57ef9
      creationTimestamp: "2026-12-31T18:24:40Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"shop"}': {.: {}, 'f:env': {'k:{"name":"AMQP_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_USER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_SENTINEL_HOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_MASTER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_SENTINEL_PORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/shop/config.yaml"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:40Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 5038d8c7-8f1e-41d9-b774-02db62db06fd
    spec:
      minReadySeconds: 10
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
            platform.steward.sh/secrets-hash: 4119726f96d8c435dcece038545aa9bb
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
  /registry/deployments/search/backoffice:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 5d505b7a22c39ddb
        terdut.ryuvia.com/applied: 9aae6ee140e46aa8
      creationTimestamp: "2026-12-31T18:28:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"backoffice"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":4000,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: fc184160-e200-4e42-a569-d737eddf818b
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: backoffice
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
            app.kubernetes.io/instance: backoffice
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: backoffice
            platform.steward.sh/application: backoffice
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: backoffice
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - envFrom:
                - configMapRef:
                    name: backoffice
                - secretRef:
                    name: backoffice
                    optional: true
              image: registry.example.com/backoffice:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: backoffice
              ports:
                - containerPort: 4000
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
          serviceAccount: backoffice
          serviceAccountName: backoffice
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: backoffice
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 2
      observedGeneration: 1
      readyReplicas: 2
      replicas: 2
      updatedReplicas: 2
  /registry/deployments/search/blog:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/held-secrets-hash: ""
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 8f4849c80012099c
        terdut.ryuvia.com/applied: d9dc651d31dc1919
      creationTimestamp: "2026-12-31T18:24:20Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:23Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:23Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 347db351-eddd-491d-98b6-3705a1ff0c3b
    spec:
      minReadySeconds: 10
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
        terdut.ryuvia.com/applied: 14e01e48266d6d1f
      creationTimestamp: "2026-12-31T18:24:22Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/files-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"blog-feeds"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/blog/theme"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:23Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:23Z"}
      name: blog-feeds
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: ac3b53c0-aab0-420e-99c5-658205b0ab12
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
        terdut.ryuvia.com/applied: 1d611c17000a423d
      creationTimestamp: "2026-12-31T18:24:21Z"
      generation: 8
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"invoices"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:52Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:53Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 9fd39a78-de24-4d2f-a297-4e8e33f4d0e0
    spec:
      minReadySeconds: 10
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
      observedGeneration: 8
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
        terdut.ryuvia.com/applied: 86a8ec02273384d3
      creationTimestamp: "2026-12-31T18:24:23Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/held-secrets-hash': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"invoices-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:53Z"}
      name: invoices-mail
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 8d4d55fd-b281-45f5-8d23-8ca4248d770b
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
  /registry/deployments/search/orders:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/old-database: orders-db-app
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 2458f3068f563531
        terdut.ryuvia.com/applied: 991209071ce0a4f3
      creationTimestamp: "2026-12-31T18:24:21Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/old-database': {}}}, 'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: e3495f92-3b81-4ca9-a3ec-dc20b8dd99fe
    spec:
      minReadySeconds: 10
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
        terdut.ryuvia.com/applied: 308516257f130426
      creationTimestamp: "2026-12-31T18:24:25Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders-mail"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:46Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:47Z"}
      name: orders-mail
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: 57162a49-98a9-4e8f-83b2-a3c973a393bc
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
        terdut.ryuvia.com/applied: fc91691fbdffa8fa
      creationTimestamp: "2026-12-31T18:24:21Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"photos"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/photos"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:replicas': {}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:28Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:28Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: f6b33fbd-94c3-44b0-b151-89d8607375b6
    spec:
      minReadySeconds: 10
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
  /registry/deployments/search/store:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: 486c80b41d9c321e
        terdut.ryuvia.com/applied: 5acb61fe81ab6c43
      creationTimestamp: "2026-12-31T18:24:20Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"store"}': {.: {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:59Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:59Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 08cf6e59-1046-4b97-bb2d-49dcfd55713e
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: store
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
            app.kubernetes.io/instance: store
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: store
            platform.steward.sh/application: store
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: store
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - envFrom:
                - configMapRef:
                    name: store
                - secretRef:
                    name: store
                    optional: true
              image: registry.example.com/store:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: store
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
          serviceAccount: store
          serviceAccountName: store
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: store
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
  /registry/deployments/search/store-admin:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: 1ca55ccd82dc2150
        terdut.ryuvia.com/applied: c4e44089e6d90f67
      creationTimestamp: "2026-12-31T18:24:21Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store.admin
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"store-admin"}': {.: {}, 'f:args': {}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":4000,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:22Z"}
      name: store-admin
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 5fcc3300-a2ff-47b9-9577-b17ff8747b44
    spec:
      minReadySeconds: 10
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: store.admin
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: store
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: store
            platform.steward.sh/application: store.admin
            platform.steward.sh/process-of: store
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - podAffinityTerm:
                    labelSelector:
                      matchLabels:
                        platform.steward.sh/application: store.admin
                    matchLabelKeys:
                      - pod-template-hash
                    topologyKey: topology.kubernetes.io/zone
                  weight: 100
          automountServiceAccountToken: false
          containers:
            - args:
                - admin
              envFrom:
                - configMapRef:
                    name: store
                - secretRef:
                    name: store
                    optional: true
              image: registry.example.com/store:1
              imagePullPolicy: IfNotPresent
              lifecycle:
                preStop:
                  sleep:
                    seconds: 5
              name: store-admin
              ports:
                - containerPort: 4000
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
          serviceAccount: store
          serviceAccountName: store
          terminationGracePeriodSeconds: 35
          topologySpreadConstraints:
            - labelSelector:
                matchLabels:
                  platform.steward.sh/application: store.admin
              matchLabelKeys:
                - pod-template-hash
              maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: ScheduleAnyway
    status:
      availableReplicas: 1
      observedGeneration: 1
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/deployments/search/wiki:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        platform.steward.sh/key-sources: SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key
        platform.steward.sh/keys: SECRET_KEY SIGNING_KEY
        platform.steward.sh/migration: 95badebff59b2476
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 09f166c7cf6dd061
      creationTimestamp: "2026-12-31T18:25:51Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki"}': {.: {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:lifecycle': {'f:preStop': {'f:sleep': {'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:02Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:02Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 49494e04-46c8-4b85-b2cd-f003a2e82b96
    spec:
      minReadySeconds: 10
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
            platform.steward.sh/secrets-hash: 1425871141d939a216c1c65ccbb14275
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
        terdut.ryuvia.com/applied: 2d44f12d161ccf8a
      creationTimestamp: "2026-12-31T18:24:37Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/cache-image': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"cache"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":6379,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:37Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:37Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 9a7ee988-9a5b-4b5f-9cbe-e9d60a5b7f27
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
            platform.steward.sh/secrets-hash: 33bccb621acff8fb38c03b4aaa985060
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
        terdut.ryuvia.com/applied: 42de6ec6254b5eb4
      creationTimestamp: "2026-12-31T18:25:51Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:minReadySeconds': {}, 'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-index"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:51Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:25:52Z"}
      name: wiki-index
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: f4c91641-8c01-4d92-8846-91db60195a41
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
            platform.steward.sh/secrets-hash: 2faf37f5391990784d713897fd5aae72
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
        terdut.ryuvia.com/applied: bf4fb3fb304e3bab
      creationTimestamp: "2026-12-31T18:24:32Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0"}': {}, 'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:32Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:58Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: dbefe0dd-c6f4-447f-ae01-e725a636205b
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
        terdut.ryuvia.com/applied: 26bbe9858b2e506b
      creationTimestamp: "2026-12-31T18:24:41Z"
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
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:41Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:26:05Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 86cf977a-d795-4945-a2c9-5e5f13a4187b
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
  /registry/gateway.networking.k8s.io/httproutes/search/backoffice:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1a562dd340eee160
      creationTimestamp: "2026-12-31T18:28:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: 7e95fd42-d0cc-40a5-aca7-8bba72d38f93
    spec:
      hostnames:
        - store.example.com
      parentRefs:
        - group: gateway.networking.k8s.io
          kind: Gateway
          name: public
          namespace: edge
      rules:
        - {backendRefs: [{group: "", kind: Service, name: backoffice, port: 4000, weight: 1}], filters: [{extensionRef: {group: traefik.io, kind: Middleware, name: office}, type: ExtensionRef}], matches: [{path: {type: PathPrefix, value: /admin}}]}
  /registry/gateway.networking.k8s.io/httproutes/search/store:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2b4b988bffacc8c0
      creationTimestamp: "2026-12-31T18:24:24Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:32Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:26:16Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 39b6697f-24e0-488e-9443-95d475fd09a7
    spec:
      hostnames:
        - store.example.com
      parentRefs:
        - group: gateway.networking.k8s.io
          kind: Gateway
          name: public
          namespace: edge
      rules:
        - {backendRefs: [{group: "", kind: Service, name: store, port: 8080, weight: 1}], filters: [{extensionRef: {group: traefik.io, kind: Middleware, name: office}, type: ExtensionRef}], matches: [{path: {type: PathPrefix, value: /}}]}
        - {backendRefs: [{group: "", kind: Service, name: store-admin, port: 4000, weight: 1}], filters: [{extensionRef: {group: traefik.io, kind: Middleware, name: office}, type: ExtensionRef}], matches: [{path: {type: PathPrefix, value: /admin}}]}
    status:
      parents:
        - conditions:
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 2, reason: Accepted, status: "True", type: Accepted}
            - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 2, reason: ResolvedRefs, status: "True", type: ResolvedRefs}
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
        terdut.ryuvia.com/applied: 1282c5e91ae0ea79
      creationTimestamp: "2026-12-31T18:24:41Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: autoscaling/v2, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:maxReplicas': {}, 'f:metrics': {}, 'f:minReplicas': {}, 'f:scaleTargetRef': {'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:41Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: e98a48ee-b191-4509-b47a-b857cb476b96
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
        login: staff
        platform.steward.sh/route-annotations: login
        terdut.ryuvia.com/applied: edf7b7051fffeaa4
      creationTimestamp: "2026-12-31T18:25:52Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cert-manager.io/cluster-issuer': {}, 'f:login': {}, 'f:platform.steward.sh/route-annotations': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:ingressClassName': {}, 'f:rules': {}, 'f:tls': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:52Z"}
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:loadBalancer': {'f:ingress': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:26:09Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 892f4b99-a1a5-4643-b8a0-bb87bd430e53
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
        platform.steward.sh/migration: c8187bc88bc8da2f
        platform.steward.sh/request: 521d35aa435e73b5
        platform.steward.sh/revision: "2"
        platform.steward.sh/revision-id: e28344ffb0f34641
        terdut.ryuvia.com/applied: aceedf1d4487e03d
      creationTimestamp: "2026-12-31T18:28:17Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"12a63635-d1dc-4c54-abeb-470faa7cd5d1"}': {}, 'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"held-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:17Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}, 'f:failed': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:18Z"}
      name: held-migration
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: held-db, uid: 12a63635-d1dc-4c54-abeb-470faa7cd5d1}
      uid: 1df9dc77-4461-47af-8140-1a8353badc8e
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
          batch.kubernetes.io/controller-uid: 1df9dc77-4461-47af-8140-1a8353badc8e
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: held
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: held
            batch.kubernetes.io/controller-uid: 1df9dc77-4461-47af-8140-1a8353badc8e
            batch.kubernetes.io/job-name: held-migration
            controller-uid: 1df9dc77-4461-47af-8140-1a8353badc8e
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
              image: registry.example.com/terdut-operator:v0.6.0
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
      startTime: "2026-12-31T18:28:18Z"
  /registry/jobs/payments/shop.drill-start:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/drill-run: 2026-12-31T18:28:34Z 826d457025b819c0
        terdut.ryuvia.com/applied: cff81e13932afa04
      creationTimestamp: "2026-12-31T18:28:35Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:limits': {'f:cpu': {}, 'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:35Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:39Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
    spec:
      backoffLimit: 2
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podReplacementPolicy: TerminatingOrFailed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            batch.kubernetes.io/controller-uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
            batch.kubernetes.io/job-name: shop.drill-start
            controller-uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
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
      completionTime: "2026-12-31T18:28:39Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-31T18:28:38Z"
      succeeded: 1
  /registry/jobs/search/photos.restore:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/claim-size: 5368709120 5368709120
        platform.steward.sh/made-for: 9dd35dfd-aa2f-4566-842a-fa171c23c926
        platform.steward.sh/request: 521d35aa435e73b5
        platform.steward.sh/restore: restic_search.photos-data-20261231t182419-e03d12
        platform.steward.sh/template-hash: 488d7853348b5a6f
        terdut.ryuvia.com/applied: dfeea3c91f4f0994
      creationTimestamp: "2026-12-31T18:28:30Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/claim-size': {}, 'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/template-hash': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:add': {}, 'f:drop': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:30Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:startTime': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:33Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 5a268dae-7319-47e3-9b73-323ce392a63a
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
          batch.kubernetes.io/controller-uid: 5a268dae-7319-47e3-9b73-323ce392a63a
      suspend: false
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
            platform.steward.sh/defaults: "3"
            platform.steward.sh/made-for: restic_search.photos-data-20261231t182419-e03d12
          labels:
            app.kubernetes.io/instance: photos
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: photos
            batch.kubernetes.io/controller-uid: 5a268dae-7319-47e3-9b73-323ce392a63a
            batch.kubernetes.io/job-name: photos.restore
            controller-uid: 5a268dae-7319-47e3-9b73-323ce392a63a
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
                - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.photos-data-20261231t182419-e03d12'}
                - {name: SOURCE, value: restic_search.photos-data-20261231t182419-e03d12}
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
      startTime: "2026-12-31T18:28:33Z"
  /registry/jobs/search/wiki-migration:
    apiVersion: batch/v1
    kind: Job
    metadata:
      annotations:
        platform.steward.sh/migration: 95badebff59b2476
        platform.steward.sh/revision: "1"
        platform.steward.sh/revision-id: a74a9c86e728b0f2
        terdut.ryuvia.com/applied: 97d5632a36b61711
      creationTimestamp: "2026-12-31T18:26:59Z"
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
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/migration': {}, 'f:platform.steward.sh/revision': {}, 'f:platform.steward.sh/revision-id': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}, 'k:{"uid":"c1538f6e-e7b1-4062-a348-48992568f1c3"}': {}}}, 'f:spec': {'f:activeDeadlineSeconds': {}, 'f:backoffLimit': {}, 'f:podFailurePolicy': {'f:rules': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/process-of': {}, 'f:platform.steward.sh/volume': {}}}, 'f:spec': {'f:affinity': {'f:podAffinity': {'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"wiki-migration"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/var/lib/wiki"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:initContainers': {'k:{"name":"wait"}': {.: {}, 'f:args': {}, 'f:image': {}, 'f:name': {}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}}}, 'f:restartPolicy': {}, 'f:securityContext': {'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:volumes': {'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {'f:claimName': {}}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:59Z"}
        - {apiVersion: batch/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {}, 'f:startTime': {}, 'f:succeeded': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:27:01Z"}
      name: wiki-migration
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: c1538f6e-e7b1-4062-a348-48992568f1c3}
      uid: 2b32e8af-5ed7-4e1d-82b7-d5fca43231f6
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
          batch.kubernetes.io/controller-uid: 2b32e8af-5ed7-4e1d-82b7-d5fca43231f6
      suspend: false
      template:
        metadata:
          annotations:
            platform.steward.sh/defaults: "3"
          labels:
            app.kubernetes.io/instance: wiki
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: wiki
            batch.kubernetes.io/controller-uid: 2b32e8af-5ed7-4e1d-82b7-d5fca43231f6
            batch.kubernetes.io/job-name: wiki-migration
            controller-uid: 2b32e8af-5ed7-4e1d-82b7-d5fca43231f6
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
              image: registry.example.com/terdut-operator:v0.6.0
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
      completionTime: "2026-12-31T18:27:00Z"
      conditions:
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: SuccessCriteriaMet}
        - {lastProbeTime: null, lastTransitionTime: null, status: "True", type: Complete}
      startTime: "2026-12-31T18:27:00Z"
      succeeded: 1
  /registry/limitranges/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: LimitRange
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a32dec2d99744122
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-31T18:24:19Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:limits': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: db025ae4-56d3-4b0d-9ead-57fb834d91ac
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
        terdut.ryuvia.com/applied: 11b37b8b5a3bc026
      creationTimestamp: "2026-12-31T18:24:36Z"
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
        - {apiVersion: monitoring.coreos.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:receivers': {}, 'f:route': {'f:groupBy': {}, 'f:matchers': {}, 'f:receiver': {}, 'f:repeatInterval': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:36Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 654f71a2-42b5-47a4-b942-f9d0f4873eec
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
        terdut.ryuvia.com/applied: ea282ac5d6287f63
      creationTimestamp: "2026-12-31T18:24:26Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:26Z"}
      name: held-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 6197a0e5-bcfe-475c-9cc2-ac2b14507e63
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
        terdut.ryuvia.com/applied: a7bb0feabb8b1d7e
      creationTimestamp: "2026-12-31T18:24:35Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:35Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: b2344a55-701d-47e8-8297-9091a734b3d4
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
        terdut.ryuvia.com/applied: 9605d54618cfa928
      creationTimestamp: "2026-12-31T18:24:35Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:app.kubernetes.io/component': {}, 'f:app.kubernetes.io/name': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:35Z"}
      name: shop.queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 462d4f93-7955-4154-9eef-df35b14d8be6
    spec:
      podMetricsEndpoints:
        - port: prometheus
      selector:
        matchLabels:
          app.kubernetes.io/component: rabbitmq
          app.kubernetes.io/name: shop-queue
  /registry/monitoring.coreos.com/podmonitors/search/copy-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 119bdb0c5710ef25
      creationTimestamp: "2026-12-31T18:24:18Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"6eccf969-a247-4f3c-9420-2d45061379a9"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
      name: copy-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: copy, uid: 6eccf969-a247-4f3c-9420-2d45061379a9}
      uid: 1f4a4277-40ea-47fe-8600-a1a5c6ad8a62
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
        terdut.ryuvia.com/applied: 96b63fa59e0a355d
        terdut.ryuvia.com/owner: Cluster/invoices-db
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":null},"spec":{"podMetricsEndpoints":[{"port":"metrics"}],"selector":{"matchLabels":{"cnpg.io/cluster":"invoices-db"}}}}'
      creationTimestamp: "2026-12-31T18:28:50Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f84c7f93-0229-45ef-8824-35edee0aef6b"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:50Z"}
      name: invoices-db.retained
      namespace: search
      ownerReferences:
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: invoices-db, uid: f84c7f93-0229-45ef-8824-35edee0aef6b}
      uid: 8d972c13-1c8f-4b31-9264-ba786fd897ed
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
        terdut.ryuvia.com/applied: 1a74ff21c9d72f51
      creationTimestamp: "2026-12-31T18:24:19Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"4abad2da-e516-4864-ae3d-40d1f67d1d56"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
      name: repaired-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 4abad2da-e516-4864-ae3d-40d1f67d1d56}
      uid: d29e81b5-b3bf-4276-8984-0e6029fd4c75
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
        terdut.ryuvia.com/applied: 4503ba94289808e7
      creationTimestamp: "2026-12-31T18:24:32Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {'f:matchLabels': {'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:32Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 1a96e38e-1692-4545-ae33-5581a5257564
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
        terdut.ryuvia.com/applied: f6eed194e1ecc173
      creationTimestamp: "2026-12-31T18:24:25Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:19Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 65d03adb-66e4-4945-a0fb-a375bf04beb8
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
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/held. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: less than 5 % of a volume of database held-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/held. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io held-db.', summary: less than 15 % of a volume of database held-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"held-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of held holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application payments/held.', summary: more than 80 % of the connections of database held-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"held-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"held-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of held, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"(held|held-mail)-[a-z0-9]+-[a-z0-9]{5}|held-db-[0-9]+|held-report-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(held|held-mail)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: held, namespace: payments, severity: warning, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 74cc48e866966367
      creationTimestamp: "2026-12-31T18:24:34Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:35Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 12b8622d-fccc-4e76-96d0-545d1a34bf02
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
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/shop. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: less than 5 % of a volume of database shop-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/shop. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: less than 15 % of a volume of database shop-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of shop holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application payments/shop.', summary: more than 80 % of the connections of database shop-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"shop-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"shop-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: 'kubectl -n payments describe application.platform.steward.sh shop says why. If it does not return, rebuild it as docs/operate/availability.md says.', summary: 'database shop-db lacks a standby{{ range query `max by (pod) (label_replace(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}, "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}, and cannot lose another instance'}, expr: '0 < max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) < 2', for: 15m, labels: {application: shop, namespace: payments, severity: warning, standbys: some, team: payments}}
            - {alert: DatabaseDegraded, annotations: {description: 'Its writes wait for one, or have no copy if it has the settings of an earlier release. kubectl -n payments describe application.platform.steward.sh shop says why.', summary: 'database shop-db has no standby{{ range query `max by (pod) (label_replace(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}, "pod", "$1", "persistentvolumeclaim", "(.+)")) unless on (pod) (cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0 or cnpg_pg_replication_is_wal_receiver_up{namespace="payments",pod=~"shop-db-[0-9]+"} == 1)` | sortByLabel "pod" }} ({{ .Labels.pod }}){{ end }}'}, expr: 'max(cnpg_pg_replication_streaming_replicas{namespace="payments",pod=~"shop-db-[0-9]+"} and on (pod) cnpg_pg_replication_in_recovery{namespace="payments",pod=~"shop-db-[0-9]+"} == 0) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, standbys: none, team: payments}}
            - {alert: DatabaseSharesNode, annotations: {description: 'Its writes wait if that node is lost. Set spec.database.antiAffinity of Application payments/shop to Required if the cluster has three nodes, or to Preferred to accept that.', summary: 'instances of database shop-db share node {{ $labels.node }}'}, expr: 'count by (node) (max by (node, pod) (kube_pod_info{namespace="payments",pod=~"shop-db-[0-9]+",node!=""})) > 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not backed up, and WAL fills the volume. Check the ObjectStore, and see kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: database shop-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="payments",pod=~"shop-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="payments",pod=~"shop-db-[0-9]+"}) > 0', for: 15m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'Look at the last ones: kubectl -n payments get backups.postgresql.cnpg.io, and describe the one that failed. Then take one with kubectl terdut backup -n payments shop.', summary: database shop-db has no backup of the last 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="payments",pod=~"shop-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: RestoreDrillOverdue, annotations: {description: 'See the condition RestoreVerified in kubectl -n payments describe application.platform.steward.sh shop. If that shows no cause, the operator may not run, or the Application is paused.', summary: 'a restore drill of database shop-db is due, and has no result'}, expr: vector(time()) > 1798748914, for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheDown, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: 'shop-cache is down: none of its pods is ready'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: CacheDegraded, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: cache shop-cache serves with fewer instances than it should have}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="rfr-shop-cache"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: CacheHasNoMaster, annotations: {description: The Redis operator moves the Service only while all servers and Sentinels run. kubectl -n payments describe application.platform.steward.sh shop says which does not., summary: 'cache shop-cache is down: its Service leads to no master'}, expr: 'count(kube_endpoint_info{namespace="payments",endpoint="shop-cache"} or kube_endpointslice_info{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}"}) unless count(kube_endpoint_address{namespace="payments",endpoint="shop-cache",ready="true"} or kube_endpointslice_endpoints{namespace="payments",endpointslice=~"shop-cache-[a-z0-9]{5}",ready="true"}) unless max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="rfr-shop-cache"}) == 0', for: 3m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDown, annotations: {description: See kubectl -n payments describe rabbitmqcluster shop-queue., summary: 'queue shop-queue is down: it has no majority of ready instances'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) <= 0.5', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDegraded, annotations: {description: The classic queues of the missing instance are unavailable. kubectl -n payments describe application.platform.steward.sh shop says why., summary: queue shop-queue serves with fewer instances than it should have}, expr: '0.5 < max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) / max(kube_statefulset_replicas{namespace="payments",statefulset="shop-queue-server"}) < 1', for: 15m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: QueueBlocked, annotations: {description: 'Whatever publishes hangs until the consumers catch up, so check that they run. For more memory, raise spec.queue.size of Application payments/shop. If QueueDiskNearlyFull fires too, have the platform team raise spec.persistence.storage of RabbitmqCluster payments/shop-queue.', summary: 'queue shop-queue blocks all publishers: it lacks memory or disk space'}, expr: 'max(last_over_time({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="payments",pod=~"shop-queue-server-[0-9]+"}[2m])) == 1', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: QueueDiskNearlyFull, annotations: {description: 'RabbitMQ blocks all publishers before it is full. Check that the consumers keep up, or have the platform team raise spec.persistence.storage of RabbitmqCluster payments/shop-queue.', summary: a disk of queue shop-queue is nearly full}, expr: 'min(rabbitmq_disk_space_available_bytes{namespace="payments",pod=~"shop-queue-server-[0-9]+"} / rabbitmq_disk_space_available_limit_bytes{namespace="payments",pod=~"shop-queue-server-[0-9]+"}) < 1.5', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoQueueMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor payments/shop.queue, and look for an error on its page of targets.', summary: 'nobody notices when queue shop-queue blocks its publishers: Prometheus has no metrics of it'}, expr: 'max(kube_statefulset_status_replicas_ready{namespace="payments",statefulset="shop-queue-server"}) > 0 unless count({__name__=~"rabbitmq_alarms_(memory_used|free_disk_space)_watermark",namespace="payments",pod=~"shop-queue-server-[0-9]+"})', for: 1h, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of shop, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="payments",pod=~"rfr-shop-cache-[0-9]|(shop|shop-cache)-[a-z0-9]+-[a-z0-9]{5}|shop-db-[0-9]+|shop-queue-server-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="payments",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="payments",created_by_kind="ReplicaSet",created_by_name=~"(shop|shop-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="payments"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="payments"} > 0', for: 1m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
  /registry/monitoring.coreos.com/prometheusrules/search/backoffice:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0e79d5071594a820
      creationTimestamp: "2026-12-31T18:28:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: 75cc7f5f-1c9c-43a4-acc6-dee8aac40bc7
    spec:
      groups:
        - interval: 1m
          name: backoffice
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="backoffice",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="backoffice"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="backoffice",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="backoffice",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="backoffice",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="backoffice"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="backoffice",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="backoffice",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="backoffice",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="backoffice",status!=""}[5m])) / 5', labels: {application: backoffice, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="backoffice",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="backoffice"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="backoffice",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="backoffice",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="backoffice",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="backoffice"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="backoffice",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="backoffice",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="backoffice",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="backoffice",status=~"5.."}[5m])) / 5', labels: {application: backoffice, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search backoffice) and at the errors in kubectl terdut logs -n search backoffice.', summary: backoffice answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[6h]) >= 10)', labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search backoffice) and at the errors in kubectl terdut logs -n search backoffice.', summary: backoffice has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[3d]) >= 10)', labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search backoffice) and at the errors in kubectl terdut logs -n search backoffice., summary: backoffice failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="backoffice"}[1d]) >= 10', labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of backoffice answers Prometheus any more}, expr: 'max(up{namespace="search",job="backoffice"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[1d])', for: 15m, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/backoffice, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to backoffice fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="backoffice"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="backoffice"}[1d])', for: 1h, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh backoffice says why., summary: 'backoffice is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="backoffice"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="backoffice"}) > 0', for: 5m, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh backoffice says why., summary: backoffice serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="backoffice"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="backoffice"})', for: 15m, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search backoffice --process workload --previous., summary: a pod of backoffice ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="backoffice",pod=~"backoffice-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of backoffice, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(backoffice)-[a-z0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(backoffice)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: backoffice, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/blog:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4ed7daca0f5c62e6
      creationTimestamp: "2026-12-31T18:24:23Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:22Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 06bae634-4f58-4a37-871b-3bfec9a2d19e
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
        terdut.ryuvia.com/applied: ba2b5ed9e12f4878
      creationTimestamp: "2026-12-31T18:24:18Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"6eccf969-a247-4f3c-9420-2d45061379a9"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
      name: copy
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: copy, uid: 6eccf969-a247-4f3c-9420-2d45061379a9}
      uid: 45b2b2b4-493d-487b-81d5-0f263a768a7e
    spec:
      groups:
        - interval: 1m
          name: copy
          rules:
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io copy-db., summary: 'database copy-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"copy-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"copy-db-[0-9]+"} == 1)', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/copy-db, and see kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: 'nobody notices when database copy-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"copy-db-[0-9]+"}[1d]))', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/copy. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: less than 5 % of a volume of database copy-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/copy. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io copy-db.', summary: less than 15 % of a volume of database copy-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"copy-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of copy holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/copy.', summary: more than 80 % of the connections of database copy-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"copy-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"copy-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: copy, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of copy, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"copy-db-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: copy, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/invoices:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 83a9e9c01b66f27f
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:51Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 8afa7419-fd8f-4ff5-a14e-c89f06b23148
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
        terdut.ryuvia.com/applied: da57d497808d643d
        terdut.ryuvia.com/owner: Cluster/invoices-db
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":null},"spec":{"groups":[{"interval":"1m","name":"invoices","rules":[{"alert":"DatabaseVolumeNearlyFull","annotations":{"description":"It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.","summary":"less than 15 % of a volume of database invoices-db is free"},"expr":"min(kubelet_volume_stats_available_bytes{namespace=\"search\",persistentvolumeclaim=~\"invoices-db-[0-9]+\"} / kubelet_volume_stats_capacity_bytes{namespace=\"search\",persistentvolumeclaim=~\"invoices-db-[0-9]+\"}) \u003c 0.15","for":"5m","labels":{"application":"invoices","namespace":"search","severity":"warning","team":"search"}},{"alert":"DatabaseArchivingFails","annotations":{"description":"It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.","summary":"database invoices-db cannot archive its WAL"},"expr":"max(cnpg_pg_stat_archiver_last_failed_time{namespace=\"search\",pod=~\"invoices-db-[0-9]+\"} - cnpg_pg_stat_archiver_last_archived_time{namespace=\"search\",pod=~\"invoices-db-[0-9]+\"}) \u003e 0","for":"15m","labels":{"application":"invoices","namespace":"search","severity":"warning","team":"search"}}]}]}}'
      creationTimestamp: "2026-12-31T18:28:50Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f84c7f93-0229-45ef-8824-35edee0aef6b"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:50Z"}
      name: invoices-db.retained
      namespace: search
      ownerReferences:
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: invoices-db, uid: f84c7f93-0229-45ef-8824-35edee0aef6b}
      uid: 49f083e4-2d26-4bd6-a234-9b88153a2a98
    spec:
      groups:
        - interval: 1m
          name: invoices
          rules:
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.', summary: less than 15 % of a volume of database invoices-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"invoices-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"invoices-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'It was retained from Application invoices. See kubectl -n search describe cluster.postgresql.cnpg.io invoices-db, and have the platform team repair, hibernate or delete it.', summary: database invoices-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="search",pod=~"invoices-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="search",pod=~"invoices-db-[0-9]+"}) > 0', for: 15m, labels: {application: invoices, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/orders:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2270ff5136aa3877
      creationTimestamp: "2026-12-31T18:24:28Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:46Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: f3724139-72a8-4de0-8d5a-207be373f776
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
        terdut.ryuvia.com/applied: 870e18ae36a8213b
      creationTimestamp: "2026-12-31T18:24:23Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:29Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 867f88cb-40c1-41da-affa-cde89d8db3b4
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
        terdut.ryuvia.com/applied: 0334d71dfba4dfa9
      creationTimestamp: "2026-12-31T18:24:18Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"4abad2da-e516-4864-ae3d-40d1f67d1d56"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
      name: repaired
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: repaired, uid: 4abad2da-e516-4864-ae3d-40d1f67d1d56}
      uid: d8a73720-eba4-41a2-a5d2-3d18a2fc1184
    spec:
      groups:
        - interval: 1m
          name: repaired
          rules:
            - {alert: DatabaseDown, annotations: {description: See kubectl -n search describe cluster.postgresql.cnpg.io repaired-db., summary: 'database repaired-db is down: no primary answers'}, expr: 'max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d])) unless max(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_pg_replication_in_recovery{namespace="search",pod=~"repaired-db-[0-9]+"} == 1 unless on (pod) cnpg_collector_fencing_on{namespace="search",pod=~"repaired-db-[0-9]+"} == 1)', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NoDatabaseMetrics, annotations: {description: 'Check that Prometheus selects PodMonitor search/repaired-db, and see kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: 'nobody notices when database repaired-db fails: Prometheus has no metrics of it'}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) > 3600 unless max(last_over_time(cnpg_collector_up{namespace="search",pod=~"repaired-db-[0-9]+"}[1d]))', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/repaired. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: less than 5 % of a volume of database repaired-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/repaired. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io repaired-db.', summary: less than 15 % of a volume of database repaired-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"repaired-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of repaired holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/repaired.', summary: more than 80 % of the connections of database repaired-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"repaired-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"repaired-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of repaired, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"repaired-db-[0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: repaired, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/store:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 10a869b8328ca9ce
      creationTimestamp: "2026-12-31T18:24:25Z"
      generation: 2
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:59Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 58b75d42-3b12-4720-992d-7324fa1e1267
    spec:
      groups:
        - interval: 1m
          name: store
          rules:
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="store",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="store"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="store",code!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="store",code!=""}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="store",http_response_status_code!=""}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="store"}[5m]), "matches", "yes", "http.response.status_code", ".+") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="store",status!=""}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="store",status!=""}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="store",status_code!=""}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="store",status!=""}[5m])) / 5', labels: {application: store, namespace: search}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase({__name__="http_server_request_duration_seconds_count",namespace="search",job="store",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_seconds_count",namespace="search",job="store"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="store",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="store",code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_server_request_duration_count",namespace="search",job="store",http_response_status_code=~"5.."}[5m])) / 5 or sum(label_replace(increase({__name__="http.server.request.duration_count",namespace="search",job="store"}[5m]), "matches", "yes", "http.response.status_code", "5..") unless on (matches) vector(1)) / 5 or sum(increase({__name__="http_server_requests_seconds_count",namespace="search",job="store",status=~"5.."}[5m])) / 5 or sum(increase({__name__="django_http_responses_total_by_status_total",namespace="search",job="store",status=~"5.."}[5m])) / 5 or sum(increase({__name__="http_request_duration_seconds_count",namespace="search",job="store",status_code=~"5.."}[5m])) / 5 or sum(increase({__name__="http_requests_total",namespace="search",job="store",status=~"5.."}[5m])) / 5', labels: {application: store, namespace: search}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.5 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl terdut history -n search store) and at the errors in kubectl terdut logs -n search store.', summary: store answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[1h]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[5m]) > 14.4 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[6h]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[30m]) > 6 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[6h]) >= 10)', labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.5 % in 30 days is missed. Look at what changed last (kubectl terdut history -n search store) and at the errors in kubectl terdut logs -n search store.', summary: store has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[1d]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[2h]) > 3 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[3d]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[6h]) > 1 * (1 - 99.5 / 100) and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[3d]) >= 10)', labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl terdut history -n search store) and at the errors in kubectl terdut logs -n search store., summary: store failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="search",application="store"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="search",application="store"}[1d]) >= 10', labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: MetricsDown, annotations: {description: 'The pods may hang, and failed requests go unnoticed. The page of targets in Prometheus has the error.', summary: no pod of store answers Prometheus any more}, expr: 'max(up{namespace="search",job="store"}) == 0 and on() last_over_time(application:http_requests:increase1m{namespace="search",application="store"}[1d])', for: 15m, labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds no request counter that it knows. Check port, path and requestCounter in spec.observability.metrics of Application search/store, or set enabled: false there. If the program has dots in the names of its metrics and labels, write them there too.', summary: 'nobody notices when requests to store fail: it has no metrics of them'}, expr: 'max(up{namespace="search",job="store"}) unless on() last_over_time(application:http_requests:increase1m{namespace="search",application="store"}[1d])', for: 1h, labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n search describe application.platform.steward.sh store says why., summary: 'store is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="store"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="store"}) > 0', for: 5m, labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: PodsDegraded, annotations: {description: kubectl -n search describe application.platform.steward.sh store says why., summary: store serves with fewer pods than it should have}, expr: '0 < max(kube_deployment_status_replicas_ready{namespace="search",deployment="store"}) < max(kube_deployment_spec_replicas{namespace="search",deployment="store"})', for: 15m, labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: CrashLooping, annotations: {description: It was restarted three times within half an hour. See kubectl terdut logs -n search store --process workload --previous., summary: a pod of store ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="search",container="store",pod=~"store-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of store, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"(store)-[a-z0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: store, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(store)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: store, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/prometheusrules/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: afe28365f06a42d2
      creationTimestamp: "2026-12-31T18:24:32Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:53Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: ab7dc1e6-5ae0-4e42-afbd-2329b6927d08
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
            - {alert: DatabaseVolumeFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/wiki. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: less than 5 % of a volume of database wiki-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.05', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application search/wiki. If the volume fills quickly, look for a missing standby, or WAL that is not archived: kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: less than 15 % of a volume of database wiki-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of wiki holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application search/wiki.', summary: more than 80 % of the connections of database wiki-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="search",pod=~"wiki-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="search",pod=~"wiki-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseArchivingFails, annotations: {description: 'New data is not backed up, and WAL fills the volume. Check the ObjectStore, and see kubectl -n search describe cluster.postgresql.cnpg.io wiki-db.', summary: database wiki-db cannot archive its WAL}, expr: 'max(cnpg_pg_stat_archiver_last_failed_time{namespace="search",pod=~"wiki-db-[0-9]+"} - cnpg_pg_stat_archiver_last_archived_time{namespace="search",pod=~"wiki-db-[0-9]+"}) > 0', for: 15m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'Look at the last ones: kubectl -n search get backups.postgresql.cnpg.io, and describe the one that failed. Then take one with kubectl terdut backup -n search wiki.', summary: database wiki-db has no backup of the last 26 hours}, expr: 'time() - min(kube_persistentvolumeclaim_created{namespace="search",persistentvolumeclaim=~"wiki-db-[0-9]+"}) > 26 * 3600 unless time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="search",pod=~"wiki-db-[0-9]+"}) <= 26 * 3600', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheDown, annotations: {description: kubectl -n search describe application.platform.steward.sh wiki says why., summary: 'wiki-cache is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="search",deployment="wiki-cache"}) == 0 and max(kube_deployment_spec_replicas{namespace="search",deployment="wiki-cache"}) > 0', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: CacheNearlyFull, annotations: {description: 'It refuses new keys and jobs when it is full. Check that the workers keep up, or raise spec.cache.size of Application search/wiki.', summary: cache wiki-cache is more than 90 % full}, expr: 'max(container_memory_rss{namespace="search",pod=~"wiki-cache-[a-z0-9]+-[a-z0-9]{5}",container="cache"}) > 0.9 * 402653184', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeFull, annotations: {description: Raise its storage in Application search/wiki., summary: 'less than 5 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 5', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeNearlyFull, annotations: {description: Raise its storage in Application search/wiki., summary: 'less than 15 % of volume {{ $labels.persistentvolumeclaim }} is free'}, expr: '100 * min by (persistentvolumeclaim) (kubelet_volume_stats_available_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"} / kubelet_volume_stats_capacity_bytes{namespace="search",persistentvolumeclaim=~"wiki-cache|wiki-data"}) < 15', for: 5m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: VolumeBackupTooOld, annotations: {description: The condition VolumeBackupReady in kubectl -n search describe application.platform.steward.sh wiki says why., summary: the volume of wiki has no backup of the last 26 hours}, expr: vector(time() - 1798741583) > 26 * 3600, for: 1h, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: NodeLost, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: 'node {{ $labels.node }} has pods of wiki, and does not answer'}, expr: 'count by (node) (kube_pod_info{namespace="search",pod=~"rfr-wiki-cache-[0-9]|(wiki|wiki-index|wiki-cache)-[a-z0-9]+-[a-z0-9]{5}|wiki-db-[0-9]+|wiki-tidy-[0-9]+-[a-z0-9]{5}"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0 unless on (pod) kube_pod_status_phase{namespace="search",phase=~"Succeeded|Failed"} == 1)', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
            - {alert: DownOnLostNode, annotations: {description: 'Jobs and pods with a volume wait for it. If it will not return, have the platform team power it off, and then delete the Node or run kubectl taint node {{ $labels.node }} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute.', summary: '{{ $labels.deployment }} is down, because node {{ $labels.node }} does not answer'}, expr: 'count by (deployment, node) (label_replace(kube_pod_info{namespace="search",created_by_kind="ReplicaSet",created_by_name=~"(wiki|wiki-index|wiki-cache)-[a-z0-9]+"} and on (node) kube_node_status_condition{condition="Ready",status="true"} == 0, "deployment", "$1", "created_by_name", "(.+)-[a-z0-9]+")) and on (deployment) kube_deployment_status_replicas_ready{namespace="search"} == 0 and on (deployment) kube_deployment_spec_replicas{namespace="search"} > 0', for: 1m, labels: {application: wiki, namespace: search, severity: warning, team: search}}
  /registry/monitoring.coreos.com/servicemonitors/payments/held:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7572700b63dcc476
      creationTimestamp: "2026-12-31T18:25:48Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:48Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 144293bf-d936-483d-bba8-2454666b4b55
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
        terdut.ryuvia.com/applied: 7eb2063d0db5997a
      creationTimestamp: "2026-12-31T18:24:42Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:42Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 94dafe29-9773-4e44-9b9a-5eba70f2a9c9
    spec:
      endpoints:
        - interval: 15s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: shop
  /registry/monitoring.coreos.com/servicemonitors/search/backoffice:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c490ba8f055b2be4
      creationTimestamp: "2026-12-31T18:28:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: b443a00b-1eb2-406f-98a0-e3cc4dbb80f7
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: backoffice
  /registry/monitoring.coreos.com/servicemonitors/search/blog:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f6369205aeff89bb
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:24Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 786b0113-6004-4f95-96cd-1d27b5efa5bf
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
        terdut.ryuvia.com/applied: f0055bf757dd5b30
      creationTimestamp: "2026-12-31T18:24:25Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:25Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 13d31e43-b0c0-4a82-8404-7465c6044887
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: invoices
  /registry/monitoring.coreos.com/servicemonitors/search/orders:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 48bb4fac4909856a
      creationTimestamp: "2026-12-31T18:24:29Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:29Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: 1a5a2348-c5ca-4d54-adc5-c4bb5f7a1853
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
        terdut.ryuvia.com/applied: 5d0a971739747dbc
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:24Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 5cf6d264-482a-44a0-8261-e6f9b911205a
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: photos
  /registry/monitoring.coreos.com/servicemonitors/search/store:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3a237a0706515b24
      creationTimestamp: "2026-12-31T18:24:27Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:27Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: edd499b3-d1d7-47f7-99ea-8f2177ec20ca
    spec:
      endpoints:
        - interval: 30s
          path: /metrics
          port: http
      fallbackScrapeProtocol: PrometheusText0.0.4
      selector:
        matchLabels:
          platform.steward.sh/application: store
  /registry/monitoring.coreos.com/servicemonitors/search/wiki:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4f5eab8d4e8343ed
      creationTimestamp: "2026-12-31T18:25:52Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:fallbackScrapeProtocol': {}, 'f:selector': {'f:matchLabels': {'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:52Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 38febb20-7b12-40b9-b032-0d63fd4e5bf3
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
      creationTimestamp: "2026-12-31T18:24:01Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: 5105859f-d009-4778-8833-5c25eecd097d
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-31T18:24:01Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: 1b1bf8e1-2670-4ffd-b036-8d3570d25a93
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/platform:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-31T18:24:05Z"
      labels:
        kubernetes.io/metadata.name: platform
      name: platform
      uid: 9cf42c2e-5dae-4c9d-a1d7-039e1c4196a3
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-31T18:24:01Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: 5fc0b723-2908-428c-9cd7-38e5900fe749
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
        tendtech.io/app-ref: invoice-bot/230e19aa-63c9-45b5-9b4d-48ad3f366e97
        tendtech.io/owner: alice
        terdut.ryuvia.com/applied: 54955f5ab158e579
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-31T18:24:15Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        kubernetes.io/metadata.name: tend-app-invoice-bot
        pod-security.kubernetes.io/enforce: restricted
        tendtech.io/app: invoice-bot
        tendtech.io/env: sandbox
        tendtech.io/generated-by: tend-operator
        tendtech.io/owner: alice
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/app-ref': {}, 'f:tendtech.io/owner': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:pod-security.kubernetes.io/enforce': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/env': {}, 'f:tendtech.io/generated-by': {}, 'f:tendtech.io/owner': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:15Z"}
      name: tend-app-invoice-bot
      uid: fdaf7c3a-d611-465d-8724-7ce94a11de51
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
        terdut.ryuvia.com/applied: 640ce0b28ef4aec2
      creationTimestamp: "2026-12-31T18:24:21Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: held.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 8a3ca096-5b95-4136-8aa9-1fa5252b2725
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
        terdut.ryuvia.com/applied: 9e657064644a44ad
      creationTimestamp: "2026-12-31T18:24:20Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: held.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: fd35e3f6-118e-4327-9f00-f1d6f24b2096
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
        terdut.ryuvia.com/applied: 5fa3cb854a572c4f
      creationTimestamp: "2026-12-31T18:24:20Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: held.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: e31b4366-44a3-417b-99e9-9891e39641a4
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
        terdut.ryuvia.com/applied: 50fa932905329c2f
      creationTimestamp: "2026-12-31T18:24:39Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:39Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: c6fc3c1c-c813-4bd0-a0bf-0123891164bf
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
        terdut.ryuvia.com/applied: f5de34503dd15ba9
      creationTimestamp: "2026-12-31T18:24:23Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:23Z"}
      name: shop.database
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 8a392178-c0b1-4846-957f-897583a96c30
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
        terdut.ryuvia.com/applied: b1e127d340eb0232
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:23Z"}
      name: shop.drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 6bf2179e-8ea7-4f5f-8d0e-c5b473625500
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
        terdut.ryuvia.com/applied: b11d7ef8907edd18
      creationTimestamp: "2026-12-31T18:24:22Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: shop.processes
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 0a79cce8-2416-4a8b-865e-d432fe9d587d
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
        terdut.ryuvia.com/applied: 54556130c4fe8a2f
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:24Z"}
      name: shop.queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 8168a2de-6a2d-4f79-a15c-c2674a3361ed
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
        terdut.ryuvia.com/applied: 813c100ee1a83e86
      creationTimestamp: "2026-12-31T18:24:22Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: shop.workload
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 64c33ffa-5db0-4b87-9088-461a501f230a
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
        terdut.ryuvia.com/applied: 6ac31828039bee50
      creationTimestamp: "2026-12-31T18:24:38Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 09bc330c-46ab-411a-b22c-932a386f7ff5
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
      creationTimestamp: "2026-12-31T18:24:21Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: default-deny
      namespace: tend-app-invoice-bot
      uid: 76aa87ea-9d9b-4937-ac06-690f7a0eb590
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
        platform.steward.sh/restore: restic_search.photos-data-20261231t182419-e03d12
        platform.steward.sh/restore-state: pending
        terdut.ryuvia.com/applied: 3fd9a63dc7330fda
        terdut.ryuvia.com/owner: Application/photos
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"platform.steward.sh/defaults":"2","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/prefixed-repository":"true","platform.steward.sh/restore":"restic_search.photos-data-20261231t182419-e03d12","platform.steward.sh/restore-state":"pending"}},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"5Gi"}}}}'
      creationTimestamp: "2026-12-31T18:28:30Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/prefixed-repository': {}, 'f:platform.steward.sh/restore': {}, 'f:platform.steward.sh/restore-state': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:30Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:31Z"}
      name: photos-data
      namespace: search
      uid: 9dd35dfd-aa2f-4566-842a-fa171c23c926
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
      creationTimestamp: "2026-12-31T18:24:22Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:39Z"}
      name: wiki-cache
      namespace: search
      uid: 2c5c2210-a21f-4269-90ad-c0d9745dee09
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
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:platform.steward.sh/prefixed-repository': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:37Z"}
      name: wiki-data
      namespace: search
      uid: ae7d1710-7881-439f-876a-d7e4b23d3d1f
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
        platform.steward.sh/reconcile: "5730"
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:network': {}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:57Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:28:15Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:19Z"}
      name: held
      namespace: payments
      uid: 3d7d3cff-c807-470d-8a22-1d61feece333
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
        - {lastTransitionTime: "2026-12-31T18:28:16Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:44Z", message: Cluster held-db is ready, observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:25:48Z", message: 'scheduled: held-report', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-31T18:28:16Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "False", type: MigrationReady}
        - {lastTransitionTime: "2026-12-31T18:25:48Z", message: PrometheusRule held and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 2, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-31T18:28:19Z", message: 'the migration for registry.example.com/held:2 has failed, and its pod is gone. No pod gets this version. To try again, change the image or spec.migration, or run kubectl terdut reconcile -n payments application/held', observedGeneration: 2, reason: MigrationFailed, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-31T18:28:17Z", message: 'held-mail: 1 pod is ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-31T18:28:17Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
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
          uid: 12a63635-d1dc-4c54-abeb-470faa7cd5d1
      reconciled: "5730"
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
        platform.steward.sh/reconcile: "5730"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:highAvailability': {}}, 'f:database': {'f:backup': {'f:drill': {'f:query': {}}}, 'f:version': {}}, 'f:network': {'f:allowFrom': {}}, 'f:observability': {'f:metrics': {'f:enabled': {}}}, 'f:onCall': {'f:teamRef': {'f:name': {}}}, 'f:owner': {}, 'f:queue': {}, 'f:route': {'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:scaling': {'f:maxReplicas': {}, 'f:minReplicas': {}}, 'f:team': {}, 'f:tier': {}, 'f:workload': {'f:files': {'f:/etc/shop/config.yaml': {}}, 'f:healthCheck': {'f:path': {}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/drill': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:28:34Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NetworkReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"QueueReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RestoreVerified"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:version': {}}, 'f:drill': {.: {}, 'f:due': {}, 'f:last': {.: {}, 'f:archive': {}, 'f:durationSeconds': {}, 'f:message': {}, 'f:result': {}, 'f:startTime': {}, 'f:subject': {}}, 'f:lastSuccess': {}, 'f:running': {.: {}, 'f:startTime': {}, 'f:subject': {}, 'f:wal': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:40Z"}
      name: shop
      namespace: payments
      uid: ec276aae-b6cd-4b74-b6ca-30368416b129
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
        - PodMonitor shop.queue
        - TerdutAlertSource shop
        - AlertmanagerConfig shop
      conditions:
        - {lastTransitionTime: "2026-12-31T18:26:06Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:25:11Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 1, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-31T18:25:35Z", message: '6 of 6 servers and Sentinels are ready, with 1 master', observedGeneration: 1, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-31T18:24:42Z", message: 'Cluster shop-db is ready; warning: instances of the database may share a node, and writes wait if such a node is lost: set spec.database.antiAffinity to Required if the cluster has three nodes, or to Preferred to accept that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:24:42Z", message: PrometheusRule shop and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:24:36Z", message: the NetworkPolicies are applied; the network plugin of the cluster has to enforce them, observedGeneration: 1, reason: Ready, status: "True", type: NetworkReady}
        - {lastTransitionTime: "2026-12-31T18:24:43Z", message: TerdutTeam "payments" accepts alerts; Alertmanager must select AlertmanagerConfig shop, observedGeneration: 1, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-31T18:25:17Z", message: 'RabbitmqCluster shop-queue is ready; it replicates only what clients declare as quorum queues or streams; warning: spec.queue.size is not set, and the default small blocks all publishers once about 200 MB wait in quorum queues: set it to medium, which restarts the queue, or to small to accept that', observedGeneration: 1, reason: Ready, status: "True", type: QueueReady}
        - {lastTransitionTime: "2026-12-31T18:27:30Z", message: 'the drill of 2026-12-31T18:25:11Z has passed in 2m19s: payments.shop-db-20261231t182414-17 was restored up to WAL file 000000010000000000000005, and the query returned true. Now a drill restores payments.shop-db-20261231t182414-17', observedGeneration: 1, reason: Ready, status: "True", type: RestoreVerified}
        - {lastTransitionTime: "2026-12-31T18:26:06Z", message: Gateway edge/public has accepted the route for shop.example.com, observedGeneration: 1, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-31T18:24:43Z", message: 3 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: payments.shop-db-20261231t182414-17
        firstRecoverabilityPoint: "2026-12-31T18:25:09Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-31T18:25:09Z"
        version: 17
      drill:
        due: "2026-12-31T18:28:34Z"
        last:
          archive: payments.shop-db-20261231t182414-17
          durationSeconds: 139
          message: 'the drill of 2026-12-31T18:25:11Z has passed in 2m19s: payments.shop-db-20261231t182414-17 was restored up to WAL file 000000010000000000000005, and the query returned true'
          result: Passed
          startTime: "2026-12-31T18:25:11Z"
          subject: 00ca180d7c37cad3
        lastSuccess: "2026-12-31T18:25:11Z"
        running:
          startTime: "2026-12-31T18:28:34Z"
          subject: 826d457025b819c0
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
          uid: fa63158a-2341-4f27-9f2c-34e2bd9c5da5
      reconciled: "5730"
      revision:
        id: a1c7b4ffab9ac851
        image: registry.example.com/shop:1
        newPods: 3
        oldPods: 0
        running: 1
        wanted: 1
      url: https://shop.example.com
  /registry/platform.steward.sh/applications/search/backoffice:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-31T18:28:55Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:route': {'f:filters': {}, 'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}, 'f:path': {}}, 'f:team': {}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:28:55Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:55Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:02Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:02Z"}
      name: backoffice
      namespace: search
      uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37
    spec:
      owner: search@example.com
      route:
        filters:
          - group: traefik.io
            kind: Middleware
            name: office
        gateway:
          name: public
          namespace: edge
        hostnames:
          - store.example.com
        path: /admin
      team: search
      tier: standard
      workload:
        image: registry.example.com/backoffice:1
        injectCredentials: true
        ports:
          - containerPort: 4000
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount backoffice
        - ConfigMap backoffice
        - Deployment backoffice
        - Service backoffice
        - PodDisruptionBudget backoffice
        - HTTPRoute backoffice
        - PrometheusRule backoffice
        - ServiceMonitor backoffice
      conditions:
        - {lastTransitionTime: "2026-12-31T18:28:56Z", message: 'Gateway edge/public: no controller has accepted the HTTPRoute yet: check that the Gateway exists and that its controller runs; this is normal only at first', observedGeneration: 1, reason: RouteNotAccepted, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:28:56Z", message: PrometheusRule backoffice and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:28:56Z", message: 'Gateway edge/public: no controller has accepted the HTTPRoute yet: check that the Gateway exists and that its controller runs; this is normal only at first', observedGeneration: 1, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-31T18:28:56Z", message: 'Gateway edge/public: no controller has accepted the HTTPRoute yet: check that the Gateway exists and that its controller runs; this is normal only at first', observedGeneration: 1, reason: RouteNotAccepted, status: "False", type: RouteReady}
        - {lastTransitionTime: "2026-12-31T18:28:56Z", message: 2 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: -1
      phase: Provisioning
      reconciled: last
      revision:
        id: 5d505b7a22c39ddb
        image: registry.example.com/backoffice:1
        newPods: 2
        oldPods: 0
        running: 1
        wanted: 1
      url: https://store.example.com/admin
  /registry/platform.steward.sh/applications/search/blog:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
        platform.steward.sh/rollback: from=3,id=72425e35d7c92f52,to=2
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 3
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:jobs': {'k:{"name":"digest"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:onCall': {}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"feeds"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:workload': {'f:files': {'f:/etc/blog/theme': {}}, 'f:image': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:27:37Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}, 'f:platform.steward.sh/rollback': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:00Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:01Z"}
      name: blog
      namespace: search
      uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3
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
        - {lastTransitionTime: "2026-12-31T18:28:22Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: 'scheduled: blog-digest', observedGeneration: 3, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: PrometheusRule blog and the monitors exist; Prometheus must select them, observedGeneration: 3, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: 'urgent alerts are critical; the site''s Alertmanager must route them, which the operator cannot see', observedGeneration: 3, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-31T18:28:22Z", message: 'revision 2 runs in place of revision 3, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/blog', observedGeneration: 3, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-31T18:28:25Z", message: 'blog-feeds: 1 pod is ready', observedGeneration: 3, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-31T18:28:24Z", message: 2 pods are ready, observedGeneration: 3, reason: Ready, status: "True", type: WorkloadReady}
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
        platform.steward.sh/reconcile: "5730"
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:backup': {'f:enabled': {}}, 'f:version': {}}, 'f:owner': {}, 'f:team': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:57Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:58Z"}
      name: copy
      namespace: search
      uid: 6eccf969-a247-4f3c-9420-2d45061379a9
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
        - {lastTransitionTime: "2026-12-31T18:25:00Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:25:00Z", message: Cluster copy-db is ready, observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:24:19Z", message: PrometheusRule copy and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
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
          uid: 35632bc5-c31b-421e-ace2-3cb871c1615f
      reconciled: "5730"
  /registry/platform.steward.sh/applications/search/invoices:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
        platform.steward.sh/rollback: from=2,id=3f8105533b2374c7,to=1
      creationTimestamp: "2026-12-31T18:24:04Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:secretRef': {.: {}, 'f:name': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:28:48Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}, 'f:platform.steward.sh/rollback': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:01Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:retained': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:rollback': {.: {}, 'f:to': {}}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:02Z"}
      name: invoices
      namespace: search
      uid: 8a839310-2197-4604-98f6-58af94d084cd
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
        - {lastTransitionTime: "2026-12-31T18:28:52Z", message: 'revision 1 runs in place of revision 2, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/invoices', observedGeneration: 2, reason: RolledBack, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: PrometheusRule invoices and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:28:52Z", message: 'revision 1 runs in place of revision 2, as was asked. Correct the spec, or run kubectl terdut rollback --cancel -n search application/invoices', observedGeneration: 2, reason: RolledBack, status: "True", type: Stalled}
        - {lastTransitionTime: "2026-12-31T18:28:53Z", message: 'invoices-mail: 1 pod is ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-31T18:28:53Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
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
  /registry/platform.steward.sh/applications/search/orders:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:jobs': {'k:{"name":"report"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:owner': {}, 'f:team': {}, 'f:workers': {'k:{"name":"mail"}': {.: {}, 'f:args': {}, 'f:name': {}}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:secretRef': {.: {}, 'f:name': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:28:45Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:01Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:image': {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:02Z"}
      name: orders
      namespace: search
      uid: f58688e1-dfaf-48d6-959c-268940225c9a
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
        - {lastTransitionTime: "2026-12-31T18:28:47Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:28:47Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: JobsReady}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: PrometheusRule orders and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:28:47Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-31T18:28:47Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: WorkersReady}
        - {lastTransitionTime: "2026-12-31T18:28:47Z", message: 'waiting for pod orders-old to end, which has the database of Secret orders-db-app', observedGeneration: 2, reason: Progressing, status: "False", type: WorkloadReady}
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
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:team': {}, 'f:volume': {'f:backup': {'f:keep': {}}, 'f:paths': {'f:albums': {}}, 'f:storage': {}}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:volume': {'f:restore': {.: {}, 'f:repository': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:28:28Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:00Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Reconciling"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:01Z"}
      name: photos
      namespace: search
      uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81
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
          repository: restic_search.photos-data-20261231t182419-e03d12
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
        - {lastTransitionTime: "2026-12-31T18:28:26Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261231t182419-e03d12; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: PrometheusRule photos and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:28:29Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261231t182419-e03d12; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "True", type: Reconciling}
        - {lastTransitionTime: "2026-12-31T18:28:26Z", message: waiting for PersistentVolumeClaim photos-data to have its files, observedGeneration: 2, reason: Progressing, status: "False", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-31T18:28:26Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261231t182419-e03d12; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: VolumeReady}
        - {lastTransitionTime: "2026-12-31T18:28:26Z", message: 'waiting for the volume to be restored from restic_search.photos-data-20261231t182419-e03d12; if that lasts, see kubectl -n search describe job photos.restore', observedGeneration: 2, reason: Progressing, status: "False", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 1
        scrapeInterval: 30s
      observedGeneration: 1
      phase: Provisioning
      protected:
        - kind: PersistentVolumeClaim
          uid: 298db143-a374-45f4-b1de-f19109ecb2c3
      reconciled: last
      revision:
        id: fce2a61b823042df
        image: registry.example.com/photos:1
        newPods: 0
        oldPods: 0
        running: 1
        wanted: 1
      volume:
        firstRecoverabilityPoint: "2026-12-31T18:26:24Z"
        lastSuccessfulBackup: "2026-12-31T18:26:35Z"
        repository: restic_search.photos-data-20261231t182419-e03d12
        snapshots: 1
  /registry/platform.steward.sh/applications/search/repaired:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "5730"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {}, 'f:owner': {}, 'f:team': {}, 'f:tier': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:58Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:version': {}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:58Z"}
      name: repaired
      namespace: search
      uid: 4abad2da-e516-4864-ae3d-40d1f67d1d56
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
        - {lastTransitionTime: "2026-12-31T18:24:51Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:51Z", message: 'Cluster repaired-db is ready; warning: the database keeps its 50Gi, because volumes cannot shrink: set spec.database.storage to that', observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:24:19Z", message: PrometheusRule repaired and the monitors exist; Prometheus must select them, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
      database:
        version: 18
      effective:
        dataDeletionPolicy: Delete
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      reconciled: "5730"
  /registry/platform.steward.sh/applications/search/store:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: last
      creationTimestamp: "2026-12-31T18:24:04Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:owner': {}, 'f:route': {'f:filters': {}, 'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:team': {}, 'f:workload': {'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:29:01Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:29:01Z"}
      name: store
      namespace: search
      uid: 5c880d8c-5040-4919-b440-eaed6d28c117
    spec:
      owner: search@example.com
      route:
        filters:
          - group: traefik.io
            kind: Middleware
            name: office
        gateway:
          name: public
          namespace: edge
        hostnames:
          - store.example.com
      team: search
      tier: standard
      workload:
        image: registry.example.com/store:1
        injectCredentials: true
        ports:
          - containerPort: 8080
            name: http
        securityProfile: Baseline
    status:
      children:
        - ServiceAccount store
        - ConfigMap store
        - Deployment store
        - Service store
        - PodDisruptionBudget store
        - HTTPRoute store
        - PrometheusRule store
        - ServiceMonitor store
      conditions:
        - {lastTransitionTime: "2026-12-31T18:28:59Z", message: everything is as the spec asks, observedGeneration: 2, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: PrometheusRule store and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:26:16Z", message: '/admin stays on store-admin:4000 until Application backoffice serves it; Gateway edge/public has accepted the route for store.example.com; spec.route.filters are not checked, and a wrong name can leave the route open or unreachable: test with a request', observedGeneration: 2, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-31T18:28:59Z", message: 2 pods are ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      effective:
        availability: "99.5"
        replicas: 2
        scrapeInterval: 30s
      observedGeneration: 2
      phase: Ready
      reconciled: last
      revision:
        id: 486c80b41d9c321e
        image: registry.example.com/store:1
        newPods: 2
        oldPods: 0
        running: 2
        wanted: 2
      url: https://store.example.com
  /registry/platform.steward.sh/applications/search/wiki:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/backup: "1"
        platform.steward.sh/reconcile: "5730"
      creationTimestamp: "2026-12-31T18:24:03Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 2
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {'f:storage': {}}, 'f:database': {'f:version': {}}, 'f:jobs': {'k:{"name":"tidy"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:schedule': {}}}, 'f:migration': {'f:args': {}}, 'f:owner': {}, 'f:route': {'f:annotations': {'f:login': {}}, 'f:certificateIssuer': {}, 'f:hostnames': {}, 'f:ingressClass': {}}, 'f:team': {}, 'f:volume': {'f:paths': {'f:uploads': {}}, 'f:storage': {}}, 'f:workers': {'k:{"name":"index"}': {.: {}, 'f:args': {}, 'f:name': {}, 'f:replicas': {}}}, 'f:workload': {'f:generate': {'k:{"name":"SECRET_KEY"}': {.: {}, 'f:name': {}}, 'k:{"name":"SIGNING_KEY"}': {.: {}, 'f:length': {}, 'f:name': {}}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:restore': {.: {}, 'f:archive': {}}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:26:52Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/backup': {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:28:41Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:backup': {.: {}, 'f:database': {.: {}, 'f:message': {}, 'f:phase': {}}, 'f:request': {}, 'f:startTime': {}, 'f:volume': {.: {}, 'f:message': {}, 'f:phase': {}}}, 'f:children': {}, 'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"JobsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MigrationReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeBackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"VolumeReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkersReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:database': {.: {}, 'f:archive': {}, 'f:firstRecoverabilityPoint': {}, 'f:image': {}, 'f:lastSuccessfulBackup': {}, 'f:previousArchive': {}, 'f:restored': {.: {}, 'f:archive': {}}, 'f:version': {}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:protected': {.: {}, 'k:{"kind":"Cluster"}': {.: {}, 'f:kind': {}, 'f:uid': {}}, 'k:{"kind":"PersistentVolumeClaim"}': {.: {}, 'f:kind': {}, 'f:uid': {}}}, 'f:reconciled': {}, 'f:revision': {.: {}, 'f:id': {}, 'f:image': {}, 'f:newPods': {}, 'f:oldPods': {}, 'f:running': {}, 'f:wanted': {}}, 'f:url': {}, 'f:volume': {.: {}, 'f:firstRecoverabilityPoint': {}, 'f:lastSuccessfulBackup': {}, 'f:repository': {}, 'f:snapshots': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:43Z"}
      name: wiki
      namespace: search
      uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba
    spec:
      cache:
        storage: 1Gi
        type: redis
      database:
        restore:
          archive: search.wiki-db-20261231t182414-17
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
        annotations:
          login: staff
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
        startTime: "2026-12-31T18:28:41Z"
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
        - {lastTransitionTime: "2026-12-31T18:27:03Z", message: everything is as the spec asks, observedGeneration: 2, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:27:13Z", message: 'the last backup has succeeded, and WAL is archived', observedGeneration: 2, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-31T18:24:43Z", message: 1 pod is ready, observedGeneration: 2, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-31T18:26:58Z", message: 'Cluster wiki-db is ready; warning: the database was restored from search.wiki-db-20261231t182414-17: remove spec.database.restore, which is not used again', observedGeneration: 2, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:27:02Z", message: 'scheduled: wiki-tidy', observedGeneration: 2, reason: Ready, status: "True", type: JobsReady}
        - {lastTransitionTime: "2026-12-31T18:27:02Z", message: 'the migration for registry.example.com/wiki:1 has succeeded', observedGeneration: 2, reason: Ready, status: "True", type: MigrationReady}
        - {lastTransitionTime: "2026-12-31T18:26:53Z", message: PrometheusRule wiki and the monitors exist; Prometheus must select them, observedGeneration: 2, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-31T18:26:09Z", message: 'Ingress wiki of class traefik has an address for wiki.example.com, and its certificate is in Secret wiki.route.tls; spec.route.annotations are not checked, and a wrong name can leave the route open or unreachable: test with a request', observedGeneration: 2, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-31T18:26:24Z", message: the last backup has succeeded, observedGeneration: 2, reason: Ready, status: "True", type: VolumeBackupReady}
        - {lastTransitionTime: "2026-12-31T18:25:37Z", message: PersistentVolumeClaim wiki-data is bound, observedGeneration: 2, reason: Ready, status: "True", type: VolumeReady}
        - {lastTransitionTime: "2026-12-31T18:27:02Z", message: 'wiki-index: 2 pods are ready', observedGeneration: 2, reason: Ready, status: "True", type: WorkersReady}
        - {lastTransitionTime: "2026-12-31T18:27:03Z", message: 1 pod is ready, observedGeneration: 2, reason: Ready, status: "True", type: WorkloadReady}
      database:
        archive: search.wiki-db-20261231t182652-17
        firstRecoverabilityPoint: "2026-12-31T18:27:07Z"
        image: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
        lastSuccessfulBackup: "2026-12-31T18:27:07Z"
        previousArchive: search.wiki-db-20261231t182414-17
        restored:
          archive: search.wiki-db-20261231t182414-17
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
          uid: c1538f6e-e7b1-4062-a348-48992568f1c3
        - kind: PersistentVolumeClaim
          uid: ae7d1710-7881-439f-876a-d7e4b23d3d1f
      reconciled: "5730"
      revision:
        id: a74a9c86e728b0f2
        image: registry.example.com/wiki:1
        newPods: 1
        oldPods: 0
        running: 1
        wanted: 1
      url: https://wiki.example.com
      volume:
        firstRecoverabilityPoint: "2026-12-31T18:26:16Z"
        lastSuccessfulBackup: "2026-12-31T18:26:23Z"
        repository: restic_search.wiki-data-20261231t182424-2adb7f
        snapshots: 1
  /registry/poddisruptionbudgets/payments/held:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: f606e7ead3a214b4
      creationTimestamp: "2026-12-31T18:25:47Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:47Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 1eb969ed-2a60-44e5-863a-383dfa2c3a4a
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
        terdut.ryuvia.com/applied: 90734c4495a9bfaa
      creationTimestamp: "2026-12-31T18:24:41Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:41Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: da314912-337a-40cd-8302-874652e345d6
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
        terdut.ryuvia.com/applied: 1a26b29c37229ecb
      creationTimestamp: "2026-12-31T18:24:31Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:31Z"}
      name: shop-queue
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: c1d23910-bb04-4930-ae4e-91930928c9fe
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
  /registry/poddisruptionbudgets/search/backoffice:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3f8c84b113be209a
      creationTimestamp: "2026-12-31T18:28:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: 054a4da1-d870-4eb4-963e-5a9c575e5b69
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: backoffice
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
        terdut.ryuvia.com/applied: ffd2ff8f5539c72d
      creationTimestamp: "2026-12-31T18:24:21Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 9ce435e4-dc40-48ad-b8ab-aa6f26180fba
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
        terdut.ryuvia.com/applied: 0e78ae77e9b122ec
      creationTimestamp: "2026-12-31T18:24:23Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:23Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: e60491ff-5f2a-4b1d-9126-197468188394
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
  /registry/poddisruptionbudgets/search/orders:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b0c0ebd7dd616653
      creationTimestamp: "2026-12-31T18:24:24Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:24Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: 02b3579a-fe51-4fdc-8d91-a11ec3af1f13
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
  /registry/poddisruptionbudgets/search/store:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 27eacee67f267b35
      creationTimestamp: "2026-12-31T18:24:21Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 86259732-e759-4798-9fb8-4274c230a82d
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          platform.steward.sh/application: store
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
      creationTimestamp: "2026-12-31T18:25:19Z"
      generation: 1
      labels:
        redisfailovers-role: master
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:19Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:20Z"}
      name: rfr-shop-cache-0
      namespace: payments
      uid: ef1755f2-68b6-4d43-9b95-0fc7a37eaa11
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
      creationTimestamp: "2026-12-31T18:25:21Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:21Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:23Z"}
      name: rfr-shop-cache-1
      namespace: payments
      uid: d4cdae8b-0f51-480b-a52a-d61f8fd0a6ac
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
      creationTimestamp: "2026-12-31T18:25:24Z"
      generation: 1
      labels:
        redisfailovers-role: slave
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers-role': {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfr-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:24Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:25Z"}
      name: rfr-shop-cache-2
      namespace: payments
      uid: 3e52955a-484b-41b7-8d8f-8e5480b5aa00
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
      creationTimestamp: "2026-12-31T18:25:27Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-0"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:27Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:29Z"}
      name: rfs-shop-cache-0
      namespace: payments
      uid: 40d89e46-99e0-4d8e-be02-251f9f44c656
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
      creationTimestamp: "2026-12-31T18:25:31Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-1"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:31Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:32Z"}
      name: rfs-shop-cache-1
      namespace: payments
      uid: 4b73b28c-d34a-43bc-b04a-0b3df1d2505c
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
      creationTimestamp: "2026-12-31T18:25:33Z"
      generation: 1
      labels:
        redisfailovers.databases.spotahome.com/name: shop-cache
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:redisfailovers.databases.spotahome.com/name': {}}}, 'f:spec': {'f:containers': {'k:{"name":"rfs-shop-cache-2"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:25:33Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastProbeTime': {}, 'f:lastTransitionTime': {}, 'f:status': {}, 'f:type': {}}}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:34Z"}
      name: rfs-shop-cache-2
      namespace: payments
      uid: 7d958033-0e91-49a6-9557-4d82ddf45eca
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
      creationTimestamp: "2026-12-31T18:28:41Z"
      generation: 1
      labels:
        cnpg.io/cluster: shop-db-drill
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:cnpg.io/cluster': {}}}, 'f:spec': {'f:containers': {'k:{"name":"shop-db-drill-1-full-recovery"}': {.: {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-run, operation: Update, time: "2026-12-31T18:28:41Z"}
      name: shop-db-drill-1-full-recovery
      namespace: payments
      uid: 1519a3c1-af13-4d25-a80f-ca3d75db521c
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
      creationTimestamp: "2026-12-31T18:28:37Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        batch.kubernetes.io/controller-uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
        batch.kubernetes.io/job-name: shop.drill-start
        controller-uid: 44746ec9-74e2-4c14-95b4-b124e41534eb
        job-name: shop.drill-start
        platform.steward.sh/application: shop.drill
        platform.steward.sh/drill-of: shop
        platform.steward.sh/process-of: shop
        velero.io/exclude-from-backup: "true"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/defaults': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/process-of': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"44746ec9-74e2-4c14-95b4-b124e41534eb"}': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"archived"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"PGCONNECT_TIMEOUT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGOPTIONS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SQL"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:limits': {.: {}, 'f:cpu': {}, 'f:memory': {}}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}}}, manager: kubectl-create, operation: Update, time: "2026-12-31T18:28:37Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:containerStatuses': {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:39Z"}
      name: shop.drill-start
      namespace: payments
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: shop.drill-start, uid: 44746ec9-74e2-4c14-95b4-b124e41534eb}
      uid: 5d8890f8-35e9-419f-afcf-7a3d6ec17688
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
              finishedAt: "2026-12-31T18:28:38Z"
              message: "000000010000000000000009"
              startedAt: null
      phase: Succeeded
      qosClass: Guaranteed
  /registry/pods/search/orders-old:
    apiVersion: v1
    kind: Pod
    metadata:
      creationTimestamp: "2026-12-31T18:28:44Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:affinity': {.: {}, 'f:podAntiAffinity': {.: {}, 'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"orders"}': {.: {}, 'f:env': {.: {}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:lifecycle': {.: {}, 'f:preStop': {.: {}, 'f:sleep': {.: {}, 'f:seconds': {}}}}, 'f:name': {}, 'f:ports': {.: {}, 'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {.: {}, 'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:successThreshold': {}, 'f:tcpSocket': {.: {}, 'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:resources': {.: {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:topologySpreadConstraints': {.: {}, 'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:matchLabelKeys': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}}}, manager: kubectl-create, operation: Update, time: "2026-12-31T18:28:44Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:45Z"}
      name: orders-old
      namespace: search
      uid: d898dd74-29d7-4685-b2d0-d9a0864b6561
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
        platform.steward.sh/made-for: restic_search.photos-data-20261231t182419-e03d12
      creationTimestamp: "2026-12-31T18:28:33Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        batch.kubernetes.io/controller-uid: 5a268dae-7319-47e3-9b73-323ce392a63a
        batch.kubernetes.io/job-name: photos.restore
        controller-uid: 5a268dae-7319-47e3-9b73-323ce392a63a
        job-name: photos.restore
        platform.steward.sh/application: photos.data.restore
        platform.steward.sh/volume: photos-data
        sidecar.istio.io/inject: "false"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:linkerd.io/inject': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/made-for': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:batch.kubernetes.io/controller-uid': {}, 'f:batch.kubernetes.io/job-name': {}, 'f:controller-uid': {}, 'f:job-name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/volume': {}, 'f:sidecar.istio.io/inject': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"5a268dae-7319-47e3-9b73-323ce392a63a"}': {}}}, 'f:spec': {'f:affinity': {.: {}, 'f:podAffinity': {.: {}, 'f:requiredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"restic"}': {.: {}, 'f:command': {}, 'f:env': {.: {}, 'k:{"name":"GOMAXPROCS"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"PATIENCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"POD_NAMESPACE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:fieldRef': {}}}, 'k:{"name":"REPORT"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"RESTIC_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {.: {}, 'f:secretKeyRef': {}}}, 'k:{"name":"RESTIC_REPOSITORY"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"SOURCE"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TMPDIR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"UNTIL"}': {.: {}, 'f:name': {}}}, 'f:image': {}, 'f:imagePullPolicy': {}, 'f:name': {}, 'f:resources': {.: {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {.: {}, 'f:allowPrivilegeEscalation': {}, 'f:capabilities': {.: {}, 'f:add': {}, 'f:drop': {}}}, 'f:terminationMessagePath': {}, 'f:terminationMessagePolicy': {}, 'f:volumeMounts': {.: {}, 'k:{"mountPath":"/data"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}, 'f:workingDir': {}}}, 'f:dnsPolicy': {}, 'f:enableServiceLinks': {}, 'f:restartPolicy': {}, 'f:schedulerName': {}, 'f:securityContext': {.: {}, 'f:fsGroup': {}, 'f:fsGroupChangePolicy': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {.: {}, 'f:type': {}}}, 'f:serviceAccount': {}, 'f:serviceAccountName': {}, 'f:terminationGracePeriodSeconds': {}, 'f:volumes': {.: {}, 'k:{"name":"data"}': {.: {}, 'f:name': {}, 'f:persistentVolumeClaim': {.: {}, 'f:claimName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}, manager: kubectl-create, operation: Update, time: "2026-12-31T18:28:33Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:33Z"}
      name: photos.restore
      namespace: search
      ownerReferences:
        - {apiVersion: batch/v1, controller: true, kind: Job, name: photos.restore, uid: 5a268dae-7319-47e3-9b73-323ce392a63a}
      uid: d4dc0880-8a84-48c9-92a7-32a2b3e043e8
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
            - {name: RESTIC_REPOSITORY, value: 's3:https://s3.amazonaws.com/search/restic_search.photos-data-20261231t182419-e03d12'}
            - {name: SOURCE, value: restic_search.photos-data-20261231t182419-e03d12}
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
        platform.steward.sh/made-for: backups/payments.shop-db-20261231t182414-17
        terdut.ryuvia.com/applied: 15fc2599b74c134a
      creationTimestamp: "2026-12-31T18:24:38Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:08Z"}
      name: shop-db-first
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: c0750bcd-7b3a-4ac3-b893-128b67e8794e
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
        platform.steward.sh/made-for: backups/search.wiki-db-20261231t182652-17
        terdut.ryuvia.com/applied: 2cd157dd4ca65df0
      creationTimestamp: "2026-12-31T18:26:59Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:59Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:27:05Z"}
      name: wiki-db-first
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 246b7498-8cee-47b5-90a1-a3c400944437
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
        platform.steward.sh/made-for: request 235dfa4022cb54f5 backups/search.wiki-db-20261231t182652-17
        platform.steward.sh/request: 521d35aa435e73b5
        terdut.ryuvia.com/applied: 4bcde07161e10883
      creationTimestamp: "2026-12-31T18:28:42Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/made-for': {}, 'f:platform.steward.sh/request': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:42Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:phase': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:28:42Z"}
      name: wiki-db-requested
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 872a7baf-090b-4471-a6d4-ac8fa0e5184d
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
      creationTimestamp: "2026-12-31T18:24:21Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:21Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:24:44Z"}
      name: held-db
      namespace: payments
      uid: 12a63635-d1dc-4c54-abeb-470faa7cd5d1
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
        terdut.ryuvia.com/applied: 0ea0aa525c91f972
        terdut.ryuvia.com/owner: Application/shop
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"affinity":{"additionalPodAntiAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[{"podAffinityTerm":{"labelSelector":{"matchLabels":{"cnpg.io/cluster":"shop-db"}},"topologyKey":"topology.kubernetes.io/zone"},"weight":100}]},"podAntiAffinityType":"preferred"},"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":true,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":3,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"payments.shop-db-20261231t182414-17"}}],"postgresql":{"parameters":{"max_slot_wal_keep_size":"2560MB","shared_buffers":"128MB"},"synchronous":{"dataDurability":"required","failoverQuorum":true,"method":"any","number":1}},"primaryUpdateMethod":"switchover","probes":{"startup":{"type":"streaming"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-31T18:24:26Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:additionalPodAntiAffinity': {'f:preferredDuringSchedulingIgnoredDuringExecution': {}}, 'f:podAntiAffinityType': {}}, 'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:max_slot_wal_keep_size': {}, 'f:shared_buffers': {}}, 'f:synchronous': {'f:dataDurability': {}, 'f:failoverQuorum': {}, 'f:method': {}, 'f:number': {}}}, 'f:primaryUpdateMethod': {}, 'f:probes': {'f:startup': {'f:type': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:26Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:09Z"}
      name: shop-db
      namespace: payments
      uid: fa63158a-2341-4f27-9f2c-34e2bd9c5da5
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
            serverName: payments.shop-db-20261231t182414-17
      postgresql:
        parameters:
          max_slot_wal_keep_size: 2560MB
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
        platform.steward.sh/drill-run: 2026-12-31T18:28:34Z 826d457025b819c0
        terdut.ryuvia.com/applied: 3116e2e04cdabf2b
      creationTimestamp: "2026-12-31T18:28:40Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/drill-run': {}, 'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/drill-of': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}, 'f:velero.io/exclude-from-backup': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:enableSuperuserAccess': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:inheritedMetadata': {'f:labels': {'f:platform.steward.sh/drill-of': {}, 'f:velero.io/exclude-from-backup': {}}}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:log_min_messages': {}, 'f:max_slot_wal_keep_size': {}, 'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:40Z"}
      name: shop-db-drill
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: c274dd33-7ccc-4761-a057-cf41b57c97ac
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
              serverName: payments.shop-db-20261231t182414-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      inheritedMetadata:
        labels:
          platform.steward.sh/drill-of: shop
          velero.io/exclude-from-backup: "true"
      instances: 1
      postgresql:
        parameters:
          log_min_messages: log
          max_slot_wal_keep_size: 2560MB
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
      creationTimestamp: "2026-12-31T18:24:17Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: copy
        platform.steward.sh/application: copy
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:00Z"}
      name: copy-db
      namespace: search
      uid: 35632bc5-c31b-421e-ace2-3cb871c1615f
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
        platform.steward.sh/retained: "2026-12-31T18:28:50Z"
        terdut.ryuvia.com/applied: 7c0d5ead6b144cb3
        terdut.ryuvia.com/owner: Application/invoices
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain"}},"spec":{"bootstrap":{"initdb":{"localeCType":"C.UTF-8","localeCollate":"C.UTF-8"}},"enablePDB":false,"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-31T18:24:19Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:06Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/retained': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:28:50Z"}
      name: invoices-db
      namespace: search
      uid: f84c7f93-0229-45ef-8824-35edee0aef6b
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
      creationTimestamp: "2026-12-31T18:24:19Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:03Z"}
      name: orders-db
      namespace: search
      uid: 8e9f931a-08f4-4f0b-b45b-80d690bf785d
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
      creationTimestamp: "2026-12-31T18:24:17Z"
      generation: 2
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:initdb': {'f:localeCType': {}, 'f:localeCollate': {}}}, 'f:enablePDB': {}, 'f:instances': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:48Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:24:51Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:resources': {'f:limits': {'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-31T18:26:48Z"}
      name: repaired-db
      namespace: search
      uid: 2e829c8a-027e-48c5-a42a-cf08a3d9b569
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
        terdut.ryuvia.com/applied: 15b8d6a74ef1ea1e
        terdut.ryuvia.com/owner: Application/wiki
        terdut.ryuvia.com/rendered: '{"metadata":{"annotations":{"cnpg.io/hibernation":"off","platform.steward.sh/defaults":"3","platform.steward.sh/deletion-policy":"Retain","platform.steward.sh/key-sources":"SECRET_KEY=Secret/wiki.secret-key,SIGNING_KEY=Secret/wiki.signing-key","platform.steward.sh/keys":"SECRET_KEY SIGNING_KEY"}},"spec":{"bootstrap":{"recovery":{"source":"restored-archive"}},"enablePDB":false,"externalClusters":[{"name":"restored-archive","plugin":{"isWALArchiver":false,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search.wiki-db-20261231t182414-17"}}}],"imageName":"ghcr.io/cloudnative-pg/postgresql:17-standard-trixie","instances":1,"plugins":[{"isWALArchiver":true,"name":"barman-cloud.cloudnative-pg.io","parameters":{"barmanObjectName":"backups","serverName":"search.wiki-db-20261231t182652-17"}}],"postgresql":{"parameters":{"shared_buffers":"128MB"}},"resources":{"limits":{"memory":"512Mi"},"requests":{"cpu":"250m","memory":"512Mi"}},"smartShutdownTimeout":15,"storage":{"size":"10Gi"}}}'
      creationTimestamp: "2026-12-31T18:26:53Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:platform.steward.sh/key-sources': {}, 'f:platform.steward.sh/keys': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:bootstrap': {'f:recovery': {'f:source': {}}}, 'f:enablePDB': {}, 'f:externalClusters': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {'f:parameters': {'f:shared_buffers': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:smartShutdownTimeout': {}, 'f:storage': {'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:53Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:currentPrimary': {}, 'f:image': {}, 'f:instanceNames': {}, 'f:instances': {}, 'f:instancesStatus': {.: {}, 'f:healthy': {}}, 'f:pgDataImageInfo': {.: {}, 'f:image': {}, 'f:majorVersion': {}}, 'f:phase': {}, 'f:readyInstances': {}, 'f:targetPrimary': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:27:07Z"}
      name: wiki-db
      namespace: search
      uid: c1538f6e-e7b1-4062-a348-48992568f1c3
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
              serverName: search.wiki-db-20261231t182414-17
      imageName: ghcr.io/cloudnative-pg/postgresql:17-standard-trixie
      instances: 1
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
            serverName: search.wiki-db-20261231t182652-17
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
        terdut.ryuvia.com/applied: e336b2635630993d
      creationTimestamp: "2026-12-31T18:24:38Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}, 'k:{"uid":"fa63158a-2341-4f27-9f2c-34e2bd9c5da5"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: shop-db, uid: fa63158a-2341-4f27-9f2c-34e2bd9c5da5}
      uid: 90ca9df4-69ae-45f2-9780-14a45d79c66b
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
        terdut.ryuvia.com/applied: 8b13f841910a9a59
      creationTimestamp: "2026-12-31T18:24:56Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}, 'k:{"uid":"c1538f6e-e7b1-4062-a348-48992568f1c3"}': {}}}, 'f:spec': {'f:cluster': {'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {'f:name': {}}, 'f:schedule': {}, 'f:target': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:57Z"}
      name: wiki-db
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
        - {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: wiki-db, uid: c1538f6e-e7b1-4062-a348-48992568f1c3}
      uid: cec11e73-d65f-4e46-9b5d-4b4b6ead5a62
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
      creationTimestamp: "2026-12-31T18:24:31Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/defaults': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}, 'f:terdut.ryuvia.com/rendered': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:affinity': {'f:podAntiAffinity': {.: {}, 'f:preferredDuringSchedulingIgnoredDuringExecution': {}}}, 'f:persistence': {'f:storage': {}}, 'f:replicas': {}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:terminationGracePeriodSeconds': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:30Z"}
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:25:16Z"}
      name: shop-queue
      namespace: payments
      uid: c8ea24c7-0ecc-427c-a835-31e3de0e4ad4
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
      creationTimestamp: "2026-12-31T18:24:17Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:hard': {'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:hard': {.: {}, 'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:26:47Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: a8b29df4-6bb7-4899-a4db-73914a6f258f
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
      creationTimestamp: "2026-12-31T18:26:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: rbac.authorization.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:roleRef': {}, 'f:subjects': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:26:47Z"}
      name: tend-owner
      namespace: tend-app-invoice-bot
      uid: 70d6d43f-2cab-469e-9d58-bc644dd44776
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
      key: OWRhODE4MWY2ZjMzNTkwNTg4ZTg3YjFmY2FhNDM0Y2U0ZWViYzU2ZjAwNzIwMTdiYWExMmI0NjA2NzhiOTU5MQ==
      previous-key: ODM5NWIyMWVjMGRhYmFjM2UzZjg4ODZmNDE5ZmUwYzhkMzU5MDY4YTU1YzgwMTlkODA3N2U4OTUzYmYzMDlmYQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: database.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-31T18:24:24Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:24Z"}
      name: database-operator-credentials
      namespace: oncall
      uid: 9b4f2025-8a53-4982-bca3-de71ef580f32
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
      name: db
      namespace: oncall
      uid: 3b01f0fa-34e0-4a2a-83f2-66249fde2c62
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: NGU2ZDk3ZDFlMzVhZTQ5MWY4ZmUyMjk2NzNkZGZjMmQ4YWFmOWQyZmE1NTFjOWMwMzJjMGZhNWRlZjQ1N2Y5Mw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:06Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-31T18:24:06Z"}
      name: external-admin
      namespace: oncall
      uid: 7d626f84-c6db-4dc3-825d-8df3f1e76fea
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: MzdiOTRjNTNhNmQ3MGIzN2ZmMzYzOGZhYzdiMTc1OGFhZTk1MWM5MzZmNDk2YzFjNDZiODNjMDFmOTg3ODgwNg==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: external.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-31T18:24:17Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
      creationTimestamp: "2026-12-31T18:24:17Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
      name: external-operator-credentials
      namespace: oncall
      uid: d4361e02-4df8-4874-b5bc-18137d60c449
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: YmRiM2ZjNWNhYWRmN2UzM2MxZjZjYTA5Njk0OTRkMmMwZDM3ZTBkMGQ2ZThhMmFiNDVkN2RhMDdjMTNkODYyNQ==
      previous-key: YTZjYWE4ZDhjZGM3ZjVkMWZhYjBjM2ExMjViZDdmNmM2NDdhYjQzYzA0ZDU1ZTFjNzY2MzU1OTliYWQ5MTM5Zg==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: mirrored.oncall.svc
        terdut.ryuvia.com/key-id: "3"
        terdut.ryuvia.com/key-issued-at: "2026-12-31T18:27:41Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:43Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      uid: 0f4e177d-67f2-4762-8ac2-02483cb859ea
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
      name: ntfy
      namespace: oncall
      uid: e01a80c4-3152-4848-ae64-241033823721
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jMjEzM2U4MGRkOGNlNWUwZmU3MmQ1NzljMmIxODQ3MDM3ZTNkODU1YzdhNzEwOThhM2MxZDE3ZjQ2Nzg2OTA2
      key: YzIxMzNlODBkZDhjZTVlMGZlNzJkNTc5YzJiMTg0NzAzN2UzZDg1NWM3YTcxMDk4YTNjMWQxN2Y0Njc4NjkwNg==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jMjEzM2U4MGRkOGNlNWUwZmU3MmQ1NzljMmIxODQ3MDM3ZTNkODU1YzdhNzEwOThhM2MxZDE3ZjQ2Nzg2OTA2
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "0001-01-01T00:00:00Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/platform
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"b7ecf81f-aa03-4467-90a7-795b5e28ea16"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: b7ecf81f-aa03-4467-90a7-795b5e28ea16}
      uid: 0ff0a12e-4275-4419-a87e-c33f4825b1c1
    type: Opaque
  /registry/secrets/oncall/scoped-first-user:
    apiVersion: v1
    data:
      password: SDdCV0ZOVlU3WTc2SzVZQUpRT0JCUzJOTUw=
      username: YWxpY2U=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/done: "true"
      creationTimestamp: "2026-12-31T18:24:25Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}, 'f:username': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/done': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:27Z"}
      name: scoped-first-user
      namespace: oncall
      uid: 31aeb60c-b7c2-4ba9-ba93-3d44ee098beb
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: NGQ5ZWRmMGE3NzYwZThhMGQ2MGZmYWY3NDYyOTZjZDE4Y2MxOGNmNmQwZTQ1NmE1YTJmODI4NzM5ODE3ZDEzMA==
      previous-key: ZmYwMmY2NjgwZGY4OTdmOWY2ZjlhNzllNjBkYzI4MTIxMDZhODMzMmU1ZmI1NjJjMDQ0M2Y4YzRjNjlkNGMyNw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: scoped.oncall.svc
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-31T18:27:41Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-31T18:24:21Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:43Z"}
      name: scoped-operator-credentials
      namespace: oncall
      uid: 86400e7d-c46a-4f19-a0f4-937e72783a4a
    type: Opaque
  /registry/secrets/oncall/terdut.postgres.credentials.postgresql.acid.zalan.do:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: dGVyZHV0
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
      name: terdut.postgres.credentials.postgresql.acid.zalan.do
      namespace: oncall
      uid: 8b4fbd35-1576-4b8b-b388-586e8527e590
    type: Opaque
  /registry/secrets/payments/held:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: held
      namespace: payments
      uid: 45ed0a70-680b-4570-bf87-36d27d5f0e8a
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: held-db-app
      namespace: payments
      uid: 52e0f06f-4369-4b0b-80f0-3a090e3478e7
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: MDlhN2NmOTc4OGM1YWExMzEzMjc2ZWE1MmNlZDQ0MjMwOTlmNmUyMGNkOTY2NTk0MTUwZGY3MmRjYWNjMDYxZQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-31T18:24:26Z"
        terdut.ryuvia.com/object-id: "4"
      creationTimestamp: "2026-12-31T18:24:27Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"5efe0ed3-c6f7-4f0c-ad5b-9e87f23f2c15"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:27Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: 5efe0ed3-c6f7-4f0c-ad5b-9e87f23f2c15}
      uid: 2bef4d7f-e780-4724-9093-085c8a4c0bb5
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: MWJmYTkzYWVjZjkzMTIxZjgwOTg5NTNhZDg4ZmY1MzIxZmVjNjZjZTY1YzkwNDZiOTM4NmZhZWMwNWFjN2ZmMw==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-31T18:24:25Z"
        terdut.ryuvia.com/object-id: "3"
      creationTimestamp: "2026-12-31T18:24:26Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"0d8fd1d0-3750-4acb-a165-921a7d66fb8e"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:26Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: 0d8fd1d0-3750-4acb-a165-921a7d66fb8e}
      uid: b7a193bf-f42a-4737-bf6e-1f71b5525916
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83ODc2MTc2MmQ5Y2VlODJjZmYxY2RjMjk4ZjFkMTdhNGU4NjQ2MTk4NTc2MjVlZjZjN2JhYzI5NDI5NDQ4MGMw
      key: Nzg3NjE3NjJkOWNlZTgyY2ZmMWNkYzI5OGYxZDE3YTRlODY0NjE5ODU3NjI1ZWY2YzdiYWMyOTQyOTQ0ODBjMA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83ODc2MTc2MmQ5Y2VlODJjZmYxY2RjMjk4ZjFkMTdhNGU4NjQ2MTk4NTc2MjVlZjZjN2JhYzI5NDI5NDQ4MGMw
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-31T18:27:39Z"
        terdut.ryuvia.com/object-id: "3"
        terdut.ryuvia.com/owner: TerdutAlertSource/rotated
      creationTimestamp: "2026-12-31T18:24:29Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"4dca362a-f307-412e-a271-84c4e348a81a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:39Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: 4dca362a-f307-412e-a271-84c4e348a81a}
      uid: e094dfe0-4876-4228-8875-f5a0f5746630
    type: Opaque
  /registry/secrets/payments/shop:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:33Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:33Z"}
      name: shop
      namespace: payments
      uid: e3ac700c-de57-4c36-9fff-fc33bc09ae18
    type: Opaque
  /registry/secrets/payments/shop-cache:
    apiVersion: v1
    data:
      host: c2hvcC1jYWNoZS5wYXltZW50cy5zdmM=
      password: UUlBNk8zWDJTMkVNNUVPTlNSNkRNTVI1VlQ=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OlFJQTZPM1gyUzJFTTVFT05TUjZETU1SNVZUQHNob3AtY2FjaGUucGF5bWVudHMuc3ZjOjYzNzk=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:32Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:32Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: f335105d-5a93-4d4b-9b35-b60543882d38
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: shop-db-app
      namespace: payments
      uid: 8ab1e082-fedb-46a1-8134-5a3df30ab170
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:connection_string': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: shop-queue-default-user
      namespace: payments
      uid: 89885c2d-e8f4-4448-bc62-d9edebd5aafb
    type: Opaque
  /registry/secrets/payments/shop-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci85MGMyMTNlMzQ5YmI1ZDBlZTg1OWYwZTFjNjk3MGQ4NDhjZGE0Yjg2YjUyZDgxMjRjMmFiNjMzMTQyZmEyZDNl
      key: OTBjMjEzZTM0OWJiNWQwZWU4NTlmMGUxYzY5NzBkODQ4Y2RhNGI4NmI1MmQ4MTI0YzJhYjYzMzE0MmZhMmQzZQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci85MGMyMTNlMzQ5YmI1ZDBlZTg1OWYwZTFjNjk3MGQ4NDhjZGE0Yjg2YjUyZDgxMjRjMmFiNjMzMTQyZmEyZDNl
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-31T18:24:36Z"
        terdut.ryuvia.com/object-id: "2"
        terdut.ryuvia.com/owner: TerdutAlertSource/shop
      creationTimestamp: "2026-12-31T18:24:36Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"d35e5c0e-fe38-42b8-811b-59efd3556106"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:36Z"}
      name: shop-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: shop, uid: d35e5c0e-fe38-42b8-811b-59efd3556106}
      uid: 5f428760-64c7-4dbe-9bc6-ab232873e113
    type: Opaque
  /registry/secrets/platform/gitea:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLWdpdC1zZXJ2ZXI=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:05Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:05Z"}
      name: gitea
      namespace: platform
      uid: 6fcb334d-fb61-4f8d-a162-c7cc014c7a61
    type: Opaque
  /registry/secrets/platform/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:05Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:05Z"}
      name: registry
      namespace: platform
      uid: ea69cc5d-7ad7-4b71-b6f9-7484b03a2496
    type: Opaque
  /registry/secrets/search/backoffice:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:28:56Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      uid: 277c6a0f-9f00-4702-a03d-f96803418ac5
    type: Opaque
  /registry/secrets/search/blog:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:17Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
      name: blog
      namespace: search
      uid: 82ae792d-179d-4e8a-8363-590560af894e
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
      creationTimestamp: "2026-12-31T18:24:03Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
      name: copy-db-app
      namespace: search
      uid: 109df2bd-b053-48cd-b5b8-51678bcb1fca
    type: Opaque
  /registry/secrets/search/invoices:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: invoices
      namespace: search
      uid: a0a46e72-b012-43d1-8c86-68d50e302c54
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: invoices-db-app
      namespace: search
      uid: 69b8c2e4-0c49-4d10-82ae-75aa3c7955a4
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2RlMzJkNDk3YTVjOGRhOGYwNDQ3MzJjNjE0YzMyMjRlYTQzMmRkYTZhYmZhOWFkN2NkZGRjNDBjZWIzN2I2NzY=
      key: ZGUzMmQ0OTdhNWM4ZGE4ZjA0NDczMmM2MTRjMzIyNGVhNDMyZGRhNmFiZmE5YWQ3Y2RkZGM0MGNlYjM3YjY3Ng==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2RlMzJkNDk3YTVjOGRhOGYwNDQ3MzJjNjE0YzMyMjRlYTQzMmRkYTZhYmZhOWFkN2NkZGRjNDBjZWIzN2I2NzY=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-31T18:24:29Z"
        terdut.ryuvia.com/object-id: "1"
        terdut.ryuvia.com/owner: TerdutAlertSource/leaving
      creationTimestamp: "2026-12-31T18:24:29Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"339ea06a-ea18-4d9b-980f-23e34d6d9198"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:30Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: 339ea06a-ea18-4d9b-980f-23e34d6d9198}
      uid: bbea5203-1bea-4a93-8eb7-6c26e92662d6
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: YmRiM2ZjNWNhYWRmN2UzM2MxZjZjYTA5Njk0OTRkMmMwZDM3ZTBkMGQ2ZThhMmFiNDVkN2RhMDdjMTNkODYyNQ==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-31T18:24:30Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:27:43Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: 679a7e9f-c019-46cf-85fa-765155352028
    type: Opaque
  /registry/secrets/search/orders:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: orders
      namespace: search
      uid: 535195cb-74dc-423a-bc49-11dab55004f8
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
      creationTimestamp: "2026-12-31T18:24:03Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:03Z"}
      name: orders-db-app
      namespace: search
      uid: 0ebac7e0-c90c-4f0d-a91e-4de925ecb0cd
    type: Opaque
  /registry/secrets/search/photos:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: photos
      namespace: search
      uid: a5f9b372-771a-4ff8-bbf1-b3ab2f355e58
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: repaired-db-app
      namespace: search
      uid: 8f1464b9-3d61-4ed4-8165-6f984f987cc2
    type: Opaque
  /registry/secrets/search/restic:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlcG9zaXRvcmllcw==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: restic
      namespace: search
      uid: 2def9cc1-9a84-4abb-8407-fd37e9442841
    type: Opaque
  /registry/secrets/search/store:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:17Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:17Z"}
      name: store
      namespace: search
      uid: 96cec98c-454f-410c-8e30-fa0ac03d9185
    type: Opaque
  /registry/secrets/search/wiki:
    apiVersion: v1
    kind: Secret
    metadata:
      annotations:
        sealedsecrets.bitnami.com/managed: "true"
      creationTimestamp: "2026-12-31T18:24:25Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:sealedsecrets.bitnami.com/managed': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:25Z"}
      name: wiki
      namespace: search
      uid: d38b3fe9-7724-4d3f-9d5f-d57c094b562e
    type: Opaque
  /registry/secrets/search/wiki-cache:
    apiVersion: v1
    data:
      host: d2lraS1jYWNoZS5zZWFyY2guc3Zj
      password: WE1LSTdQVlBXWkFCUTJSVElUSDVRN0kyWkY=
      port: NjM3OQ==
      uri: cmVkaXM6Ly9kZWZhdWx0OlhNS0k3UFZQV1pBQlEyUlRJVEg1UTdJMlpGQHdpa2ktY2FjaGUuc2VhcmNoLnN2Yzo2Mzc5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 4ef04e64-05bc-4c03-9dae-33607c5b40b6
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
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: wiki-db-app
      namespace: search
      uid: efccc5cb-f464-4c52-b1fe-422f3c28b89a
    type: Opaque
  /registry/secrets/search/wiki.route.tls:
    apiVersion: v1
    data:
      tls.crt: Y2VydGlmaWNhdGUtb2Ytd2lraQ==
      tls.key: a2V5LW9mLXRoZS1jZXJ0aWZpY2F0ZQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:04Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:type': {}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
      name: wiki.route.tls
      namespace: search
      uid: ffa12a79-d523-4a54-8ed9-94467aadb07d
    type: kubernetes.io/tls
  /registry/secrets/search/wiki.secret-key:
    apiVersion: v1
    data:
      SECRET_KEY: MkxLRkVWWlA0QTMyWDdMV1JNT0REVjRQSFFEUk5UNURRVE9PRVpJSkJWNTZPVzJYN1BYQzdXMk5JT0U0NERHUg==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:29Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SECRET_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:29Z"}
      name: wiki.secret-key
      namespace: search
      uid: 5a781d44-3eff-4064-9b01-e210852fcfce
    type: Opaque
  /registry/secrets/search/wiki.signing-key:
    apiVersion: v1
    data:
      SIGNING_KEY: RkdGRkRRSEc1S0gzSkVURVFIQlU1VEpKRkZSSFJTM1M=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:30Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:SIGNING_KEY': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:30Z"}
      name: wiki.signing-key
      namespace: search
      uid: 05ee20bc-a36c-4337-8d10-1735fa5669d0
    type: Opaque
  /registry/secrets/tend-app-invoice-bot/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-31T18:24:25Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:25Z"}
      name: registry
      namespace: tend-app-invoice-bot
      uid: 07caf2f5-f248-4df3-885b-9a7a396ee3b6
    type: Opaque
  /registry/serviceaccounts/payments/held:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7ecc60ebe97e115e
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 3cd16fdb-6146-426a-b7ca-fdb48f048d08
  /registry/serviceaccounts/payments/shop:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7f79e44f9899c3d3
      creationTimestamp: "2026-12-31T18:24:33Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:33Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 3413a413-0930-4d5c-863e-1ef742d40b40
  /registry/serviceaccounts/search/backoffice:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: cdda7a1a3061bc4a
      creationTimestamp: "2026-12-31T18:28:56Z"
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: 63b00e8c-19d0-467b-b42e-56b1f8e46e90
  /registry/serviceaccounts/search/blog:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e39b6e0572eb4ba7
      creationTimestamp: "2026-12-31T18:24:18Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: 2daf8017-8f67-4fdb-be82-39b99915819c
  /registry/serviceaccounts/search/invoices:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c6c5dafa3c594ab8
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: 51bdf555-4a33-4b8e-97d3-cf1110e66346
  /registry/serviceaccounts/search/orders:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 33564df7ffea1a41
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: dd46c609-ded0-415c-b19c-0d2f017fd70f
  /registry/serviceaccounts/search/photos:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 77246faa41e909bf
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: e805eeca-8802-41f8-a17a-f1e61a3c7483
  /registry/serviceaccounts/search/store:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a9fb94df9987fc97
      creationTimestamp: "2026-12-31T18:24:18Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:18Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: ddcacd48-0adb-44f8-97d3-76de645ca3ba
  /registry/serviceaccounts/search/wiki:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1969793f1c7a9f8f
      creationTimestamp: "2026-12-31T18:24:26Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:26Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: 0f961191-7caf-4a36-83b4-8692ea906f8a
  /registry/serviceaccounts/tend-app-invoice-bot/default:
    apiVersion: v1
    imagePullSecrets:
      - name: registry
    kind: ServiceAccount
    metadata:
      creationTimestamp: "2026-12-31T18:26:46Z"
      name: default
      namespace: tend-app-invoice-bot
      uid: 5ee3cc80-cc93-4b1e-9db9-276da1c365dd
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 1e8333fc7345e67c
      creationTimestamp: "2026-12-31T18:24:16Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}, 'k:{"uid":"8a6c7bb8-f26e-4f9e-aa05-517593176b13"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:16Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 8a6c7bb8-f26e-4f9e-aa05-517593176b13}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: 51dde8a5-9bb4-49cf-9257-cd7ee642e94e
    spec:
      clusterIP: 10.96.148.130
      clusterIPs:
        - 10.96.148.130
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
        terdut.ryuvia.com/applied: d06fed4c4c1d04bd
      creationTimestamp: "2026-12-31T18:24:16Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}, 'k:{"uid":"bac90e3b-ebba-4d96-909b-c7f85ce74f25"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:16Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: bac90e3b-ebba-4d96-909b-c7f85ce74f25}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: e7da2eb5-c04f-429b-96d5-85f332a57691
    spec:
      clusterIP: 10.96.48.217
      clusterIPs:
        - 10.96.48.217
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
        terdut.ryuvia.com/applied: 38034b77dab4c1d0
      creationTimestamp: "2026-12-31T18:24:16Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0"}': {}, 'k:{"uid":"5105859f-d009-4778-8833-5c25eecd097d"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:16Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0}
        - {apiVersion: v1, kind: Namespace, name: oncall, uid: 5105859f-d009-4778-8833-5c25eecd097d}
      uid: bf483b5d-9b49-43aa-b486-ab71ce292a04
    spec:
      clusterIP: 10.96.243.239
      clusterIPs:
        - 10.96.243.239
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
        terdut.ryuvia.com/applied: 5bb38041731a375f
      creationTimestamp: "2026-12-31T18:25:47Z"
      labels:
        app.kubernetes.io/instance: held
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: held
        platform.steward.sh/application: held
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"3d7d3cff-c807-470d-8a22-1d61feece333"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:47Z"}
      name: held
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: held, uid: 3d7d3cff-c807-470d-8a22-1d61feece333}
      uid: 4de939a0-4ed8-4a14-971a-e95b3ae1c5f3
    spec:
      clusterIP: 10.96.74.36
      clusterIPs:
        - 10.96.74.36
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
        terdut.ryuvia.com/applied: 02a9056e3d94a7ff
      creationTimestamp: "2026-12-31T18:24:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:40Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: abe8d572-1edc-498e-9297-2e0800f24c43
    spec:
      clusterIP: 10.96.69.48
      clusterIPs:
        - 10.96.69.48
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
        terdut.ryuvia.com/applied: 107aa906ce51ba64
      creationTimestamp: "2026-12-31T18:24:40Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:40Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: 7107f059-1017-4b86-9f4e-39a91aded76a
    spec:
      clusterIP: 10.96.115.186
      clusterIPs:
        - 10.96.115.186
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
  /registry/services/specs/search/backoffice:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 8795008e8f736a93
      creationTimestamp: "2026-12-31T18:28:56Z"
      labels:
        app.kubernetes.io/instance: backoffice
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: backoffice
        platform.steward.sh/application: backoffice
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":4000,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:28:56Z"}
      name: backoffice
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: backoffice, uid: f4f9161f-c20a-49e0-af5f-0c4fe8fe5b37}
      uid: afa08e03-6b09-4f11-876f-d175910c037e
    spec:
      clusterIP: 10.96.35.214
      clusterIPs:
        - 10.96.35.214
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 4000
          protocol: TCP
          targetPort: http
      selector:
        platform.steward.sh/application: backoffice
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/blog:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2ce21a1c226c9685
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/instance: blog
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: blog
        platform.steward.sh/application: blog
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"51c9ea9f-74dc-4e53-920f-f37711bf7fd3"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: blog
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: blog, uid: 51c9ea9f-74dc-4e53-920f-f37711bf7fd3}
      uid: d5f3057a-b363-4521-8df5-011293e88dd3
    spec:
      clusterIP: 10.96.223.229
      clusterIPs:
        - 10.96.223.229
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
        terdut.ryuvia.com/applied: 75d1239c737b2ff5
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: invoices
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: invoices
        platform.steward.sh/application: invoices
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"8a839310-2197-4604-98f6-58af94d084cd"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: invoices
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: invoices, uid: 8a839310-2197-4604-98f6-58af94d084cd}
      uid: acb5d1b9-b5f0-47ea-b4db-1d8f2aa68aae
    spec:
      clusterIP: 10.96.120.79
      clusterIPs:
        - 10.96.120.79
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
  /registry/services/specs/search/orders:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 6dfe670dd37a9afb
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: orders
        platform.steward.sh/application: orders
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"f58688e1-dfaf-48d6-959c-268940225c9a"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: orders
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: orders, uid: f58688e1-dfaf-48d6-959c-268940225c9a}
      uid: a6ff08c9-d265-4e8c-af19-f555cc454090
    spec:
      clusterIP: 10.96.65.133
      clusterIPs:
        - 10.96.65.133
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
        terdut.ryuvia.com/applied: b23b6d4d2f32c207
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: photos
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: photos
        platform.steward.sh/application: photos
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"c6c1ee90-064b-4c41-b9f9-effb96d17e81"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: photos
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: photos, uid: c6c1ee90-064b-4c41-b9f9-effb96d17e81}
      uid: 11923cfd-6c1c-466b-976f-c80cb805e6da
    spec:
      clusterIP: 10.96.31.67
      clusterIPs:
        - 10.96.31.67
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
  /registry/services/specs/search/store:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9d815b30e3434db2
      creationTimestamp: "2026-12-31T18:24:20Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:20Z"}
      name: store
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 99437f3f-ad94-450c-bc52-6fd8a18a6819
    spec:
      clusterIP: 10.96.29.84
      clusterIPs:
        - 10.96.29.84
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
        platform.steward.sh/application: store
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/store-admin:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2e0f4f80287e1bfa
      creationTimestamp: "2026-12-31T18:24:22Z"
      labels:
        app.kubernetes.io/instance: store
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: store
        platform.steward.sh/application: store.admin
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"5c880d8c-5040-4919-b440-eaed6d28c117"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":4000,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:22Z"}
      name: store-admin
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: store, uid: 5c880d8c-5040-4919-b440-eaed6d28c117}
      uid: 7cf2baf0-a1e0-4eb0-ae72-d486d2bf09fb
    spec:
      clusterIP: 10.96.143.254
      clusterIPs:
        - 10.96.143.254
      internalTrafficPolicy: Cluster
      ipFamilies:
        - IPv4
      ipFamilyPolicy: SingleStack
      ports:
        - name: http
          port: 4000
          protocol: TCP
          targetPort: http
      selector:
        platform.steward.sh/application: store.admin
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/services/specs/search/wiki:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e2e736d0b7bb0657
      creationTimestamp: "2026-12-31T18:25:51Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:25:51Z"}
      name: wiki
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: cd22e239-e161-490c-9259-9cc49dced8d9
    spec:
      clusterIP: 10.96.8.212
      clusterIPs:
        - 10.96.8.212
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
        terdut.ryuvia.com/applied: 4f0cc16627479e5d
      creationTimestamp: "2026-12-31T18:24:38Z"
      labels:
        app.kubernetes.io/instance: wiki
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: wiki
        platform.steward.sh/application: wiki-cache
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: standard
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fa480-701e-43be-a0d9-c249d26ee9ba"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:38Z"}
      name: wiki-cache
      namespace: search
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: wiki, uid: bf9fa480-701e-43be-a0d9-c249d26ee9ba}
      uid: c546d75d-8cbb-4263-be0b-6813b73617a6
    spec:
      clusterIP: 10.96.251.227
      clusterIPs:
        - 10.96.251.227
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
      creationTimestamp: "2026-12-31T18:24:05Z"
      generation: 1
      labels:
        tendtech.io/app: invoice-bot
      managedFields:
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:tendtech.io/app': {}}}, 'f:spec': {'f:pipelineRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:05Z"}
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:completionTime': {}, 'f:conditions': {}, 'f:results': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-31T18:24:09Z"}
      name: build
      namespace: platform
      uid: 382b2263-8ab9-44fd-a7ec-1acf91bdffe0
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
      creationTimestamp: "2026-12-31T18:24:05Z"
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:argoCD': {'f:namespace': {}}, 'f:build': {'f:namespace': {}, 'f:pipelines': {'v:"build-app"': {}}}, 'f:caps': {'f:cpu': {}, 'f:memory': {}, 'f:pods': {}, 'f:storage': {}}, 'f:data': {'f:url': {}}, 'f:git': {'f:approverGroup': {}, 'f:namespace': {}, 'f:repository': {}, 'f:tokenSecretRef': {'f:name': {}, 'f:namespace': {}}, 'f:url': {}}, 'f:policies': {'k:{"kind":"NetworkPolicy","name":"default-deny"}': {.: {}, 'f:kind': {}, 'f:name': {}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}}, 'f:pullSecretRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:05Z"}
      name: sandbox
      uid: 4b3a28eb-fadf-4b6a-bb15-d80dca1394cf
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
        tendtech.io/reconcile: "3256"
        tendtech.io/sandbox-image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
      creationTimestamp: "2026-12-31T18:24:05Z"
      finalizers:
        - tendtech.io/cleanup
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:classRef': {'f:name': {}}, 'f:dataScopes': {'k:{"name":"invoices"}': {.: {}, 'f:name': {}}}, 'f:deletionPolicy': {}, 'f:expiry': {}, 'f:owner': {'f:user': {}}, 'f:promotion': {'f:request': {}}, 'f:purpose': {'f:decisionsAboutPeople': {}, 'f:summary': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:05Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:tendtech.io/attestation-digest': {}, 'f:tendtech.io/built-at': {}, 'f:tendtech.io/model': {}, 'f:tendtech.io/prompt-hash': {}, 'f:tendtech.io/sandbox-image': {}}, 'f:finalizers': {.: {}, 'v:"tendtech.io/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:31Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:28:07Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attestationRefs': {}, 'f:conditions': {.: {}, 'k:{"type":"AccessReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CapsEnforced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NamespaceReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"PerimeterReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Promotion"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Running"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:production': {}, 'f:promotion': {.: {}, 'f:answers': {.: {}, 'f:dataScopes': {}, 'f:purpose': {.: {}, 'f:decisionsAboutPeople': {}, 'f:summary': {}}}, 'f:approverGroup': {}, 'f:branch': {}, 'f:digest': {}, 'f:number': {}, 'f:path': {}, 'f:repository': {}, 'f:request': {}, 'f:requestedAt': {}, 'f:snapshot': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:snapshotRef': {}, 'f:url': {}, 'f:warning': {}}, 'f:reconciled': {}, 'f:sandboxArtifact': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:state': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:28:08Z"}
      name: invoice-bot
      uid: 230e19aa-63c9-45b5-9b4d-48ad3f366e97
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
        - {lastTransitionTime: "2026-12-31T18:26:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:26:48Z", message: alice may use the sandbox, observedGeneration: 1, reason: Ready, status: "True", type: AccessReady}
        - {lastTransitionTime: "2026-12-31T18:26:48Z", message: '4 CPU, 8Gi memory, 20Gi storage, 20 pods', observedGeneration: 1, reason: Ready, status: "True", type: CapsEnforced}
        - {lastTransitionTime: "2026-12-31T18:24:29Z", message: Namespace tend-app-invoice-bot exists, observedGeneration: 1, reason: Ready, status: "True", type: NamespaceReady}
        - {lastTransitionTime: "2026-12-31T18:24:29Z", message: 1 network policy is applied, observedGeneration: 1, reason: Ready, status: "True", type: PerimeterReady}
        - {lastTransitionTime: "2026-12-31T18:24:32Z", message: 'registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001 waits for a decision: http://127.0.0.1:28245/platform/production/pulls/1 (evidence only: neither the sandbox nor Git has an Application named invoice-bot)', observedGeneration: 1, reason: InReview, status: "False", type: Promotion}
        - {lastTransitionTime: "2026-12-31T18:24:29Z", message: the sandbox is not suspended, observedGeneration: 1, reason: Ready, status: "True", type: Running}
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
        branch: promote/invoice-bot/35dcb7f5c773
        digest: 93199d230ba0f32cdda3cc9edec098872d077640a6a3a6a5f392591a832d787f
        number: 1
        path: apps/invoice-bot
        repository: platform/production
        request: "1"
        requestedAt: "2026-12-31T18:24:32Z"
        snapshot:
          attestation: attestation
          builtAt: "2026-01-01T00:00:00Z"
          image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
          model: model
          promptHash: prompt
        snapshotRef: 36ea8e09836d5fe0c2e5cd92799435e6f7ec48d2
        url: http://127.0.0.1:28245/platform/production/pulls/1
        warning: '(evidence only: neither the sandbox nor Git has an Application named invoice-bot)'
      reconciled: "3256"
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
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:21Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:47Z"}
      name: platform
      namespace: oncall
      uid: b7ecf81f-aa03-4467-90a7-795b5e28ea16
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:23Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:23Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:23Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "7464"
      remote:
        id: 1
        name: platform
        ownerUID: b7ecf81f-aa03-4467-90a7-795b5e28ea16
        server: oncall/external
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:26Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:retiring': {.: {}, 'f:createdAt': {}, 'f:deleteAfter': {}, 'f:id': {}}, 'f:rotated': {}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:48Z"}
      name: rotated
      namespace: payments
      uid: 4dca362a-f307-412e-a271-84c4e348a81a
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 3
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:27:39Z"
        id: 3
        name: rotated
        ownerUID: 4dca362a-f307-412e-a271-84c4e348a81a
        server: oncall/scoped
        teamID: 1
      retiring:
        createdAt: "2026-12-31T18:24:29Z"
        deleteAfter: "2026-12-31T19:27:39Z"
        id: 1
      rotated: "1"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/shop:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 9fbefc96a72dbe02
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:35Z"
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
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"ec276aae-b6cd-4b74-b6ca-30368416b129"}': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-31T18:24:35Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:36Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:48Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: ec276aae-b6cd-4b74-b6ca-30368416b129}
      uid: d35e5c0e-fe38-42b8-811b-59efd3556106
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: shop
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:37Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:37Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:37Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:24:36Z"
        id: 2
        name: shop
        ownerUID: d35e5c0e-fe38-42b8-811b-59efd3556106
        server: oncall/scoped
        teamID: 1
      webhookURLSecretRef:
        name: shop-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-31T18:29:04Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:26Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:31Z"}
      name: leaving
      namespace: search
      uid: 339ea06a-ea18-4d9b-980f-23e34d6d9198
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      remote:
        createdAt: "2026-12-31T18:24:29Z"
        id: 1
        name: leaving
        ownerUID: 339ea06a-ea18-4d9b-980f-23e34d6d9198
        server: oncall/mirrored
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/quoted:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:04Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:47Z"}
      name: quoted
      namespace: payments
      uid: 6da3cfa0-3d87-4e95-ba49-118cde04b380
    spec:
      deletionPolicy: Delete
      matcher: alertname="Heartbeat"
      name: quoted
      severity: critical
      teamRef:
        name: payments
      timeout: 15m
    status:
      applied:
        matcher: alertname="Heartbeat"
        name: quoted
        severity: critical
        timeout: 15m
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:24:25Z"
        id: 1
        name: quoted
        ownerUID: 6da3cfa0-3d87-4e95-ba49-118cde04b380
        server: oncall/scoped
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:47Z"}
      name: watchdog
      namespace: payments
      uid: 38db9d68-2f4b-4fea-9d72-e3fac81f2a24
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
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:24:25Z"
        id: 2
        name: watchdog
        ownerUID: 38db9d68-2f4b-4fea-9d72-e3fac81f2a24
        server: oncall/scoped
        teamID: 1
      switchID: 2
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-31T18:29:04Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:27Z"}
      name: leaving
      namespace: search
      uid: 900d26ae-8a03-43dc-8a5f-8a2c0bff991b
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
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:26Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-31T18:24:25Z"
        id: 1
        name: leaving
        ownerUID: 900d26ae-8a03-43dc-8a5f-8a2c0bff991b
        server: oncall/mirrored
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:20Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:47Z"}
      name: platform
      namespace: oncall
      uid: f214f0db-3091-4583-8ec8-21992f5b2794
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
        - {lastTransitionTime: "2026-12-31T18:24:21Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:21Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:21Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        id: 1
        ownerUID: f214f0db-3091-4583-8ec8-21992f5b2794
        server: oncall/external
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:47Z"}
      name: payments
      namespace: payments
      uid: c0b674c4-afb4-4d57-8fb0-ca0ffcfe8095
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
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        id: 1
        ownerUID: c0b674c4-afb4-4d57-8fb0-ca0ffcfe8095
        server: oncall/scoped
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-31T18:29:04Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:28Z"}
      name: leaving
      namespace: search
      uid: 42451bd2-423e-404c-93c6-75d8fad1953d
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
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:28Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        id: 1
        ownerUID: 42451bd2-423e-404c-93c6-75d8fad1953d
        server: oncall/mirrored
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:postgresClusterRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:45Z"}
      name: database
      namespace: oncall
      uid: 8a6c7bb8-f26e-4f9e-aa05-517593176b13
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
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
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
      reconciled: "7464"
      serviceName: database
      url: http://database.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: external
      namespace: oncall
      uid: 03003670-6d8b-4399-badd-1b598f7f6380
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
        - {lastTransitionTime: "2026-12-31T18:24:18Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:18Z", message: the server answers, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-31T18:24:18Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-31T18:24:18Z", message: an external server has its own database, observedGeneration: 1, reason: NotVerified, status: "True", type: DatabaseReady}
      credentials:
        mode: OperatorOnly
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "7464"
      url: http://external.oncall.svc
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mirrorNamespaces': {}, 'f:mirrors': {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: mirrored
      namespace: oncall
      uid: bac90e3b-ebba-4d96-909b-c7f85ce74f25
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
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-31T18:24:31Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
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
      reconciled: "7464"
      serviceName: mirrored
      url: http://mirrored.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:bootstrap': {'f:firstUser': {'f:email': {}, 'f:username': {}}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:13Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:45Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {.: {}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {.: {}, 'f:passwordHMAC': {}, 'f:passwordSecretRef': {.: {}, 'f:key': {}, 'f:name': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: scoped
      namespace: oncall
      uid: 0a2cf1a5-5a9d-4a7f-b347-30a3bd1eddb0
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
        - {lastTransitionTime: "2026-12-31T18:25:59Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: 1 pod is ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-31T18:25:59Z", message: Gateway edge/public routes oncall.example.com to the server, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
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
      reconciled: "7464"
      serviceName: scoped
      url: https://oncall.example.com
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:19Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: platform
      namespace: oncall
      uid: bd0fe9f2-95fd-4de6-9438-6064d3b27fe2
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:20Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:20Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:20Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        id: 1
        name: platform
        ownerUID: bd0fe9f2-95fd-4de6-9438-6064d3b27fe2
        server: oncall/external
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2026-12-31T18:24:02Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-31T18:29:04Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:25Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:24:28Z"}
      name: leaving
      namespace: payments
      uid: 5efe0ed3-c6f7-4f0c-ad5b-9e87f23f2c15
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the team's own key is in Secret "leaving-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-2
        accountID: 4
        secretName: leaving-terdut-key
      observedGeneration: 1
      remote:
        createdAt: "2026-12-31T18:24:25Z"
        id: 2
        name: leaving
        ownerUID: 5efe0ed3-c6f7-4f0c-ad5b-9e87f23f2c15
        server: oncall/scoped
        teamID: 2
      teamID: 2
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:24Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {.: {}, 'f:account': {}, 'f:accountID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: payments
      namespace: payments
      uid: 0d8fd1d0-3750-4acb-a165-921a7d66fb8e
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
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the team's own key is in Secret "payments-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:27Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      credentials:
        account: terdut-team-1
        accountID: 3
        secretName: payments-terdut-key
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:24:24Z"
        id: 1
        name: payments
        ownerUID: 0d8fd1d0-3750-4acb-a165-921a7d66fb8e
        server: oncall/scoped
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "7464"
      creationTimestamp: "2026-12-31T18:24:02Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-31T18:24:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-31T18:24:24Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-31T18:27:46Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CannotPage"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-31T18:27:46Z"}
      name: search
      namespace: search
      uid: 3b13a69d-48f5-45a3-bef4-5e040e6a69d0
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: 'TerdutTeam "search" is on a server without ntfy, so its alerts page nobody: ask the owner of TerdutServer oncall/mirrored to set spec.notify.ntfyURL', observedGeneration: 1, reason: NobodyToPage, status: "True", type: CannotPage}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-31T18:24:25Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "7464"
      remote:
        createdAt: "2026-12-31T18:24:24Z"
        id: 1
        name: search
        ownerUID: 3b13a69d-48f5-45a3-bef4-5e040e6a69d0
        server: oncall/mirrored
        teamID: 1
      teamID: 1
