apiVersion: tendtech.io/v1alpha1
kind: App
metadata:
  name: idea
spec:
  classRef: {name: sandbox}
  requestedBy: bob
  deletionPolicy: Delete
