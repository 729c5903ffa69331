apiVersion: v1
kind: Namespace
metadata:
  name: payments-pr-12
