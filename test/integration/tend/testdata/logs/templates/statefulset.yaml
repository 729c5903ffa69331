# Kubernetes deletes the claims of this StatefulSet when it is scaled down.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: logs}
spec:
  {{- with .Values.replicas }}
  replicas: {{ . }}
  {{- end }}
  serviceName: logs
  podManagementPolicy: Parallel # without a kubelet, no pod becomes ready
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
  selector: {matchLabels: {app: logs}}
  template:
    metadata:
      labels: {app: logs}
      finalizers: [example.com/shutdown] # a pod shuts down until the test removes this
    spec:
      securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: logs
          image: example.com/logs:1
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
