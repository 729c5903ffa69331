apiVersion: v1
kind: ServiceAccount
{{ include "web.metadata" . }}
automountServiceAccountToken: true
---
apiVersion: v1
kind: PersistentVolumeClaim
{{ include "web.metadata" . }}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
{{ include "web.metadata" . }}
spec:
  replicas: 2
  selector:
    matchLabels: {{ include "web.selector" . }}
  template:
    metadata:
      labels: {{- include "web.labels" . | nindent 8 }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      containers:
        - name: {{ .Chart.Name }}
          image: terdut-e2e.local/web:1
          ports: [{name: http, containerPort: 8080, protocol: TCP}]
          readinessProbe:
            httpGet: {path: /, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
          lifecycle:
            preStop: {sleep: {seconds: 5}}
          resources:
            requests: {cpu: 10m, memory: 16Mi}
          volumeMounts: [{name: media, mountPath: /srv/media}]
      volumes:
        - {name: media, persistentVolumeClaim: {claimName: {{ .Release.Name }}}}
---
apiVersion: v1
kind: Service
{{ include "web.metadata" . }}
spec:
  selector: {{ include "web.selector" . }}
  ports: [{name: http, port: 80, targetPort: http, protocol: TCP}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
{{ include "web.metadata" . }}
spec:
  ingressClassName: traefik
  rules:
    - host: adopted.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ .Release.Name }}, port: {number: 80}}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
{{ include "web.metadata" . }}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: {{ .Release.Name }}}
  minReplicas: 2
  maxReplicas: 3
  metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "web.metadata" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "web.selector" . }}
