{{/* What an upgrade drops, found by comparing the release's Deployments with the new values. It finds nothing under helm template. */}}

{{/* Prints a warning with the modules and site settings that this upgrade drops, and the way back. */}}
{{- define "terdut.dropped" }}
{{- if and .Release.IsUpgrade (ne .Values.overlapCheck "none") }}
{{- $dropped := list }}
{{- $sameChart := true }}
{{- $chart := get (include "terdut.labels" . | fromYaml) "helm.sh/chart" }}
{{- range (lookup "apps/v1" "Deployment" .Release.Namespace "").items }}
  {{- $labels := default dict .metadata.labels }}
  {{- $isOfChart := regexMatch (printf "^%s-[0-9]" $.Chart.Name) (get $labels "helm.sh/chart") }}
  {{- if and $isOfChart (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (include "terdut.isOperator" .) }}
    {{- range .spec.template.spec.containers }}
      {{- if has "--leader-elect" (default list .args) }}
        {{- $dropped = concat $dropped (include "terdut.droppedValues" (dict "root" $ "container" .) | fromJsonArray) }}
      {{- end }}
    {{- end }}
    {{- $sameChart = and $sameChart (eq (get $labels "helm.sh/chart") $chart) }}
  {{- end }}
{{- end }}
{{- with $dropped }}
{{- $previous := sub $.Release.Revision 1 -}}
WARNING: this upgrade has dropped these values, and possibly others:
{{ range . | uniq | sortAlpha }}
  {{ . }}
{{- end }}

{{ if $sameChart -}}
Unless you meant that, undo it, and then upgrade with all your values:

  helm rollback {{ $.Release.Name }} {{ $previous }} --namespace {{ $.Release.Namespace }}
{{- else -}}
Unless you meant that, save the earlier values. Correct image.tag and image.digest if the file has them, and repeat the upgrade
with --values earlier-values.yaml. Do not roll back, because downgrades are not supported.

  helm get values {{ $.Release.Name }} --revision {{ $previous }} --namespace {{ $.Release.Namespace }} --output yaml > earlier-values.yaml
{{- end }}

{{ end }}
{{- end }}
{{- end }}

{{/* Lists the values that the flags of an existing container stand for, and that are no longer set. */}}
{{- define "terdut.droppedValues" }}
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
  {{- /* The operator's own image is the default, and no setting. */}}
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

{{/* Prints the value that an argument such as --steward-backup-store=backups comes from, or nothing if it is no site setting. */}}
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
