apiVersion: v1
kind: Namespace
metadata:
  name: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator
    pod-security.kubernetes.io/enforce: restricted
