# SeaweedFS as an S3 server.
apiVersion: v1
kind: Namespace
metadata: {name: s3}
---
apiVersion: v1
kind: Service
metadata: {name: s3}
spec:
  selector: {app: s3}
  ports:
    - {name: s3, port: 8333}
    - {name: filer, port: 8888}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: s3}
spec:
  selector:
    matchLabels: {app: s3}
  template:
    metadata:
      labels: {app: s3}
    spec:
      enableServiceLinks: false # it would read S3_PORT
      containers:
        - name: s3
          image: terdut-e2e.local/seaweedfs:1
          args:
            - server
            - -s3
            - -dir=/tmp
            - -ip=127.0.0.1
            - -ip.bind=0.0.0.0
            - -master.telemetry=false
            - -master.peers=none
            # Each bucket takes up to 7 volumes, which start empty. There must be enough for the buckets of all parts.
            - -master.volumeSizeLimitMB=256
            - -volume.max=256
          env:
            - {name: AWS_ACCESS_KEY_ID, value: test}
            - {name: AWS_SECRET_ACCESS_KEY, value: only-for-this-test}
            - {name: AWS_EC2_METADATA_DISABLED, value: "true"}
          readinessProbe:
            tcpSocket: {port: 8333}
            periodSeconds: 2
