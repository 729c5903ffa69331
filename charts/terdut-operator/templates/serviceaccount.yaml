{{- include "terdut.defaults" . -}}
{{/* terdut.account renders the operator's ServiceAccount for one module. */}}
{{- define "terdut.account" }}
{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "terdut.serviceAccount" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
# The Deployment mounts the token itself. Other pods with this account do not get it by default.
automountServiceAccountToken: false
{{- end }}
{{- end }}
{{- if .Values.modules.terdut.enabled }}
{{- include "terdut.account" . }}
{{- end }}
