metadata:
  labels:
    platform.steward.sh/command: run
    platform.steward.sh/process-of: shop
  name: shop.run-abcde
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
      annotations:
        platform.steward.sh/defaults: "3"
      labels:
        app: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/managed-by: terdut-operator
        app.kubernetes.io/name: shop
        platform.steward.sh/command: run
        platform.steward.sh/process-of: shop
        platform.steward.sh/volume: shop-data
    spec:
      activeDeadlineSeconds: 3600
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                platform.steward.sh/volume: shop-data
            topologyKey: kubernetes.io/hostname
      containers:
      - command:
        - sh
        - -c
        - echo $$(REDIS_URL) $$$$
        env:
        - name: REDIS_URL
          valueFrom:
            secretKeyRef:
              key: uri
              name: shop-cache
        image: example.com/shop:1
        name: shop
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        stdin: true
        stdinOnce: true
        volumeMounts:
        - mountPath: /media
          name: data
          subPath: media
      - image: example.com/agent:1
        name: added
        resources: {}
      initContainers:
      - args:
        - wait
        - --timeout=30s
        - shop-cache.prod.svc:6379
        image: example.com/operator:1
        name: wait
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      - image: example.com/proxy:1
        name: proxy
        ports:
        - containerPort: 9000
          name: proxy
        resources: {}
        restartPolicy: Always
        startupProbe:
          tcpSocket:
            port: proxy
      readinessGates:
      - conditionType: platform.steward.sh/serves
      restartPolicy: Never
      securityContext:
        fsGroup: 1000
        runAsNonRoot: true
      serviceAccountName: shop
      terminationGracePeriodSeconds: 10
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: shop-data
  ttlSecondsAfterFinished: 300
status: {}
