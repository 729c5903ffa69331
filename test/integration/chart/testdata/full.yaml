# All values for the operator.
replicas: 2
image:
  repository: registry.example.com/terdut-operator
  tag: v9.9.9
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  pullPolicy: IfNotPresent
imagePullSecrets: [{name: registry}]
fullnameOverride: pager
serviceAccount: {name: pager-account, annotations: {example.com/role: pager}}
extraArgs: [--resync=5m, --zap-log-level=debug]
extraEnv:
  - {name: SSL_CERT_DIR, value: /etc/company}
  - name: NODE
    valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
extraVolumes: [{name: company, configMap: {name: company-ca}}]
extraVolumeMounts: [{name: company, mountPath: /etc/company, readOnly: true}]
extraObjects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: '{{ .Release.Name }}-map', namespace: '{{ .Release.Namespace }}'}
  - |
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: {{ include "terdut.fullname" . }}-text
resources: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Gi}}
podLabels: {team: platform, app.kubernetes.io/name: mine}
podAnnotations: {example.com/scrape: "false"}
podSecurityContext: {runAsUser: null, runAsGroup: null}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Exists, effect: NoSchedule}]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [linux]}]}]
topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule}
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {a: b}}}
priorityClassName: system-cluster-critical
podDisruptionBudget: {enabled: true, maxUnavailable: 50%}
networkPolicy:
  enabled: true
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
  egress: [{ports: [{port: 443}, {port: 53, protocol: UDP}]}]
metrics:
  serviceMonitor: {enabled: true, labels: {release: prometheus}, interval: 30s}
