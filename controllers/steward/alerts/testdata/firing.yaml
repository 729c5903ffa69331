# Each alert fires, and no other than those named. The application is payments in namespace shop,
# of tier critical: 99.9 % of its requests succeed, and 99 % are answered within 300 ms.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: 2 % of the requests fail, counted by OpenTelemetry
    interval: 1m
    input_series:
      - {series: 'http_server_request_duration_seconds_count{namespace="shop",job="payments",http_response_status_code="200"}', values: 0+98x90}
      - {series: 'http_server_request_duration_seconds_count{namespace="shop",job="payments",http_response_status_code="503"}', values: 0+2x90}
    promql_expr_test:
      - expr: &firing count by (alertname, application, namespace, team, severity) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="ErrorBudgetBurnsFast",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
          - {labels: '{alertname="ErrorBudgetBurnsSlowly",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: 0.4 % of the requests fail, counted by Prometheus' client, on two pods
    interval: 1m
    input_series:
      - {series: 'http_requests_total{namespace="shop",job="payments",pod="a",code="200"}', values: 0+498x180}
      - {series: 'http_requests_total{namespace="shop",job="payments",pod="b",code="200"}', values: 0+498x180}
      - {series: 'http_requests_total{namespace="shop",job="payments",pod="b",code="500"}', values: 0+4x180}
    promql_expr_test:
      - expr: *firing
        eval_time: 3h
        exp_samples:
          - {labels: '{alertname="ErrorBudgetBurnsSlowly",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: requests are rare, and most of them failed some hours ago
    interval: 1m
    input_series:
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 0x10 3x600}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="500"}', values: 0x10 15x600}
    promql_expr_test:
      - expr: *firing
        eval_time: 8h
        exp_samples:
          - {labels: '{alertname="RequestsFail",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: every second request takes longer than 500 ms
    interval: 1m
    input_series:
      - {series: 'http_server_request_duration_seconds_count{namespace="shop",job="payments",http_response_status_code="200"}', values: 0+10x60}
      - {series: 'http_server_request_duration_seconds_bucket{namespace="shop",job="payments",http_response_status_code="200",le="0.25"}', values: 0+5x60}
      - {series: 'http_server_request_duration_seconds_bucket{namespace="shop",job="payments",http_response_status_code="200",le="0.5"}', values: 0+5x60}
      - {series: 'http_server_request_duration_seconds_bucket{namespace="shop",job="payments",http_response_status_code="200",le="+Inf"}', values: 0+10x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="RequestsAreSlow",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}

  - name: no pod is ready, one ends again and again, and the autoscaler is at its maximum
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments"}', values: 0x60}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments"}', values: 12x60}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="payments",pod="payments-6f7c9d8b5-x2x4z"}', values: 0x9 1x9 2x9 3x9 4x9 5x20}
      - {series: 'kube_horizontalpodautoscaler_status_current_replicas{namespace="shop",horizontalpodautoscaler="payments"}', values: 12x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="NoReadyPod",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
          - {labels: '{alertname="CrashLooping",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}
          - {labels: '{alertname="ScaledToMaximum",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: the application holds 90 of 100 connections of its database
    interval: 1m
    input_series:
      - {series: 'cnpg_backends_total{namespace="shop",pod="payments-db-1",state="active"}', values: 20x30}
      - {series: 'cnpg_backends_total{namespace="shop",pod="payments-db-1",state="idle"}', values: 70x30}
      - {series: 'cnpg_pg_settings_setting{namespace="shop",pod="payments-db-1",name="max_connections"}', values: 100x30}
      - {series: 'cnpg_pg_settings_setting{namespace="shop",pod="payments-db-1",name="work_mem"}', values: 4096x30}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DatabaseConnectionsNearlyUsed",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: one instance of the database is killed twice, and another restarts once after a switchover
    interval: 1m
    input_series:
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="postgres",pod="payments-db-1"}', values: 0x9 1x29 2x60}
      - {series: 'kube_pod_container_status_restarts_total{namespace="shop",container="postgres",pod="payments-db-2"}', values: 0x9 1x90}
    promql_expr_test:
      - {expr: *firing, eval_time: 39m}
      - expr: *firing
        eval_time: 46m
        exp_samples:
          - {labels: '{alertname="DatabaseRestarts",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}
      - {expr: *firing, eval_time: 75m}

  - name: of four replication slots, one has lost its consumer and retains more than a tenth of the volume
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-1"}', values: 0x30}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-2"}', values: 1x30}
      - {series: 'cnpg_pg_replication_slots_active{namespace="shop",pod="payments-db-1",slot_name="abandoned"}', values: 0x30}
      - {series: 'cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="shop",pod="payments-db-1",slot_name="abandoned"}', values: 9000000000x30}
      - {series: 'cnpg_pg_replication_slots_active{namespace="shop",pod="payments-db-1",slot_name="importing"}', values: 1x30}
      - {series: 'cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="shop",pod="payments-db-1",slot_name="importing"}', values: 9000000000x30}
      - {series: 'cnpg_pg_replication_slots_active{namespace="shop",pod="payments-db-2",slot_name="importing"}', values: 0x30}
      - {series: 'cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="shop",pod="payments-db-2",slot_name="importing"}', values: 9000000000x30}
      - {series: 'cnpg_pg_replication_slots_active{namespace="shop",pod="payments-db-1",slot_name="recent"}', values: 0x30}
      - {series: 'cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="shop",pod="payments-db-1",slot_name="recent"}', values: 1000x30}
      - {series: 'cnpg_pg_replication_slots_active{namespace="shop",pod="payments-db-1",slot_name="_cnpg_payments_db_3"}', values: 0x30}
      - {series: 'cnpg_pg_replication_slots_pg_wal_lsn_diff{namespace="shop",pod="payments-db-1",slot_name="_cnpg_payments_db_3"}', values: 9000000000x30}
    promql_expr_test:
      - expr: count by (alertname, slot_name, severity) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DatabaseSlotInactive",slot_name="abandoned",severity="warning"}', value: 1}

  - name: the oldest transaction ID of the database passes one billion
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_database_xid_age{namespace="shop",pod="payments-db-1",datname="app"}', values: 900000000x19 1100000000x30}
      - {series: 'cnpg_pg_database_mxid_age{namespace="shop",pod="payments-db-1",datname="app"}', values: 200000000x50}
    promql_expr_test:
      - {expr: *firing, eval_time: 19m}
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="DatabaseTransactionIDOld",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: the oldest multixact ID of the database passes one billion
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_database_xid_age{namespace="shop",pod="payments-db-1",datname="app"}', values: 200000000x50}
      - {series: 'cnpg_pg_database_mxid_age{namespace="shop",pod="payments-db-1",datname="app"}', values: 900000000x19 1100000000x30}
    promql_expr_test:
      - {expr: *firing, eval_time: 19m}
      - expr: *firing
        eval_time: 40m
        exp_samples:
          - {labels: '{alertname="DatabaseTransactionIDOld",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: the only pod of the database is gone
    interval: 1m
    input_series:
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1x5 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DatabaseDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}

  - name: the database is fenced
    interval: 1m
    input_series:
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1x15}
      - {series: 'cnpg_collector_fencing_on{namespace="shop",pod="payments-db-1"}', values: 0 1x14}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DatabaseDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}

  - name: the primary is down, and the standby does not take over
    interval: 1m
    input_series:
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-1"}', values: 1 0x15}
      - {series: 'cnpg_collector_up{namespace="shop",pod="payments-db-2"}', values: 1x15}
      - {series: 'cnpg_pg_replication_in_recovery{namespace="shop",pod="payments-db-2"}', values: 1x15}
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="DatabaseDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}

  - name: WAL is not archived, and has filled the volume
    interval: 1m
    input_series:
      - {series: 'cnpg_pg_stat_archiver_last_failed_time{namespace="shop",pod="payments-db-1"}', values: 60+60x20}
      - {series: 'cnpg_pg_stat_archiver_last_archived_time{namespace="shop",pod="payments-db-1"}', values: 1x20}
      - {series: 'kubelet_volume_stats_available_bytes{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 1x20}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: 100x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="DatabaseArchivingFails",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
          - {labels: '{alertname="DatabaseVolumeFull",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
          - {labels: '{alertname="DatabaseVolumeNearlyFull",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: the database has no metrics, not even of backups
    interval: 1m
    input_series:
      - {series: 'kube_persistentvolumeclaim_created{namespace="shop",persistentvolumeclaim="payments-db-1"}', values: -100000x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="NoDatabaseMetrics",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}
          - {labels: '{alertname="DatabaseBackupTooOld",application="payments",namespace="shop",team="money",severity="warning"}', value: 1}

  - name: the cache and two of three instances of the queue are down
    interval: 1m
    input_series:
      - {series: 'kube_deployment_status_replicas_ready{namespace="shop",deployment="payments-cache"}', values: 0x10}
      - {series: 'kube_deployment_spec_replicas{namespace="shop",deployment="payments-cache"}', values: 1x10}
      - {series: 'kube_statefulset_status_replicas_ready{namespace="shop",statefulset="payments-queue-server"}', values: 1x10}
      - {series: 'kube_statefulset_replicas{namespace="shop",statefulset="payments-queue-server"}', values: 3x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CacheDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
          - {labels: '{alertname="QueueDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}

  - name: the pods stop answering Prometheus
    interval: 1m
    input_series:
      - {series: 'up{namespace="shop",job="payments"}', values: 1x5 0x30}
      - {series: 'http_requests_total{namespace="shop",job="payments",code="200"}', values: 0+10x5 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="MetricsDown",application="payments",namespace="shop",team="money",severity="critical"}', value: 1}
