# Generated from the chart by make generate. Do not edit.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: terdut-operator-tend
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
# The Deployment mounts the token itself. Other pods with this account do not get it by default.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-tend-apps
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    - namespaces
    - resourcequotas
    - secrets
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    resources:
    - limitranges
    verbs:
    - create
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - delete
    - list
  - apiGroups:
    - ""
    resources:
    - serviceaccounts
    verbs:
    - get
    - patch
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - apps.tendtech.io
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - apps
    resources:
    - deployments
    - statefulsets
    verbs:
    - list
    - patch
  - apiGroups:
    - argoproj.io
    resources:
    - applications
    verbs:
    - list
  - apiGroups:
    - argoproj.io
    resources:
    - appprojects
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - batch
    resources:
    - cronjobs
    - jobs
    verbs:
    - list
    - patch
  - apiGroups:
    - cilium.io
    resources:
    - ciliumnetworkpolicies
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - httproutes
    verbs:
    - list
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    verbs:
    - list
  - apiGroups:
    - networking.k8s.io
    resources:
    - networkpolicies
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - platform.steward.sh
    resources:
    - applications
    verbs:
    - get
    - list
    - patch
  - apiGroups:
    - rbac.authorization.k8s.io
    resourceNames:
    - tend-sandbox-owner
    resources:
    - clusterroles
    verbs:
    - bind
    - get
  - apiGroups:
    - rbac.authorization.k8s.io
    resources:
    - rolebindings
    verbs:
    - create
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - tekton.dev
    resources:
    - pipelineruns
    verbs:
    - list
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - appclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - apps
    verbs:
    - administer
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - tendtech.io
    resources:
    - apps/status
    verbs:
    - update
---
# The owner of a sandbox gets this role in it, from the operator: the rights of the role edit, without those that open the
# perimeter, raise the quota, lend the rights of others, or start what a suspension does not stop.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-sandbox-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
rules:
  - apiGroups: [""]
    resources: [configmaps, persistentvolumeclaims, pods, secrets, serviceaccounts, services]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["apps"]
    resources: [deployments, deployments/scale, statefulsets, statefulsets/scale]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["autoscaling"]
    resources: [horizontalpodautoscalers]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["batch"]
    resources: [cronjobs, jobs]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["gateway.networking.k8s.io"]
    resources: [httproutes]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["networking.k8s.io"]
    resources: [ingresses]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["platform.steward.sh"]
    resources: [applications]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: ["policy"]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, deletecollection, get, list, patch, update, watch]
  - apiGroups: [""]
    resources: [pods/attach, pods/exec, pods/portforward]
    verbs: [create, get]
  - apiGroups: [""]
    resources: [events, limitranges, namespaces, pods/log, resourcequotas]
    verbs: [get, list, watch]
  - apiGroups: ["apps"]
    resources: [controllerrevisions, daemonsets, replicasets]
    verbs: [get, list, watch]
  - apiGroups: ["barmancloud.cnpg.io"]
    resources: [objectstores]
    verbs: [get, list, watch]
  - apiGroups: ["cert-manager.io"]
    resources: [certificates]
    verbs: [get, list, watch]
  - apiGroups: ["cilium.io"]
    resources: [ciliumnetworkpolicies]
    verbs: [get, list, watch]
  - apiGroups: ["databases.spotahome.com"]
    resources: [redisfailovers]
    verbs: [get, list, watch]
  - apiGroups: ["discovery.k8s.io"]
    resources: [endpointslices]
    verbs: [get, list, watch]
  - apiGroups: ["events.k8s.io"]
    resources: [events]
    verbs: [get, list, watch]
  - apiGroups: ["metrics.k8s.io"]
    resources: [pods]
    verbs: [get, list, watch]
  - apiGroups: ["monitoring.coreos.com"]
    resources: [alertmanagerconfigs, podmonitors, probes, prometheusrules, servicemonitors]
    verbs: [get, list, watch]
  - apiGroups: ["networking.k8s.io"]
    resources: [networkpolicies]
    verbs: [get, list, watch]
  - apiGroups: ["postgresql.cnpg.io"]
    resources: [backups, clusters, databases, scheduledbackups]
    verbs: [get, list, watch]
  - apiGroups: ["rabbitmq.com"]
    resources: [rabbitmqclusters]
    verbs: [get, list, watch]
  - apiGroups: ["terdut.ryuvia.com"]
    resources: [terdutalertsources]
    verbs: [get, list, watch]
---
# For people with an idea. The admission policies keep them from the Apps of others.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-user
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
rules:
  - apiGroups: [tendtech.io]
    resources: [apps]
    verbs: [create, delete, get, list, patch, update, watch]
  - apiGroups: [tendtech.io]
    resources: [appclasses]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: terdut-operator-tend-apps
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-tend-apps
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: tend-system
---
# The lease of the replica that works, and the Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-tend-leader-election
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
rules:
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - get
    - update
  - apiGroups:
    - ""
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: terdut-operator-tend-leader-election
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: terdut-operator-tend-leader-election
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: tend-system
---
apiVersion: v1
kind: Service
metadata:
  name: terdut-operator-tend-metrics
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  # Headless, so that Prometheus reads every replica.
  clusterIP: None
  selector:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
      protocol: TCP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: terdut-operator-tend
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
    terdut.ryuvia.com/module: tend
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: terdut-operator-tend
      app.kubernetes.io/instance: terdut-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: terdut-operator
        app.kubernetes.io/name: terdut-operator-tend
      annotations:
        kubectl.kubernetes.io/default-container: operator
    spec:
      serviceAccountName: terdut-operator-tend
      automountServiceAccountToken: true
      # Time to finish running calls and to release the lease.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: "git.ryuvia.com/niklas/terdut-operator:v0.10.0"
          args:
            # Only the replica with the lease works; during an update, the new one waits for it.
            - --leader-elect
            - --modules=tend
            - --metrics-bind-address=:8080
          env:
            - name: GOMEMLIMIT
              valueFrom:
                resourceFieldRef:
                  divisor: "1"
                  resource: limits.memory
          ports:
            - name: metrics
              containerPort: 8080
              protocol: TCP
            - name: probes
              containerPort: 8081
              protocol: TCP
          livenessProbe:
            httpGet:
              path: /healthz
              port: probes
            initialDelaySeconds: 15
            periodSeconds: 20
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            periodSeconds: 10
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 20m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
      tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 30
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 30
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/instance: terdut-operator
              app.kubernetes.io/name: terdut-operator-tend
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
---
# Who created an App, and who asked for its promotion, is who the API server says.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE]}
  variables:
    - name: creator
      expression: >-
        request.operation == 'CREATE' ? request.userInfo.username : oldObject.spec.?requestedBy.orValue('')
    - name: promoter
      expression: >-
        request.operation == 'UPDATE'
        && string(oldObject.spec.?promotion.?request.orValue('')) == string(object.spec.?promotion.?request.orValue(''))
        && oldObject.spec.?promotion.?image == object.spec.?promotion.?image
        ? oldObject.spec.?promotion.?requestedBy.orValue('') : request.userInfo.username
  validations:
    - expression: >-
        object.spec.?requestedBy.orValue('') == variables.creator || authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
      messageExpression: >-
        'spec.requestedBy is who creates the App: set it to "' + variables.creator + '"'
    - expression: >-
        !has(object.spec.promotion) || object.spec.promotion.?requestedBy.orValue('') == variables.promoter || authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
      messageExpression: >-
        'spec.promotion.requestedBy is who asks for the promotion: set it to "' + variables.promoter + '"'
---
# An App belongs to its owner. The operator may administer all of them.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE, DELETE]}
  matchConditions:
    # The garbage collector, which removes finalizers of its own.
    - name: not-kubernetes
      expression: >-
        !('system:serviceaccounts:kube-system' in request.userInfo.groups || request.userInfo.username == 'system:kube-controller-manager')
    - name: not-administrators
      expression: >-
        !authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
  variables:
    - name: owner
      expression: >-
        oldObject.spec.?owner.?user.orValue(oldObject.spec.?requestedBy.orValue(''))
  validations:
    - expression: >-
        request.operation == 'CREATE' || request.userInfo.username == variables.owner
        || oldObject.spec.?owner.?group.orValue('') in request.userInfo.groups
      messageExpression: >-
        'App ' + request.name + ' belongs to ' + variables.owner + ': only the owner, and who may administer Apps, can change or delete it'
      reason: Forbidden
    - expression: >-
        request.operation != 'DELETE' || oldObject.spec.?deletionPolicy.orValue('Retain') == 'Delete'
      message: >-
        with the deletion policy Retain, the sandbox would run on without a budget: set spec.deletionPolicy to Delete, or ask the platform team
      reason: Forbidden
    # An App that Tend stored has no class yet.
    - expression: >-
        request.operation != 'UPDATE' || !has(oldObject.spec.classRef) || object.spec.classRef == oldObject.spec.classRef
      messageExpression: >-
        'classRef cannot change: set it to ' + oldObject.spec.classRef.name + ', or ask the platform team to move the App to another class'
      reason: Forbidden
    # Without its finalizer, or with an owner that does not exist, an App would go and its sandbox run on.
    - expression: >-
        request.operation == 'DELETE' || (request.operation == 'CREATE' ? !has(object.metadata.ownerReferences) :
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?finalizers == oldObject.metadata.?finalizers)
      message: >-
        finalizers and ownerReferences of an App keep its sandbox from running on without a budget: leave them as they are
      reason: Forbidden
    - expression: >-
        request.operation == 'DELETE' || object.metadata.?annotations.orValue({}).all(key, !key.startsWith('tendtech.io/') || key == 'tendtech.io/reconcile'
        || object.metadata.annotations[key] in ['', request.operation == 'CREATE' ? '' : oldObject.metadata.?annotations[?key].orValue('')])
      message: >-
        annotations of tendtech.io, such as paused, or resume with a date, turn off the budget or report builds: ask the platform team to set them
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || ['tendtech.io/hold', 'tendtech.io/paused'].all(key,
        oldObject.metadata.?annotations[?key].orValue('') in ['', object.metadata.?annotations[?key].orValue('')])
      message: >-
        the annotations tendtech.io/hold and tendtech.io/paused belong to the platform team: keep them, or ask it to remove them
      reason: Forbidden
---
# By a name, an Ingress controller would lead people past the perimeter; by an address, nodes would send the traffic of others here.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-services
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {tendtech.io/env: sandbox}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [services], operations: [CREATE, UPDATE]}
  validations:
    - expression: >-
        object.spec.?type.orValue('') != 'ExternalName' && size(object.spec.?externalIPs.orValue([])) == 0
      message: >-
        a Service in a sandbox leads to pods of the sandbox: remove externalIPs, and choose another type than ExternalName
      reason: Forbidden
---
# Of two routes with one host name the older wins, and a longer path always does: a sandbox could take the traffic of production.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-hostnames
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {tendtech.io/env: sandbox}
    resourceRules:
      - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], resources: [httproutes], operations: [CREATE, UPDATE]}
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], resources: [ingresses], operations: [CREATE, UPDATE]}
      - {apiGroups: [platform.steward.sh], apiVersions: ["*"], resources: [applications], operations: [CREATE, UPDATE]}
  matchConditions:
    # What is older than the domain can still be suspended and deleted.
    - name: routing-changes
      expression: >-
        request.operation == 'CREATE' ||
        (request.kind.kind == 'Application' ? dyn(object).spec.?route != dyn(oldObject).spec.?route : object.spec != oldObject.spec)
  variables:
    - name: domain
      expression: >-
        namespaceObject.metadata.?annotations[?'tendtech.io/domain'].orValue('')
    - name: spec
      expression: dyn(object.spec)
    # An empty name stands for a rule that matches every host.
    - name: hosts
      expression: >-
        request.kind.kind == 'Application' ? variables.spec.?route.?hostnames.orValue([]) :
        request.kind.kind == 'HTTPRoute' ? (size(variables.spec.?hostnames.orValue([])) > 0 ? variables.spec.hostnames : ['']) :
        has(variables.spec.defaultBackend) ? [''] : variables.spec.?rules.orValue([]).map(rule, rule.?host.orValue(''))
    # The hosts that the request adds to spec.tls of an Ingress. cert-manager would issue their certificate to the owner.
    - name: certificates
      expression: >-
        variables.spec.?tls.orValue([]).map(tls, tls.?hosts.orValue([]).filter(host, request.operation == 'CREATE'
        || !dyn(oldObject.spec).?tls.orValue([]).exists(old, host in old.?hosts.orValue([]))))
  validations:
    - expression: >-
        variables.domain == '' || variables.hosts.all(host, ('.' + host).endsWith('.' + variables.domain))
      messageExpression: >-
        'this sandbox routes only under ' + variables.domain + ': name each host, such as web.' + variables.domain
      reason: Forbidden
    - expression: >-
        variables.domain == '' || request.kind.kind != 'Ingress'
        || variables.certificates.all(hosts, hosts.all(host, ('.' + host).endsWith('.' + variables.domain)))
      messageExpression: >-
        'this sandbox routes only under ' + variables.domain + ': remove the other hosts from spec.tls'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  policyName: terdut-operator-tend-names
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  policyName: terdut-operator-tend-owner
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-services
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  policyName: terdut-operator-tend-services
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-hostnames
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.10.0"
spec:
  policyName: terdut-operator-tend-hostnames
  validationActions: [Deny]
