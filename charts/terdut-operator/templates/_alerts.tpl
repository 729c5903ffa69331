{{/*
terdut.alerts renders the Prometheus alerting rules for one module. The tests in test/integration/chart cover every
alert, and check that its runbook exists.
*/}}
{{- define "terdut.alerts" }}
{{- $module := default "terdut" .Values.module }}
{{- $job := printf "job=%q" (printf "%s-metrics" (include "terdut.fullname" .)) }}
{{- $docs := "https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs" }}
{{- $reason := printf "%s/troubleshooting.md#{{ $labels.reason | toLower }}" $docs }}
- alert: TerdutOperatorDown
  expr: absent(leader_election_master_status{ {{- $job -}} } == 1)
  for: 10m
  labels:
    severity: {{ eq $module "terdut" | ternary "critical" "warning" }}
    module: {{ $module }}
  annotations:
    summary: the operator for the {{ $module }} module is down, so changes are not applied and statuses are out of date
    runbook_url: {{ $docs }}/troubleshooting.md#terdutoperatordown
- alert: TerdutReconcilesFail
  expr: >-
    sum by (controller) (rate(controller_runtime_reconcile_errors_total{ {{- $job -}} }[15m]))
    / sum by (controller) (rate(controller_runtime_reconcile_total{ {{- $job -}} }[15m])) > 0.5
  for: 15m
  labels:
    severity: warning
  annotations:
    summary: {{ "more than half of the reconciles in the {{ $labels.controller }} controller are failing" | quote }}
    runbook_url: {{ $docs }}/troubleshooting.md#terdutreconcilesfail
- alert: TerdutWatchFails
  expr: sum by (type) (rate(terdut_operator_watch_errors_total{ {{- $job -}} }[5m])) > 0
  for: 10m
  labels:
    severity: warning
    module: {{ $module }}
  annotations:
    summary: {{ "the operator cannot watch {{ $labels.type }} objects, so it misses changes to them" | quote }}
    runbook_url: {{ $docs }}/troubleshooting.md#terdutwatchfails
- alert: TerdutResourceNotReady
  # Excludes resources that were stopped on purpose, and sandboxes that have expired or exceeded their budget.
  expr: >-
    time() - max by (kind, namespace, name, reason) (terdut_operator_condition_timestamp_seconds{
    {{- $job }},condition="Ready",status!="True",reason!~"Paused|Suspended|Requested|Expired|BudgetExceeded"}) > 30 * 60
  labels:
    severity: warning
  annotations:
    summary: {{ "{{ $labels.kind }} {{ with $labels.namespace }}{{ . }}/{{ end }}{{ $labels.name }} has not been ready for {{ $value | humanizeDuration }}: {{ $labels.reason }}" | quote }}
    runbook_url: {{ $reason | quote }}
{{- if eq $module "terdut" }}
{{- /*
$servers contains a label selector for each TerdutServer in metrics.serviceMonitor.servers. If that list is empty, the
alerts use $available instead, which selects all TerdutServers.
*/}}
{{- $available := printf "%s,kind=\"TerdutServer\",condition=\"Available\"" $job }}
{{- $servers := list }}
{{- range .Values.metrics.serviceMonitor.servers }}
{{- $servers = append $servers (printf "%s,namespace=%q,name=%q" $available (dir .) (base .)) }}
{{- end }}
{{- $up := list }}
{{- $down := list }}
{{- $wasDown := list }}
{{- range $servers | default (list $available) }}
{{- $up = append $up (printf "count(terdut_operator_condition_timestamp_seconds{%s,status=\"True\"})" .) }}
{{- $down = append $down (printf "terdut_operator_condition_timestamp_seconds{%s,status!=\"True\"}" .) }}
{{- $wasDown = append $wasDown (printf "last_over_time(%s[5m])" (last $down)) }}
{{- end }}
{{- $cannotPage := printf "%s,kind=\"TerdutTeam\",condition=\"CannotPage\",status=\"True\"" $job }}
- alert: TerdutServerDown
  expr: >-
    time() - max by (namespace, name, reason) ({{ join " or " $down }}) > 5 * 60
  labels:
    severity: critical
  annotations:
    summary: {{ "on-call server {{ $labels.namespace }}/{{ $labels.name }} is down and cannot page anyone: {{ $labels.reason }}" | quote }}
    runbook_url: {{ $reason | quote }}
- alert: TerdutTeamCannotPage
  # Excludes teams whose server is down while TerdutServerDown reports an outage, and for 5 minutes afterwards.
  expr: >-
    time() - max by (namespace, name, reason) (
    terdut_operator_condition_timestamp_seconds{ {{- $cannotPage }},reason!="ServerDown"}
    or (terdut_operator_condition_timestamp_seconds{ {{- $cannotPage }},reason="ServerDown"}
    unless on () ({{ join " or " $wasDown }}))) > 15 * 60
  labels:
    severity: warning
  annotations:
    summary: {{ "TerdutTeam {{ $labels.namespace }}/{{ $labels.name }} has been unable to page anyone for {{ $value | humanizeDuration }}: {{ $labels.reason }}" | quote }}
    runbook_url: {{ $reason | quote }}
- alert: TerdutWatchdog
  expr: >-
    {{ join " and " $up }}
    unless count({{ join " or " $down }})
  keep_firing_for: 10m
  labels:
    severity: none
  annotations:
    summary: heartbeat that fires as long as Prometheus evaluates alerts and {{ if $servers }}the chosen{{ else }}all{{ end }} on-call servers are available
    runbook_url: {{ $docs }}/troubleshooting.md#terdutwatchdog
{{- end }}
{{- if eq $module "steward" }}
- alert: DatabaseUpdatesStopped
  expr: >-
    count by (state) (max by (namespace, name, state) (steward_database_image_state{
    {{- $job }},state=~"TestFailed|TestStuck|Failed|Overdue|Held|Halted|Blocked"}))
  for: 5m
  labels:
    severity: warning
  annotations:
    summary: {{ "the PostgreSQL update has stopped in the state {{ $labels.state }} for {{ $value }} of the databases" | quote }}
    runbook_url: {{ $docs }}/troubleshooting.md#databaseupdatesstopped
{{- end }}
{{- if eq $module "tend" }}
{{- range list (list 75 ">= 0.75 < 0.9") (list 90 ">= 0.9 < 1") (list 100 ">= 1") }}
- alert: AppBudget{{ first . }}
  expr: max by (name, owner) (tend_app_budget_ratio) {{ last . }}
  labels:
    severity: warning
  annotations:
    summary: {{ "App {{ $labels.name }}, owned by {{ $labels.owner }}, has spent {{ $value | humanizePercentage }} of its monthly budget" | quote }}
    runbook_url: {{ $docs }}/sandboxes/use.md#cost-suspension-and-end
{{- end }}
- alert: AppExpiresSoon
  expr: max by (name, owner) (tend_app_expiry_timestamp_seconds) - time() > 0 <= 14 * 24 * 3600
  labels:
    severity: warning
  annotations:
    summary: {{ "App {{ $labels.name }}, owned by {{ $labels.owner }}, expires in {{ $value | humanizeDuration }}. Its pods will then be stopped" | quote }}
    runbook_url: {{ $docs }}/sandboxes/use.md#cost-suspension-and-end
- alert: AppCostsUnknown
  expr: >-
    count by (class) (tend_app_info{cost="unknown"}) unless count by (class) (tend_app_info{cost=~"normal|warning-.+|exceeded"})
  for: 1h
  labels:
    severity: warning
  annotations:
    summary: {{ "budgets are not enforced for AppClass {{ $labels.class }}, because OpenCost has no data for its sandboxes" | quote }}
    runbook_url: {{ $docs }}/troubleshooting.md#telemetrymissing
{{- end }}
{{- end }}
