# Prometheus without its operator, which evaluates the rules of one Application on the metrics of kube-state-metrics.
apiVersion: v1
kind: ConfigMap
metadata: {name: prometheus}
data:
  rules.json: RULES
  prometheus.yaml: |
    global: {scrape_interval: 2s}
    rule_files: [rules.json]
    scrape_configs:
      - job_name: kube-state-metrics
        static_configs: [{targets: ["kube-state-metrics.kube-system.svc:8080"]}]
---
apiVersion: v1
kind: Service
metadata: {name: prometheus-operated}
spec:
  selector: {app: prometheus}
  ports: [{port: 9090}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prometheus}
spec:
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: prometheus
          image: terdut-e2e.local/prometheus:2
          args: [--config.file=/config/prometheus.yaml, --storage.tsdb.path=/data]
          readinessProbe:
            httpGet: {path: /-/ready, port: 9090}
            periodSeconds: 1
          volumeMounts:
            - {name: config, mountPath: /config, readOnly: true}
            - {name: data, mountPath: /data}
      volumes:
        - {name: config, configMap: {name: prometheus}}
        - {name: data, emptyDir: {}}
