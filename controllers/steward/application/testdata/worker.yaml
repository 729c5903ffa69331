team: payments
owner: payments@example.com
tier: development
workload: {image: example.com/shop:1}
database: {secretRef: {name: own}}
cache: {secretRef: {name: web-cache}}
queue: {secretRef: {name: own}}
