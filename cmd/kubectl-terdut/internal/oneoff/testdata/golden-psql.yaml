metadata:
  labels:
    platform.steward.sh/command: psql
    platform.steward.sh/process-of: shop
  name: shop.psql-abcde
  namespace: prod
  ownerReferences:
  - apiVersion: platform.steward.sh/v1alpha1
    kind: Application
    name: shop
    uid: shop-uid
spec:
  activeDeadlineSeconds: 90
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        platform.steward.sh/command: psql
        platform.steward.sh/process-of: shop
    spec:
      activeDeadlineSeconds: 3600
      automountServiceAccountToken: false
      containers:
      - command:
        - sh
        - -c
        - trap exit TERM; sleep 3600 & wait
        env:
        - name: PGHOST
          valueFrom:
            secretKeyRef:
              key: host
              name: shop-db-app
              optional: false
        - name: PGPORT
          valueFrom:
            secretKeyRef:
              key: port
              name: shop-db-app
              optional: true
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: username
              name: shop-db-app
              optional: false
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: shop-db-app
              optional: false
        - name: PGDATABASE
          valueFrom:
            secretKeyRef:
              key: dbname
              name: shop-db-app
              optional: false
        - name: DATABASE_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-db-app
              optional: true
        - name: PGCONNECT_TIMEOUT
          value: "5"
        - name: HOME
          value: /tmp
        - name: LANG
          value: C.UTF-8
        image: example.com/postgresql:18
        name: postgres
        resources:
          limits:
            cpu: 500m
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: home
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      readinessGates:
      - conditionType: platform.steward.sh/serves
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 26
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 10
      volumes:
      - emptyDir: {}
        name: home
  ttlSecondsAfterFinished: 300
status: {}
