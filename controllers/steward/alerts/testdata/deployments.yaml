rule_files: [rules.yaml]
tests:
  - name: each alert names its container and its worker
    interval: 1m
    input_series:
      - {series: 'kube_pod_init_container_status_restarts_total{namespace="shop",pod="payments-6d5f-abcde",container="exporter"}', values: 0+1x40}
      - {series: 'kube_pod_init_container_status_restarts_total{namespace="shop",pod="payments-6d5f-abcde",container="nginx"}', values: 2x40}
      - {series: 'kube_pod_init_container_status_restarts_total{namespace="shop",pod="payments-mail-6d5f-abcde",container="nginx"}', values: 0+1x40}
      - {series: 'kube_horizontalpodautoscaler_status_current_replicas{namespace="shop",horizontalpodautoscaler="payments-mail"}', values: 8x40}
    promql_expr_test:
      - expr: count by (alertname, container, worker) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="CrashLooping",container="exporter"}', value: 1}
          - {labels: '{alertname="CrashLooping",container="nginx",worker="mail"}', value: 1}
          - {labels: '{alertname="ScaledToMaximum",worker="mail"}', value: 1}
