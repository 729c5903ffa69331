apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: tend-app-notes-bot, name: notes-bot}
spec:
  team: notes
  owner: alice@example.com
  tier: development
  workload:
    image: registry.example.com/notes-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
    ports: [{name: http, containerPort: 8080}]
---
apiVersion: platform.steward.sh/v1alpha1
kind: Application
metadata: {namespace: tend-app-notes-bot, name: notes-ui}
spec:
  team: notes
  owner: alice@example.com
  tier: development
  workload:
    image: registry.example.com/notes-bot@sha256:0000000000000000000000000000000000000000000000000000000000000001
    ports: [{name: http, containerPort: 8080}]
  route: {hostnames: [notes.example.com], gateway: {namespace: edge, name: public}}
