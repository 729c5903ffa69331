{{- with .Values.server }}
{{- if .enabled }}
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata:
  name: {{ .name }}
  namespace: {{ .namespace }}
  labels:
    {{- include "terdut.labels" $ | nindent 4 }}
  annotations:
    # Keep the TerdutServer when the Helm release is uninstalled. Deleting it would hang, because the operator would no
    # longer be running to remove its finalizer.
    helm.sh/resource-policy: keep
spec:
  {{- include "terdut.server.spec" . | nindent 2 }}
{{- end }}
{{- end }}
