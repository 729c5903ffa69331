---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.10.0
  name: apps.tendtech.io
spec:
  group: tendtech.io
  names:
    kind: App
    listKind: AppList
    plural: apps
    shortNames:
    - tapp
    singular: app
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      priority: 1
      type: string
    - jsonPath: .status.state
      name: State
      type: string
    - jsonPath: .status.costStatus.state
      name: Cost
      type: string
    - jsonPath: .status.url
      name: URL
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .spec.expiry
      name: Expiry
      type: string
    - jsonPath: .spec['owner.user','requestedBy']
      name: Owner
      priority: 1
      type: string
    - jsonPath: .spec.classRef.name
      name: Class
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          App is a sandbox for one idea: a namespace with a network perimeter, a quota and a budget,
          and a reviewed way to production.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is the desired state.
            properties:
              classRef:
                description: |-
                  classRef names the AppClass with the rules of the platform team. Changing it keeps the namespace and its data.
                  An admission policy of the chart allows that only with the verb administer.
                properties:
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              dataScopes:
                description: dataScopes are the data that the App works with.
                items:
                  description: DataScope is a set of data, as the data gateway names
                    it.
                  properties:
                    access:
                      default: ReadOnly
                      description: access to the data.
                      enum:
                      - ReadOnly
                      - ReadWrite
                      type: string
                    name:
                      description: name of the data, such as invoices.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                      type: string
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              deletionPolicy:
                default: Retain
                description: deletionPolicy is what happens to the namespace when
                  the App is deleted.
                enum:
                - Retain
                - Delete
                type: string
              expiry:
                description: 'expiry is when the sandbox is suspended: a time, or
                  a date for its beginning in UTC. It can be changed at any time.'
                type: string
                x-kubernetes-validations:
                - message: expiry is a time such as 2027-03-31T12:00:00Z, or a date
                    such as 2027-03-31
                  rule: 'self.matches(''^[-0-9]{10}(T|$)'') && timestamp(size(self)
                    == 10 ? self + ''T00:00:00Z'' : self) > timestamp(''1970-01-01T00:00:00Z'')'
              owner:
                description: 'owner may use the sandbox. Default: who created the
                  App.'
                properties:
                  group:
                    description: group as the API server knows it.
                    maxLength: 253
                    type: string
                  user:
                    description: user as the API server knows them.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - user
                type: object
              promotion:
                description: promotion asks for a way to production. It needs owner,
                  expiry, purpose and dataScopes.
                properties:
                  image:
                    description: |-
                      image is promoted in place of the latest build: one from any CI, or an earlier one. The AppClass must
                      list its registry. Another image is a new request.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: image needs its digest, such as registry.example.com/shop@sha256:<64
                        hex digits>
                      rule: self.matches('^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$')
                        && !self.contains('..')
                  request:
                    description: request is any text or integer. Another one is a
                      new request, with the latest build.
                    maxLength: 63
                    minLength: 1
                    x-kubernetes-int-or-string: true
                  requestedBy:
                    description: requestedBy is who asked. An admission policy of
                      the chart sets it.
                    maxLength: 253
                    type: string
                required:
                - request
                type: object
              purpose:
                description: 'purpose is what the App is for. A person must say it:
                  there is no default.'
                properties:
                  decisionsAboutPeople:
                    description: decisionsAboutPeople is true if the App takes part
                      in decisions about people.
                    type: boolean
                  summary:
                    description: summary in a sentence.
                    maxLength: 500
                    minLength: 1
                    type: string
                required:
                - decisionsAboutPeople
                - summary
                type: object
              requestedBy:
                description: requestedBy is who created the App. An admission policy
                  of the chart sets it.
                maxLength: 253
                type: string
              resourceCaps:
                description: 'resourceCaps are limits of the sandbox. Default: those
                  of the AppClass.'
                properties:
                  cpu:
                    description: cpu of all pods together.
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: cpu is a number of cores such as 4, "0.5" or 500m
                      rule: 'type(self) == int ? self > 0 : isQuantity(self) && quantity(self).isGreaterThan(quantity(''0''))'
                  memory:
                    description: memory of all pods together.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'memory is a size such as 512Mi or 8Gi: 512m is half
                        a byte, and a number without a unit counts bytes'
                      optionalOldSelf: true
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('1Mi'))
                        || oldSelf.hasValue() && oldSelf.value() == self
                  monthlyCost:
                    description: monthlyCost is the budget for a calendar month, in
                      the currency of OpenCost.
                    maxLength: 16
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: monthlyCost is a number without a currency, such as
                        150 or "99.50"
                      rule: 'type(self) == int ? self > 0 : self.matches(''^[0-9]+([.][0-9]+)?$'')
                        && double(self) > 0.0'
                  pods:
                    description: pods is the number of pods.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                  storage:
                    description: storage of all volumes together.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage is a size such as 20Gi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))
                type: object
              suspended:
                description: suspended stops everything that runs in the sandbox.
                type: boolean
            required:
            - classRef
            type: object
            x-kubernetes-validations:
            - fieldPath: .owner
              message: a promotion needs an owner
              reason: FieldValueRequired
              rule: '!has(self.promotion) || has(self.owner)'
            - fieldPath: .expiry
              message: a promotion needs an expiry
              reason: FieldValueRequired
              rule: '!has(self.promotion) || has(self.expiry)'
            - fieldPath: .dataScopes
              message: a promotion needs dataScopes
              reason: FieldValueRequired
              rule: '!has(self.promotion) || has(self.dataScopes) && size(self.dataScopes)
                > 0'
            - fieldPath: .purpose
              message: a promotion needs a purpose
              reason: FieldValueRequired
              rule: '!has(self.promotion) || has(self.purpose)'
          status:
            default: {}
            description: status is the observed state.
            properties:
              attestationRefs:
                description: attestationRefs are the attestations of the last build.
                items:
                  maxLength: 512
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: |-
                  conditions are Ready, those of the parts of the sandbox, Running, Build, Promotion and
                  CostKnown.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              costStatus:
                description: costStatus is what the sandbox costs.
                properties:
                  days:
                    description: days are the last days with their cost, the latest
                      one first.
                    items:
                      description: Day is what a sandbox cost on a day.
                      properties:
                        amount:
                          description: amount in the currency of OpenCost.
                          maxLength: 32
                          type: string
                        closed:
                          description: closed is true if the amount was read after
                            the end of the day.
                          type: boolean
                        date:
                          description: date in UTC, such as 2026-12-17.
                          maxLength: 10
                          type: string
                        others:
                          description: others is what all other namespaces cost on
                            that day, once it is closed.
                          maxLength: 32
                          type: string
                      required:
                      - amount
                      - date
                      type: object
                    maxItems: 40
                    type: array
                    x-kubernetes-list-map-keys:
                    - date
                    x-kubernetes-list-type: map
                  exceededAt:
                    description: exceededAt is when the budget was spent for the first
                      time.
                    format: date-time
                    type: string
                  limit:
                    description: limit is the budget for the month.
                    maxLength: 32
                    type: string
                  month:
                    description: month that the cost is for, such as 2026-12.
                    maxLength: 7
                    type: string
                  spent:
                    description: spent in this month.
                    maxLength: 32
                    type: string
                  state:
                    description: state is normal, warning-75, warning-90, exceeded,
                      suspended or unknown.
                    maxLength: 32
                    type: string
                  warning75At:
                    description: warning75At is when 75 % of the budget were spent.
                    format: date-time
                    type: string
                  warning90At:
                    description: warning90At is when 90 % of the budget were spent.
                    format: date-time
                    type: string
                required:
                - state
                type: object
              expiryWarning:
                description: expiryWarning is the last warning, in days before the
                  expiry.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              observedGeneration:
                default: -1
                description: observedGeneration is the last generation that was applied;
                  -1 before the first.
                format: int64
                type: integer
              production:
                description: production is what the base branch had when it was last
                  read. It is not read during a review.
                properties:
                  answersDigest:
                    description: answersDigest identifies the purpose and the data
                      scopes in the evidence.
                    maxLength: 64
                    type: string
                  image:
                    description: image is that of the Application, or that of the
                      evidence if there is no Application.
                    maxLength: 512
                    type: string
                type: object
              promotion:
                description: promotion is the last request that was accepted.
                properties:
                  answers:
                    description: answers are those of the spec when the request was
                      accepted.
                    properties:
                      dataScopes:
                        description: dataScopes are the data that the App works with.
                        items:
                          description: DataScope is a set of data, as the data gateway
                            names it.
                          properties:
                            access:
                              default: ReadOnly
                              description: access to the data.
                              enum:
                              - ReadOnly
                              - ReadWrite
                              type: string
                            name:
                              description: name of the data, such as invoices.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                          required:
                          - name
                          type: object
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: atomic
                      purpose:
                        description: purpose is what the App is for.
                        properties:
                          decisionsAboutPeople:
                            description: decisionsAboutPeople is true if the App takes
                              part in decisions about people.
                            type: boolean
                          summary:
                            description: summary in a sentence.
                            maxLength: 500
                            minLength: 1
                            type: string
                        required:
                        - decisionsAboutPeople
                        - summary
                        type: object
                    type: object
                  approvedBy:
                    description: approvedBy are the people who approved the proposed
                      files.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  approverGroup:
                    description: approverGroup is the team that was asked for a review.
                    maxLength: 253
                    type: string
                  branch:
                    description: branch of the commit.
                    maxLength: 128
                    type: string
                  decidedAt:
                    description: decidedAt is when it was merged or closed.
                    format: date-time
                    type: string
                  decidedBy:
                    description: decidedBy is who merged.
                    maxLength: 253
                    type: string
                  decision:
                    description: decision is Merged, Closed or EvidenceChanged; empty
                      during the review.
                    maxLength: 32
                    type: string
                  declaredImage:
                    description: declaredImage is spec.promotion.image of the request.
                    maxLength: 512
                    type: string
                  digest:
                    description: digest identifies the proposed files. Any commit
                      with these files counts.
                    maxLength: 64
                    type: string
                  number:
                    description: number of the pull request.
                    format: int64
                    type: integer
                  path:
                    description: path is the folder that the commit changes.
                    maxLength: 1200
                    type: string
                  repository:
                    description: repository of the branch.
                    maxLength: 200
                    type: string
                  request:
                    description: request is that of the spec.
                    maxLength: 63
                    type: string
                  requestedAt:
                    description: requestedAt is when the request was accepted.
                    format: date-time
                    type: string
                  requestedBy:
                    description: requestedBy is who asked.
                    maxLength: 253
                    type: string
                  snapshot:
                    description: snapshot is the build that is promoted. A later build
                      does not change it.
                    properties:
                      attestation:
                        description: attestation is the digest of the attestation.
                        maxLength: 512
                        type: string
                      builtAt:
                        description: builtAt is when the build ended. A declared image
                          has none.
                        format: date-time
                        type: string
                      image:
                        description: image with its digest.
                        maxLength: 512
                        type: string
                      model:
                        description: model that generated the App.
                        maxLength: 512
                        type: string
                      promptHash:
                        description: promptHash is the hash of the prompt that the
                          App was generated from.
                        maxLength: 512
                        type: string
                      startedAt:
                        description: startedAt is when the build began. The build
                          that began last is the latest.
                        format: date-time
                        type: string
                    required:
                    - attestation
                    - image
                    - model
                    - promptHash
                    type: object
                  snapshotRef:
                    description: snapshotRef is the commit with the evidence.
                    maxLength: 64
                    type: string
                  url:
                    description: url of the pull request.
                    maxLength: 512
                    type: string
                  warning:
                    description: |-
                      warning says what the pull request leaves out, which other files were merged with it, and what the operator
                      did not do in Git.
                    maxLength: 512
                    type: string
                required:
                - branch
                - request
                - requestedAt
                - snapshot
                type: object
              reconciled:
                description: reconciled is the last value of the annotation tendtech.io/reconcile
                  that was handled.
                maxLength: 256
                type: string
              sandboxArtifact:
                description: sandboxArtifact is the last successful build.
                properties:
                  attestation:
                    description: attestation is the digest of the attestation.
                    maxLength: 512
                    type: string
                  builtAt:
                    description: builtAt is when the build ended. A declared image
                      has none.
                    format: date-time
                    type: string
                  image:
                    description: image with its digest.
                    maxLength: 512
                    type: string
                  model:
                    description: model that generated the App.
                    maxLength: 512
                    type: string
                  promptHash:
                    description: promptHash is the hash of the prompt that the App
                      was generated from.
                    maxLength: 512
                    type: string
                  startedAt:
                    description: startedAt is when the build began. The build that
                      began last is the latest.
                    format: date-time
                    type: string
                required:
                - attestation
                - image
                - model
                - promptHash
                type: object
              state:
                description: state is Sandbox, InReview, Promoted or Rejected.
                maxLength: 32
                type: string
              suspension:
                description: suspension is why and since when nothing runs in the
                  sandbox.
                properties:
                  reason:
                    description: reason is Requested, Expired or BudgetExceeded.
                    maxLength: 32
                    type: string
                  since:
                    description: since is when it began.
                    format: date-time
                    type: string
                required:
                - reason
                - since
                type: object
              url:
                description: url is where the idea runs.
                maxLength: 512
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name becomes the name of a namespace and of an Application:
            use at most 40 lower case letters, digits and ''-'', beginning with a
            letter'
          rule: size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.classRef
          message: 'classRef cannot change until the App has the condition ClassReady:
            upgrade module tend to 0.7 or later, and resume the App if it is paused'
          rule: '!has(oldSelf.spec.classRef) || self.spec.classRef == oldSelf.spec.classRef
            || !has(oldSelf.status) || !has(oldSelf.status.conditions) || oldSelf.status.conditions.exists(c,
            c.type == ''ClassReady'')'
    served: true
    storage: true
    subresources:
      status: {}
