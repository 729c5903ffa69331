{{/*
terdut.defaults fills in the values that did not exist in chart version 0.1. They can be missing because helm upgrade
--reuse-values uses the defaults of the previously installed chart instead of the current values.yaml.
*/}}
{{- define "terdut.defaults" }}
{{- $modules := fromYaml "{terdut: {enabled: true}, steward: {enabled: false}, tend: {enabled: false, perimeter: {}}}" }}
{{- $_ := set .Values "modules" (mergeOverwrite $modules (default dict .Values.modules)) }}
{{- $_ := set .Values.metrics "dashboards" (default (fromYaml "labels: {grafana_dashboard: '1'}") .Values.metrics.dashboards) }}
{{- $_ := set .Values "overlapCheck" (default "auto" .Values.overlapCheck) }}
{{- end }}
