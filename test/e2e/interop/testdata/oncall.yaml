apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata: {name: terdut}
spec:
  database:
    dsn: postgres://terdut@ADDRESS/terdut?sslmode=require
    passwordSecretRef: {name: terdut-database, key: password}
  networking: {hostname: terdut.example.com}
  bootstrap:
    firstUser: {username: alice, email: alice@example.com}
---
apiVersion: v1
kind: Secret
metadata: {name: terdut-database}
stringData: {password: PASSWORD}
---
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata: {name: shop}
spec:
  serverRef: {name: terdut}
  displayName: Shop
