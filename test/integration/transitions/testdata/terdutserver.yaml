image:
  repository: registry.example.com/terdut-server
  tag: v1.0.0
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  pullPolicy: IfNotPresent
replicas: 1
resources:
  requests: {cpu: 50m, memory: 64Mi}
  limits: {memory: 256Mi}
imagePullSecrets: [{name: registry}, {name: mirror}]
nodeSelector: {example.com/pool: oncall, example.com/zone: a}
tolerations:
  - {key: example.com/pool, operator: Equal, value: oncall, effect: NoSchedule}
  - {key: example.com/spot, operator: Exists, effect: NoExecute, tolerationSeconds: 60}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector: {matchLabels: {example.com/tier: one}}
topologySpreadConstraints:
  - {topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, maxSkew: 1}
  - {topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, maxSkew: 1}
priorityClassName: oncall
args: [serve, --verbose]
podLabels: {example.com/cost-centre: "42", example.com/tier: one}
podAnnotations: {example.com/note: paged at night, example.com/other: text}
extraEnv:
  - {name: TZ, value: Europe/Berlin}
  - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
extraVolumes:
  - {name: certificates, secret: {secretName: certificates}}
  - {name: scratch, emptyDir: {}}
  - {name: more, configMap: {name: more}}
extraVolumeMounts:
  - {name: certificates, mountPath: /certificates, subPath: public, readOnly: true}
  - {name: scratch, mountPath: /scratch}
podSecurityContext: {fsGroup: 1000}
containerSecurityContext: {runAsUser: 1000}
networking:
  hostname: terdut.example.com
  servicePort: 8080
  gatewayListener: gateways/public/https
database:
  dsn: postgres://terdut@db:5432/terdut?sslmode=require
  passwordSecretRef: {name: $(name)-one, key: first}
  caSecretRef: {name: $(name)-one, key: second}
sweeper: {staleAfter: 6h, archiveAfter: 168h}
deadman: {matchers: alertname=Watchdog, timeout: 15m, severity: critical}
notify:
  ntfyURL: http://ntfy.ntfy.svc.cluster.local
  fallbackTopic: oncall
  repeatEvery: 15m
  tokenSecretRef: {name: $(name)-one, key: first}
oidc:
  enabled: true
  issuer: https://sso.example.com/realms/main
  clientID: terdut
  clientSecretRef: {name: $(name)-one, key: first}
  name: Login
  scopes: openid
  allowedGroups: [oncall, platform]
  adminGroup: platform
  sessionMaxAge: 8h
passwordLogin: true
---
image:
  repository: registry.example.com/other
  tag: v1.1.0
  digest: sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
  pullPolicy: Always
replicas: 2
resources:
  requests: {cpu: 100m, ephemeral-storage: 1Gi}
  limits: {memory: 512Mi}
imagePullSecrets: [{name: other}]
nodeSelector: {example.com/pool: other}
tolerations: [{key: example.com/other, operator: Exists}]
affinity:
  nodeAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 1, preference: {matchExpressions: [{key: k, operator: Exists}]}}
topologySpreadConstraints:
  - {topologyKey: example.com/row, whenUnsatisfiable: DoNotSchedule, maxSkew: 3, minDomains: 2}
priorityClassName: other
args: [run]
podLabels: {example.com/tier: two}
podAnnotations: {example.com/note: paged by day}
extraEnv:
  - {name: NODE, value: fixed}
  - {name: TZ, valueFrom: {secretKeyRef: {name: $(name)-one, key: first}}}
extraVolumes:
  - {name: certificates, projected: {sources: [{secret: {name: two}}]}}
  - {name: scratch, persistentVolumeClaim: {claimName: one}}
extraVolumeMounts:
  - {name: scratch, mountPath: /certificates}
podSecurityContext: {fsGroup: 2000, runAsUser: 2000}
containerSecurityContext: {runAsUser: 2000, capabilities: {add: [NET_BIND_SERVICE]}}
networking:
  hostname: pager.example.com
  servicePort: 9090
  gatewayListener: gateways/internal
database:
  dsn: postgres://other@db:5432/other?sslmode=verify-full
  passwordSecretRef: {name: $(name)-two, key: second}
  caSecretRef: {name: $(name)-two, key: first}
sweeper: {staleAfter: 12h, archiveAfter: 24h}
deadman: {matchers: alertname=Other, timeout: 30m, severity: warning}
notify:
  ntfyURL: https://ntfy.example.com
  fallbackTopic: others
  repeatEvery: 30m
  tokenSecretRef: {name: $(name)-two, key: second}
oidc:
  enabled: false
  issuer: https://other.example.com
  clientID: other
  clientSecretRef: {name: $(name)-two, key: second}
  name: Other
  scopes: openid email
  allowedGroups: [third]
  adminGroup: other
  sessionMaxAge: 1h
passwordLogin: false
