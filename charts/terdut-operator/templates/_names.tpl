{{- define "terdut.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" -}}
{{- end }}

{{/*
terdut.fullname returns the base name of the chart's objects. It is limited to 47 characters so that a name with the
-leader-election suffix does not exceed 63.
*/}}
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

{{/*
terdut.selector returns the labels that select the operator's pods. A Deployment's selector is immutable, so these
labels must stay the same in all versions of the chart.
*/}}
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

{{/*
terdut.moduleLabel returns the label by which other Helm releases and the kubectl plugin recognize an installed
operator. They cannot rely on the standard labels, because those contain the chart's name, which changes if a parent
chart includes this chart under an alias.
*/}}
{{- define "terdut.moduleLabel" -}}
terdut.ryuvia.com/module: {{ default "terdut" .Values.module }}
{{- end }}

{{- define "terdut.image" -}}
{{- $image := .Values.image -}}
{{ $image.repository }}:{{ default .Chart.AppVersion $image.tag }}{{ with $image.digest }}@{{ . }}{{ end }}
{{- end }}
