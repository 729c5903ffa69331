apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata:
  name: terdut
spec:
  external:
    url: https://terdut.example.com
    caSecretRef:
      name: terdut-ca
      key: ca.crt
    adminKeySecretRef:
      name: terdut-admin
      key: key
