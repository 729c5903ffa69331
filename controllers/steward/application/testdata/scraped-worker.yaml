team: payments
owner: payments@example.com
tier: development
workload:
  image: example.com/maps:1
  generate: [{name: TILE_KEY, length: 32, format: hex}]
workers: [{name: tiles, args: [tiles], ports: [{name: metrics, containerPort: 9090}]}]
database: {extensions: [postgis]}
