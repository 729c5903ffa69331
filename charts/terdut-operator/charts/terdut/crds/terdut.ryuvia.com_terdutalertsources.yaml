---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.10.0
  name: terdutalertsources.terdut.ryuvia.com
spec:
  group: terdut.ryuvia.com
  names:
    categories:
    - terdut
    kind: TerdutAlertSource
    listKind: TerdutAlertSourceList
    plural: terdutalertsources
    shortNames:
    - tsrc
    singular: terdutalertsource
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      type: string
    - jsonPath: .spec.kind
      name: Kind
      type: string
    - jsonPath: .status.webhookURLSecretRef.name
      name: Secret
      type: string
    - jsonPath: .status.integrationID
      name: ID
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          TerdutAlertSource is an integration of a team: a webhook that alerts are sent to. The
          server shows its URL and key only once; the operator keeps them in the Secret
          <name>-terdut-webhook, or in webhookSecretName.

          The annotation terdut.ryuvia.com/rotate creates a new integration with a new key, and
          so does the loss of that Secret. The old key works for rotationGrace: until then,
          whatever sends alerts must have read the Secret again.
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
                  deletionPolicy is what happens to the integration and its Secret when this
                  TerdutAlertSource is deleted: Delete (default) deletes both, Orphan keeps both.
                enum:
                - Delete
                - Orphan
                type: string
              existingKeySecretRef:
                description: |-
                  existingKeySecretRef is a Secret with url and key of an existing integration of this
                  name. The server shows a key only once, so an existing integration cannot be adopted
                  without it. A key that the server rejects is not adopted. It may be removed after the adoption.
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
              kind:
                description: kind of software that sends the alerts. A change creates
                  a new key.
                enum:
                - alertmanager
                type: string
              name:
                description: name of the integration, such as alertmanager, unique
                  in its team. A change keeps the key.
                maxLength: 200
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: 'names such as new-0a1b2c3d and retired-7 are reserved
                    for the operator: choose another name'
                  optionalOldSelf: true
                  rule: '!self.matches(''^(new-[0-9a-f]{8}|retired-[0-9]+)$'') ||
                    (oldSelf.hasValue() && oldSelf.value() == self)'
              rotationGrace:
                description: |-
                  rotationGrace is how long the previous key works after a rotation; 1h when not set.
                  0s revokes it at once, as after a leak. A change applies to the next rotation.
                maxLength: 32
                type: string
                x-kubernetes-validations:
                - message: 'not a grace period: use h, m and s, such as 0s, 15m or
                    1h30m'
                  rule: self.matches('^([0-9]{1,5}([.][0-9]{1,3})?h|[0-9]{1,7}([.][0-9]{1,3})?(m|s|ms))+$')
              teamRef:
                description: |-
                  teamRef names the TerdutTeam that is paged. Another team gets an integration with a
                  new key, and the old key works for rotationGrace after that.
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
              webhookSecretName:
                description: |-
                  webhookSecretName is the Secret that url, key and internalURL are written to, such as alert-webhook;
                  <name>-terdut-webhook when empty. A change moves them there and keeps the key.
                maxLength: 253
                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                type: string
            required:
            - kind
            - name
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
              integrationID:
                description: integrationID is the server-side ID of the integration.
                format: int64
                type: integer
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
                  retiring is the previous integration, whose key still works: an object with id,
                  createdAt and deleteAfter. It has no schema, because version 0.1 stored a list here.
                x-kubernetes-preserve-unknown-fields: true
              rotated:
                description: rotated is the last value of the annotation terdut.ryuvia.com/rotate
                  that was handled.
                maxLength: 256
                type: string
              testAlert:
                description: testAlert is what the server says about the last test
                  alert of the Application that has this source.
                properties:
                  error:
                    description: error is why the last look at the server has failed.
                    maxLength: 256
                    type: string
                  incidentID:
                    description: incidentID is the server-side ID of the incident,
                      once it was seen.
                    format: int64
                    type: integer
                  notified:
                    description: notified are the users to whom the server has sent
                      a notification. An empty name is a notification without a user.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  notifyFailed:
                    description: notifyFailed are the users for whom that has failed.
                      The timeline of the incident has the cause.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  requested:
                    description: requested is the time in the annotation terdut.ryuvia.com/test-alert.
                    format: date-time
                    type: string
                required:
                - requested
                type: object
              webhookURLSecretRef:
                description: webhookURLSecretRef is the Secret with url, key and internalURL.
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
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name may have at most 200 characters: shorten it'
          rule: size(self.metadata.name) <= 200
        - message: 'spec.existingKeySecretRef names the Secret that the operator writes:
            keep the existing key in a Secret with another name'
          rule: '!has(self.spec.existingKeySecretRef) || self.spec.existingKeySecretRef.name
            != (has(self.spec.webhookSecretName) && self.spec.webhookSecretName !=
            "" ? self.spec.webhookSecretName : self.metadata.name + ''-terdut-webhook'')'
    served: true
    storage: true
    subresources:
      status: {}
