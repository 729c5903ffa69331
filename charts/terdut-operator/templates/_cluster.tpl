{{/*
The checks in this file read the live cluster. They find nothing under helm template, which does not connect to a
cluster. The same is true under Argo CD, because it renders charts with helm template.
*/}}

{{/*
terdut.operators returns a JSON list of the operator's Deployments in the given namespace, or in all namespaces if the
argument is empty. Each entry includes the modules, watched namespaces and lease suffix from the Deployment's flags.
Deployments that are scaled to zero or being deleted are skipped.
*/}}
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

{{/*
terdut.isOperator returns "true" if an object was installed by this chart or by the manifests in config/. Objects from
operator version 0.3 and earlier do not have the module label, so they are recognized by the name in their helm.sh/chart
or app.kubernetes.io/name label.
*/}}
{{- define "terdut.isOperator" }}
{{- $labels := default dict .metadata.labels }}
{{- if or (hasKey $labels "terdut.ryuvia.com/module")
      (regexMatch "^terdut-operator-[0-9]" (get $labels "helm.sh/chart"))
      (regexMatch "^terdut-operator(-steward|-tend)?$" (get $labels "app.kubernetes.io/name")) }}true{{ end }}
{{- end }}

{{/*
terdut.checkOverlap fails the installation if another operator already runs the same module for one of the same
namespaces.

Helm aborts the installation if a lookup is forbidden. So with watchNamespaces, the check reads only the namespaces that
the chart writes to, unless overlapCheck is "cluster". This restricted check cannot see the Deployment of an operator in
another namespace, so it looks for that operator's Role in the watched namespaces instead.

The check ignores objects that have the same name as an object of this Helm release, and leaves that conflict to Helm.
*/}}
{{- define "terdut.checkOverlap" }}
{{- if and .Release.IsInstall (ne .Values.overlapCheck "none") }}
  {{- $module := default "terdut" .Values.module }}
  {{- $name := include "terdut.fullname" . }}
  {{- $watched := .Values.watchNamespaces }}
  {{- $everywhere := or (not $watched) (eq .Values.overlapCheck "cluster") }}
  {{- $message := "another installation already runs the %s module for %s (found %s %s/%s), and two operators would undo each other's changes. Upgrade the existing installation instead, set modules.%[1]s.enabled=false, or give the two installations watchNamespaces that do not overlap. To skip this check, set overlapCheck=none" }}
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

{{/*
terdut.sharedLeases prints a warning during installation for each enabled module whose leader election lease is already
used by another Helm release in the same namespace.
*/}}
{{- define "terdut.sharedLeases" }}
{{- if and .Release.IsInstall (ne .Values.overlapCheck "none") }}
{{- range include "terdut.operators" .Release.Namespace | fromJsonArray }}
{{- if and (ne .release $.Release.Name) (dig (first .modules) "enabled" false $.Values.modules) (eq (join "" .suffix) $.Values.leaseSuffix) }}

WARNING: Deployment {{ .name }} uses the same leader election lease as this Helm release, so only one of the two
operators will be active. To give this release its own lease, upgrade it with
--reset-then-reuse-values --set leaseSuffix={{ $.Release.Name | replace "." "-" }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/*
terdut.checkDefinitions fails an upgrade if an enabled module's CRDs are missing, because helm upgrade does not install
CRDs. The upgrade may continue if the operator can create the CRDs at startup, which requires crds.upgrade and no
watchNamespaces. The upgrade still fails if the Helm release contains a TerdutServer or an AppClass of the module,
because Helm needs the CRD for that object before the operator starts.
*/}}
{{- define "terdut.checkDefinitions" }}
{{- $module := default "terdut" .Values.module }}
{{- $group := get (dict "terdut" "terdut.ryuvia.com" "steward" "platform.steward.sh" "tend" "tendtech.io") $module }}
{{- $hasResource := get (dict "terdut" .Values.server.enabled "tend" .Values.modules.tend.class) $module }}
{{- /* Without a cluster connection, Capabilities lists API versions but not their kinds. */}}
{{- $connected := .Capabilities.APIVersions.Has "apps/v1/Deployment" }}
{{- if and .Release.IsUpgrade $connected (not (.Capabilities.APIVersions.Has (print $group "/v1alpha1")))
      (or $hasResource .Values.watchNamespaces (not .Values.crds.upgrade)) }}
{{- fail (printf "the CRDs of the %s module are missing, and helm upgrade does not install CRDs. Install them first. In the directory of the chart, run: kubectl apply --server-side -f charts/%[1]s/crds" $module) }}
{{- end }}
{{- end }}
