# One test begins at minute 10, one is long past, and one is far in the future.
rule_files: [rules.yaml]
tests:
  - interval: 1m
    promql_expr_test:
      - {expr: ALERTS, eval_time: 0m, exp_samples: []}
      - {expr: ALERTS, eval_time: 9m, exp_samples: []}
      - expr: ALERTS
        eval_time: 10m
        exp_samples: &firing
          - labels: >-
              ALERTS{alertname="TestAlert-payments-001000",alertstate="firing",application="payments",namespace="shop",
              severity="critical",team="money",test="true"}
            value: 1
      - {expr: ALERTS, eval_time: 14m, exp_samples: *firing}
      - {expr: ALERTS, eval_time: 15m, exp_samples: []}
