apiVersion: tendtech.io/v1alpha1
kind: App
metadata: {name: NAME}
spec:
  classRef: {name: NAME}
  owner: {user: alice}
  expiry: "2099-01-01T00:00:00Z"
  purpose: {summary: Takes payments., decisionsAboutPeople: false}
  dataScopes: [{name: invoices, access: ReadOnly}]
  deletionPolicy: Delete
