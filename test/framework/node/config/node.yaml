# An added node, before its kubelet starts.
apiVersion: v1
kind: Node
metadata: {name: "${NAME}"}
spec: {unschedulable: true}
