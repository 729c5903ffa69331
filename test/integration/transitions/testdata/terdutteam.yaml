serverRef: {name: $(name), namespace: $(platform)}
displayName: Payments
oidc: {memberGroup: members, ownerGroup: owners}
deletionPolicy: Delete
---
serverRef: {name: other, namespace: elsewhere}
displayName: Ledger
oidc: {memberGroup: others, ownerGroup: bosses}
deletionPolicy: Orphan
