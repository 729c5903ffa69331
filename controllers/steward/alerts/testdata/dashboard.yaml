# Run by TestDashboardPods, which replaces each reference in angle brackets with the query of that panel.
rule_files: [rules.yaml]
tests:
  - name: all processes of payments, and nothing else
    interval: 1m
    input_series:
      # The workload has two pods. The first has a sidecar.
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments"}', values: 2x10}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 3x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",owner_kind="ReplicaSet",owner_name="payments-5d8f7c9b6"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 0+30x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 400x10}
      - {series: 'kube_pod_container_resource_limits{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="payments",resource="memory"}', values: 1000x10}
      - {series: 'kube_pod_init_container_status_restarts_total{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="proxy"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="proxy"}', values: 0+6x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="proxy"}', values: 90x10}
      - {series: 'kube_pod_init_container_resource_limits{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="proxy",resource="memory"}', values: 100x10}
      - {series: 'kube_pod_container_resource_limits{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="payments",resource="cpu"}', values: 2000x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",owner_kind="ReplicaSet",owner_name="payments-5d8f7c9b6"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments"}', values: 0+15x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments"}', values: 600x10}
      - {series: 'kube_pod_container_resource_limits{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments",resource="memory"}', values: 1000x10}
      # These must not be counted: the total of a pod, its sandbox, the container before a restart, and duplicate scrapes.
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-5d8f7c9b6-aaaaa"}', values: 0+36x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-5d8f7c9b6-aaaaa",container="POD"}', values: 1x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments",id="previous"}', values: 500x10}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments",service="second"}', values: 0+15x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",service_account="payments",instance="second"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-5d8f7c9b6-bbbbb",container="payments",instance="second"}', values: 0x7 1 1 1}
      # A worker without a memory limit.
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments-mail"}', values: 0x10}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments-mail"}', values: 1x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-mail-7b4c-ccccc",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-mail-7b4c-ccccc",owner_kind="ReplicaSet",owner_name="payments-mail-7b4c"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-mail-7b4c-ccccc",container="payments-mail"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-mail-7b4c-ccccc",container="payments-mail"}', values: 0+12x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-mail-7b4c-ccccc",container="payments-mail"}', values: 200x10}
      # A job, and a migration that has never restarted.
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-tidy-29000000-ddddd",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-tidy-29000000-ddddd",owner_kind="Job",owner_name="payments-tidy-29000000"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-tidy-29000000-ddddd",container="payments-tidy"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-tidy-29000000-ddddd",container="payments-tidy"}', values: 0+60x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-tidy-29000000-ddddd",container="payments-tidy"}', values: 50x10}
      - {series: 'kube_pod_container_resource_limits{namespace="shop",pod="payments-tidy-29000000-ddddd",container="payments-tidy",resource="memory"}', values: 200x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-migration-eeeee",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-migration-eeeee",owner_kind="Job",owner_name="payments-migration"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-migration-eeeee",container="payments-migration"}', values: 0x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-migration-eeeee",container="payments-migration"}', values: 70x10}
      # Another Application, whose name could be that of a worker.
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments-admin"}', values: 1x10}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments-admin"}', values: 1x10}
      - {series: 'kube_pod_service_account{namespace="shop",pod="payments-admin-6c9d-fffff",service_account="payments-admin"}', values: 1x10}
      - {series: 'kube_pod_owner{namespace="shop",pod="payments-admin-6c9d-fffff",owner_kind="ReplicaSet",owner_name="payments-admin-6c9d"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",pod="payments-admin-6c9d-fffff",container="payments-admin"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="shop",pod="payments-admin-6c9d-fffff",container="payments-admin"}', values: 0+60x10}
      - {series: 'container_memory_working_set_bytes{namespace="shop",pod="payments-admin-6c9d-fffff",container="payments-admin"}', values: 900x10}
      - {series: 'kube_pod_container_resource_limits{namespace="shop",pod="payments-admin-6c9d-fffff",container="payments-admin",resource="memory"}', values: 1000x10}
      - {series: 'ALERTS{namespace="shop",application="payments-admin",alertname="Other",alertstate="firing",severity="warning"}', values: 1x10}
      # The same Application in another namespace.
      - {series: 'kube_deployment_status_replicas_ready{namespace="staging",deployment="payments"}', values: 1x10}
      - {series: 'kube_deployment_spec_replicas{namespace="staging",deployment="payments"}', values: 1x10}
      - {series: 'kube_pod_service_account{namespace="staging",pod="payments-5d8f7c9b6-aaaaa",service_account="payments"}', values: 1x10}
      - {series: 'kube_pod_container_status_restarts_total{namespace="staging",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 0x7 1 1 1}
      - {series: 'container_cpu_usage_seconds_total{namespace="staging",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 0+60x10}
      - {series: 'container_memory_working_set_bytes{namespace="staging",pod="payments-5d8f7c9b6-aaaaa",container="payments"}', values: 900x10}
      - {series: 'kube_pod_container_resource_limits{namespace="staging",pod="payments-5d8f7c9b6-aaaaa",container="payments",resource="memory"}', values: 1000x10}
    promql_expr_test:
      - expr: '<Ready pods/A>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",deployment="payments"}', value: 2}
          - {labels: '{namespace="shop",deployment="payments-mail"}', value: 0}
      - expr: '<Ready pods/B>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",deployment="payments"}', value: 3}
          - {labels: '{namespace="shop",deployment="payments-mail"}', value: 1}
      - expr: 'floor(<Restarts of containers/A>)'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",service_account="payments",container="payments"}', value: 2}
          - {labels: '{namespace="shop",service_account="payments",container="proxy"}', value: 1}
          - {labels: '{namespace="shop",service_account="payments",container="payments-mail"}', value: 1}
          - {labels: '{namespace="shop",service_account="payments",container="payments-tidy"}', value: 1}
      - expr: 'round(1000 * <CPU/A>)'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",service_account="payments",container="payments"}', value: 750}
          - {labels: '{namespace="shop",service_account="payments",container="proxy"}', value: 100}
          - {labels: '{namespace="shop",service_account="payments",container="payments-mail"}', value: 200}
          - {labels: '{namespace="shop",service_account="payments",container="payments-tidy"}', value: 1000}
      - expr: '<Memory/A>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",service_account="payments",container="payments"}', value: 600}
          - {labels: '{namespace="shop",service_account="payments",container="proxy"}', value: 90}
          - {labels: '{namespace="shop",service_account="payments",container="payments-mail"}', value: 200}
          - {labels: '{namespace="shop",service_account="payments",container="payments-tidy"}', value: 50}
          - {labels: '{namespace="shop",service_account="payments",container="payments-migration"}', value: 70}
      - expr: 'round(100 * <Memory as a share of the limit/A>)'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",service_account="payments",container="payments"}', value: 60}
          - {labels: '{namespace="shop",service_account="payments",container="proxy"}', value: 90}
          - {labels: '{namespace="shop",service_account="payments",container="payments-tidy"}', value: 25}
      - expr: '<Firing alerts/A>' # PodsDegraded is only pending
        eval_time: 10m
        exp_samples: []

  - name: no pod can be created
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments"}', values: 0x10}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 2x10}
    promql_expr_test:
      - expr: '<Ready pods/A>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",deployment="payments"}', value: 0}
      - expr: '<Ready pods/B>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",deployment="payments"}', value: 2}
      - expr: '<Firing alerts/A>'
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="shop",application="payments",alertname="NoReadyPod",severity="critical"}', value: 1}
