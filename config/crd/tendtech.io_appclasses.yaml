---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
    terdut.ryuvia.com/version: v0.12.0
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
        description: |-
          AppClass contains the platform team's rules for sandboxes, including their network policies, limits and budget. Each
          App refers to one AppClass.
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
            description: spec contains the rules for the Apps of this class.
            properties:
              argoCD:
                description: |-
                  argoCD configures the Argo CD installation that deploys into sandboxes, so that the operator can block syncs
                  during a suspension. If it is not set, the operator assumes that no other tool restarts the workloads that it
                  stops.
                properties:
                  namespace:
                    description: |-
                      namespace is the namespace of Argo CD. The operator creates an AppProject there for each App. Every Argo CD
                      Application that deploys into the App's sandbox must belong to that project.
                    maxLength: 63
                    minLength: 1
                    type: string
                  sourceRepos:
                    description: |-
                      sourceRepos lists the repositories from which Argo CD may deploy into a sandbox. By default, all repositories are
                      allowed.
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
                description: build selects the Tekton pipelines that build the images
                  of Apps.
                properties:
                  namespace:
                    description: |-
                      namespace is the namespace in which the operator looks for PipelineRuns. Anyone who can create a PipelineRun
                      there can report a build.
                    maxLength: 63
                    minLength: 1
                    type: string
                  pipelines:
                    description: pipelines lists the Tekton pipelines whose results
                      the operator accepts as builds.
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
                description: |-
                  caps sets the default and maximum resource limits of a sandbox. An App can lower them in spec.resourceCaps, but
                  cannot exceed them.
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
                x-kubernetes-validations:
                - message: caps must set cpu, memory, storage and pods
                  rule: has(self.cpu) && has(self.memory) && has(self.storage) &&
                    has(self.pods)
              cost:
                description: cost configures where the operator reads costs, and what
                  happens when a sandbox exceeds its budget.
                properties:
                  onExceeded:
                    default: Notify
                    description: |-
                      onExceeded determines what happens when a sandbox exceeds its budget. Notify only warns the owner, and Suspend
                      also stops the sandbox. Defaults to Notify.
                    enum:
                    - Notify
                    - Suspend
                    type: string
                  url:
                    description: url is the address of OpenCost, such as http://opencost.opencost:9003.
                    maxLength: 512
                    pattern: ^https?://[^/]+
                    type: string
                required:
                - url
                type: object
              data:
                description: |-
                  data configures the gateway through which the pods in a sandbox access their data sets. Its URL is published in
                  the ConfigMap tend-sandbox-data in each sandbox.
                properties:
                  url:
                    description: url is the address of the data gateway.
                    maxLength: 512
                    minLength: 1
                    type: string
                required:
                - url
                type: object
              domain:
                description: |-
                  domain is the DNS domain in which sandboxes may route hostnames, such as __APP__.apps.example.com. __APP__ is
                  replaced with the name of the App. An admission policy in the Helm chart rejects hostnames outside this domain.
                  Without a domain, sandboxes cannot have routes.
                maxLength: 200
                pattern: ^(__APP__[.])?[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                type: string
              extraCaps:
                additionalProperties:
                  description: 'Limit is a quota value: a number or a size, such as
                    20 or 10Gi.'
                  maxLength: 32
                  pattern: ^[0-9]+([.][0-9]+)?([KMGTP]i|[mkMGTP])?$
                  x-kubernetes-int-or-string: true
                  x-kubernetes-validations:
                  - message: a limit must be a number or a size that is not negative,
                      such as 0, 20 or 10Gi
                    rule: '!string(self).startsWith(''-'')'
                description: |-
                  extraCaps sets additional limits for each sandbox. The keys are the resource names of a ResourceQuota, such as
                  {count/deployments.apps: 20, limits.ephemeral-storage: 10Gi, requests.nvidia.com/gpu: 1}.
                maxProperties: 24
                type: object
              git:
                description: git configures the repository that contains the production
                  manifests. If it is not set, promotions are disabled.
                properties:
                  approverGroup:
                    description: |-
                      approverGroup is the team from which the operator requests a review of each pull request. On GitLab, it is the
                      path of a group.
                    maxLength: 253
                    type: string
                  baseBranch:
                    default: main
                    description: baseBranch is the branch that promotion pull requests
                      target. Defaults to main.
                    maxLength: 100
                    type: string
                  namespace:
                    description: |-
                      namespace is the namespace in which a promoted Application runs in production. __APP__ is replaced with the name
                      of the App. Without __APP__, all Apps of the class share one namespace, and can therefore use each other's
                      Secrets. It is required. A class that was stored without it only promotes Apps that are already in Git.
                    maxLength: 63
                    type: string
                    x-kubernetes-validations:
                    - message: namespace must be a valid namespace name, such as app-__APP__.
                        Use only lower case letters, digits, '-' and __APP__
                      optionalOldSelf: true
                      rule: self.matches('^(([a-z0-9]|__APP__|[$][{][^}]+[}])(-*([a-z0-9]|__APP__|[$][{][^}]+[}]))*)?$')
                        || oldSelf.hasValue() && oldSelf.value() == self
                  path:
                    default: apps/__APP__
                    description: |-
                      path is the folder in the repository that contains the files of an App. __APP__ is replaced with the name of the
                      App. Defaults to apps/__APP__.
                    maxLength: 200
                    type: string
                  provider:
                    description: 'provider is the type of Git server: Gitea, GitHub
                      or GitLab. Defaults to Gitea.'
                    enum:
                    - Gitea
                    - GitHub
                    - GitLab
                    type: string
                  repository:
                    description: |-
                      repository is the production repository in the form owner/name, such as platform/apps. On GitLab, it may also
                      have the form group/subgroup/name.
                    maxLength: 200
                    pattern: ^[^/]+(/[^/]+)+$
                    type: string
                  tokenSecretRef:
                    description: |-
                      tokenSecretRef refers to a Secret that contains a Git access token in the key token, and a CA certificate in
                      ca.crt if the server uses a private CA. The token needs write access to the repository.
                    properties:
                      name:
                        description: name is the name of the referenced object.
                        maxLength: 253
                        minLength: 1
                        type: string
                      namespace:
                        description: namespace is the namespace of the referenced
                          object.
                        maxLength: 63
                        minLength: 1
                        type: string
                    required:
                    - name
                    - namespace
                    type: object
                  url:
                    description: url is the address of the Git server, such as https://github.com.
                    maxLength: 512
                    pattern: ^https?://[^/]+
                    type: string
                required:
                - repository
                - tokenSecretRef
                - url
                type: object
                x-kubernetes-validations:
                - message: repository must have the form owner/name. Subgroups are
                    only supported if provider is GitLab
                  rule: self.repository.matches('^[^/]+/[^/]+$') || has(self.provider)
                    && self.provider == 'GitLab'
                - message: namespace is required, so that promoted services do not
                    share their Secrets. Set it to a name such as app-__APP__
                  optionalOldSelf: true
                  rule: has(self.__namespace__) && size(self.__namespace__) > 0 ||
                    oldSelf.hasValue() && (!has(oldSelf.value().__namespace__) ||
                    size(oldSelf.value().__namespace__) == 0)
              policies:
                description: policies lists the network policies that the operator
                  creates in each sandbox.
                items:
                  description: Policy is the template for a network policy that the
                    operator creates in each sandbox.
                  properties:
                    kind:
                      description: kind is NetworkPolicy, or CiliumNetworkPolicy if
                        Cilium is installed.
                      enum:
                      - NetworkPolicy
                      - CiliumNetworkPolicy
                      type: string
                    name:
                      description: name is the name of the policy in each sandbox.
                      maxLength: 253
                      minLength: 1
                      type: string
                    spec:
                      description: spec is the spec of the network policy, in which
                        __APP_NAMESPACE__ is replaced with the namespace of the sandbox.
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
                  priorityClasses lists the PriorityClasses that pods in a sandbox may use, such as low-priority. An empty list
                  allows none. If the cluster has a default PriorityClass, include it in the list. If the field is not set, only
                  the default class is allowed, and a sandbox keeps any other class for as long as its workloads use it.
                items:
                  maxLength: 63
                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-list-type: set
              production:
                description: production sets which images may be promoted, and how
                  a sandbox's Application is adapted for production.
                properties:
                  registries:
                    description: |-
                      registries lists the registries that an App may use in spec.promotion.image. Each entry is a host, optionally
                      followed by a path, such as ghcr.io/org. __APP__ is replaced with the name of the App. By default, only images
                      from the class's build pipelines can be promoted.
                    items:
                      maxLength: 253
                      pattern: ^[a-z0-9][-a-z0-9.]*(:[0-9]+)?(/[-a-zA-Z0-9._]+)*$
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: set
                  replacements:
                    description: |-
                      replacements lists text substitutions that adapt the values in a sandbox's Application for production. They are
                      applied in the listed order.
                    items:
                      description: |-
                        Replacement substitutes text in the values of a promoted Application. In from and to, __APP__ is replaced with the
                        name of the App.
                      properties:
                        field:
                          description: |-
                            field restricts the replacement to one part of the Application's spec, such as route.listener. By default, it
                            applies to all values.
                          maxLength: 253
                          type: string
                        from:
                          description: from is the text to find in the sandbox's Application.
                          maxLength: 512
                          minLength: 1
                          type: string
                        to:
                          description: to is the text to use in production instead.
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
                  pullSecretRef refers to an image pull Secret for the pods of all sandboxes. The operator copies it into each
                  sandbox.
                properties:
                  name:
                    description: name is the name of the referenced object.
                    maxLength: 253
                    minLength: 1
                    type: string
                  namespace:
                    description: namespace is the namespace of the referenced object.
                    maxLength: 63
                    minLength: 1
                    type: string
                required:
                - name
                - namespace
                type: object
              quotaOn:
                description: |-
                  quotaOn determines what the CPU and memory caps apply to. Limits applies them to both limits and requests, and
                  Requests applies them to requests only. With Limits, a container that requests more than 500m CPU or 512Mi memory
                  must set its own limit. Defaults to Limits.
                enum:
                - Limits
                - Requests
                type: string
            required:
            - caps
            - policies
            type: object
            x-kubernetes-validations:
            - message: caps.monthlyCost is not measured without cost. Set cost.url
                to the address of OpenCost, or remove the budget
              optionalOldSelf: true
              rule: '!has(self.caps.monthlyCost) || has(self.cost) || oldSelf.hasValue()
                && has(oldSelf.value().caps.monthlyCost) && !has(oldSelf.value().cost)'
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources: {}
