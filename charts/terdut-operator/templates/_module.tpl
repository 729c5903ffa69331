{{/*
terdut.module renders the steward or tend module, if it is enabled. It reuses the templates of the terdut module, and
adds the module's name as a suffix to the object names. Unless watchNamespaces is set, it also renders the module's
ClusterRoles and the objects in the template terdut.<module>.
*/}}
{{- define "terdut.module" }}
{{- if (index .Values.modules .module).enabled }}
{{- $values := mergeOverwrite (deepCopy .Values) (dict
      "module" .module
      "nameOverride" (printf "%s-%s" (include "terdut.name" . | trunc 55 | trimSuffix "-") .module)
      "fullnameOverride" (printf "%s-%s" (include "terdut.fullname" . | trunc 39 | trimSuffix "-") .module)
      "serviceAccount" (dict "name" (printf "%s%s" (include "terdut.serviceAccount" .) (.Values.serviceAccount.create | ternary (print "-" .module) "")))) }}
{{- $root := merge (dict "Values" $values "setValues" (include "terdut.setValues" .)) . }}
{{- range list "account" "leaderElection" "deployment" "metrics" "networkPolicy" "disruptionBudget" "namespacedRoles" }}
---
{{- include (printf "terdut.%s" .) $root }}
{{- end }}
{{- if not .Values.watchNamespaces }}
{{- include "terdut.clusterRole" (dict "root" $root "name" .kinds "role" (printf "%s_role" .module)) }}
{{- if .Values.crds.upgrade }}
{{- include "terdut.clusterRole" (dict "root" $root "name" "crds" "role" "crds_role") }}
{{- end }}
{{- include (printf "terdut.%s" .module) $root }}
{{- end }}
{{- end }}
{{- end }}
