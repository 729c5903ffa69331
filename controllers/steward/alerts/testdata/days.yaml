# What takes a day to fire, or stays silent for longer. The rules run every ten minutes here, which
# saves time; those that count requests need every minute.
rule_files: [rules.yaml]
evaluation_interval: 10m
tests:
  - name: a target without a metric that tells failures
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments",pod="a"}', values: 1x1500}
      - {series: 'http_requests_total{namespace="shop",job="payments",pod="a",path="/"}', values: 0+5x1500}
    promql_expr_test:
      - expr: &firing count by (alertname, application, namespace, team, severity) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="NoRequestMetrics",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: one volume of the database is nearly full, and the first backup never came
    interval: 10m
    input_series:
      - {series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 50x230}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="payments-db-2"}', values: 10x230}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 100x230}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="payments-db-2"}', values: 100x230}
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 36000x230}
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1x290}
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="shop",pod="payments-db-1"}', values: 0x230}
    promql_expr_test:
      - expr: *firing
        eval_time: 35h
        exp_samples:
          - {labels: '{alertname="DatabaseVolumeNearlyFull",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}
      - expr: *firing
        eval_time: 37h
        exp_samples:
          - {labels: '{alertname="DatabaseVolumeNearlyFull",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}
          - {labels: '{alertname="DatabaseBackupTooOld",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: there is no traffic
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments"}', values: 1x1600}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 7x1600}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="500"}', values: 7x1600}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.25"}', values: 0x1600}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="+Inf"}', values: 14x1600}
    promql_expr_test:
      - expr: &fired count(count_over_time(ALERTS{alertstate="firing"}[2d]))
        eval_time: 26h

  - name: the database is backed up each night
    interval: 10m
    input_series:
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 0x290}
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1x290}
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="shop",pod="payments-db-1"}', values: 0x18 10800x143 97200x125}
    promql_expr_test:
      - expr: *fired
        eval_time: 47h

  - name: payments-api has no metrics of requests and no backup
    interval: 10m
    input_series:
      - {series: 'up{namespace="shop",job="payments-api"}', values: 1x170}
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-api-db-1"}', values: 0x170}
      - {series: 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp{namespace="shop",pod="payments-api-db-1"}', values: 0x170}
    promql_expr_test:
      - expr: *fired
        eval_time: 28h
