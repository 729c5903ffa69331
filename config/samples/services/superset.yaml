# Apache Superset (Flask, Celery), for dashboards. Build the image from apache/superset, with psycopg2 and the drivers of your
# data sources. Create the first user with superset fab create-admin.
# Not run. Written from the chart, the Compose file and the installation guide of apache/superset.
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata:
  name: superset
spec:
  team: web
  owner: web@example.com
  workload:
    image: registry.example.com/superset:5.0.0
    ports: [{name: http, containerPort: 8088}]
    healthCheck: {path: /health, timeoutSeconds: 5}
    resources: {requests: {cpu: 500m, memory: 1Gi}}
    generate: [{name: SUPERSET_SECRET_KEY}] # encrypts the passwords of the data sources
    files:
      /app/pythonpath/superset_config.py: |
        from os import environ
        from flask_caching.backends.rediscache import RedisCache

        redis = environ["REDIS_URL"]
        SQLALCHEMY_DATABASE_URI = environ["DATABASE_URL"]
        ENABLE_PROXY_FIX = True
        CACHE_CONFIG = {"CACHE_TYPE": "RedisCache", "CACHE_REDIS_URL": redis + "/2", "CACHE_DEFAULT_TIMEOUT": 300}
        DATA_CACHE_CONFIG = CACHE_CONFIG
        RESULTS_BACKEND = RedisCache(host=environ["REDIS_HOST"], password=environ["REDIS_PASSWORD"], db=3)

        class CELERY_CONFIG:
            broker_url = redis + "/0"
            result_backend = redis + "/1"
            imports = ["superset.sql_lab", "superset.tasks.scheduler"]
  migration:
    command: [sh, -c, superset db upgrade && superset init]
  workers:
    - name: celery
      command: [celery, "--app=superset.tasks.celery_app:app", worker, --concurrency=4]
      scaling: {minReplicas: 1, maxReplicas: 8}
      healthCheck:
        command: [sh, -c, 'celery --app=superset.tasks.celery_app:app inspect ping --destination "celery@$HOSTNAME"']
        timeoutSeconds: 60
        periodSeconds: 60
        liveness: true
  scaling: {minReplicas: 2, maxReplicas: 6}
  database: {type: postgres, version: "18"}
  cache: {size: medium, storage: 4Gi, evictionPolicy: volatile-lru} # evicts results, and keeps queued queries
  route: {hostnames: [bi.example.com], timeout: 5m} # slow queries
  observability: {metrics: {enabled: false}}
