# A disk is full, and the primary has changed at minute 0.
rule_files: [rules.yaml]
tests:
  - interval: 1m
    alert_rule_test:
      - alertname: DatabaseOutOfSpace
        eval_time: 2m
        exp_alerts:
          - exp_labels: {namespace: shop, application: payments, team: money, severity: critical}
            exp_annotations:
              summary: an instance of database payments-db has stopped, because its disk is full
              description: 'class "local": {{ $app }}'
    promql_expr_test:
      - expr: count by (severity) (ALERTS{alertstate="firing",alertname="NoBackupSinceFailover"})
        eval_time: 69m
        exp_samples: []
      - expr: count by (severity) (ALERTS{alertstate="firing",alertname="NoBackupSinceFailover"})
        eval_time: 71m
        exp_samples: [{labels: '{severity="critical"}', value: 1}]
