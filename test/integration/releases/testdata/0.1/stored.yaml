# Captured from the binary of the release: see ../../README.md. DO NOT EDIT.
capturedAt: "2026-12-25T02:14:08Z"
servers:
  database:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-25T02:13:55.692325Z", id: 2, name: 'terdut-operator:oncall/database:89c49636'}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 0
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.166999Z", id: 1, key: 58de71e1df691ee4643c3ae5e7499be3c175f2cddba2866eb1995d2207758d15, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:13:55.692333Z", id: 2, key: 75142c31c90a42f6afd939e9da3a1ca3326fc7d2fa90ac1082703943453780b8, last_used_at: null, name: 'terdut-operator:oncall/database:89c49636', user_id: 2}
    Policies:
      Last: 0
    Switches:
      Last: 0
    Teams:
      Last: 0
    Users:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.166993Z", email: terdut-operator@database.oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-25T02:13:55.692325Z", email: "", id: 2, username: 'terdut-operator:oncall/database:89c49636'}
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
        "1": {created_at: "2026-12-25T02:13:55.277514Z", id: 1, key: 61c44a68d603397d123e98d9de5c0866d4b175f0290a16b648d2af347d9296da, kind: alertmanager, name: platform, team_id: 1, url: /api/webhooks/alertmanager/61c44a68d603397d123e98d9de5c0866d4b175f0290a16b648d2af347d9296da}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:52.640139Z", id: 1, key: d5ebecbc3f50bbe831f5295a1a08da5857e90a5704b15ac8f659c1b1f060f826, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:13:54.593201Z", id: 2, key: 1395624ff71996f2d1ebcda2102e9f727b6b1bc6988da56b1a6043aaa6e65f4d, last_used_at: null, name: 'terdut-operator:oncall/external:7fd3940e:be43652a', user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: platform, levels: [{targets: [{kind: user, user_id: 1}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 0
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:54.976114Z", id: 1, name: platform}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:52.640106Z", email: alice@example.com, id: 1, username: alice}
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
        "1": {created_at: "2026-12-25T02:13:56.66203Z", id: 1, key: c0e6429ea04aad4086f91a0f8a24d94d9a318eb8a279d200231283aea9edd588, kind: alertmanager, name: leaving, team_id: 1, url: /api/webhooks/alertmanager/c0e6429ea04aad4086f91a0f8a24d94d9a318eb8a279d200231283aea9edd588}
        "2": {created_at: "2026-12-25T02:13:56.722763Z", id: 2, key: 846731c795ad04a56c33c0be426543e2419a3beb9d371c377d12b49b496ae554, kind: alertmanager, name: named, team_id: 1, url: /api/webhooks/alertmanager/846731c795ad04a56c33c0be426543e2419a3beb9d371c377d12b49b496ae554}
    Keys:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.044611Z", id: 1, key: c342dc87747e835b161b5d54b96f0c7ecc7d52dfa3a1d0742279162077f3f2b7, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:14:01.140111Z", id: 2, key: 9a6632a3ca33a1631c0f2d1bd1f262ce61723a7120efef027229316b544aff85, last_used_at: null, name: 'terdut-operator:oncall/mirrored:7bcc061c:b4a08f61', user_id: 1}
    Policies:
      Last: 0
      Rows:
        "1": {fallback_topic: leaving, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:56.382622Z", id: 1, matcher: alertname=Watchdog, name: leaving, severity: critical, team_id: 1, timeout: 15m0s}
    Teams:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.909009Z", id: 1, name: search}
    Users:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.044604Z", email: terdut-operator@mirrored.oncall.invalid, id: 1, username: terdut-operator}
  scoped:
    Accounts:
      Last: 0
      Rows:
        "2": {created_at: "2026-12-25T02:13:55.558469Z", id: 2, name: 'terdut-operator:oncall/scoped:69d0155a'}
        "3": {created_at: "2026-12-25T02:13:57.148567Z", id: 3, name: payments.leaving-terdut-18179cfc, team_id: 1}
        "4": {created_at: "2026-12-25T02:13:57.276634Z", id: 4, name: payments.payments-terdut-ce0a8353, team_id: 2}
    Events:
      Last: 0
    Incidents:
      Last: 0
    Integrations:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:57.46697Z", id: 1, key: 9415f53f25f862d9550cdcb39113d2c2a2fa20c5585f99867759666f3fe24674, kind: alertmanager, name: rotated-retired-1, team_id: 2, url: /api/webhooks/alertmanager/9415f53f25f862d9550cdcb39113d2c2a2fa20c5585f99867759666f3fe24674}
        "2": {created_at: "2026-12-25T02:14:00.566288Z", id: 2, key: 6ade361643c2775bbe181ef2705360caa056af3649ff0f7e4650e10873ef54a8, kind: alertmanager, name: rotated, team_id: 2, url: /api/webhooks/alertmanager/6ade361643c2775bbe181ef2705360caa056af3649ff0f7e4650e10873ef54a8}
    Keys:
      Last: 5
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.12506Z", id: 1, key: 6e16b8fd25a7b13acb46fe78bdcfe15f3386d1d842dfe5bcbe7cd26fb97e95d5, last_used_at: null, name: bootstrap, user_id: 1}
        "2": {created_at: "2026-12-25T02:13:55.558474Z", id: 2, key: e7c0b6a2162610f78f01a497423be4dd1509bad21194643334849285e56f038d, last_used_at: null, name: 'terdut-operator:oncall/scoped:69d0155a', user_id: 2}
        "3": {created_at: "2026-12-25T02:13:57.148574Z", id: 3, key: 171431fde9cc29009aca14999158e4f70c03f7cba0d64dc1799c10f55208b194, last_used_at: null, name: payments.leaving-terdut-18179cfc, user_id: 3}
        "4": {created_at: "2026-12-25T02:13:57.276642Z", id: 4, key: 0ada48f3a103f2433426de5b7821489928e75b7dd65d3cf4b0e7ad9000506e1a, last_used_at: null, name: payments.payments-terdut-ce0a8353, user_id: 4}
        "5": {created_at: "2026-12-25T02:14:01.140245Z", id: 5, key: 67461cbeefe94c20bd216e3a491faee2602bf53eff51b6a83e5178fd41e342ce, last_used_at: null, name: 'terdut-operator:oncall/scoped:69d0155a:04689c61', user_id: 2}
    Policies:
      Last: 0
      Rows:
        "2": {fallback_topic: payments, levels: [{targets: [{kind: oncall}], timeout: 5m0s}], repeat_count: 2}
    Switches:
      Last: 1
      Rows:
        "1": {created_at: "2026-12-25T02:13:57.237602Z", id: 1, matcher: alertname=Watchdog, name: watchdog, severity: critical, team_id: 2, timeout: 15m0s}
    Teams:
      Last: 2
      Rows:
        "1": {created_at: "2026-12-25T02:13:56.336092Z", id: 1, name: leaving}
        "2": {created_at: "2026-12-25T02:13:56.357507Z", id: 2, member_group: payments, name: payments, owner_group: payments-leads}
    Users:
      Last: 4
      Rows:
        "1": {created_at: "2026-12-25T02:13:55.125054Z", email: terdut-operator@scoped.oncall.invalid, id: 1, username: terdut-operator}
        "2": {created_at: "2026-12-25T02:13:55.558469Z", email: "", id: 2, username: 'terdut-operator:oncall/scoped:69d0155a'}
        "3": {created_at: "2026-12-25T02:13:57.148567Z", email: "", id: 3, username: payments.leaving-terdut-18179cfc}
        "4": {created_at: "2026-12-25T02:13:57.276634Z", email: "", id: 4, username: payments.payments-terdut-ce0a8353}
cluster:
  /registry/deployments/oncall/database:
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      creationTimestamp: "2026-12-25T02:13:54Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"89c49636-dd23-4939-bc94-05589fedbc18"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/etc/terdut-database-ca"}': {.: {}, 'f:mountPath': {}, 'f:name': {}, 'f:readOnly': {}}, 'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"database-ca"}': {.: {}, 'f:name': {}, 'f:secret': {'f:items': {}, 'f:secretName': {}}}, 'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: up, operation: Update, subresource: status, time: "2026-12-25T02:13:54Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 89c49636-dd23-4939-bc94-05589fedbc18}
      uid: cbeea2c0-12f4-4076-9546-620da699277a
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
          labels:
            app.kubernetes.io/instance: database
            app.kubernetes.io/managed-by: terdut-operator
            app.kubernetes.io/name: terdut-server
        spec:
          automountServiceAccountToken: false
          containers:
            - env:
                - {name: TERDUT_DATABASE_URL, value: 'postgres://app@postgres-rw.oncall.svc:5432/app?sslmode=verify-full&sslrootcert=/etc/terdut-database-ca/ca.crt'}
                - {name: PGPASSWORD, valueFrom: {secretKeyRef: {key: password, name: postgres-app}}}
                - {name: TERDUT_LISTEN_ADDR, value: ':8080'}
                - {name: TERDUT_BASE_URL, value: 'http://database.oncall.svc:8080'}
                - {name: TERDUT_PASSWORD_LOGIN, value: "true"}
              image: git.ryuvia.com/niklas/terdut-server:v0.9.3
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
                - mountPath: /etc/terdut-database-ca
                  name: database-ca
                  readOnly: true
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
            - name: database-ca
              secret:
                defaultMode: 420
                items:
                  - key: ca.crt
                    path: ca.crt
                secretName: company-ca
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
      creationTimestamp: "2026-12-25T02:13:54Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7bcc061c-4dbb-48d8-bc06-0594c1e0d836"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: up, operation: Update, subresource: status, time: "2026-12-25T02:13:54Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836}
      uid: a4cd4ff5-0185-4c64-a30a-386fa3251b6e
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
              image: git.ryuvia.com/niklas/terdut-server:v0.9.3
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
      creationTimestamp: "2026-12-25T02:13:54Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:strategy': {'f:type': {}}, 'f:template': {'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/database-password-hmac': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}}, 'f:spec': {'f:automountServiceAccountToken': {}, 'f:containers': {'k:{"name":"terdut-server"}': {.: {}, 'f:env': {'k:{"name":"PGPASSWORD"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_BASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_DATABASE_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_LISTEN_ADDR"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_NTFY_TOKEN"}': {.: {}, 'f:name': {}, 'f:valueFrom': {'f:secretKeyRef': {}}}, 'k:{"name":"TERDUT_NTFY_URL"}': {.: {}, 'f:name': {}, 'f:value': {}}, 'k:{"name":"TERDUT_PASSWORD_LOGIN"}': {.: {}, 'f:name': {}, 'f:value': {}}}, 'f:image': {}, 'f:livenessProbe': {'f:failureThreshold': {}, 'f:periodSeconds': {}, 'f:tcpSocket': {'f:port': {}}, 'f:timeoutSeconds': {}}, 'f:name': {}, 'f:ports': {'k:{"containerPort":8080,"protocol":"TCP"}': {.: {}, 'f:containerPort': {}, 'f:name': {}}}, 'f:readinessProbe': {'f:httpGet': {'f:path': {}, 'f:port': {}}, 'f:periodSeconds': {}}, 'f:resources': {'f:requests': {'f:cpu': {}, 'f:memory': {}}}, 'f:securityContext': {'f:allowPrivilegeEscalation': {}, 'f:capabilities': {'f:drop': {}}, 'f:readOnlyRootFilesystem': {}}, 'f:volumeMounts': {'k:{"mountPath":"/tmp"}': {.: {}, 'f:mountPath': {}, 'f:name': {}}}}}, 'f:enableServiceLinks': {}, 'f:securityContext': {'f:runAsGroup': {}, 'f:runAsNonRoot': {}, 'f:runAsUser': {}, 'f:seccompProfile': {'f:type': {}}}, 'f:volumes': {'k:{"name":"tmp"}': {.: {}, 'f:emptyDir': {}, 'f:name': {}}}}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: apps/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, manager: up, operation: Update, subresource: status, time: "2026-12-25T02:13:54Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: 5c3f8356-74f2-4592-9605-4abefca99ff2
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
            terdut.ryuvia.com/database-password-hmac: 61fd2273-295d31052580eb49100d4a08f2ba6fce3f2a2e8c60782cf68fc51c0d90d312bf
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
              image: git.ryuvia.com/niklas/terdut-server:v0.9.3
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
  /registry/gateway.networking.k8s.io/httproutes/oncall/scoped:
    apiVersion: gateway.networking.k8s.io/v1
    kind: HTTPRoute
    metadata:
      creationTimestamp: "2026-12-25T02:13:56Z"
      generation: 1
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}, 'f:spec': {'f:hostnames': {}, 'f:parentRefs': {}, 'f:rules': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: gateway.networking.k8s.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:parents': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:13:57Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: b2ef558d-b0ae-4c6d-ae46-1c0bb2f1d9c5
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
  /registry/namespaces/oncall:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      labels:
        kubernetes.io/metadata.name: oncall
      name: oncall
      uid: 1f553b40-6dcd-4c66-819f-108a5e6ecdb1
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/payments:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      labels:
        kubernetes.io/metadata.name: payments
      name: payments
      uid: 1f71efec-2cf6-4054-bf88-858b20686d3b
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/namespaces/search:
    apiVersion: v1
    kind: Namespace
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      labels:
        kubernetes.io/metadata.name: search
      name: search
      uid: 36d1254b-eaa6-40e5-98ee-5aec89ab66ef
    spec:
      finalizers:
        - kubernetes
    status:
      phase: Active
  /registry/postgresql.cnpg.io/clusters/oncall/postgres:
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      generation: 1
      managedFields:
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootstrap': {'f:initdb': {'f:database': {}, 'f:owner': {}}}, 'f:instances': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: postgresql.cnpg.io/v1, fieldsType: FieldsV1, fieldsV1: {'f:status': {.: {}, 'f:conditions': {}, 'f:phase': {}, 'f:readyInstances': {}}}, manager: kubectl-patch, operation: Update, subresource: status, time: "2026-12-25T02:13:53Z"}
      name: postgres
      namespace: oncall
      uid: 69827ece-c2a6-47d4-9889-4e5c4240be08
    spec:
      bootstrap:
        initdb:
          database: app
          owner: app
      instances: 1
    status:
      conditions:
        - {lastTransitionTime: "2026-01-01T00:00:00Z", message: "", observedGeneration: 1, reason: Ready, status: "True", type: Ready}
      phase: Cluster in healthy state
      readyInstances: 1
  /registry/secrets/oncall/company-ca:
    apiVersion: v1
    data:
      ca.crt: Y2VydGlmaWNhdGUtb2YtdGhlLWNvbXBhbnk=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:ca.crt': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
      name: company-ca
      namespace: oncall
      uid: 16b963f3-cb39-4e28-8a41-d8a6775dfae5
    type: Opaque
  /registry/secrets/oncall/database-database-hmac:
    apiVersion: v1
    data:
      key: dRYQ1ktixBhIF8yg4kKmPdplHiusMV5+v2qhYn50N3Y=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"89c49636-dd23-4939-bc94-05589fedbc18"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: database-database-hmac
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 89c49636-dd23-4939-bc94-05589fedbc18}
      uid: 8991acad-e82c-4579-a8b4-98ae842e8163
    type: Opaque
  /registry/secrets/oncall/database-operator-credentials:
    apiVersion: v1
    data:
      key: NzUxNDJjMzFjOTBhNDJmNmFmZDkzOWU5ZGEzYTFjYTMzMjZmYzdkMmZhOTBhYzEwODI3MDM5NDM0NTM3ODBiOA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:13:55Z"
        terdut.ryuvia.com/key-origin: Bootstrap
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account: "true"
        terdut.ryuvia.com/user-id: "2"
      creationTimestamp: "2026-12-25T02:13:55Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-origin': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:finalizers': {'v:"terdut.ryuvia.com/cleanup"': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"89c49636-dd23-4939-bc94-05589fedbc18"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:55Z"}
      name: database-operator-credentials
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 89c49636-dd23-4939-bc94-05589fedbc18}
      uid: d454663f-e8bd-4aa4-996a-ea6dfa2d210d
    type: Opaque
  /registry/secrets/oncall/db:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWRhdGFiYXNl
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
      name: db
      namespace: oncall
      uid: 8809a66d-92b1-45a4-910d-928af9317bab
    type: Opaque
  /registry/secrets/oncall/external-admin:
    apiVersion: v1
    data:
      key: ZDVlYmVjYmMzZjUwYmJlODMxZjUyOTVhMWEwOGRhNTg1N2U5MGE1NzA0YjE1YWM4ZjY1OWMxYjFmMDYwZjgyNg==
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {.: {}, 'f:key': {}}, 'f:type': {}}, manager: kubectl-create, operation: Update, time: "2026-12-25T02:13:52Z"}
      name: external-admin
      namespace: oncall
      uid: 5e814965-160c-4da2-a328-4707c8cacb51
    type: Opaque
  /registry/secrets/oncall/external-operator-credentials:
    apiVersion: v1
    data:
      key: MTM5NTYyNGZmNzE5OTZmMmQxZWJjZGEyMTAyZTlmNzI3YjZiMWJjNjk4OGRhNTZiMWE2MDQzYWFhNmU2NWY0ZA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:13:54Z"
        terdut.ryuvia.com/key-name: terdut-operator:oncall/external:7fd3940e:be43652a
        terdut.ryuvia.com/key-origin: Provided
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/user-id: "1"
      creationTimestamp: "2026-12-25T02:13:54Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      labels:
        app.kubernetes.io/instance: external
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-name': {}, 'f:terdut.ryuvia.com/key-origin': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:finalizers': {'v:"terdut.ryuvia.com/cleanup"': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7fd3940e-50b3-4af1-a005-4c2b1ce3d47b"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: external-operator-credentials
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: external, uid: 7fd3940e-50b3-4af1-a005-4c2b1ce3d47b}
      uid: f0faf2ba-ebf0-4832-98ec-e5f9ca3522e8
    type: Opaque
  /registry/secrets/oncall/mirrored-database-hmac:
    apiVersion: v1
    data:
      key: k5qBvIEExlh96ExSMsK2XS94UZsDVUQ3nXmdiYo78rE=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7bcc061c-4dbb-48d8-bc06-0594c1e0d836"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: mirrored-database-hmac
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836}
      uid: 91f053bc-c015-4f8b-aae5-be5cb31c40b1
    type: Opaque
  /registry/secrets/oncall/mirrored-operator-credentials:
    apiVersion: v1
    data:
      key: OWE2NjMyYTNjYTMzYTE2MzFjMGYyZDFiZDFmMjYyY2U2MTcyM2E3MTIwZWZlZjAyNzIyOTMxNmI1NDRhZmY4NQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:14:01Z"
        terdut.ryuvia.com/key-name: terdut-operator:oncall/mirrored:7bcc061c:b4a08f61
        terdut.ryuvia.com/key-origin: Bootstrap
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/user-id: "1"
      creationTimestamp: "2026-12-25T02:13:55Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-name': {}, 'f:terdut.ryuvia.com/key-origin': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:finalizers': {'v:"terdut.ryuvia.com/cleanup"': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7bcc061c-4dbb-48d8-bc06-0594c1e0d836"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:14:01Z"}
      name: mirrored-operator-credentials
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836}
      uid: ed0b1041-094a-4f5f-ad75-22f008512973
    type: Opaque
  /registry/secrets/oncall/ntfy:
    apiVersion: v1
    data:
      token: dG9rZW4tb2YtdGhlLW50Znktc2VydmVy
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:token': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
      name: ntfy
      namespace: oncall
      uid: affcde74-043c-4c8d-a14f-d479af5e96f3
    type: Opaque
  /registry/secrets/oncall/platform-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci82MWM0NGE2OGQ2MDMzOTdkMTIzZTk4ZDlkZTVjMDg2NmQ0YjE3NWYwMjkwYTE2YjY0OGQyYWYzNDdkOTI5NmRh
      key: NjFjNDRhNjhkNjAzMzk3ZDEyM2U5OGQ5ZGU1YzA4NjZkNGIxNzVmMDI5MGExNmI2NDhkMmFmMzQ3ZDkyOTZkYQ==
      url: aHR0cDovL2V4dGVybmFsLm9uY2FsbC5zdmMvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci82MWM0NGE2OGQ2MDMzOTdkMTIzZTk4ZDlkZTVjMDg2NmQ0YjE3NWYwMjkwYTE2YjY0OGQyYWYzNDdkOTI5NmRh
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/integration-id: "1"
        terdut.ryuvia.com/internal-url-base: http://external.oncall.svc
        terdut.ryuvia.com/url-base: http://external.oncall.svc
      creationTimestamp: "2026-12-25T02:13:55Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/integration-id': {}, 'f:terdut.ryuvia.com/internal-url-base': {}, 'f:terdut.ryuvia.com/url-base': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"0be27258-9312-4d04-b281-641f61c4963a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:55Z"}
      name: platform-terdut-webhook
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: platform, uid: 0be27258-9312-4d04-b281-641f61c4963a}
      uid: f2f8e69a-385e-4bb4-9131-5e51d31ffd6d
    type: Opaque
  /registry/secrets/oncall/postgres-app:
    apiVersion: v1
    data:
      password: cGFzc3dvcmQtb2YtdGhlLWNsdXN0ZXI=
      username: YXBw
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:stringData': {'f:password': {}, 'f:username': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
      name: postgres-app
      namespace: oncall
      uid: 3600d08e-5bfe-4da7-955f-b9a7c0795a4b
    type: Opaque
  /registry/secrets/oncall/scoped-database-hmac:
    apiVersion: v1
    data:
      key: idpAnAMjuZ0bz27V0kB00QrAcquj/N/oqGDmfaRK9Qg=
    kind: Secret
    metadata:
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: scoped-database-hmac
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: 6ff57c0d-15fe-44c1-8fbb-c9094611b5ed
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials:
    apiVersion: v1
    data:
      key: Njc0NjFjYmVlZmU5NGMyMGJkMjE2ZTNhNDkxZmFlZTI2MDJiZjUzZWZmNTFiNmE4M2U1MTc4ZmQ0MWUzNDJjZQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:14:01Z"
        terdut.ryuvia.com/key-name: terdut-operator:oncall/scoped:69d0155a:04689c61
        terdut.ryuvia.com/key-origin: Bootstrap
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/service-account: "true"
        terdut.ryuvia.com/user-id: "2"
      creationTimestamp: "2026-12-25T02:13:55Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-name': {}, 'f:terdut.ryuvia.com/key-origin': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/service-account': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:finalizers': {'v:"terdut.ryuvia.com/cleanup"': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:14:01Z"}
      name: scoped-operator-credentials
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: c9e0c0a5-edcc-4291-8435-18f17dee408e
    type: Opaque
  /registry/secrets/oncall/scoped-operator-credentials-next:
    apiVersion: v1
    data:
      key: Njc0NjFjYmVlZmU5NGMyMGJkMjE2ZTNhNDkxZmFlZTI2MDJiZjUzZWZmNTFiNmE4M2U1MTc4ZmQ0MWUzNDJjZQ==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "5"
        terdut.ryuvia.com/key-issued-at: "2026-12-25T02:14:01Z"
        terdut.ryuvia.com/key-name: terdut-operator:oncall/scoped:69d0155a:04689c61
        terdut.ryuvia.com/key-origin: Bootstrap
        terdut.ryuvia.com/key-source: Minted
        terdut.ryuvia.com/rotate: "1"
        terdut.ryuvia.com/service-account: "true"
        terdut.ryuvia.com/user-id: "2"
      creationTimestamp: "2026-12-25T02:14:01Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/key-issued-at': {}, 'f:terdut.ryuvia.com/key-name': {}, 'f:terdut.ryuvia.com/key-origin': {}, 'f:terdut.ryuvia.com/key-source': {}, 'f:terdut.ryuvia.com/rotate': {}, 'f:terdut.ryuvia.com/service-account': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:finalizers': {'v:"terdut.ryuvia.com/cleanup"': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:14:01Z"}
      name: scoped-operator-credentials-next
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: b39a174c-75f4-47ae-9ab9-45eca39e4827
    type: Opaque
  /registry/secrets/payments/leaving-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: MTcxNDMxZmRlOWNjMjkwMDlhY2ExNDk5OTE1OGU0ZjcwYzAzZjdjYmEwZDY0ZGMxNzk5YzEwZjU1MjA4YjE5NA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "3"
        terdut.ryuvia.com/service-account: "true"
        terdut.ryuvia.com/user-id: "3"
      creationTimestamp: "2026-12-25T02:13:57Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/service-account': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"18179cfc-95de-420f-8323-67d144cc66b1"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:57Z"}
      name: leaving-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: leaving, uid: 18179cfc-95de-420f-8323-67d144cc66b1}
      uid: 0337b758-c0ac-4590-8ac5-9485e5e16bd2
    type: Opaque
  /registry/secrets/payments/payments-terdut-key:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODA=
      key: MGFkYTQ4ZjNhMTAzZjI0MzM0MjZkZTViNzgyMTQ4OTkyOGU3NWI3ZGQ2NWQzY2Y0YjBlN2FkOTAwMDUwNmUxYQ==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "4"
        terdut.ryuvia.com/service-account: "true"
        terdut.ryuvia.com/user-id: "4"
      creationTimestamp: "2026-12-25T02:13:57Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
        terdut.ryuvia.com/credentials: team
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/service-account': {}, 'f:terdut.ryuvia.com/user-id': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}, 'f:terdut.ryuvia.com/credentials': {}}, 'f:ownerReferences': {'k:{"uid":"ce0a8353-aec4-4050-ab67-3ead4544572c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:57Z"}
      name: payments-terdut-key
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutTeam, name: payments, uid: ce0a8353-aec4-4050-ab67-3ead4544572c}
      uid: e98bc8b5-cd73-4da9-900f-3b36a16a9ccf
    type: Opaque
  /registry/secrets/payments/rotated-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL3Njb3BlZC5vbmNhbGwuc3ZjOjgwODAvYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci82YWRlMzYxNjQzYzI3NzViYmUxODFlZjI3MDUzNjBjYWEwNTZhZjM2NDlmZjBmN2U0NjUwZTEwODczZWY1NGE4
      key: NmFkZTM2MTY0M2MyNzc1YmJlMTgxZWYyNzA1MzYwY2FhMDU2YWYzNjQ5ZmYwZjdlNDY1MGUxMDg3M2VmNTRhOA==
      url: aHR0cHM6Ly9vbmNhbGwuZXhhbXBsZS5jb20vYXBpL3dlYmhvb2tzL2FsZXJ0bWFuYWdlci82YWRlMzYxNjQzYzI3NzViYmUxODFlZjI3MDUzNjBjYWEwNTZhZjM2NDlmZjBmN2U0NjUwZTEwODczZWY1NGE4
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/integration-created-at: "2026-12-25T02:14:00.566288Z"
        terdut.ryuvia.com/integration-id: "2"
        terdut.ryuvia.com/internal-url-base: http://scoped.oncall.svc:8080
        terdut.ryuvia.com/url-base: https://oncall.example.com
      creationTimestamp: "2026-12-25T02:13:57Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/integration-created-at': {}, 'f:terdut.ryuvia.com/integration-id': {}, 'f:terdut.ryuvia.com/internal-url-base': {}, 'f:terdut.ryuvia.com/url-base': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"7418af14-a538-4b8a-b06e-15703df68027"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:14:00Z"}
      name: rotated-terdut-webhook
      namespace: payments
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: rotated, uid: 7418af14-a538-4b8a-b06e-15703df68027}
      uid: 29bfcdee-0456-4615-a7be-7a4d6f4bc4c1
    type: Opaque
  /registry/secrets/search/alertmanager-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzg0NjczMWM3OTVhZDA0YTU2YzMzYzBiZTQyNjU0M2UyNDE5YTNiZWI5ZDM3MWMzNzdkMTJiNDliNDk2YWU1NTQ=
      key: ODQ2NzMxYzc5NWFkMDRhNTZjMzNjMGJlNDI2NTQzZTI0MTlhM2JlYjlkMzcxYzM3N2QxMmI0OWI0OTZhZTU1NA==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyLzg0NjczMWM3OTVhZDA0YTU2YzMzYzBiZTQyNjU0M2UyNDE5YTNiZWI5ZDM3MWMzNzdkMTJiNDliNDk2YWU1NTQ=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/integration-created-at: "2026-12-25T02:13:56.722763Z"
        terdut.ryuvia.com/integration-id: "2"
        terdut.ryuvia.com/internal-url-base: http://mirrored.oncall.svc:8080
        terdut.ryuvia.com/url-base: http://mirrored.oncall.svc:8080
      creationTimestamp: "2026-12-25T02:13:56Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/integration-created-at': {}, 'f:terdut.ryuvia.com/integration-id': {}, 'f:terdut.ryuvia.com/internal-url-base': {}, 'f:terdut.ryuvia.com/url-base': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"24bebc7e-690f-473a-8f51-73cf4f16b71c"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:57Z"}
      name: alertmanager-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: named, uid: 24bebc7e-690f-473a-8f51-73cf4f16b71c}
      uid: 232d4082-e9b2-4957-9416-3a9243d4d7ec
    type: Opaque
  /registry/secrets/search/leaving-terdut-webhook:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2MwZTY0MjllYTA0YWFkNDA4NmY5MWEwZjhhMjRkOTRkOWEzMThlYjhhMjc5ZDIwMDIzMTI4M2FlYTllZGQ1ODg=
      key: YzBlNjQyOWVhMDRhYWQ0MDg2ZjkxYTBmOGEyNGQ5NGQ5YTMxOGViOGEyNzlkMjAwMjMxMjgzYWVhOWVkZDU4OA==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MC9hcGkvd2ViaG9va3MvYWxlcnRtYW5hZ2VyL2MwZTY0MjllYTA0YWFkNDA4NmY5MWEwZjhhMjRkOTRkOWEzMThlYjhhMjc5ZDIwMDIzMTI4M2FlYTllZGQ1ODg=
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/integration-created-at: "2026-12-25T02:13:56.66203Z"
        terdut.ryuvia.com/integration-id: "1"
        terdut.ryuvia.com/internal-url-base: http://mirrored.oncall.svc:8080
        terdut.ryuvia.com/url-base: http://mirrored.oncall.svc:8080
      creationTimestamp: "2026-12-25T02:13:56Z"
      labels:
        app.kubernetes.io/managed-by: terdut-operator
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/integration-created-at': {}, 'f:terdut.ryuvia.com/integration-id': {}, 'f:terdut.ryuvia.com/internal-url-base': {}, 'f:terdut.ryuvia.com/url-base': {}}, 'f:labels': {'f:app.kubernetes.io/managed-by': {}}, 'f:ownerReferences': {'k:{"uid":"b440d8b0-4291-42da-a898-e23f4e7e4b1a"}': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:56Z"}
      name: leaving-terdut-webhook
      namespace: search
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutAlertSource, name: leaving, uid: b440d8b0-4291-42da-a898-e23f4e7e4b1a}
      uid: 8247a211-c947-4ecb-a525-657db995c6cc
    type: Opaque
  /registry/secrets/search/mirrored.oncall-terdut-credentials:
    apiVersion: v1
    data:
      internalURL: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
      key: OWE2NjMyYTNjYTMzYTE2MzFjMGYyZDFiZDFmMjYyY2U2MTcyM2E3MTIwZWZlZjAyNzIyOTMxNmI1NDRhZmY4NQ==
      url: aHR0cDovL21pcnJvcmVkLm9uY2FsbC5zdmM6ODA4MA==
    kind: Secret
    metadata:
      annotations:
        terdut.ryuvia.com/key-id: "2"
        terdut.ryuvia.com/mirror-of: oncall/mirrored
      creationTimestamp: "2026-12-25T02:13:55Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
        terdut.ryuvia.com/credentials: mirror
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:internalURL': {}, 'f:key': {}, 'f:url': {}}, 'f:metadata': {'f:annotations': {'f:terdut.ryuvia.com/key-id': {}, 'f:terdut.ryuvia.com/mirror-of': {}}, 'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}, 'f:terdut.ryuvia.com/credentials': {}}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:14:01Z"}
      name: mirrored.oncall-terdut-credentials
      namespace: search
      uid: 22c227db-eae7-4354-ae4a-87e9562b97f2
    type: Opaque
  /registry/services/specs/oncall/database:
    apiVersion: v1
    kind: Service
    metadata:
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: database
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"89c49636-dd23-4939-bc94-05589fedbc18"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: database
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: database, uid: 89c49636-dd23-4939-bc94-05589fedbc18}
      uid: d7e6b113-eff6-4588-969e-21d5e5fe30ac
    spec:
      clusterIP: 10.96.235.228
      clusterIPs:
        - 10.96.235.228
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
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: mirrored
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"7bcc061c-4dbb-48d8-bc06-0594c1e0d836"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: mirrored
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: mirrored, uid: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836}
      uid: 49651a3e-db7b-4bdd-b980-862a23249a7b
    spec:
      clusterIP: 10.96.116.106
      clusterIPs:
        - 10.96.116.106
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
      creationTimestamp: "2026-12-25T02:13:54Z"
      labels:
        app.kubernetes.io/instance: scoped
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
      managedFields:
        - {apiVersion: v1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:app.kubernetes.io/instance': {}, 'f:app.kubernetes.io/managed-by': {}, 'f:app.kubernetes.io/name': {}}, 'f:ownerReferences': {'k:{"uid":"69d0155a-4e73-46b3-b828-a0770b9a0046"}': {}}}, 'f:spec': {'f:ports': {'k:{"port":8080,"protocol":"TCP"}': {.: {}, 'f:name': {}, 'f:port': {}, 'f:targetPort': {}}}, 'f:selector': {}}}, manager: terdut-operator, operation: Apply, time: "2026-12-25T02:13:54Z"}
      name: scoped
      namespace: oncall
      ownerReferences:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, blockOwnerDeletion: true, controller: true, kind: TerdutServer, name: scoped, uid: 69d0155a-4e73-46b3-b828-a0770b9a0046}
      uid: 440b100e-1f21-4a3b-ab53-e2a7fdcc10ab
    spec:
      clusterIP: 10.96.42.156
      clusterIPs:
        - 10.96.42.156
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
  /registry/terdut.ryuvia.com/terdutalertsources/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: platform
      namespace: oncall
      uid: 0be27258-9312-4d04-b281-641f61c4963a
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: platform
      teamRef:
        name: platform
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      reconciled: "24225"
      remote:
        id: 1
        name: platform
        ownerUID: 0be27258-9312-4d04-b281-641f61c4963a
        serverName: external
        serverNamespace: oncall
        serverUID: 7fd3940e-50b3-4af1-a005-4c2b1ce3d47b
        teamID: 1
      webhookURLSecretRef:
        name: platform-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/payments/rotated:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:retiring': {}, 'f:rotated': {}, 'f:webhookURLSecretRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: rotated
      namespace: payments
      uid: 7418af14-a538-4b8a-b06e-15703df68027
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: rotated
      teamRef:
        name: payments
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:14:00.566288Z"
        id: 2
        name: rotated
        ownerUID: 7418af14-a538-4b8a-b06e-15703df68027
        serverName: scoped
        serverNamespace: oncall
        serverUID: 69d0155a-4e73-46b3-b828-a0770b9a0046
        teamID: 2
      retiring:
        - createdAt: "2026-12-25T02:13:57.46697Z"
          deleteAfter: "2026-12-25T03:14:01Z"
          id: 1
      rotated: "1"
      webhookURLSecretRef:
        name: rotated-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:14:08Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:kind': {}, 'f:name': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:13:57Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
      name: leaving
      namespace: search
      uid: b440d8b0-4291-42da-a898-e23f4e7e4b1a
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: leaving
      teamRef:
        name: search
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 1
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:13:56.66203Z"
        id: 1
        name: leaving
        ownerUID: b440d8b0-4291-42da-a898-e23f4e7e4b1a
        serverName: mirrored
        serverNamespace: oncall
        serverUID: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
        teamID: 1
      webhookURLSecretRef:
        name: leaving-terdut-webhook
  /registry/terdut.ryuvia.com/terdutalertsources/search/named:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutAlertSource
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:kind': {}, 'f:name': {}, 'f:rotationGrace': {}, 'f:teamRef': {'f:name': {}}, 'f:webhookSecretName': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:integrationID': {}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:webhookURLSecretRef': {'f:name': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: named
      namespace: search
      uid: 24bebc7e-690f-473a-8f51-73cf4f16b71c
    spec:
      deletionPolicy: Delete
      kind: alertmanager
      name: named
      rotationGrace: 3h
      teamRef:
        name: search
      webhookSecretName: alertmanager-webhook
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      integrationID: 2
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:13:56.722763Z"
        id: 2
        name: named
        ownerUID: 24bebc7e-690f-473a-8f51-73cf4f16b71c
        serverName: mirrored
        serverNamespace: oncall
        serverUID: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
        teamID: 1
      webhookURLSecretRef:
        name: alertmanager-webhook
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/payments/watchdog:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: watchdog
      namespace: payments
      uid: d99565b3-1684-415c-9957-3db8f7e8e269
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
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:13:57.237602Z"
        id: 1
        name: watchdog
        ownerUID: d99565b3-1684-415c-9957-3db8f7e8e269
        serverName: scoped
        serverNamespace: oncall
        serverUID: 69d0155a-4e73-46b3-b828-a0770b9a0046
        teamID: 2
      switchID: 1
  /registry/terdut.ryuvia.com/terdutdeadmanswitches/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutDeadmanSwitch
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:14:08Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:teamRef': {'f:name': {}}, 'f:timeout': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:applied': {'f:matcher': {}, 'f:name': {}, 'f:severity': {}, 'f:timeout': {}}, 'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:switchID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
      name: leaving
      namespace: search
      uid: 3ad2d0b3-c396-4ae5-80ed-ca900d1258ac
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
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:13:56.382622Z"
        id: 1
        name: leaving
        ownerUID: 3ad2d0b3-c396-4ae5-80ed-ca900d1258ac
        serverName: mirrored
        serverNamespace: oncall
        serverUID: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
        teamID: 1
      switchID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:id': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: platform
      namespace: oncall
      uid: d11414c9-a2fb-468a-bb30-65c6e97dd632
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
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "24225"
      remote:
        id: 1
        ownerUID: d11414c9-a2fb-468a-bb30-65c6e97dd632
        serverName: external
        serverNamespace: oncall
        serverUID: 7fd3940e-50b3-4af1-a005-4c2b1ce3d47b
        teamID: 1
  /registry/terdut.ryuvia.com/terdutescalationrules/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:03Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:03Z"}
      name: payments
      namespace: payments
      uid: 165f67bf-40cf-402b-8b60-71a7a1a44da2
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
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:13:56.357507Z"
        id: 2
        ownerUID: 165f67bf-40cf-402b-8b60-71a7a1a44da2
        serverName: scoped
        serverNamespace: oncall
        serverUID: 69d0155a-4e73-46b3-b828-a0770b9a0046
        teamID: 2
  /registry/terdut.ryuvia.com/terdutescalationrules/search/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutEscalationRule
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:14:08Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:fallbackTopic': {}, 'f:levels': {}, 'f:repeatCount': {}, 'f:teamRef': {'f:name': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
      name: leaving
      namespace: search
      uid: 92720517-388c-41a1-9d81-3730dc421c1e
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
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:13:55.909009Z"
        id: 1
        ownerUID: 92720517-388c-41a1-9d81-3730dc421c1e
        serverName: mirrored
        serverNamespace: oncall
        serverUID: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
        teamID: 1
  /registry/terdut.ryuvia.com/terdutservers/oncall/database:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:database': {'f:caSecretRef': {'f:key': {}, 'f:name': {}}, 'f:cnpgClusterRef': {'f:name': {}}, 'f:sslMode': {}}, 'f:image': {'f:tag': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {'k:{"name":"chosen-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"list-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:children': {'k:{"kind":"Deployment","name":"database"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"kind":"Service","name":"database"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {'f:mode': {}}, 'f:database': {'f:passwordHMAC': {}, 'f:passwordSecretRef': {'f:key': {}, 'f:name': {}}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: database
      namespace: oncall
      uid: 89c49636-dd23-4939-bc94-05589fedbc18
    spec:
      allowedTeams:
        namespaces:
          from: None
      database:
        caSecretRef:
          key: ca.crt
          name: company-ca
        cnpgClusterRef:
          name: postgres
        sslMode: verify-full
      image:
        tag: v0.9.3
      networking:
        servicePort: 8080
      passwordLogin: true
    status:
      attachedTeams: 0
      capabilities:
        - {name: chosen-keys, source: probe, state: Absent}
        - {name: list-keys, source: probe, state: Unknown}
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Present}
        - {name: version, source: probe, state: Unknown}
      children:
        - intent: 969f9c996e2bc7bb
          kind: Deployment
          name: database
          uid: cbeea2c0-12f4-4076-9546-620da699277a
        - intent: e9e0f4531fa5f20a
          kind: Service
          name: database
          uid: d7e6b113-eff6-4588-969e-21d5e5fe30ac
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: 1 of 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: the operator's key is in Secret "database-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
      credentials:
        mode: Scoped
      database:
        passwordHMAC: 91929be1-b39dc5ce82dd7ffab46c4a55144160109b04ba6f12534435b7b115bc9dd03871
        passwordSecretRef:
          key: password
          name: postgres-app
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: database-operator-credentials
      reconciled: "24225"
      serviceName: database
  /registry/terdut.ryuvia.com/terdutservers/oncall/external:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:external': {'f:adminKeySecretRef': {'f:key': {}, 'f:name': {}}, 'f:url': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {'k:{"name":"chosen-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"list-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {'f:name': {}}, 'f:reconciled': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: external
      namespace: oncall
      uid: 7fd3940e-50b3-4af1-a005-4c2b1ce3d47b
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
        - {name: chosen-keys, source: probe, state: Absent}
        - {name: list-keys, source: probe, state: Unknown}
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Unknown}
        - {name: version, source: probe, state: Unknown}
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: the database of an external server is not the operator's business, observedGeneration: 1, reason: External, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: the server answers, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: the operator's key is in Secret "external-operator-credentials", observedGeneration: 1, reason: AdminKeyProvided, status: "True", type: Bootstrapped}
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: external-operator-credentials
      reconciled: "24225"
  /registry/terdut.ryuvia.com/terdutservers/oncall/mirrored:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:gracePeriod': {}, 'f:mode': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}}, 'f:image': {'f:tag': {}}, 'f:takeOver': {}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {'k:{"name":"chosen-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"list-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:children': {'k:{"kind":"Deployment","name":"mirrored"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"kind":"Service","name":"mirrored"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {'f:mirrorNamespaces': {}, 'f:mirrors': {}, 'f:mode': {}, 'f:rotated': {}}, 'f:database': {'f:passwordHMAC': {}, 'f:passwordSecretRef': {'f:key': {}, 'f:name': {}}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: mirrored
      namespace: oncall
      uid: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
    spec:
      allowedTeams:
        namespaces:
          from: All
      credentials:
        gracePeriod: 2h
        mode: Mirrored
      database:
        dsn: postgres://terdut@db/mirrored
        passwordSecretRef:
          name: db
      image:
        tag: v0.9.3
      networking:
        servicePort: 8080
      passwordLogin: true
      takeOver: Helm
    status:
      attachedTeams: 1
      capabilities:
        - {name: chosen-keys, source: probe, state: Absent}
        - {name: list-keys, source: probe, state: Unknown}
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Unknown}
        - {name: version, source: probe, state: Unknown}
      children:
        - intent: cfa33374d95a9a65
          kind: Deployment
          name: mirrored
          uid: a4cd4ff5-0185-4c64-a30a-386fa3251b6e
        - intent: 44c03a7910db96e1
          kind: Service
          name: mirrored
          uid: 49651a3e-db7b-4bdd-b980-862a23249a7b
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: 1 of 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: the operator's key is in Secret "mirrored-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
      credentials:
        mirrorNamespaces:
          - search
        mirrors: 1
        mode: Mirrored
        rotated: "1"
      database:
        passwordHMAC: b26e5446-52e87a3671065b8170fc0f5aaede647f0eac21d5bef43e11bb9f09361af15a58
        passwordSecretRef:
          key: password
          name: db
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: mirrored-operator-credentials
      reconciled: "24225"
      serviceName: mirrored
  /registry/terdut.ryuvia.com/terdutservers/oncall/scoped:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutServer
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
        terdut.ryuvia.com/rotate: "1"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:allowedTeams': {'f:namespaces': {'f:from': {}}}, 'f:credentials': {'f:gracePeriod': {}}, 'f:database': {'f:dsn': {}, 'f:passwordSecretRef': {'f:name': {}}, 'f:restartOnRotation': {}}, 'f:image': {'f:tag': {}}, 'f:networking': {'f:gatewayListener': {}, 'f:hostname': {}}, 'f:notify': {'f:ntfyURL': {}, 'f:tokenSecretRef': {'f:key': {}, 'f:name': {}}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:attachedTeams': {}, 'f:capabilities': {'k:{"name":"chosen-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"list-keys"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"me"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"service-accounts"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}, 'k:{"name":"version"}': {.: {}, 'f:name': {}, 'f:source': {}, 'f:state': {}}}, 'f:children': {'k:{"kind":"Deployment","name":"scoped"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"kind":"HTTPRoute","name":"scoped"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"kind":"Service","name":"scoped"}': {.: {}, 'f:intent': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Bootstrapped"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"DatabaseReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"RouteReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {'f:mode': {}, 'f:retiring': {'f:keyID': {}, 'f:revokeAfter': {}, 'f:serviceAccount': {}, 'f:userID': {}}, 'f:rotated': {}}, 'f:database': {'f:passwordHMAC': {}, 'f:passwordSecretRef': {'f:key': {}, 'f:name': {}}}, 'f:observedGeneration': {}, 'f:operatorCredentialsSecretRef': {'f:name': {}}, 'f:reconciled': {}, 'f:serviceName': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}, 'f:terdut.ryuvia.com/rotate': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: scoped
      namespace: oncall
      uid: 69d0155a-4e73-46b3-b828-a0770b9a0046
    spec:
      allowedTeams:
        namespaces:
          from: All
      credentials:
        gracePeriod: 2h
      database:
        dsn: postgres://terdut@db/scoped
        passwordSecretRef:
          name: db
        restartOnRotation: true
      image:
        tag: v0.9.3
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
        - {name: chosen-keys, source: probe, state: Absent}
        - {name: list-keys, source: probe, state: Unknown}
        - {name: me, source: probe, state: Present}
        - {name: service-accounts, source: probe, state: Present}
        - {name: version, source: probe, state: Unknown}
      children:
        - intent: 5a2ea25c2e36548c
          kind: Deployment
          name: scoped
          uid: 5c3f8356-74f2-4592-9605-4abefca99ff2
        - intent: 9822a1b59f4ad60e
          kind: HTTPRoute
          name: scoped
          uid: b2ef558d-b0ae-4c6d-ae46-1c0bb2f1d9c5
        - intent: 86b6a7f819c8db19
          kind: Service
          name: scoped
          uid: 440b100e-1f21-4a3b-ab53-e2a7fdcc10ab
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:58Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:54Z", message: pods that use the database are ready, observedGeneration: 1, reason: Connected, status: "True", type: DatabaseReady}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: 1 of 1 pods are ready, observedGeneration: 1, reason: Available, status: "True", type: Available}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: the operator's key is in Secret "scoped-operator-credentials", observedGeneration: 1, reason: Bootstrapped, status: "True", type: Bootstrapped}
        - {lastTransitionTime: "2026-12-25T02:13:58Z", message: Gateway edge/public routes oncall.example.com to the server, observedGeneration: 1, reason: RouteAccepted, status: "True", type: RouteReady}
      credentials:
        mode: Scoped
        retiring:
          keyID: 2
          revokeAfter: "2026-12-25T04:14:02Z"
          serviceAccount: true
          userID: 2
        rotated: "1"
      database:
        passwordHMAC: 61fd2273-295d31052580eb49100d4a08f2ba6fce3f2a2e8c60782cf68fc51c0d90d312bf
        passwordSecretRef:
          key: password
          name: db
      observedGeneration: 1
      operatorCredentialsSecretRef:
        name: scoped-operator-credentials
      reconciled: "24225"
      serviceName: scoped
  /registry/terdut.ryuvia.com/terdutteams/oncall/platform:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:54Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: platform
      namespace: oncall
      uid: a3cc0913-3c31-4f1f-80bb-d75ae1aa83c0
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: platform
      serverRef:
        name: external
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:55Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "24225"
      remote:
        id: 1
        name: platform
        ownerUID: a3cc0913-3c31-4f1f-80bb-d75ae1aa83c0
        serverName: external
        serverNamespace: oncall
        serverUID: 7fd3940e-50b3-4af1-a005-4c2b1ce3d47b
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/leaving:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      creationTimestamp: "2026-12-25T02:13:52Z"
      deletionGracePeriodSeconds: 0
      deletionTimestamp: "2026-12-25T02:14:08Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 2
      labels:
        leaving: "true"
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:leaving': {}}}, 'f:spec': {'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {'f:account': {}, 'f:accountID': {}, 'f:keyID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:13:57Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
      name: leaving
      namespace: payments
      uid: 18179cfc-95de-420f-8323-67d144cc66b1
    spec:
      adoptionPolicy: Auto
      deletionPolicy: Delete
      displayName: leaving
      serverRef:
        name: scoped
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: a key that reaches this team only is in Secret "leaving-terdut-key", observedGeneration: 1, reason: KeyIssued, status: "True", type: CredentialsReady}
      credentials:
        account: payments.leaving-terdut-18179cfc
        accountID: 3
        keyID: 3
        secretName: leaving-terdut-key
      observedGeneration: 1
      remote:
        createdAt: "2026-12-25T02:13:56.336092Z"
        id: 1
        name: leaving
        ownerUID: 18179cfc-95de-420f-8323-67d144cc66b1
        serverName: scoped
        serverNamespace: oncall
        serverUID: 69d0155a-4e73-46b3-b828-a0770b9a0046
        teamID: 1
      teamID: 1
  /registry/terdut.ryuvia.com/terdutteams/payments/payments:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:displayName': {}, 'f:oidc': {'f:memberGroup': {}, 'f:ownerGroup': {}}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"CredentialsReady"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:credentials': {'f:account': {}, 'f:accountID': {}, 'f:keyID': {}, 'f:secretName': {}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:56Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: payments
      namespace: payments
      uid: ce0a8353-aec4-4050-ab67-3ead4544572c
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
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
        - {lastTransitionTime: "2026-12-25T02:13:57Z", message: a key that reaches this team only is in Secret "payments-terdut-key", observedGeneration: 1, reason: KeyIssued, status: "True", type: CredentialsReady}
      credentials:
        account: payments.payments-terdut-ce0a8353
        accountID: 4
        keyID: 4
        secretName: payments-terdut-key
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:13:56.357507Z"
        id: 2
        name: payments
        ownerUID: ce0a8353-aec4-4050-ab67-3ead4544572c
        serverName: scoped
        serverNamespace: oncall
        serverUID: 69d0155a-4e73-46b3-b828-a0770b9a0046
        teamID: 2
      teamID: 2
  /registry/terdut.ryuvia.com/terdutteams/search/search:
    apiVersion: terdut.ryuvia.com/v1alpha1
    kind: TerdutTeam
    metadata:
      annotations:
        terdut.ryuvia.com/reconcile: "24225"
      creationTimestamp: "2026-12-25T02:13:52Z"
      finalizers:
        - terdut.ryuvia.com/cleanup
      generation: 1
      managedFields:
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adoptionPolicy': {}, 'f:displayName': {}, 'f:serverRef': {'f:name': {}, 'f:namespace': {}}}}, manager: kubectl, operation: Apply, time: "2026-12-25T02:13:52Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"ReferencesResolved"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Synced"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:reconciled': {}, 'f:remote': {'f:createdAt': {}, 'f:id': {}, 'f:name': {}, 'f:ownerUID': {}, 'f:serverName': {}, 'f:serverNamespace': {}, 'f:serverUID': {}, 'f:teamID': {}}, 'f:teamID': {}}}, manager: terdut-operator, operation: Apply, subresource: status, time: "2026-12-25T02:14:02Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {.: {}, 'v:"terdut.ryuvia.com/cleanup"': {}}}}, manager: terdut-operator, operation: Update, time: "2026-12-25T02:13:55Z"}
        - {apiVersion: terdut.ryuvia.com/v1alpha1, fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {.: {}, 'f:terdut.ryuvia.com/reconcile': {}}}}, manager: kubectl-annotate, operation: Update, time: "2026-12-25T02:14:02Z"}
      name: search
      namespace: search
      uid: 79f142e7-2992-405f-8504-c0500fa17180
    spec:
      adoptionPolicy: Never
      deletionPolicy: Delete
      displayName: search
      serverRef:
        name: mirrored
        namespace: oncall
    status:
      conditions:
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything is as the spec asks, observedGeneration: 1, reason: Ready, status: "True", type: Ready}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: everything that the spec refers to is there, observedGeneration: 1, reason: Resolved, status: "True", type: ReferencesResolved}
        - {lastTransitionTime: "2026-12-25T02:13:56Z", message: the server has it as the spec asks, observedGeneration: 1, reason: InSync, status: "True", type: Synced}
      observedGeneration: 1
      reconciled: "24225"
      remote:
        createdAt: "2026-12-25T02:13:55.909009Z"
        id: 1
        name: search
        ownerUID: 79f142e7-2992-405f-8504-c0500fa17180
        serverName: mirrored
        serverNamespace: oncall
        serverUID: 7bcc061c-4dbb-48d8-bc06-0594c1e0d836
        teamID: 1
      teamID: 1
