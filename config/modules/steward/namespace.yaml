apiVersion: v1
kind: Namespace
metadata:
  name: steward-system
  labels:
    app.kubernetes.io/name: terdut-operator
    pod-security.kubernetes.io/enforce: restricted
