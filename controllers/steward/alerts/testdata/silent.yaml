# No alert fires at any time: each query counts all alerts that fired since the beginning.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: a handful of requests fails or is slow at night
    interval: 1m
    input_series:
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 0x10 20x150}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="500"}', values: 0x10 8x150}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.25"}', values: 0x10 20x150}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.5"}', values: 0x10 28x150}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="+Inf"}', values: 0x10 28x150}
    promql_expr_test:
      - expr: &fired count(count_over_time(ALERTS{alertstate="firing"}[2d]))
        eval_time: 150m

  - name: failures stay within the objective, and one request of 200 is slow
    interval: 1m
    input_series:
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 0+9995x180}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="500"}', values: 0+5x180}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.25"}', values: 0+9950x180}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="+Inf"}', values: 0+10000x180}
    promql_expr_test:
      - expr: *fired
        eval_time: 3h

  - name: the application is suspended
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments"}', values: 0x60}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 0x60}
    promql_expr_test:
      - expr: *fired
        eval_time: 1h

  - name: everything is wrong with payments-api, and with payments in another namespace
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments-api"}', values: 1x120}
      - {series: 'http_requests_total{namespace="shop",job="payments-api",code="500"}', values: 0+100x120}
      - {series: 'http_requests_total{namespace="test",job="payments",code="500"}', values: 0+100x120}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments-api",le="+Inf"}', values: 0+100x120}
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments-api"}', values: 0x120}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments-api"}', values: 12x120}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="payments-api",pod="payments-api-6f7c9d8b5-x2x4z"}', values: 0+1x120}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="payments",pod="payments-api-6f7c9d8b5-x2x4z"}', values: 0+1x120}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="postgres",pod="payments-api-db-1"}', values: 0+1x120}
      - {series: 'kube_horizontalpodautoscaler_status_current_replicas{namespace="shop",horizontalpodautoscaler="payments-api"}', values: 12x120}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="payments-api-db-1"}', values: 1x120}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="payments-api-db-1"}', values: 100x120}
      - {series: 'cnpg_backends_total{namespace="shop",pod="payments-api-db-1"}', values: 99x120}
      - {series: 'cnpg_pg_settings_setting{namespace="shop",pod="payments-api-db-1",name="max_connections"}', values: 100x120}
    promql_expr_test:
      - expr: *fired
        eval_time: 2h

  - name: 2 % of the requests take 260 ms, between the bounds around the objective
    interval: 1m
    input_series:
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 0+1000x40}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.25"}', values: 0+980x40}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="0.5"}', values: 0+1000x40}
      - {series: 'http_request_duration_seconds_bucket{namespace="shop",job="payments",le="+Inf"}', values: 0+1000x40}
    promql_expr_test:
      - expr: *fired
        eval_time: 40m

  - name: a failover, one failed attempt to archive, and one instance of the queue that restarts
    interval: 1m
    input_series:
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1x3 stale}
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-2"}', values: 1x30}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-2"}', values: 1x4 0x25}
      - {series: 'cnpg_pg_stat_archiver_last_failed_time{namespace="shop",pod="payments-db-2"}', values: 300x30}
      - {series: 'cnpg_pg_stat_archiver_last_archived_time{namespace="shop",pod="payments-db-2"}', values: 0+60x30}
      - {series: 'kube_statefulset_status_replicas_ready{namespace="shop",statefulset="payments-queue-server"}', values: 2x12 3x17}
      - {series: 'kube_statefulset_replicas{namespace="shop",statefulset="payments-queue-server"}', values: 3x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 30m

  - name: a workload that never had metrics pages nobody
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments"}', values: 0x30}
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
