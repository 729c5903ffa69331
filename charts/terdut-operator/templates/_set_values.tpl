{{/*
terdut.setValues returns the space-separated paths of all values that differ from their defaults. It never includes the
values themselves. The result is stored in an annotation on the Deployment, so that the next upgrade can detect
values that are no longer set.

Templates cannot read values.yaml, so the defaults come from its copy, defaults.yaml. The top-level keys that Helm or a
parent chart adds are ignored.
*/}}
{{- define "terdut.setValues" }}
{{- $values := omit .Values "global" "enabled" "terdut" "steward" "tend" "allowDropped" }}
{{- include "terdut.setPaths" (dict "path" "" "values" $values "defaults" (.Files.Get "defaults.yaml" | fromYaml)) | trim }}
{{- end }}

{{/*
terdut.setPaths returns the paths of the values in one map that differ from their defaults, each preceded by a space. A
default that the user removed by setting it to null counts as a difference, but turning off a feature that is off by
default does not. For a list, every entry after the first also
has its own path, such as extraArgs[1], so that an upgrade can detect that the list has become shorter.
*/}}
{{- define "terdut.setPaths" }}
{{- range $key := keys .values .defaults | uniq | sortAlpha }}
  {{- $format := regexMatch "^[\\w-]+$" $key | ternary "%s.%s" "%s[%s]" }}
  {{- $path := printf $format $.path (nospace $key) | trimPrefix "." }}
  {{- $value := index $.values $key }}
  {{- $default := index $.defaults $key }}
  {{- if and (or $value $default) (kindIs "map" (or $value $default)) }}
    {{- include "terdut.setPaths" (dict "path" $path "values" (default dict $value) "defaults" (default dict $default)) }}
  {{- else if or (kindIs "invalid" $value) (and (eq $key "enabled") (not $value) (not $default)) }}
    {{- if $default }} {{ $path }}{{ end }}
  {{- else if ne (toJson $value) (toJson $default) }} {{ $path }}
    {{- if kindIs "slice" $value }}
      {{- range untilStep 1 (len $value) 1 }} {{ $path }}[{{ . }}]{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
