  workload:
    image: terdut-e2e.local/writer:1
    ports: [{name: http, containerPort: 8080}]
    resources:
      requests: {cpu: 10m, memory: 32Mi}
