apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata:
  name: terdut
spec:
  image:
    repository: registry.example.com:5000/oncall/terdut-server
    tag: v0.10.2
    digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    pullPolicy: IfNotPresent
  replicas: 1
  resources:
    requests:
      cpu: 50m
    limits:
      memory: 256Mi
  imagePullSecrets:
    - name: registry
  nodeSelector:
    example.com/pool: oncall
  tolerations:
    - key: example.com/pool
      operator: Equal
      value: oncall
      effect: NoSchedule
      tolerationSeconds: 60
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: terdut
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: ScheduleAnyway
      maxSkew: 1
      labelSelector:
        matchLabels:
          app.kubernetes.io/instance: terdut
  priorityClassName: oncall
  podLabels:
    example.com/cost-centre: "42"
  podAnnotations:
    example.com/note: paged at night
  takeOver: Helm
  args: [serve]
  extraEnv:
    - name: TZ
      value: Europe/Berlin
  extraVolumes:
    - name: certificates
      secret:
        secretName: certificates
  extraVolumeMounts:
    - name: certificates
      mountPath: /certificates
      subPath: public
      readOnly: true
  podSecurityContext:
    runAsNonRoot: true
  containerSecurityContext:
    allowPrivilegeEscalation: false
  networking:
    hostname: terdut.example.com
    servicePort: 8080
    gatewayListener: gateways/public/https
  database:
    dsn: postgres://terdut@terdut-postgres:5432/terdut?sslmode=require
    passwordSecretRef:
      name: terdut-database
      key: password
    restartOnRotation: false
  sweeper:
    staleAfter: 6h
    archiveAfter: 168h
  deadman:
    matchers: alertname=Watchdog
    timeout: 15m
    severity: critical
  notify:
    ntfyURL: http://ntfy.ntfy.svc.cluster.local
    fallbackTopic: platform-oncall
    repeatEvery: 15m
    tokenSecretRef:
      name: ntfy
      key: token
  oidc:
    enabled: true
    issuer: https://sso.example.com/realms/main
    clientID: terdut
    clientSecretRef:
      name: sso
      key: client-secret
    name: SSO
    scopes: openid profile email
    allowedGroups:
      - oncall
      - platform
    adminGroup: platform
    sessionMaxAge: 12h
  passwordLogin: true
  bootstrap:
    adminKeySecretRef:
      name: admin
      key: key
    firstUser:
      username: alice
      email: alice@example.com
  credentials:
    mode: Scoped
    rotateAfter: 720h
    gracePeriod: 1h
  allowedTeams:
    adopt:
      - namespace: payments
        names: ["Payments"]
    namespaces:
      from: Selector
      selector:
        matchLabels:
          terdut.ryuvia.com/allowed: "true"
