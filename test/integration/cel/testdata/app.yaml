apiVersion: tendtech.io/v1alpha1
kind: App
metadata:
  name: bookkeeper
spec:
  classRef:
    name: sandbox
  requestedBy: alice
  owner:
    user: alice
    group: finance
  expiry: "2027-03-31T00:00:00Z"
  purpose:
    summary: Reads invoices and proposes accounts.
    decisionsAboutPeople: false
  dataScopes:
    - name: invoices
      access: ReadOnly
  resourceCaps:
    cpu: "4"
    memory: 8Gi
    storage: 20Gi
    pods: 20
    monthlyCost: "150"
  suspended: false
  promotion:
    request: "1"
    image: registry.example.com/shop@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    requestedBy: alice
  deletionPolicy: Retain
