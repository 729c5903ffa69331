# The time begins at 0: what has a timestamp of 0 has been so since then.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: everything works; what is stopped or new is no problem
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{job="terdut-operator-metrics",instance="a"}', values: 1x120}
      - {series: 'leader_election_master_status{job="terdut-operator-metrics",instance="b"}', values: 0x120}
      - {series: 'leader_election_master_status{job="terdut-operator-steward-metrics"}', values: 1x120}
      - {series: 'leader_election_master_status{job="terdut-operator-tend-metrics"}', values: 1x120}
      - {series: 'controller_runtime_reconcile_total{job="terdut-operator-metrics",controller="terdutteam",result="success"}', values: 0+10x120}
      - {series: 'controller_runtime_reconcile_errors_total{job="terdut-operator-metrics",controller="terdutteam"}', values: 0+2x120}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="True"}', values: 0x120}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutTeam",namespace="shop",name="new",condition="Ready",status="False",reason="NameConflict"}', values: 6000x120}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-steward-metrics",kind="Application",namespace="shop",name="web",condition="Ready",status="False",reason="Suspended"}', values: 0x120}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-tend-metrics",kind="App",name="bot",condition="Ready",status="False",reason="Expired"}', values: 0x120}
      - {series: 'tend_app_budget_ratio{name="bot",owner="alice"}', values: 0.7x120}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS)
        eval_time: 2h
        exp_samples: [{labels: '{alertname="TerdutWatchdog"}', value: 1}]

  - name: one of two on-call servers has been down since the fourth minute
    interval: 1m
    input_series:
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="True"}', values: 0x3 stale}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="Unknown",reason="ServerUnreachable"}', values: _x4 240x30}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="other",condition="Available",status="True"}', values: 0x35}
    alert_rule_test:
      - {alertname: TerdutServerDown, eval_time: 9m}
      - alertname: TerdutServerDown
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, namespace: oncall, name: terdut, reason: ServerUnreachable}
            exp_annotations:
              summary: "on-call server oncall/terdut is down and cannot page anyone: ServerUnreachable"
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#serverunreachable
      - alertname: TerdutWatchdog
        eval_time: 13m # a short restart does not end it
        exp_alerts:
          - exp_labels: {severity: none}
            exp_annotations:
              summary: heartbeat that fires as long as Prometheus evaluates alerts and all on-call servers are available
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#terdutwatchdog
      - {alertname: TerdutWatchdog, eval_time: 14m}

  - name: teams cannot page, and TerdutServerDown covers one of them until shortly after the server is back
    interval: 1m
    input_series:
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutTeam",namespace="shop",name="payments",condition="CannotPage",status="True",reason="NobodyToPage"}', values: 0x30}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutTeam",namespace="shop",name="orders",condition="CannotPage",status="True",reason="ServerDown"}', values: 0x22 stale}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutTeam",namespace="shop",name="search",condition="CannotPage",status="False",reason="UnmanagedPolicy"}', values: 0x30}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="Unknown",reason="ServerUnreachable"}', values: 0x20 stale}
    alert_rule_test:
      - {alertname: TerdutTeamCannotPage, eval_time: 15m}
      - alertname: TerdutTeamCannotPage
        eval_time: 16m
        exp_alerts:
          - exp_labels: {severity: warning, namespace: shop, name: payments, reason: NobodyToPage}
            exp_annotations:
              summary: "TerdutTeam shop/payments has been unable to page anyone for 16m 0s: NobodyToPage"
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#nobodytopage
    promql_expr_test:
      - expr: count by (name) (ALERTS{alertname="TerdutTeamCannotPage"})
        eval_time: 22m
        exp_samples: [{labels: '{name="payments"}', value: 1}]

  - name: resources are not ready, seen by two replicas
    interval: 1m
    input_series:
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",pod="a",kind="TerdutTeam",namespace="shop",name="payments",condition="Ready",status="False",reason="NameConflict"}', values: 0x40}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",pod="b",kind="TerdutTeam",namespace="shop",name="payments",condition="Ready",status="False",reason="NameConflict"}', values: 0x40}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-tend-metrics",kind="App",name="bot",condition="Ready",status="False",reason="ClassNotFound"}', values: 0x40}
    alert_rule_test:
      - {alertname: TerdutResourceNotReady, eval_time: 30m}
      - alertname: TerdutResourceNotReady
        eval_time: 31m
        exp_alerts:
          - exp_labels: {severity: warning, kind: TerdutTeam, namespace: shop, name: payments, reason: NameConflict}
            exp_annotations:
              summary: "TerdutTeam shop/payments has not been ready for 31m 0s: NameConflict"
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#nameconflict
          - exp_labels: {severity: warning, kind: App, name: bot, reason: ClassNotFound}
            exp_annotations:
              summary: "App bot has not been ready for 31m 0s: ClassNotFound"
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#classnotfound

  - name: one operator is gone, one has no leader, and one cannot do anything
    interval: 1m
    input_series:
      - {series: 'leader_election_master_status{job="terdut-operator-metrics",instance="a"}', values: 0x60}
      - {series: 'leader_election_master_status{job="terdut-operator-tend-metrics"}', values: 1x60}
      - {series: 'controller_runtime_reconcile_total{job="terdut-operator-tend-metrics",controller="app",result="error"}', values: 0+3x60}
      - {series: 'controller_runtime_reconcile_total{job="terdut-operator-tend-metrics",controller="app",result="success"}', values: 0+1x60}
      - {series: 'controller_runtime_reconcile_errors_total{job="terdut-operator-tend-metrics",controller="app"}', values: 0+3x60}
    promql_expr_test:
      - expr: count by (alertname, module, controller, severity) (ALERTS{alertstate="firing"})
        eval_time: 9m
      - expr: count by (alertname, module, controller, severity) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="TerdutOperatorDown",module="terdut",severity="critical"}', value: 1}
          - {labels: '{alertname="TerdutOperatorDown",module="steward",severity="warning"}', value: 1}
          - {labels: '{alertname="TerdutReconcilesFail",controller="app",severity="warning"}', value: 1}

  - name: one watch fails for 20 minutes, and another for two
    interval: 1m
    input_series:
      - {series: 'terdut_operator_watch_errors_total{job="terdut-operator-tend-metrics",type="v1alpha1.App"}', values: 1+1x20 21x20}
      - {series: 'terdut_operator_watch_errors_total{job="terdut-operator-metrics",type="v1.Secret"}', values: 1 5 7x38}
    promql_expr_test:
      - expr: count by (alertname, module, type) (ALERTS{alertname="TerdutWatchFails",alertstate="firing"})
        eval_time: 5m
      - expr: count by (alertname, module, type) (ALERTS{alertname="TerdutWatchFails",alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="TerdutWatchFails",module="tend",type="v1alpha1.App"}', value: 1}
      - expr: count by (alertname, module, type) (ALERTS{alertname="TerdutWatchFails",alertstate="firing"})
        eval_time: 27m

  - name: budgets of sandboxes
    interval: 1m
    input_series:
      - {series: 'tend_app_budget_ratio{name="a",owner="alice"}', values: 0.8x10}
      - {series: 'tend_app_budget_ratio{name="b",owner="alice"}', values: 0.95x10}
      - {series: 'tend_app_budget_ratio{name="c",owner="alice"}', values: 1.2x10}
    promql_expr_test:
      - expr: count by (alertname, name) (ALERTS{alertname=~"App.+"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="AppBudget75",name="a"}', value: 1}
          - {labels: '{alertname="AppBudget90",name="b"}', value: 1}
          - {labels: '{alertname="AppBudget100",name="c"}', value: 1}

  - name: one sandbox expires in two days, one in 15, and one has expired
    interval: 1m
    input_series:
      - {series: 'tend_app_expiry_timestamp_seconds{name="near",owner="alice"}', values: 173100x10}
      - {series: 'tend_app_expiry_timestamp_seconds{name="far",owner="alice"}', values: 1296000x10}
      - {series: 'tend_app_expiry_timestamp_seconds{name="past",owner="alice"}', values: 60x10}
    alert_rule_test:
      - alertname: AppExpiresSoon
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: warning, name: near, owner: alice}
            exp_annotations:
              summary: App near, owned by alice, expires in 2d 0h 0m 0s. Its pods will then be stopped
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/sandboxes/use.md#cost-suspension-and-end

  - name: one class without any costs, and one with an idle sandbox
    interval: 1m
    input_series:
      - {series: 'tend_app_info{name="a",class="blind",cost="unknown"}', values: 1x70}
      - {series: 'tend_app_info{name="b",class="fine",cost="unknown"}', values: 1x70}
      - {series: 'tend_app_info{name="c",class="fine",cost="normal"}', values: 1x70}
    promql_expr_test:
      - expr: count by (alertname, class) (ALERTS{alertname=~"App.+",alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - {labels: '{alertname="AppCostsUnknown",class="blind"}', value: 1}

  - name: a PostgreSQL update is halted, and both operator pods report it
    interval: 1m
    input_series:
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="a",namespace="one",name="shop-db",state="Failed"}', values: 1x10}
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="b",namespace="one",name="shop-db",state="Failed"}', values: 1x10}
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="a",namespace="two",name="shop-db",state="Failed"}', values: 1x10}
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="a",namespace="three",name="shop-db",state="Halted"}', values: 1x10}
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="a",namespace="four",name="shop-db",state="Paused"}', values: 1x10}
      - {series: 'steward_database_image_state{job="terdut-operator-steward-metrics",instance="a",namespace="five",name="shop-db",state="Queued"}', values: 1x10}
    promql_expr_test:
      - expr: count by (alertname, state) (ALERTS{alertname="DatabaseUpdatesStopped",alertstate="firing"})
        eval_time: 4m
    alert_rule_test:
      - alertname: DatabaseUpdatesStopped
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: warning, state: Failed}
            exp_annotations:
              summary: the PostgreSQL update has stopped in the state Failed for 2 of the databases
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#databaseupdatesstopped
          - exp_labels: {severity: warning, state: Halted}
            exp_annotations:
              summary: the PostgreSQL update has stopped in the state Halted for 1 of the databases
              runbook_url: https://git.ryuvia.com/niklas/terdut-operator/src/branch/main/docs/troubleshooting.md#databaseupdatesstopped
