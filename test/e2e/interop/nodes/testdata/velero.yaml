apiVersion: v1
kind: Namespace
metadata: {name: velero}
---
apiVersion: velero.io/v1
kind: BackupStorageLocation
metadata: {name: default}
spec:
  default: true
  provider: aws
  objectStorage: {bucket: BUCKET, prefix: velero}
  config: {region: us-east-1, s3Url: "http://s3.s3.svc:8333", s3ForcePathStyle: "true", checksumAlgorithm: ""}
