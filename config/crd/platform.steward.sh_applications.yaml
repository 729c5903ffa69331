---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.10.0
  name: applications.platform.steward.sh
spec:
  group: platform.steward.sh
  names:
    kind: Application
    listKind: ApplicationList
    plural: applications
    shortNames:
    - sapp
    singular: application
  scope: Namespaced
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
    - jsonPath: .spec.tier
      name: Tier
      type: string
    - jsonPath: .spec.workload.image
      name: Image
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.revision.wanted
      name: Wanted-Revision
      type: integer
    - jsonPath: .status.revision.running
      name: Running-Revision
      type: integer
    - jsonPath: .status.revision.image
      name: Running-Image
      type: string
    - jsonPath: .status.revision.newPods
      name: New-Pods
      type: integer
    - jsonPath: .status.revision.oldPods
      name: Old-Pods
      type: integer
    - jsonPath: .status.url
      name: URL
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Application is a service with its database, cache and queue, credentials, scaling and
          alerts.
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
              cache:
                description: cache is a Valkey, or a cache of your own.
                properties:
                  deletionPolicy:
                    description: deletionPolicy is for the storage, as for the database.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  evictionPolicy:
                    description: |-
                      evictionPolicy says which keys a full cache drops: any (allkeys-lru, the default), those
                      that expire (volatile-lru), or none (noeviction), which job queues need and which is the
                      default with storage.
                    enum:
                    - allkeys-lru
                    - volatile-lru
                    - noeviction
                    type: string
                  highAvailability:
                    description: highAvailability runs three instances and three Sentinels
                      as a RedisFailover. No tier turns it on.
                    type: boolean
                  secretRef:
                    description: 'secretRef is a cache of your own: a Secret with
                      the keys uri, host, port and password.'
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: size is CPU and memory. Default small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  storage:
                    description: storage is the size of a volume on which the keys
                      survive a restart.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage is a size such as 20Gi, and at least 100Mi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                  type:
                    default: redis
                    description: type is the protocol.
                    enum:
                    - redis
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'secretRef is a cache of your own, which the operator does
                    not manage: remove the other fields'
                  rule: '!has(self.secretRef) || !(has(self.size) || has(self.evictionPolicy)
                    || has(self.storage) || has(self.highAvailability) || has(self.deletionPolicy))'
                - message: 'stored keys do not move into or out of a highly available
                    cache: let the jobs finish, remove the block, and apply the new
                    one after that'
                  rule: '!has(self.storage) && !has(oldSelf.storage) || (has(self.highAvailability)
                    && self.highAvailability ? has(oldSelf.highAvailability) && oldSelf.highAvailability
                    && has(self.storage) == has(oldSelf.storage) : !has(oldSelf.highAvailability)
                    || !oldSelf.highAvailability)'
              database:
                description: database is a PostgreSQL of CloudNativePG, or one of
                  your own.
                properties:
                  additionalDatabases:
                    description: |-
                      additionalDatabases are created beside the database app, with the same owner and extensions,
                      before a migration starts. Removing one from the list drops nothing.
                    items:
                      description: |-
                        LogicalDatabaseName is the name of a database within PostgreSQL, such as job_queue: lower-case letters, digits
                        and underscores.
                      maxLength: 40
                      pattern: ^[a-z]([a-z0-9_]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'PostgreSQL already has the databases app, postgres,
                          template0 and template1: choose another name'
                        rule: '!(self in [''app'', ''postgres'', ''template0'', ''template1''])'
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: set
                  antiAffinity:
                    description: |-
                      antiAffinity says whether the instances of a highly available database must be on different
                      nodes. A change restarts them in turn. Default: Required if the cluster has three nodes when the
                      database first gets standbys, else Preferred. That choice stays.
                    enum:
                    - Required
                    - Preferred
                    type: string
                  backup:
                    description: backup configures backups, for which the site sets
                      a store.
                    properties:
                      drill:
                        description: drill proves on a schedule that the backups can
                          be restored. It needs room for one more instance.
                        properties:
                          query:
                            description: |-
                              query runs in the copy as the user app, and must return one row with the value true.
                              Default: "select true".
                            maxLength: 8192
                            type: string
                          schedule:
                            description: schedule of the drills, in UTC. The first
                              one starts as soon as there is a backup. Default "0
                              5 * * 0".
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: schedule is minute (0-59), hour (0-23), day,
                                month and weekday, such as "30 2 * * *" for every
                                day at 02:30, or @daily
                              optionalOldSelf: true
                              rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                                || oldSelf.hasValue() && oldSelf.value() == self
                          timeout:
                            description: timeout is the time after which a drill has
                              failed. Default 2h.
                            maxLength: 20
                            type: string
                            x-kubernetes-validations:
                            - message: timeout is a time such as 30m or 2h
                              rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                                > duration('0s')
                        type: object
                      enabled:
                        description: 'enabled turns backups on. Default: by tier.'
                        type: boolean
                      schedule:
                        description: schedule of the backups. Default "0 3 * * *".
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: schedule is minute (0-59), hour (0-23), day, month
                            and weekday, such as "30 2 * * *" for every day at 02:30,
                            or @daily
                          optionalOldSelf: true
                          rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                            || oldSelf.hasValue() && oldSelf.value() == self
                    type: object
                  deletionPolicy:
                    description: |-
                      deletionPolicy is what happens to the data when this block or the Application goes.
                      Default: Delete for tier development, else Retain.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  extensions:
                    description: extensions are installed before a migration starts.
                      Removing one from the list drops nothing.
                    items:
                      description: Extension is an extension of PostgreSQL. The list
                        is fixed, because a superuser installs them.
                      enum:
                      - btree_gin
                      - btree_gist
                      - citext
                      - cube
                      - earthdistance
                      - fuzzystrmatch
                      - hstore
                      - intarray
                      - ltree
                      - pg_stat_statements
                      - pg_trgm
                      - pgcrypto
                      - postgis
                      - tablefunc
                      - unaccent
                      - uuid-ossp
                      - vector
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: set
                  highAvailability:
                    description: 'highAvailability runs three instances. Default:
                      true for tier critical.'
                    type: boolean
                  locale:
                    description: |-
                      locale decides how text is sorted and which letters have a case. It applies only when an empty
                      database is created, and the image must have it. Default C.UTF-8.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: locale is C, or a locale with the encoding UTF-8, such
                        as en_US.UTF-8
                      rule: self.matches('^(C|POSIX|[A-Za-z]+(_[A-Z]+)?[.](UTF-8|utf8)(@[a-z]+)?)$')
                  maxConnections:
                    description: maxConnections is how many connections each instance
                      accepts. A change restarts the database. Default 100.
                    format: int32
                    maximum: 5000
                    minimum: 100
                    type: integer
                  restore:
                    description: restore fills a new database from a backup. It changes
                      nothing in one that exists.
                    properties:
                      archive:
                        description: |-
                          archive is a folder of the store, as status.database.archive names it, such as
                          payments.shop-db-20261203t091200-17.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      backup:
                        description: |-
                          backup is the ID of a full backup, as kubectl terdut backup prints it, such as 20261220T100000. The restore ends
                          where that has ended. Unlike a time, it needs no later transaction in the archive.
                        maxLength: 15
                        pattern: ^[0-9]{8}T[0-9]{6}$
                        type: string
                      time:
                        description: 'time up to which changes are restored, such
                          as "2026-12-20T10:00:00Z". Default: all that were archived.'
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time has a date, a time and a zone, such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - archive
                    type: object
                    x-kubernetes-validations:
                    - message: 'backup and time each say where the restore ends: remove
                        one'
                      rule: '!has(self.backup) || !has(self.time)'
                  secretRef:
                    description: |-
                      secretRef is a database of your own: a Secret with the keys uri, host, port, username,
                      password and dbname. A change to or from a database of the operator stops all pods before
                      the new ones start, and retains that database.
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: size is CPU and memory of each instance. Default
                      small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  storage:
                    description: storage of each instance. It can grow. Default 10Gi.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage is a size such as 20Gi, and at least 100Mi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                  type:
                    default: postgres
                    description: type is the engine.
                    enum:
                    - postgres
                    type: string
                  version:
                    description: |-
                      version is the major version. Default: that of the existing database, else the default
                      of CloudNativePG. Raising it stops the database until the upgrade has ended.
                    maxLength: 8
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: version is the major version alone, such as 16 for
                        PostgreSQL 16.4
                      rule: 'type(self) == int ? self >= 10 && self <= 99 : self.matches(''^[1-9][0-9]$'')'
                type: object
                x-kubernetes-validations:
                - message: 'secretRef is a database of your own, which the operator
                    does not manage: remove the other fields'
                  rule: '!has(self.secretRef) || !(has(self.version) || has(self.size)
                    || has(self.storage) || has(self.highAvailability) || has(self.backup)
                    || has(self.deletionPolicy) || has(self.extensions) || has(self.restore)
                    || has(self.locale) || has(self.antiAffinity) || has(self.maxConnections)
                    || has(self.additionalDatabases))'
                - message: 'storage cannot shrink: keep its size, or move the data
                    into a new database'
                  rule: 'has(self.secretRef) || has(oldSelf.secretRef) || quantity(has(self.storage)
                    ? self.storage : ''10Gi'').compareTo(quantity(has(oldSelf.storage)
                    ? oldSelf.storage : ''10Gi'')) >= 0'
              jobs:
                description: jobs run on a schedule.
                items:
                  description: Job is a command that runs on a schedule, never twice
                    at the same time.
                  properties:
                    args:
                      description: args are the arguments of the command.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: command replaces the entrypoint of the image.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      description: env adds to the variables of the workload, and
                        replaces those of the same name.
                      items:
                        description: EnvVar represents an environment variable present
                          in a Container.
                        properties:
                          name:
                            description: |-
                              Name of the environment variable.
                              May consist of any printable ASCII characters except '='.
                            type: string
                          value:
                            description: |-
                              Variable references $(VAR_NAME) are expanded
                              using the previously defined environment variables in the container and
                              any service environment variables. If a variable cannot be resolved,
                              the reference in the input string will be unchanged. Double $$ are reduced
                              to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                              "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                              Escaped references will never be expanded, regardless of whether the variable
                              exists or not.
                              Defaults to "".
                            type: string
                          valueFrom:
                            description: Source for the environment variable's value.
                              Cannot be used if value is not empty.
                            properties:
                              configMapKeyRef:
                                description: Selects a key of a ConfigMap.
                                properties:
                                  key:
                                    description: |-
                                      The key to select from the ConfigMap's Data field.
                                      Keys in the BinaryData field are not currently propagated to container env vars.
                                    type: string
                                  name:
                                    default: ""
                                    description: |-
                                      Name of the referent.
                                      This field is effectively required, but due to backwards compatibility is
                                      allowed to be empty. Instances of this type with an empty value here are
                                      almost certainly wrong.
                                      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                    type: string
                                  optional:
                                    description: Specify whether the ConfigMap or
                                      its key must be defined
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                              fieldRef:
                                description: |-
                                  Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                                  spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                                properties:
                                  apiVersion:
                                    description: Version of the schema the FieldPath
                                      is written in terms of, defaults to "v1".
                                    type: string
                                  fieldPath:
                                    description: Path of the field to select in the
                                      specified API version.
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              fileKeyRef:
                                description: |-
                                  FileKeyRef selects a key of the env file.
                                  Requires the EnvFiles feature gate to be enabled.
                                properties:
                                  key:
                                    description: |-
                                      The key within the env file. An invalid key will prevent the pod from starting.
                                      The keys defined within a source may consist of any printable ASCII characters except '='.
                                      During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                                    type: string
                                  optional:
                                    default: false
                                    description: |-
                                      Specify whether the file or its key must be defined. If the file or key
                                      does not exist, then the env var is not published.
                                      If optional is set to true and the specified key does not exist,
                                      the environment variable will not be set in the Pod's containers.

                                      If optional is set to false and the specified key does not exist,
                                      an error will be returned during Pod creation.
                                    type: boolean
                                  path:
                                    description: |-
                                      The path within the volume from which to select the file.
                                      Must be relative and may not contain the '..' path or start with '..'.
                                    type: string
                                  volumeName:
                                    description: The name of the volume mount containing
                                      the env file.
                                    type: string
                                required:
                                - key
                                - path
                                - volumeName
                                type: object
                                x-kubernetes-map-type: atomic
                              resourceFieldRef:
                                description: |-
                                  Selects a resource of the container: only resources limits and requests
                                  (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                                properties:
                                  containerName:
                                    description: 'Container name: required for volumes,
                                      optional for env vars'
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Specifies the output format of the
                                      exposed resources, defaults to "1"
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    description: 'Required: resource to select'
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              secretKeyRef:
                                description: Selects a key of a secret in the pod's
                                  namespace
                                properties:
                                  key:
                                    description: The key of the secret to select from.  Must
                                      be a valid secret key.
                                    type: string
                                  name:
                                    default: ""
                                    description: |-
                                      Name of the referent.
                                      This field is effectively required, but due to backwards compatibility is
                                      allowed to be empty. Instances of this type with an empty value here are
                                      almost certainly wrong.
                                      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                    type: string
                                  optional:
                                    description: Specify whether the Secret or its
                                      key must be defined
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                        required:
                        - name
                        type: object
                      maxItems: 256
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    image:
                      description: image replaces the image of the workload, and with
                        it the command. It is a name such as ghcr.io/org/app:v1.0.0.
                      maxLength: 512
                      pattern: ^\S+$
                      type: string
                    name:
                      description: name of the job, such as clean-up.
                      maxLength: 22
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'the operator uses this name for another part of
                          the Application: choose another'
                        rule: '!(self in [''db'', ''db-r'', ''db-ro'', ''db-rw'',
                          ''cache'', ''queue'', ''queue-nodes'', ''files'', ''data'',
                          ''migration''])'
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: nodeSelector replaces that of the workload.
                      maxProperties: 32
                      type: object
                    podAnnotations:
                      additionalProperties:
                        type: string
                      description: podAnnotations add to those of the workload, and
                        replace those of the same name.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: 'the operator sets this annotation of a process:
                          use another key'
                        rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                          in self || ''platform.steward.sh/files-hash'' in self)'
                    podLabels:
                      additionalProperties:
                        type: string
                      description: podLabels add to those of the workload, and replace
                        those of the same name.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: 'the operator sets this label of a process: use another
                          key'
                        rule: '!(''app.kubernetes.io/name'' in self || ''app.kubernetes.io/instance''
                          in self || ''app.kubernetes.io/managed-by'' in self || ''platform.steward.sh/application''
                          in self || ''platform.steward.sh/process-of'' in self ||
                          ''platform.steward.sh/volume'' in self)'
                    priorityClassName:
                      description: priorityClassName replaces that of the workload
                        with a class such as low-priority.
                      maxLength: 253
                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                      type: string
                    readOnlyRootFilesystem:
                      description: readOnlyRootFilesystem replaces the workload's
                        value.
                      type: boolean
                    resources:
                      description: resources replace those of the workload.
                      properties:
                        claims:
                          description: |-
                            Claims lists the names of resources, defined in spec.resourceClaims,
                            that are used by this container.

                            This field depends on the
                            DynamicResourceAllocation feature gate.

                            This field is immutable. It can only be set for containers.
                          items:
                            description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                            properties:
                              name:
                                description: |-
                                  Name must match the name of one entry in pod.spec.resourceClaims of
                                  the Pod where this field is used. It makes that resource available
                                  inside a container.
                                type: string
                              request:
                                description: |-
                                  Request is the name chosen for a request in the referenced claim.
                                  If empty, everything from the claim is made available, otherwise
                                  only the result of this request.
                                type: string
                            required:
                            - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        limits:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                            x-kubernetes-int-or-string: true
                          description: |-
                            Limits describes the maximum amount of compute resources allowed.
                            More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                            x-kubernetes-int-or-string: true
                          description: |-
                            Requests describes the minimum amount of compute resources required.
                            If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                            otherwise to an implementation-defined value. Requests cannot exceed Limits.
                            More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: 'limits.memory is a size such as 512Mi: 512m is half
                          a byte, and a number without a unit counts bytes'
                        rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                          [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                          : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                          n == 0.0 || n >= 1e6)'
                    runAsUser:
                      description: runAsUser replaces that of the workload.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    schedule:
                      description: schedule in cron format with five fields, or one
                        such as @daily.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: schedule is minute (0-59), hour (0-23), day, month
                          and weekday, such as "30 2 * * *" for every day at 02:30,
                          or @daily
                        optionalOldSelf: true
                        rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                          || oldSelf.hasValue() && oldSelf.value() == self
                    sidecars:
                      description: sidecars are further containers in its pods.
                      items:
                        description: |-
                          Sidecar is a container that starts before that of its process, and ends after it. It shares the network, the volume
                          and scratch.
                        properties:
                          args:
                            description: args are the arguments of the command.
                            items:
                              maxLength: 32768
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-list-type: atomic
                          command:
                            description: command replaces the entrypoint of the image.
                            items:
                              maxLength: 32768
                              type: string
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          env:
                            description: env are its variables. It inherits none,
                              and gets a credential only if env, command or args name
                              it, as in $(PGHOST).
                            items:
                              description: Variable is an environment variable.
                              properties:
                                name:
                                  description: name of the variable, such as LOG_LEVEL.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                value:
                                  description: value of the variable. $(NAME) stands
                                    for an earlier variable or a credential.
                                  maxLength: 32768
                                  type: string
                                valueFrom:
                                  description: valueFrom is where the value is read.
                                  maxProperties: 1
                                  minProperties: 1
                                  properties:
                                    configMapKeyRef:
                                      description: configMapKeyRef is a key of a ConfigMap.
                                      properties:
                                        key:
                                          description: key in it.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name of the object.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional lets the pods start
                                            without it.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                    fieldRef:
                                      description: fieldRef is a field of the pod.
                                      properties:
                                        fieldPath:
                                          description: fieldPath is such as status.podIP.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                      required:
                                      - fieldPath
                                      type: object
                                    secretKeyRef:
                                      description: secretKeyRef is a key of a Secret.
                                      properties:
                                        key:
                                          description: key in it.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name of the object.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional lets the pods start
                                            without it.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                  type: object
                              required:
                              - name
                              type: object
                              x-kubernetes-validations:
                              - message: 'a variable has value or valueFrom: remove
                                  one'
                                rule: '!has(self.value) || !has(self.valueFrom)'
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          files:
                            additionalProperties:
                              type: string
                            description: 'files are mounted into it: a path, and the
                              content. They are visible to everybody who can read
                              ConfigMaps.'
                            maxProperties: 32
                            type: object
                          healthCheck:
                            description: |-
                              healthCheck must pass before the next container starts. Without it, nothing waits, and the sidecar is ready when its
                              first port accepts connections.
                            properties:
                              command:
                                description: command runs in the container, without
                                  a shell, and ends with 0.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 64
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              failureThreshold:
                                description: failureThreshold is how many requests
                                  in a row must fail. Default 3.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              grpc:
                                description: grpc calls the standard health service
                                  of gRPC, without TLS.
                                type: boolean
                              host:
                                description: |-
                                  host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                                  address of the pod.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              initialDelaySeconds:
                                description: initialDelaySeconds is the time before
                                  the first request.
                                format: int32
                                maximum: 3600
                                minimum: 0
                                type: integer
                              liveness:
                                description: liveness also restarts a container that
                                  fails the check. It gets ten minutes to start.
                                type: boolean
                              livenessPath:
                                description: |-
                                  livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                                  and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              path:
                                description: path of an HTTP request, such as /healthz.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              periodSeconds:
                                description: periodSeconds is the time between two
                                  requests. Default 5; for a command, 15.
                                format: int32
                                maximum: 3600
                                minimum: 1
                                type: integer
                              port:
                                description: 'port of the request. Default: the first
                                  port.'
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                description: timeoutSeconds is how long an answer
                                  may take. Default 1; for a command, 10.
                                format: int32
                                maximum: 600
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: a health check has one of path, command and
                                grpc
                              rule: '(has(self.path) ? 1 : 0) + (has(self.command)
                                ? 1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) ==
                                1'
                            - message: 'livenessPath is only for HTTP checks: set
                                path too, or use liveness'
                              rule: '!has(self.livenessPath) || has(self.path)'
                          image:
                            description: image of the container, such as nginx:1.29.
                            maxLength: 512
                            pattern: ^\S+$
                            type: string
                          name:
                            description: name of the container, such as proxy.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          ports:
                            description: ports that it listens on. The Service has
                              them after those of the process.
                            items:
                              description: Port is a port of the container and of
                                the Service.
                              properties:
                                appProtocol:
                                  description: appProtocol tells proxies what the
                                    port speaks, such as kubernetes.io/h2c for gRPC
                                    without TLS.
                                  maxLength: 127
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                  type: string
                                containerPort:
                                  description: containerPort is its number, such as
                                    8080.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                name:
                                  description: name of the port, such as http.
                                  maxLength: 15
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: 'the name of a port has a letter and
                                      no ''--'': use a name such as http'
                                    optionalOldSelf: true
                                    rule: self.matches('[a-z]') && !self.contains('--')
                                      || oldSelf.hasValue()
                                protocol:
                                  description: protocol is always TCP.
                                  enum:
                                  - TCP
                                  type: string
                              required:
                              - containerPort
                              - name
                              type: object
                            maxItems: 4
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          readOnlyRootFilesystem:
                            description: readOnlyRootFilesystem replaces the value
                              of the process.
                            type: boolean
                          resources:
                            description: 'resources of the container. Default: requests
                              of 25m CPU, and of the memory limit or 32Mi.'
                            properties:
                              limits:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: limits are the most that it gets.
                                maxProperties: 8
                                type: object
                              requests:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: requests are reserved for it.
                                maxProperties: 8
                                type: object
                            type: object
                          runAsUser:
                            description: 'runAsUser is the ID of the user. Default:
                              runAsUser of the process, else that of the image.'
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          secretFiles:
                            additionalProperties:
                              type: string
                            description: 'secretFiles mount Secrets as directories:
                              a path, and the name of the Secret.'
                            maxProperties: 16
                            type: object
                        required:
                        - image
                        - name
                        type: object
                      maxItems: 8
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    suspend:
                      description: suspend starts no further runs, and lets a run
                        that has begun finish. It applies at once to the revision
                        that runs.
                      type: boolean
                    timeZone:
                      description: timeZone of the schedule, such as Europe/Stockholm.
                        Default UTC.
                      maxLength: 64
                      pattern: ^[A-Z][-+A-Za-z0-9_/]*$
                      type: string
                    timeout:
                      description: timeout after which a run is stopped and has failed.
                        Default 1h.
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: timeout is a time such as 30m or 2h
                        rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                          > duration('0s')
                    tolerations:
                      description: tolerations replace those of the workload.
                      items:
                        description: |-
                          The pod this Toleration is attached to tolerates any taint that matches
                          the triple <key,value,effect> using the matching operator <operator>.
                        properties:
                          effect:
                            description: |-
                              Effect indicates the taint effect to match. Empty means match all taint effects.
                              When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                            type: string
                          key:
                            description: |-
                              Key is the taint key that the toleration applies to. Empty means match all taint keys.
                              If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                            type: string
                          operator:
                            description: |-
                              Operator represents a key's relationship to the value.
                              Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                              Exists is equivalent to wildcard for value, so that a pod can
                              tolerate all taints of a particular category.
                              Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                            type: string
                          tolerationSeconds:
                            description: |-
                              TolerationSeconds represents the period of time the toleration (which must be
                              of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                              it is not set, which means tolerate the taint forever (do not evict). Zero and
                              negative values will be treated as 0 (evict immediately) by the system.
                            format: int64
                            type: integer
                          value:
                            description: |-
                              Value is the taint value the toleration matches to.
                              If the operator is Exists, the value should be empty, otherwise just a regular string.
                            type: string
                        type: object
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  - schedule
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              migration:
                description: migration runs once for each image, before any pod gets
                  that image.
                properties:
                  args:
                    description: args are the arguments of the command.
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  command:
                    description: command replaces the entrypoint of the image.
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  env:
                    description: env adds to the variables of the workload, and replaces
                      those of the same name.
                    items:
                      description: EnvVar represents an environment variable present
                        in a Container.
                      properties:
                        name:
                          description: |-
                            Name of the environment variable.
                            May consist of any printable ASCII characters except '='.
                          type: string
                        value:
                          description: |-
                            Variable references $(VAR_NAME) are expanded
                            using the previously defined environment variables in the container and
                            any service environment variables. If a variable cannot be resolved,
                            the reference in the input string will be unchanged. Double $$ are reduced
                            to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                            "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                            Escaped references will never be expanded, regardless of whether the variable
                            exists or not.
                            Defaults to "".
                          type: string
                        valueFrom:
                          description: Source for the environment variable's value.
                            Cannot be used if value is not empty.
                          properties:
                            configMapKeyRef:
                              description: Selects a key of a ConfigMap.
                              properties:
                                key:
                                  description: |-
                                    The key to select from the ConfigMap's Data field.
                                    Keys in the BinaryData field are not currently propagated to container env vars.
                                  type: string
                                name:
                                  default: ""
                                  description: |-
                                    Name of the referent.
                                    This field is effectively required, but due to backwards compatibility is
                                    allowed to be empty. Instances of this type with an empty value here are
                                    almost certainly wrong.
                                    More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                  type: string
                                optional:
                                  description: Specify whether the ConfigMap or its
                                    key must be defined
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                            fieldRef:
                              description: |-
                                Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                                spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                              properties:
                                apiVersion:
                                  description: Version of the schema the FieldPath
                                    is written in terms of, defaults to "v1".
                                  type: string
                                fieldPath:
                                  description: Path of the field to select in the
                                    specified API version.
                                  type: string
                              required:
                              - fieldPath
                              type: object
                              x-kubernetes-map-type: atomic
                            fileKeyRef:
                              description: |-
                                FileKeyRef selects a key of the env file.
                                Requires the EnvFiles feature gate to be enabled.
                              properties:
                                key:
                                  description: |-
                                    The key within the env file. An invalid key will prevent the pod from starting.
                                    The keys defined within a source may consist of any printable ASCII characters except '='.
                                    During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                                  type: string
                                optional:
                                  default: false
                                  description: |-
                                    Specify whether the file or its key must be defined. If the file or key
                                    does not exist, then the env var is not published.
                                    If optional is set to true and the specified key does not exist,
                                    the environment variable will not be set in the Pod's containers.

                                    If optional is set to false and the specified key does not exist,
                                    an error will be returned during Pod creation.
                                  type: boolean
                                path:
                                  description: |-
                                    The path within the volume from which to select the file.
                                    Must be relative and may not contain the '..' path or start with '..'.
                                  type: string
                                volumeName:
                                  description: The name of the volume mount containing
                                    the env file.
                                  type: string
                              required:
                              - key
                              - path
                              - volumeName
                              type: object
                              x-kubernetes-map-type: atomic
                            resourceFieldRef:
                              description: |-
                                Selects a resource of the container: only resources limits and requests
                                (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                              properties:
                                containerName:
                                  description: 'Container name: required for volumes,
                                    optional for env vars'
                                  type: string
                                divisor:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Specifies the output format of the
                                    exposed resources, defaults to "1"
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                resource:
                                  description: 'Required: resource to select'
                                  type: string
                              required:
                              - resource
                              type: object
                              x-kubernetes-map-type: atomic
                            secretKeyRef:
                              description: Selects a key of a secret in the pod's
                                namespace
                              properties:
                                key:
                                  description: The key of the secret to select from.  Must
                                    be a valid secret key.
                                  type: string
                                name:
                                  default: ""
                                  description: |-
                                    Name of the referent.
                                    This field is effectively required, but due to backwards compatibility is
                                    allowed to be empty. Instances of this type with an empty value here are
                                    almost certainly wrong.
                                    More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                  type: string
                                optional:
                                  description: Specify whether the Secret or its key
                                    must be defined
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                      required:
                      - name
                      type: object
                    maxItems: 256
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  image:
                    description: image replaces the image of the workload, and with
                      it the command. It is a name such as ghcr.io/org/app:v1.0.0.
                    maxLength: 512
                    pattern: ^\S+$
                    type: string
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: nodeSelector replaces that of the workload.
                    maxProperties: 32
                    type: object
                  podAnnotations:
                    additionalProperties:
                      type: string
                    description: podAnnotations add to those of the workload, and
                      replace those of the same name.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'the operator sets this annotation of a process: use
                        another key'
                      rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                        in self || ''platform.steward.sh/files-hash'' in self)'
                  podLabels:
                    additionalProperties:
                      type: string
                    description: podLabels add to those of the workload, and replace
                      those of the same name.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'the operator sets this label of a process: use another
                        key'
                      rule: '!(''app.kubernetes.io/name'' in self || ''app.kubernetes.io/instance''
                        in self || ''app.kubernetes.io/managed-by'' in self || ''platform.steward.sh/application''
                        in self || ''platform.steward.sh/process-of'' in self || ''platform.steward.sh/volume''
                        in self)'
                  priorityClassName:
                    description: priorityClassName replaces that of the workload with
                      a class such as low-priority.
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                    type: string
                  readOnlyRootFilesystem:
                    description: readOnlyRootFilesystem replaces the workload's value.
                    type: boolean
                  resources:
                    description: resources replace those of the workload.
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'limits.memory is a size such as 512Mi: 512m is half
                        a byte, and a number without a unit counts bytes'
                      rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                        [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                        : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                        n == 0.0 || n >= 1e6)'
                  runAsUser:
                    description: runAsUser replaces that of the workload.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  sidecars:
                    description: sidecars are further containers in its pods.
                    items:
                      description: |-
                        Sidecar is a container that starts before that of its process, and ends after it. It shares the network, the volume
                        and scratch.
                      properties:
                        args:
                          description: args are the arguments of the command.
                          items:
                            maxLength: 32768
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: atomic
                        command:
                          description: command replaces the entrypoint of the image.
                          items:
                            maxLength: 32768
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        env:
                          description: env are its variables. It inherits none, and
                            gets a credential only if env, command or args name it,
                            as in $(PGHOST).
                          items:
                            description: Variable is an environment variable.
                            properties:
                              name:
                                description: name of the variable, such as LOG_LEVEL.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              value:
                                description: value of the variable. $(NAME) stands
                                  for an earlier variable or a credential.
                                maxLength: 32768
                                type: string
                              valueFrom:
                                description: valueFrom is where the value is read.
                                maxProperties: 1
                                minProperties: 1
                                properties:
                                  configMapKeyRef:
                                    description: configMapKeyRef is a key of a ConfigMap.
                                    properties:
                                      key:
                                        description: key in it.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name of the object.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional lets the pods start
                                          without it.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                  fieldRef:
                                    description: fieldRef is a field of the pod.
                                    properties:
                                      fieldPath:
                                        description: fieldPath is such as status.podIP.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - fieldPath
                                    type: object
                                  secretKeyRef:
                                    description: secretKeyRef is a key of a Secret.
                                    properties:
                                      key:
                                        description: key in it.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name of the object.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional lets the pods start
                                          without it.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                type: object
                            required:
                            - name
                            type: object
                            x-kubernetes-validations:
                            - message: 'a variable has value or valueFrom: remove
                                one'
                              rule: '!has(self.value) || !has(self.valueFrom)'
                          maxItems: 64
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        files:
                          additionalProperties:
                            type: string
                          description: 'files are mounted into it: a path, and the
                            content. They are visible to everybody who can read ConfigMaps.'
                          maxProperties: 32
                          type: object
                        healthCheck:
                          description: |-
                            healthCheck must pass before the next container starts. Without it, nothing waits, and the sidecar is ready when its
                            first port accepts connections.
                          properties:
                            command:
                              description: command runs in the container, without
                                a shell, and ends with 0.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            failureThreshold:
                              description: failureThreshold is how many requests in
                                a row must fail. Default 3.
                              format: int32
                              maximum: 1000
                              minimum: 1
                              type: integer
                            grpc:
                              description: grpc calls the standard health service
                                of gRPC, without TLS.
                              type: boolean
                            host:
                              description: |-
                                host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                                address of the pod.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                            initialDelaySeconds:
                              description: initialDelaySeconds is the time before
                                the first request.
                              format: int32
                              maximum: 3600
                              minimum: 0
                              type: integer
                            liveness:
                              description: liveness also restarts a container that
                                fails the check. It gets ten minutes to start.
                              type: boolean
                            livenessPath:
                              description: |-
                                livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                                and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            path:
                              description: path of an HTTP request, such as /healthz.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            periodSeconds:
                              description: periodSeconds is the time between two requests.
                                Default 5; for a command, 15.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            port:
                              description: 'port of the request. Default: the first
                                port.'
                              format: int32
                              maximum: 65535
                              minimum: 1
                              type: integer
                            timeoutSeconds:
                              description: timeoutSeconds is how long an answer may
                                take. Default 1; for a command, 10.
                              format: int32
                              maximum: 600
                              minimum: 1
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: a health check has one of path, command and grpc
                            rule: '(has(self.path) ? 1 : 0) + (has(self.command) ?
                              1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                          - message: 'livenessPath is only for HTTP checks: set path
                              too, or use liveness'
                            rule: '!has(self.livenessPath) || has(self.path)'
                        image:
                          description: image of the container, such as nginx:1.29.
                          maxLength: 512
                          pattern: ^\S+$
                          type: string
                        name:
                          description: name of the container, such as proxy.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        ports:
                          description: ports that it listens on. The Service has them
                            after those of the process.
                          items:
                            description: Port is a port of the container and of the
                              Service.
                            properties:
                              appProtocol:
                                description: appProtocol tells proxies what the port
                                  speaks, such as kubernetes.io/h2c for gRPC without
                                  TLS.
                                maxLength: 127
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                type: string
                              containerPort:
                                description: containerPort is its number, such as
                                  8080.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: name of the port, such as http.
                                maxLength: 15
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                                x-kubernetes-validations:
                                - message: 'the name of a port has a letter and no
                                    ''--'': use a name such as http'
                                  optionalOldSelf: true
                                  rule: self.matches('[a-z]') && !self.contains('--')
                                    || oldSelf.hasValue()
                              protocol:
                                description: protocol is always TCP.
                                enum:
                                - TCP
                                type: string
                            required:
                            - containerPort
                            - name
                            type: object
                          maxItems: 4
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        readOnlyRootFilesystem:
                          description: readOnlyRootFilesystem replaces the value of
                            the process.
                          type: boolean
                        resources:
                          description: 'resources of the container. Default: requests
                            of 25m CPU, and of the memory limit or 32Mi.'
                          properties:
                            limits:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: limits are the most that it gets.
                              maxProperties: 8
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: requests are reserved for it.
                              maxProperties: 8
                              type: object
                          type: object
                        runAsUser:
                          description: 'runAsUser is the ID of the user. Default:
                            runAsUser of the process, else that of the image.'
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        secretFiles:
                          additionalProperties:
                            type: string
                          description: 'secretFiles mount Secrets as directories:
                            a path, and the name of the Secret.'
                          maxProperties: 16
                          type: object
                      required:
                      - image
                      - name
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  timeout:
                    description: timeout after which it is stopped and has failed.
                      Default 1h.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: timeout is a time such as 30m or 2h
                      rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                        > duration('0s')
                  tolerations:
                    description: tolerations replace those of the workload.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
                x-kubernetes-validations:
                - message: 'the migration would start the workload itself: set command
                    or args'
                  rule: has(self.command) || has(self.args) || has(self.image) ||
                    has(self.env)
              network:
                description: |-
                  network isolates workload, workers, jobs, database and queue with NetworkPolicies. Without it,
                  all pods of the cluster may connect to them.
                properties:
                  allowFrom:
                    description: |-
                      allowFrom are further Applications that may connect: to the ports of workload and workers,
                      to the database and to the queue.
                    items:
                      description: NetworkPeer is an Application with all its processes.
                      properties:
                        application:
                          description: application is its name, such as checkout.
                            It need not exist.
                          maxLength: 40
                          pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        namespace:
                          description: 'namespace that it is in, such as payments.
                            Default: that of this Application.'
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                      required:
                      - application
                      type: object
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              observability:
                description: observability configures metrics and alerts.
                properties:
                  alerts:
                    description: |-
                      alerts are your own alerts. An alert with a mistake keeps its previous rule, and the condition MonitoringReady has a
                      warning. A suspension pauses them, and a sandbox gets none.
                    items:
                      description: Alert is an alert that a team writes for its application.
                      properties:
                        description:
                          description: description says more, such as what to do.
                            It may have the same templates as summary.
                          maxLength: 1000
                          type: string
                        expr:
                          description: |-
                            expr is a PromQL expression. The alert fires for each series of its result. The operator limits each selector to the
                            namespace of the Application.
                          maxLength: 2000
                          minLength: 1
                          type: string
                        for:
                          description: 'for is how long expr must have a result before
                            the alert fires, such as 5m or 1h30m. Default: it fires
                            at once.'
                          maxLength: 20
                          pattern: ^([0-9]{1,3}d)?([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                          type: string
                        name:
                          description: name of the alert, such as NoPayments.
                          maxLength: 100
                          pattern: ^[a-zA-Z][a-zA-Z0-9_]*$
                          type: string
                        summary:
                          description: |-
                            summary says in one line what is wrong. Its templates may show $value, also through the humanize functions, and a
                            label of $labels.
                          maxLength: 250
                          minLength: 1
                          type: string
                        urgent:
                          description: urgent gives the alert the severity critical,
                            in the critical tier or with onCall. Any other alert is
                            a warning.
                          type: boolean
                      required:
                      - expr
                      - name
                      - summary
                      type: object
                    maxItems: 50
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  metrics:
                    description: metrics says where Prometheus finds them.
                    properties:
                      durationHistogram:
                        description: |-
                          durationHistogram is the histogram of the durations of requests, in seconds, such as
                          http_request_duration_seconds. Default: those of common libraries.
                        maxLength: 200
                        pattern: ^[a-zA-Z_:][a-zA-Z0-9_:.]*$
                        type: string
                      enabled:
                        default: true
                        description: |-
                          enabled turns on the scraping of the workload and of each worker with a port named metrics, and the alerts on
                          the workload's requests. Those on pods and data do not depend on it. Default true.
                        type: boolean
                      path:
                        description: path of the metrics, such as /actuator/prometheus.
                          Default /metrics.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      port:
                        description: 'port of the workload, by name or number. Default:
                          "metrics", else the first port.'
                        maxLength: 15
                        x-kubernetes-int-or-string: true
                      requestCounter:
                        description: |-
                          requestCounter is the metric that counts requests, such as http_requests_total. Default: those of common
                          libraries. Here and in the next two fields, a name with dots also matches its spelling with underscores.
                        maxLength: 200
                        pattern: ^[a-zA-Z_:][a-zA-Z0-9_:.]*$
                        type: string
                      statusLabel:
                        description: |-
                          statusLabel is the label of requestCounter, such as status, whose value is the HTTP status: 503 or 5xx. Default
                          code.
                        maxLength: 100
                        pattern: ^[a-zA-Z_][a-zA-Z0-9_.]*$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: 'statusLabel is a label of requestCounter: set that,
                        too'
                      rule: '!has(self.statusLabel) || has(self.requestCounter)'
                  objectives:
                    description: objectives are what the alerts watch.
                    properties:
                      availability:
                        description: |-
                          availability is the percentage of requests that succeed, from 95 to 99.99, such as
                          "99.9". Default: by tier.
                        maxLength: 6
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: availability is a percentage from 95 to 99.99,
                            such as 99 or "99.9"
                          rule: 'type(self) == int ? self >= 95 && self <= 99 : self.matches(''^9[5-9]([.][0-9]{1,3})?$'')
                            && double(self) <= 99.99'
                      latencyP99:
                        description: latencyP99 is the time within which 99 % of the
                          requests are answered, such as 300ms.
                        maxLength: 16
                        type: string
                        x-kubernetes-validations:
                        - message: latencyP99 is a time such as 300ms or 1.5s
                          rule: self.matches('^[0-9]{1,5}([.][0-9]{1,3})?(ms|s)$')
                            && duration(self) > duration('0s')
                    type: object
                type: object
              onCall:
                description: onCall makes urgent alerts critical in any tier. Write
                  {} to leave their routing to the site's Alertmanager.
                properties:
                  teamRef:
                    description: teamRef is a TerdutTeam in the namespace of the Application.
                      The operator routes critical alerts to it.
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
              owner:
                description: owner is a person or a mailing list to ask about the
                  application.
                maxLength: 253
                minLength: 1
                type: string
              queue:
                description: queue is a RabbitMQ of its cluster operator, or one of
                  your own.
                properties:
                  deletionPolicy:
                    description: deletionPolicy is as for the database.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  highAvailability:
                    description: 'highAvailability runs three instances. Default:
                      true for tier critical.'
                    type: boolean
                  secretRef:
                    description: |-
                      secretRef is a queue of your own: a Secret with the keys connection_string, host, port,
                      username and password.
                    properties:
                      name:
                        description: name of the Secret.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: size is CPU and memory of each instance. Default
                      small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  type:
                    default: rabbitmq
                    description: type is the engine.
                    enum:
                    - rabbitmq
                    type: string
                type: object
                x-kubernetes-validations:
                - message: 'secretRef is a queue of your own, which the operator does
                    not manage: remove the other fields'
                  rule: '!has(self.secretRef) || !(has(self.size) || has(self.highAvailability)
                    || has(self.deletionPolicy))'
              rollout:
                description: rollout says when a new version has failed, and whether
                  the previous one returns.
                properties:
                  onFailure:
                    description: |-
                      onFailure is Wait or Rollback. Rollback returns to the revision that served last, if the new one never has. It does
                      not suit a program that changes its data when it starts. Default Wait.
                    enum:
                    - Wait
                    - Rollback
                    type: string
                  timeout:
                    description: |-
                      timeout is the time without progress after which a rollout has failed. It starts after the migration, and after an old
                      pod that has to end first. Default 10m.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: timeout is a time such as 30m or 2h
                      rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                        > duration('0s')
                type: object
              route:
                description: route makes the first port of the workload reachable
                  from outside.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: |-
                      annotations of the Ingress, such as for a login or a list of addresses. The operator's configuration says which
                      keys are permitted.
                    maxProperties: 32
                    type: object
                  certificateIssuer:
                    description: |-
                      certificateIssuer is the ClusterIssuer of cert-manager for the certificate of an Ingress, such as letsencrypt, or
                      none. Default: the one that the operator is configured with. A Gateway has certificates of its own.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  filters:
                    description: |-
                      filters of the Gateway's proxy that every request passes in this order, such as a login or a list of addresses.
                      They need an HTTPRoute.
                    items:
                      description: RouteFilter names an object of the Gateway's proxy,
                        in the namespace of the Application.
                      properties:
                        group:
                          description: group of the object, such as traefik.io.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        kind:
                          description: kind of the object, such as Middleware.
                          maxLength: 63
                          pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                          type: string
                        name:
                          description: name of the object, such as office-only.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                      required:
                      - group
                      - kind
                      - name
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-type: atomic
                  gateway:
                    description: 'gateway that routes them. Default: the one that
                      the operator is configured with.'
                    properties:
                      name:
                        description: name of the Gateway.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: 'namespace of the Gateway. Default: that of the
                          Application.'
                        maxLength: 63
                        type: string
                    required:
                    - name
                    type: object
                  hostnames:
                    description: hostnames that are routed, such as shop.example.com
                      or *.example.com.
                    items:
                      maxLength: 253
                      pattern: ^([*][.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  ingressClass:
                    description: |-
                      ingressClass makes the route an Ingress of this class, such as traefik, in place of an HTTPRoute. Default: the
                      one that the operator is configured with, if it has no Gateway.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  listener:
                    description: |-
                      listener of the Gateway that the route joins, such as https. Default: the one that the
                      operator is configured with for its Gateway, else all.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  path:
                    description: |-
                      path is the prefix of the requests that go to the workload, such as /api. It is not stripped. Applications with
                      different paths can share a hostname. Default /.
                    maxLength: 256
                    pattern: ^(/|(/[-A-Za-z0-9._~]+)+/?)$
                    type: string
                  timeout:
                    description: |-
                      timeout is the time within which a request through a Gateway must be answered, such as 10m or 1m30s,
                      or 0s for no limit. Default: that of the Gateway. An Ingress has no such field.
                    maxLength: 28
                    pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                    type: string
                required:
                - hostnames
                type: object
              scaling:
                description: scaling sets the number of pods by load.
                properties:
                  maxReplicas:
                    description: maxReplicas is the largest number of pods.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  metrics:
                    description: 'metrics that are kept at their target. Default:
                      CPU at 70 %.'
                    items:
                      description: ScalingMetric is the use of a resource, as a percentage
                        of its request.
                      properties:
                        target:
                          description: target in percent.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        type:
                          description: type is the resource.
                          enum:
                          - cpu
                          - memory
                          type: string
                      required:
                      - target
                      - type
                      type: object
                    maxItems: 2
                    type: array
                    x-kubernetes-list-map-keys:
                    - type
                    x-kubernetes-list-type: map
                  minReplicas:
                    description: minReplicas is the least number of pods. Default
                      1.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                required:
                - maxReplicas
                type: object
                x-kubernetes-validations:
                - message: minReplicas is larger than maxReplicas
                  rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
              suspended:
                description: |-
                  suspended stops workload, workers, jobs and cache, and hibernates the database. A running
                  migration may finish first. Data stays.
                type: boolean
              team:
                description: team that the application belongs to.
                maxLength: 63
                minLength: 1
                type: string
              tier:
                default: standard
                description: tier sets everything that the spec leaves open. status.effective
                  shows the result.
                enum:
                - critical
                - standard
                - development
                type: string
              volume:
                description: volume keeps files.
                properties:
                  backup:
                    description: backup configures backups, for which the site sets
                      a store and a password.
                    properties:
                      enabled:
                        description: 'enabled turns backups on. Default: true with
                          this block, and by tier without it.'
                        type: boolean
                      keep:
                        description: keep is the number of snapshots that are kept.
                          Default 14.
                        format: int32
                        maximum: 1000
                        minimum: 1
                        type: integer
                      schedule:
                        description: schedule of the backups, in UTC. Default "0 2
                          * * *".
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: schedule is minute (0-59), hour (0-23), day, month
                            and weekday, such as "30 2 * * *" for every day at 02:30,
                            or @daily
                          optionalOldSelf: true
                          rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                            +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                            || oldSelf.hasValue() && oldSelf.value() == self
                    type: object
                  deletionPolicy:
                    description: deletionPolicy is as for the database.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  paths:
                    additionalProperties:
                      description: MountPath is an absolute path in a container.
                      maxLength: 256
                      minLength: 2
                      type: string
                    description: |-
                      paths says where directories of the volume are mounted, such as {uploads: /app/uploads}. A path can change; the
                      key names the data.
                    maxProperties: 16
                    minProperties: 1
                    type: object
                    x-kubernetes-validations:
                    - message: 'each key is a name, and each value another absolute
                        path, as in media: /app/media'
                      rule: self.all(k, k.matches('^[A-Za-z0-9][-A-Za-z0-9_.]{0,62}$')
                        && self[k].startsWith('/') && self.exists_one(l, self[l] ==
                        self[k]))
                  restore:
                    description: restore fills a new claim from a backup, before any
                      pod starts. It changes nothing in one that has had files.
                    properties:
                      repository:
                        description: |-
                          repository is a folder of the store, as status.volume.repository names it, such as
                          restic_payments.shop-data-20261203t091200-3fa9c1.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      time:
                        description: 'time chooses the last snapshot that was begun
                          by then, such as "2026-12-20T10:00:00Z". Default: the latest.'
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time has a date, a time and a zone, such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - repository
                    type: object
                  shared:
                    description: |-
                      shared makes a new claim ReadWriteMany, so that the workload can have several pods, on any node.
                      The storage class must offer that. An existing claim cannot become shared.
                    type: boolean
                  storage:
                    description: storage is its size. It can grow if the storage class
                      permits that.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage is a size such as 20Gi, and at least 100Mi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                required:
                - paths
                - storage
                type: object
              workers:
                description: workers are further processes that run all the time.
                items:
                  description: Worker is a Deployment beside the workload.
                  properties:
                    args:
                      description: args are the arguments of the command.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: command replaces the entrypoint of the image.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      description: env adds to the variables of the workload, and
                        replaces those of the same name.
                      items:
                        description: EnvVar represents an environment variable present
                          in a Container.
                        properties:
                          name:
                            description: |-
                              Name of the environment variable.
                              May consist of any printable ASCII characters except '='.
                            type: string
                          value:
                            description: |-
                              Variable references $(VAR_NAME) are expanded
                              using the previously defined environment variables in the container and
                              any service environment variables. If a variable cannot be resolved,
                              the reference in the input string will be unchanged. Double $$ are reduced
                              to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                              "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                              Escaped references will never be expanded, regardless of whether the variable
                              exists or not.
                              Defaults to "".
                            type: string
                          valueFrom:
                            description: Source for the environment variable's value.
                              Cannot be used if value is not empty.
                            properties:
                              configMapKeyRef:
                                description: Selects a key of a ConfigMap.
                                properties:
                                  key:
                                    description: |-
                                      The key to select from the ConfigMap's Data field.
                                      Keys in the BinaryData field are not currently propagated to container env vars.
                                    type: string
                                  name:
                                    default: ""
                                    description: |-
                                      Name of the referent.
                                      This field is effectively required, but due to backwards compatibility is
                                      allowed to be empty. Instances of this type with an empty value here are
                                      almost certainly wrong.
                                      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                    type: string
                                  optional:
                                    description: Specify whether the ConfigMap or
                                      its key must be defined
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                              fieldRef:
                                description: |-
                                  Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                                  spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                                properties:
                                  apiVersion:
                                    description: Version of the schema the FieldPath
                                      is written in terms of, defaults to "v1".
                                    type: string
                                  fieldPath:
                                    description: Path of the field to select in the
                                      specified API version.
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              fileKeyRef:
                                description: |-
                                  FileKeyRef selects a key of the env file.
                                  Requires the EnvFiles feature gate to be enabled.
                                properties:
                                  key:
                                    description: |-
                                      The key within the env file. An invalid key will prevent the pod from starting.
                                      The keys defined within a source may consist of any printable ASCII characters except '='.
                                      During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                                    type: string
                                  optional:
                                    default: false
                                    description: |-
                                      Specify whether the file or its key must be defined. If the file or key
                                      does not exist, then the env var is not published.
                                      If optional is set to true and the specified key does not exist,
                                      the environment variable will not be set in the Pod's containers.

                                      If optional is set to false and the specified key does not exist,
                                      an error will be returned during Pod creation.
                                    type: boolean
                                  path:
                                    description: |-
                                      The path within the volume from which to select the file.
                                      Must be relative and may not contain the '..' path or start with '..'.
                                    type: string
                                  volumeName:
                                    description: The name of the volume mount containing
                                      the env file.
                                    type: string
                                required:
                                - key
                                - path
                                - volumeName
                                type: object
                                x-kubernetes-map-type: atomic
                              resourceFieldRef:
                                description: |-
                                  Selects a resource of the container: only resources limits and requests
                                  (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                                properties:
                                  containerName:
                                    description: 'Container name: required for volumes,
                                      optional for env vars'
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    description: Specifies the output format of the
                                      exposed resources, defaults to "1"
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    description: 'Required: resource to select'
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              secretKeyRef:
                                description: Selects a key of a secret in the pod's
                                  namespace
                                properties:
                                  key:
                                    description: The key of the secret to select from.  Must
                                      be a valid secret key.
                                    type: string
                                  name:
                                    default: ""
                                    description: |-
                                      Name of the referent.
                                      This field is effectively required, but due to backwards compatibility is
                                      allowed to be empty. Instances of this type with an empty value here are
                                      almost certainly wrong.
                                      More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                    type: string
                                  optional:
                                    description: Specify whether the Secret or its
                                      key must be defined
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                        required:
                        - name
                        type: object
                      maxItems: 256
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    healthCheck:
                      description: healthCheck is as for the workload.
                      properties:
                        command:
                          description: command runs in the container, without a shell,
                            and ends with 0.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        failureThreshold:
                          description: failureThreshold is how many requests in a
                            row must fail. Default 3.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        grpc:
                          description: grpc calls the standard health service of gRPC,
                            without TLS.
                          type: boolean
                        host:
                          description: |-
                            host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                            address of the pod.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        initialDelaySeconds:
                          description: initialDelaySeconds is the time before the
                            first request.
                          format: int32
                          maximum: 3600
                          minimum: 0
                          type: integer
                        liveness:
                          description: liveness also restarts a container that fails
                            the check. It gets ten minutes to start.
                          type: boolean
                        livenessPath:
                          description: |-
                            livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                            and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                          maxLength: 1024
                          pattern: ^/
                          type: string
                        path:
                          description: path of an HTTP request, such as /healthz.
                          maxLength: 1024
                          pattern: ^/
                          type: string
                        periodSeconds:
                          description: periodSeconds is the time between two requests.
                            Default 5; for a command, 15.
                          format: int32
                          maximum: 3600
                          minimum: 1
                          type: integer
                        port:
                          description: 'port of the request. Default: the first port.'
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        timeoutSeconds:
                          description: timeoutSeconds is how long an answer may take.
                            Default 1; for a command, 10.
                          format: int32
                          maximum: 600
                          minimum: 1
                          type: integer
                      type: object
                      x-kubernetes-validations:
                      - message: a health check has one of path, command and grpc
                        rule: '(has(self.path) ? 1 : 0) + (has(self.command) ? 1 :
                          0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                      - message: 'livenessPath is only for HTTP checks: set path too,
                          or use liveness'
                        rule: '!has(self.livenessPath) || has(self.path)'
                    image:
                      description: image replaces the image of the workload, and with
                        it the command. It is a name such as ghcr.io/org/app:v1.0.0.
                      maxLength: 512
                      pattern: ^\S+$
                      type: string
                    name:
                      description: name of the worker, such as mail.
                      maxLength: 22
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: 'the operator uses this name for another part of
                          the Application: choose another'
                        rule: '!(self in [''db'', ''db-r'', ''db-ro'', ''db-rw'',
                          ''cache'', ''queue'', ''queue-nodes'', ''files'', ''data'',
                          ''migration''])'
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: nodeSelector replaces that of the workload.
                      maxProperties: 32
                      type: object
                    path:
                      description: path is the prefix of the requests that the route
                        sends to its first port, such as /stream.
                      maxLength: 256
                      pattern: ^(/[-A-Za-z0-9._~]+)+/?$
                      type: string
                    podAnnotations:
                      additionalProperties:
                        type: string
                      description: podAnnotations add to those of the workload, and
                        replace those of the same name.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: 'the operator sets this annotation of a process:
                          use another key'
                        rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                          in self || ''platform.steward.sh/files-hash'' in self)'
                    podLabels:
                      additionalProperties:
                        type: string
                      description: podLabels add to those of the workload, and replace
                        those of the same name.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: 'the operator sets this label of a process: use another
                          key'
                        rule: '!(''app.kubernetes.io/name'' in self || ''app.kubernetes.io/instance''
                          in self || ''app.kubernetes.io/managed-by'' in self || ''platform.steward.sh/application''
                          in self || ''platform.steward.sh/process-of'' in self ||
                          ''platform.steward.sh/volume'' in self)'
                    ports:
                      description: ports give the worker a Service.
                      items:
                        description: Port is a port of the container and of the Service.
                        properties:
                          appProtocol:
                            description: appProtocol tells proxies what the port speaks,
                              such as kubernetes.io/h2c for gRPC without TLS.
                            maxLength: 127
                            pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                            type: string
                          containerPort:
                            description: containerPort is its number, such as 8080.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          name:
                            description: name of the port, such as http.
                            maxLength: 15
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                            x-kubernetes-validations:
                            - message: 'the name of a port has a letter and no ''--'':
                                use a name such as http'
                              optionalOldSelf: true
                              rule: self.matches('[a-z]') && !self.contains('--')
                                || oldSelf.hasValue()
                          protocol:
                            description: protocol is always TCP.
                            enum:
                            - TCP
                            type: string
                        required:
                        - containerPort
                        - name
                        type: object
                      maxItems: 16
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                      x-kubernetes-validations:
                      - message: 'two ports have the same containerPort: remove one'
                        rule: self.all(p, self.exists_one(q, q.containerPort == p.containerPort))
                    priorityClassName:
                      description: priorityClassName replaces that of the workload
                        with a class such as low-priority.
                      maxLength: 253
                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                      type: string
                    readOnlyRootFilesystem:
                      description: readOnlyRootFilesystem replaces the workload's
                        value.
                      type: boolean
                    replicas:
                      description: replicas is the number of pods; with scaling, the
                        first number. Default 1. A single pod stops before its replacement
                        starts.
                      format: int32
                      maximum: 1000
                      minimum: 0
                      type: integer
                    resources:
                      description: resources replace those of the workload.
                      properties:
                        claims:
                          description: |-
                            Claims lists the names of resources, defined in spec.resourceClaims,
                            that are used by this container.

                            This field depends on the
                            DynamicResourceAllocation feature gate.

                            This field is immutable. It can only be set for containers.
                          items:
                            description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                            properties:
                              name:
                                description: |-
                                  Name must match the name of one entry in pod.spec.resourceClaims of
                                  the Pod where this field is used. It makes that resource available
                                  inside a container.
                                type: string
                              request:
                                description: |-
                                  Request is the name chosen for a request in the referenced claim.
                                  If empty, everything from the claim is made available, otherwise
                                  only the result of this request.
                                type: string
                            required:
                            - name
                            type: object
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        limits:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                            x-kubernetes-int-or-string: true
                          description: |-
                            Limits describes the maximum amount of compute resources allowed.
                            More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                            x-kubernetes-int-or-string: true
                          description: |-
                            Requests describes the minimum amount of compute resources required.
                            If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                            otherwise to an implementation-defined value. Requests cannot exceed Limits.
                            More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                          type: object
                      type: object
                      x-kubernetes-validations:
                      - message: 'limits.memory is a size such as 512Mi: 512m is half
                          a byte, and a number without a unit counts bytes'
                        rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                          [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                          : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                          n == 0.0 || n >= 1e6)'
                    runAsUser:
                      description: runAsUser replaces that of the workload.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    scaling:
                      description: scaling sets the number of pods by load.
                      properties:
                        maxReplicas:
                          description: maxReplicas is the largest number of pods.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        metrics:
                          description: 'metrics that are kept at their target. Default:
                            CPU at 70 %.'
                          items:
                            description: ScalingMetric is the use of a resource, as
                              a percentage of its request.
                            properties:
                              target:
                                description: target in percent.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              type:
                                description: type is the resource.
                                enum:
                                - cpu
                                - memory
                                type: string
                            required:
                            - target
                            - type
                            type: object
                          maxItems: 2
                          type: array
                          x-kubernetes-list-map-keys:
                          - type
                          x-kubernetes-list-type: map
                        minReplicas:
                          description: minReplicas is the least number of pods. Default
                            1.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                      required:
                      - maxReplicas
                      type: object
                      x-kubernetes-validations:
                      - message: minReplicas is larger than maxReplicas
                        rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
                    sidecars:
                      description: sidecars are further containers in its pods.
                      items:
                        description: |-
                          Sidecar is a container that starts before that of its process, and ends after it. It shares the network, the volume
                          and scratch.
                        properties:
                          args:
                            description: args are the arguments of the command.
                            items:
                              maxLength: 32768
                              type: string
                            maxItems: 256
                            type: array
                            x-kubernetes-list-type: atomic
                          command:
                            description: command replaces the entrypoint of the image.
                            items:
                              maxLength: 32768
                              type: string
                            maxItems: 64
                            type: array
                            x-kubernetes-list-type: atomic
                          env:
                            description: env are its variables. It inherits none,
                              and gets a credential only if env, command or args name
                              it, as in $(PGHOST).
                            items:
                              description: Variable is an environment variable.
                              properties:
                                name:
                                  description: name of the variable, such as LOG_LEVEL.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                value:
                                  description: value of the variable. $(NAME) stands
                                    for an earlier variable or a credential.
                                  maxLength: 32768
                                  type: string
                                valueFrom:
                                  description: valueFrom is where the value is read.
                                  maxProperties: 1
                                  minProperties: 1
                                  properties:
                                    configMapKeyRef:
                                      description: configMapKeyRef is a key of a ConfigMap.
                                      properties:
                                        key:
                                          description: key in it.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name of the object.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional lets the pods start
                                            without it.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                    fieldRef:
                                      description: fieldRef is a field of the pod.
                                      properties:
                                        fieldPath:
                                          description: fieldPath is such as status.podIP.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                      required:
                                      - fieldPath
                                      type: object
                                    secretKeyRef:
                                      description: secretKeyRef is a key of a Secret.
                                      properties:
                                        key:
                                          description: key in it.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name of the object.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional lets the pods start
                                            without it.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                  type: object
                              required:
                              - name
                              type: object
                              x-kubernetes-validations:
                              - message: 'a variable has value or valueFrom: remove
                                  one'
                                rule: '!has(self.value) || !has(self.valueFrom)'
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          files:
                            additionalProperties:
                              type: string
                            description: 'files are mounted into it: a path, and the
                              content. They are visible to everybody who can read
                              ConfigMaps.'
                            maxProperties: 32
                            type: object
                          healthCheck:
                            description: |-
                              healthCheck must pass before the next container starts. Without it, nothing waits, and the sidecar is ready when its
                              first port accepts connections.
                            properties:
                              command:
                                description: command runs in the container, without
                                  a shell, and ends with 0.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 64
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              failureThreshold:
                                description: failureThreshold is how many requests
                                  in a row must fail. Default 3.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              grpc:
                                description: grpc calls the standard health service
                                  of gRPC, without TLS.
                                type: boolean
                              host:
                                description: |-
                                  host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                                  address of the pod.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              initialDelaySeconds:
                                description: initialDelaySeconds is the time before
                                  the first request.
                                format: int32
                                maximum: 3600
                                minimum: 0
                                type: integer
                              liveness:
                                description: liveness also restarts a container that
                                  fails the check. It gets ten minutes to start.
                                type: boolean
                              livenessPath:
                                description: |-
                                  livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                                  and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              path:
                                description: path of an HTTP request, such as /healthz.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              periodSeconds:
                                description: periodSeconds is the time between two
                                  requests. Default 5; for a command, 15.
                                format: int32
                                maximum: 3600
                                minimum: 1
                                type: integer
                              port:
                                description: 'port of the request. Default: the first
                                  port.'
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                description: timeoutSeconds is how long an answer
                                  may take. Default 1; for a command, 10.
                                format: int32
                                maximum: 600
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: a health check has one of path, command and
                                grpc
                              rule: '(has(self.path) ? 1 : 0) + (has(self.command)
                                ? 1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) ==
                                1'
                            - message: 'livenessPath is only for HTTP checks: set
                                path too, or use liveness'
                              rule: '!has(self.livenessPath) || has(self.path)'
                          image:
                            description: image of the container, such as nginx:1.29.
                            maxLength: 512
                            pattern: ^\S+$
                            type: string
                          name:
                            description: name of the container, such as proxy.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          ports:
                            description: ports that it listens on. The Service has
                              them after those of the process.
                            items:
                              description: Port is a port of the container and of
                                the Service.
                              properties:
                                appProtocol:
                                  description: appProtocol tells proxies what the
                                    port speaks, such as kubernetes.io/h2c for gRPC
                                    without TLS.
                                  maxLength: 127
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                  type: string
                                containerPort:
                                  description: containerPort is its number, such as
                                    8080.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                name:
                                  description: name of the port, such as http.
                                  maxLength: 15
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: 'the name of a port has a letter and
                                      no ''--'': use a name such as http'
                                    optionalOldSelf: true
                                    rule: self.matches('[a-z]') && !self.contains('--')
                                      || oldSelf.hasValue()
                                protocol:
                                  description: protocol is always TCP.
                                  enum:
                                  - TCP
                                  type: string
                              required:
                              - containerPort
                              - name
                              type: object
                            maxItems: 4
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          readOnlyRootFilesystem:
                            description: readOnlyRootFilesystem replaces the value
                              of the process.
                            type: boolean
                          resources:
                            description: 'resources of the container. Default: requests
                              of 25m CPU, and of the memory limit or 32Mi.'
                            properties:
                              limits:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: limits are the most that it gets.
                                maxProperties: 8
                                type: object
                              requests:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: requests are reserved for it.
                                maxProperties: 8
                                type: object
                            type: object
                          runAsUser:
                            description: 'runAsUser is the ID of the user. Default:
                              runAsUser of the process, else that of the image.'
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          secretFiles:
                            additionalProperties:
                              type: string
                            description: 'secretFiles mount Secrets as directories:
                              a path, and the name of the Secret.'
                            maxProperties: 16
                            type: object
                        required:
                        - image
                        - name
                        type: object
                      maxItems: 8
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    terminationGracePeriodSeconds:
                      description: 'terminationGracePeriodSeconds is the time to finish
                        work after SIGTERM. Default: that of the workload.'
                      format: int64
                      maximum: 86400
                      minimum: 1
                      type: integer
                    tolerations:
                      description: tolerations replace those of the workload.
                      items:
                        description: |-
                          The pod this Toleration is attached to tolerates any taint that matches
                          the triple <key,value,effect> using the matching operator <operator>.
                        properties:
                          effect:
                            description: |-
                              Effect indicates the taint effect to match. Empty means match all taint effects.
                              When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                            type: string
                          key:
                            description: |-
                              Key is the taint key that the toleration applies to. Empty means match all taint keys.
                              If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                            type: string
                          operator:
                            description: |-
                              Operator represents a key's relationship to the value.
                              Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                              Exists is equivalent to wildcard for value, so that a pod can
                              tolerate all taints of a particular category.
                              Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                            type: string
                          tolerationSeconds:
                            description: |-
                              TolerationSeconds represents the period of time the toleration (which must be
                              of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                              it is not set, which means tolerate the taint forever (do not evict). Zero and
                              negative values will be treated as 0 (evict immediately) by the system.
                            format: int64
                            type: integer
                          value:
                            description: |-
                              Value is the taint value the toleration matches to.
                              If the operator is Exists, the value should be empty, otherwise just a regular string.
                            type: string
                        type: object
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: 'path and healthCheck lead to the first port of the worker:
                      add ports'
                    rule: has(self.ports) && size(self.ports) > 0 || has(self.sidecars)
                      && self.sidecars.exists(s, has(s.ports) && size(s.ports) > 0)
                      || !has(self.path) && (!has(self.healthCheck) || has(self.healthCheck.port)
                      || has(self.healthCheck.command))
                maxItems: 15
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: 'two workers have the same path: change one'
                  rule: self.all(w, !has(w.path) || self.exists_one(v, has(v.path)
                    && v.path == w.path))
              workload:
                description: workload is what runs. Without it, the Application is
                  its data services.
                properties:
                  args:
                    description: args are the arguments of the command, such as [serve,
                      --verbose].
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  command:
                    description: command replaces the entrypoint of the image, such
                      as [bundle, exec, puma].
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  env:
                    description: env are environment variables. They win over injected
                      credentials of the same name.
                    items:
                      description: EnvVar represents an environment variable present
                        in a Container.
                      properties:
                        name:
                          description: |-
                            Name of the environment variable.
                            May consist of any printable ASCII characters except '='.
                          type: string
                        value:
                          description: |-
                            Variable references $(VAR_NAME) are expanded
                            using the previously defined environment variables in the container and
                            any service environment variables. If a variable cannot be resolved,
                            the reference in the input string will be unchanged. Double $$ are reduced
                            to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                            "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                            Escaped references will never be expanded, regardless of whether the variable
                            exists or not.
                            Defaults to "".
                          type: string
                        valueFrom:
                          description: Source for the environment variable's value.
                            Cannot be used if value is not empty.
                          properties:
                            configMapKeyRef:
                              description: Selects a key of a ConfigMap.
                              properties:
                                key:
                                  description: |-
                                    The key to select from the ConfigMap's Data field.
                                    Keys in the BinaryData field are not currently propagated to container env vars.
                                  type: string
                                name:
                                  default: ""
                                  description: |-
                                    Name of the referent.
                                    This field is effectively required, but due to backwards compatibility is
                                    allowed to be empty. Instances of this type with an empty value here are
                                    almost certainly wrong.
                                    More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                  type: string
                                optional:
                                  description: Specify whether the ConfigMap or its
                                    key must be defined
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                            fieldRef:
                              description: |-
                                Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                                spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                              properties:
                                apiVersion:
                                  description: Version of the schema the FieldPath
                                    is written in terms of, defaults to "v1".
                                  type: string
                                fieldPath:
                                  description: Path of the field to select in the
                                    specified API version.
                                  type: string
                              required:
                              - fieldPath
                              type: object
                              x-kubernetes-map-type: atomic
                            fileKeyRef:
                              description: |-
                                FileKeyRef selects a key of the env file.
                                Requires the EnvFiles feature gate to be enabled.
                              properties:
                                key:
                                  description: |-
                                    The key within the env file. An invalid key will prevent the pod from starting.
                                    The keys defined within a source may consist of any printable ASCII characters except '='.
                                    During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                                  type: string
                                optional:
                                  default: false
                                  description: |-
                                    Specify whether the file or its key must be defined. If the file or key
                                    does not exist, then the env var is not published.
                                    If optional is set to true and the specified key does not exist,
                                    the environment variable will not be set in the Pod's containers.

                                    If optional is set to false and the specified key does not exist,
                                    an error will be returned during Pod creation.
                                  type: boolean
                                path:
                                  description: |-
                                    The path within the volume from which to select the file.
                                    Must be relative and may not contain the '..' path or start with '..'.
                                  type: string
                                volumeName:
                                  description: The name of the volume mount containing
                                    the env file.
                                  type: string
                              required:
                              - key
                              - path
                              - volumeName
                              type: object
                              x-kubernetes-map-type: atomic
                            resourceFieldRef:
                              description: |-
                                Selects a resource of the container: only resources limits and requests
                                (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                              properties:
                                containerName:
                                  description: 'Container name: required for volumes,
                                    optional for env vars'
                                  type: string
                                divisor:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  description: Specifies the output format of the
                                    exposed resources, defaults to "1"
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                resource:
                                  description: 'Required: resource to select'
                                  type: string
                              required:
                              - resource
                              type: object
                              x-kubernetes-map-type: atomic
                            secretKeyRef:
                              description: Selects a key of a secret in the pod's
                                namespace
                              properties:
                                key:
                                  description: The key of the secret to select from.  Must
                                    be a valid secret key.
                                  type: string
                                name:
                                  default: ""
                                  description: |-
                                    Name of the referent.
                                    This field is effectively required, but due to backwards compatibility is
                                    allowed to be empty. Instances of this type with an empty value here are
                                    almost certainly wrong.
                                    More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                                  type: string
                                optional:
                                  description: Specify whether the Secret or its key
                                    must be defined
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                      required:
                      - name
                      type: object
                    maxItems: 256
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  envFrom:
                    description: envFrom are Secrets and ConfigMaps whose values become
                      environment variables.
                    items:
                      description: EnvFromSource represents the source of a set of
                        ConfigMaps or Secrets
                      properties:
                        configMapRef:
                          description: The ConfigMap to select from
                          properties:
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the ConfigMap must be defined
                              type: boolean
                          type: object
                          x-kubernetes-map-type: atomic
                        prefix:
                          description: |-
                            Optional text to prepend to the name of each environment variable.
                            May consist of any printable ASCII characters except '='.
                          type: string
                        secretRef:
                          description: The Secret to select from
                          properties:
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the Secret must be defined
                              type: boolean
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                  files:
                    additionalProperties:
                      type: string
                    description: |-
                      files are mounted into the container: a path, and the content. A change restarts the
                      pods. Files are visible to everybody who can read ConfigMaps.
                    maxProperties: 32
                    type: object
                  generate:
                    description: |-
                      generate are variables with a random value, which is created once and never changed or deleted.
                      A value of your own wins.
                    items:
                      description: GeneratedKey is an environment variable with random
                        letters and digits.
                      properties:
                        format:
                          description: 'format of a new value: hex uses only 0-9 and
                            a-f, and length counts these characters. Default: letters
                            and digits.'
                          enum:
                          - hex
                          type: string
                        length:
                          description: length of a new value. Default 64.
                          format: int32
                          maximum: 1024
                          minimum: 16
                          type: integer
                        name:
                          description: name of the variable, such as SECRET_KEY.
                          maxLength: 63
                          pattern: ^[A-Za-z]([A-Za-z0-9_]*[A-Za-z0-9])?$
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: 'two names differ only in case: rename one'
                      rule: self.all(k, self.exists_one(l, l.name.lowerAscii() ==
                        k.name.lowerAscii()))
                  healthCheck:
                    description: 'healthCheck says when a pod is ready. Default: when
                      its first port accepts connections.'
                    properties:
                      command:
                        description: command runs in the container, without a shell,
                          and ends with 0.
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      failureThreshold:
                        description: failureThreshold is how many requests in a row
                          must fail. Default 3.
                        format: int32
                        maximum: 1000
                        minimum: 1
                        type: integer
                      grpc:
                        description: grpc calls the standard health service of gRPC,
                          without TLS.
                        type: boolean
                      host:
                        description: |-
                          host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                          address of the pod.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                      initialDelaySeconds:
                        description: initialDelaySeconds is the time before the first
                          request.
                        format: int32
                        maximum: 3600
                        minimum: 0
                        type: integer
                      liveness:
                        description: liveness also restarts a container that fails
                          the check. It gets ten minutes to start.
                        type: boolean
                      livenessPath:
                        description: |-
                          livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                          and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      path:
                        description: path of an HTTP request, such as /healthz.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      periodSeconds:
                        description: periodSeconds is the time between two requests.
                          Default 5; for a command, 15.
                        format: int32
                        maximum: 3600
                        minimum: 1
                        type: integer
                      port:
                        description: 'port of the request. Default: the first port.'
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      timeoutSeconds:
                        description: timeoutSeconds is how long an answer may take.
                          Default 1; for a command, 10.
                        format: int32
                        maximum: 600
                        minimum: 1
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - message: a health check has one of path, command and grpc
                      rule: '(has(self.path) ? 1 : 0) + (has(self.command) ? 1 : 0)
                        + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                    - message: 'livenessPath is only for HTTP checks: set path too,
                        or use liveness'
                      rule: '!has(self.livenessPath) || has(self.path)'
                  image:
                    description: image of the container.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: image is a name such as ghcr.io/org/app:v1.0.0, without
                        spaces
                      rule: '!self.matches(''[ \t\n]'')'
                  imagePullSecrets:
                    description: imagePullSecrets are Secrets for a private registry.
                    items:
                      description: |-
                        LocalObjectReference contains enough information to let you locate the
                        referenced object inside the same namespace.
                      properties:
                        name:
                          default: ""
                          description: |-
                            Name of the referent.
                            This field is effectively required, but due to backwards compatibility is
                            allowed to be empty. Instances of this type with an empty value here are
                            almost certainly wrong.
                            More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                          type: string
                      type: object
                      x-kubernetes-map-type: atomic
                    maxItems: 16
                    type: array
                    x-kubernetes-list-type: atomic
                  injectCredentials:
                    default: true
                    description: injectCredentials sets DATABASE_URL, REDIS_URL, AMQP_URL
                      and others. Default true.
                    type: boolean
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: nodeSelector is the labels that the nodes of the
                      pods must have.
                    maxProperties: 32
                    type: object
                  podAnnotations:
                    additionalProperties:
                      type: string
                    description: podAnnotations are added to the pods.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'the operator sets platform.steward.sh/*: use other
                        keys'
                      rule: self.all(k, !k.startsWith('platform.steward.sh/'))
                  podLabels:
                    additionalProperties:
                      type: string
                    description: podLabels are added to the pods.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'the labels app.kubernetes.io/name, instance, managed-by
                        and platform.steward.sh/* are set by the operator: use other
                        keys'
                      rule: self.all(k, !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',
                        'app.kubernetes.io/managed-by']) && !k.startsWith('platform.steward.sh/'))
                  ports:
                    description: ports that the container listens on. The Service
                      has the same ports.
                    items:
                      description: Port is a port of the container and of the Service.
                      properties:
                        appProtocol:
                          description: appProtocol tells proxies what the port speaks,
                            such as kubernetes.io/h2c for gRPC without TLS.
                          maxLength: 127
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                          type: string
                        containerPort:
                          description: containerPort is its number, such as 8080.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        name:
                          description: name of the port, such as http.
                          maxLength: 15
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                          x-kubernetes-validations:
                          - message: 'the name of a port has a letter and no ''--'':
                              use a name such as http'
                            optionalOldSelf: true
                            rule: self.matches('[a-z]') && !self.contains('--') ||
                              oldSelf.hasValue()
                        protocol:
                          description: protocol is always TCP.
                          enum:
                          - TCP
                          type: string
                      required:
                      - containerPort
                      - name
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: 'two ports have the same containerPort: remove one'
                      optionalOldSelf: true
                      rule: self.all(p, self.exists_one(q, q.containerPort == p.containerPort))
                        || oldSelf.hasValue() && oldSelf.value() == self
                  priorityClassName:
                    description: 'priorityClassName of the pods, such as high-priority.
                      Default: that of the cluster.'
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                    type: string
                  readOnlyRootFilesystem:
                    description: |-
                      readOnlyRootFilesystem makes the files of the image read-only. Each such container gets its own empty /tmp, unless
                      something is mounted there. The other processes, sidecars and the operator's own containers inherit it, and so
                      does a new cache with one instance.
                    type: boolean
                  replicas:
                    description: 'replicas is the number of pods; with scaling, the
                      first number. Default: by tier.'
                    format: int32
                    maximum: 1000
                    minimum: 0
                    type: integer
                  resources:
                    description: 'resources of the container. Default: requests of
                      100m CPU, and of the memory limit or 128Mi.'
                    properties:
                      claims:
                        description: |-
                          Claims lists the names of resources, defined in spec.resourceClaims,
                          that are used by this container.

                          This field depends on the
                          DynamicResourceAllocation feature gate.

                          This field is immutable. It can only be set for containers.
                        items:
                          description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                          properties:
                            name:
                              description: |-
                                Name must match the name of one entry in pod.spec.resourceClaims of
                                the Pod where this field is used. It makes that resource available
                                inside a container.
                              type: string
                            request:
                              description: |-
                                Request is the name chosen for a request in the referenced claim.
                                If empty, everything from the claim is made available, otherwise
                                only the result of this request.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Limits describes the maximum amount of compute resources allowed.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                          x-kubernetes-int-or-string: true
                        description: |-
                          Requests describes the minimum amount of compute resources required.
                          If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                          otherwise to an implementation-defined value. Requests cannot exceed Limits.
                          More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                        type: object
                    type: object
                    x-kubernetes-validations:
                    - message: 'limits.memory is a size such as 512Mi: 512m is half
                        a byte, and a number without a unit counts bytes'
                      optionalOldSelf: true
                      rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                        [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                        : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                        n == 0.0 || n >= 1e6) || oldSelf.hasValue() && oldSelf.value().?limits.?memory.orValue(0)
                        == self.limits[''memory'']'
                  runAsUser:
                    description: 'runAsUser is the ID of the user. Default: that of
                      the image.'
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  scratch:
                    description: scratch are directories that the containers of a
                      pod share, and that end with it.
                    items:
                      description: Scratch is a directory that is empty in each new
                        pod.
                      properties:
                        memory:
                          description: 'memory keeps it in memory, where it counts
                            for the limit of the container that writes. Default: on
                            the disk of the node.'
                          type: boolean
                        name:
                          description: name of the directory, such as tmp.
                          maxLength: 40
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        path:
                          description: path at which all containers of the pod have
                            it, such as /tmp.
                          maxLength: 1024
                          pattern: ^/[^:]+$
                          type: string
                        size:
                          description: 'size is its limit, such as 512Mi. A pod that
                            exceeds it on a disk is evicted. Default: none.'
                          maxLength: 8
                          pattern: ^[1-9][0-9]{0,5}[MG]i?$
                          type: string
                      required:
                      - name
                      - path
                      type: object
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  secretFiles:
                    additionalProperties:
                      type: string
                    description: 'secretFiles mount Secrets as directories: a path,
                      and the name of the Secret. A change restarts the pods.'
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'the key is an absolute path, and the value names a
                        Secret, as in /etc/tls: shop-tls'
                      rule: self.all(path, path.startsWith('/'))
                  securityProfile:
                    default: Baseline
                    description: |-
                      securityProfile is the Pod Security Standard that the pods comply with. Baseline runs
                      ordinary images, which start as root.
                    enum:
                    - Baseline
                    - Restricted
                    type: string
                  serviceAccountAnnotations:
                    additionalProperties:
                      type: string
                    description: serviceAccountAnnotations are added to the ServiceAccount,
                      such as for a cloud identity.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: 'the operator sets terdut.ryuvia.com/*: use other keys'
                      rule: self.all(k, !k.startsWith('terdut.ryuvia.com/'))
                  sidecars:
                    description: sidecars are further containers in its pods. Workers,
                      jobs and the migration do not inherit them.
                    items:
                      description: |-
                        Sidecar is a container that starts before that of its process, and ends after it. It shares the network, the volume
                        and scratch.
                      properties:
                        args:
                          description: args are the arguments of the command.
                          items:
                            maxLength: 32768
                            type: string
                          maxItems: 256
                          type: array
                          x-kubernetes-list-type: atomic
                        command:
                          description: command replaces the entrypoint of the image.
                          items:
                            maxLength: 32768
                            type: string
                          maxItems: 64
                          type: array
                          x-kubernetes-list-type: atomic
                        env:
                          description: env are its variables. It inherits none, and
                            gets a credential only if env, command or args name it,
                            as in $(PGHOST).
                          items:
                            description: Variable is an environment variable.
                            properties:
                              name:
                                description: name of the variable, such as LOG_LEVEL.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              value:
                                description: value of the variable. $(NAME) stands
                                  for an earlier variable or a credential.
                                maxLength: 32768
                                type: string
                              valueFrom:
                                description: valueFrom is where the value is read.
                                maxProperties: 1
                                minProperties: 1
                                properties:
                                  configMapKeyRef:
                                    description: configMapKeyRef is a key of a ConfigMap.
                                    properties:
                                      key:
                                        description: key in it.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name of the object.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional lets the pods start
                                          without it.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                  fieldRef:
                                    description: fieldRef is a field of the pod.
                                    properties:
                                      fieldPath:
                                        description: fieldPath is such as status.podIP.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - fieldPath
                                    type: object
                                  secretKeyRef:
                                    description: secretKeyRef is a key of a Secret.
                                    properties:
                                      key:
                                        description: key in it.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name of the object.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional lets the pods start
                                          without it.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                type: object
                            required:
                            - name
                            type: object
                            x-kubernetes-validations:
                            - message: 'a variable has value or valueFrom: remove
                                one'
                              rule: '!has(self.value) || !has(self.valueFrom)'
                          maxItems: 64
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        files:
                          additionalProperties:
                            type: string
                          description: 'files are mounted into it: a path, and the
                            content. They are visible to everybody who can read ConfigMaps.'
                          maxProperties: 32
                          type: object
                        healthCheck:
                          description: |-
                            healthCheck must pass before the next container starts. Without it, nothing waits, and the sidecar is ready when its
                            first port accepts connections.
                          properties:
                            command:
                              description: command runs in the container, without
                                a shell, and ends with 0.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            failureThreshold:
                              description: failureThreshold is how many requests in
                                a row must fail. Default 3.
                              format: int32
                              maximum: 1000
                              minimum: 1
                              type: integer
                            grpc:
                              description: grpc calls the standard health service
                                of gRPC, without TLS.
                              type: boolean
                            host:
                              description: |-
                                host is the Host header, such as shop.example.com, for a server that answers only to its own names. Default: the
                                address of the pod.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                            initialDelaySeconds:
                              description: initialDelaySeconds is the time before
                                the first request.
                              format: int32
                              maximum: 3600
                              minimum: 0
                              type: integer
                            liveness:
                              description: liveness also restarts a container that
                                fails the check. It gets ten minutes to start.
                              type: boolean
                            livenessPath:
                              description: |-
                                livenessPath is the path of a separate liveness check, such as /livez. It turns that check on, with the same port, host
                                and timing, and the container gets ten minutes to pass it at first. Use it if path depends on a database.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            path:
                              description: path of an HTTP request, such as /healthz.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            periodSeconds:
                              description: periodSeconds is the time between two requests.
                                Default 5; for a command, 15.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            port:
                              description: 'port of the request. Default: the first
                                port.'
                              format: int32
                              maximum: 65535
                              minimum: 1
                              type: integer
                            timeoutSeconds:
                              description: timeoutSeconds is how long an answer may
                                take. Default 1; for a command, 10.
                              format: int32
                              maximum: 600
                              minimum: 1
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: a health check has one of path, command and grpc
                            rule: '(has(self.path) ? 1 : 0) + (has(self.command) ?
                              1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                          - message: 'livenessPath is only for HTTP checks: set path
                              too, or use liveness'
                            rule: '!has(self.livenessPath) || has(self.path)'
                        image:
                          description: image of the container, such as nginx:1.29.
                          maxLength: 512
                          pattern: ^\S+$
                          type: string
                        name:
                          description: name of the container, such as proxy.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        ports:
                          description: ports that it listens on. The Service has them
                            after those of the process.
                          items:
                            description: Port is a port of the container and of the
                              Service.
                            properties:
                              appProtocol:
                                description: appProtocol tells proxies what the port
                                  speaks, such as kubernetes.io/h2c for gRPC without
                                  TLS.
                                maxLength: 127
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                type: string
                              containerPort:
                                description: containerPort is its number, such as
                                  8080.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: name of the port, such as http.
                                maxLength: 15
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                                x-kubernetes-validations:
                                - message: 'the name of a port has a letter and no
                                    ''--'': use a name such as http'
                                  optionalOldSelf: true
                                  rule: self.matches('[a-z]') && !self.contains('--')
                                    || oldSelf.hasValue()
                              protocol:
                                description: protocol is always TCP.
                                enum:
                                - TCP
                                type: string
                            required:
                            - containerPort
                            - name
                            type: object
                          maxItems: 4
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        readOnlyRootFilesystem:
                          description: readOnlyRootFilesystem replaces the value of
                            the process.
                          type: boolean
                        resources:
                          description: 'resources of the container. Default: requests
                            of 25m CPU, and of the memory limit or 32Mi.'
                          properties:
                            limits:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: limits are the most that it gets.
                              maxProperties: 8
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: requests are reserved for it.
                              maxProperties: 8
                              type: object
                          type: object
                        runAsUser:
                          description: 'runAsUser is the ID of the user. Default:
                            runAsUser of the process, else that of the image.'
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        secretFiles:
                          additionalProperties:
                            type: string
                          description: 'secretFiles mount Secrets as directories:
                            a path, and the name of the Secret.'
                          maxProperties: 16
                          type: object
                      required:
                      - image
                      - name
                      type: object
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  strategy:
                    description: |-
                      strategy is how pods are replaced. Recreate stops the old ones first, for a program that
                      must not run twice. Default RollingUpdate; with a volume, Recreate.
                    enum:
                    - RollingUpdate
                    - Recreate
                    type: string
                  terminationGracePeriodSeconds:
                    description: terminationGracePeriodSeconds is the time between
                      SIGTERM and SIGKILL. Default 30.
                    format: int64
                    maximum: 86400
                    minimum: 1
                    type: integer
                  tolerations:
                    description: tolerations of the pods.
                    items:
                      description: |-
                        The pod this Toleration is attached to tolerates any taint that matches
                        the triple <key,value,effect> using the matching operator <operator>.
                      properties:
                        effect:
                          description: |-
                            Effect indicates the taint effect to match. Empty means match all taint effects.
                            When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                          type: string
                        key:
                          description: |-
                            Key is the taint key that the toleration applies to. Empty means match all taint keys.
                            If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                          type: string
                        operator:
                          description: |-
                            Operator represents a key's relationship to the value.
                            Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                            Exists is equivalent to wildcard for value, so that a pod can
                            tolerate all taints of a particular category.
                            Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                          type: string
                        tolerationSeconds:
                          description: |-
                            TolerationSeconds represents the period of time the toleration (which must be
                            of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                            it is not set, which means tolerate the taint forever (do not evict). Zero and
                            negative values will be treated as 0 (evict immediately) by the system.
                          format: int64
                          type: integer
                        value:
                          description: |-
                            Value is the taint value the toleration matches to.
                            If the operator is Exists, the value should be empty, otherwise just a regular string.
                          type: string
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                required:
                - image
                type: object
            required:
            - owner
            - team
            type: object
            x-kubernetes-validations:
            - message: 'scaling, route and observability need workload: add it, or
                remove them'
              rule: has(self.workload) || !(has(self.scaling) || has(self.route) ||
                has(self.observability))
            - message: 'onCall has nothing to watch: add workload, database, cache
                or queue'
              rule: '!has(self.onCall) || has(self.workload) || has(self.database)
                && !has(self.database.secretRef) || has(self.cache) && !has(self.cache.secretRef)
                || has(self.queue) && !has(self.queue.secretRef)'
            - message: 'migration, workers, jobs and volume need workload: add it,
                or remove them'
              rule: has(self.workload) || !(has(self.migration) || has(self.workers)
                || has(self.jobs) || has(self.volume))
            - message: 'a workload with a volume has one pod: remove scaling and workload.replicas,
                set volume.shared for a new volume, or keep the files in a bucket'
              rule: '!has(self.volume) || has(self.volume.shared) && self.volume.shared
                || !has(self.scaling) && (!has(self.workload) || !has(self.workload.replicas)
                || self.workload.replicas <= 1)'
            - message: 'a worker and a job have the same name: rename one'
              rule: '!has(self.workers) || !has(self.jobs) || self.workers.all(w,
                self.jobs.all(j, j.name != w.name))'
            - message: 'route leads to the first port of the workload: add workload.ports'
              rule: '!has(self.route) || !has(self.workload) || has(self.workload.ports)
                && size(self.workload.ports) > 0 || has(self.workload.sidecars) &&
                self.workload.sidecars.exists(s, has(s.ports) && size(s.ports) > 0)'
            - message: 'observability.metrics.port is the name or number of a port:
                choose one of workload.ports, or add it there'
              rule: '!has(self.observability) || !has(self.observability.metrics)
                || !has(self.observability.metrics.port) || !has(self.workload) ||
                [string(self.observability.metrics.port)].all(port, has(self.workload.ports)
                && self.workload.ports.exists(p, port in [p.name, string(p.containerPort)])
                || has(self.workload.sidecars) && self.workload.sidecars.exists(s,
                has(s.ports) && s.ports.exists(p, port in [p.name, string(p.containerPort)])))'
            - message: 'tier critical has a highly available database: remove database.highAvailability,
                or choose another tier'
              rule: self.tier != 'critical' || !has(self.database) || !has(self.database.highAvailability)
                || self.database.highAvailability
            - message: 'tier critical has backups: remove database.backup.enabled,
                or choose another tier'
              rule: self.tier != 'critical' || !has(self.database) || !has(self.database.backup)
                || !has(self.database.backup.enabled) || self.database.backup.enabled
          status:
            default: {}
            description: status is the observed state.
            properties:
              backup:
                description: backup is the last backup that the annotation platform.steward.sh/backup
                  has asked for.
                properties:
                  completionTime:
                    description: completionTime is set once all parts have succeeded
                      or failed.
                    format: date-time
                    type: string
                  database:
                    description: database is absent if the Application has no database
                      with backups.
                    properties:
                      completionTime:
                        description: completionTime is when it ended. For a volume,
                          it is the time to restore.
                        format: date-time
                        type: string
                      folder:
                        description: folder is the archive or the repository that
                          has the backup.
                        maxLength: 1024
                        type: string
                      id:
                        description: id names the backup of a database, for spec.database.restore.backup.
                        maxLength: 256
                        type: string
                      message:
                        description: message says what it waits for, or why it has
                          failed.
                        maxLength: 4096
                        type: string
                      phase:
                        description: phase is Running, Succeeded or Failed.
                        maxLength: 32
                        type: string
                      version:
                        description: version is the major version of that database.
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                    required:
                    - phase
                    type: object
                  request:
                    description: request is the value of the annotation.
                    maxLength: 256
                    type: string
                  startTime:
                    description: startTime is when the operator took the request.
                    format: date-time
                    type: string
                  volume:
                    description: volume is absent if the Application has no volume
                      with backups. It begins after the database.
                    properties:
                      completionTime:
                        description: completionTime is when it ended. For a volume,
                          it is the time to restore.
                        format: date-time
                        type: string
                      folder:
                        description: folder is the archive or the repository that
                          has the backup.
                        maxLength: 1024
                        type: string
                      id:
                        description: id names the backup of a database, for spec.database.restore.backup.
                        maxLength: 256
                        type: string
                      message:
                        description: message says what it waits for, or why it has
                          failed.
                        maxLength: 4096
                        type: string
                      phase:
                        description: phase is Running, Succeeded or Failed.
                        maxLength: 32
                        type: string
                      version:
                        description: version is the major version of that database.
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                    required:
                    - phase
                    type: object
                required:
                - request
                - startTime
                type: object
              children:
                description: children names the objects that the operator maintains,
                  such as "Service payments".
                items:
                  maxLength: 128
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: conditions are Ready, and one for each block of the spec.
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
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              database:
                description: database says what can be restored. It stays when the
                  database is lost.
                properties:
                  archive:
                    description: |-
                      archive is the folder of the backup store that the database writes to. After a major upgrade,
                      it is the earlier folder until the new one has a backup.
                    maxLength: 1024
                    type: string
                  archiveVersion:
                    description: archiveVersion is the major version of the archive,
                      while that is the folder from before an upgrade.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  firstRecoverabilityPoint:
                    description: firstRecoverabilityPoint is the earliest time that
                      can be restored from the archive.
                    format: date-time
                    type: string
                  image:
                    description: image of the database, unless it comes from a catalog.
                      A restore of this archive uses it again.
                    maxLength: 1024
                    type: string
                  lastSuccessfulBackup:
                    description: lastSuccessfulBackup is the time of the last full
                      backup. Later times are restored from archived WAL.
                    format: date-time
                    type: string
                  maxConnections:
                    description: maxConnections is the highest value that the archive
                      was written with, unless that is the default. A restore needs
                      it.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  previousArchive:
                    description: previousArchive is the last folder before archive
                      that had a backup.
                    maxLength: 1024
                    type: string
                  restored:
                    description: restored is spec.database.restore once it was used.
                      It is not used a second time.
                    properties:
                      archive:
                        description: |-
                          archive is a folder of the store, as status.database.archive names it, such as
                          payments.shop-db-20261203t091200-17.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      backup:
                        description: |-
                          backup is the ID of a full backup, as kubectl terdut backup prints it, such as 20261220T100000. The restore ends
                          where that has ended. Unlike a time, it needs no later transaction in the archive.
                        maxLength: 15
                        pattern: ^[0-9]{8}T[0-9]{6}$
                        type: string
                      time:
                        description: 'time up to which changes are restored, such
                          as "2026-12-20T10:00:00Z". Default: all that were archived.'
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time has a date, a time and a zone, such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - archive
                    type: object
                    x-kubernetes-validations:
                    - message: 'backup and time each say where the restore ends: remove
                        one'
                      rule: '!has(self.backup) || !has(self.time)'
                  version:
                    description: version is the major version of the data.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              drill:
                description: drill describes the restore drills of the database.
                properties:
                  due:
                    description: due is when the next drill should start. It stays
                      until that has a result.
                    format: date-time
                    type: string
                  last:
                    description: last is the last drill that has a result.
                    properties:
                      archive:
                        description: archive is the folder of the backup store that
                          it read.
                        maxLength: 1024
                        type: string
                      durationSeconds:
                        description: durationSeconds is how long it took.
                        format: int64
                        type: integer
                      message:
                        description: message says what the drill has found.
                        maxLength: 2048
                        type: string
                      result:
                        description: result is Passed, or the reason of the condition
                          RestoreVerified.
                        maxLength: 64
                        type: string
                      startTime:
                        description: startTime is when it began.
                        format: date-time
                        type: string
                      subject:
                        description: subject is that of the running drill. With another
                          one, or none, the next drill is due at once.
                        maxLength: 32
                        type: string
                    required:
                    - archive
                    - durationSeconds
                    - message
                    - result
                    - startTime
                    type: object
                  lastSuccess:
                    description: lastSuccess is when the last drill that passed had
                      started.
                    format: date-time
                    type: string
                  running:
                    description: running is the drill that goes on.
                    properties:
                      startTime:
                        description: startTime is when it began.
                        format: date-time
                        type: string
                      subject:
                        description: subject is a hash of the archive, the query and
                          the annotation platform.steward.sh/drill.
                        maxLength: 32
                        type: string
                      wal:
                        description: wal is the file that the database had archived
                          last, once that is known. The copy must reach it.
                        maxLength: 24
                        type: string
                    required:
                    - startTime
                    - subject
                    type: object
                type: object
              effective:
                description: effective is what the spec and its tier result in.
                properties:
                  availability:
                    description: availability is the objective that alerts watch.
                    maxLength: 6
                    type: string
                  backupSchedule:
                    description: backupSchedule is when the database is backed up;
                      absent without backups.
                    maxLength: 64
                    type: string
                  dataDeletionPolicy:
                    description: dataDeletionPolicy is what happens to the database
                      when it is not wanted any more.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  databaseInstances:
                    description: databaseInstances is the number of PostgreSQL instances.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  replicas:
                    description: replicas of the workload.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  scrapeInterval:
                    description: scrapeInterval of Prometheus.
                    maxLength: 16
                    type: string
                type: object
              observedGeneration:
                default: -1
                description: observedGeneration is the last generation that was applied;
                  -1 before the first.
                format: int64
                type: integer
              phase:
                description: 'phase sums up the conditions: Provisioning, Ready, Degraded,
                  Down, Failed, Suspended or Deleting.'
                maxLength: 32
                type: string
              protected:
                description: |-
                  protected are the database and the volume, once they were ready with the policy Retain. If one
                  disappears, it is not replaced by an empty one.
                items:
                  description: ProtectedData identifies a database or a volume.
                  properties:
                    kind:
                      description: kind of the object.
                      maxLength: 63
                      type: string
                    uid:
                      description: uid of the object.
                      maxLength: 128
                      type: string
                  required:
                  - kind
                  - uid
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-map-keys:
                - kind
                x-kubernetes-list-type: map
              reconciled:
                description: |-
                  reconciled is the last value of the annotation platform.steward.sh/reconcile that was
                  handled.
                maxLength: 256
                type: string
              retained:
                description: |-
                  retained names databases, queues and volumes that were kept when their block was removed, such
                  as "Cluster payments-db".
                items:
                  maxLength: 128
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              revision:
                description: revision compares what runs with what is wanted.
                properties:
                  id:
                    description: id is a hash of the fields of the spec that make
                      up the wanted revision.
                    maxLength: 64
                    type: string
                  image:
                    description: image is that of the workload in the running revision.
                    maxLength: 1024
                    type: string
                  newPods:
                    description: newPods is the number of pods of the workload that
                      have the wanted revision, ready or not.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  oldPods:
                    description: oldPods is the number of those that have another.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  rollback:
                    description: rollback is present while an earlier revision is
                      asked for in place of the wanted one.
                    properties:
                      refusal:
                        description: refusal is why it cannot run. The processes stay
                          as they are then.
                        maxLength: 2048
                        type: string
                      to:
                        description: to is the number of the revision.
                        format: int64
                        type: integer
                    required:
                    - to
                    type: object
                  running:
                    description: running is the number of the revision that the pods
                      run. During a rollout, it is the old one until its pods are
                      gone.
                    format: int64
                    type: integer
                  wanted:
                    description: wanted is the number of the revision that the spec
                      describes.
                    format: int64
                    type: integer
                required:
                - id
                - newPods
                - oldPods
                - wanted
                type: object
              url:
                description: url is the address of the first hostname of the route.
                maxLength: 300
                type: string
              volume:
                description: volume says which files can be restored. It stays when
                  the claim is lost.
                properties:
                  firstRecoverabilityPoint:
                    description: firstRecoverabilityPoint is the time of the oldest
                      of them.
                    format: date-time
                    type: string
                  lastSuccessfulBackup:
                    description: lastSuccessfulBackup is when the last backup ended.
                    format: date-time
                    type: string
                  previousRepository:
                    description: previousRepository is the last folder before repository
                      that had a backup.
                    maxLength: 253
                    type: string
                  repository:
                    description: repository is the folder of the backup store that
                      has the snapshots of the claim.
                    maxLength: 253
                    type: string
                  restored:
                    description: restored is spec.volume.restore once it was used.
                      It is not used a second time.
                    properties:
                      repository:
                        description: |-
                          repository is a folder of the store, as status.volume.repository names it, such as
                          restic_payments.shop-data-20261203t091200-3fa9c1.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      time:
                        description: 'time chooses the last snapshot that was begun
                          by then, such as "2026-12-20T10:00:00Z". Default: the latest.'
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time has a date, a time and a zone, such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - repository
                    type: object
                  snapshots:
                    description: snapshots is the number of snapshots that can be
                      restored.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name becomes the name of Services: use at most 40 lower
            case letters, digits and ''-'', beginning with a letter'
          rule: size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - message: 'a CronJob is named <application>-<job>, with at most 52 characters:
            shorten the name of the job'
          rule: '!has(self.spec.jobs) || self.spec.jobs.all(j, size(self.metadata.name)
            + size(j.name) < 52)'
    served: true
    storage: true
    subresources:
      status: {}
