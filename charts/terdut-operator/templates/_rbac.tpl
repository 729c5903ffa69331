{{/*
terdut.rules returns the RBAC rules of the given role. It reads them from the chart's rbac directory, which contains
copies of the role manifests in config/.
*/}}
{{- define "terdut.rules" -}}
{{- $role := .Files.Get (printf "rbac/%s.yaml" .role) | fromYaml -}}
{{- toYaml $role.rules -}}
{{- end }}

{{/* terdut.clusterRole renders a ClusterRole for one module, and binds it to that module's ServiceAccount. */}}
{{- define "terdut.clusterRole" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "terdut.fullname" .root }}-{{ .name }}
  labels:
    {{- include "terdut.labels" .root | nindent 4 }}
rules:
  {{- include "terdut.rules" (dict "Files" .root.Files "role" .role) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "terdut.fullname" .root }}-{{ .name }}
  labels:
    {{- include "terdut.labels" .root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "terdut.fullname" .root }}-{{ .name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "terdut.serviceAccount" .root }}
    namespace: {{ .root.Release.Namespace }}
{{- end }}
