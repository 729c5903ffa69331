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
    type: Recreate
  template:
    metadata:
      annotations:
        empty: ""
        example.com/note: paged at night
        terdut.ryuvia.com/defaults: "2"
        terdut.ryuvia.com/secrets-hash: hash
      labels:
        app.kubernetes.io/instance: pager
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: terdut-server
        empty: ""
        example.com/cost-centre: "42"
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - preference:
              matchExpressions:
              - key: example.com/disk
                operator: Exists
            weight: 1
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: kubernetes.io/arch
                operator: In
                values:
                - amd64
                - arm64
              - key: example.com/old
                operator: DoesNotExist
              matchFields:
              - key: metadata.name
                operator: NotIn
                values:
                - bad
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchExpressions:
                - key: a
                  operator: NotIn
                  values:
                  - b
                matchLabels:
                  app.kubernetes.io/instance: pager
              namespaceSelector: {}
              namespaces:
              - a
              - b
              topologyKey: kubernetes.io/hostname
            weight: 100
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                a: b
            matchLabelKeys:
            - pod-template-hash
            mismatchLabelKeys:
            - tenant
            topologyKey: topology.kubernetes.io/zone
      automountServiceAccountToken: false
      containers:
      - env:
        - name: TERDUT_DATABASE_URL
          value: postgres://terdut@terdut-postgres:5432/terdut
        - name: TERDUT_LISTEN_ADDR
          value: :8080
        - name: TERDUT_BASE_URL
          value: https://terdut.example.com
        - name: PLAIN
          value: a $(TERDUT_BASE_URL) b
        - name: EMPTY
        - name: NOTHING
        - name: POD
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: LABEL
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.labels['a']
        - name: CPU
          valueFrom:
            resourceFieldRef:
              divisor: "0"
              resource: limits.cpu
        - name: MEMORY
          valueFrom:
            resourceFieldRef:
              containerName: terdut-server
              divisor: 1Mi
              resource: requests.memory
        - name: SECRET
          valueFrom:
            secretKeyRef:
              key: k
              name: extra
        - name: MAYBE
          valueFrom:
            secretKeyRef:
              key: k
              name: extra
              optional: false
        - name: CONFIG
          valueFrom:
            configMapKeyRef:
              key: k
              name: extra
              optional: true
        image: git.ryuvia.com/niklas/terdut-server@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
        imagePullPolicy: IfNotPresent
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
          limits:
            cpu: "1"
            ephemeral-storage: 2G
            hugepages-2Mi: "0"
            memory: 1536Mi
          requests:
            cpu: "1"
            ephemeral-storage: 1Gi
            memory: "1073741824"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - NET_BIND_SERVICE
            drop:
            - ALL
          privileged: false
          readOnlyRootFilesystem: false
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - mountPath: /tmp
          name: tmp
        - mountPath: /config
          name: config
        - mountPath: /secret
          name: secret
          readOnly: true
          subPath: a
        - mountPath: /scratch
          name: scratch
          subPathExpr: $(POD)
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      - name: mirror
      nodeSelector:
        example.com/empty: ""
        example.com/pool: oncall
      priorityClassName: oncall
      securityContext:
        appArmorProfile:
          type: RuntimeDefault
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 0
        runAsNonRoot: true
        runAsUser: 1000
        seLinuxOptions:
          level: s0:c1
        seccompProfile:
          localhostProfile: a.json
          type: Localhost
        supplementalGroups:
        - 1
        - 2
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      tolerations:
      - effect: NoSchedule
        key: example.com/pool
        value: oncall
      - effect: NoExecute
        key: example.com/pool
        operator: Equal
        tolerationSeconds: 0
      - operator: Exists
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/instance: pager
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        minDomains: 1
        nodeAffinityPolicy: Honor
        nodeTaintsPolicy: Ignore
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
      - maxSkew: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - emptyDir: {}
        name: tmp
      - configMap:
          items:
          - key: a
            mode: 288
            path: a/b
          - key: b
            path: c
          name: extra
          optional: true
        name: config
      - configMap:
          name: extra
        name: config-all
      - name: secret
        secret:
          defaultMode: 256
          secretName: extra
      - name: secret-items
        secret:
          items:
          - key: a
            path: b
          optional: false
          secretName: extra
      - emptyDir: {}
        name: scratch
      - emptyDir:
          medium: Memory
          sizeLimit: 1Gi
        name: memory
      - name: claim
        persistentVolumeClaim:
          claimName: data
      - name: claim-ro
        persistentVolumeClaim:
          claimName: other
          readOnly: true
      - csi:
          driver: secrets-store.csi.k8s.io
          nodePublishSecretRef:
            name: s
          readOnly: true
          volumeAttributes:
            class: x
        name: csi
      - name: projected
        projected:
          sources:
          - serviceAccountToken:
              audience: vault
              expirationSeconds: 3600
              path: token
          - serviceAccountToken:
              expirationSeconds: 600
              path: token-2
          - secret:
              items:
              - key: a
                path: b
              name: extra
          - configMap:
              name: extra
              optional: true
          - downwardAPI:
              items:
              - fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.labels
                path: labels
              - mode: 292
                path: cpu
                resourceFieldRef:
                  containerName: terdut-server
                  divisor: "0"
                  resource: limits.cpu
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
    sectionName: https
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
