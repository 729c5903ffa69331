{{/*
The templates in this file detect dropped values: values that were set before an upgrade and are no longer set after it.
They compare the existing Deployments of the Helm release with the new values, so they find nothing under helm template.
*/}}

{{/*
terdut.dropped prints a warning that lists the values dropped by this upgrade and explains how to restore them.
*/}}
{{- define "terdut.dropped" }}
{{- if and .Release.IsUpgrade (ne .Values.overlapCheck "none") }}
{{- $dropped := list }}
{{- $sameChart := true }}
{{- $isComplete := true }}
{{- $chart := get (include "terdut.labels" . | fromYaml) "helm.sh/chart" }}
{{- range (lookup "apps/v1" "Deployment" .Release.Namespace "").items }}
  {{- $labels := default dict .metadata.labels }}
  {{- $isOfChart := regexMatch (printf "^%s-[0-9]" $.Chart.Name) (get $labels "helm.sh/chart") }}
  {{- if and $isOfChart (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (include "terdut.isOperator" .) }}
    {{- $annotations := default dict .metadata.annotations }}
    {{- $hasPaths := hasKey $annotations "terdut.ryuvia.com/set-values" }}
    {{- $paths := get $annotations "terdut.ryuvia.com/set-values" }}
    {{- $dropped = concat $dropped (include "terdut.droppedPaths" (dict "root" $ "paths" $paths) | fromJsonArray) }}
    {{- range .spec.template.spec.containers }}
      {{- if has "--leader-elect" (default list .args) }}
        {{- $existing := dict "root" $ "container" . }}
        {{- $dropped = concat $dropped (include "terdut.droppedNamespaces" $existing | fromJsonArray) }}
        {{- if not $hasPaths }}
          {{- $dropped = concat $dropped (include "terdut.droppedFlags" $existing | fromJsonArray) }}
          {{- $isComplete = false }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- $sameChart = and $sameChart (eq (get $labels "helm.sh/chart") $chart) }}
  {{- end }}
{{- end }}
{{- with $dropped -}}
WARNING: this upgrade has dropped these values{{ ternary ", or set them to their defaults" ", and possibly others" $isComplete }}:
{{ range . | uniq | sortAlpha }}
  {{ . }}
{{- end }}

If you did not intend this, find the last Helm revision that had all your values. Skip failed revisions, because they
may also be missing values.

  helm history {{ $.Release.Name }} --namespace {{ $.Release.Namespace }}

{{ if $sameChart -}}
If that revision uses the same chart version as this upgrade, roll back to it. Then upgrade again with all your values.

  helm rollback {{ $.Release.Name }} REVISION --namespace {{ $.Release.Namespace }}

{{ end -}}
If that revision uses a different chart version, do not roll back, because downgrades are not supported. Instead, save
its values with the command below. If the saved file sets image.tag or image.digest, update them for the new version.
Then repeat the upgrade with --values earlier-values.yaml.

  helm get values {{ $.Release.Name }} --revision REVISION --namespace {{ $.Release.Namespace }} --output yaml > earlier-values.yaml

{{ end }}
{{- end }}
{{- end }}

{{/*
terdut.droppedPaths returns a JSON list of the values that an upgrade drops. The paths argument lists the values that
were set before the upgrade, as recorded in the Deployment's set-values annotation. A path is reported if neither it nor
anything below it is still set. A list that has become shorter is also reported, except for watchNamespaces, which
terdut.droppedNamespaces handles.
*/}}
{{- define "terdut.droppedPaths" }}
{{- $set := printf " %s " (include "terdut.setValues" .root) }}
{{- $dropped := list }}
{{- range splitList " " .paths | compact }}
  {{- if not (regexMatch (printf " %s[ .[]" (regexQuoteMeta .)) $set) }}
    {{- $value := regexReplaceAll "\\[[0-9]+]$" . "" }}
    {{- if not (contains (printf " %s " $value) $set) }}
      {{- $dropped = append $dropped $value }}
    {{- else if ne $value "watchNamespaces" }}
      {{- $dropped = append $dropped (print $value " (some entries)") }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $dropped }}
{{- end }}

{{/*
terdut.droppedNamespaces returns a JSON list of the namespaces that an existing operator container watches, but that are
no longer in watchNamespaces. The result is empty if the operator now watches the whole cluster.
*/}}
{{- define "terdut.droppedNamespaces" }}
{{- $watched := .root.Values.watchNamespaces }}
{{- $dropped := list }}
{{- range regexFind "--watch-namespaces=[^ ]*" (join " " .container.args) | trimPrefix "--watch-namespaces=" | splitList "," | compact }}
  {{- if and $watched (not (has . $watched)) }}
    {{- $dropped = append $dropped (printf "watchNamespaces[%s]" .) }}
  {{- end }}
{{- end }}
{{- toJson $dropped }}
{{- end }}

{{/*
terdut.droppedFlags infers from the flags of an existing operator container which values were set before an upgrade, and
returns a JSON list of those that are no longer set. It is the fallback for Deployments from chart versions before 0.8,
which do not have the set-values annotation.
*/}}
{{- define "terdut.droppedFlags" }}
{{- $values := .root.Values }}
{{- $dropped := list }}
{{- $modules := regexFind "--modules=[^ ]*" (join " " .container.args) | trimPrefix "--modules=" | default "terdut" }}
{{- range splitList "," $modules }}
  {{- if not (dig . "enabled" false $values.modules) }}
    {{- $dropped = append $dropped (printf "modules.%s.enabled" .) }}
  {{- end }}
{{- end }}
{{- $flags := concat (include "terdut.site" .root | fromYamlArray) (default list $values.extraArgs) }}
{{- with $values.modules.terdut.defaultGateway }}
  {{- $flags = append $flags (print "--default-gateway=" .) }}
{{- end }}
{{- $kept := list }}
{{- range $flags }}
  {{- /* The wait image defaults to the operator's image, so that flag counts only if waitImage is set. */}}
  {{- if or (ne . (print "--steward-wait-image=" (include "terdut.image" $.root))) (default dict $values.modules.steward.site).waitImage }}
    {{- $kept = append $kept (include "terdut.valueOfFlag" .) }}
  {{- end }}
{{- end }}
{{- range .container.args }}
  {{- $value := include "terdut.valueOfFlag" . }}
  {{- if and $value (not (has $value $kept)) (ne . (print "--steward-wait-image=" $.container.image)) }}
    {{- $dropped = append $dropped $value }}
  {{- end }}
{{- end }}
{{- toJson $dropped }}
{{- end }}

{{/*
terdut.valueOfFlag returns the path of the chart value that produces an operator argument. For example, it returns
modules.steward.site.backupStore for --steward-backup-store=backups. It returns nothing for arguments other than
--default-gateway and the --steward-* flags.
*/}}
{{- define "terdut.valueOfFlag" }}
{{- $flag := regexFind "^[^=]*" . }}
{{- $setting := trimPrefix (print $flag "=") . }}
{{- if eq $flag "--default-gateway" }}modules.terdut.defaultGateway
{{- else if eq $flag "--steward-peer" }}modules.steward.site.peers.{{ regexFind "^[^:]*" $setting }}
{{- else if eq $flag "--steward-ingress-annotation" }}modules.steward.site.ingressAnnotations[{{ regexFind "^[^=]*" $setting }}]
{{- else if hasPrefix "--steward-prober-" $flag }}modules.steward.site.prober
{{- else if hasPrefix "--steward-" $flag }}modules.steward.site.{{ trimPrefix "--steward-" $flag | replace "-" "_" | camelcase | untitle }}
{{- end }}
{{- end }}
