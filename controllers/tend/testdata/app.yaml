metadata: {name: shop, uid: 5018541e, generation: 2}
spec:
  classRef: {name: sandbox}
  owner: {user: alice@example.com, group: finance}
  expiry: "2100-01-01T00:00:00Z"
  purpose: {summary: Reads invoices and proposes accounts., decisionsAboutPeople: false}
  dataScopes: [{name: invoices, access: ReadOnly}, {name: accounts, access: ReadWrite}]
  resourceCaps: {cpu: "2"}
  promotion: {request: "1", requestedBy: alice@example.com}
status:
  sandboxArtifact:
    image: registry.example.com/shop@sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
    attestation: sha256:1234
    promptHash: sha256:5678
    model: example-model
    builtAt: "2026-06-01T10:00:00Z"
