{{- define "terdut.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" -}}
{{- end }}

{{/* At most 47 characters, because some names end with -leader-election. */}}
{{- define "terdut.fullname" -}}
{{- $name := include "terdut.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- $name = .Values.fullnameOverride -}}
{{- else if not (contains $name .Release.Name) -}}
{{- $name = printf "%s-%s" .Release.Name $name -}}
{{- else -}}
{{- $name = .Release.Name -}}
{{- end -}}
{{- $name | trunc 47 | trimSuffix "-" -}}
{{- end }}

{{- define "terdut.serviceAccount" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "terdut.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- default "default" .Values.serviceAccount.name -}}
{{- end -}}
{{- end }}

{{/* A selector is immutable: these labels must stay the same in all versions of the chart. */}}
{{- define "terdut.selector" -}}
app.kubernetes.io/name: {{ include "terdut.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "terdut.labels" -}}
{{ include "terdut.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Marks an operator for other releases and for the plugin. The other labels follow the chart's name, which an alias changes. */}}
{{- define "terdut.moduleLabel" -}}
terdut.ryuvia.com/module: {{ default "terdut" .Values.module }}
{{- end }}

{{- define "terdut.image" -}}
{{- $image := .Values.image -}}
{{ $image.repository }}:{{ default .Chart.AppVersion $image.tag }}{{ with $image.digest }}@{{ . }}{{ end }}
{{- end }}
