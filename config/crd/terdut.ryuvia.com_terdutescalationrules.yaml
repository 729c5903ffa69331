---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.10.0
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
          TerdutEscalationRule is the escalation policy of a team: who is paged, in
          which order, how often. A team has one policy; a second rule for the same
          team waits until the first is deleted.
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
              deletionPolicy:
                default: Delete
                description: |-
                  deletionPolicy is what happens to the policy on the server when this
                  TerdutEscalationRule is deleted: Delete (default) clears it, or applies the next rule
                  that waits for the team; Orphan keeps it.
                enum:
                - Delete
                - Orphan
                type: string
              fallbackTopic:
                description: fallbackTopic is the ntfy topic, such as payments-fallback,
                  that is paged when nobody else can be reached.
                maxLength: 64
                pattern: ^[-_A-Za-z0-9]*$
                type: string
              levels:
                description: levels are paged in this order.
                items:
                  description: EscalationLevel is one step of a policy.
                  properties:
                    targets:
                      description: targets are paged together, in this order.
                      items:
                        description: EscalationTarget is a person to page.
                        properties:
                          kind:
                            description: kind is oncall or user.
                            enum:
                            - oncall
                            - user
                            type: string
                          username:
                            description: username of a user of the server.
                            maxLength: 200
                            type: string
                        required:
                        - kind
                        type: object
                        x-kubernetes-validations:
                        - message: 'username is required with kind: user and has no
                            meaning with kind: oncall: set both or neither'
                          rule: (self.kind == 'user') == (has(self.username) && self.username
                            != "")
                      maxItems: 20
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    timeout:
                      description: |-
                        timeout is the time after which an incident that nobody has acknowledged goes to the
                        next level.
                      maxLength: 32
                      type: string
                      x-kubernetes-validations:
                      - message: 'not a duration: use h, m and s, such as 24h or 1h30m,
                          and more than 0s'
                        rule: self.matches('^([0-9]{1,5}([.][0-9]{1,3})?h|[0-9]{1,7}([.][0-9]{1,3})?(m|s|ms))+$')
                          && duration(self) > duration('0s')
                  required:
                  - targets
                  - timeout
                  type: object
                  x-kubernetes-validations:
                  - message: 'this level has a target twice: remove one'
                    rule: 'self.targets.all(t, self.targets.exists_one(o, o.kind ==
                      t.kind && (has(o.username) ? o.username : "") == (has(t.username)
                      ? t.username : "")))'
                maxItems: 20
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              repeatCount:
                default: 0
                description: repeatCount is how often the levels are repeated after
                  the last one. Default 0.
                format: int32
                maximum: 100
                minimum: 0
                type: integer
              teamRef:
                description: |-
                  teamRef names the TerdutTeam whose policy this is. A change sets the policy of the
                  new team, and then clears that of the old one.
                properties:
                  name:
                    description: name of the object, such as payments.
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
            description: status is the observed state.
            properties:
              conditions:
                description: |-
                  conditions are Ready, ReferencesResolved and Synced; CredentialsReady on a
                  TerdutTeam with a key of its own; Reconciling, Stalled, Paused and Degraded only
                  while they are True. CannotPage is True if an alert for the team would page nobody.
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
              former:
                description: |-
                  former are the objects that a change of teamRef has left in other teams. They are
                  deleted once the object in the new team works. A TerdutTeam keeps the record of a lost
                  team here, until its replacement has its name.
                items:
                  description: FormerObject is an object in a team that the resource
                    no longer refers to.
                  properties:
                    createdAt:
                      description: createdAt is when the server created the object.
                      format: date-time
                      type: string
                    deleteAfter:
                      description: deleteAfter is when it is deleted. It is set once
                        the object in the new team works.
                      format: date-time
                      type: string
                    id:
                      description: id is the server-side ID of the object.
                      format: int64
                      type: integer
                    name:
                      description: name is the object's name as the server last returned
                        it. An escalation policy has none, and records its TerdutTeam.
                      maxLength: 400
                      type: string
                    ownerUID:
                      description: |-
                        ownerUID is the UID of the resource that wrote this record. A record with
                        another UID was copied or restored, and is ignored.
                      maxLength: 64
                      type: string
                    server:
                      description: server is the TerdutServer, as <namespace>/<name>.
                      maxLength: 317
                      type: string
                    teamID:
                      description: teamID is the server-side ID of the team.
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
                  observedGeneration is the last generation that was applied to the server; -1
                  before the first.
                format: int64
                type: integer
              pendingCreate:
                description: |-
                  pendingCreate is a create call whose result was not recorded yet.

                  Deprecated: only version 0.1 wrote it.
                properties:
                  id:
                    description: id of the object once the server has answered.
                    format: int64
                    type: integer
                  name:
                    description: name that the create call carries. It is never computed
                      again.
                    maxLength: 400
                    type: string
                  ownerUID:
                    description: |-
                      ownerUID is the UID of the resource that wrote this intent. One under
                      another UID was copied or restored and counts for nothing.
                    maxLength: 64
                    type: string
                  replaces:
                    description: replaces is the ID of the object that the new one
                      takes the place of.
                    format: int64
                    type: integer
                  rotate:
                    description: |-
                      rotate is the value of the annotation terdut.ryuvia.com/rotate that the
                      creation answers; only alert sources have it.
                    maxLength: 256
                    type: string
                required:
                - name
                type: object
              reconciled:
                description: |-
                  reconciled is the last value of the annotation terdut.ryuvia.com/reconcile that
                  was handled.
                maxLength: 256
                type: string
              remote:
                description: remote is the object on the server that belongs to this
                  resource.
                properties:
                  adopted:
                    description: |-
                      adopted is true if the object existed before this resource.

                      Deprecated: only version 0.1 wrote it.
                    type: boolean
                  askedName:
                    description: |-
                      askedName is the name in the spec, if the server spells it differently.

                      Deprecated: only version 0.1 wrote it.
                    maxLength: 400
                    type: string
                  createdAt:
                    description: |-
                      createdAt is when the server created the object. Together with the ID it
                      identifies the object: a server that was restored from a backup reuses IDs.
                    format: date-time
                    type: string
                  id:
                    description: id is the server-side ID of the object. An escalation
                      policy has that of its team.
                    format: int64
                    type: integer
                  name:
                    description: name is the object's name as the server last returned
                      it. An escalation policy has none, and records its TerdutTeam.
                    maxLength: 400
                    type: string
                  ownerUID:
                    description: |-
                      ownerUID is the UID of the resource that wrote this record. A record with
                      another UID was copied or restored, and is ignored.
                    maxLength: 64
                    type: string
                  server:
                    description: server is the TerdutServer, as <namespace>/<name>.
                      Records of version 0.1 lack it.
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

                      Deprecated: only version 0.1 wrote it.
                    maxLength: 64
                    type: string
                  teamID:
                    description: teamID is the server-side ID of the team that the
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
                  retiring are replaced objects on the server that are still to be deleted.

                  Deprecated: only version 0.1 wrote it.
                items:
                  description: |-
                    RetiringObject is a replaced object on the server that is still to be deleted.

                    Deprecated: only version 0.1 wrote it.
                  properties:
                    createdAt:
                      description: createdAt is its created_at as the server gave
                        it (RFC 3339).
                      maxLength: 64
                      type: string
                    deleteAfter:
                      description: |-
                        deleteAfter is the time from which on it may be deleted; absent means at
                        once.
                      format: date-time
                      type: string
                    id:
                      description: id is its server-side ID.
                      format: int64
                      type: integer
                  required:
                  - id
                  type: object
                maxItems: 2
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
