{{/* Checks that read the cluster. They find nothing under helm template, and so under Argo CD. */}}

{{/* Lists the Deployments of this operator in a namespace, or in all, with their flags. Skips those that are scaled to zero. */}}
{{- define "terdut.operators" }}
{{- $found := list }}
{{- range (lookup "apps/v1" "Deployment" . "").items }}
  {{- if and (include "terdut.isOperator" .) .spec.replicas (not .metadata.deletionTimestamp) }}
    {{- $operator := dict "namespace" .metadata.namespace "name" .metadata.name "release" (get .metadata.labels "app.kubernetes.io/instance") }}
    {{- $args := join " " (first .spec.template.spec.containers).args }}
    {{- range $key, $flag := dict "modules" "--modules" "watched" "--watch-namespaces" "suffix" "--lease-suffix" }}
      {{- $value := regexFind (print $flag "[= ][^ ]*") $args | trimPrefix $flag | trimAll "= " }}
      {{- $_ := set $operator $key (splitList "," $value | compact) }}
    {{- end }}
    {{- $found = append $found (set $operator "modules" (default (list "terdut") $operator.modules)) }}
  {{- end }}
{{- end }}
{{- toJson $found }}
{{- end }}

{{/* Prints "true" for an object of this chart or of the manifests in config/. Releases up to 0.3 are known by their names. */}}
{{- define "terdut.isOperator" }}
{{- $labels := default dict .metadata.labels }}
{{- if or (hasKey $labels "terdut.ryuvia.com/module")
      (regexMatch "^terdut-operator-[0-9]" (get $labels "helm.sh/chart"))
      (regexMatch "^terdut-operator(-steward|-tend)?$" (get $labels "app.kubernetes.io/name")) }}true{{ end }}
{{- end }}

{{/*
Refuses to install a module that already runs for one of the same namespaces. A forbidden lookup fails the installation, so a
release with watchNamespaces reads only the namespaces that it writes to. Objects with this release's names are left to Helm.
*/}}
{{- define "terdut.checkOverlap" }}
{{- if and .Release.IsInstall (ne .Values.overlapCheck "none") }}
  {{- $module := default "terdut" .Values.module }}
  {{- $name := include "terdut.fullname" . }}
  {{- $watched := .Values.watchNamespaces }}
  {{- $everywhere := or (not $watched) (eq .Values.overlapCheck "cluster") }}
  {{- $message := "module %s already runs for %s (%s %s/%s), and two operators would undo each other's changes. Upgrade that installation instead, set modules.%[1]s.enabled=false, or give both separate watchNamespaces. overlapCheck=none skips this check" }}
  {{- range $other := include "terdut.operators" (ternary "" .Release.Namespace $everywhere) | fromJsonArray }}
    {{- if and (has $module .modules) (not (and (eq .namespace $.Release.Namespace) (eq .name $name))) }}
      {{- range default (list "the whole cluster") .watched }}
        {{- if or (not $watched) (not $other.watched) (has . $watched) }}
          {{- fail (printf $message $module . "Deployment" $other.namespace $other.name) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if not $everywhere }}
    {{- $status := get (dict "terdut" "terdutservers/status" "steward" "applications/status") $module }}
    {{- range $namespace := $watched }}
      {{- range (lookup "rbac.authorization.k8s.io/v1" "Role" $namespace "").items }}
        {{- if and (include "terdut.isOperator" .) (ne .metadata.name $name) (contains (quote $status) (toJson .rules)) }}
          {{- fail (printf $message $module $namespace "Role" $namespace .metadata.name) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Prints a warning for each module whose lease another release uses. */}}
{{- define "terdut.sharedLeases" }}
{{- if and .Release.IsInstall (ne .Values.overlapCheck "none") }}
{{- range include "terdut.operators" .Release.Namespace | fromJsonArray }}
{{- if and (ne .release $.Release.Name) (dig (first .modules) "enabled" false $.Values.modules) (eq (join "" .suffix) $.Values.leaseSuffix) }}

WARNING: Deployment {{ .name }} uses the same leader election lease, so only one of the two operators will work.
Upgrade this release with --reset-then-reuse-values --set leaseSuffix={{ $.Release.Name | replace "." "-" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Refuses an upgrade that enables a module without its definitions, unless the operator can create them in time. */}}
{{- define "terdut.checkDefinitions" }}
{{- $module := default "terdut" .Values.module }}
{{- $group := get (dict "terdut" "terdut.ryuvia.com" "steward" "platform.steward.sh" "tend" "tendtech.io") $module }}
{{- $hasResource := get (dict "terdut" .Values.server.enabled "tend" .Values.modules.tend.class) $module }}
{{- /* Without a cluster, Helm lists API groups but no kinds. */}}
{{- $connected := .Capabilities.APIVersions.Has "apps/v1/Deployment" }}
{{- if and .Release.IsUpgrade $connected (not (.Capabilities.APIVersions.Has (print $group "/v1alpha1")))
      (or $hasResource .Values.watchNamespaces (not .Values.crds.upgrade)) }}
{{- fail (printf "module %s needs its custom resource definitions, which helm upgrade does not install. In the directory of the chart, run: kubectl apply --server-side -f charts/%[1]s/crds" $module) }}
{{- end }}
{{- end }}
