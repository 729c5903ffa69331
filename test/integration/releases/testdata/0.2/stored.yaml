# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2026-12-25T02:33:15Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-25T02:32:49.205219Z", id: 2, name: terdut-operator/oncall/database}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.016301Z", id: 1, key: 73c692fd2ba1341e1e84508c4c02347c2a7a1a06b3da796997f21851ad51b0d7, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:32:49.20523Z", id: 2, key: 331ab5a682d6d426740a1197b60c6f9f83b44e37cd060ad1d0fec0e20f42cf5e, last_used_at: null, name: terdut-operator/oncall/database, user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.016293Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-25T02:32:49.205219Z", email: "", id: 2, username: terdut-operator/oncall/database}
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
        "1": {created_at: "2026-12-25T02:32:48.893186Z", id: 1, key: c25eb65dfefbd9dc9ceaada20e03b467680af7cd71d4f8e5bef4bc2c7ff8462d, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/c25eb65dfefbd9dc9ceaada20e03b467680af7cd71d4f8e5bef4bc2c7ff8462d}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:32:44.318133Z", id: 1, key: cdfc51edb7b53b07693e960465e2eda53c36928ebdb9374f653013e2dd8e22aa, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:32:47.702575Z", id: 2, key: 29c7aeed101b9f26c9d7169940c2b9a52bd1a9500c407817b54415f9a0a1228f, last_used_at: null, name: terdut-operator/oncall/external, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:48.121969Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:44.318122Z", email: alice@example.com, id: 1, username: alice}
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
        "1": {created_at: "2026-12-25T02:32:51.989882Z", id: 1, key: 2b7f284292935d0fd323fd1d897270256499f7e1fa3ddc7949748e650599282a, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/2b7f284292935d0fd323fd1d897270256499f7e1fa3ddc7949748e650599282a}
    Keys:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.004818Z", id: 1, key: e12c4b93e185c9cbf825afb45a8d6c05c6a066a37199ce7693ff6a2cde15cbd4, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-25T02:33:03.653873Z", id: 3, key: 190e2f478c54ca6830f10d4662defb3014441aceb8481be7ed98b037cf17e8a0, last_used_at: null, name: terdut-operator/oncall/mirrored, user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:50.786172Z", id: 1, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:50.17531Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.004807Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-25T02:32:49.328815Z", id: 2, name: terdut-operator/oncall/scoped}
        "4": {created_at: "2026-12-25T02:32:50.602257Z", id: 4, name: terdut-team-1, team_id: 1}
        "5": {created_at: "2026-12-25T02:32:50.602555Z", id: 5, name: terdut-team-2, team_id: 2}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 3
      Rows:
        "1": {created_at: "2026-12-25T02:32:51.989488Z", id: 1, key: 7f55cf5e89498deef4d508e39f9d0d5e51839aea2ec5d8eb714163f1d8b671d2, kind: alertmanager, name: retired-1, team_id: 1, url: /api/webhooks/alertmanager/7f55cf5e89498deef4d508e39f9d0d5e51839aea2ec5d8eb714163f1d8b671d2}
        "2": {created_at: "2026-12-25T02:32:54.506998Z", id: 2, key: 77976e00ff23b70dda6c2ae6f97c6cf77922fd6e021dec74fe02daf6fdce3e1f, kind: alertmanager, name: shop, team_id: 1, url: /api/webhooks/alertmanager/77976e00ff23b70dda6c2ae6f97c6cf77922fd6e021dec74fe02daf6fdce3e1f}
        "3": {created_at: "2026-12-25T02:33:02.943998Z", id: 3, key: ab82c5b0e7ef34281516d9587e7ff3087c514c4a13f5bf0be38e8d728af607e4, kind: alertmanager, name: rotated, team_id: 1, url: /api/webhooks/alertmanager/ab82c5b0e7ef34281516d9587e7ff3087c514c4a13f5bf0be38e8d728af607e4}
    Keys:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.057232Z", id: 1, key: fda48d2f08dd1197e492402c2211c7ec81fdd5ea7f525dcb0be856f3848fafc0, last_used_at: null, name: bootstrap, user_id: 1}
        "3": {created_at: "2026-12-25T02:32:50.602263Z", id: 3, key: 4d728322e7433f6472a3c80ab258704e3e6cc451bdfaa830def0433ca80617a6, last_used_at: null, name: terdut-team-1, user_id: 4}
        "4": {created_at: "2026-12-25T02:32:50.602557Z", id: 4, key: a894132e364090f5f12f47fc1a09c4472e0dd82b639a8de2c05d4867abd50ba1, last_used_at: null, name: terdut-team-2, user_id: 5}
        "5": {created_at: "2026-12-25T02:33:03.56488Z", id: 5, key: c81da42e2b7f8ea8f8fb3ddf116104b1501cdaaba2aca649b7857b5d5a86f717, last_used_at: null, name: terdut-operator/oncall/scoped, user_id: 2}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:32:50.810728Z", id: 1, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:32:50.262785Z", id: 1, member_group: payments, name: payments, owner_group: payments-leads}
        "2": {created_at: "2026-12-25T02:32:50.288092Z", id: 2, name: leaving}
    Users:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-25T02:32:49.057218Z", email: terdut-operator@oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-25T02:32:49.328815Z", email: "", id: 2, username: terdut-operator/oncall/scoped}
        "3": {created_at: "2026-12-25T02:32:49.548058Z", email: alice@example.com, id: 3, username: alice}
        "4": {created_at: "2026-12-25T02:32:50.602257Z", email: "", id: 4, username: terdut-team-1}
        "5": {created_at: "2026-12-25T02:32:50.602555Z", email: "", id: 5, username: terdut-team-2}
git:
  history: |+
    blob
    mark :1
    data 25
    What runs in production.

    reset refs/heads/main
    commit refs/heads/main
    mark :2
    author administrator <administrator@example.com> 1798165957 +0000
    committer administrator <administrator@example.com> 1798165957 +0000
    data 17
    Update README.md
    M 100644 :1 README.md

    blob
    mark :3
    data 684
    {
      "app": "invoice-bot",
      "build": {
        "image": "registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001",
        "attestation": "attestation",
        "promptHash": "prompt",
        "model": "model",
        "builtAt": "2026-01-01T00:00:00Z"
      },
      "dataScopes": [
        {
          "name": "invoices",
          "access": "ReadOnly"
        }
      ],
      "expiry": "2100-01-01T00:00:00Z",
      "owner": {
        "user": "alice"
      },
      "purpose": {
        "summary": "answers questions about invoices",
        "decisionsAboutPeople": false
      },
      "request": "1",
      "requestedAt": "2026-12-25T02:32:49Z",
      "requestedBy": "",
      "uid": "5018541e-486e-4b7d-8e34-ef6cadbe2504"
    }

    commit refs/heads/promote/invoice-bot/199db9fc50ac
    mark :4
    author operator <operator@example.com> 1798165969 +0000
    committer operator <operator@example.com> 1798165969 +0000
    data 88
    Promote invoice-bot to production

    App invoice-bot/5018541e-486e-4b7d-8e34-ef6cadbe2504
    from :2
    M 100644 :3 apps/invoice-bot/evidence.json

  pullRequests:
    - title: Promote invoice-bot to production
      body: |2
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

        The image and its evidence are frozen. Another commit on this branch makes the evidence void.
      head:
        ref: promote/invoice-bot/199db9fc50ac
cluster:
  /registry/acid.zalan.do/postgresqls/oncall/postgres:
    apiVersion: acid.zalan.do/v1
    kind: postgresql
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      generation: 1
      managedFields:
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databases': {'f:terdut': {}}, 'f:numberOfInstances': {}, 'f:postgresql': {.: {}, 'f:version': {}}, 'f:teamId': {}, 'f:users': {'f:terdut': {}}, 'f:volume': {.: {}, 'f:size': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: acid.zalan.do/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:PostgresClusterStatus': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:44Z"}
      name: postgres
      namespace: oncall
      uid: 02990dce-2baf-4b5b-8731-7ebb755d4604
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
        terdut.ryuvia.com/applied: 9700ff49057df41a
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-25T02:33:02Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: argoproj.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:description': {}, 'f:destinations': {}, 'f:namespaceResourceWhitelist': {}, 'f:sourceRepos': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:33:02Z"}
      name: tend-app-invoice-bot
      namespace: platform
      uid: ba0ac39f-1df8-4635-bfe7-22bdf97fc495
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
      sourceRepos:
        - '*'
  /registry/configmaps/payments/shop:
    apiVersion: v1
    data:
      APP_NAME: shop
      APP_TEAM: payments
      APP_TIER: critical
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: e244badea432994b
      creationTimestamp: "2026-12-25T02:32:51Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:APP_NAME': {}, 'f:APP_TEAM': {}, 'f:APP_TIER': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:51Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 1ec6cca3-5020-4a8b-a191-c62f50e72c31
  /registry/configmaps/payments/shop-files:
    apiVersion: v1
    data:
      a4c06db10f5a1656: 'currency: EUR'
    kind: ConfigMap
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c869de9242cf174d
      creationTimestamp: "2026-12-25T02:32:52Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a4c06db10f5a1656': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:52Z"}
      name: shop-files
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 1b47fd7d-c66d-4994-aa61-95a0dc5ffd84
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
      creationTimestamp: "2026-12-25T02:33:02Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:DATA_SCOPE': {}, 'f:DATA_URL': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:33:02Z"}
      name: tend-sandbox-data
      namespace: tend-app-invoice-bot
      uid: 78973a48-c869-42be-8815-6980572c7392
  /registry/deployments/oncall/database:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: bfa23d5337b1e5d1
      creationTimestamp: "2026-12-25T02:32:48Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"be3972ea-59c5-41dd-a5b5-1807b8ac8369"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:48Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: be3972ea-59c5-41dd-a5b5-1807b8ac8369}
      uid: b7a535bf-cee0-45d2-8f33-4f12ce328699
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
        terdut.ryuvia.com/applied: cd9de7bc954d2178
      creationTimestamp: "2026-12-25T02:32:48Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"6cef8ee3-cf78-44d2-bf11-81485a85aca3"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:48Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 6cef8ee3-cf78-44d2-bf11-81485a85aca3}
      uid: dc2c8534-7259-4bf3-b22a-2a3b3cf0f395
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
        terdut.ryuvia.com/applied: 29940abbea28a342
      creationTimestamp: "2026-12-25T02:32:48Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"05fcfe67-d0b7-4587-ae2f-d01d9c62009c"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:48Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 05fcfe67-d0b7-4587-ae2f-d01d9c62009c}
      uid: d9c0a2b1-16c6-411e-b429-36c6c0ef826e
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
  /registry/deployments/payments/shop:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: b729e19b3fdeb682
      creationTimestamp: "2026-12-25T02:32:53Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:rollingUpdate': {'f:maxSurge': {}, 'f:maxUnavailable': {}}, 'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:platform.steward.sh/files-hash': {}, 'f:platform.steward.sh/secrets-hash': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"shop"}': {.: {}, 'f:env': {'k:{"name":"AMQP_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGDATABASE"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGHOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGPORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"PGUSER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"RABBITMQ_USER"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_HOST"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_PORT"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"REDIS_URL"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:envFrom': {}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/shop/config.yaml"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}, 'f:subPath': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:seccompProfile': {'f:type': {}}}, 'f:serviceAccountName': {}, 'f:topologySpreadConstraints': {'k:{"topologyKey":"kubernetes.io/hostname","whenUnsatisfiable":"ScheduleAnyway"}': {.: {}, 'f:labelSelector': {}, 'f:maxSkew': {}, 'f:topologyKey': {}, 'f:whenUnsatisfiable': {}}}, 'f:volumes': {'k:{"name":"files"}': {.: {}, 'f:configMap': {'f:name': {}}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 7885bf67-a8e1-4bd9-8693-d163cc8d042b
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
            platform.steward.sh/files-hash: 36b5e25d97b6909a
            platform.steward.sh/secrets-hash: b4c9b4185482ebe0d05f541ed8b0d675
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
                - {name: AMQP_URL, valueFrom: {secretKeyRef: {key: connection_string, name: shop-queue-default-user}}}
                - {name: RABBITMQ_HOST, valueFrom: {secretKeyRef: {key: host, name: shop-queue-default-user}}}
                - {name: RABBITMQ_PORT, valueFrom: {secretKeyRef: {key: port, name: shop-queue-default-user}}}
                - {name: RABBITMQ_USER, valueFrom: {secretKeyRef: {key: username, name: shop-queue-default-user}}}
                - {name: RABBITMQ_PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-queue-default-user}}}
              envFrom:
                - configMapRef:
                    name: shop
                - secretRef:
                    name: shop
                    optional: true
              image: registry.example.com/shop:1
              imagePullPolicy: IfNotPresent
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
          terminationGracePeriodSeconds: 30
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
      observedGeneration: 1
      readyReplicas: 3
      replicas: 3
      updatedReplicas: 3
  /registry/deployments/payments/shop-cache:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations:
        terdut.ryuvia.com/applied: aa7cbcf47bc2dde7
      creationTimestamp: "2026-12-25T02:32:49Z"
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
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"cache"}': {.: {}, 'f:args': {}, 'f:env': {'k:{"name":"PASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}}, 'f:image': {}, 'f:name': {}, 'f:ports': {'k:{"containerPort":6379,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}, 'f:protocol': {}}}, 'f:readinessProbe': {'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}}, 'f:resources': {'f:limits': {'f:memory': {}}, 'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:49Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:49Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 1a198490-9fae-441c-8e5c-dd650528dc70
    spec:
      progressDeadlineSeconds: 600
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          platform.steward.sh/application: shop-cache
      strategy:
        type: Recreate
      template:
        metadata:
          labels:
            app.kubernetes.io/instance: shop
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: shop
            platform.steward.sh/application: shop-cache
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
                - allkeys-lru
              env:
                - {name: PASSWORD, valueFrom: {secretKeyRef: {key: password, name: shop-cache}}}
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
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            runAsNonRoot: true
            runAsUser: 999
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 30
    status:
      availableReplicas: 1
      observedGeneration: 1
      readyReplicas: 1
      replicas: 1
      updatedReplicas: 1
  /registry/gateway.networking.k8s.io/httproutes/oncall/scoped:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 5b7f30b8dc64ef0f
      creationTimestamp: "2026-12-25T02:32:51Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"05fcfe67-d0b7-4587-ae2f-d01d9c62009c"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:51Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:55Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 05fcfe67-d0b7-4587-ae2f-d01d9c62009c}
      uid: 1dce9782-3b84-4c0f-94dc-011bab6beb10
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
        terdut.ryuvia.com/applied: 0e2b8a5d92edcc21
      creationTimestamp: "2026-12-25T02:32:53Z"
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
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:57Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: e872126e-7da2-476d-aba9-a735bc444d46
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
        terdut.ryuvia.com/applied: 0d0585f719d1b9b5
      creationTimestamp: "2026-12-25T02:32:53Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: autoscaling/v2, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:maxReplicas': {}, 'f:metrics': {}, 'f:minReplicas': {}, 'f:scaleTargetRef': {'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 2c09a91a-e8a2-4bfa-8dfc-0b9a3397e18d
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
  /registry/limitranges/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: LimitRange
    metadata:
      annotations:
        terdut.ryuvia.com/applied: a32dec2d99744122
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:limits': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: 2d4f70fd-faa0-4de2-8386-13e0054b9b3b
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
        terdut.ryuvia.com/applied: 02696601b27310f7
      creationTimestamp: "2026-12-25T02:32:54Z"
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
        - {apiVersion: monitoring.coreos.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:receivers': {}, 'f:route': {.: {}, 'f:groupBy': {}, 'f:matchers': {}, 'f:receiver': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:54Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 4be04f21-feea-41a0-a882-acd384442bb5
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
        receiver: team
  /registry/monitoring.coreos.com/podmonitors/payments/shop-db:
    apiVersion: monitoring.coreos.com/v1
    kind: PodMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 60d7ccf3aaed391c
      creationTimestamp: "2026-12-25T02:32:54Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:podMetricsEndpoints': {}, 'f:selector': {.: {}, 'f:matchLabels': {.: {}, 'f:cnpg.io/cluster': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:54Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 0baddd13-1ab0-477f-9d32-f5dfceb2b4fd
    spec:
      podMetricsEndpoints:
        - port: metrics
      selector:
        matchLabels:
          cnpg.io/cluster: shop-db
  /registry/monitoring.coreos.com/prometheusrules/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: PrometheusRule
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 4360b7fbcebc0bf4
      creationTimestamp: "2026-12-25T02:32:53Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:groups': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 25468707-348d-411e-864e-b6fd2a309bec
    spec:
      groups:
        - interval: 1m
          name: shop
          rules:
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="shop",http_response_status_code!=""}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",code!=""}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_requests:increase1m'}
            - {expr: 'sum(increase(http_server_request_duration_seconds_count{namespace="payments",job="shop",http_response_status_code=~"5.."}[5m])) / 5 or sum(increase(http_requests_total{namespace="payments",job="shop",code=~"5.."}[5m])) / 5', labels: {application: shop, namespace: payments}, record: 'application:http_failures:increase1m'}
            - {alert: ErrorBudgetBurnsFast, annotations: {description: 'At this rate, the failures that an availability of 99.9 % allows in 30 days are used up within 5 days. Look at what changed last (kubectl -n payments rollout history deployment/shop) and at the errors in kubectl -n payments logs deployment/shop.', summary: shop answers many requests with errors}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1h]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[5m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[5m]) > 14.4 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1h]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[30m]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[30m]) > 6 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) >= 10)', labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: ErrorBudgetBurnsSlowly, annotations: {description: 'At this rate, an availability of 99.9 % in 30 days is missed. Look at what changed last (kubectl -n payments rollout history deployment/shop) and at the errors in kubectl -n payments logs deployment/shop.', summary: shop has failed more requests for days than its objective allows}, expr: '(sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[2h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[2h]) > 3 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10) or (sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[3d]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[6h]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[6h]) > 1 * (1 - 99.9 / 100) and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[3d]) >= 10)', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: RequestsFail, annotations: {description: This also counts where requests are rare. Look at what changed last (kubectl -n payments rollout history deployment/shop) and at the errors in kubectl -n payments logs deployment/shop., summary: shop failed more than 5 % of its requests within a day}, expr: 'sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) / sum_over_time(application:http_requests:increase1m{namespace="payments",application="shop"}[1d]) > 0.05 and sum_over_time(application:http_failures:increase1m{namespace="payments",application="shop"}[1d]) >= 10', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoRequestMetrics, annotations: {description: 'Prometheus finds neither http_requests_total with the label code nor http_server_request_duration_seconds_count. Check port and path in spec.observability.metrics of Application payments/shop, or set enabled: false there.', summary: 'nobody notices when requests to shop fail: it has no metrics of them'}, expr: 'max(up{namespace="payments",job="shop"}) unless on() application:http_requests:increase1m{namespace="payments",application="shop"}', for: 1d, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: NoReadyPod, annotations: {description: kubectl -n payments describe application.platform.steward.sh shop says why., summary: 'shop is down: none of its pods is ready'}, expr: 'max(kube_deployment_status_replicas_ready{namespace="payments",deployment="shop"}) == 0 and max(kube_deployment_spec_replicas{namespace="payments",deployment="shop"}) > 0', for: 5m, labels: {application: shop, namespace: payments, severity: critical, team: payments}}
            - {alert: CrashLooping, annotations: {description: 'It was restarted three times within half an hour. Find it with kubectl -n payments get pods -l platform.steward.sh/application=shop, and look at the end of kubectl -n payments logs POD --previous.', summary: a pod of shop ends again and again}, expr: 'max(increase(kube_pod_container_status_restarts_total{namespace="payments",container="shop",pod=~"shop-[a-z0-9]+-[a-z0-9]{5}"}[30m])) >= 3', labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: ScaledToMaximum, annotations: {description: 'It has run with the largest number of pods for half an hour. Look at its load (kubectl -n payments describe hpa shop), and raise spec.scaling.maxReplicas if the load is real.', summary: shop cannot get more pods}, expr: 'max(kube_horizontalpodautoscaler_status_current_replicas{namespace="payments",horizontalpodautoscaler="shop"}) >= 6', for: 30m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseVolumeNearlyFull, annotations: {description: 'PostgreSQL stops when it is full. Raise spec.database.storage of Application payments/shop. If the volume fills quickly, look for WAL that is not archived: kubectl -n payments describe cluster.postgresql.cnpg.io shop-db.', summary: less than 15 % of a volume of database shop-db is free}, expr: 'min(kubelet_volume_stats_available_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) < 0.15', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseConnectionsNearlyUsed, annotations: {description: 'PostgreSQL refuses new ones when all are. Each pod of shop holds a pool, and a rollout starts more pods: make the pool smaller, or lower spec.scaling.maxReplicas of Application payments/shop.', summary: more than 80 % of the connections of database shop-db are in use}, expr: 'max(sum by (pod) (cnpg_backends_total{namespace="payments",pod=~"shop-db-[0-9]+"}) / on (pod) cnpg_pg_settings_setting{namespace="payments",pod=~"shop-db-[0-9]+",name="max_connections"}) > 0.8', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
            - {alert: DatabaseBackupTooOld, annotations: {description: 'Look at the last ones: kubectl -n payments get backups.postgresql.cnpg.io, and describe the one that failed.', summary: database shop-db has no backup of the last 26 hours}, expr: 'time() - max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="payments",pod=~"shop-db-[0-9]+"}) > 26 * 3600 and time() - min(kube_persistentvolumeclaim_created{namespace="payments",persistentvolumeclaim=~"shop-db-[0-9]+"}) > 26 * 3600', for: 5m, labels: {application: shop, namespace: payments, severity: warning, team: payments}}
  /registry/monitoring.coreos.com/servicemonitors/payments/shop:
    apiVersion: monitoring.coreos.com/v1
    kind: ServiceMonitor
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2d6d6e31fc99f59f
      creationTimestamp: "2026-12-25T02:32:53Z"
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
        - {apiVersion: monitoring.coreos.com/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:endpoints': {}, 'f:selector': {.: {}, 'f:matchLabels': {.: {}, 'f:platform.steward.sh/application': {}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 38f02254-1094-45ad-98e6-38479fa0b462
    spec:
      endpoints:
        - interval: 15s
          path: /metrics
          port: http
      selector:
        matchLabels:
          platform.steward.sh/application: shop
  /registry/namespaces/oncall:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: 1272370d-1301-4685-ba16-b539481bc12a
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: ae1febbd-c2b5-446f-ad6f-e1cecda73b5a
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/platform:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      labels:
        kubernetes.io/metadata.name: platform
      name: platform
      uid: 66019261-bd49-47db-adb3-0b12979214fb
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: 06221b94-f57e-4eb6-851d-4578ba4ea59c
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
        tendtech.io/app-ref: invoice-bot/5018541e-486e-4b7d-8e34-ef6cadbe2504
        tendtech.io/owner: alice
        terdut.ryuvia.com/applied: 036472bc23f862a6
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-25T02:32:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        kubernetes.io/metadata.name: tend-app-invoice-bot
        pod-security.kubernetes.io/enforce: restricted
        tendtech.io/app: invoice-bot
        tendtech.io/env: sandbox
        tendtech.io/generated-by: tend-operator
        tendtech.io/owner: alice
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/app-ref': {}, 'f:tendtech.io/owner': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:pod-security.kubernetes.io/enforce': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/env': {}, 'f:tendtech.io/generated-by': {}, 'f:tendtech.io/owner': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
      name: tend-app-invoice-bot
      uid: 9a7b50e6-7b3f-49a4-95f3-7ed32bde2542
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
        terdut.ryuvia.com/applied: ab94255c0e1ef328
      creationTimestamp: "2026-12-25T02:32:49Z"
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
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:ingress': {}, 'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:49Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 6a8839e2-1f7f-4e91-992c-261233998b16
    spec:
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  platform.steward.sh/application: shop
      podSelector:
        matchLabels:
          platform.steward.sh/application: shop-cache
      policyTypes:
        - Ingress
  /registry/networkpolicies/tend-app-invoice-bot/default-deny:
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 64b70712731d74ca
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-25T02:33:01Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:33:01Z"}
      name: default-deny
      namespace: tend-app-invoice-bot
      uid: bade802b-2dda-495d-950d-21cbf0618341
    spec:
      podSelector: {}
      policyTypes:
        - Ingress
        - Egress
  /registry/platform.steward.sh/applications/payments/shop:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "14724"
      creationTimestamp: "2026-12-25T02:32:44Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cache': {}, 'f:database': {'f:version': {}}, 'f:observability': {'f:metrics': {'f:enabled': {}}}, 'f:onCall': {'f:teamRef': {'f:name': {}}}, 'f:owner': {}, 'f:queue': {}, 'f:route': {'f:gateway': {'f:name': {}, 'f:namespace': {}}, 'f:hostnames': {}}, 'f:scaling': {'f:maxReplicas': {}, 'f:minReplicas': {}}, 'f:team': {}, 'f:tier': {}, 'f:workload': {'f:files': {'f:/etc/shop/config.yaml': {}}, 'f:healthCheck': {'f:path': {}}, 'f:image': {}, 'f:ports': {'k:{"name":"http"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:11Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"BackupReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CacheReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"MonitoringReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"OnCallReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"QueueReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WorkloadReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:availability': {}, 'f:backupSchedule': {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}, 'f:replicas': {}, 'f:scrapeInterval': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:11Z"}
      name: shop
      namespace: payments
      uid: 11512763-40ee-429e-a6f3-08656fcdf88c
    spec:
      cache:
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
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: the last backup has succeeded, observedGeneration: 1, reason: Ready, status: "True", type: BackupReady}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: 1 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: CacheReady}
        - {lastTransitionTime: "2026-12-25T02:32:55Z", message: Cluster shop-db is ready, observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: Prometheus is configured to scrape the application and to watch its alerts, observedGeneration: 1, reason: Ready, status: "True", type: MonitoringReady}
        - {lastTransitionTime: "2026-12-25T02:32:55Z", message: alerts reach TerdutTeam "payments", observedGeneration: 1, reason: Ready, status: "True", type: OnCallReady}
        - {lastTransitionTime: "2026-12-25T02:32:55Z", message: RabbitmqCluster shop-queue is ready, observedGeneration: 1, reason: Ready, status: "True", type: QueueReady}
        - {lastTransitionTime: "2026-12-25T02:32:57Z", message: Gateway edge/public routes shop.example.com, observedGeneration: 1, reason: Ready, status: "True", type: RouteReady}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: 3 pods are ready, observedGeneration: 1, reason: Ready, status: "True", type: WorkloadReady}
      effective:
        availability: "99.9"
        backupSchedule: 0 3 * * *
        dataDeletionPolicy: Retain
        databaseInstances: 3
        replicas: 3
        scrapeInterval: 15s
      observedGeneration: 1
      phase: Ready
      reconciled: "14724"
  /registry/platform.steward.sh/applications/search/repaired:
    apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    metadata:
      annotations:
        platform.steward.sh/reconcile: "14724"
      creationTimestamp: "2026-12-25T02:32:44Z"
      finalizers:
        - platform.steward.sh/cleanup
      generation: 1
      managedFields:
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {}, 'f:owner': {}, 'f:team': {}, 'f:tier': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"platform.steward.sh/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:platform.steward.sh/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:11Z"}
        - {apiVersion: platform.steward.sh/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:effective': {.: {}, 'f:dataDeletionPolicy': {}, 'f:databaseInstances': {}}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:11Z"}
      name: repaired
      namespace: search
      uid: 2e4e5cda-826a-4d76-9d54-bda709bfab2d
    spec:
      database:
        type: postgres
      owner: search@example.com
      team: search
      tier: development
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: Cluster repaired-db is ready, observedGeneration: 1, reason: Ready, status: "True", type: DatabaseReady}
      effective:
        dataDeletionPolicy: Delete
        databaseInstances: 1
      observedGeneration: 1
      phase: Ready
      reconciled: "14724"
  /registry/poddisruptionbudgets/payments/shop:
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c1c3d3074a0a6c64
      creationTimestamp: "2026-12-25T02:32:53Z"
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
        - {apiVersion: policy/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:maxUnavailable': {}, 'f:selector': {}, 'f:unhealthyPodEvictionPolicy': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: ac006644-e93c-4b6a-9651-ad4cd0d6764b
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
  /registry/postgresql.cnpg.io/clusters/payments/shop-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: bbc137f5a1f91931
        terdut.ryuvia.com/owner: Application/shop
      creationTimestamp: "2026-12-25T02:32:47Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:enablePDB': {}, 'f:imageName': {}, 'f:instances': {}, 'f:plugins': {}, 'f:postgresql': {.: {}, 'f:synchronous': {.: {}, 'f:dataDurability': {}, 'f:method': {}, 'f:number': {}}}, 'f:resources': {.: {}, 'f:limits': {.: {}, 'f:memory': {}}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {.: {}, 'f:size': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:50Z"}
      name: shop-db
      namespace: payments
      uid: 3864ef6b-8e2f-4940-a687-c772974e54a2
    spec:
      enablePDB: true
      imageName: ghcr.io/cloudnative-pg/postgresql:17
      instances: 3
      plugins:
        - isWALArchiver: true
          name: barman-cloud.cloudnative-pg.io
          parameters:
            barmanObjectName: backups
      postgresql:
        synchronous:
          dataDurability: preferred
          method: any
          number: 1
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
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: LastBackupSucceeded, status: "True", type: LastBackupSucceeded}
  /registry/postgresql.cnpg.io/clusters/search/repaired-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      annotations:
        cnpg.io/hibernation: off
        platform.steward.sh/deletion-policy: Delete
        terdut.ryuvia.com/applied: d472dc0f44f0a089
        terdut.ryuvia.com/owner: Application/repaired
      creationTimestamp: "2026-12-25T02:32:47Z"
      generation: 2
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: repaired
        platform.steward.sh/application: repaired
        platform.steward.sh/owner: search_example.com
        platform.steward.sh/team: search
        platform.steward.sh/tier: development
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:cnpg.io/hibernation': {}, 'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:enablePDB': {}, 'f:instances': {}, 'f:resources': {.: {}, 'f:limits': {}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:storage': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:52Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:resources': {'f:limits': {'f:memory': {}}}, 'f:storage': {'f:size': {}}}}, manager: kubectl-patch, operation: Update, time: "2026-12-25T02:33:02Z"}
      name: repaired-db
      namespace: search
      uid: f1834a5c-d837-4488-9e6e-24866658c057
    spec:
      enablePDB: false
      instances: 1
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
  /registry/postgresql.cnpg.io/scheduledbackups/payments/shop-db:
    apiVersion: postgresql.cnpg.io/v1
    kind: ScheduledBackup
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 7d4f97d894a2b158
      creationTimestamp: "2026-12-25T02:32:48Z"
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
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:cluster': {.: {}, 'f:name': {}}, 'f:method': {}, 'f:pluginConfiguration': {.: {}, 'f:name': {}}, 'f:schedule': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
      name: shop-db
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: c42000d0-427b-41a9-9cb6-9d1f4d7fd1e8
    spec:
      cluster:
        name: shop-db
      method: plugin
      pluginConfiguration:
        name: barman-cloud.cloudnative-pg.io
      schedule: 0 0 3 * * *
  /registry/rabbitmq.com/rabbitmqclusters/payments/shop-queue:
    apiVersion: rabbitmq.com/v1beta1
    kind: RabbitmqCluster
    metadata:
      annotations:
        platform.steward.sh/deletion-policy: Retain
        terdut.ryuvia.com/applied: 49f639689eb02a1f
        terdut.ryuvia.com/owner: Application/shop
      creationTimestamp: "2026-12-25T02:32:48Z"
      generation: 1
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:platform.steward.sh/deletion-policy': {}, 'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:spec': {'f:persistence': {'f:storage': {}}, 'f:replicas': {}, 'f:resources': {'f:limits': {.: {}, 'f:memory': {}}, 'f:requests': {.: {}, 'f:cpu': {}, 'f:memory': {}}}, 'f:terminationGracePeriodSeconds': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: rabbitmq.com/v1beta1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:51Z"}
      name: shop-queue
      namespace: payments
      uid: c8076655-40ab-4ff5-a2aa-ae1a023b2206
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
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: AllReplicasReady, status: "True", type: AllReplicasReady}
  /registry/resourcequotas/tend-app-invoice-bot/tend-caps:
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      annotations:
        terdut.ryuvia.com/applied: d30d140c9240fcbf
        terdut.ryuvia.com/owner: App/invoice-bot
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:spec': {'f:hard': {'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:hard': {.: {}, 'f:limits.cpu': {}, 'f:limits.memory': {}, 'f:pods': {}, 'f:requests.cpu': {}, 'f:requests.memory': {}, 'f:requests.storage': {}, 'f:services.loadbalancers': {}, 'f:services.nodeports': {}}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:33:01Z"}
      name: tend-caps
      namespace: tend-app-invoice-bot
      uid: e142670d-8db0-4161-9822-68fd123b2cf6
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
      creationTimestamp: "2026-12-25T02:33:02Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: rbac.authorization.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}, 'f:terdut.ryuvia.com/owner': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:roleRef': {}, 'f:subjects': {}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:33:02Z"}
      name: tend-owner
      namespace: tend-app-invoice-bot
      uid: 77f1ed94-b795-44eb-b0b1-133f476d9fcd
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
      key: MzMxYWI1YTY4MmQ2ZDQyNjc0MGExMTk3YjYwYzZmOWY4M2I0NGUzN2NkMDYwYWQxZDBmZWMwZTIwZjQyY2Y1ZQ==
      previous-key: NzNjNjkyZmQyYmExMzQxZTFlODQ1MDhjNGMwMjM0N2MyYTdhMWEwNmIzZGE3OTY5OTdmMjE4NTFhZDUxYjBkNw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: database.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:32:49Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: ""
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:49Z"}
      name: database-operator-credentials
      namespace: oncall
      uid: f177c387-21db-46f3-83cc-06e0ef32c523
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
      name: db
      namespace: oncall
      uid: 44c1111a-cfdc-4dd1-a14f-e30caee9d639
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: Y2RmYzUxZWRiN2I1M2IwNzY5M2U5NjA0NjVlMmVkYTUzYzM2OTI4ZWJkYjkzNzRmNjUzMDEzZTJkZDhlMjJhYQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-25T02:32:44Z"}
      name: external-admin
      namespace: oncall
      uid: 12f9da9e-84d3-455a-b7cd-0752e95faf88
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: MjljN2FlZWQxMDFiOWYyNmM5ZDcxNjk5NDBjMmI5YTUyYmQxYTk1MDBjNDA3ODE3YjU0NDE1ZjlhMGExMjI4Zg==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: external.oncall.svc
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:32:47Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: ""
      creationTimestamp: "2026-12-25T02:32:47Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
      name: external-operator-credentials
      namespace: oncall
      uid: ca3d0be2-3cdd-4151-9b1a-2132c6e44675
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: MTkwZTJmNDc4YzU0Y2E2ODMwZjEwZDQ2NjJkZWZiMzAxNDQ0MWFjZWI4NDgxYmU3ZWQ5OGIwMzdjZjE3ZThhMA==
      previous-key: ZjkzMWE0MWJhMGIxNjM2NWU3Mzg0YjZiN2Y0NmI2NmNiMTZkMGIyMTMxMDM0M2MwYmIzZjkxOWM3M2VmMjhmOA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: mirrored.oncall.svc
        terdut.ryuvia.com/key-id: "3"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:33:03Z"
        terdut.ryuvia.com/key-owner-id: "1"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-owner-id': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:33:03Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      uid: 5de57674-f104-415e-80cb-d8f40c832d7e
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
      name: ntfy
      namespace: oncall
      uid: e866ef3d-a86b-4620-b391-1b894b3589fb
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jMjVlYjY1ZGZlZmJkOWRjOWNlYWFkYTIwZTAzYjQ2NzY4MGFmN2NkNzFkNGY4ZTViZWY0YmMyYzdmZjg0NjJk
      key: YzI1ZWI2NWRmZWZiZDlkYzljZWFhZGEyMGUwM2I0Njc2ODBhZjdjZDcxZDRmOGU1YmVmNGJjMmM3ZmY4NDYyZA==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9jMjVlYjY1ZGZlZmJkOWRjOWNlYWFkYTIwZTAzYjQ2NzY4MGFmN2NkNzFkNGY4ZTViZWY0YmMyYzdmZjg0NjJk
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "0001-01-01T00:00:00Z"
        terdut.ryuvia.com/object-id: "1"
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"3d325408-8eda-4a84-b8c8-e953490824c0"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:48Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: 3d325408-8eda-4a84-b8c8-e953490824c0}
      uid: 0b91d568-a135-4cfa-9763-f12c1be87f1a
    type: Opaque
  /registry/secrets/oncall/scoped-first-user:
    apiVersion: v1
    data:
      password: TzZSR1gyRUpOUkhTM1oyWElPUkVJWU1DUzI=
      username: YWxpY2U=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/done: "true"
      creationTimestamp: "2026-12-25T02:32:49Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:password': {}, 'f:username': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/done': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:49Z"}
      name: scoped-first-user
      namespace: oncall
      uid: c73ad31b-7f41-4d9d-b802-f76c9b45cb7b
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: YzgxZGE0MmUyYjdmOGVhOGY4ZmIzZGRmMTE2MTA0YjE1MDFjZGFhYmEyYWNhNjQ5Yjc4NTdiNWQ1YTg2ZjcxNw==
      previous-key: NTA5YzE2ZTU1NDljZjM0OTM0ODJiODkzMGRlNWY0NjcxYzRkODBmZjU0OWIxNWI4MGQzYzllNTJiNjJlOTYyNw==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/issuer: scoped.oncall.svc
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:33:03Z"
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotated: "1"
        terdut.ryuvia.com/service-account-id: "2"
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}, 'f:previous-key': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/issuer': {}, 'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotated': {}, 'f:terdut.ryuvia.com/service-account-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:33:03Z"}
      name: scoped-operator-credentials
      namespace: oncall
      uid: 08afea4d-47f4-45be-8a65-c9d6a98e8687
    type: Opaque
  /registry/secrets/oncall/terdut.postgres.credentials.postgresql.acid.zalan.do:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: dGVyZHV0
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: terdut.postgres.credentials.postgresql.acid.zalan.do
      namespace: oncall
      uid: 42b09e28-ecb8-4984-b13f-325c07038d01
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: YTg5NDEzMmUzNjQwOTBmNWYxMmY0N2ZjMWEwOWM0NDcyZTBkZDgyYjYzOWE4ZGUyYzA1ZDQ4NjdhYmQ1MGJhMQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-25T02:32:50Z"
        terdut.ryuvia.com/object-id: "5"
      creationTimestamp: "2026-12-25T02:32:50Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"1757cff5-0455-4e9e-9f87-1c70f359adb4"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: 1757cff5-0455-4e9e-9f87-1c70f359adb4}
      uid: ec782114-6ca6-4a7e-82b4-0d87face19f0
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: NGQ3MjgzMjJlNzQzM2Y2NDcyYTNjODBhYjI1ODcwNGUzZTZjYzQ1MWJkZmFhODMwZGVmMDQzM2NhODA2MTdhNg==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-25T02:32:50Z"
        terdut.ryuvia.com/object-id: "4"
      creationTimestamp: "2026-12-25T02:32:50Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"ba732d7a-7b77-4f71-b8bc-2ef6bf42293c"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: ba732d7a-7b77-4f71-b8bc-2ef6bf42293c}
      uid: 8aeeb51a-67dc-4f70-894b-e34d582032a3
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9hYjgyYzViMGU3ZWYzNDI4MTUxNmQ5NTg3ZTdmZjMwODdjNTE0YzRhMTNmNWJmMGJlMzhlOGQ3MjhhZjYwN2U0
      key: YWI4MmM1YjBlN2VmMzQyODE1MTZkOTU4N2U3ZmYzMDg3YzUxNGM0YTEzZjViZjBiZTM4ZThkNzI4YWY2MDdlNA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci9hYjgyYzViMGU3ZWYzNDI4MTUxNmQ5NTg3ZTdmZjMwODdjNTE0YzRhMTNmNWJmMGJlMzhlOGQ3MjhhZjYwN2U0
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-25T02:33:02Z"
        terdut.ryuvia.com/object-id: "3"
      creationTimestamp: "2026-12-25T02:32:51Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"439a64b5-3afb-4862-9570-5721103f3bb4"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:33:02Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: 439a64b5-3afb-4862-9570-5721103f3bb4}
      uid: b7bf2e01-ebb8-4f00-a3c1-d51b879a48f7
    type: Opaque
  /registry/secrets/payments/shop:
    apiVersion: v1
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:50Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
      name: shop
      namespace: payments
      uid: bd3969e7-6d07-4b20-8c5d-f60f1fef4d74
    type: Opaque
  /registry/secrets/payments/shop-cache:
    apiVersion: v1
    data:
      host: c2hvcC1jYWNoZS5wYXltZW50cy5zdmM=
      password: V1NOU0Y0SE1NUExKUlNOMkEyTTJVUFNOSDc=
      port: NjM3OQ==
      uri: cmVkaXM6Ly86V1NOU0Y0SE1NUExKUlNOMkEyTTJVUFNOSDdAc2hvcC1jYWNoZS5wYXltZW50cy5zdmM6NjM3OQ==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:48Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}}, 'f:metadata': {'f:labels': {.: {}, 'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:48Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 1ab46f7e-548b-417f-bd71-a67c519f6920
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
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: shop-db-app
      namespace: payments
      uid: ec6b9da6-3731-4b0a-ac86-0e5237c1c0e7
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
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:connection_string': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: shop-queue-default-user
      namespace: payments
      uid: bb4f7e90-0f6b-4a94-82b3-4e3f72ef6da7
    type: Opaque
  /registry/secrets/payments/shop-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83Nzk3NmUwMGZmMjNiNzBkZGE2YzJhZTZmOTdjNmNmNzc5MjJmZDZlMDIxZGVjNzRmZTAyZGFmNmZkY2UzZTFm
      key: Nzc5NzZlMDBmZjIzYjcwZGRhNmMyYWU2Zjk3YzZjZjc3OTIyZmQ2ZTAyMWRlYzc0ZmUwMmRhZjZmZGNlM2UxZg==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci83Nzk3NmUwMGZmMjNiNzBkZGE2YzJhZTZmOTdjNmNmNzc5MjJmZDZlMDIxZGVjNzRmZTAyZGFmNmZkY2UzZTFm
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-25T02:32:54Z"
        terdut.ryuvia.com/object-id: "2"
      creationTimestamp: "2026-12-25T02:32:54Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"9732001d-6511-4c7f-b597-941866de41a9"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:54Z"}
      name: shop-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: shop, uid: 9732001d-6511-4c7f-b597-941866de41a9}
      uid: 32b3bcd2-e451-40e3-bb33-0b29163aa848
    type: Opaque
  /registry/secrets/platform/gitea:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLWdpdC1zZXJ2ZXI=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: gitea
      namespace: platform
      uid: 08a97216-83ed-422b-b5d8-93aef7bff90f
    type: Opaque
  /registry/secrets/platform/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: registry
      namespace: platform
      uid: 154be1bf-3a19-4d90-9f08-3226fc7f244e
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzJiN2YyODQyOTI5MzVkMGZkMzIzZmQxZDg5NzI3MDI1NjQ5OWY3ZTFmYTNkZGM3OTQ5NzQ4ZTY1MDU5OTI4MmE=
      key: MmI3ZjI4NDI5MjkzNWQwZmQzMjNmZDFkODk3MjcwMjU2NDk5ZjdlMWZhM2RkYzc5NDk3NDhlNjUwNTk5MjgyYQ==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzJiN2YyODQyOTI5MzVkMGZkMzIzZmQxZDg5NzI3MDI1NjQ5OWY3ZTFmYTNkZGM3OTQ5NzQ4ZTY1MDU5OTI4MmE=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/object-created-at: "2026-12-25T02:32:51Z"
        terdut.ryuvia.com/object-id: "1"
      creationTimestamp: "2026-12-25T02:32:51Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/object-created-at': {}, 'f:terdut.ryuvia.com/object-id': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {.: {}, 'k:{"uid":"792745cb-1861-4c18-968a-934af711ab35"}': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:52Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: 792745cb-1861-4c18-968a-934af711ab35}
      uid: 1e56be3b-444e-4508-b2e2-547c1d9dc7be
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: MTkwZTJmNDc4YzU0Y2E2ODMwZjEwZDQ2NjJkZWZiMzAxNDQ0MWFjZWI4NDgxYmU3ZWQ5OGIwMzdjZjE3ZThhMA==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-25T02:32:51Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:33:03Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: 8256d68c-f60f-49bc-9e34-5cefb048867d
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
      creationTimestamp: "2026-12-25T02:32:44Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:dbname': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:uri': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: repaired-db-app
      namespace: search
      uid: 56823258-5c9a-4cfb-826d-cebe3987ce0d
    type: Opaque
  /registry/secrets/tend-app-invoice-bot/registry:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLXJlZ2lzdHJ5
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:33:02Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        tendtech.io/app: invoice-bot
        tendtech.io/generated-by: tend-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:password': {}}, 'f:metadata': {'f:labels': {.: {}, 'f:app.kubernetes.io/managed-by': {}, 'f:tendtech.io/app': {}, 'f:tendtech.io/generated-by': {}}}, 'f:type': {}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:33:02Z"}
      name: registry
      namespace: tend-app-invoice-bot
      uid: 08b81755-e5e8-4c55-a6bc-1a5eba74dc5b
    type: Opaque
  /registry/serviceaccounts/payments/shop:
    apiVersion: v1
    automountServiceAccountToken: false
    kind: ServiceAccount
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 3289fb9c7687154f
      creationTimestamp: "2026-12-25T02:32:50Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:automountServiceAccountToken': {}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:50Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 3f0b7995-fae4-402d-8795-eafce89ff424
  /registry/serviceaccounts/tend-app-invoice-bot/default:
    apiVersion: v1
    imagePullSecrets:
      - name: registry
    kind: ServiceAccount
    metadata:
      creationTimestamp: "2026-12-25T02:33:01Z"
      name: default
      namespace: tend-app-invoice-bot
      uid: 13a6756d-5ab3-458c-90a5-08b4978cbc8a
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 0567ab5602c9a916
      creationTimestamp: "2026-12-25T02:32:47Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"be3972ea-59c5-41dd-a5b5-1807b8ac8369"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: be3972ea-59c5-41dd-a5b5-1807b8ac8369}
      uid: f5ed36b0-e3dd-4d0f-8d1c-1bdb632ddee6
    spec:
      clusterIP: 10.96.248.85
      clusterIPs:
        - 10.96.248.85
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
        terdut.ryuvia.com/applied: 8ccf96fedda7f5c0
      creationTimestamp: "2026-12-25T02:32:47Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"6cef8ee3-cf78-44d2-bf11-81485a85aca3"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 6cef8ee3-cf78-44d2-bf11-81485a85aca3}
      uid: fc11e02b-39ab-4bf8-be32-525dcc418bb7
    spec:
      clusterIP: 10.96.36.219
      clusterIPs:
        - 10.96.36.219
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
        terdut.ryuvia.com/applied: 0cb097a746ae78e0
      creationTimestamp: "2026-12-25T02:32:47Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"05fcfe67-d0b7-4587-ae2f-d01d9c62009c"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:47Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 05fcfe67-d0b7-4587-ae2f-d01d9c62009c}
      uid: 4d357e82-4787-48dd-9bba-812b3d6190c6
    spec:
      clusterIP: 10.96.32.17
      clusterIPs:
        - 10.96.32.17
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
  /registry/services/specs/payments/shop:
    apiVersion: v1
    kind: Service
    metadata:
      annotations:
        terdut.ryuvia.com/applied: 2c3b8ea7f65869bf
      creationTimestamp: "2026-12-25T02:32:53Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:53Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 3012881f-ca1b-4609-92d9-b1596447e13f
    spec:
      clusterIP: 10.96.31.243
      clusterIPs:
        - 10.96.31.243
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
        terdut.ryuvia.com/applied: 886f82f1777c0407
      creationTimestamp: "2026-12-25T02:32:49Z"
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/application: shop-cache
        platform.steward.sh/owner: payments_example.com
        platform.steward.sh/team: payments
        platform.steward.sh/tier: critical
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":6379,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:49Z"}
      name: shop-cache
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 21478b83-5092-4bb8-b519-b227c6df1297
    spec:
      clusterIP: 10.96.138.253
      clusterIPs:
        - 10.96.138.253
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
        platform.steward.sh/application: shop-cache
      sessionAffinity: None
      type: ClusterIP
    status:
      loadBalancer: {}
  /registry/tekton.dev/pipelineruns/platform/build:
    apiVersion: tekton.dev/v1
    kind: PipelineRun
    metadata:
      creationTimestamp: "2026-12-25T02:32:44Z"
      generation: 1
      labels:
        tendtech.io/app: invoice-bot
      managedFields:
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:tendtech.io/app': {}}}, 'f:spec': {'f:pipelineRef': {.: {}, 'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: tekton.dev/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:completionTime': {}, 'f:conditions': {}, 'f:results': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:32:44Z"}
      name: build
      namespace: platform
      uid: 2cb61bae-9052-4ce8-99a4-f2f8aa49462a
    spec:
      pipelineRef:
        name: build-app
    status:
      completionTime: "2026-01-01T00:00:00Z"
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Succeeded, status: "True", type: Succeeded}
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
      creationTimestamp: "2026-12-25T02:32:44Z"
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:argoCD': {'f:namespace': {}}, 'f:build': {'f:namespace': {}, 'f:pipelines': {'v:"build-app"': {}}}, 'f:caps': {'f:cpu': {}, 'f:memory': {}, 'f:pods': {}, 'f:storage': {}}, 'f:data': {'f:url': {}}, 'f:git': {'f:approverGroup': {}, 'f:namespace': {}, 'f:repository': {}, 'f:tokenSecretRef': {'f:name': {}, 'f:namespace': {}}, 'f:url': {}}, 'f:policies': {'k:{"kind":"NetworkPolicy","name":"default-deny"}': {.: {}, 'f:kind': {}, 'f:name': {}, 'f:spec': {'f:podSelector': {}, 'f:policyTypes': {}}}}, 'f:pullSecretRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
      name: sandbox
      uid: 69e94a43-9456-413d-a817-e5e815fcacc1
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
        tendtech.io/reconcile: "3291"
        tendtech.io/sandbox-image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
      creationTimestamp: "2026-12-25T02:32:44Z"
      finalizers:
        - tendtech.io/cleanup
      generation: 1
      managedFields:
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:classRef': {'f:name': {}}, 'f:dataScopes': {'k:{"name":"invoices"}': {.: {}, 'f:name': {}}}, 'f:deletionPolicy': {}, 'f:expiry': {}, 'f:owner': {'f:user': {}}, 'f:promotion': {'f:request': {}}, 'f:purpose': {'f:decisionsAboutPeople': {}, 'f:summary': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:tendtech.io/attestation-digest': {}, 'f:tendtech.io/built-at': {}, 'f:tendtech.io/model': {}, 'f:tendtech.io/prompt-hash': {}, 'f:tendtech.io/sandbox-image': {}}, 'f:finalizers': {.: {}, 'v:"tendtech.io/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:58Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:tendtech.io/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:13Z"}
        - {apiVersion: tendtech.io/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attestationRefs': {}, 'f:conditions': {.: {}, 'k:{"type":"AccessReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"CapsEnforced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"NamespaceReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"PerimeterReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Promotion"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Running"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:promotion': {.: {}, 'f:approverGroup': {}, 'f:branch': {}, 'f:request': {}, 'f:requestedAt': {}, 'f:snapshot': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:snapshotRef': {}, 'f:url': {}}, 'f:reconciled': {}, 'f:sandboxArtifact': {.: {}, 'f:attestation': {}, 'f:builtAt': {}, 'f:image': {}, 'f:model': {}, 'f:promptHash': {}}, 'f:state': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:13Z"}
      name: invoice-bot
      uid: 5018541e-486e-4b7d-8e34-ef6cadbe2504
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
        - {lastTransitionTime: "2026-12-25T02:33:02Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:33:02Z", message: alice may use the sandbox, observedGeneration: 1, reason: Ready, status: "True", type: AccessReady}
        - {lastTransitionTime: "2026-12-25T02:33:02Z", message: '4 CPU, 8Gi memory, 20Gi storage, 20 pods', observedGeneration: 1, reason: Ready, status: "True", type: CapsEnforced}
        - {lastTransitionTime: "2026-12-25T02:32:58Z", message: Namespace tend-app-invoice-bot exists, observedGeneration: 1, reason: Ready, status: "True", type: NamespaceReady}
        - {lastTransitionTime: "2026-12-25T02:33:02Z", message: 1 network policies are in force, observedGeneration: 1, reason: Ready, status: "True", type: PerimeterReady}
        - {lastTransitionTime: "2026-12-25T02:32:58Z", message: 'registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001 waits for a decision: http://127.0.0.1:24446/platform/production/pulls/1', observedGeneration: 1, reason: InReview, status: "False", type: Promotion}
        - {lastTransitionTime: "2026-12-25T02:32:58Z", message: the sandbox is not suspended, observedGeneration: 1, reason: Ready, status: "True", type: Running}
      observedGeneration: 1
      promotion:
        approverGroup: approvers
        branch: promote/invoice-bot/199db9fc50ac
        request: "1"
        requestedAt: "2026-12-25T02:32:49Z"
        snapshot:
          attestation: attestation
          builtAt: "2026-01-01T00:00:00Z"
          image: registry.example.com/invoice-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
          model: model
          promptHash: prompt
        snapshotRef: d2f9c6446091a879c24d7288926a9d3f910f351d
        url: http://127.0.0.1:24446/platform/production/pulls/1
      reconciled: "3291"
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
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:06Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: platform
      namespace: oncall
      uid: 3d325408-8eda-4a84-b8c8-e953490824c0
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "22996"
      remote:
        id: 1
        name: platform
        ownerUID: 3d325408-8eda-4a84-b8c8-e953490824c0
        server: oncall/external
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:51Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:06Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:retiring': {.: {}, 'f:createdAt': {}, 'f:deleteAfter': {}, 'f:id': {}}, 'f:rotated': {}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: rotated
      namespace: payments
      uid: 439a64b5-3afb-4862-9570-5721103f3bb4
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 3
      observedGeneration: 1
      reconciled: "22996"
      remote:
        createdAt: "2026-12-25T02:33:02Z"
        id: 3
        name: rotated
        ownerUID: 439a64b5-3afb-4862-9570-5721103f3bb4
        server: oncall/scoped
        teamID: 1
      retiring:
        createdAt: "2026-12-25T02:32:51Z"
        deleteAfter: "2026-12-25T03:33:02Z"
        id: 1
      rotated: "1"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/shop:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/applied: c6ca44a26eec47cf
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:54Z"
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
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/applied': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:platform.steward.sh/application': {}, 'f:platform.steward.sh/owner': {}, 'f:platform.steward.sh/team': {}, 'f:platform.steward.sh/tier': {}}, 'f:ownerReferences': {'k:{"uid":"11512763-40ee-429e-a6f3-08656fcdf88c"}': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:32:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:06Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: shop
      namespace: payments
      ownerReferences:
        - {apiVersion: platform.steward.sh/v1alpha1, blockOwnerDeletion: true, controller: true, kind: Application, name: shop, uid: 11512763-40ee-429e-a6f3-08656fcdf88c}
      uid: 9732001d-6511-4c7f-b597-941866de41a9
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: shop
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:54Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "22996"
      remote:
        createdAt: "2026-12-25T02:32:54Z"
        id: 2
        name: shop
        ownerUID: 9732001d-6511-4c7f-b597-941866de41a9
        server: oncall/scoped
        teamID: 1
      webhookURLSecretRef:
        name: shop-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:33:15Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:51Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {.: {}, 'f:name': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:52Z"}
      name: leaving
      namespace: search
      uid: 792745cb-1861-4c18-968a-934af711ab35
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:52Z", message: 'the integration is on the server, and its key in the Secret', observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:32:51Z"
        id: 1
        name: leaving
        ownerUID: 792745cb-1861-4c18-968a-934af711ab35
        server: oncall/mirrored
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:06Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: watchdog
      namespace: payments
      uid: 4f9fd790-729a-45f7-97a1-72d3bbde4685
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
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        createdAt: "2026-12-25T02:32:50Z"
        id: 1
        name: watchdog
        ownerUID: 4f9fd790-729a-45f7-97a1-72d3bbde4685
        server: oncall/scoped
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:33:15Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {.: {}, 'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:51Z"}
      name: leaving
      namespace: search
      uid: 6999ca4f-a915-43d7-9b20-52a15e5f30f9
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
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the team is on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the switch on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:32:50Z"
        id: 1
        name: leaving
        ownerUID: 6999ca4f-a915-43d7-9b20-52a15e5f30f9
        server: oncall/mirrored
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:05Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: platform
      namespace: oncall
      uid: f2fe383e-9c31-4f79-a73b-de4a8592c6ca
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
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        id: 1
        ownerUID: f2fe383e-9c31-4f79-a73b-de4a8592c6ca
        server: oncall/external
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:06Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:06Z"}
      name: payments
      namespace: payments
      uid: a81c21cf-f98d-47b6-80da-bb0e9063d034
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
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:51Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        id: 1
        ownerUID: a81c21cf-f98d-47b6-80da-bb0e9063d034
        server: oncall/scoped
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:33:15Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:50Z"}
      name: leaving
      namespace: search
      uid: 2486e429-fb31-438e-88e5-1264fb004306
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
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team and all users are on the server, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the escalation policy on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        id: 1
        ownerUID: 2486e429-fb31-438e-88e5-1264fb004306
        server: oncall/mirrored
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:postgresClusterRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:04Z"}
      name: database
      namespace: oncall
      uid: be3972ea-59c5-41dd-a5b5-1807b8ac8369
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
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: database-operator-credentials
      reconciled: "22996"
      serviceName: database
      url: http://database.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:04Z"}
      name: external
      namespace: oncall
      uid: 4da20544-26a0-482c-97e6-05308efcbecf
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
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:47Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:47Z", message: the server answers, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:32:47Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-25T02:32:47Z", message: an external server has its own database, observedGeneration: 1, reason: NotVerified, status: "True", type: DatabaseReady}
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "22996"
      url: http://external.oncall.svc
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:04Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:05Z"}
      name: mirrored
      namespace: oncall
      uid: 6cef8ee3-cf78-44d2-bf11-81485a85aca3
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
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: mirrored-operator-credentials
      reconciled: "22996"
      serviceName: mirrored
      url: http://mirrored.oncall.svc:8080
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:bootstrap': {'f:firstUser': {'f:email': {}, 'f:username': {}}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:47Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:05Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:image': {}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {.: {}, 'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}, 'f:url': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:05Z"}
      name: scoped
      namespace: oncall
      uid: 05fcfe67-d0b7-4587-ae2f-d01d9c62009c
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
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-25T02:32:49Z", message: the pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:32:55Z", message: Gateway edge/public routes oncall.example.com to the server, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
      image: git.ryuvia.com/niklas/terdut-server:v0.10.2
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: scoped-operator-credentials
      reconciled: "22996"
      serviceName: scoped
      url: https://oncall.example.com
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:48Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:05Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:05Z"}
      name: platform
      namespace: oncall
      uid: d2ff3f4e-a626-4b6e-a40a-79a23a4ecd74
    spec:
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:48Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        id: 1
        name: platform
        ownerUID: d2ff3f4e-a626-4b6e-a40a-79a23a4ecd74
        server: oncall/external
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2026-12-25T02:32:43Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:33:15Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:32:50Z"}
      name: leaving
      namespace: payments
      uid: 1757cff5-0455-4e9e-9f87-1c70f359adb4
    spec:
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team's own key is in Secret "leaving-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:32:50Z"
        id: 2
        name: leaving
        ownerUID: 1757cff5-0455-4e9e-9f87-1c70f359adb4
        server: oncall/scoped
        teamID: 2
      teamID: 2
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:43Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:43Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:05Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:05Z"}
      name: payments
      namespace: payments
      uid: ba732d7a-7b77-4f71-b8bc-2ef6bf42293c
    spec:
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
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team's own key is in Secret "payments-terdut-key", observedGeneration: 1, reason: InSync, status: "True", type: CredentialsReady}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        createdAt: "2026-12-25T02:32:50Z"
        id: 1
        name: payments
        ownerUID: ba732d7a-7b77-4f71-b8bc-2ef6bf42293c
        server: oncall/scoped
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "22996"
      creationTimestamp: "2026-12-25T02:32:44Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:32:44Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:32:50Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:33:05Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {.: {}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {.: {}, 'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:server': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Update, subresource: status, time: "2026-12-25T02:33:05Z"}
      name: search
      namespace: search
      uid: 65b909a3-d6f3-4e70-af0b-f43f283fb87f
    spec:
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the TerdutServer admits this team, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:32:50Z", message: the team on the server is as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "22996"
      remote:
        createdAt: "2026-12-25T02:32:50Z"
        id: 1
        name: search
        ownerUID: 65b909a3-d6f3-4e70-af0b-f43f283fb87f
        server: oncall/mirrored
        teamID: 1
      teamID: 1
