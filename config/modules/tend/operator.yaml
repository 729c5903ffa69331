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
    app.kubernetes.io/version: "v0.12.0"
# The operator's Deployment mounts the token explicitly. Other pods that use this account do not mount it by default.
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: terdut-operator-tend-apps
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
    - rbac.authorization.k8s.io
    resourceNames:
    - tend-owner
    resources:
    - rolebindings
    verbs:
    - delete
  - apiGroups:
    - scheduling.k8s.io
    resources:
    - priorityclasses
    verbs:
    - list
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
# The operator grants this role to the owner of a sandbox, in the namespace of that sandbox. It is based on the built-in
# edit role. It omits the permissions that would let the owner open the network perimeter, raise the quota, use the
# permissions of others, or start workloads that a suspension does not stop.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-sandbox-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
# This role lets users create and manage Apps. The admission policies prevent them from changing other users' Apps.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: tend-user
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: terdut-operator-tend-apps
subjects:
  - kind: ServiceAccount
    name: terdut-operator-tend
    namespace: tend-system
---
# This role lets the operator manage its leader election lease and record Events about it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: terdut-operator-tend-leader-election
  namespace: tend-system
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
spec:
  # The Service is headless so that Prometheus scrapes every replica.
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
    app.kubernetes.io/version: "v0.12.0"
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
          image: "git.ryuvia.com/niklas/terdut-operator:v0.12.0"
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
# Ensures that the requestedBy fields of an App name the authenticated users who created it and requested its promotion.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
        'spec.requestedBy must be the user who creates the App. Set it to "' + variables.creator + '"'
    - expression: >-
        !has(object.spec.promotion) || object.spec.promotion.?requestedBy.orValue('') == variables.promoter || authorizer.group('tendtech.io').resource('apps').check('administer').allowed()
      messageExpression: >-
        'spec.promotion.requestedBy must be the user who requests the promotion. Set it to "' + variables.promoter + '"'
---
# Allows only the owner to change or delete an App. Users with the administer verb on Apps, including the operator, are
# exempt.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-owner
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE, DELETE]}
  matchConditions:
    # Exempts Kubernetes controllers, because the garbage collector must be able to remove its own finalizers.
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
        'App ' + request.name + ' belongs to ' + variables.owner
        + '. Only its owner, members of spec.owner.group and App administrators can change or delete it'
      reason: Forbidden
    # An App that was stored by the original Tend operator has no classRef yet, so its class may be set once.
    - expression: >-
        request.operation != 'UPDATE' || !has(oldObject.spec.classRef) || object.spec.classRef == oldObject.spec.classRef
      messageExpression: >-
        'you cannot change spec.classRef. Set it back to ' + oldObject.spec.classRef.name
        + ', or ask the platform team to move the App to another class'
      reason: Forbidden
    # If an App lost its finalizer, or had an owner reference to a missing object, the App could disappear while its
    # sandbox keeps running.
    - expression: >-
        request.operation == 'DELETE' || (request.operation == 'CREATE' ? !has(object.metadata.ownerReferences) :
        object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && object.metadata.?finalizers == oldObject.metadata.?finalizers)
      message: >-
        you cannot set ownerReferences on an App or change its finalizers, because the App could then be deleted while
        its sandbox keeps running without a budget. Leave both fields unchanged
      reason: Forbidden
    - expression: >-
        request.operation == 'DELETE' || object.metadata.?annotations.orValue({}).all(key, !key.startsWith('tendtech.io/') || key == 'tendtech.io/reconcile'
        || object.metadata.annotations[key] in ['', request.operation == 'CREATE' ? '' : oldObject.metadata.?annotations[?key].orValue('')])
      message: >-
        you cannot set a value for a tendtech.io annotation other than tendtech.io/reconcile. These annotations describe
        builds or can disable the budget, as tendtech.io/paused and a date in tendtech.io/resume do. Undo the change,
        or ask the platform team to set the annotation
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || ['tendtech.io/hold', 'tendtech.io/paused'].all(key,
        oldObject.metadata.?annotations[?key].orValue('') in ['', object.metadata.?annotations[?key].orValue('')])
      message: >-
        only the platform team can change or remove the tendtech.io/hold and tendtech.io/paused annotations. Keep their
        current values, or ask the platform team to remove them
      reason: Forbidden
---
# Rejects two kinds of Service in sandboxes. With an ExternalName Service, an Ingress controller would forward requests
# to targets outside the network perimeter. With externalIPs, nodes would send traffic that is meant for other
# destinations to the sandbox.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-services
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
        a Service in a sandbox may only point to pods in that sandbox. Remove spec.externalIPs, and use a type other
        than ExternalName
      reason: Forbidden
---
# Restricts the routes of a sandbox to its domain, so that it cannot take over production traffic. Without a domain,
# no route is allowed. If two routes use the same hostname, the one with the longer path wins. For equal paths, the older
# route wins.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: terdut-operator-tend-hostnames
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels: {tendtech.io/env: sandbox}
    resourceRules:
      - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], resources: [httproutes], operations: [CREATE, UPDATE]}
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], resources: [ingresses], operations: [CREATE, UPDATE]}
      - {apiGroups: [platform.steward.sh], apiVersions: ["*"], resources: [applications], operations: [CREATE, UPDATE]}
  matchConditions:
    # Skips updates that do not change the routing, so that objects that predate the domain can still be suspended and
    # deleted.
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
    # An empty string in hosts represents a rule that matches every hostname.
    - name: hosts
      expression: >-
        request.kind.kind == 'Application' ? variables.spec.?route.?hostnames.orValue([]) :
        request.kind.kind == 'HTTPRoute' ? (size(variables.spec.?hostnames.orValue([])) > 0 ? variables.spec.hostnames : ['']) :
        has(variables.spec.defaultBackend) ? [''] : variables.spec.?rules.orValue([]).map(rule, rule.?host.orValue(''))
    # certificates lists the hosts that the request adds to spec.tls of an Ingress. They are checked because
    # cert-manager would issue a certificate for them to the sandbox's owner.
    - name: certificates
      expression: >-
        variables.spec.?tls.orValue([]).map(tls, tls.?hosts.orValue([]).filter(host, request.operation == 'CREATE'
        || !dyn(oldObject.spec).?tls.orValue([]).exists(old, host in old.?hosts.orValue([]))))
  validations:
    - expression: >-
        variables.domain != '' || request.kind.kind == 'Application' && !has(variables.spec.route)
      message: >-
        this sandbox cannot have routes, because its AppClass has no domain. Ask the platform team to set one
      reason: Forbidden
    - expression: >-
        variables.domain == '' || variables.hosts.all(host, ('.' + host).endsWith('.' + variables.domain))
      messageExpression: >-
        'hostnames in this sandbox must be within the domain ' + variables.domain
        + '. Specify each hostname explicitly, such as web.' + variables.domain
      reason: Forbidden
    - expression: >-
        variables.domain == '' || request.kind.kind != 'Ingress'
        || variables.certificates.all(hosts, hosts.all(host, ('.' + host).endsWith('.' + variables.domain)))
      messageExpression: >-
        'hostnames in this sandbox must be within the domain ' + variables.domain
        + '. Remove all other hosts from spec.tls'
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: terdut-operator-tend-names
  labels:
    app.kubernetes.io/name: terdut-operator-tend
    app.kubernetes.io/instance: terdut-operator
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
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
    app.kubernetes.io/version: "v0.12.0"
spec:
  policyName: terdut-operator-tend-hostnames
  validationActions: [Deny]
