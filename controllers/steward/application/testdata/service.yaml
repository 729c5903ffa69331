team: payments
owner: payments@example.com
workload:
  image: example.com/shop:1
  command: [bundle, exec]
  args: [puma]
  env: [{name: THREADS, value: "5"}, {name: POOL, value: $(THREADS)}]
  ports: [{name: http, containerPort: 8080}]
  files: {/etc/shop.yaml: "a: b"}
  secretFiles: {/etc/tls: shop-tls}
  generate: [{name: SECRET_KEY}]
  runAsUser: 991
  terminationGracePeriodSeconds: 60
migration: {args: [rake, "db:prepare"], timeout: 30m}
workers:
  - {name: jobs, args: [sidekiq], replicas: 2, env: [{name: THREADS, value: "25"}]}
  - {name: stream, image: example.com/stream:1, ports: [{name: http, containerPort: 4000}], path: /stream}
jobs:
  - {name: tidy, schedule: "0 3 * * 7", args: [rake, tidy]}
  - {name: report, schedule: "@daily", args: [rake, report], suspend: true}
volume: {storage: 20Gi, paths: {media: /app/media}}
route: {hostnames: [shop.example.com]}
cache: {storage: 2Gi}
database: {extensions: [vector, earthdistance, pg_stat_statements]}
observability: {metrics: {enabled: false}}
