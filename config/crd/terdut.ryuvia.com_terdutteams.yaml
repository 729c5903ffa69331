---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.12.0
  name: terdutteams.terdut.ryuvia.com
spec:
  group: terdut.ryuvia.com
  names:
    categories:
    - terdut
    kind: TerdutTeam
    listKind: TerdutTeamList
    plural: terdutteams
    shortNames:
    - tteam
    singular: terdutteam
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .spec.displayName
      name: Display Name
      type: string
    - jsonPath: .spec.serverRef.name
      name: Server
      priority: 1
      type: string
    - jsonPath: .status.teamID
      name: ID
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="CannotPage")].status
      name: Cannot Page
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          TerdutTeam is a team on a TerdutServer. The TerdutServer may be in another namespace, provided that its allowedTeams
          field permits the namespace of the TerdutTeam.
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
            description: spec is the desired state of the team.
            properties:
              adoptionPolicy:
                default: Auto
                description: |-
                  adoptionPolicy determines whether the operator adopts an existing team that has the same displayName and is not
                  managed by another TerdutTeam. Auto adopts the team if this resource is in the server's namespace, if a deleted
                  TerdutTeam of this namespace left the team behind, or if the server's allowedTeams.adopt permits it. Never reports
                  a NameConflict instead. Defaults to Auto.
                enum:
                - Auto
                - Never
                type: string
              deletionPolicy:
                default: Orphan
                description: |-
                  deletionPolicy determines what happens to the team on the server when this TerdutTeam is deleted. Orphan keeps the
                  team, and a later TerdutTeam in this namespace with the same displayName gets it back. Delete removes the team and
                  everything in it, unless another TerdutTeam in this namespace is waiting for the same displayName. The team's own
                  API key is revoked in both cases. Defaults to Orphan.
                enum:
                - Delete
                - Orphan
                type: string
              displayName:
                description: |-
                  displayName is the team's name on the server, such as Payments. It must be unique on that server. Changing it
                  renames the team.
                maxLength: 200
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'names such as new-0a1b2c3d and retired-7 are reserved
                    for the operator: choose another name'
                  optionalOldSelf: true
                  rule: '!self.matches(''^(new-[0-9a-f]{8}|retired-[0-9]+)$'') ||
                    (oldSelf.hasValue() && oldSelf.value() == self)'
              oidc:
                description: |-
                  oidc maps groups of the identity provider to the team's members and owners. If oidc is set, the operator removes
                  any group that it omits from the team on the server, so {} removes both. Without oidc, the operator leaves the
                  groups alone, except that it clears them once when you remove the field.
                properties:
                  memberGroup:
                    description: memberGroup is the identity provider group whose
                      users are members of the team.
                    maxLength: 200
                    type: string
                  ownerGroup:
                    description: ownerGroup is the identity provider group whose users
                      are owners of the team.
                    maxLength: 200
                    type: string
                type: object
              serverRef:
                description: serverRef names the TerdutServer of the team. It cannot
                  be changed once the team exists on a server.
                properties:
                  name:
                    description: name is the name of the TerdutServer, such as terdut.
                    maxLength: 253
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                    type: string
                  namespace:
                    description: |-
                      namespace is the namespace of the TerdutServer, such as oncall. Defaults to the namespace of the TerdutTeam. A
                      server in another namespace must permit the team's namespace in its allowedTeams field.
                    maxLength: 63
                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$
                    type: string
                required:
                - name
                type: object
            required:
            - displayName
            - serverRef
            type: object
          status:
            default: {}
            description: status is the state of the team as last observed by the operator.
            properties:
              adoptable:
                description: |-
                  adoptable identifies an existing team on the server with the same displayName. The operator adopts that team as
                  soon as the TerdutServer's allowedTeams.adopt permits it.
                properties:
                  id:
                    description: id is the ID of the existing team on the server.
                    format: int64
                    type: integer
                  name:
                    description: name is the displayName under which the operator
                      found the team.
                    maxLength: 200
                    type: string
                required:
                - id
                - name
                type: object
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
              credentials:
                description: credentials describes the team's own API key.
                properties:
                  account:
                    description: account is the name of the service account that the
                      key belongs to.
                    maxLength: 200
                    type: string
                  accountID:
                    description: accountID is the ID of the team's service account
                      on the server.
                    format: int64
                    type: integer
                  keyID:
                    description: keyID is the ID of the key on the server.
                    format: int64
                    type: integer
                  secretName:
                    description: secretName is the name of the Secret that contains
                      the key, in the namespace of the TerdutTeam.
                    maxLength: 253
                    type: string
                required:
                - account
                - secretName
                type: object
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
              managesGroups:
                description: |-
                  managesGroups is true while the team's groups on the server may come from spec.oidc. The operator then clears them
                  if that field is removed.
                type: boolean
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
              teamID:
                description: teamID is the ID of the team on the server.
                format: int64
                type: integer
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
        - fieldPath: .spec.serverRef
          message: serverRef is immutable once the team exists on a server. To move
            the team, create a TerdutTeam on the other server and update each teamRef
          rule: '!has(oldSelf.status) || !has(oldSelf.status.remote) || self.spec.serverRef.name
            == oldSelf.spec.serverRef.name && has(self.spec.serverRef.__namespace__)
            == has(oldSelf.spec.serverRef.__namespace__) && (!has(self.spec.serverRef.__namespace__)
            || self.spec.serverRef.__namespace__ == oldSelf.spec.serverRef.__namespace__)
            || has(self.spec.serverRef.__namespace__) && has(oldSelf.status.remote.server)
            && oldSelf.status.remote.server == self.spec.serverRef.__namespace__ +
            ''/'' + self.spec.serverRef.name'
    served: true
    storage: true
    subresources:
      status: {}
