# One drill has failed, and the deadline of another is at minute 10.
rule_files: [rules.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 69m
        exp_samples: [{labels: '{alertname="RestoreDrillFailed"}', value: 1}]
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 72m
        exp_samples:
          - {labels: '{alertname="RestoreDrillFailed"}', value: 1}
          - {labels: '{alertname="RestoreDrillOverdue"}', value: 1}
