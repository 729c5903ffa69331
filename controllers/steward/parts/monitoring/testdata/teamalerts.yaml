# The alerts of docs/services/paging.md.
rule_files: [rules.yaml]
tests:
  # Payments stop after 10 minutes. A restart at 40 minutes removes the series, and the new pod has none until payments resume at 90.
  - interval: 1m
    input_series:
      - {series: 'payments_total{namespace="prod",job="shop",pod="old"}', values: 0+1x10 10+0x28 stale}
      - {series: 'payments_total{namespace="prod",job="shop",pod="new"}', values: _x90 1+1x20}
      - {series: 'payments_total{namespace="staging",job="shop"}', values: 0+1x110}
      - {series: 'refunds_waiting{namespace="prod",job="shop",bank="North"}', values: 1500+0x110}
      - {series: 'refunds_waiting{namespace="prod",job="other",bank="South"}', values: 1500+0x110}
    alert_rule_test:
      - {alertname: NoPayments, eval_time: 20m}
      - alertname: NoPayments
        eval_time: 35m
        exp_alerts: &paging
          - exp_labels: {namespace: prod, application: shop, team: payments, severity: critical}
            exp_annotations:
              summary: No payment for 15 minutes
              description: See kubectl -n prod logs deploy/shop, and https://wiki.example.com/payments.
      - {alertname: NoPayments, eval_time: 89m, exp_alerts: *paging}
      - {alertname: NoPayments, eval_time: 92m}
      - alertname: RefundsPileUp
        eval_time: 5m
        exp_alerts:
          - exp_labels: {namespace: prod, application: shop, team: payments, severity: warning, bank: North}
            exp_annotations: {summary: 1.5k refunds wait for North}
    promql_expr_test:
      # The alert fires at each evaluation from minute 35 to minute 89.
      - expr: sum(count_over_time(ALERTS{alertname="NoPayments",alertstate="firing"}[54m30s]))
        eval_time: 89m
        exp_samples: [{labels: "{}", value: 55}]
