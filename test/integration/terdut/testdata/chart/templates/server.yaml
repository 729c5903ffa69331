apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {matchLabels: {app: pager}}
  template:
    metadata: {labels: {app: pager}}
    spec: {containers: [{name: server, image: "example.com/server:1"}]}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
spec:
  selector: {app: pager}
  ports: [{name: http, port: 80, targetPort: 8080}]
