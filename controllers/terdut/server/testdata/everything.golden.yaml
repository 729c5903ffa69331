apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: pager
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: terdut-server
  name: pager
  namespace: platform
spec:
  ports:
  - name: http
    port: 9090
    targetPort: http
  selector:
    app.kubernetes.io/instance: pager
    app.kubernetes.io/name: terdut-server
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: pager
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: terdut-server
  name: pager
  namespace: platform
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/instance: pager
      app.kubernetes.io/name: terdut-server
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        terdut.ryuvia.com/defaults: "2"
        terdut.ryuvia.com/secrets-hash: hash
      labels:
        app.kubernetes.io/instance: pager
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: TERDUT_DATABASE_URL
          value: postgres://terdut@terdut-postgres:5432/terdut?sslmode=verify-full
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: pw
              name: terdut.terdut-postgres.credentials.postgresql.acid.zalan.do
        - name: TERDUT_LISTEN_ADDR
          value: :9090
        - name: TERDUT_BASE_URL
          value: https://terdut.example.com
        - name: TERDUT_STALE_AFTER
          value: 6h
        - name: TERDUT_ARCHIVE_AFTER
          value: 168h
        - name: TERDUT_DEADMAN_MATCHERS
          value: alertname=Watchdog,cluster=$$(CLUSTER)
        - name: TERDUT_DEADMAN_TIMEOUT
          value: 15m
        - name: TERDUT_DEADMAN_SEVERITY
          value: critical
        - name: TERDUT_NTFY_URL
          value: http://ntfy.ntfy.svc.cluster.local
        - name: TERDUT_NTFY_FALLBACK_TOPIC
          value: oncall
        - name: TERDUT_NTFY_REPEAT_EVERY
          value: 15m
        - name: TERDUT_NTFY_TOKEN
          valueFrom:
            secretKeyRef:
              key: token
              name: ntfy-token
        - name: TERDUT_OIDC_ENABLED
          value: "true"
        - name: TERDUT_OIDC_ISSUER
          value: https://sso.example.com
        - name: TERDUT_OIDC_CLIENT_ID
          value: terdut
        - name: TERDUT_OIDC_CLIENT_SECRET
          valueFrom:
            secretKeyRef:
              key: client-secret
              name: terdut-oidc
        - name: TERDUT_OIDC_NAME
          value: SSO
        - name: TERDUT_OIDC_SCOPES
          value: openid profile email
        - name: TERDUT_OIDC_ALLOWED_GROUPS
          value: platform,sre
        - name: TERDUT_OIDC_ADMIN_GROUP
          value: admins
        - name: TERDUT_OIDC_SESSION_MAX_AGE
          value: 12h
        - name: TERDUT_PASSWORD_LOGIN
          value: "false"
        image: registry.example.com/mirror/terdut-server:v0.10.2
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: http
          timeoutSeconds: 5
        name: terdut-server
        ports:
        - containerPort: 9090
          name: http
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 5
        resources:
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
          name: tmp
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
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
