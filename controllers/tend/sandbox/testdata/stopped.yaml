---
apiVersion: v1
kind: Namespace
metadata:
  annotations:
    tendtech.io/app-ref: shop/5018541e
    tendtech.io/owner: alice@example.com
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    pod-security.kubernetes.io/enforce: restricted
    tendtech.io/app: shop
    tendtech.io/env: sandbox
    tendtech.io/generated-by: tend-operator
    tendtech.io/owner: alice_example.com
  name: tend-app-shop
---
apiVersion: v1
kind: ResourceQuota
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: tend-caps
  namespace: tend-app-shop
spec:
  hard:
    limits.cpu: "2"
    limits.memory: 8Gi
    pods: "0"
    requests.cpu: "2"
    requests.memory: 8Gi
    requests.storage: 20Gi
    services.loadbalancers: "0"
    services.nodeports: "0"
---
apiVersion: v1
kind: LimitRange
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: tend-caps
  namespace: tend-app-shop
spec:
  limits:
  - default:
      cpu: 500m
      memory: 512Mi
    defaultRequest:
      cpu: 50m
      memory: 64Mi
    type: Container
---
apiVersion: cilium.io/v2
kind: CiliumNetworkPolicy
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: within
  namespace: tend-app-shop
spec:
  endpointSelector: {}
  ingress:
  - fromEndpoints:
    - matchLabels:
        namespace: tend-app-shop
---
apiVersion: v1
data:
  DATA_SCOPE: invoices:ReadOnly,accounts:ReadWrite
  DATA_URL: http://gateway.data
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: tend-sandbox-data
  namespace: tend-app-shop
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: tend-app-shop
  namespace: argocd
spec:
  description: the sandbox of App shop
  destinations:
  - namespace: tend-app-shop
    server: https://kubernetes.default.svc
  namespaceResourceWhitelist:
  - group: ""
    kind: ConfigMap
  - group: ""
    kind: PersistentVolumeClaim
  - group: ""
    kind: Pod
  - group: ""
    kind: Secret
  - group: ""
    kind: Service
  - group: ""
    kind: ServiceAccount
  - group: apps
    kind: Deployment
  - group: apps
    kind: StatefulSet
  - group: autoscaling
    kind: HorizontalPodAutoscaler
  - group: batch
    kind: CronJob
  - group: batch
    kind: Job
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
  - group: networking.k8s.io
    kind: Ingress
  - group: platform.steward.sh
    kind: Application
  - group: policy
    kind: PodDisruptionBudget
  - group: apps
    kind: ReplicaSet
  sourceRepos:
  - '*'
  syncWindows:
  - applications:
    - '*'
    duration: 1h
    kind: deny
    manualSync: false
    schedule: '* * * * *'
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/managed-by: terdut-operator
    tendtech.io/app: shop
    tendtech.io/generated-by: tend-operator
  name: tend-owner
  namespace: tend-app-shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: tend-sandbox-owner
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: User
  name: alice@example.com
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: finance
