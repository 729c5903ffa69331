# A promtool test of the team alerts of the Application books/till. The series of another namespace must change no result.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy service
    interval: 1m
    input_series:
      - {series: 'payments_total{namespace="books", job="till"}', values: 0+5x40}
      - {series: 'exports_total{namespace="books", job="till"}', values: 0+1x40}
      - {series: 'refunds_waiting{namespace="books", job="till", bank="north"}', values: 100x40}
      - {series: 'refunds_waiting{namespace="other", job="till", bank="north"}', values: 500x40}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}

  - name: payments stall and refunds pile up
    interval: 1m
    input_series:
      - {series: 'payments_total{namespace="books", job="till"}', values: 7x40}
      - {series: 'payments_total{namespace="other", job="till"}', values: 0+5x40}
      - {series: 'refunds_waiting{namespace="books", job="till", bank="north"}', values: 150x40}
    alert_rule_test:
      - alertname: NoPayments
        eval_time: 30m
        exp_alerts:
          - exp_labels: {namespace: books, application: till, team: books, severity: critical}
            exp_annotations: {summary: No payment for 15 minutes}
      - alertname: RefundsPileUp
        eval_time: 30m
        exp_alerts:
          - exp_labels: {namespace: books, application: till, team: books, severity: warning, bank: north}
            exp_annotations: {summary: 150 refunds wait for north, description: Call the bank.}

  - name: the metrics vanish
    interval: 1m
    input_series:
      - {series: 'payments_total{namespace="other", job="till"}', values: 0+5x40}
      - {series: 'exports_total{namespace="other", job="till"}', values: 0+1x40}
    alert_rule_test:
      - {alertname: NoPaymentMetrics, eval_time: 14m, exp_alerts: []}
      - alertname: NoPaymentMetrics
        eval_time: 15m
        exp_alerts:
          - exp_labels: {namespace: books, application: till, team: books, severity: warning}
            exp_annotations: {summary: The metric payments_total has vanished}
      - {alertname: NoExports, eval_time: 4m, exp_alerts: []}
      - alertname: NoExports
        eval_time: 5m
        exp_alerts:
          - exp_labels: {namespace: books, application: till, team: books, severity: warning}
            exp_annotations: {summary: The metric exports_total has vanished}
