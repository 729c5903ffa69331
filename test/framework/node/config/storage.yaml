# volumes.go provides the volumes of these classes.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: node.local/directory
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: disk}
provisioner: node.local/disk
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
