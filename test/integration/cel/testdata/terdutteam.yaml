apiVersion: terdut.ryuvia.com/v1alpha1
kind: TerdutTeam
metadata:
  name: platform-team
spec:
  serverRef:
    name: terdut
    namespace: platform-oncall
  displayName: Platform
  oidc:
    memberGroup: terdut-platform-members
    ownerGroup: terdut-platform-owners
  deletionPolicy: Delete
  adoptionPolicy: Auto
