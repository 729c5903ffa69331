{{/* terdut.checks rejects invalid combinations of values, which values.schema.json cannot detect. */}}
{{- define "terdut.checks" -}}
{{- if not (or .Values.modules.terdut.enabled .Values.modules.steward.enabled .Values.modules.tend.enabled) -}}
{{- fail "modules enables no module: set modules.terdut.enabled to true" -}}
{{- end -}}
{{- $own := .Release.Namespace -}}
{{- $watched := .Values.watchNamespaces -}}
{{- if and $watched .Values.modules.tend.enabled -}}
{{- fail "modules.tend.enabled needs the whole cluster, because each App is a namespace: remove watchNamespaces, or set modules.tend.enabled to false" -}}
{{- end -}}
{{- if and (not .Values.allowOwnNamespace) (has $own $watched) -}}
{{- fail (printf "watchNamespaces names %q, the namespace of the release: deleting it would remove the operator before it has cleaned up. Install the operator in a namespace of its own, or set allowOwnNamespace: true" $own) -}}
{{- end -}}
{{- with .Values.server -}}
{{- if .enabled -}}
{{- if not $.Values.modules.terdut.enabled -}}
{{- fail "server.enabled needs the module terdut: set modules.terdut.enabled to true" -}}
{{- end -}}
{{- if not .namespace -}}
{{- fail "server.enabled needs server.namespace: name an existing namespace other than the release's" -}}
{{- end -}}
{{- if and .networking.listener (not (contains "/" .networking.listener)) (not $.Values.modules.terdut.defaultGateway) -}}
{{- fail "server.networking.listener names only a listener: set modules.terdut.defaultGateway, or write <namespace>/<gateway>/<listener>" -}}
{{- end -}}
{{- if and (eq .namespace $own) (not $.Values.allowOwnNamespace) -}}
{{- fail (printf "server.namespace is %q, the namespace of the release: deleting it would remove the operator before it has cleaned up. Name another one, or set allowOwnNamespace: true" $own) -}}
{{- end -}}
{{- if and $watched (not (has .namespace $watched)) -}}
{{- fail (printf "server.namespace is %q, which is not among watchNamespaces: the operator would not see the server. Add it there" .namespace) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $names := list -}}
{{- range .Values.extraEnv -}}
{{- if has .name $names -}}
{{- fail (printf "extraEnv names %q twice: remove one of them" .name) -}}
{{- end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- end }}
