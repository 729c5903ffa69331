# What the Prometheus operator makes of its objects. The test adds a job for each ServiceMonitor.
rule_files: [/etc/prometheus/payments-api.json, /etc/prometheus/refunds.json]
alerting:
  alertmanagers:
    - static_configs: [{targets: ["alertmanager:9093"]}]
scrape_configs:
