{{/*
terdut.tend.admission renders the admission policies for Apps and their sandboxes. If the cluster supports
MutatingAdmissionPolicies, the API server writes the requesting user's name into the App's requestedBy fields.
Otherwise, users must set those fields themselves, and the API server validates them.
*/}}
{{- define "terdut.tend.admission" }}
{{- $name := include "terdut.fullname" . }}
{{- $writes := .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/MutatingAdmissionPolicy" }}
{{- $kind := $writes | ternary "MutatingAdmissionPolicy" "ValidatingAdmissionPolicy" }}
{{- $administers := "authorizer.group('tendtech.io').resource('apps').check('administer').allowed()" }}
---
# Ensures that the requestedBy fields of an App name the authenticated users who created it and requested its promotion.
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $name }}-names
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
spec:
  matchConstraints:
    {{- if $writes }}
    {{- /*
    The next three fields repeat the API server's defaults. If they are omitted, Argo CD reports the
    MutatingAdmissionPolicy as OutOfSync.
    */}}
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    {{- end }}
    resourceRules:
      - {apiGroups: [tendtech.io], apiVersions: ["*"], resources: [apps], operations: [CREATE, UPDATE]{{ if $writes }}, scope: "*"{{ end }}}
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
  {{- if $writes }}
  reinvocationPolicy: Never
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          Object{spec: Object.spec{requestedBy: variables.creator}}
    - patchType: ApplyConfiguration
      applyConfiguration:
        expression: >-
          has(object.spec.promotion) ? Object{spec: Object.spec{promotion: Object.spec.promotion{requestedBy: variables.promoter}}} : Object{}
  {{- else }}
  validations:
    - expression: >-
        object.spec.?requestedBy.orValue('') == variables.creator || {{ $administers }}
      messageExpression: >-
        'spec.requestedBy must be the user who creates the App. Set it to "' + variables.creator + '"'
    - expression: >-
        !has(object.spec.promotion) || object.spec.promotion.?requestedBy.orValue('') == variables.promoter || {{ $administers }}
      messageExpression: >-
        'spec.promotion.requestedBy must be the user who requests the promotion. Set it to "' + variables.promoter + '"'
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $name }}-names
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-names
  {{- if not $writes }}
  validationActions: [Deny]
  {{- end }}
---
# Allows only the owner to change or delete an App. Users with the administer verb on Apps, including the operator, are
# exempt.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-owner
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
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
        !{{ $administers }}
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-owner
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-owner
  validationActions: [Deny]
---
# Rejects two kinds of Service in sandboxes. With an ExternalName Service, an Ingress controller would forward requests
# to targets outside the network perimeter. With externalIPs, nodes would send traffic that is meant for other
# destinations to the sandbox.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-services
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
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
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-services
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-services
  validationActions: [Deny]
---
# Restricts the routes of a sandbox to its domain, so that it cannot take over production traffic. Without a domain,
# no route is allowed. If two routes use the same hostname, the one with the longer path wins. For equal paths, the older
# route wins.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-hostnames
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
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
  name: {{ $name }}-hostnames
  labels:
    {{- include "terdut.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}-hostnames
  validationActions: [Deny]
{{- end }}
