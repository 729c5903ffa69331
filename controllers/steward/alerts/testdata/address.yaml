# The check from outside. The query named fired has all alerts that fired since the beginning.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: one of two addresses goes down
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x15}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x2 0x12}
      - {series: 'up{namespace="shop",job="payments.route",instance="b"}', values: 1x15}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="b"}', values: 1x15}
    promql_expr_test:
      - expr: &fired count by (alertname, severity, instance) (count_over_time(ALERTS{alertstate="firing"}[2d]))
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="AddressDown",severity="critical",instance="a"}', value: 1}

  - name: an address answers one probe of four
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x15}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1 0 0 0 1 0 0 0 1 0 0 0 1 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="AddressDown",severity="critical",instance="a"}', value: 1}

  - name: an outage lasts for more than a day
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x1500}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1 0x1500}
    promql_expr_test:
      - expr: count by (alertname, severity, instance) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="AddressDown",severity="critical",instance="a"}', value: 1}

  - name: a restart takes four minutes
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x20}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x2 0x3 1x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 20m

  - name: a new address has no route yet, and the certificate of its Gateway expires
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x70}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 0x70}
      - {series: 'probe_ssl_earliest_cert_expiry{namespace="shop",job="payments.route",instance="a"}', values: 86400x70}
    promql_expr_test:
      - expr: *fired
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="AddressNeverAnswered",severity="warning",instance="a"}', value: 1}
          - {labels: '{alertname="CertificateExpiresSoon",severity="warning",instance="a"}', value: 1}

  - name: the workload is idle for an hour, and then starts within three minutes
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x80}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x2 0x62 1x15}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 1x2 0x59 1x18}
    promql_expr_test:
      - expr: *fired
        eval_time: 80m

  - name: the prober is down
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments.route",instance="a"}', values: 1x2 0x70}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x2 stale}
    promql_expr_test:
      - expr: *fired
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="AddressNotChecked",severity="warning"}', value: 1}

  - name: the module follows redirects
    interval: 1m
    input_series:
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x5}
      - {series: 'probe_http_redirects{namespace="shop",job="payments.route",instance="a"}', values: 1x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="ProberFollowsRedirects",severity="warning",instance="a"}', value: 1}

  - name: certificates expire in 1, 9 and 11 days
    interval: 1m
    input_series:
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="a"}', values: 1x10}
      - {series: 'probe_ssl_earliest_cert_expiry{namespace="shop",job="payments.route",instance="a"}', values: 86400x10}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="b"}', values: 1x10}
      - {series: 'probe_ssl_earliest_cert_expiry{namespace="shop",job="payments.route",instance="b"}', values: 777600x10}
      - {series: 'probe_success{namespace="shop",job="payments.route",instance="c"}', values: 1x10}
      - {series: 'probe_ssl_earliest_cert_expiry{namespace="shop",job="payments.route",instance="c"}', values: 950400x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CertificateExpires",severity="critical",instance="a"}', value: 1}
          - {labels: '{alertname="CertificateExpiresSoon",severity="warning",instance="a"}', value: 1}
          - {labels: '{alertname="CertificateExpiresSoon",severity="warning",instance="b"}', value: 1}
