apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: terdut
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: terdut-server
  name: terdut
  namespace: oncall
spec:
  ports:
  - name: http
    port: 8080
    targetPort: http
  selector:
    app.kubernetes.io/instance: terdut
    app.kubernetes.io/name: terdut-server
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: terdut
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: terdut-server
  name: terdut
  namespace: oncall
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: terdut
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
        app.kubernetes.io/instance: terdut
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: TERDUT_DATABASE_URL
          value: postgres://app@pg-rw.oncall.svc:5432/app?sslmode=verify-full&sslrootcert=/etc/terdut-database-ca/ca.crt
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: password
              name: pg-app
        - name: TERDUT_LISTEN_ADDR
          value: :8080
        - name: TERDUT_BASE_URL
          value: http://terdut.oncall.svc:8080
        image: git.ryuvia.com/niklas/terdut-server:v0.10.2
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 20
          tcpSocket:
            port: http
          timeoutSeconds: 5
        name: terdut-server
        ports:
        - containerPort: 8080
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
        - mountPath: /etc/terdut-database-ca
          name: database-ca
          readOnly: true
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
      - name: database-ca
        secret:
          items:
          - key: ca.crt
            path: ca.crt
          secretName: pg-ca
