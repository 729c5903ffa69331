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
    port: 8080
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
  replicas: 1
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
      labels:
        app.kubernetes.io/instance: pager
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
    spec:
      automountServiceAccountToken: false
      containers:
      - env:
        - name: TERDUT_DATABASE_URL
          value: postgres://terdut@terdut-postgres:5432/terdut
        - name: TERDUT_LISTEN_ADDR
          value: :8080
        - name: TERDUT_BASE_URL
          value: https://terdut.example.com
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
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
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
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  labels:
    app.kubernetes.io/instance: pager
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: terdut-server
  name: pager
  namespace: platform
spec:
  hostnames:
  - terdut.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: public
    namespace: gateways
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: pager
      port: 8080
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
