{{/* terdut.checks rejects invalid combinations of values, which values.schema.json cannot detect. */}}
{{- define "terdut.checks" -}}
{{- if not (or .Values.modules.terdut.enabled .Values.modules.steward.enabled .Values.modules.tend.enabled) -}}
{{- fail "no module is enabled. Set modules.terdut.enabled, modules.steward.enabled or modules.tend.enabled to true" -}}
{{- end -}}
{{- with .Values.modules.steward.site -}}
{{- if and $.Values.modules.steward.enabled .backupStore (not .volumeBackupSecret) -}}
{{- fail "modules.steward.site.backupStore is set, but volumes would not be backed up. Set modules.steward.site.volumeBackupSecret to the Secret with their password, or to none. See docs/operate/site-settings.md#backups" -}}
{{- end -}}
{{- end -}}
{{- $own := .Release.Namespace -}}
{{- $watched := .Values.watchNamespaces -}}
{{- if and $watched .Values.modules.tend.enabled -}}
{{- fail "the tend module must watch the whole cluster, because it creates a namespace for each App. Either remove watchNamespaces, or set modules.tend.enabled to false" -}}
{{- end -}}
{{- if and (not .Values.allowOwnNamespace) (has $own $watched) -}}
{{- fail (printf "watchNamespaces contains %q, which is the namespace of the Helm release. Deleting that namespace would hang, because the operator would be removed before it could remove its finalizers. Install the operator in a separate namespace, or set allowOwnNamespace: true" $own) -}}
{{- end -}}
{{- with .Values.server -}}
{{- if .enabled -}}
{{- if not $.Values.modules.terdut.enabled -}}
{{- fail "server.enabled requires the terdut module. Set modules.terdut.enabled to true" -}}
{{- end -}}
{{- if not .namespace -}}
{{- fail "server.enabled requires server.namespace. Set it to an existing namespace other than the namespace of the Helm release" -}}
{{- end -}}
{{- if and .networking.listener (not (contains "/" .networking.listener)) (not $.Values.modules.terdut.defaultGateway) -}}
{{- fail "server.networking.listener specifies a listener but no Gateway. Either set modules.terdut.defaultGateway, or write the listener as <namespace>/<gateway>/<listener>" -}}
{{- end -}}
{{- if and (eq .namespace $own) (not $.Values.allowOwnNamespace) -}}
{{- fail (printf "server.namespace is %q, which is the namespace of the Helm release. Deleting that namespace would hang, because the operator would be removed before it could remove its finalizers. Choose another namespace for the server, or set allowOwnNamespace: true" $own) -}}
{{- end -}}
{{- if and $watched (not (has .namespace $watched)) -}}
{{- fail (printf "server.namespace is %q, which is not in watchNamespaces, so the operator would ignore the TerdutServer. Add the namespace to watchNamespaces" .namespace) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $names := list -}}
{{- range .Values.extraEnv -}}
{{- if has .name $names -}}
{{- fail (printf "extraEnv defines the variable %q twice. Remove one of the entries" .name) -}}
{{- end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- end }}
