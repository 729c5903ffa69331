# Degraded, down and new parts, and lost nodes.
rule_files: [rules.yaml]
tests:
  - name: a standby is away for long
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_streaming_replicas{namespace="shop",pod="payments-db-1"}', values: 2x4 1x20}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-1"}', values: 0x25}
      - {series: 'cnpg_pg_replication_streaming_replicas{namespace="shop",pod="payments-db-2"}', values: 0x25}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-2"}', values: 1x25}
      - {series: 'cnpg_pg_replication_is_wal_receiver_up{namespace="shop",pod="payments-db-2"}', values: 1x25}
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 0x25}
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-2"}', values: 0x25}
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-3"}', values: 0x25}
    alert_rule_test:
      - alertname: DatabaseDegraded
        eval_time: 21m
        exp_alerts:
          - exp_labels: {namespace: shop, application: payments, team: money, severity: warning, standbys: some}
            exp_annotations:
              summary: database payments-db is missing a standby (payments-db-3), and cannot tolerate the loss of another instance
              description: >-
                The output of kubectl -n shop describe application.platform.steward.sh payments shows the cause.
                If the standby does not recover, rebuild it as described in docs/operate/availability.md.
    promql_expr_test:
      - expr: &firing count by (alertname, severity, node, deployment) (ALERTS{alertstate="firing"})
        eval_time: 15m
      - expr: *firing
        eval_time: 21m
        exp_samples: [{labels: '{alertname="DatabaseDegraded",severity="warning"}', value: 1}]
  - name: both standbys are away
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_streaming_replicas{namespace="shop",pod="payments-db-1"}', values: 2x4 0x20}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-1"}', values: 0x25}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples: [{labels: '{alertname="DatabaseDegraded",severity="critical"}', value: 1}]
  - name: a new database clones its standbys
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_streaming_replicas{namespace="shop",pod="payments-db-1"}', values: 0 0 1x8 2x10}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-1"}', values: 0x25}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m}
  - name: two instances share a node
    interval: 1m
    input_series:
      - {series: 'kube_pod_info{namespace="shop",pod="payments-db-1",node="a"}', values: 1x20}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-db-2",node="a"}', values: 1x20}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-db-3",node="b"}', values: 1x20}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-db-3-join-abcde",node="b"}', values: 1x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 16m
        exp_samples: [{labels: '{alertname="DatabaseSharesNode",severity="warning",node="a"}', value: 1}]
  - name: a node is lost with one of three pods, and with the only pod of the cache
    interval: 1m
    input_series:
      - {series: 'kube_node_status_condition{node="a",condition="Ready",status="true"}', values: 1x2 0x20}
      - {series: 'kube_node_status_condition{node="b",condition="Ready",status="true"}', values: 1x22}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-6d5f-aaaaa",node="a",created_by_kind="ReplicaSet",created_by_name="payments-6d5f"}', values: 1x22}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-6d5f-bbbbb",node="b",created_by_kind="ReplicaSet",created_by_name="payments-6d5f"}', values: 1x22}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-cache-7c9-aaaaa",node="a",created_by_kind="ReplicaSet",created_by_name="payments-cache-7c9"}', values: 1x22}
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments"}', values: 3x2 2x20}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 3x22}
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments-cache"}', values: 1x2 0 0 0 1x16}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments-cache"}', values: 1x22}
    promql_expr_test:
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="NodeLost",severity="warning",node="a"}', value: 1}
          - {labels: '{alertname="DownOnLostNode",severity="critical",node="a",deployment="payments-cache"}', value: 1}
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="NodeLost",severity="warning",node="a"}', value: 1}
          - {labels: '{alertname="PodsDegraded",severity="warning"}', value: 1}
  - name: a node is lost with a finished migration, and with the pod of another Application
    interval: 1m
    input_series:
      - {series: 'kube_node_status_condition{node="a",condition="Ready",status="true"}', values: 0x10}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-migration-aaaaa",node="a",created_by_kind="Job"}', values: 1x10}
      - {series: 'kube_pod_status_phase{namespace="shop",pod="payments-migration-aaaaa",phase="Succeeded"}', values: 1x10}
      - {series: 'kube_pod_info{namespace="shop",pod="payments-v2-6d5f-aaaaa",node="a",created_by_kind="ReplicaSet",created_by_name="payments-v2-6d5f"}', values: 1x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 10m}
  - name: the queue lacks one of three instances
    interval: 1m
    input_series:
      - {series: 'kube_statefulset_status_replicas_ready{namespace="shop",statefulset="payments-queue-server"}', values: 2x20}
      - {series: 'kube_statefulset_replicas{namespace="shop",statefulset="payments-queue-server"}', values: 3x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 16m
        exp_samples: [{labels: '{alertname="QueueDegraded",severity="warning"}', value: 1}]
