# The template of a ReplicaSet: that of the operator with a volume and a sidecar, and a container that somebody has added.
metadata:
  annotations: {platform.steward.sh/defaults: "3"}
  labels:
    app: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/managed-by: terdut-operator
    app.kubernetes.io/name: shop
    platform.steward.sh/application: shop
    platform.steward.sh/volume: shop-data
    pod-template-hash: 5d8f7c
spec:
  restartPolicy: Always
  serviceAccountName: shop
  terminationGracePeriodSeconds: 35
  securityContext: {fsGroup: 1000, runAsNonRoot: true}
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {platform.steward.sh/volume: shop-data}}}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway}
  volumes: [{name: data, persistentVolumeClaim: {claimName: shop-data}}]
  initContainers:
    - name: proxy
      image: example.com/proxy:1
      restartPolicy: Always
      ports: [{name: proxy, containerPort: 9000}]
      startupProbe: {tcpSocket: {port: proxy}}
      livenessProbe: {httpGet: {path: /upstream, port: proxy}}
  containers:
    - {name: added, image: "example.com/agent:1"}
    - name: shop
      image: example.com/shop:1
      command: [/entrypoint]
      args: [serve]
      env: [{name: REDIS_URL, valueFrom: {secretKeyRef: {name: shop-cache, key: uri}}}]
      ports: [{name: http, containerPort: 8080}]
      readinessProbe: {httpGet: {path: /ready, port: http}}
      livenessProbe: {httpGet: {path: /ready, port: http}}
      startupProbe: {httpGet: {path: /ready, port: http}}
      lifecycle: {preStop: {sleep: {seconds: 5}}}
      resources: {requests: {cpu: 100m, memory: 128Mi}}
      volumeMounts: [{name: data, mountPath: /media, subPath: media}]
