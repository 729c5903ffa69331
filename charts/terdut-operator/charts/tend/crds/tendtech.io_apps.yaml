---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.12.0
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
          App is a sandbox for trying out an idea. It provides a namespace with network policies, a quota and a budget. The
          service in the sandbox can be promoted to production through a reviewed pull request.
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
            description: spec is the desired state of the App.
            properties:
              classRef:
                description: |-
                  classRef names the AppClass that contains the platform team's rules for this sandbox. Changing it keeps the
                  namespace and its data. An admission policy in the Helm chart only allows the change for users who have the RBAC
                  verb administer.
                properties:
                  name:
                    description: name is the name of the referenced object.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              dataScopes:
                description: dataScopes lists the data sets that the App works with.
                  At least one is required for a promotion.
                items:
                  description: DataScope is a data set that an App accesses through
                    the data gateway of its AppClass.
                  properties:
                    access:
                      default: ReadOnly
                      description: access is the level of access that the App needs
                        to the data set. Defaults to ReadOnly.
                      enum:
                      - ReadOnly
                      - ReadWrite
                      type: string
                    name:
                      description: name is the name of the data set at the data gateway,
                        such as invoices.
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
                description: |-
                  deletionPolicy determines what happens to the sandbox's namespace when the App is deleted. Retain stops its
                  workloads and removes the owner's access, but keeps the namespace and its data. Delete removes the namespace with
                  all its data. Defaults to Retain.
                enum:
                - Retain
                - Delete
                type: string
              expiry:
                description: |-
                  expiry is the time at which the sandbox is suspended. A date without a time means the start of that day in UTC.
                  You can change it at any time. By default, the sandbox does not expire.
                type: string
                x-kubernetes-validations:
                - message: expiry must be a time such as 2027-03-31T12:00:00Z, or
                    a date such as 2027-03-31
                  rule: 'self.matches(''^[-0-9]{10}(T|$)'') && timestamp(size(self)
                    == 10 ? self + ''T00:00:00Z'' : self) > timestamp(''1970-01-01T00:00:00Z'')'
              owner:
                description: owner is the user, and optionally the group, that may
                  use the sandbox. Defaults to the user in requestedBy.
                properties:
                  group:
                    description: group is a Kubernetes group whose members get the
                      same access as the owner.
                    maxLength: 253
                    type: string
                  user:
                    description: user is the Kubernetes username of the owner.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - user
                type: object
              promotion:
                description: |-
                  promotion requests a pull request that adds the sandbox's service to the production repository. It requires
                  owner, expiry, purpose and dataScopes.
                properties:
                  image:
                    description: |-
                      image is an image to promote instead of the latest build, for example one from another CI system or an earlier
                      version. Its registry must be listed in production.registries of the AppClass. Changing it starts a new request.
                    maxLength: 512
                    type: string
                    x-kubernetes-validations:
                    - message: image must include a digest, such as registry.example.com/shop@sha256:<64
                        hex digits>
                      rule: self.matches('^[a-z0-9][-a-zA-Z0-9._:/]*@sha256:[0-9a-f]{64}$')
                        && !self.contains('..')
                  request:
                    description: |-
                      request identifies the promotion request with any string or integer. Changing it starts a new request, which uses
                      the latest build.
                    maxLength: 63
                    minLength: 1
                    x-kubernetes-int-or-string: true
                  requestedBy:
                    description: requestedBy is the user who requested the promotion.
                      An admission policy in the Helm chart sets it.
                    maxLength: 253
                    type: string
                required:
                - request
                type: object
              purpose:
                description: |-
                  purpose describes what the App is for. It has no default, because a person must provide it. It is required for a
                  promotion.
                properties:
                  decisionsAboutPeople:
                    description: decisionsAboutPeople is true if the App takes part
                      in making decisions about people.
                    type: boolean
                  summary:
                    description: summary describes the purpose of the App in one sentence.
                    maxLength: 500
                    minLength: 1
                    type: string
                required:
                - decisionsAboutPeople
                - summary
                type: object
              requestedBy:
                description: requestedBy is the user who created the App. An admission
                  policy in the Helm chart sets it.
                maxLength: 253
                type: string
              resourceCaps:
                description: |-
                  resourceCaps sets the resource limits and the budget of the sandbox. Each value defaults to the one in the
                  AppClass, which is also the maximum.
                properties:
                  cpu:
                    description: |-
                      cpu limits the total CPU of all pods in the sandbox. If the AppClass sets quotaOn to Requests, it limits only
                      their requests.
                    maxLength: 32
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: cpu must be a positive number of cores, such as 4,
                        "0.5" or 500m
                      rule: 'type(self) == int ? self > 0 : isQuantity(self) && quantity(self).isGreaterThan(quantity(''0''))'
                  memory:
                    description: |-
                      memory limits the total memory of all pods in the sandbox. If the AppClass sets quotaOn to Requests, it limits only
                      their requests.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: 'memory must be a size such as 512Mi or 8Gi. Check
                        the unit: 512m means about half a byte, and a number without
                        a unit means bytes'
                      optionalOldSelf: true
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('1Mi'))
                        || oldSelf.hasValue() && oldSelf.value() == self
                  monthlyCost:
                    description: monthlyCost is the budget for a calendar month, in
                      the currency that OpenCost uses.
                    maxLength: 16
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: monthlyCost must be a positive number without a currency,
                        such as 150 or "99.50"
                      rule: 'type(self) == int ? self > 0 : self.matches(''^[0-9]+([.][0-9]+)?$'')
                        && double(self) > 0.0'
                  pods:
                    description: pods limits the number of pods in the sandbox.
                    format: int32
                    maximum: 10000
                    minimum: 1
                    type: integer
                  storage:
                    description: storage limits the total size of all persistent volumes
                      in the sandbox.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage must be a size such as 20Gi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))
                type: object
              suspended:
                description: suspended stops everything that runs in the sandbox.
                  Persistent volumes are kept. Defaults to false.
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
            description: status is the state of the App as last observed by the operator.
            properties:
              attestationRefs:
                description: attestationRefs lists the attestations of the latest
                  build.
                items:
                  maxLength: 512
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions contains Ready, Running, Build, Promotion
                  and CostKnown, and a condition for each part of the sandbox.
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
                description: costStatus describes the cost of the sandbox in relation
                  to its budget.
                properties:
                  days:
                    description: days lists the cost of each recent day, with the
                      most recent day first.
                    items:
                      description: Day contains the cost of a sandbox on one day.
                      properties:
                        amount:
                          description: amount is the cost of the sandbox on that day,
                            in the currency that OpenCost uses.
                          maxLength: 32
                          type: string
                        closed:
                          description: closed is true if the amount was read after
                            the day had ended.
                          type: boolean
                        date:
                          description: date is the day in UTC, such as 2026-12-17.
                          maxLength: 10
                          type: string
                        others:
                          description: |-
                            others is the total cost of all other namespaces on that day. It is set once the costs have been read after the
                            end of the day.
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
                    description: exceededAt is when the month's cost first reached
                      the full budget.
                    format: date-time
                    type: string
                  limit:
                    description: limit is the budget for the month.
                    maxLength: 32
                    type: string
                  month:
                    description: month is the calendar month that the cost refers
                      to, such as 2026-12.
                    maxLength: 7
                    type: string
                  spent:
                    description: spent is the amount that the sandbox has cost so
                      far in this month.
                    maxLength: 32
                    type: string
                  state:
                    description: |-
                      state shows how the month's cost compares to the budget: normal, warning-75, warning-90, exceeded, suspended or
                      unknown.
                    maxLength: 32
                    type: string
                  warning75At:
                    description: warning75At is when the month's cost reached 75%
                      of the budget.
                    format: date-time
                    type: string
                  warning90At:
                    description: warning90At is when the month's cost reached 90%
                      of the budget.
                    format: date-time
                    type: string
                required:
                - state
                type: object
              expiryWarning:
                description: |-
                  expiryWarning records the most recent warning about the upcoming expiry, as the number of days before the expiry
                  at which that warning was due.
                format: int32
                maximum: 2147483647
                minimum: -2147483648
                type: integer
              observedGeneration:
                default: -1
                description: |-
                  observedGeneration is the last generation of the spec that the operator applied. It is -1 until the first
                  generation has been applied.
                format: int64
                type: integer
              production:
                description: |-
                  production describes the App's folder on the base branch of the production repository, as the operator last read
                  it. It is not updated while a pull request is in review.
                properties:
                  answersDigest:
                    description: |-
                      answersDigest is a hash of the purpose and the data scopes in the evidence file, which records the last
                      promotion.
                    maxLength: 64
                    type: string
                  image:
                    description: |-
                      image is the image in the folder's Application manifest. If the folder has no manifest, it is the image in the
                      evidence file, which records the last promotion.
                    maxLength: 512
                    type: string
                type: object
              promotion:
                description: promotion describes the last promotion request that the
                  operator accepted, and its outcome.
                properties:
                  answers:
                    description: answers contains the purpose and the data scopes
                      that the spec had when the request was accepted.
                    properties:
                      dataScopes:
                        description: dataScopes lists the data sets that the App works
                          with.
                        items:
                          description: DataScope is a data set that an App accesses
                            through the data gateway of its AppClass.
                          properties:
                            access:
                              default: ReadOnly
                              description: access is the level of access that the
                                App needs to the data set. Defaults to ReadOnly.
                              enum:
                              - ReadOnly
                              - ReadWrite
                              type: string
                            name:
                              description: name is the name of the data set at the
                                data gateway, such as invoices.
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
                        description: purpose describes what the App is for.
                        properties:
                          decisionsAboutPeople:
                            description: decisionsAboutPeople is true if the App takes
                              part in making decisions about people.
                            type: boolean
                          summary:
                            description: summary describes the purpose of the App
                              in one sentence.
                            maxLength: 500
                            minLength: 1
                            type: string
                        required:
                        - decisionsAboutPeople
                        - summary
                        type: object
                    type: object
                  approvedBy:
                    description: approvedBy lists the reviewers who approved the proposed
                      files.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  approverGroup:
                    description: approverGroup is the team from which the operator
                      requested a review.
                    maxLength: 253
                    type: string
                  branch:
                    description: branch is the Git branch that contains the proposed
                      commit.
                    maxLength: 128
                    type: string
                  decidedAt:
                    description: decidedAt is when the pull request was merged or
                      closed.
                    format: date-time
                    type: string
                  decidedBy:
                    description: decidedBy is the user who merged the pull request.
                    maxLength: 253
                    type: string
                  decision:
                    description: |-
                      decision is the outcome of the review: Merged, Closed, or EvidenceChanged if the pull request was merged with
                      changes that the operator did not propose. It is empty during the review.
                    maxLength: 32
                    type: string
                  declaredImage:
                    description: declaredImage is the value that spec.promotion.image
                      had when the request was accepted.
                    maxLength: 512
                    type: string
                  digest:
                    description: digest is a hash of the proposed files. Any commit
                      that contains the same files counts as the proposed change.
                    maxLength: 64
                    type: string
                  number:
                    description: number is the number of the pull request.
                    format: int64
                    type: integer
                  path:
                    description: path is the folder in the repository that the promotion
                      changes.
                    maxLength: 1200
                    type: string
                  repository:
                    description: repository is the Git repository that contains the
                      promotion branch.
                    maxLength: 200
                    type: string
                  request:
                    description: request is the value of spec.promotion.request that
                      the operator accepted.
                    maxLength: 63
                    type: string
                  requestedAt:
                    description: requestedAt is when the operator accepted the request.
                    format: date-time
                    type: string
                  requestedBy:
                    description: requestedBy is the user who requested the promotion.
                    maxLength: 253
                    type: string
                  snapshot:
                    description: snapshot describes the build that is being promoted.
                      Later builds do not change it.
                    properties:
                      attestation:
                        description: attestation is the digest of the build's attestation.
                        maxLength: 512
                        type: string
                      builtAt:
                        description: builtAt is when the build finished. It is not
                          set for an image that was specified in spec.promotion.image.
                        format: date-time
                        type: string
                      image:
                        description: image is the container image, including its digest.
                        maxLength: 512
                        type: string
                      model:
                        description: model is the name of the model that generated
                          the App.
                        maxLength: 512
                        type: string
                      promptHash:
                        description: promptHash is the hash of the prompt that the
                          App was generated from.
                        maxLength: 512
                        type: string
                      startedAt:
                        description: startedAt is when the build started. If there
                          are several builds, the one that started last counts as
                          the latest.
                        format: date-time
                        type: string
                    required:
                    - attestation
                    - image
                    - model
                    - promptHash
                    type: object
                  snapshotRef:
                    description: snapshotRef is the Git commit that contains the proposed
                      files, including the evidence file for reviewers.
                    maxLength: 64
                    type: string
                  url:
                    description: url is the address of the pull request.
                    maxLength: 512
                    type: string
                  warning:
                    description: |-
                      warning describes changes that the pull request does not include, other files that were merged with it, and any
                      Git operations that the operator did not carry out.
                    maxLength: 512
                    type: string
                required:
                - branch
                - request
                - requestedAt
                - snapshot
                type: object
              reconciled:
                description: reconciled is the last value of the tendtech.io/reconcile
                  annotation that the operator has handled.
                maxLength: 256
                type: string
              refusedPromotion:
                description: |-
                  refusedPromotion identifies the request in spec.promotion if it was made while the App was expired. That request
                  stays refused after the sandbox is extended.
                properties:
                  image:
                    description: image is the value of spec.promotion.image.
                    maxLength: 512
                    type: string
                  request:
                    description: request is the value of spec.promotion.request.
                    maxLength: 63
                    type: string
                required:
                - request
                type: object
              sandboxArtifact:
                description: sandboxArtifact describes the latest successful build
                  of the App.
                properties:
                  attestation:
                    description: attestation is the digest of the build's attestation.
                    maxLength: 512
                    type: string
                  builtAt:
                    description: builtAt is when the build finished. It is not set
                      for an image that was specified in spec.promotion.image.
                    format: date-time
                    type: string
                  image:
                    description: image is the container image, including its digest.
                    maxLength: 512
                    type: string
                  model:
                    description: model is the name of the model that generated the
                      App.
                    maxLength: 512
                    type: string
                  promptHash:
                    description: promptHash is the hash of the prompt that the App
                      was generated from.
                    maxLength: 512
                    type: string
                  startedAt:
                    description: startedAt is when the build started. If there are
                      several builds, the one that started last counts as the latest.
                    format: date-time
                    type: string
                required:
                - attestation
                - image
                - model
                - promptHash
                type: object
              state:
                description: 'state shows how far the App has progressed toward production:
                  Sandbox, InReview, Promoted or Rejected.'
                maxLength: 32
                type: string
              suspension:
                description: suspension describes why and since when the sandbox has
                  been suspended. It is only present during a suspension.
                properties:
                  reason:
                    description: 'reason is the cause of the suspension: Requested,
                      Expired or BudgetExceeded.'
                    maxLength: 32
                    type: string
                  since:
                    description: since is when the suspension began.
                    format: date-time
                    type: string
                required:
                - reason
                - since
                type: object
              url:
                description: |-
                  url is the address of the service in the sandbox, taken from the first HTTPRoute or Ingress that has a hostname.
                  It can take up to ten minutes to reflect a new or changed route.
                maxLength: 512
                type: string
              warnings:
                description: warnings lists the warnings of all conditions.
                items:
                  description: Warning is a remark about one condition. The message
                    of that condition repeats it.
                  properties:
                    code:
                      description: |-
                        code identifies the cause for programs, such as DatabaseOutOfMemory. Most warnings have no code. NormalAtFirst
                        means that the condition reports a wait that is only a problem if it lasts.
                      maxLength: 63
                      type: string
                    condition:
                      description: condition is the type of the condition that the
                        warning belongs to.
                      maxLength: 316
                      type: string
                    message:
                      description: message describes the warning. Its wording can
                        change between operator versions.
                      maxLength: 32768
                      type: string
                  required:
                  - condition
                  - message
                  type: object
                maxItems: 512
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: metadata.name is used in the names of a namespace and an Application,
            so it must begin with a letter, end with a letter or digit, and contain
            at most 40 lower case letters, digits and '-'
          rule: size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - fieldPath: .spec.classRef
          message: classRef cannot be changed until the App has the ClassReady condition.
            Upgrade the operator's tend module to version 0.7 or later, and resume
            the App if it is paused
          rule: '!has(oldSelf.spec.classRef) || self.spec.classRef == oldSelf.spec.classRef
            || !has(oldSelf.status) || !has(oldSelf.status.conditions) || oldSelf.status.conditions.exists(c,
            c.type == ''ClassReady'')'
    served: true
    storage: true
    subresources:
      status: {}
