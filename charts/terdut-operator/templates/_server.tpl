{{/*
terdut.compact returns a map as YAML, with empty values (null, "", [] and {}) removed from it and from its nested maps.
The values false and 0 are kept.
*/}}
{{- define "terdut.compact" -}}
{{- $out := dict -}}
{{- range $key, $value := . -}}
{{- if kindIs "map" $value -}}
{{- $value = include "terdut.compact" $value | fromYaml -}}
{{- end -}}
{{- if not (or (kindIs "invalid" $value) (and (or (kindIs "map" $value) (kindIs "slice" $value) (kindIs "string" $value)) (empty $value))) -}}
{{- $_ := set $out $key $value -}}
{{- end -}}
{{- end -}}
{{- toYaml $out -}}
{{- end }}

{{/* terdut.secret returns a Secret reference as YAML. It returns nothing if the reference has no name. */}}
{{- define "terdut.secret" -}}
{{- if and . .name -}}
{{- include "terdut.compact" . -}}
{{- end -}}
{{- end }}

{{/*
terdut.server.spec converts the server values, which use the keys of the terdut-server chart, into the spec of a
TerdutServer.
*/}}
{{- define "terdut.server.spec" -}}
{{- $values := . -}}
{{- $networking := merge (dict "gatewayListener" .networking.listener) (omit .networking "listener") -}}
{{- $database := merge (dict "passwordSecretRef" (include "terdut.secret" .database.passwordSecret | fromYaml)) (omit .database "passwordSecret") -}}
{{- $notify := merge (dict "tokenSecretRef" (include "terdut.secret" .notify.tokenSecret | fromYaml)) (omit .notify "tokenSecret") -}}
{{- $oidc := dict -}}
{{- if .oidc.enabled -}}
{{- $oidc = merge (dict "clientSecretRef" (include "terdut.secret" .oidc.clientSecret | fromYaml)) (omit .oidc "clientSecret") -}}
{{- end -}}
{{- $spec := dict
      "image" .image
      "replicas" .replicas
      "networking" $networking
      "database" $database
      "sweeper" .sweeper
      "deadman" .deadman
      "notify" $notify
      "oidc" $oidc
      "passwordLogin" .passwordLogin -}}
{{- mergeOverwrite (include "terdut.compact" $spec | fromYaml) (deepCopy .spec) | toYaml -}}
{{- end }}
