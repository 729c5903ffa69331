tier: development
workload: {image: example.com/shop:1, ports: [{name: http, containerPort: 8080}]}
observability: {metrics: {enabled: false}}
route: {hostnames: [shop.example.com], timeout: 1m30s}
