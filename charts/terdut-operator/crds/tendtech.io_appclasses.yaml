---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.10.0
  name: appclasses.tendtech.io
spec:
  group: tendtech.io
  names:
    kind: AppClass
    listKind: AppClassList
    plural: appclasses
    shortNames:
    - tclass
    singular: appclass
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.cost.onExceeded
      name: Over budget
      type: string
    - jsonPath: .spec.git.repository
      name: Repository
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: AppClass has the rules of a platform team for Apps.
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
            description: spec has the rules.
            properties:
              argoCD:
                description: |-
                  argoCD is what deploys into sandboxes. Without it, the operator expects nothing else to
                  start again what it stops.
                properties:
                  namespace:
                    description: |-
                      namespace of Argo CD. It gets an AppProject for each App, to which all Argo CD Applications
                      that deploy into its sandbox must belong.
                    maxLength: 63
                    minLength: 1
                    type: string
                  sourceRepos:
                    description: 'sourceRepos that may be deployed. Default: all.'
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: set
                required:
                - namespace
                type: object
              build:
                description: build is where images are built.
                properties:
                  namespace:
                    description: namespace of the PipelineRuns. Who may create one
                      there may report a build.
                    maxLength: 63
                    minLength: 1
                    type: string
                  pipelines:
                    description: pipelines whose results count.
                    items:
                      maxLength: 253
                      type: string
                    maxItems: 16
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: set
                required:
                - namespace
                - pipelines
                type: object
              caps:
                description: caps are the limits of a sandbox, and the highest that
                  an App may ask for.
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
                x-kubernetes-validations:
                - message: caps needs cpu, memory, storage and pods
                  rule: has(self.cpu) && has(self.memory) && has(self.storage) &&
                    has(self.pods)
              cost:
                description: cost is where costs are read, and what happens over budget.
                properties:
                  onExceeded:
                    default: Notify
                    description: onExceeded is Notify, or Suspend to stop a sandbox
                      that is over budget.
                    enum:
                    - Notify
                    - Suspend
                    type: string
                  url:
                    description: url of OpenCost, such as http://opencost.opencost:9003.
                    maxLength: 512
                    pattern: ^https?://[^/]+
                    type: string
                required:
                - url
                type: object
              data:
                description: data is where the pods of a sandbox find their data.
                properties:
                  url:
                    description: url of the gateway.
                    maxLength: 512
                    minLength: 1
                    type: string
                required:
                - url
                type: object
              domain:
                description: |-
                  domain under which sandboxes route, such as __APP__.apps.example.com, in which __APP__ stands for the name of the
                  App. An admission policy of the chart refuses other host names. Default: any host name.
                maxLength: 200
                pattern: ^(__APP__[.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                type: string
              extraCaps:
                additionalProperties:
                  description: Limit is a number or a size, such as 20 or 10Gi.
                  maxLength: 32
                  pattern: ^[0-9]+([.][0-9]+)?([KMGTP]i|[mkMGTP])?$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                  - message: a limit is a number or a size, such as 0, 20 or 10Gi
                    rule: '!string(self).startsWith(''-'')'
                description: |-
                  extraCaps are further limits of each sandbox, by their names in a ResourceQuota, such as
                  {count/deployments.apps: 20, limits.ephemeral-storage: 10Gi, requests.nvidia.com/gpu: 1}.
                maxProperties: 24
                type: object
              git:
                description: git is the repository of what runs in production. Without
                  it, there are no promotions.
                properties:
                  approverGroup:
                    description: approverGroup is the team that is asked for a review;
                      on GitLab, the path of a group.
                    maxLength: 253
                    type: string
                  baseBranch:
                    default: main
                    description: baseBranch that pull requests are for.
                    maxLength: 100
                    type: string
                  namespace:
                    description: |-
                      namespace in which the Application runs in production, in which __APP__ stands for the name of the App.
                      Without __APP__, all Apps of the class share the namespace, and so its Secrets.
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: 'namespace is the name of a namespace, such as app-__APP__:
                        use lower case letters, digits, ''-'' and __APP__'
                      optionalOldSelf: true
                      rule: self.matches('^(([a-z0-9]|__APP__|[$][{][^}]+[}])(-*([a-z0-9]|__APP__|[$][{][^}]+[}]))*)?$')
                        || oldSelf.hasValue() && oldSelf.value() == self
                  path:
                    default: apps/__APP__
                    description: path of the folder for an App, in which __APP__ stands
                      for its name.
                    maxLength: 200
                    type: string
                  provider:
                    description: provider is Gitea (default), GitHub or GitLab.
                    enum:
                    - Gitea
                    - GitHub
                    - GitLab
                    type: string
                  repository:
                    description: repository as owner/name, such as platform/apps,
                      or group/subgroup/name on GitLab.
                    maxLength: 200
                    pattern: ^[^/]+(/[^/]+)+$
                    type: string
                  tokenSecretRef:
                    description: |-
                      tokenSecretRef is a Secret with the key token, which may write to the repository, and ca.crt if
                      the server has a private CA.
                    properties:
                      name:
                        description: name of the object.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: namespace of the object.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - name
                    - namespace
                    type: object
                  url:
                    description: url of the server, such as https://github.com.
                    maxLength: 512
                    pattern: ^https?://[^/]+
                    type: string
                required:
                - repository
                - tokenSecretRef
                - url
                type: object
                x-kubernetes-validations:
                - message: 'repository is owner/name: only provider GitLab has subgroups'
                  rule: self.repository.matches('^[^/]+/[^/]+$') || has(self.provider)
                    && self.provider == 'GitLab'
              policies:
                description: policies are the network perimeter of each sandbox.
                items:
                  description: Policy is a network policy of each sandbox.
                  properties:
                    kind:
                      description: kind is NetworkPolicy, or CiliumNetworkPolicy where
                        Cilium is installed.
                      enum:
                      - NetworkPolicy
                      - CiliumNetworkPolicy
                      type: string
                    name:
                      description: name of the policy.
                      maxLength: 253
                      minLength: 1
                      type: string
                    spec:
                      description: spec of the policy, in which __APP_NAMESPACE__
                        stands for the namespace of the sandbox.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                  - kind
                  - name
                  - spec
                  type: object
                maxItems: 16
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - kind
                - name
                x-kubernetes-list-type: map
              priorityClasses:
                description: |-
                  priorityClasses that pods may have, such as low-priority; with an empty list, none. If the cluster has a default
                  class, list it. Default: all.
                items:
                  maxLength: 63
                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: set
              production:
                description: production has the rules for what is promoted.
                properties:
                  registries:
                    description: |-
                      registries from which an App may declare an image, each a host or a path below one, such as ghcr.io/org. __APP__
                      stands for the name of the App. Default: only builds are promoted.
                    items:
                      maxLength: 253
                      pattern: ^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-a-zA-Z0-9._]+)*$
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: set
                  replacements:
                    description: replacements turn the values of a sandbox's Application
                      into those of production, in this order.
                    items:
                      description: Replacement replaces a text in the values of an
                        Application. __APP__ stands for the name of the App.
                      properties:
                        field:
                          description: 'field limits it to a part of the spec, such
                            as route.listener. Default: all values.'
                          maxLength: 253
                          type: string
                        from:
                          description: from is the text in the sandbox.
                          maxLength: 512
                          minLength: 1
                          type: string
                        to:
                          description: to is the text in production.
                          maxLength: 512
                          type: string
                      required:
                      - from
                      - to
                      type: object
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              pullSecretRef:
                description: |-
                  pullSecretRef is a Secret with which the pods of all sandboxes pull their images. Each
                  sandbox gets a copy.
                properties:
                  name:
                    description: name of the object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace of the object.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                - namespace
                type: object
              quotaOn:
                description: |-
                  quotaOn is what the caps for CPU and memory count: Limits and requests (default), or only Requests.
                  With Limits, a container that requests more than 500m or 512Mi must have a limit.
                enum:
                - Limits
                - Requests
                type: string
            required:
            - caps
            - policies
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
