# An object of each kind that advice names, beside the children of the Application. A name that only the running operator
# knows is "shop".
apiVersion: v1
kind: Pod
metadata:
  namespace: TENANT
  name: shop
  labels: {cnpg.io/cluster: shop, batch.kubernetes.io/job-name: shop-migration, shop: ""}
spec:
  serviceAccountName: shop
  containers: [{name: shop, image: example.com/shop}, {name: postgres, image: example.com/postgresql}, {name: plugin-barman-cloud, image: example.com/barman}]
---
apiVersion: v1
kind: Pod
metadata:
  namespace: PLATFORM
  name: operator
  labels: {app.kubernetes.io/instance: terdut-operator}
spec: {containers: [{name: operator, image: example.com/operator}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {namespace: TENANT, name: shop-server}
spec:
  replicas: 0
  selector: {matchLabels: {app: queue}}
  template: {metadata: {labels: {app: queue}}, spec: {containers: [{name: rabbitmq, image: example.com/rabbitmq}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {namespace: TENANT, name: shop}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: shop, image: example.com/shop}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {namespace: TENANT, name: shop}
spec:
  schedule: "0 3 1 1 *"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: shop, image: example.com/shop}]}}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: TENANT, name: shop},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {namespace: TENANT, name: shop}, spec: {instances: 1, storage: {size: 1Gi}}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Database, metadata: {namespace: TENANT, name: shop}, spec: {cluster: {name: shop}, name: app, owner: app}}
---
{apiVersion: acid.zalan.do/v1, kind: postgresql, metadata: {namespace: TENANT, name: shop}}
---
{apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: {namespace: TENANT, name: shop}}
---
{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {namespace: TENANT, name: shop}}
---
{apiVersion: metrics.k8s.io/v1beta1, kind: PodMetrics, metadata: {namespace: TENANT, name: shop}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: TENANT, name: shop}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: TENANT, name: shop}, spec: {hard: {replicationcontrollers: 9}}}
---
{apiVersion: v1, kind: Node, metadata: {name: shop}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {namespace: TENANT, name: shop}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: other}, maxReplicas: 2}
---
# A team that uses KEDA has written its ScaledObject. The chart gives no such right.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {namespace: TENANT, name: keda}
rules: [{apiGroups: [keda.sh], resources: [scaledobjects], verbs: [get, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {namespace: TENANT, name: keda}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: keda}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: member}]
