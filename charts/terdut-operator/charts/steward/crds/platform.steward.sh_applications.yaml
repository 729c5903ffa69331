---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.12.0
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
        description: Application describes a service together with its database, cache,
          queue, credentials, scaling and alerts.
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
            description: spec is the desired state of the Application.
            properties:
              cache:
                description: |-
                  cache gives the Application a Redis-compatible cache. The operator runs Valkey, unless secretRef refers to an
                  existing cache.
                properties:
                  deletionPolicy:
                    description: |-
                      deletionPolicy determines whether the cache's storage is kept or deleted when you remove this block or delete the
                      Application. Defaults to Retain.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  evictionPolicy:
                    description: |-
                      evictionPolicy determines which keys are evicted when the cache is full: any key (allkeys-lru), only keys with an
                      expiry (volatile-lru), or none (noeviction). Job queues need noeviction. Defaults to noeviction if storage is
                      set, and to volatile-lru otherwise. A running cache keeps allkeys-lru until you set another policy.
                    enum:
                    - allkeys-lru
                    - volatile-lru
                    - noeviction
                    type: string
                  highAvailability:
                    description: |-
                      highAvailability runs three cache instances and three Sentinels as a RedisFailover, which requires the Redis
                      operator. Changing it starts an empty cache, and is rejected if the cache has storage. Defaults to false in every
                      tier.
                    type: boolean
                  secretRef:
                    description: |-
                      secretRef selects an existing cache that the operator does not manage for this Application. It refers to a Secret
                      with the keys uri, host, port and password, of which only uri is required.
                    properties:
                      name:
                        description: |-
                          name is the name of the Secret, or of the TerdutTeam in the case of onCall.teamRef. The object must be in the
                          namespace of the Application.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: |-
                      size selects the memory of each cache instance: small (512Mi), medium (2Gi), large (8Gi) or xlarge (16Gi). Keys
                      can use three quarters of that memory. Defaults to small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  storage:
                    description: |-
                      storage is the size of a persistent volume that preserves the keys across restarts. By default, the keys are only
                      kept in memory. Adding storage to an existing cache empties the cache. You cannot add storage to an existing
                      highly available cache, or remove storage from one.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage must be a size of at least 100Mi, such as 20Gi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                  type:
                    default: redis
                    description: type is the protocol of the cache. Only redis is
                      supported.
                    enum:
                    - redis
                    type: string
                type: object
                x-kubernetes-validations:
                - message: secretRef selects an existing cache that the operator does
                    not manage, so the other cache settings do not apply. Remove them
                  rule: '!has(self.secretRef) || !(has(self.size) || has(self.evictionPolicy)
                    || has(self.storage) || has(self.highAvailability) || has(self.deletionPolicy))'
                - message: stored keys cannot be moved into or out of a highly available
                    cache. You cannot change highAvailability on a cache with storage,
                    or add or remove storage on a highly available cache. Let any
                    queued jobs finish, apply the manifest without the cache block,
                    and then add the new block
                  rule: '!has(self.storage) && !has(oldSelf.storage) || (has(self.highAvailability)
                    && self.highAvailability ? has(oldSelf.highAvailability) && oldSelf.highAvailability
                    && has(self.storage) == has(oldSelf.storage) : !has(oldSelf.highAvailability)
                    || !oldSelf.highAvailability)'
              database:
                description: |-
                  database gives the Application a PostgreSQL database. The operator creates it with CloudNativePG, unless
                  secretRef refers to an existing database.
                properties:
                  additionalDatabases:
                    description: |-
                      additionalDatabases lists databases to create in addition to the service's database. They have the same owner
                      and extensions, and are created before a migration starts. Removing a name from the list does not drop the
                      database.
                    items:
                      description: |-
                        LogicalDatabaseName is the name of a database within PostgreSQL, such as job_queue. It consists of lower-case
                        letters, digits and underscores.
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
                      antiAffinity determines whether the instances of a highly available database must run on different nodes.
                      Changing it restarts the instances one at a time. The default is chosen once, when the database first gets
                      standbys: Required if the cluster has at least three nodes, and Preferred otherwise.
                    enum:
                    - Required
                    - Preferred
                    type: string
                  backup:
                    description: backup configures the backups of the database. They
                      require a backup store in the operator's site settings.
                    properties:
                      drill:
                        description: |-
                          drill tests the backups on a schedule, by restoring them into a temporary database. The namespace needs capacity
                          for one more database instance.
                        properties:
                          query:
                            description: |-
                              query is an SQL query that checks the restored database. It runs as the user app, and must return one row with
                              the value true. Defaults to "select true".
                            maxLength: 8192
                            type: string
                          schedule:
                            description: |-
                              schedule is the cron schedule of the restore drills, in UTC. The first drill starts as soon as a backup exists.
                              Defaults to "0 5 * * 0".
                            maxLength: 64
                            type: string
                            x-kubernetes-validations:
                            - message: schedule must be a cron expression with the
                                fields minute (0-59), hour (0-23), day, month and
                                weekday, such as "30 2 * * *" for every day at 02:30,
                                or a macro like @daily
                              optionalOldSelf: true
                              rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                                +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                                || oldSelf.hasValue() && oldSelf.value() == self
                          timeout:
                            description: timeout is how long a drill may take before
                              it counts as failed. Defaults to 2h.
                            maxLength: 20
                            type: string
                            x-kubernetes-validations:
                            - message: timeout must be a duration such as 30m or 2h
                              rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                                > duration('0s')
                        type: object
                      enabled:
                        description: |-
                          enabled turns database backups on or off. Defaults to true in the critical and standard tiers. In the development
                          tier, it defaults to true only if schedule is set or the database is already backed up. Turning backups on or off
                          restarts the database.
                        type: boolean
                      schedule:
                        description: schedule is the cron schedule of the full backups.
                          Defaults to "0 3 * * *".
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: schedule must be a cron expression with the fields
                            minute (0-59), hour (0-23), day, month and weekday, such
                            as "30 2 * * *" for every day at 02:30, or a macro like
                            @daily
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
                      deletionPolicy determines whether the database is kept or deleted when you remove this block or delete the
                      Application. Defaults to Retain.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  extensions:
                    description: |-
                      extensions lists the PostgreSQL extensions to install. They are installed before a migration starts. Removing an
                      extension from the list does not drop it.
                    items:
                      description: |-
                        Extension is the name of a PostgreSQL extension. Only a fixed set is allowed, because extensions are installed with
                        superuser privileges.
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
                    description: |-
                      highAvailability runs three database instances instead of one. Defaults to true in the critical tier, where it
                      cannot be turned off, and to false in the other tiers.
                    type: boolean
                  importFrom:
                    description: |-
                      importFrom names a CloudNativePG Cluster in the same namespace, such as gitea-pg. A new database starts as a
                      replica of that Cluster, and takes over once its owner has demoted it. The operator never changes that Cluster.
                    maxLength: 50
                    pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                    type: string
                  locale:
                    description: |-
                      locale determines how text is sorted, and which letters have an upper and a lower case. It only applies when an
                      empty database is created, and must be available in the PostgreSQL image. Defaults to C.UTF-8.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: locale must be C, POSIX or a UTF-8 locale, such as
                        en_US.UTF-8
                      rule: self.matches('^(C|POSIX|[A-Za-z]+(_[A-Z]+)?[.](UTF-8|utf8)(@[a-z]+)?)$')
                  maxConnections:
                    description: |-
                      maxConnections is the number of connections that each database instance accepts. Changing it restarts the
                      database. Defaults to 100.
                    format: int32
                    maximum: 5000
                    minimum: 100
                    type: integer
                  name:
                    description: |-
                      name is the name of the service's database in PostgreSQL, such as gitea. It cannot change once the database has
                      been ready. Defaults to app. An existing database keeps its names, and so does a restore of the current archive
                      of an Application in the same namespace.
                    maxLength: 63
                    pattern: ^[A-Za-z0-9_][-A-Za-z0-9_.]*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'the databases postgres, template0 and template1 belong
                        to PostgreSQL: choose another name'
                      rule: '!(self in [''postgres'', ''template0'', ''template1''])'
                  restore:
                    description: restore initializes a new database from a backup.
                      It does not change a database that already exists.
                    properties:
                      archive:
                        description: |-
                          archive is the folder in the backup store to restore from, as shown in status.database.archive of the original
                          Application, such as payments.shop-db-20261203t091200-17.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      backup:
                        description: |-
                          backup is the ID of a full backup, such as 20261220T100000, as printed by kubectl terdut backup. The database is
                          restored to its state at the end of that backup. Unlike a restore to a time, this works even if the archive
                          contains no later transaction.
                        maxLength: 15
                        pattern: ^[0-9]{8}T[0-9]{6}$
                        type: string
                      time:
                        description: |-
                          time is the point in time up to which changes are restored, such as "2026-12-20T10:00:00Z". By default, all
                          archived changes are restored.
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time must include a date, a time and a time zone,
                            such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - archive
                    type: object
                    x-kubernetes-validations:
                    - message: backup and time cannot both be set, because each selects
                        the point to restore to. Remove one of them
                      rule: '!has(self.backup) || !has(self.time)'
                  secretRef:
                    description: |-
                      secretRef selects an existing database that the operator does not manage for this Application. It refers to a
                      Secret with the keys uri, host, port, username, password and dbname, of which only uri is required. When you
                      change from a managed database to secretRef or back, all pods stop before the new pods start. The managed
                      database is retained.
                    properties:
                      name:
                        description: |-
                          name is the name of the Secret, or of the TerdutTeam in the case of onCall.teamRef. The object must be in the
                          namespace of the Application.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: |-
                      size selects the CPU and memory of each database instance: small (250m, 512Mi), medium (1, 2Gi), large (4, 8Gi)
                      or xlarge (8, 16Gi). Changing it restarts the database. Defaults to small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  storage:
                    description: storage is the disk size of each database instance.
                      It can be increased, but not decreased. Defaults to 10Gi.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage must be a size of at least 100Mi, such as 20Gi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                  type:
                    default: postgres
                    description: type is the database engine. Only postgres is supported.
                    enum:
                    - postgres
                    type: string
                  user:
                    description: |-
                      user is the role that owns the database and that the service logs in as, such as forge. It cannot change once the
                      database has been ready. Defaults to name.
                    maxLength: 63
                    pattern: ^[A-Za-z0-9_][-A-Za-z0-9_.]*$
                    type: string
                    x-kubernetes-validations:
                    - message: 'the roles postgres and streaming_replica belong to
                        CloudNativePG: choose another user'
                      rule: '!(self in [''postgres'', ''streaming_replica''])'
                  version:
                    description: |-
                      version is the PostgreSQL major version. Defaults to the version of the existing database, or to CloudNativePG's
                      default for a new database. Raising it starts a major upgrade, and the database is stopped until the upgrade has
                      finished.
                    maxLength: 8
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: version must be only the major version, such as 16
                        for PostgreSQL 16.4
                      rule: 'type(self) == int ? self >= 10 && self <= 99 : self.matches(''^[1-9][0-9]$'')'
                type: object
                x-kubernetes-validations:
                - message: secretRef selects an existing database that the operator
                    does not manage, so the other database settings do not apply.
                    Remove them
                  rule: '!has(self.secretRef) || !(has(self.version) || has(self.size)
                    || has(self.storage) || has(self.highAvailability) || has(self.backup)
                    || has(self.deletionPolicy) || has(self.extensions) || has(self.restore)
                    || has(self.locale) || has(self.antiAffinity) || has(self.maxConnections)
                    || has(self.additionalDatabases) || has(self.name) || has(self.user)
                    || has(self.importFrom))'
                - message: storage cannot shrink. Keep the current size, or move the
                    data into a new database
                  rule: 'has(self.secretRef) || has(oldSelf.secretRef) || quantity(has(self.storage)
                    ? self.storage : ''10Gi'').compareTo(quantity(has(oldSelf.storage)
                    ? oldSelf.storage : ''10Gi'')) >= 0'
                - message: importFrom and restore cannot both be set, because each
                    selects the data of a new database. Remove one of them
                  rule: '!has(self.importFrom) || !has(self.restore)'
                - message: additionalDatabases must not repeat name. Remove it from
                    the list
                  rule: '!has(self.name) || !has(self.additionalDatabases) || !(self.name
                    in self.additionalDatabases)'
              jobs:
                description: |-
                  jobs are commands that run on a schedule, each as its own CronJob. A job inherits the workload's container and
                  pod settings, except for args, ports, healthCheck and sidecars.
                items:
                  description: Job is a command that runs on a schedule. Scheduled
                    runs never overlap.
                  properties:
                    args:
                      description: args are the arguments of the command. They are
                        not inherited from the workload.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: |-
                        command replaces the entrypoint of the image. Defaults to the workload's command, unless this process sets its
                        own image.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      description: |-
                        env lists environment variables in addition to those inherited from the workload. A variable with the same name
                        overrides the inherited one.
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
                      description: |-
                        image is the container image of this process, such as ghcr.io/org/app:v1.0.0. Defaults to the workload's image.
                        If you set it, the process does not inherit the workload's command.
                      maxLength: 512
                      pattern: ^\S+$
                      type: string
                    name:
                      description: name is the name of the job, such as clean-up.
                        Its CronJob is named <application>-<name>.
                      maxLength: 22
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: this name is reserved for another part of the Application.
                          Choose a different name
                        rule: '!(self in [''db'', ''db-r'', ''db-ro'', ''db-rw'',
                          ''cache'', ''queue'', ''queue-nodes'', ''files'', ''data'',
                          ''migration''])'
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: |-
                        nodeSelector lists the labels that a node must have to run this process. If it is set, it completely replaces the
                        workload's nodeSelector.
                      maxProperties: 32
                      type: object
                    podAnnotations:
                      additionalProperties:
                        type: string
                      description: |-
                        podAnnotations are added to the pod annotations inherited from the workload. An annotation with the same key
                        overrides the inherited one.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: podAnnotations contains a key that is reserved for
                          the operator. Do not set defaults, secrets-hash or files-hash
                          under platform.steward.sh/
                        rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                          in self || ''platform.steward.sh/files-hash'' in self)'
                    podLabels:
                      additionalProperties:
                        type: string
                      description: |-
                        podLabels are added to the pod labels inherited from the workload. A label with the same key overrides the
                        inherited one.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: podLabels contains a key that is reserved for the
                          operator. Do not set instance or managed-by under app.kubernetes.io/,
                          or application, process-of or volume under platform.steward.sh/
                        rule: '!(''app.kubernetes.io/instance'' in self || ''app.kubernetes.io/managed-by''
                          in self || ''platform.steward.sh/application'' in self ||
                          ''platform.steward.sh/process-of'' in self || ''platform.steward.sh/volume''
                          in self)'
                    priorityClassName:
                      description: |-
                        priorityClassName is the PriorityClass of this process's pods, such as low-priority. Defaults to the workload's
                        class.
                      maxLength: 253
                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                      type: string
                    readOnlyRootFilesystem:
                      description: readOnlyRootFilesystem makes the root filesystem
                        of this process read-only. Defaults to the workload's setting.
                      type: boolean
                    resources:
                      description: |-
                        resources sets the requests and limits of this process. If it is set, it completely replaces the workload's
                        resources.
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
                      - message: 'limits.memory must be a size such as 512Mi. Check
                          the unit: 512m means about half a byte, and a number without
                          a unit means bytes'
                        rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                          [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                          : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                          n == 0.0 || n >= 1e6)'
                    runAsGroup:
                      description: runAsGroup is the primary group ID that this process
                        runs as. Defaults to the workload's runAsGroup.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    runAsUser:
                      description: runAsUser is the user ID that this process runs
                        as. Defaults to the workload's runAsUser.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    schedule:
                      description: schedule determines when the job runs, as a cron
                        expression with five fields or a macro such as @daily.
                      maxLength: 64
                      type: string
                      x-kubernetes-validations:
                      - message: schedule must be a cron expression with the fields
                          minute (0-59), hour (0-23), day, month and weekday, such
                          as "30 2 * * *" for every day at 02:30, or a macro like
                          @daily
                        optionalOldSelf: true
                        rule: self.matches('(?i)^((([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,)*([*?]|([0-5]?[0-9])(-([0-5]?[0-9]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,)*([*?]|([01]?[0-9]|2[0-3])(-([01]?[0-9]|2[0-3]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|[12][0-9]|3[01])(-(0?[1-9]|[12][0-9]|3[01]))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec)(-(0?[1-9]|1[0-2]|jan|feb|ma[ry]|apr|ju[nl]|aug|sep|oct|nov|dec))?)(/0*[1-9][0-9]*)?,?
                          +(([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,)*([*?]|(0?[0-7]|sun|mon|tue|wed|thu|fri|sat)(-(0?[0-7]|sun|mon|tue|wed|thu|fri|sat))?)(/0*[1-9][0-9]*)?,?|@(hourly|daily|midnight|weekly|monthly|yearly|annually))$')
                          || oldSelf.hasValue() && oldSelf.value() == self
                    sidecars:
                      description: sidecars are additional containers in the pods
                        of this process. The workload's sidecars are not inherited.
                      items:
                        description: |-
                          Sidecar is an additional container that starts before the main container of its process. It keeps running until the
                          main container has stopped, unless runOnce is set. It shares the pod's network, the Application's volume, the mounted
                          claims and the scratch directories.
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
                            description: |-
                              env lists the sidecar's environment variables. A sidecar does not inherit any variables from its process. It
                              receives a credential only if env, command or args refer to it, as in $(PGHOST).
                            items:
                              description: Variable is an environment variable of
                                a sidecar.
                              properties:
                                name:
                                  description: name is the name of the variable, such
                                    as LOG_LEVEL.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                value:
                                  description: value is the literal value of the variable.
                                    $(NAME) expands to an earlier variable or to a
                                    credential.
                                  maxLength: 32768
                                  type: string
                                valueFrom:
                                  description: valueFrom reads the value from a Secret,
                                    a ConfigMap or a field of the pod.
                                  maxProperties: 1
                                  minProperties: 1
                                  properties:
                                    configMapKeyRef:
                                      description: configMapKeyRef selects a key of
                                        a ConfigMap.
                                      properties:
                                        key:
                                          description: key is the key to read from
                                            the Secret or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name is the name of the Secret
                                            or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional allows the pods to
                                            start even if the object or the key does
                                            not exist.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                    fieldRef:
                                      description: fieldRef selects a field of the
                                        pod.
                                      properties:
                                        fieldPath:
                                          description: fieldPath is the path of the
                                            pod field to read, such as status.podIP.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                      required:
                                      - fieldPath
                                      type: object
                                    secretKeyRef:
                                      description: secretKeyRef selects a key of a
                                        Secret.
                                      properties:
                                        key:
                                          description: key is the key to read from
                                            the Secret or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name is the name of the Secret
                                            or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional allows the pods to
                                            start even if the object or the key does
                                            not exist.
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
                              - message: a variable cannot have both value and valueFrom.
                                  Remove one of them
                                rule: '!has(self.value) || !has(self.valueFrom)'
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          envFrom:
                            description: |-
                              envFrom lists Secrets and ConfigMaps whose entries become environment variables of the sidecar. The pods restart
                              when these entries change.
                            items:
                              description: EnvSource is a Secret or ConfigMap whose
                                entries become environment variables of a sidecar.
                              properties:
                                configMapRef:
                                  description: configMapRef selects a ConfigMap.
                                  properties:
                                    name:
                                      description: name is the name of the Secret
                                        or ConfigMap, such as proxy-settings.
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    optional:
                                      description: optional allows the pods to start
                                        even if the object does not exist.
                                      type: boolean
                                  required:
                                  - name
                                  type: object
                                prefix:
                                  description: prefix is put before the name of each
                                    variable, such as PROXY_.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                secretRef:
                                  description: secretRef selects a Secret.
                                  properties:
                                    name:
                                      description: name is the name of the Secret
                                        or ConfigMap, such as proxy-settings.
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    optional:
                                      description: optional allows the pods to start
                                        even if the object does not exist.
                                      type: boolean
                                  required:
                                  - name
                                  type: object
                              type: object
                              x-kubernetes-validations:
                              - message: an entry of envFrom must set exactly one
                                  of secretRef and configMapRef
                                rule: has(self.secretRef) != has(self.configMapRef)
                            maxItems: 16
                            type: array
                            x-kubernetes-list-type: atomic
                          files:
                            additionalProperties:
                              type: string
                            description: |-
                              files maps paths to the content of files that are mounted into the sidecar. Anyone who can read ConfigMaps can
                              read these files.
                            maxProperties: 32
                            type: object
                          healthCheck:
                            description: |-
                              healthCheck must pass before the next container in the pod starts. Without a health check, the next container
                              does not wait, and the sidecar is ready when its first port accepts connections.
                            properties:
                              command:
                                description: |-
                                  command checks the container by running a command in it, without a shell. The check passes if the command exits
                                  with 0.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 64
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              failureThreshold:
                                description: |-
                                  failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                                  Defaults to 3.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              grpc:
                                description: grpc checks the container by calling
                                  the standard gRPC health service, without TLS.
                                type: boolean
                              host:
                                description: |-
                                  host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                                  own hostnames. Defaults to the address of the pod.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              initialDelaySeconds:
                                description: initialDelaySeconds is the delay before
                                  the first check. Defaults to 0.
                                format: int32
                                maximum: 3600
                                minimum: 0
                                type: integer
                              liveness:
                                description: |-
                                  liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                                  container has startupSeconds to pass the check. Defaults to false.
                                type: boolean
                              livenessPath:
                                description: |-
                                  livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                                  host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                                  path depends on a database.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              livenessSeconds:
                                description: |-
                                  livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                                  Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              path:
                                description: path checks the container with an HTTP
                                  GET request to the given path, such as /healthz.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              periodSeconds:
                                description: periodSeconds is the interval between
                                  checks. Defaults to 5, or to 15 for a command.
                                format: int32
                                maximum: 3600
                                minimum: 1
                                type: integer
                              port:
                                description: port is the port number for an HTTP or
                                  gRPC check. Defaults to the first port.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              startupSeconds:
                                description: |-
                                  startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                                  The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                                  sidecar or with a liveness probe, and to no limit otherwise.
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                description: timeoutSeconds is how long a single check
                                  may take. Defaults to 1, or to 10 for a command.
                                format: int32
                                maximum: 600
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: a health check must set exactly one of path,
                                command and grpc
                              rule: '(has(self.path) ? 1 : 0) + (has(self.command)
                                ? 1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) ==
                                1'
                            - message: livenessPath only applies to HTTP checks. Set
                                path too, or use liveness instead
                              rule: '!has(self.livenessPath) || has(self.path)'
                          image:
                            description: image is the container image of the sidecar,
                              such as nginx:1.29.
                            maxLength: 512
                            pattern: ^\S+$
                            type: string
                          name:
                            description: name is the name of the sidecar container,
                              such as proxy.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          ports:
                            description: ports lists the ports that the sidecar listens
                              on. The Service lists them after the ports of the main
                              container.
                            items:
                              description: Port is a port that a container listens
                                on and that its Service exposes.
                              properties:
                                appProtocol:
                                  description: |-
                                    appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                                    TLS.
                                  maxLength: 127
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                  type: string
                                containerPort:
                                  description: containerPort is the port number, such
                                    as 8080.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                name:
                                  description: name is the name of the port, such
                                    as http.
                                  maxLength: 15
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: a port name must contain a letter and
                                      must not contain '--'. Use a name such as http
                                    optionalOldSelf: true
                                    rule: self.matches('[a-z]') && !self.contains('--')
                                      || oldSelf.hasValue()
                                protocol:
                                  description: protocol is the transport protocol.
                                    Only TCP is supported.
                                  enum:
                                  - TCP
                                  type: string
                                servicePort:
                                  description: |-
                                    servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                                    containerPort too. Changing it restarts the pods.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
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
                            description: |-
                              readOnlyRootFilesystem makes the root filesystem of the sidecar read-only. Defaults to the setting of its
                              process.
                            type: boolean
                          resources:
                            description: |-
                              resources sets the requests and limits of the sidecar. The CPU request defaults to 25m. The memory request
                              defaults to the memory limit, or to 32Mi if there is no limit.
                            properties:
                              limits:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: limits are the maximum amounts of resources
                                  that the container may use.
                                maxProperties: 8
                                type: object
                              requests:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: requests are the amounts of resources
                                  that are reserved for the container.
                                maxProperties: 8
                                type: object
                            type: object
                          runAsGroup:
                            description: runAsGroup is the primary group ID that the
                              sidecar runs as. Defaults to the runAsGroup of its process.
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsUser:
                            description: |-
                              runAsUser is the user ID that the sidecar runs as. Defaults to the runAsUser of its process, or else to the user
                              specified in the image.
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runOnce:
                            description: |-
                              runOnce makes this an init container, which must exit with 0 before the next container in the list starts. It
                              runs in every pod of its process. Defaults to false.
                            type: boolean
                          secretFiles:
                            additionalProperties:
                              type: string
                            description: secretFiles maps paths to the names of Secrets.
                              Each Secret is mounted into the sidecar as a directory.
                            maxProperties: 16
                            type: object
                        required:
                        - image
                        - name
                        type: object
                        x-kubernetes-validations:
                        - message: a container with runOnce exits before the main
                            container starts, so it cannot have ports or a healthCheck.
                            Remove them, or remove runOnce
                          rule: '!has(self.runOnce) || !self.runOnce || !has(self.healthCheck)
                            && (!has(self.ports) || size(self.ports) == 0)'
                      maxItems: 8
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    suspend:
                      description: |-
                        suspend prevents further runs of the job. A run that has already started is allowed to finish. Changing it takes
                        effect immediately, even while an earlier revision is still running. Defaults to false.
                      type: boolean
                    timeZone:
                      description: timeZone is the time zone of the schedule, such
                        as Europe/Stockholm. Defaults to UTC.
                      maxLength: 64
                      pattern: ^[A-Z][-+A-Za-z0-9_/]*$
                      type: string
                    timeout:
                      description: timeout is how long a run may take before it is
                        stopped and counts as failed. Defaults to 1h.
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                      - message: timeout must be a duration such as 30m or 2h
                        rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                          > duration('0s')
                    tolerations:
                      description: |-
                        tolerations are the tolerations of this process's pods. If any are set, they completely replace the workload's
                        tolerations.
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
                description: |-
                  migration is a command that prepares the database for a new image. It runs once for each image, before any other
                  pod is updated to that image. It also runs when you change this block, or replace the database or volume that it
                  migrates.
                properties:
                  args:
                    description: args are the arguments of the command. They are not
                      inherited from the workload.
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 256
                    type: array
                    x-kubernetes-list-type: atomic
                  command:
                    description: |-
                      command replaces the entrypoint of the image. Defaults to the workload's command, unless this process sets its
                      own image.
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  env:
                    description: |-
                      env lists environment variables in addition to those inherited from the workload. A variable with the same name
                      overrides the inherited one.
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
                    description: |-
                      image is the container image of this process, such as ghcr.io/org/app:v1.0.0. Defaults to the workload's image.
                      If you set it, the process does not inherit the workload's command.
                    maxLength: 512
                    pattern: ^\S+$
                    type: string
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: |-
                      nodeSelector lists the labels that a node must have to run this process. If it is set, it completely replaces the
                      workload's nodeSelector.
                    maxProperties: 32
                    type: object
                  podAnnotations:
                    additionalProperties:
                      type: string
                    description: |-
                      podAnnotations are added to the pod annotations inherited from the workload. An annotation with the same key
                      overrides the inherited one.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: podAnnotations contains a key that is reserved for
                        the operator. Do not set defaults, secrets-hash or files-hash
                        under platform.steward.sh/
                      rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                        in self || ''platform.steward.sh/files-hash'' in self)'
                  podLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      podLabels are added to the pod labels inherited from the workload. A label with the same key overrides the
                      inherited one.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: podLabels contains a key that is reserved for the operator.
                        Do not set instance or managed-by under app.kubernetes.io/,
                        or application, process-of or volume under platform.steward.sh/
                      rule: '!(''app.kubernetes.io/instance'' in self || ''app.kubernetes.io/managed-by''
                        in self || ''platform.steward.sh/application'' in self ||
                        ''platform.steward.sh/process-of'' in self || ''platform.steward.sh/volume''
                        in self)'
                  priorityClassName:
                    description: |-
                      priorityClassName is the PriorityClass of this process's pods, such as low-priority. Defaults to the workload's
                      class.
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                    type: string
                  readOnlyRootFilesystem:
                    description: readOnlyRootFilesystem makes the root filesystem
                      of this process read-only. Defaults to the workload's setting.
                    type: boolean
                  resources:
                    description: |-
                      resources sets the requests and limits of this process. If it is set, it completely replaces the workload's
                      resources.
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
                    - message: 'limits.memory must be a size such as 512Mi. Check
                        the unit: 512m means about half a byte, and a number without
                        a unit means bytes'
                      rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                        [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                        : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                        n == 0.0 || n >= 1e6)'
                  runAsGroup:
                    description: runAsGroup is the primary group ID that this process
                      runs as. Defaults to the workload's runAsGroup.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  runAsUser:
                    description: runAsUser is the user ID that this process runs as.
                      Defaults to the workload's runAsUser.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  sidecars:
                    description: sidecars are additional containers in the pods of
                      this process. The workload's sidecars are not inherited.
                    items:
                      description: |-
                        Sidecar is an additional container that starts before the main container of its process. It keeps running until the
                        main container has stopped, unless runOnce is set. It shares the pod's network, the Application's volume, the mounted
                        claims and the scratch directories.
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
                          description: |-
                            env lists the sidecar's environment variables. A sidecar does not inherit any variables from its process. It
                            receives a credential only if env, command or args refer to it, as in $(PGHOST).
                          items:
                            description: Variable is an environment variable of a
                              sidecar.
                            properties:
                              name:
                                description: name is the name of the variable, such
                                  as LOG_LEVEL.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              value:
                                description: value is the literal value of the variable.
                                  $(NAME) expands to an earlier variable or to a credential.
                                maxLength: 32768
                                type: string
                              valueFrom:
                                description: valueFrom reads the value from a Secret,
                                  a ConfigMap or a field of the pod.
                                maxProperties: 1
                                minProperties: 1
                                properties:
                                  configMapKeyRef:
                                    description: configMapKeyRef selects a key of
                                      a ConfigMap.
                                    properties:
                                      key:
                                        description: key is the key to read from the
                                          Secret or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name is the name of the Secret
                                          or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional allows the pods to start
                                          even if the object or the key does not exist.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                  fieldRef:
                                    description: fieldRef selects a field of the pod.
                                    properties:
                                      fieldPath:
                                        description: fieldPath is the path of the
                                          pod field to read, such as status.podIP.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - fieldPath
                                    type: object
                                  secretKeyRef:
                                    description: secretKeyRef selects a key of a Secret.
                                    properties:
                                      key:
                                        description: key is the key to read from the
                                          Secret or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name is the name of the Secret
                                          or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional allows the pods to start
                                          even if the object or the key does not exist.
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
                            - message: a variable cannot have both value and valueFrom.
                                Remove one of them
                              rule: '!has(self.value) || !has(self.valueFrom)'
                          maxItems: 64
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        envFrom:
                          description: |-
                            envFrom lists Secrets and ConfigMaps whose entries become environment variables of the sidecar. The pods restart
                            when these entries change.
                          items:
                            description: EnvSource is a Secret or ConfigMap whose
                              entries become environment variables of a sidecar.
                            properties:
                              configMapRef:
                                description: configMapRef selects a ConfigMap.
                                properties:
                                  name:
                                    description: name is the name of the Secret or
                                      ConfigMap, such as proxy-settings.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  optional:
                                    description: optional allows the pods to start
                                      even if the object does not exist.
                                    type: boolean
                                required:
                                - name
                                type: object
                              prefix:
                                description: prefix is put before the name of each
                                  variable, such as PROXY_.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              secretRef:
                                description: secretRef selects a Secret.
                                properties:
                                  name:
                                    description: name is the name of the Secret or
                                      ConfigMap, such as proxy-settings.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  optional:
                                    description: optional allows the pods to start
                                      even if the object does not exist.
                                    type: boolean
                                required:
                                - name
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: an entry of envFrom must set exactly one of
                                secretRef and configMapRef
                              rule: has(self.secretRef) != has(self.configMapRef)
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        files:
                          additionalProperties:
                            type: string
                          description: |-
                            files maps paths to the content of files that are mounted into the sidecar. Anyone who can read ConfigMaps can
                            read these files.
                          maxProperties: 32
                          type: object
                        healthCheck:
                          description: |-
                            healthCheck must pass before the next container in the pod starts. Without a health check, the next container
                            does not wait, and the sidecar is ready when its first port accepts connections.
                          properties:
                            command:
                              description: |-
                                command checks the container by running a command in it, without a shell. The check passes if the command exits
                                with 0.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            failureThreshold:
                              description: |-
                                failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                                Defaults to 3.
                              format: int32
                              maximum: 1000
                              minimum: 1
                              type: integer
                            grpc:
                              description: grpc checks the container by calling the
                                standard gRPC health service, without TLS.
                              type: boolean
                            host:
                              description: |-
                                host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                                own hostnames. Defaults to the address of the pod.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                            initialDelaySeconds:
                              description: initialDelaySeconds is the delay before
                                the first check. Defaults to 0.
                              format: int32
                              maximum: 3600
                              minimum: 0
                              type: integer
                            liveness:
                              description: |-
                                liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                                container has startupSeconds to pass the check. Defaults to false.
                              type: boolean
                            livenessPath:
                              description: |-
                                livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                                host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                                path depends on a database.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            livenessSeconds:
                              description: |-
                                livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                                Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                              format: int32
                              maximum: 86400
                              minimum: 1
                              type: integer
                            path:
                              description: path checks the container with an HTTP
                                GET request to the given path, such as /healthz.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            periodSeconds:
                              description: periodSeconds is the interval between checks.
                                Defaults to 5, or to 15 for a command.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            port:
                              description: port is the port number for an HTTP or
                                gRPC check. Defaults to the first port.
                              format: int32
                              maximum: 65535
                              minimum: 1
                              type: integer
                            startupSeconds:
                              description: |-
                                startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                                The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                                sidecar or with a liveness probe, and to no limit otherwise.
                              format: int32
                              maximum: 86400
                              minimum: 1
                              type: integer
                            timeoutSeconds:
                              description: timeoutSeconds is how long a single check
                                may take. Defaults to 1, or to 10 for a command.
                              format: int32
                              maximum: 600
                              minimum: 1
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: a health check must set exactly one of path,
                              command and grpc
                            rule: '(has(self.path) ? 1 : 0) + (has(self.command) ?
                              1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                          - message: livenessPath only applies to HTTP checks. Set
                              path too, or use liveness instead
                            rule: '!has(self.livenessPath) || has(self.path)'
                        image:
                          description: image is the container image of the sidecar,
                            such as nginx:1.29.
                          maxLength: 512
                          pattern: ^\S+$
                          type: string
                        name:
                          description: name is the name of the sidecar container,
                            such as proxy.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        ports:
                          description: ports lists the ports that the sidecar listens
                            on. The Service lists them after the ports of the main
                            container.
                          items:
                            description: Port is a port that a container listens on
                              and that its Service exposes.
                            properties:
                              appProtocol:
                                description: |-
                                  appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                                  TLS.
                                maxLength: 127
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                type: string
                              containerPort:
                                description: containerPort is the port number, such
                                  as 8080.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: name is the name of the port, such as
                                  http.
                                maxLength: 15
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                                x-kubernetes-validations:
                                - message: a port name must contain a letter and must
                                    not contain '--'. Use a name such as http
                                  optionalOldSelf: true
                                  rule: self.matches('[a-z]') && !self.contains('--')
                                    || oldSelf.hasValue()
                              protocol:
                                description: protocol is the transport protocol. Only
                                  TCP is supported.
                                enum:
                                - TCP
                                type: string
                              servicePort:
                                description: |-
                                  servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                                  containerPort too. Changing it restarts the pods.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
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
                          description: |-
                            readOnlyRootFilesystem makes the root filesystem of the sidecar read-only. Defaults to the setting of its
                            process.
                          type: boolean
                        resources:
                          description: |-
                            resources sets the requests and limits of the sidecar. The CPU request defaults to 25m. The memory request
                            defaults to the memory limit, or to 32Mi if there is no limit.
                          properties:
                            limits:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: limits are the maximum amounts of resources
                                that the container may use.
                              maxProperties: 8
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: requests are the amounts of resources that
                                are reserved for the container.
                              maxProperties: 8
                              type: object
                          type: object
                        runAsGroup:
                          description: runAsGroup is the primary group ID that the
                            sidecar runs as. Defaults to the runAsGroup of its process.
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        runAsUser:
                          description: |-
                            runAsUser is the user ID that the sidecar runs as. Defaults to the runAsUser of its process, or else to the user
                            specified in the image.
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        runOnce:
                          description: |-
                            runOnce makes this an init container, which must exit with 0 before the next container in the list starts. It
                            runs in every pod of its process. Defaults to false.
                          type: boolean
                        secretFiles:
                          additionalProperties:
                            type: string
                          description: secretFiles maps paths to the names of Secrets.
                            Each Secret is mounted into the sidecar as a directory.
                          maxProperties: 16
                          type: object
                      required:
                      - image
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: a container with runOnce exits before the main container
                          starts, so it cannot have ports or a healthCheck. Remove
                          them, or remove runOnce
                        rule: '!has(self.runOnce) || !self.runOnce || !has(self.healthCheck)
                          && (!has(self.ports) || size(self.ports) == 0)'
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  timeout:
                    description: timeout is how long the migration may run before
                      it is stopped and counts as failed. Defaults to 1h.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: timeout must be a duration such as 30m or 2h
                      rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                        > duration('0s')
                  tolerations:
                    description: |-
                      tolerations are the tolerations of this process's pods. If any are set, they completely replace the workload's
                      tolerations.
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
                - message: the migration would run the same program as the workload.
                    Set command or args
                  rule: has(self.command) || has(self.args) || has(self.image) ||
                    has(self.env)
              network:
                description: |-
                  network restricts incoming connections to the workload, workers, jobs, database and queue with NetworkPolicies.
                  If it is omitted, every pod in the cluster can connect to them.
                properties:
                  allowFrom:
                    description: |-
                      allowFrom lists other Applications that may connect to the ports of the workload and the workers, to the database
                      and to the queue. The Application's own processes do not need to be listed. Changing the list does not restart
                      any pods.
                    items:
                      description: NetworkPeer identifies an Application whose processes
                        are all allowed to connect.
                      properties:
                        application:
                          description: application is the name of the Application
                            that may connect, such as checkout. It does not have to
                            exist yet.
                          maxLength: 40
                          pattern: ^[a-z]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        namespace:
                          description: |-
                            namespace is the namespace of the Application that may connect, such as payments. Defaults to the namespace of
                            this Application.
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
                description: observability configures how Prometheus scrapes the Application's
                  metrics, and which alerts it evaluates.
                properties:
                  alerts:
                    description: |-
                      alerts lists your own Prometheus alerts. If an alert is invalid, its previous rule stays in effect, and the
                      MonitoringReady condition reports a warning. These alerts are paused while the Application is suspended, and are
                      not created in a sandbox.
                    items:
                      description: Alert is a Prometheus alert that a team defines
                        for its own Application.
                      properties:
                        description:
                          description: |-
                            description gives further details about the alert, for example how to respond. It may contain the same templates
                            as summary.
                          maxLength: 1000
                          type: string
                        expr:
                          description: |-
                            expr is the PromQL expression of the alert. The alert fires once for each series in the result. The operator
                            restricts every selector in the expression to the namespace of the Application.
                          maxLength: 2000
                          minLength: 1
                          type: string
                        for:
                          description: |-
                            for is how long expr must return a result before the alert fires, such as 5m or 1h30m. By default, the alert
                            fires immediately.
                          maxLength: 20
                          pattern: ^([0-9]{1,3}d)?([0-9]{1,3}h)?([0-9]{1,4}m)?([0-9]{1,5}s)?$
                          type: string
                        name:
                          description: name is the name of the alert, such as NoPayments.
                          maxLength: 100
                          pattern: ^[a-zA-Z][a-zA-Z0-9_]*$
                          type: string
                        summary:
                          description: |-
                            summary describes the problem in one line. It may contain templates that print a label from $labels, or print
                            $value, optionally formatted with one of the humanize functions.
                          maxLength: 250
                          minLength: 1
                          type: string
                        urgent:
                          description: |-
                            urgent gives the alert the severity critical, provided that the Application is in the critical tier or has
                            spec.onCall. In all other cases, the severity is warning. Defaults to false.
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
                    description: metrics configures where Prometheus scrapes the Application's
                      metrics, and which metrics describe its requests.
                    properties:
                      durationHistogram:
                        description: |-
                          durationHistogram is the name of the histogram that measures request durations in seconds, such as
                          http_request_duration_seconds. By default, the alerts use the histograms of common instrumentation libraries. A
                          name that contains dots also matches the same name with underscores.
                        maxLength: 200
                        pattern: ^[a-zA-Z_:][a-zA-Z0-9_:.]*$
                        type: string
                      enabled:
                        default: true
                        description: |-
                          enabled turns on scraping for the workload and for each worker that has a port named metrics. It also turns on
                          the alerts about the workload's requests. Alerts about pods and data services do not depend on it. Defaults to
                          true.
                        type: boolean
                      path:
                        description: path is the HTTP path that serves the metrics,
                          such as /actuator/prometheus. Defaults to /metrics.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      port:
                        description: |-
                          port is the name or number of the workload port that serves the metrics. Defaults to the port named metrics, or
                          to the first port if there is no port with that name.
                        maxLength: 15
                        x-kubernetes-int-or-string: true
                      requestCounter:
                        description: |-
                          requestCounter is the name of the metric that counts requests, such as http_requests_total. By default, the
                          alerts use the counters of common instrumentation libraries. A name that contains dots also matches the same name
                          with underscores.
                        maxLength: 200
                        pattern: ^[a-zA-Z_:][a-zA-Z0-9_:.]*$
                        type: string
                      statusLabel:
                        description: |-
                          statusLabel is the label of requestCounter that contains the HTTP status, such as status. Its values may have the
                          form 503 or 5xx. A name that contains dots also matches the same name with underscores. Defaults to code.
                        maxLength: 100
                        pattern: ^[a-zA-Z_][a-zA-Z0-9_.]*$
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: statusLabel requires requestCounter, because it names
                        a label of that metric. Set requestCounter too
                      rule: '!has(self.statusLabel) || has(self.requestCounter)'
                  objectives:
                    description: |-
                      objectives sets the availability and latency targets for the workload's requests. Alerts fire when they are
                      missed.
                    properties:
                      availability:
                        description: |-
                          availability is the percentage of requests that should succeed, such as "99.9". It must be between 95 and 99.99.
                          Defaults to 99.9 in the critical tier and 99.5 in the standard tier. The development tier has no default
                          objective.
                        maxLength: 6
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: availability must be a percentage from 95 to 99.99,
                            such as 99 or "99.9"
                          rule: 'type(self) == int ? self >= 95 && self <= 99 : self.matches(''^9[5-9]([.][0-9]{1,3})?$'')
                            && double(self) <= 99.99'
                      latencyP99:
                        description: |-
                          latencyP99 is the time within which 99% of the requests should complete, such as 300ms. If it is not set, there
                          is no latency alert.
                        maxLength: 16
                        type: string
                        x-kubernetes-validations:
                        - message: latencyP99 must be a duration such as 300ms or
                            1.5s
                          rule: self.matches('^[0-9]{1,5}([.][0-9]{1,3})?(ms|s)$')
                            && duration(self) > duration('0s')
                    type: object
                type: object
              onCall:
                description: |-
                  onCall gives the Application's urgent alerts the severity critical, regardless of the tier. Set it to {} to leave
                  the routing of these alerts to the cluster's Alertmanager configuration.
                properties:
                  teamRef:
                    description: |-
                      teamRef refers to a TerdutTeam in the namespace of the Application. If it is set, the operator routes the
                      Application's critical alerts to that team.
                    properties:
                      name:
                        description: |-
                          name is the name of the Secret, or of the TerdutTeam in the case of onCall.teamRef. The object must be in the
                          namespace of the Application.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                type: object
              owner:
                description: |-
                  owner is the person or mailing list to contact about the Application. It appears in the labels of the
                  Application's objects. Changing it does not restart the pods.
                maxLength: 253
                minLength: 1
                type: string
              queue:
                description: |-
                  queue gives the Application a RabbitMQ broker. The operator creates it with the RabbitMQ cluster operator, unless
                  secretRef refers to an existing broker.
                properties:
                  deletionPolicy:
                    description: |-
                      deletionPolicy determines whether the queue is kept or deleted when you remove this block or delete the
                      Application. Defaults to Retain.
                    enum:
                    - Retain
                    - Delete
                    type: string
                  highAvailability:
                    description: |-
                      highAvailability runs three RabbitMQ instances instead of one. Turning it off does not remove instances from an
                      existing queue. Defaults to true in the critical tier, and to false in the other tiers.
                    type: boolean
                  secretRef:
                    description: |-
                      secretRef selects an existing broker that the operator does not manage for this Application. It refers to a
                      Secret with the keys connection_string, host, port, username and password, of which only connection_string is
                      required.
                    properties:
                      name:
                        description: |-
                          name is the name of the Secret, or of the TerdutTeam in the case of onCall.teamRef. The object must be in the
                          namespace of the Application.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  size:
                    description: |-
                      size selects the CPU and memory of each RabbitMQ instance: small (250m, 512Mi), medium (1, 2Gi), large (4, 8Gi)
                      or xlarge (8, 16Gi). Changing it restarts the queue. Defaults to small.
                    enum:
                    - small
                    - medium
                    - large
                    - xlarge
                    type: string
                  type:
                    default: rabbitmq
                    description: type is the message broker. Only rabbitmq is supported.
                    enum:
                    - rabbitmq
                    type: string
                type: object
                x-kubernetes-validations:
                - message: secretRef selects an existing queue that the operator does
                    not manage, so the other queue settings do not apply. Remove them
                  rule: '!has(self.secretRef) || !(has(self.size) || has(self.highAvailability)
                    || has(self.deletionPolicy))'
              rollout:
                description: |-
                  rollout defines when the rollout of a new revision counts as failed, and whether the operator then returns to the
                  previous revision.
                properties:
                  onFailure:
                    description: |-
                      onFailure determines what happens when a rollout fails. Wait leaves the old and new pods in place. Rollback
                      returns to the last revision that served successfully, provided that the new revision has never served. Do not
                      use Rollback for a program that changes its data when it starts. Defaults to Wait.
                    enum:
                    - Wait
                    - Rollback
                    type: string
                  timeout:
                    description: |-
                      timeout is how long a rollout may make no progress before it counts as failed. The timer starts after the
                      migration has finished. If an old pod must terminate before its replacement starts, the timer only starts once
                      the old pod is gone. The timeout is extended to cover the startupSeconds of a health check. Defaults to 10m.
                    maxLength: 20
                    type: string
                    x-kubernetes-validations:
                    - message: timeout must be a duration such as 30m or 2h
                      rule: self.matches('^([0-9]{1,5}[hms]){1,3}$') && duration(self)
                        > duration('0s')
                type: object
              route:
                description: |-
                  route makes the first port of the workload reachable from outside the cluster, through an HTTPRoute or an
                  Ingress. Unless you set gateway, listener or ingressClass, the operator's site settings decide which kind a new
                  route is.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: |-
                      annotations are added to the Ingress, for example to require a login or to apply an IP allowlist. They can only
                      be used if the route is an Ingress. The operator's site settings define which keys are permitted.
                    maxProperties: 32
                    type: object
                  certificateIssuer:
                    description: |-
                      certificateIssuer is the cert-manager ClusterIssuer that issues the certificate for an Ingress, such as
                      letsencrypt. Set it to none if no certificate should be requested. Defaults to the issuer in the operator's site
                      settings. It does not apply to an HTTPRoute, which uses the certificates of its Gateway.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  filters:
                    description: |-
                      filters lists objects of the Gateway's proxy that process every request in the given order, for example to
                      require a login or to apply an IP allowlist. Filters can only be used if the route is an HTTPRoute.
                    items:
                      description: |-
                        RouteFilter refers to an object that configures the Gateway's proxy, for example a Traefik Middleware. The object
                        must be in the namespace of the Application.
                      properties:
                        group:
                          description: group is the API group of the filter object,
                            such as traefik.io.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        kind:
                          description: kind is the kind of the filter object, such
                            as Middleware.
                          maxLength: 63
                          pattern: ^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$
                          type: string
                        name:
                          description: name is the name of the filter object, such
                            as office-only.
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
                    description: gateway is the Gateway that the HTTPRoute attaches
                      to. Defaults to the Gateway in the operator's site settings.
                    properties:
                      name:
                        description: name is the name of the Gateway.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: namespace is the namespace of the Gateway. Defaults
                          to the namespace of the Application.
                        maxLength: 63
                        type: string
                    required:
                    - name
                    type: object
                  hostnames:
                    description: |-
                      hostnames lists the hostnames to route to the Application, such as shop.example.com or *.example.com. The
                      operator does not manage their DNS records.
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
                      ingressClass makes the route an Ingress of the given class, such as traefik, instead of an HTTPRoute. A new route
                      defaults to the class in the operator's site settings, provided that neither the route nor those settings specify
                      a Gateway.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  listener:
                    description: |-
                      listener is the name of the Gateway listener that the HTTPRoute attaches to, such as https. If the route uses the
                      Gateway from the operator's site settings, it defaults to the listener configured there. Without a listener, the
                      route attaches to all listeners.
                    maxLength: 253
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    type: string
                  path:
                    description: |-
                      path is the URL prefix of the requests that are sent to the workload, such as /api. The prefix is not stripped
                      from the request. Applications with different paths can share a hostname. Defaults to /.
                    maxLength: 256
                    pattern: ^(/|(/[-A-Za-z0-9._~]+)+/?)$
                    type: string
                  timeout:
                    description: |-
                      timeout is how long a Gateway waits for the response to a request, such as 10m or 1m30s. Use 0s for no limit.
                      Defaults to the Gateway's own timeout. It has no effect on an Ingress.
                    maxLength: 28
                    pattern: ^([0-9]{1,5}(h|m|s|ms)){1,4}$
                    type: string
                required:
                - hostnames
                type: object
              scaling:
                description: scaling adjusts the number of workload pods to the load,
                  using a HorizontalPodAutoscaler.
                properties:
                  maxReplicas:
                    description: maxReplicas is the maximum number of pods.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                  metrics:
                    description: |-
                      metrics lists the resource utilization targets that the autoscaler maintains. Defaults to 70% of the requested
                      CPU.
                    items:
                      description: ScalingMetric is a target for the utilization of
                        a resource, as a percentage of the requested amount.
                      properties:
                        target:
                          description: target is the desired average utilization,
                            as a percentage of the requested amount.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        type:
                          description: type is the resource that the autoscaler measures.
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
                    description: minReplicas is the minimum number of pods. Defaults
                      to 1.
                    format: int32
                    maximum: 1000
                    minimum: 1
                    type: integer
                required:
                - maxReplicas
                type: object
                x-kubernetes-validations:
                - message: minReplicas must not be greater than maxReplicas
                  rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
              suspended:
                description: |-
                  suspended stops the workload, workers, jobs and cache, and hibernates the database. A migration that is already
                  running is allowed to finish first. Stored data is kept. Defaults to false.
                type: boolean
              team:
                description: |-
                  team is the name of the team that the Application belongs to. It appears in the labels of objects and alerts, and
                  in the APP_TEAM variable. Changing it does not restart the pods.
                maxLength: 63
                minLength: 1
                type: string
              tier:
                default: standard
                description: |-
                  tier describes how important the Application is. It selects the defaults for replicas, database and queue
                  instances, backups, alerts and data retention. status.effective shows the resulting values. Defaults to standard.
                enum:
                - critical
                - standard
                - development
                type: string
              volume:
                description: |-
                  volume provides persistent storage for files. It is a PersistentVolumeClaim that the workload, migration, workers
                  and jobs all mount.
                properties:
                  backup:
                    description: |-
                      backup configures the backups of the volume. They require a backup store and a backup password in the operator's
                      site settings.
                    properties:
                      enabled:
                        description: |-
                          enabled turns volume backups on or off. Defaults to true if this backup block is present. Without the block,
                          volumes are backed up in the critical and standard tiers, provided that the operator's site settings enable
                          volume backups. Existing backups continue in every tier.
                        type: boolean
                      keep:
                        description: keep is the number of volume snapshots to keep
                          in the backup store. Defaults to 14.
                        format: int32
                        maximum: 1000
                        minimum: 1
                        type: integer
                      schedule:
                        description: schedule is the cron schedule of the volume backups,
                          in UTC. Defaults to "0 2 * * *".
                        maxLength: 64
                        type: string
                        x-kubernetes-validations:
                        - message: schedule must be a cron expression with the fields
                            minute (0-59), hour (0-23), day, month and weekday, such
                            as "30 2 * * *" for every day at 02:30, or a macro like
                            @daily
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
                      deletionPolicy determines whether the volume is kept or deleted when you remove this block or delete the
                      Application. Defaults to Retain.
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
                      paths maps directories on the volume to their mount paths, such as {uploads: /app/uploads}. You can change a
                      mount path without losing files. The key is the name of the directory, so you cannot give a mount path
                      another key in a single edit.
                    maxProperties: 16
                    minProperties: 1
                    type: object
                    x-kubernetes-validations:
                    - message: 'each key must be a directory name, and each value
                        a unique absolute mount path, as in media: /app/media'
                      rule: self.all(k, k.matches('^[A-Za-z0-9][-A-Za-z0-9_.]{0,62}$')
                        && self[k].startsWith('/') && self.exists_one(l, self[l] ==
                        self[k]))
                    - message: a mount path has a different key, so the service would
                        lose sight of its files. Keep the key, which names the directory
                        on the volume. To switch directories, change the mount path
                        first, and add the new key in a second edit
                      rule: self.all(k, oldSelf.all(o, o == k || oldSelf[o] != self[k]))
                  restore:
                    description: |-
                      restore fills a new volume from a backup before any pod starts. It does not change a volume that has already
                      contained files.
                    properties:
                      repository:
                        description: |-
                          repository is the folder in the backup store to restore from, as shown in status.volume.repository of the
                          original Application, such as restic_payments.shop-data-20261203t091200-3fa9c1.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      time:
                        description: |-
                          time selects the last snapshot that was started by the given time, such as "2026-12-20T10:00:00Z". By default,
                          the latest snapshot is restored.
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time must include a date, a time and a time zone,
                            such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - repository
                    type: object
                  shared:
                    description: |-
                      shared creates the PersistentVolumeClaim with the access mode ReadWriteMany, so that the workload can run several
                      pods on any nodes. The storage class must support this mode. An existing claim cannot become shared. Defaults to
                      false.
                    type: boolean
                  storage:
                    description: storage is the size of the volume. It can be increased
                      if the storage class allows volume expansion.
                    maxLength: 32
                    type: string
                    x-kubernetes-validations:
                    - message: storage must be a size of at least 100Mi, such as 20Gi
                      rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('99Mi'))
                required:
                - paths
                - storage
                type: object
              workers:
                description: |-
                  workers are long-running processes in addition to the workload. Each worker runs as its own Deployment. It
                  inherits the workload's settings, except for args, ports, healthCheck, sidecars, replicas and strategy.
                items:
                  description: Worker is a long-running process that runs as its own
                    Deployment, in addition to the workload.
                  properties:
                    args:
                      description: args are the arguments of the command. They are
                        not inherited from the workload.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 256
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: |-
                        command replaces the entrypoint of the image. Defaults to the workload's command, unless this process sets its
                        own image.
                      items:
                        maxLength: 32768
                        type: string
                      maxItems: 64
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      description: |-
                        env lists environment variables in addition to those inherited from the workload. A variable with the same name
                        overrides the inherited one.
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
                      description: |-
                        healthCheck determines when a worker pod is ready. It is not inherited from the workload. By default, a pod is
                        ready when its first port accepts connections, or as soon as it starts if it has no ports.
                      properties:
                        command:
                          description: |-
                            command checks the container by running a command in it, without a shell. The check passes if the command exits
                            with 0.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 64
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        failureThreshold:
                          description: |-
                            failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                            Defaults to 3.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        grpc:
                          description: grpc checks the container by calling the standard
                            gRPC health service, without TLS.
                          type: boolean
                        host:
                          description: |-
                            host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                            own hostnames. Defaults to the address of the pod.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          type: string
                        initialDelaySeconds:
                          description: initialDelaySeconds is the delay before the
                            first check. Defaults to 0.
                          format: int32
                          maximum: 3600
                          minimum: 0
                          type: integer
                        liveness:
                          description: |-
                            liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                            container has startupSeconds to pass the check. Defaults to false.
                          type: boolean
                        livenessPath:
                          description: |-
                            livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                            host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                            path depends on a database.
                          maxLength: 1024
                          pattern: ^/
                          type: string
                        livenessSeconds:
                          description: |-
                            livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                            Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                          format: int32
                          maximum: 86400
                          minimum: 1
                          type: integer
                        path:
                          description: path checks the container with an HTTP GET
                            request to the given path, such as /healthz.
                          maxLength: 1024
                          pattern: ^/
                          type: string
                        periodSeconds:
                          description: periodSeconds is the interval between checks.
                            Defaults to 5, or to 15 for a command.
                          format: int32
                          maximum: 3600
                          minimum: 1
                          type: integer
                        port:
                          description: port is the port number for an HTTP or gRPC
                            check. Defaults to the first port.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        startupSeconds:
                          description: |-
                            startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                            The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                            sidecar or with a liveness probe, and to no limit otherwise.
                          format: int32
                          maximum: 86400
                          minimum: 1
                          type: integer
                        timeoutSeconds:
                          description: timeoutSeconds is how long a single check may
                            take. Defaults to 1, or to 10 for a command.
                          format: int32
                          maximum: 600
                          minimum: 1
                          type: integer
                      type: object
                      x-kubernetes-validations:
                      - message: a health check must set exactly one of path, command
                          and grpc
                        rule: '(has(self.path) ? 1 : 0) + (has(self.command) ? 1 :
                          0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                      - message: livenessPath only applies to HTTP checks. Set path
                          too, or use liveness instead
                        rule: '!has(self.livenessPath) || has(self.path)'
                    image:
                      description: |-
                        image is the container image of this process, such as ghcr.io/org/app:v1.0.0. Defaults to the workload's image.
                        If you set it, the process does not inherit the workload's command.
                      maxLength: 512
                      pattern: ^\S+$
                      type: string
                    name:
                      description: name is the name of the worker, such as mail. Its
                        Deployment is named <application>-<name>.
                      maxLength: 22
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                      x-kubernetes-validations:
                      - message: this name is reserved for another part of the Application.
                          Choose a different name
                        rule: '!(self in [''db'', ''db-r'', ''db-ro'', ''db-rw'',
                          ''cache'', ''queue'', ''queue-nodes'', ''files'', ''data'',
                          ''migration''])'
                    nodeSelector:
                      additionalProperties:
                        type: string
                      description: |-
                        nodeSelector lists the labels that a node must have to run this process. If it is set, it completely replaces the
                        workload's nodeSelector.
                      maxProperties: 32
                      type: object
                    path:
                      description: |-
                        path is a URL prefix, such as /stream. The Application's route sends requests with this prefix to the first port
                        of the worker.
                      maxLength: 256
                      pattern: ^(/[-A-Za-z0-9._~]+)+/?$
                      type: string
                    podAnnotations:
                      additionalProperties:
                        type: string
                      description: |-
                        podAnnotations are added to the pod annotations inherited from the workload. An annotation with the same key
                        overrides the inherited one.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: podAnnotations contains a key that is reserved for
                          the operator. Do not set defaults, secrets-hash or files-hash
                          under platform.steward.sh/
                        rule: '!(''platform.steward.sh/defaults'' in self || ''platform.steward.sh/secrets-hash''
                          in self || ''platform.steward.sh/files-hash'' in self)'
                    podLabels:
                      additionalProperties:
                        type: string
                      description: |-
                        podLabels are added to the pod labels inherited from the workload. A label with the same key overrides the
                        inherited one.
                      maxProperties: 32
                      type: object
                      x-kubernetes-validations:
                      - message: podLabels contains a key that is reserved for the
                          operator. Do not set instance or managed-by under app.kubernetes.io/,
                          or application, process-of or volume under platform.steward.sh/
                        rule: '!(''app.kubernetes.io/instance'' in self || ''app.kubernetes.io/managed-by''
                          in self || ''platform.steward.sh/application'' in self ||
                          ''platform.steward.sh/process-of'' in self || ''platform.steward.sh/volume''
                          in self)'
                    ports:
                      description: ports lists the ports that the worker listens on.
                        A worker with ports gets its own Service.
                      items:
                        description: Port is a port that a container listens on and
                          that its Service exposes.
                        properties:
                          appProtocol:
                            description: |-
                              appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                              TLS.
                            maxLength: 127
                            pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                            type: string
                          containerPort:
                            description: containerPort is the port number, such as
                              8080.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          name:
                            description: name is the name of the port, such as http.
                            maxLength: 15
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                            x-kubernetes-validations:
                            - message: a port name must contain a letter and must
                                not contain '--'. Use a name such as http
                              optionalOldSelf: true
                              rule: self.matches('[a-z]') && !self.contains('--')
                                || oldSelf.hasValue()
                          protocol:
                            description: protocol is the transport protocol. Only
                              TCP is supported.
                            enum:
                            - TCP
                            type: string
                          servicePort:
                            description: |-
                              servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                              containerPort too. Changing it restarts the pods.
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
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
                      - message: a servicePort is also the containerPort or servicePort
                          of another port. The Service offers both numbers of each
                          port, so choose another number
                        rule: self.all(p, !has(p.servicePort) || self.exists_one(q,
                          q.containerPort == p.servicePort || has(q.servicePort) &&
                          q.servicePort == p.servicePort))
                    preStop:
                      description: |-
                        preStop is a command that runs in the container before it receives SIGTERM, such as [/app/drain, --wait]. It is
                        not run in a shell, and its time counts toward terminationGracePeriodSeconds. For this worker, it replaces the
                        sleep of drainSeconds. It is not inherited from the workload.
                      items:
                        maxLength: 4096
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                      x-kubernetes-list-type: atomic
                    priorityClassName:
                      description: |-
                        priorityClassName is the PriorityClass of this process's pods, such as low-priority. Defaults to the workload's
                        class.
                      maxLength: 253
                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                      type: string
                    readOnlyRootFilesystem:
                      description: readOnlyRootFilesystem makes the root filesystem
                        of this process read-only. Defaults to the workload's setting.
                      type: boolean
                    replicas:
                      description: |-
                        replicas is the desired number of worker pods. If scaling is set, it is only the initial count. If the worker has
                        one pod and no autoscaler, a rollout stops the old pod before it starts the new one. Defaults to 1.
                      format: int32
                      maximum: 1000
                      minimum: 0
                      type: integer
                    resources:
                      description: |-
                        resources sets the requests and limits of this process. If it is set, it completely replaces the workload's
                        resources.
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
                      - message: 'limits.memory must be a size such as 512Mi. Check
                          the unit: 512m means about half a byte, and a number without
                          a unit means bytes'
                        rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                          [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                          : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                          n == 0.0 || n >= 1e6)'
                    runAsGroup:
                      description: runAsGroup is the primary group ID that this process
                        runs as. Defaults to the workload's runAsGroup.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    runAsUser:
                      description: runAsUser is the user ID that this process runs
                        as. Defaults to the workload's runAsUser.
                      format: int64
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    scaling:
                      description: scaling adjusts the number of worker pods to the
                        load, using a HorizontalPodAutoscaler.
                      properties:
                        maxReplicas:
                          description: maxReplicas is the maximum number of pods.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                        metrics:
                          description: |-
                            metrics lists the resource utilization targets that the autoscaler maintains. Defaults to 70% of the requested
                            CPU.
                          items:
                            description: ScalingMetric is a target for the utilization
                              of a resource, as a percentage of the requested amount.
                            properties:
                              target:
                                description: target is the desired average utilization,
                                  as a percentage of the requested amount.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              type:
                                description: type is the resource that the autoscaler
                                  measures.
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
                          description: minReplicas is the minimum number of pods.
                            Defaults to 1.
                          format: int32
                          maximum: 1000
                          minimum: 1
                          type: integer
                      required:
                      - maxReplicas
                      type: object
                      x-kubernetes-validations:
                      - message: minReplicas must not be greater than maxReplicas
                        rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
                    sidecars:
                      description: sidecars are additional containers in the pods
                        of this process. The workload's sidecars are not inherited.
                      items:
                        description: |-
                          Sidecar is an additional container that starts before the main container of its process. It keeps running until the
                          main container has stopped, unless runOnce is set. It shares the pod's network, the Application's volume, the mounted
                          claims and the scratch directories.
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
                            description: |-
                              env lists the sidecar's environment variables. A sidecar does not inherit any variables from its process. It
                              receives a credential only if env, command or args refer to it, as in $(PGHOST).
                            items:
                              description: Variable is an environment variable of
                                a sidecar.
                              properties:
                                name:
                                  description: name is the name of the variable, such
                                    as LOG_LEVEL.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                value:
                                  description: value is the literal value of the variable.
                                    $(NAME) expands to an earlier variable or to a
                                    credential.
                                  maxLength: 32768
                                  type: string
                                valueFrom:
                                  description: valueFrom reads the value from a Secret,
                                    a ConfigMap or a field of the pod.
                                  maxProperties: 1
                                  minProperties: 1
                                  properties:
                                    configMapKeyRef:
                                      description: configMapKeyRef selects a key of
                                        a ConfigMap.
                                      properties:
                                        key:
                                          description: key is the key to read from
                                            the Secret or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name is the name of the Secret
                                            or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional allows the pods to
                                            start even if the object or the key does
                                            not exist.
                                          type: boolean
                                      required:
                                      - key
                                      - name
                                      type: object
                                    fieldRef:
                                      description: fieldRef selects a field of the
                                        pod.
                                      properties:
                                        fieldPath:
                                          description: fieldPath is the path of the
                                            pod field to read, such as status.podIP.
                                          maxLength: 512
                                          minLength: 1
                                          type: string
                                      required:
                                      - fieldPath
                                      type: object
                                    secretKeyRef:
                                      description: secretKeyRef selects a key of a
                                        Secret.
                                      properties:
                                        key:
                                          description: key is the key to read from
                                            the Secret or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        name:
                                          description: name is the name of the Secret
                                            or ConfigMap.
                                          maxLength: 253
                                          minLength: 1
                                          type: string
                                        optional:
                                          description: optional allows the pods to
                                            start even if the object or the key does
                                            not exist.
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
                              - message: a variable cannot have both value and valueFrom.
                                  Remove one of them
                                rule: '!has(self.value) || !has(self.valueFrom)'
                            maxItems: 64
                            type: array
                            x-kubernetes-list-map-keys:
                            - name
                            x-kubernetes-list-type: map
                          envFrom:
                            description: |-
                              envFrom lists Secrets and ConfigMaps whose entries become environment variables of the sidecar. The pods restart
                              when these entries change.
                            items:
                              description: EnvSource is a Secret or ConfigMap whose
                                entries become environment variables of a sidecar.
                              properties:
                                configMapRef:
                                  description: configMapRef selects a ConfigMap.
                                  properties:
                                    name:
                                      description: name is the name of the Secret
                                        or ConfigMap, such as proxy-settings.
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    optional:
                                      description: optional allows the pods to start
                                        even if the object does not exist.
                                      type: boolean
                                  required:
                                  - name
                                  type: object
                                prefix:
                                  description: prefix is put before the name of each
                                    variable, such as PROXY_.
                                  maxLength: 253
                                  pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                  type: string
                                secretRef:
                                  description: secretRef selects a Secret.
                                  properties:
                                    name:
                                      description: name is the name of the Secret
                                        or ConfigMap, such as proxy-settings.
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    optional:
                                      description: optional allows the pods to start
                                        even if the object does not exist.
                                      type: boolean
                                  required:
                                  - name
                                  type: object
                              type: object
                              x-kubernetes-validations:
                              - message: an entry of envFrom must set exactly one
                                  of secretRef and configMapRef
                                rule: has(self.secretRef) != has(self.configMapRef)
                            maxItems: 16
                            type: array
                            x-kubernetes-list-type: atomic
                          files:
                            additionalProperties:
                              type: string
                            description: |-
                              files maps paths to the content of files that are mounted into the sidecar. Anyone who can read ConfigMaps can
                              read these files.
                            maxProperties: 32
                            type: object
                          healthCheck:
                            description: |-
                              healthCheck must pass before the next container in the pod starts. Without a health check, the next container
                              does not wait, and the sidecar is ready when its first port accepts connections.
                            properties:
                              command:
                                description: |-
                                  command checks the container by running a command in it, without a shell. The check passes if the command exits
                                  with 0.
                                items:
                                  maxLength: 4096
                                  type: string
                                maxItems: 64
                                minItems: 1
                                type: array
                                x-kubernetes-list-type: atomic
                              failureThreshold:
                                description: |-
                                  failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                                  Defaults to 3.
                                format: int32
                                maximum: 1000
                                minimum: 1
                                type: integer
                              grpc:
                                description: grpc checks the container by calling
                                  the standard gRPC health service, without TLS.
                                type: boolean
                              host:
                                description: |-
                                  host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                                  own hostnames. Defaults to the address of the pod.
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              initialDelaySeconds:
                                description: initialDelaySeconds is the delay before
                                  the first check. Defaults to 0.
                                format: int32
                                maximum: 3600
                                minimum: 0
                                type: integer
                              liveness:
                                description: |-
                                  liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                                  container has startupSeconds to pass the check. Defaults to false.
                                type: boolean
                              livenessPath:
                                description: |-
                                  livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                                  host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                                  path depends on a database.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              livenessSeconds:
                                description: |-
                                  livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                                  Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              path:
                                description: path checks the container with an HTTP
                                  GET request to the given path, such as /healthz.
                                maxLength: 1024
                                pattern: ^/
                                type: string
                              periodSeconds:
                                description: periodSeconds is the interval between
                                  checks. Defaults to 5, or to 15 for a command.
                                format: int32
                                maximum: 3600
                                minimum: 1
                                type: integer
                              port:
                                description: port is the port number for an HTTP or
                                  gRPC check. Defaults to the first port.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              startupSeconds:
                                description: |-
                                  startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                                  The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                                  sidecar or with a liveness probe, and to no limit otherwise.
                                format: int32
                                maximum: 86400
                                minimum: 1
                                type: integer
                              timeoutSeconds:
                                description: timeoutSeconds is how long a single check
                                  may take. Defaults to 1, or to 10 for a command.
                                format: int32
                                maximum: 600
                                minimum: 1
                                type: integer
                            type: object
                            x-kubernetes-validations:
                            - message: a health check must set exactly one of path,
                                command and grpc
                              rule: '(has(self.path) ? 1 : 0) + (has(self.command)
                                ? 1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) ==
                                1'
                            - message: livenessPath only applies to HTTP checks. Set
                                path too, or use liveness instead
                              rule: '!has(self.livenessPath) || has(self.path)'
                          image:
                            description: image is the container image of the sidecar,
                              such as nginx:1.29.
                            maxLength: 512
                            pattern: ^\S+$
                            type: string
                          name:
                            description: name is the name of the sidecar container,
                              such as proxy.
                            maxLength: 63
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            type: string
                          ports:
                            description: ports lists the ports that the sidecar listens
                              on. The Service lists them after the ports of the main
                              container.
                            items:
                              description: Port is a port that a container listens
                                on and that its Service exposes.
                              properties:
                                appProtocol:
                                  description: |-
                                    appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                                    TLS.
                                  maxLength: 127
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                  type: string
                                containerPort:
                                  description: containerPort is the port number, such
                                    as 8080.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
                                name:
                                  description: name is the name of the port, such
                                    as http.
                                  maxLength: 15
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: a port name must contain a letter and
                                      must not contain '--'. Use a name such as http
                                    optionalOldSelf: true
                                    rule: self.matches('[a-z]') && !self.contains('--')
                                      || oldSelf.hasValue()
                                protocol:
                                  description: protocol is the transport protocol.
                                    Only TCP is supported.
                                  enum:
                                  - TCP
                                  type: string
                                servicePort:
                                  description: |-
                                    servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                                    containerPort too. Changing it restarts the pods.
                                  format: int32
                                  maximum: 65535
                                  minimum: 1
                                  type: integer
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
                            description: |-
                              readOnlyRootFilesystem makes the root filesystem of the sidecar read-only. Defaults to the setting of its
                              process.
                            type: boolean
                          resources:
                            description: |-
                              resources sets the requests and limits of the sidecar. The CPU request defaults to 25m. The memory request
                              defaults to the memory limit, or to 32Mi if there is no limit.
                            properties:
                              limits:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: limits are the maximum amounts of resources
                                  that the container may use.
                                maxProperties: 8
                                type: object
                              requests:
                                additionalProperties:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                  x-kubernetes-int-or-string: true
                                description: requests are the amounts of resources
                                  that are reserved for the container.
                                maxProperties: 8
                                type: object
                            type: object
                          runAsGroup:
                            description: runAsGroup is the primary group ID that the
                              sidecar runs as. Defaults to the runAsGroup of its process.
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsUser:
                            description: |-
                              runAsUser is the user ID that the sidecar runs as. Defaults to the runAsUser of its process, or else to the user
                              specified in the image.
                            format: int64
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runOnce:
                            description: |-
                              runOnce makes this an init container, which must exit with 0 before the next container in the list starts. It
                              runs in every pod of its process. Defaults to false.
                            type: boolean
                          secretFiles:
                            additionalProperties:
                              type: string
                            description: secretFiles maps paths to the names of Secrets.
                              Each Secret is mounted into the sidecar as a directory.
                            maxProperties: 16
                            type: object
                        required:
                        - image
                        - name
                        type: object
                        x-kubernetes-validations:
                        - message: a container with runOnce exits before the main
                            container starts, so it cannot have ports or a healthCheck.
                            Remove them, or remove runOnce
                          rule: '!has(self.runOnce) || !self.runOnce || !has(self.healthCheck)
                            && (!has(self.ports) || size(self.ports) == 0)'
                      maxItems: 8
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    terminationGracePeriodSeconds:
                      description: |-
                        terminationGracePeriodSeconds is how long the worker has to finish its work after it receives SIGTERM. Defaults
                        to the workload's value.
                      format: int64
                      maximum: 86400
                      minimum: 1
                      type: integer
                    tolerations:
                      description: |-
                        tolerations are the tolerations of this process's pods. If any are set, they completely replace the workload's
                        tolerations.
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
                  - message: path and healthCheck use the first port of the worker,
                      but the worker has no ports. Add ports
                    rule: has(self.ports) && size(self.ports) > 0 || has(self.sidecars)
                      && self.sidecars.exists(s, has(s.ports) && size(s.ports) > 0)
                      || !has(self.path) && (!has(self.healthCheck) || has(self.healthCheck.port)
                      || has(self.healthCheck.command))
                  - message: 'replicas: 0 does not stop the worker while its scaling
                      is set. To stop it, remove scaling too. Otherwise remove replicas'
                    optionalOldSelf: true
                    rule: '!has(self.scaling) || self.?replicas.orValue(1) != 0 ||
                      oldSelf.hasValue() && has(oldSelf.value().scaling) && oldSelf.value().?replicas.orValue(1)
                      == 0'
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
                description: |-
                  workload is the main process of the service, which runs as a Deployment. If it is omitted, the Application
                  provides only its database, cache and queue.
                properties:
                  apiToken:
                    description: |-
                      apiToken mounts a token for the Kubernetes API into the pods of all processes, including their sidecars. The
                      token belongs to the ServiceAccount with the Application's name, which has no permissions until you bind a role
                      to it. Defaults to false.
                    type: boolean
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
                      as [bundle, exec, puma]. It is not run in a shell.
                    items:
                      maxLength: 32768
                      type: string
                    maxItems: 64
                    type: array
                    x-kubernetes-list-type: atomic
                  drainSeconds:
                    description: |-
                      drainSeconds is how long a terminating pod keeps serving before it receives SIGTERM, so that load balancers have
                      time to stop sending requests to it. It applies to the workload and to workers if they have ports and no
                      preStop, and is added to terminationGracePeriodSeconds. Defaults to 5.
                    format: int64
                    maximum: 300
                    minimum: 1
                    type: integer
                  env:
                    description: env lists environment variables for the container.
                      They override injected credentials with the same name.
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
                    description: |-
                      envFrom lists Secrets and ConfigMaps whose entries become environment variables. The pods restart when these
                      entries change.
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
                      files maps paths to the content of files that are mounted into the container. Changing a file restarts the pods.
                      Anyone who can read ConfigMaps can read these files.
                    maxProperties: 32
                    type: object
                  fsGroup:
                    description: |-
                      fsGroup is the ID of the group that owns the pods' volumes, so that a user other than root can write to them. It
                      applies to all processes. Setting or changing it can change the group of the existing files on the volume and on
                      writable claims. With spec.volume, it defaults to runAsUser, or else to 1000.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  generate:
                    description: |-
                      generate lists environment variables for which the operator generates a random value. Each value is generated
                      once and stored in a Secret, which the operator never changes or deletes. If you set the same variable yourself,
                      your value takes precedence.
                    items:
                      description: GeneratedKey is an environment variable whose value
                        consists of randomly generated letters and digits.
                      properties:
                        format:
                          description: |-
                            format selects the characters of the generated value. With hex, the value contains only 0-9 and a-f, and length
                            counts these characters. By default, it contains letters and digits. Changing the format does not affect an
                            existing value.
                          enum:
                          - hex
                          type: string
                        length:
                          description: length is the number of characters to generate.
                            Changing it does not affect an existing value. Defaults
                            to 64.
                          format: int32
                          maximum: 1024
                          minimum: 16
                          type: integer
                        name:
                          description: name is the name of the environment variable,
                            such as SECRET_KEY.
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
                    - message: two variable names differ only in upper and lower case.
                        Rename one of them
                      rule: self.all(k, self.exists_one(l, l.name.lowerAscii() ==
                        k.name.lowerAscii()))
                  healthCheck:
                    description: |-
                      healthCheck determines when a pod is ready. By default, a pod is ready when its first port accepts connections,
                      or as soon as it starts if it has no ports.
                    properties:
                      command:
                        description: |-
                          command checks the container by running a command in it, without a shell. The check passes if the command exits
                          with 0.
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                        x-kubernetes-list-type: atomic
                      failureThreshold:
                        description: |-
                          failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                          Defaults to 3.
                        format: int32
                        maximum: 1000
                        minimum: 1
                        type: integer
                      grpc:
                        description: grpc checks the container by calling the standard
                          gRPC health service, without TLS.
                        type: boolean
                      host:
                        description: |-
                          host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                          own hostnames. Defaults to the address of the pod.
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        type: string
                      initialDelaySeconds:
                        description: initialDelaySeconds is the delay before the first
                          check. Defaults to 0.
                        format: int32
                        maximum: 3600
                        minimum: 0
                        type: integer
                      liveness:
                        description: |-
                          liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                          container has startupSeconds to pass the check. Defaults to false.
                        type: boolean
                      livenessPath:
                        description: |-
                          livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                          host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                          path depends on a database.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      livenessSeconds:
                        description: |-
                          livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                          Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                        format: int32
                        maximum: 86400
                        minimum: 1
                        type: integer
                      path:
                        description: path checks the container with an HTTP GET request
                          to the given path, such as /healthz.
                        maxLength: 1024
                        pattern: ^/
                        type: string
                      periodSeconds:
                        description: periodSeconds is the interval between checks.
                          Defaults to 5, or to 15 for a command.
                        format: int32
                        maximum: 3600
                        minimum: 1
                        type: integer
                      port:
                        description: port is the port number for an HTTP or gRPC check.
                          Defaults to the first port.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                      startupSeconds:
                        description: |-
                          startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                          The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                          sidecar or with a liveness probe, and to no limit otherwise.
                        format: int32
                        maximum: 86400
                        minimum: 1
                        type: integer
                      timeoutSeconds:
                        description: timeoutSeconds is how long a single check may
                          take. Defaults to 1, or to 10 for a command.
                        format: int32
                        maximum: 600
                        minimum: 1
                        type: integer
                    type: object
                    x-kubernetes-validations:
                    - message: a health check must set exactly one of path, command
                        and grpc
                      rule: '(has(self.path) ? 1 : 0) + (has(self.command) ? 1 : 0)
                        + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                    - message: livenessPath only applies to HTTP checks. Set path
                        too, or use liveness instead
                      rule: '!has(self.livenessPath) || has(self.path)'
                  image:
                    description: |-
                      image is the container image of the workload. Changing it rolls out a new revision, after the migration has run
                      if there is one.
                    maxLength: 512
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: image must be an image reference such as ghcr.io/org/app:v1.0.0,
                        without spaces
                      rule: '!self.matches(''[ \t\n]'')'
                  imagePullSecrets:
                    description: |-
                      imagePullSecrets lists the Secrets that are used to pull images from a private registry. Defaults to the pull
                      secrets of the namespace's default ServiceAccount.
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
                    description: |-
                      injectCredentials passes the connection details of the database, cache and queue to the pods, in DATABASE_URL,
                      REDIS_URL, AMQP_URL and related environment variables. Defaults to true.
                    type: boolean
                  mounts:
                    description: |-
                      mounts makes Secrets, ConfigMaps, existing PersistentVolumeClaims and external secret stores available in the
                      container. Workers, jobs and the migration inherit all mounts. Sidecars receive only the claims.
                    items:
                      description: |-
                        Mount makes a Secret, a ConfigMap, an existing PersistentVolumeClaim or the content of an external secret store
                        available at a path in the container. Exactly one of these four sources must be set.
                      properties:
                        claim:
                          description: |-
                            claim is the name of an existing PersistentVolumeClaim, such as media. It must not belong to an Application or a
                            database. The operator never changes, deletes or backs up this claim.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                        configMap:
                          description: |-
                            configMap is the name of a ConfigMap, such as shop-config. Each key becomes a file in the directory at path,
                            unless subPath selects one key. The pods restart when a mounted key changes.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                        mode:
                          description: |-
                            mode sets the permissions of the files from a Secret or ConfigMap, as four octal digits in quotes, such as
                            "0755". With fsGroup or spec.volume, that group can always read the files. Defaults to "0644".
                          maxLength: 4
                          pattern: ^0[0-7]{3}$
                          type: string
                        path:
                          description: path is where the source appears in the container,
                            such as /etc/shop.
                          maxLength: 1024
                          pattern: ^/[^:]+$
                          type: string
                        secret:
                          description: |-
                            secret is the name of a Secret, such as shop-tls. Each key becomes a file in the directory at path, unless
                            subPath selects one key. The pods restart when a mounted key changes.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                        secretProviderClass:
                          description: |-
                            secretProviderClass is the name of a SecretProviderClass of the Secrets Store CSI driver, such as shop. The
                            driver may create Secrets once a pod mounts the class, so the operator does not wait for the Secrets in env and
                            envFrom. A change of the mounted files does not restart the pods.
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                          type: string
                        subPath:
                          description: |-
                            subPath mounts only a part of the source, such as tls.key. For a Secret or ConfigMap, it is a key, which appears
                            as a file at path. For a claim, it is a directory or file on the volume. By default, the whole source is mounted.
                          maxLength: 1024
                          minLength: 1
                          type: string
                        writable:
                          description: writable allows the containers to write to
                            a claim. Defaults to false. The other sources are always
                            read-only.
                          type: boolean
                      required:
                      - path
                      type: object
                      x-kubernetes-validations:
                      - message: a mount must set exactly one of secret, configMap,
                          claim and secretProviderClass
                        rule: '[has(self.secret), has(self.configMap), has(self.claim),
                          has(self.secretProviderClass)].exists_one(isSet, isSet)'
                      - message: only a claim can be writable. Remove writable, or
                          use scratch for temporary files
                        rule: '!has(self.writable) || !self.writable || has(self.claim)'
                      - message: subPath cannot be used with secretProviderClass.
                          Remove subPath, and mount the whole directory
                        rule: '!has(self.subPath) || !has(self.secretProviderClass)'
                      - message: subPath must be a relative path within the claim,
                          without '..', such as uploads/eu
                        rule: '!has(self.subPath) || !has(self.claim) || !self.subPath.matches(''^/|(^|/)[.][.](/|$)'')'
                      - message: subPath must be a key of the Secret or ConfigMap,
                          such as tls.key
                        rule: '!has(self.subPath) || !(has(self.secret) || has(self.configMap))
                          || self.subPath.matches(''^[-._a-zA-Z0-9]{1,253}$'') &&
                          self.subPath != ''.'' && !self.subPath.startsWith(''..'')'
                      - message: mode applies only to the files of a Secret or ConfigMap.
                          Remove mode
                        rule: '!has(self.mode) || has(self.secret) || has(self.configMap)'
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - path
                    x-kubernetes-list-type: map
                  nodeSelector:
                    additionalProperties:
                      type: string
                    description: |-
                      nodeSelector lists the labels that a node must have to run the pods. It does not apply to the database, cache or
                      queue.
                    maxProperties: 32
                    type: object
                  podAnnotations:
                    additionalProperties:
                      type: string
                    description: podAnnotations are additional annotations for the
                      pods. Changing them restarts the pods.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: annotations with the prefix platform.steward.sh/ are
                        reserved for the operator. Use other keys
                      rule: self.all(k, !k.startsWith('platform.steward.sh/'))
                  podLabels:
                    additionalProperties:
                      type: string
                    description: |-
                      podLabels are additional labels for the pods. Changing them restarts the pods. The label app.kubernetes.io/name
                      defaults to the name of the Application.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: the labels app.kubernetes.io/instance, app.kubernetes.io/managed-by
                        and platform.steward.sh/* are reserved for the operator. Remove
                        them. The operator sets app.kubernetes.io/instance to the
                        name of the Application
                      rule: self.all(k, !(k in ['app.kubernetes.io/instance', 'app.kubernetes.io/managed-by'])
                        && !k.startsWith('platform.steward.sh/'))
                  ports:
                    description: ports lists the ports that the container listens
                      on. The Application's Service exposes the same ports.
                    items:
                      description: Port is a port that a container listens on and
                        that its Service exposes.
                      properties:
                        appProtocol:
                          description: |-
                            appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                            TLS.
                          maxLength: 127
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                          type: string
                        containerPort:
                          description: containerPort is the port number, such as 8080.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        name:
                          description: name is the name of the port, such as http.
                          maxLength: 15
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                          x-kubernetes-validations:
                          - message: a port name must contain a letter and must not
                              contain '--'. Use a name such as http
                            optionalOldSelf: true
                            rule: self.matches('[a-z]') && !self.contains('--') ||
                              oldSelf.hasValue()
                        protocol:
                          description: protocol is the transport protocol. Only TCP
                            is supported.
                          enum:
                          - TCP
                          type: string
                        servicePort:
                          description: |-
                            servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                            containerPort too. Changing it restarts the pods.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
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
                    - message: a servicePort is also the containerPort or servicePort
                        of another port. The Service offers both numbers of each port,
                        so choose another number
                      rule: self.all(p, !has(p.servicePort) || self.exists_one(q,
                        q.containerPort == p.servicePort || has(q.servicePort) &&
                        q.servicePort == p.servicePort))
                  preStop:
                    description: |-
                      preStop is a command that runs in the container before it receives SIGTERM, such as [/app/drain, --wait]. It is
                      not run in a shell, and its time counts toward terminationGracePeriodSeconds. It replaces the sleep of
                      drainSeconds, so it should keep the container serving for a few seconds. Other processes do not inherit it.
                    items:
                      maxLength: 4096
                      type: string
                    maxItems: 64
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  priorityClassName:
                    description: |-
                      priorityClassName is the PriorityClass of the pods, such as high-priority. Defaults to the cluster's default
                      priority.
                    maxLength: 253
                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)?$
                    type: string
                  readOnlyRootFilesystem:
                    description: |-
                      readOnlyRootFilesystem makes the root filesystem of the container read-only. Each read-only container gets its
                      own empty /tmp, unless something else is mounted there. The setting is inherited by the other processes, by
                      sidecars and by the containers that the operator adds. It also applies to a newly created cache with a single
                      instance.
                    type: boolean
                  replicas:
                    description: |-
                      replicas is the desired number of pods. If spec.scaling is set, it is only the initial count. Defaults to 3 in
                      the critical tier, 2 in the standard tier and 1 in the development tier. A workload with a volume that is not
                      shared runs at most one pod.
                    format: int32
                    maximum: 1000
                    minimum: 0
                    type: integer
                  resources:
                    description: |-
                      resources sets the requests and limits of the container. The CPU request defaults to 100m. The memory request
                      defaults to the memory limit, or to 128Mi if there is no limit.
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
                    - message: 'limits.memory must be a size such as 512Mi. Check
                        the unit: 512m means about half a byte, and a number without
                        a unit means bytes'
                      optionalOldSelf: true
                      rule: '!has(self.limits) || !(''memory'' in self.limits) ||
                        [type(self.limits[''memory'']) == int ? double(self.limits[''memory''])
                        : quantity(self.limits[''memory'']).asApproximateFloat()].all(n,
                        n == 0.0 || n >= 1e6) || oldSelf.hasValue() && oldSelf.value().?limits.?memory.orValue(0)
                        == self.limits[''memory'']'
                  runAsGroup:
                    description: |-
                      runAsGroup is the primary group ID that the container runs as. Defaults to the group that the image specifies
                      for the user, or to the root group if there is none.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  runAsUser:
                    description: runAsUser is the user ID that the container runs
                      as. Defaults to the user specified in the image.
                    format: int64
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  scratch:
                    description: scratch lists temporary directories that the containers
                      of a pod share. They are deleted together with the pod.
                    items:
                      description: Scratch is a temporary directory that starts empty
                        in each new pod.
                      properties:
                        memory:
                          description: |-
                            memory stores the directory in memory, where its files count toward the memory limit of the container that writes
                            them. By default, the directory is stored on the node's disk.
                          type: boolean
                        name:
                          description: name identifies the scratch directory, such
                            as tmp.
                          maxLength: 40
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        path:
                          description: path is where the directory is mounted in all
                            containers of the pod, such as /tmp.
                          maxLength: 1024
                          pattern: ^/[^:]+$
                          type: string
                        size:
                          description: |-
                            size limits the size of the directory, such as 512Mi. If a directory on disk exceeds the limit, the pod is
                            evicted. By default, there is no limit.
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
                    description: |-
                      secretFiles maps paths to the names of Secrets. Each Secret is mounted into the container as a directory. The
                      pods restart when one of these Secrets changes. To mount a single key as a file, use mounts.
                    maxProperties: 16
                    type: object
                    x-kubernetes-validations:
                    - message: 'each key must be an absolute path, and each value
                        the name of a Secret, as in /etc/tls: shop-tls'
                      rule: self.all(path, path.startsWith('/'))
                  securityProfile:
                    default: Baseline
                    description: |-
                      securityProfile is the Pod Security Standard that the pods comply with. Defaults to Baseline, which can run
                      ordinary images that start as root. In a namespace that enforces the restricted standard, new pods use Restricted
                      regardless of this field.
                    enum:
                    - Baseline
                    - Restricted
                    type: string
                  serviceAccountAnnotations:
                    additionalProperties:
                      type: string
                    description: |-
                      serviceAccountAnnotations are added to the Application's ServiceAccount, for example to assign a cloud identity.
                      Changing them does not restart the pods.
                    maxProperties: 32
                    type: object
                    x-kubernetes-validations:
                    - message: annotations with the prefix terdut.ryuvia.com/ are
                        reserved for the operator. Use other keys
                      rule: self.all(k, !k.startsWith('terdut.ryuvia.com/'))
                  sidecars:
                    description: sidecars are additional containers in the workload's
                      pods. Workers, jobs and the migration do not inherit them.
                    items:
                      description: |-
                        Sidecar is an additional container that starts before the main container of its process. It keeps running until the
                        main container has stopped, unless runOnce is set. It shares the pod's network, the Application's volume, the mounted
                        claims and the scratch directories.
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
                          description: |-
                            env lists the sidecar's environment variables. A sidecar does not inherit any variables from its process. It
                            receives a credential only if env, command or args refer to it, as in $(PGHOST).
                          items:
                            description: Variable is an environment variable of a
                              sidecar.
                            properties:
                              name:
                                description: name is the name of the variable, such
                                  as LOG_LEVEL.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              value:
                                description: value is the literal value of the variable.
                                  $(NAME) expands to an earlier variable or to a credential.
                                maxLength: 32768
                                type: string
                              valueFrom:
                                description: valueFrom reads the value from a Secret,
                                  a ConfigMap or a field of the pod.
                                maxProperties: 1
                                minProperties: 1
                                properties:
                                  configMapKeyRef:
                                    description: configMapKeyRef selects a key of
                                      a ConfigMap.
                                    properties:
                                      key:
                                        description: key is the key to read from the
                                          Secret or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name is the name of the Secret
                                          or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional allows the pods to start
                                          even if the object or the key does not exist.
                                        type: boolean
                                    required:
                                    - key
                                    - name
                                    type: object
                                  fieldRef:
                                    description: fieldRef selects a field of the pod.
                                    properties:
                                      fieldPath:
                                        description: fieldPath is the path of the
                                          pod field to read, such as status.podIP.
                                        maxLength: 512
                                        minLength: 1
                                        type: string
                                    required:
                                    - fieldPath
                                    type: object
                                  secretKeyRef:
                                    description: secretKeyRef selects a key of a Secret.
                                    properties:
                                      key:
                                        description: key is the key to read from the
                                          Secret or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: name is the name of the Secret
                                          or ConfigMap.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      optional:
                                        description: optional allows the pods to start
                                          even if the object or the key does not exist.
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
                            - message: a variable cannot have both value and valueFrom.
                                Remove one of them
                              rule: '!has(self.value) || !has(self.valueFrom)'
                          maxItems: 64
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        envFrom:
                          description: |-
                            envFrom lists Secrets and ConfigMaps whose entries become environment variables of the sidecar. The pods restart
                            when these entries change.
                          items:
                            description: EnvSource is a Secret or ConfigMap whose
                              entries become environment variables of a sidecar.
                            properties:
                              configMapRef:
                                description: configMapRef selects a ConfigMap.
                                properties:
                                  name:
                                    description: name is the name of the Secret or
                                      ConfigMap, such as proxy-settings.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  optional:
                                    description: optional allows the pods to start
                                      even if the object does not exist.
                                    type: boolean
                                required:
                                - name
                                type: object
                              prefix:
                                description: prefix is put before the name of each
                                  variable, such as PROXY_.
                                maxLength: 253
                                pattern: ^[-._A-Za-z][-._A-Za-z0-9]*$
                                type: string
                              secretRef:
                                description: secretRef selects a Secret.
                                properties:
                                  name:
                                    description: name is the name of the Secret or
                                      ConfigMap, such as proxy-settings.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                    type: string
                                  optional:
                                    description: optional allows the pods to start
                                      even if the object does not exist.
                                    type: boolean
                                required:
                                - name
                                type: object
                            type: object
                            x-kubernetes-validations:
                            - message: an entry of envFrom must set exactly one of
                                secretRef and configMapRef
                              rule: has(self.secretRef) != has(self.configMapRef)
                          maxItems: 16
                          type: array
                          x-kubernetes-list-type: atomic
                        files:
                          additionalProperties:
                            type: string
                          description: |-
                            files maps paths to the content of files that are mounted into the sidecar. Anyone who can read ConfigMaps can
                            read these files.
                          maxProperties: 32
                          type: object
                        healthCheck:
                          description: |-
                            healthCheck must pass before the next container in the pod starts. Without a health check, the next container
                            does not wait, and the sidecar is ready when its first port accepts connections.
                          properties:
                            command:
                              description: |-
                                command checks the container by running a command in it, without a shell. The check passes if the command exits
                                with 0.
                              items:
                                maxLength: 4096
                                type: string
                              maxItems: 64
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            failureThreshold:
                              description: |-
                                failureThreshold is the number of consecutive failed checks after which the container counts as unhealthy.
                                Defaults to 3.
                              format: int32
                              maximum: 1000
                              minimum: 1
                              type: integer
                            grpc:
                              description: grpc checks the container by calling the
                                standard gRPC health service, without TLS.
                              type: boolean
                            host:
                              description: |-
                                host sets the Host header of an HTTP check, such as shop.example.com. Use it if the server only responds to its
                                own hostnames. Defaults to the address of the pod.
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              type: string
                            initialDelaySeconds:
                              description: initialDelaySeconds is the delay before
                                the first check. Defaults to 0.
                              format: int32
                              maximum: 3600
                              minimum: 0
                              type: integer
                            liveness:
                              description: |-
                                liveness also uses the check as a liveness probe, so that a container that fails it is restarted. A starting
                                container has startupSeconds to pass the check. Defaults to false.
                              type: boolean
                            livenessPath:
                              description: |-
                                livenessPath turns on a liveness probe with its own HTTP path, such as /livez. The probe uses the same port and
                                host as the readiness check, and a starting container has startupSeconds to pass it. Use it if the readiness
                                path depends on a database.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            livenessSeconds:
                              description: |-
                                livenessSeconds is how long the liveness probe must keep failing before the container is restarted, such as 120.
                                Setting it turns on the liveness probe. Defaults to periodSeconds times failureThreshold.
                              format: int32
                              maximum: 86400
                              minimum: 1
                              type: integer
                            path:
                              description: path checks the container with an HTTP
                                GET request to the given path, such as /healthz.
                              maxLength: 1024
                              pattern: ^/
                              type: string
                            periodSeconds:
                              description: periodSeconds is the interval between checks.
                                Defaults to 5, or to 15 for a command.
                              format: int32
                              maximum: 3600
                              minimum: 1
                              type: integer
                            port:
                              description: port is the port number for an HTTP or
                                gRPC check. Defaults to the first port.
                              format: int32
                              maximum: 65535
                              minimum: 1
                              type: integer
                            startupSeconds:
                              description: |-
                                startupSeconds is how long a starting container may take to pass the check before it is restarted, such as 1200.
                                The time begins after initialDelaySeconds, and a rollout does not time out before it ends. Defaults to 600 for a
                                sidecar or with a liveness probe, and to no limit otherwise.
                              format: int32
                              maximum: 86400
                              minimum: 1
                              type: integer
                            timeoutSeconds:
                              description: timeoutSeconds is how long a single check
                                may take. Defaults to 1, or to 10 for a command.
                              format: int32
                              maximum: 600
                              minimum: 1
                              type: integer
                          type: object
                          x-kubernetes-validations:
                          - message: a health check must set exactly one of path,
                              command and grpc
                            rule: '(has(self.path) ? 1 : 0) + (has(self.command) ?
                              1 : 0) + (has(self.grpc) && self.grpc ? 1 : 0) == 1'
                          - message: livenessPath only applies to HTTP checks. Set
                              path too, or use liveness instead
                            rule: '!has(self.livenessPath) || has(self.path)'
                        image:
                          description: image is the container image of the sidecar,
                            such as nginx:1.29.
                          maxLength: 512
                          pattern: ^\S+$
                          type: string
                        name:
                          description: name is the name of the sidecar container,
                            such as proxy.
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        ports:
                          description: ports lists the ports that the sidecar listens
                            on. The Service lists them after the ports of the main
                            container.
                          items:
                            description: Port is a port that a container listens on
                              and that its Service exposes.
                            properties:
                              appProtocol:
                                description: |-
                                  appProtocol tells proxies which application protocol the port uses, such as kubernetes.io/h2c for gRPC without
                                  TLS.
                                maxLength: 127
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$
                                type: string
                              containerPort:
                                description: containerPort is the port number, such
                                  as 8080.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
                              name:
                                description: name is the name of the port, such as
                                  http.
                                maxLength: 15
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                                x-kubernetes-validations:
                                - message: a port name must contain a letter and must
                                    not contain '--'. Use a name such as http
                                  optionalOldSelf: true
                                  rule: self.matches('[a-z]') && !self.contains('--')
                                    || oldSelf.hasValue()
                              protocol:
                                description: protocol is the transport protocol. Only
                                  TCP is supported.
                                enum:
                                - TCP
                                type: string
                              servicePort:
                                description: |-
                                  servicePort is a second number under which the Service offers this port, such as 80. The Service always offers
                                  containerPort too. Changing it restarts the pods.
                                format: int32
                                maximum: 65535
                                minimum: 1
                                type: integer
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
                          description: |-
                            readOnlyRootFilesystem makes the root filesystem of the sidecar read-only. Defaults to the setting of its
                            process.
                          type: boolean
                        resources:
                          description: |-
                            resources sets the requests and limits of the sidecar. The CPU request defaults to 25m. The memory request
                            defaults to the memory limit, or to 32Mi if there is no limit.
                          properties:
                            limits:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: limits are the maximum amounts of resources
                                that the container may use.
                              maxProperties: 8
                              type: object
                            requests:
                              additionalProperties:
                                anyOf:
                                - type: integer
                                - type: string
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE])?$
                                x-kubernetes-int-or-string: true
                              description: requests are the amounts of resources that
                                are reserved for the container.
                              maxProperties: 8
                              type: object
                          type: object
                        runAsGroup:
                          description: runAsGroup is the primary group ID that the
                            sidecar runs as. Defaults to the runAsGroup of its process.
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        runAsUser:
                          description: |-
                            runAsUser is the user ID that the sidecar runs as. Defaults to the runAsUser of its process, or else to the user
                            specified in the image.
                          format: int64
                          maximum: 2147483647
                          minimum: 1
                          type: integer
                        runOnce:
                          description: |-
                            runOnce makes this an init container, which must exit with 0 before the next container in the list starts. It
                            runs in every pod of its process. Defaults to false.
                          type: boolean
                        secretFiles:
                          additionalProperties:
                            type: string
                          description: secretFiles maps paths to the names of Secrets.
                            Each Secret is mounted into the sidecar as a directory.
                          maxProperties: 16
                          type: object
                      required:
                      - image
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: a container with runOnce exits before the main container
                          starts, so it cannot have ports or a healthCheck. Remove
                          them, or remove runOnce
                        rule: '!has(self.runOnce) || !self.runOnce || !has(self.healthCheck)
                          && (!has(self.ports) || size(self.ports) == 0)'
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  strategy:
                    description: |-
                      strategy determines how pods are replaced during a rollout. Recreate stops the old pods before it starts new
                      ones, which suits a program that must not run twice. Defaults to Recreate if the Application has a volume that is
                      not shared, and to RollingUpdate otherwise.
                    enum:
                    - RollingUpdate
                    - Recreate
                    type: string
                  terminationGracePeriodSeconds:
                    description: |-
                      terminationGracePeriodSeconds is how long the container has to shut down between SIGTERM and SIGKILL. Defaults to
                      30.
                    format: int64
                    maximum: 86400
                    minimum: 1
                    type: integer
                  tolerations:
                    description: |-
                      tolerations allow the pods to run on nodes with matching taints. They do not apply to the database, cache or
                      queue.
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
                x-kubernetes-validations:
                - message: preStop replaces the sleep of drainSeconds, because a container
                    has only one such hook. Remove drainSeconds, and begin the command
                    with a sleep, as in [sh, -c, 'sleep 5; nginx -s quit']
                  rule: '!has(self.preStop) || !has(self.drainSeconds)'
            required:
            - owner
            - team
            type: object
            x-kubernetes-validations:
            - message: scaling, route and observability require a workload. Add workload,
                or remove these fields
              rule: has(self.workload) || !(has(self.scaling) || has(self.route) ||
                has(self.observability))
            - message: onCall requires something to monitor. Add a workload, or a
                database, cache or queue without secretRef
              rule: '!has(self.onCall) || has(self.workload) || has(self.database)
                && !has(self.database.secretRef) || has(self.cache) && !has(self.cache.secretRef)
                || has(self.queue) && !has(self.queue.secretRef)'
            - message: migration, workers, jobs and volume require a workload. Add
                workload, or remove these fields
              rule: has(self.workload) || !(has(self.migration) || has(self.workers)
                || has(self.jobs) || has(self.volume))
            - message: a workload can run only one pod if its volume is not shared.
                Remove scaling and workload.replicas. To run several pods, set volume.shared
                for a new volume, or store the files in object storage
              rule: '!has(self.volume) || has(self.volume.shared) && self.volume.shared
                || !has(self.scaling) && (!has(self.workload) || !has(self.workload.replicas)
                || self.workload.replicas <= 1)'
            - message: 'a worker and a job have the same name: rename one'
              rule: '!has(self.workers) || !has(self.jobs) || self.workers.all(w,
                self.jobs.all(j, j.name != w.name))'
            - message: route requires a port, because requests are sent to the first
                port of the workload. Add workload.ports
              rule: '!has(self.route) || !has(self.workload) || has(self.workload.ports)
                && size(self.workload.ports) > 0 || has(self.workload.sidecars) &&
                self.workload.sidecars.exists(s, has(s.ports) && size(s.ports) > 0)'
            - message: observability.metrics.port must be the name or number of a
                port of the workload or its sidecars. Choose one of these ports, or
                add the port to workload.ports
              rule: '!has(self.observability) || !has(self.observability.metrics)
                || !has(self.observability.metrics.port) || !has(self.workload) ||
                [string(self.observability.metrics.port)].all(port, has(self.workload.ports)
                && self.workload.ports.exists(p, port in [p.name, string(p.containerPort)])
                || has(self.workload.sidecars) && self.workload.sidecars.exists(s,
                has(s.ports) && s.ports.exists(p, port in [p.name, string(p.containerPort)])))'
            - message: the critical tier requires a highly available database. Remove
                database.highAvailability, or choose another tier
              rule: self.tier != 'critical' || !has(self.database) || !has(self.database.highAvailability)
                || self.database.highAvailability
            - message: the critical tier requires database backups. Remove database.backup.enabled,
                or choose another tier
              rule: self.tier != 'critical' || !has(self.database) || !has(self.database.backup)
                || !has(self.database.backup.enabled) || self.database.backup.enabled
            - message: 'workload.replicas: 0 does not stop the pods while scaling
                is set. To stop them, remove scaling too. Otherwise remove replicas'
              optionalOldSelf: true
              rule: '!has(self.scaling) || self.?workload.?replicas.orValue(1) !=
                0 || oldSelf.hasValue() && has(oldSelf.value().scaling) && oldSelf.value().?workload.?replicas.orValue(1)
                == 0'
          status:
            default: {}
            description: status is the state of the Application as last observed by
              the operator.
            properties:
              backup:
                description: backup describes the last backup that was requested with
                  the platform.steward.sh/backup annotation.
                properties:
                  completionTime:
                    description: |-
                      completionTime is when the request finished. It is set once the database backup and the volume backup have each
                      either succeeded or failed.
                    format: date-time
                    type: string
                  database:
                    description: |-
                      database describes the requested backup of the database. It is omitted if the Application has no database with
                      backups.
                    properties:
                      completionTime:
                        description: completionTime is when the backup ended. To restore
                          a volume backup, use this value as spec.volume.restore.time.
                        format: date-time
                        type: string
                      folder:
                        description: |-
                          folder is the folder in the backup store that contains the backup: the archive of the database, or the restic
                          repository of the volume.
                        maxLength: 1024
                        type: string
                      id:
                        description: id identifies a database backup. To restore the
                          backup, use this value as spec.database.restore.backup.
                        maxLength: 256
                        type: string
                      message:
                        description: message explains what the backup is waiting for,
                          or why it failed.
                        maxLength: 4096
                        type: string
                      phase:
                        description: 'phase is the state of the backup: Running, Succeeded
                          or Failed.'
                        maxLength: 32
                        type: string
                      version:
                        description: version is the PostgreSQL major version of a
                          database backup.
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                    required:
                    - phase
                    type: object
                  request:
                    description: request is the value of the platform.steward.sh/backup
                      annotation that requested this backup.
                    maxLength: 256
                    type: string
                  startTime:
                    description: startTime is when the operator accepted the backup
                      request.
                    format: date-time
                    type: string
                  volume:
                    description: |-
                      volume describes the requested backup of the volume, which starts after the database backup. It is omitted if the
                      Application has no volume with backups.
                    properties:
                      completionTime:
                        description: completionTime is when the backup ended. To restore
                          a volume backup, use this value as spec.volume.restore.time.
                        format: date-time
                        type: string
                      folder:
                        description: |-
                          folder is the folder in the backup store that contains the backup: the archive of the database, or the restic
                          repository of the volume.
                        maxLength: 1024
                        type: string
                      id:
                        description: id identifies a database backup. To restore the
                          backup, use this value as spec.database.restore.backup.
                        maxLength: 256
                        type: string
                      message:
                        description: message explains what the backup is waiting for,
                          or why it failed.
                        maxLength: 4096
                        type: string
                      phase:
                        description: 'phase is the state of the backup: Running, Succeeded
                          or Failed.'
                        maxLength: 32
                        type: string
                      version:
                        description: version is the PostgreSQL major version of a
                          database backup.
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
                description: children lists the objects that the operator maintains
                  for the Application, such as "Service payments".
                items:
                  maxLength: 128
                  type: string
                maxItems: 256
                type: array
                x-kubernetes-list-type: atomic
              conditions:
                description: |-
                  conditions contains the Ready condition, and a condition for each part of the Application that the spec
                  configures.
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
                description: database describes the database backups that can be restored.
                  It remains in the status if the database is lost.
                properties:
                  archive:
                    description: |-
                      archive is the folder in the backup store that the database writes its backups and write-ahead log to. After a
                      major upgrade, this field still shows the old folder until the new folder contains a backup.
                    maxLength: 1024
                    type: string
                  archiveVersion:
                    description: |-
                      archiveVersion is the PostgreSQL major version of the backups in archive. It is only set while archive still
                      shows the folder from before a major upgrade.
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
                    description: image is the PostgreSQL image that the database's
                      primary runs. A restore of this archive uses the same image.
                    maxLength: 1024
                    type: string
                  lastSuccessfulBackup:
                    description: |-
                      lastSuccessfulBackup is the time of the last full backup. Later points in time are restored from the archived
                      write-ahead log.
                    format: date-time
                    type: string
                  maxConnections:
                    description: |-
                      maxConnections is the highest connection limit that the database used while it wrote to the archive. A restore of
                      the archive needs at least this limit. It is omitted if the database only used the default.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  name:
                    description: name is the name of the service's database. It is
                      omitted if both it and the user are named app.
                    maxLength: 1024
                    type: string
                  previousArchive:
                    description: |-
                      previousArchive is the most recent folder that the database used before the current archive and that contained a
                      backup.
                    maxLength: 1024
                    type: string
                  restored:
                    description: |-
                      restored is a copy of spec.database.restore, recorded after the operator has used it. If a database that is
                      listed in status.protected is lost, the operator reports the loss instead of repeating this restore. Any other
                      database is restored again.
                    properties:
                      archive:
                        description: |-
                          archive is the folder in the backup store to restore from, as shown in status.database.archive of the original
                          Application, such as payments.shop-db-20261203t091200-17.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      backup:
                        description: |-
                          backup is the ID of a full backup, such as 20261220T100000, as printed by kubectl terdut backup. The database is
                          restored to its state at the end of that backup. Unlike a restore to a time, this works even if the archive
                          contains no later transaction.
                        maxLength: 15
                        pattern: ^[0-9]{8}T[0-9]{6}$
                        type: string
                      time:
                        description: |-
                          time is the point in time up to which changes are restored, such as "2026-12-20T10:00:00Z". By default, all
                          archived changes are restored.
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time must include a date, a time and a time zone,
                            such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - archive
                    type: object
                    x-kubernetes-validations:
                    - message: backup and time cannot both be set, because each selects
                        the point to restore to. Remove one of them
                      rule: '!has(self.backup) || !has(self.time)'
                  user:
                    description: user is the role that owns the service's database.
                      It is omitted together with name.
                    maxLength: 1024
                    type: string
                  version:
                    description: version is the PostgreSQL major version of the database's
                      data.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
              drill:
                description: drill describes the restore drills, which test the database
                  backups by restoring them into a temporary copy.
                properties:
                  due:
                    description: due is when the next drill should start. It does
                      not advance until that drill has produced a result.
                    format: date-time
                    type: string
                  last:
                    description: last describes the most recent drill that produced
                      a result.
                    properties:
                      archive:
                        description: archive is the folder in the backup store that
                          the drill restored from.
                        maxLength: 1024
                        type: string
                      durationSeconds:
                        description: durationSeconds is how long the drill took.
                        format: int64
                        type: integer
                      message:
                        description: message describes the findings of the drill.
                        maxLength: 2048
                        type: string
                      result:
                        description: |-
                          result is Passed if the drill succeeded. Otherwise it is the failure reason that the RestoreVerified condition
                          reports.
                        maxLength: 64
                        type: string
                      startTime:
                        description: startTime is when the drill started.
                        format: date-time
                        type: string
                      subject:
                        description: |-
                          subject is a hash of the drill's inputs: the archive, the query and the platform.steward.sh/drill annotation. If
                          it is empty or no longer matches the current inputs, the next drill is due immediately.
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
                    description: lastSuccess is the start time of the most recent
                      drill that passed.
                    format: date-time
                    type: string
                  running:
                    description: running describes the drill that is currently in
                      progress.
                    properties:
                      startTime:
                        description: startTime is when the drill started.
                        format: date-time
                        type: string
                      subject:
                        description: 'subject is a hash of the drill''s inputs: the
                          archive, the query and the platform.steward.sh/drill annotation.'
                        maxLength: 32
                        type: string
                      wal:
                        description: |-
                          wal is the last write-ahead log file that the original database had archived. The restore must reach this file
                          for the drill to pass. It is empty until the operator has determined the file.
                        maxLength: 24
                        type: string
                    required:
                    - startTime
                    - subject
                    type: object
                type: object
              effective:
                description: effective shows the settings that are in effect after
                  the defaults of the tier have been applied to the spec.
                properties:
                  availability:
                    description: availability is the percentage of successful requests
                      that the alerts use as their objective.
                    maxLength: 6
                    type: string
                  backupSchedule:
                    description: backupSchedule is the cron schedule of the database
                      backups. It is omitted if backups are turned off.
                    maxLength: 64
                    type: string
                  dataDeletionPolicy:
                    description: |-
                      dataDeletionPolicy determines whether the database is kept or deleted when it is removed from the spec or the
                      Application is deleted.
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
                    description: |-
                      replicas is the number of workload pods that results from the spec and the tier. An autoscaler may run a
                      different number. It is omitted while the Application is suspended.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  scrapeInterval:
                    description: scrapeInterval is how often Prometheus scrapes the
                      Application's metrics.
                    maxLength: 16
                    type: string
                type: object
              observedGeneration:
                default: -1
                description: |-
                  observedGeneration is the last generation of the spec that the operator applied. It is -1 until the first
                  generation has been applied.
                format: int64
                type: integer
              phase:
                description: phase summarizes the conditions as Provisioning, Ready,
                  Degraded, Down, Failed, Suspended or Deleting.
                maxLength: 32
                type: string
              protected:
                description: |-
                  protected lists the data that the operator never replaces with an empty database or volume if it disappears. The
                  database and the volume are each added once they have been ready with the deletion policy Retain.
                items:
                  description: ProtectedData identifies a database or volume that
                    the operator must not replace with an empty one if it disappears.
                  properties:
                    kind:
                      description: kind is the kind of the object that contains the
                        data.
                      maxLength: 63
                      type: string
                    uid:
                      description: uid is the UID of the object that contains the
                        data.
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
                description: reconciled is the last value of the platform.steward.sh/reconcile
                  annotation that the operator has handled.
                maxLength: 256
                type: string
              retained:
                description: |-
                  retained lists the databases, queues and volumes that the operator kept after they were removed from the spec,
                  such as "Cluster payments-db".
                items:
                  maxLength: 128
                  type: string
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              revision:
                description: |-
                  revision compares the revision that the pods run with the revision that the spec describes. A revision is a
                  numbered version of the settings of the Application's processes.
                properties:
                  id:
                    description: id is a hash of the spec fields that make up the
                      wanted revision.
                    maxLength: 64
                    type: string
                  image:
                    description: image is the workload's container image in the running
                      revision.
                    maxLength: 1024
                    type: string
                  newPods:
                    description: newPods is the number of workload pods that run the
                      wanted revision, whether or not they are ready.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  oldPods:
                    description: oldPods is the number of workload pods that run a
                      revision other than the wanted one.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                  rollback:
                    description: |-
                      rollback is present while a rollback to an earlier revision is requested, either by a user or by
                      spec.rollout.onFailure.
                    properties:
                      refusal:
                        description: refusal explains why the target revision cannot
                          run. While it is set, the processes are left unchanged.
                        maxLength: 2048
                        type: string
                      to:
                        description: to is the number of the revision to roll back
                          to.
                        format: int64
                        type: integer
                    required:
                    - to
                    type: object
                  running:
                    description: |-
                      running is the number of the revision that the pods run. During a rollout, it shows the old revision until all of
                      its pods are gone.
                    format: int64
                    type: integer
                  wanted:
                    description: wanted is the number of the revision that the current
                      spec describes.
                    format: int64
                    type: integer
                required:
                - id
                - newPods
                - oldPods
                - wanted
                type: object
              url:
                description: url is the external address of the workload. It uses
                  the first hostname of the route that is not a wildcard.
                maxLength: 300
                type: string
              volume:
                description: |-
                  volume describes the volume backups that can be restored. It remains in the status if the PersistentVolumeClaim
                  is lost.
                properties:
                  firstRecoverabilityPoint:
                    description: firstRecoverabilityPoint is the time of the oldest
                      snapshot that can be restored.
                    format: date-time
                    type: string
                  lastSuccessfulBackup:
                    description: lastSuccessfulBackup is when the last successful
                      backup of the volume ended.
                    format: date-time
                    type: string
                  previousRepository:
                    description: |-
                      previousRepository is the most recent folder that the volume used before the current repository and that
                      contained a backup.
                    maxLength: 253
                    type: string
                  repository:
                    description: repository is the folder in the backup store that
                      contains the snapshots of the volume.
                    maxLength: 253
                    type: string
                  restored:
                    description: |-
                      restored is a copy of spec.volume.restore, recorded after the operator has used it. If a volume that is listed
                      in status.protected is lost, the operator reports the loss instead of repeating this restore. Any other volume is
                      restored again.
                    properties:
                      repository:
                        description: |-
                          repository is the folder in the backup store to restore from, as shown in status.volume.repository of the
                          original Application, such as restic_payments.shop-data-20261203t091200-3fa9c1.
                        maxLength: 253
                        pattern: ^[A-Za-z0-9][-A-Za-z0-9_.]*$
                        type: string
                      time:
                        description: |-
                          time selects the last snapshot that was started by the given time, such as "2026-12-20T10:00:00Z". By default,
                          the latest snapshot is restored.
                        maxLength: 40
                        type: string
                        x-kubernetes-validations:
                        - message: time must include a date, a time and a time zone,
                            such as "2026-12-20T10:00:00Z"
                          rule: self.matches('^[-0-9]{10}T[0-9:.]{8,}(Z|[-+][0-9:]{5})$')
                            && timestamp(self) > timestamp('2000-01-01T00:00:00Z')
                    required:
                    - repository
                    type: object
                  snapshots:
                    description: snapshots is the number of volume snapshots that
                      can be restored.
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    type: integer
                type: object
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
        - message: metadata.name is used in the names of Services, so it must begin
            with a letter, end with a letter or digit, and contain at most 40 lower
            case letters, digits and '-'
          rule: size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
        - message: the name of a job is too long. Its CronJob is named <application>-<job>,
            which must not exceed 52 characters. Shorten the job's name
          rule: '!has(self.spec.jobs) || self.spec.jobs.all(j, size(self.metadata.name)
            + size(j.name) < 52)'
        - message: the ConfigMap with the Application's name belongs to the operator,
            and cannot be mounted. Give your ConfigMap another name
          rule: '!has(self.spec.workload) || !has(self.spec.workload.mounts) || self.spec.workload.mounts.all(m,
            !has(m.configMap) || m.configMap != self.metadata.name)'
    served: true
    storage: true
    subresources:
      status: {}
