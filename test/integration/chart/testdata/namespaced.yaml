# In two namespaces only, with a server in one of them.
watchNamespaces: [oncall, payments]
metrics: {enabled: false}
server:
  enabled: true
  namespace: oncall
  database:
    dsn: postgres://terdut@db:5432/terdut?sslmode=require
    passwordSecret: {name: terdut-database}
