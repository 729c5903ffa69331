# References without a name, and empty values: all of that means "not set".
apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutServer
metadata:
  name: terdut
  namespace: oncall
  uid: 5d3f1c52-0c2e-4f5b-9a54-1f7f3f2f0003
spec:
  replicas: 0
  database:
    dsn: postgres://terdut@db:5432/terdut
    passwordSecretRef: {name: "", key: password}
  notify:
    fallbackTopic: ""
    tokenSecretRef: {name: "", key: token}
  oidc:
    enabled: false
    issuer: ""
    clientID: ""
    clientSecretRef: {name: left-over, key: client-secret}
    name: SSO
    scopes: openid profile email
    allowedGroups: []
    sessionMaxAge: 12h
  passwordLogin: true
