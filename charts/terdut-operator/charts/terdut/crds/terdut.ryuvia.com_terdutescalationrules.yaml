---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.12.0
  name: terdutescalationrules.terdut.ryuvia.com
spec:
  group: terdut.ryuvia.com
  names:
    categories:
    - terdut
    kind: TerdutEscalationRule
    listKind: TerdutEscalationRuleList
    plural: terdutescalationrules
    shortNames:
    - tesc
    singular: terdutescalationrule
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .spec.teamRef.name
      name: Team
      type: string
    - jsonPath: .status.remote.teamID
      name: Team ID
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          TerdutEscalationRule is the escalation policy of a team. It defines who is paged, in which order, and how often. A
          team can have only one policy, so a second rule for the same team waits until the first rule is deleted.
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
            description: spec is the desired state of the escalation policy.
            properties:
              deletionPolicy:
                default: Orphan
                description: |-
                  deletionPolicy determines what happens to the policy on the server when this TerdutEscalationRule is deleted.
                  Delete clears the policy, or replaces it if another rule is waiting for the same team. Orphan keeps the policy.
                  Defaults to Orphan.
                enum:
                - Delete
                - Orphan
                type: string
              fallbackTopic:
                description: |-
                  fallbackTopic is the ntfy topic that is paged when nobody else can be reached. Choose a long, random name of your
                  own, such as pages-7fq2xk9vd4mw, because anyone who can guess it may be able to read the pages.
                maxLength: 64
                pattern: ^[-_A-Za-z0-9]*$
                type: string
              levels:
                description: levels lists the escalation steps in the order in which
                  they are paged.
                items:
                  description: EscalationLevel is one step of an escalation policy.
                  properties:
                    targets:
                      description: targets lists the people who are paged together
                        at this level, in the listed order.
                      items:
                        description: EscalationTarget is a person to page.
                        properties:
                          kind:
                            description: kind selects whether to page the person who
                              is on call or a specific user.
                            enum:
                            - oncall
                            - user
                            type: string
                          username:
                            description: |-
                              username is the name of the terdut-server user to page. It is required if kind is user, and must not be set
                              otherwise.
                            maxLength: 200
                            type: string
                        required:
                        - kind
                        type: object
                        x-kubernetes-validations:
                        - message: username is required if kind is user, and must
                            not be set if kind is oncall
                          rule: (self.kind == 'user') == (has(self.username) && self.username
                            != "")
                      maxItems: 20
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    timeout:
                      description: timeout is how long an incident may remain unacknowledged
                        before it escalates to the next level.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: must be a duration longer than 0s with the units
                          h, m and s, such as 24h or 1h30m
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,3})?h|[0-9]{1,7}([.][0-9]{1,3})?(m|s|ms))+$')
                          && duration(self) > duration('0s')
                  required:
                  - targets
                  - timeout
                  type: object
                  x-kubernetes-validations:
                  - message: this level lists the same target twice. Remove the duplicate
                    rule: 'self.targets.all(t, self.targets.exists_one(o, o.kind ==
                      t.kind && (has(o.username) ? o.username : "") == (has(t.username)
                      ? t.username : "")))'
                maxItems: 20
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              repeatCount:
                default: 0
                description: repeatCount is how many times the levels are repeated
                  after the last level has been paged. Defaults to 0.
                format: int32
                maximum: 100
                minimum: 0
                type: integer
              teamRef:
                description: |-
                  teamRef names the TerdutTeam that the policy applies to. Changing it sets the policy of the new team, and then
                  clears the policy of the old team.
                properties:
                  name:
                    description: name is the name of the referenced object, such as
                      payments.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                required:
                - name
                type: object
            required:
            - levels
            - teamRef
            type: object
          status:
            default: {}
            description: status is the state of the escalation policy as last observed
              by the operator.
            properties:
              conditions:
                description: |-
                  conditions contains Ready, ReferencesResolved and Synced. A TerdutTeam with its own API key also has
                  CredentialsReady. Reconciling, Stalled, Paused and Degraded are present only while they are True. CannotPage is
                  True if an alert for the team would not page anyone.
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
              deletionPolicyChecked:
                description: |-
                  deletionPolicyChecked is true once the operator has made sure that a deletionPolicy of Delete comes from a user.
                  Before version 0.12, the API server stored Delete as the default.
                type: boolean
              earlier:
                description: |-
                  earlier identifies this resource's objects in a database that the server used before. If the server returns to
                  that database, the operator uses them again.
                properties:
                  database:
                    description: database is an opaque value that identifies the database.
                    maxLength: 64
                    type: string
                  objects:
                    description: objects lists the objects. The last one was in use,
                      and the others were waiting to be deleted.
                    items:
                      description: FormerObject identifies an object on terdut-server
                        in a team that the resource no longer refers to.
                      properties:
                        createdAt:
                          description: createdAt is when the server created the object.
                          format: date-time
                          type: string
                        deleteAfter:
                          description: deleteAfter is when the operator will delete
                            the object. It is set once the object in the new team
                            works.
                          format: date-time
                          type: string
                        id:
                          description: id is the ID of the object on the server.
                          format: int64
                          type: integer
                        name:
                          description: |-
                            name is the name of the object as the server last returned it. An escalation policy has no name, so this field
                            contains the name of its TerdutTeam instead.
                          maxLength: 400
                          type: string
                        ownerUID:
                          description: |-
                            ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
                            from another resource, and is ignored.
                          maxLength: 64
                          type: string
                        server:
                          description: server identifies the TerdutServer, as <namespace>/<name>.
                          maxLength: 317
                          type: string
                        teamID:
                          description: teamID is the ID of the previous team on the
                            server.
                          format: int64
                          type: integer
                      required:
                      - id
                      - ownerUID
                      - server
                      - teamID
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - database
                - objects
                type: object
              former:
                description: |-
                  former lists the objects that remain in previous teams after spec.teamRef was changed. The operator deletes them
                  once the object in the new team works. A TerdutTeam uses this list differently: if its team disappears from the
                  server, the operator creates a replacement, and lists the lost team here until the replacement has received its
                  final name.
                items:
                  description: FormerObject identifies an object on terdut-server
                    in a team that the resource no longer refers to.
                  properties:
                    createdAt:
                      description: createdAt is when the server created the object.
                      format: date-time
                      type: string
                    deleteAfter:
                      description: deleteAfter is when the operator will delete the
                        object. It is set once the object in the new team works.
                      format: date-time
                      type: string
                    id:
                      description: id is the ID of the object on the server.
                      format: int64
                      type: integer
                    name:
                      description: |-
                        name is the name of the object as the server last returned it. An escalation policy has no name, so this field
                        contains the name of its TerdutTeam instead.
                      maxLength: 400
                      type: string
                    ownerUID:
                      description: |-
                        ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
                        from another resource, and is ignored.
                      maxLength: 64
                      type: string
                    server:
                      description: server identifies the TerdutServer, as <namespace>/<name>.
                      maxLength: 317
                      type: string
                    teamID:
                      description: teamID is the ID of the previous team on the server.
                      format: int64
                      type: integer
                  required:
                  - id
                  - ownerUID
                  - server
                  - teamID
                  type: object
                maxItems: 100
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                default: -1
                description: |-
                  observedGeneration is the last generation of the spec that the operator applied to the server. It is -1 until the
                  first generation has been applied.
                format: int64
                type: integer
              pendingCreate:
                description: |-
                  pendingCreate describes a create request to the server whose result has not been recorded yet.

                  Deprecated: only operator version 0.1 wrote it.
                properties:
                  id:
                    description: id is the ID of the created object. It is set once
                      the server has responded.
                    format: int64
                    type: integer
                  name:
                    description: name is the name that is sent in the create request.
                      Once stored, it is never recomputed.
                    maxLength: 400
                    type: string
                  ownerUID:
                    description: |-
                      ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
                      from another resource, and is ignored.
                    maxLength: 64
                    type: string
                  replaces:
                    description: replaces is the ID of the object that the new object
                      replaces.
                    format: int64
                    type: integer
                  rotate:
                    description: |-
                      rotate is the value of the terdut.ryuvia.com/rotate annotation that triggered the create request. It is only set
                      for alert sources.
                    maxLength: 256
                    type: string
                required:
                - name
                type: object
              reconciled:
                description: reconciled is the last value of the terdut.ryuvia.com/reconcile
                  annotation that the operator has handled.
                maxLength: 256
                type: string
              remote:
                description: remote identifies the object on terdut-server that this
                  resource manages.
                properties:
                  adopted:
                    description: |-
                      adopted is true if the object already existed on the server before this resource was created.

                      Deprecated: only operator version 0.1 wrote it.
                    type: boolean
                  askedName:
                    description: |-
                      askedName is the name from the spec. It is set if the server returned the name with a different spelling.

                      Deprecated: only operator version 0.1 wrote it.
                    maxLength: 400
                    type: string
                  createdAt:
                    description: |-
                      createdAt is when the server created the object. The ID alone does not identify the object, because a server that
                      was restored from a backup reuses IDs, so the operator compares both.
                    format: date-time
                    type: string
                  id:
                    description: id is the ID of the object on the server. For an
                      escalation policy, it is the ID of the team.
                    format: int64
                    type: integer
                  name:
                    description: |-
                      name is the name of the object as the server last returned it. An escalation policy has no name, so this field
                      contains the name of its TerdutTeam instead.
                    maxLength: 400
                    type: string
                  ownerUID:
                    description: |-
                      ownerUID is the UID of the resource that wrote this entry. An entry with a different UID was copied or restored
                      from another resource, and is ignored.
                    maxLength: 64
                    type: string
                  server:
                    description: |-
                      server identifies the TerdutServer, as <namespace>/<name>. It is missing from entries that operator version 0.1
                      wrote.
                    maxLength: 317
                    type: string
                  serverName:
                    description: |-
                      serverName is the name of the TerdutServer.

                      Deprecated: use server.
                    maxLength: 253
                    type: string
                  serverNamespace:
                    description: |-
                      serverNamespace is the namespace of the TerdutServer.

                      Deprecated: use server.
                    maxLength: 63
                    type: string
                  serverUID:
                    description: |-
                      serverUID is the UID of the TerdutServer.

                      Deprecated: only operator version 0.1 wrote it.
                    maxLength: 64
                    type: string
                  teamID:
                    description: teamID is the ID on the server of the team that the
                      object belongs to.
                    format: int64
                    type: integer
                required:
                - id
                - ownerUID
                - teamID
                type: object
              retiring:
                description: |-
                  retiring lists objects on the server that have been replaced and still have to be deleted.

                  Deprecated: only operator version 0.1 wrote it.
                items:
                  description: |-
                    RetiringObject is an object on terdut-server that has been replaced and still has to be deleted.

                    Deprecated: only operator version 0.1 wrote it.
                  properties:
                    createdAt:
                      description: createdAt is the creation time of the object as
                        the server reported it, in RFC 3339 format.
                      maxLength: 64
                      type: string
                    deleteAfter:
                      description: |-
                        deleteAfter is the earliest time at which the object may be deleted. If it is not set, the object may be deleted
                        immediately.
                      format: date-time
                      type: string
                    id:
                      description: id is the ID of the replaced object on the server.
                      format: int64
                      type: integer
                  required:
                  - id
                  type: object
                maxItems: 2
                type: array
                x-kubernetes-list-type: atomic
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
        - message: 'metadata.name may have at most 200 characters: shorten it'
          rule: size(self.metadata.name) <= 200
    served: true
    storage: true
    subresources:
      status: {}
