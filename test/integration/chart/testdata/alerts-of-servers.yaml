# The platform has chosen the servers oncall/terdut and oncall/second.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: a team's own server is stopped, and later a chosen one fails
    interval: 1m
    input_series:
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="shop",name="terdut",condition="Available",status="False",reason="ScaledToZero"}'
        values: 0x60
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="True"}'
        values: 0x60
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="second",condition="Available",status="True"}'
        values: 0x29 stale
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="second",condition="Available",status="Unknown",reason="ServerUnreachable"}'
        values: _x30 1800x30
    promql_expr_test:
      - expr: count by (alertname, namespace, name) (ALERTS{alertname=~"TerdutServerDown|TerdutWatchdog"})
        eval_time: 29m
        exp_samples:
          - {labels: '{alertname="TerdutWatchdog"}', value: 1}
      - expr: count by (alertname, namespace, name) (ALERTS{alertname=~"TerdutServerDown|TerdutWatchdog"})
        eval_time: 45m
        exp_samples:
          - {labels: '{alertname="TerdutServerDown",namespace="oncall",name="second"}', value: 1}

  - name: a chosen server is deleted, and a team's own server is well
    interval: 1m
    input_series:
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="shop",name="second",condition="Available",status="True"}'
        values: 0x60
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="terdut",condition="Available",status="True"}'
        values: 0x60
      - series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="oncall",name="second",condition="Available",status="True"}'
        values: 0x9 stale
    promql_expr_test:
      - expr: count by (alertname, namespace, name) (ALERTS{alertname=~"TerdutServerDown|TerdutWatchdog"})
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="TerdutWatchdog"}', value: 1}
      - expr: count by (alertname, namespace, name) (ALERTS{alertname=~"TerdutServerDown|TerdutWatchdog"})
        eval_time: 25m
        exp_samples: []

  - name: a team's server is down, and TerdutServerDown does not monitor that server
    interval: 1m
    input_series:
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutTeam",namespace="shop",name="orders",condition="CannotPage",status="True",reason="ServerDown"}', values: 0x20}
      - {series: 'terdut_operator_condition_timestamp_seconds{job="terdut-operator-metrics",kind="TerdutServer",namespace="shop",name="terdut",condition="Available",status="False",reason="ScaledToZero"}', values: 0x20}
    promql_expr_test:
      - expr: count by (alertname, name) (ALERTS{alertname=~"TerdutServerDown|TerdutTeamCannotPage"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="TerdutTeamCannotPage",name="orders"}', value: 1}
