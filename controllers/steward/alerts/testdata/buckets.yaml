# Buckets come and go, while 600 requests a minute arrive. Nobody is paged unless they are slow.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: Prometheus 3 renames the buckets, and its restart leaves no stale markers
    interval: 1m
    input_series:
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="1"}', values: 0+600x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="1.0"}', values: _x32 19200+600x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="+Inf"}', values: 0+600x30 _ 19200+600x30}
    promql_expr_test:
      - expr: &fired count(count_over_time(ALERTS{alertname="RequestsAreSlow"}[2h]))
        eval_time: 60m

  - name: a rollout adds a bucket, and removes one
    interval: 1m
    input_series:
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="0.5"}', values: 0+600x30 stale}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="+Inf"}', values: 0+600x30 stale}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="b",le="0.75"}', values: _x29 0+600x31}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="b",le="+Inf"}', values: _x29 0+600x31}
    promql_expr_test:
      - expr: *fired
        eval_time: 60m

  - name: a container restarts with another bucket
    interval: 1m
    input_series:
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="0.5"}', values: 0+600x30 600+600x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="0.75"}', values: _x31 600+600x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="+Inf"}', values: 0+600x30 600+600x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 60m

  - name: 2 % are slow, before and after Prometheus 3 renames the buckets
    interval: 1m
    input_series:
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="1"}', values: 0+588x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="1.0"}', values: _x32 18816+588x30}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="+Inf"}', values: 0+600x30 _ 19200+600x30}
    promql_expr_test:
      - expr: sum(count_over_time(ALERTS{alertname="RequestsAreSlow",alertstate="firing"}[1h])) >= bool 50
        eval_time: 60m
        exp_samples: [{labels: '{}', value: 1}]

  - name: a rollout brings other buckets, and is slow
    interval: 1m
    input_series:
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="0.5"}', values: 0+600x30 stale}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="a",le="+Inf"}', values: 0+600x30 stale}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="b",le="0.75"}', values: _x29 0+300x31}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",pod="b",le="+Inf"}', values: _x29 0+600x31}
    promql_expr_test:
      - expr: count(ALERTS{alertname="RequestsAreSlow",alertstate="firing"})
        eval_time: 38m
        exp_samples: [{labels: '{}', value: 1}]
