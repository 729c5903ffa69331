apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut, namespace: oncall}
spec:
  database:
    cnpgClusterRef: {name: pg}
    sslMode: verify-full
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: pg, namespace: oncall}
status: {readyInstances: 1}
