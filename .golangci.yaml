# The rules of CONTRIBUTING.md that a machine can check.
version: "2"

run:
  timeout: 20m
  build-tags: [integration, e2e, bench]

linters:
  default: none
  enable:
    - depguard
    - errcheck
    - errorlint
    - forbidigo
    - gocyclo
    - govet
    - importas
    - ineffassign
    - kubeapilinter
    - misspell
    - nilerr
    - nolintlint
    - staticcheck
    - unused
  settings:
    gocyclo:
      min-complexity: 20
    govet:
      enable:
        - shadow
    staticcheck:
      checks: ["all", "-ST1000", "-ST1003", "-ST1016", "-ST1020", "-ST1021", "-ST1022", "-QF1008"]
    nolintlint:
      require-explanation: true
      require-specific: true
    importas:
      no-unaliased: true
      alias:
        - {pkg: k8s.io/api/core/v1, alias: corev1}
        - {pkg: k8s.io/api/apps/v1, alias: appsv1}
        - {pkg: k8s.io/apimachinery/pkg/apis/meta/v1, alias: metav1}
        - {pkg: k8s.io/apimachinery/pkg/api/errors, alias: apierrors}
        - {pkg: git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1, alias: v1alpha1}
        - {pkg: sigs.k8s.io/controller-runtime, alias: ctrl}
    forbidigo:
      analyze-types: true
      forbid:
        - pattern: ^http\.DefaultClient$
          msg: has no time-out; use package controllers/terdut/client
        - pattern: ^terdutapi\.New(Client|ClientWithResponses)?$
          msg: only package controllers/terdut/client makes clients
        - pattern: ^yaml\.(Marshal|JSONToYAML)$
          pkg: ^sigs\.k8s\.io/yaml$
          msg: damages some characters; use package internal/yamltext
        - pattern: ^time\.Sleep$
          msg: poll, or drive a clock
        - pattern: ^client\.\w+\.(Apply|Create|Delete|DeleteAllOf|Patch|Update)$
          pkg: ^sigs\.k8s\.io/controller-runtime/pkg/client$
          msg: write through package controllers/internal/apply
    depguard:
      rules:
        api:
          files: ["**/api/**", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - k8s.io/api
            - k8s.io/apimachinery
            - git.ryuvia.com/niklas/terdut-operator/api/shared
            - git.ryuvia.com/niklas/terdut-operator/api/spelling
        terdutapi:
          files: ["**/terdutapi/**", "**/openapi/wire/**", "!**/terdutapi/examples/**", "!$test"]
          list-mode: strict
          allow:
            - $gostd
            - github.com/oapi-codegen
            - git.ryuvia.com/niklas/terdut-operator/openapi/wire
            - git.ryuvia.com/niklas/terdut-operator/internal/jsonlimit
        internal:
          files: ["**/controllers/internal/**", "**/controllers/terdut/remote/*", "!**/controllers/terdut/remote/*_test.go"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/api, desc: internal packages know no kind}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/applyconfig, desc: internal packages know no kind}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/terdutapi, desc: internal packages know no kind}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut, desc: internal packages know no kind}
        pure:
          files:
            - "**/controllers/steward/**"
            - "!**/controllers/steward/**/read*.go"
            - "!**/controllers/steward/**/status*.go"
            - "!**/controllers/steward/**/act*.go"
            - "!**/controllers/steward/**/watch*.go"
            - "!**/controllers/steward/{live,retention,application,plan,stewardtest}/*"
            - "**/controllers/tend/sandbox/**"
            - "**/controllers/tend/budget/**"
            - "**/controllers/tend/promotion/**"
            - "!$test"
          list-mode: lax
          allow:
            - k8s.io/client-go/applyconfigurations
          deny:
            - {pkg: sigs.k8s.io/controller-runtime, desc: rendering has no client}
            - {pkg: k8s.io/client-go, desc: rendering has no client}
            - {pkg: context, desc: rendering sends no request}
            - {pkg: net/http, desc: rendering sends no request}
            - {pkg: os, desc: rendering reads only its inputs}
            - {pkg: crypto/rand, desc: rendering is deterministic}
            - {pkg: math/rand, desc: rendering is deterministic}
        promql:
          files: ["$all", "!**/controllers/steward/teamalert/*"]
          list-mode: lax
          deny:
            - {pkg: github.com/prometheus/prometheus/, desc: only package teamalert parses PromQL}
        # The layers of docs/development/architecture.md. Package application imports all parts, so Go refuses any import of it from below.
        steward-descriptions:
          files: ["**/controllers/steward/{kinds,site,spec,cnpg,restic,revision,alerts,teamalert}/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/live, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/child, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/traffic, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/report, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/restart, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging, desc: a description knows no cluster}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts, desc: a description knows no cluster}
        steward-foundations:
          files: ["**/controllers/steward/{retention,live,child,guard,rollout,traffic,report,restart,staging}/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts, desc: a foundation knows no part}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide, desc: a foundation knows no part}
        steward-data:
          files: ["**/controllers/steward/parts/{database,volume,cache,queue}/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process, desc: data knows no process}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration, desc: data knows no process}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/history, desc: data knows no process}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/adoption, desc: data knows no process}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/cutover, desc: data knows no process}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route, desc: data knows no process}
        steward-services:
          files: ["**/controllers/steward/parts/{database,volume,cache,queue,process,migration,history,adoption,cutover,route}/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/backup, desc: it is a higher layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/drill, desc: it is a higher layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring, desc: it is a higher layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/isolation, desc: it is a higher layer}
        steward-parts:
          files: ["**/controllers/steward/parts/*/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide, desc: it is a higher layer}
        # The layers of module terdut. The kinds are the top layer: see siblings.
        terdut-postgres:
          files: ["**/controllers/terdut/postgres/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/, desc: it is not a lower layer}
        terdut-client:
          files: ["**/controllers/terdut/client/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey, desc: it is not a lower layer}
        terdut-record:
          files: ["**/controllers/terdut/record/*", "**/controllers/terdut/secrets/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey, desc: it is not a lower layer}
        terdut-access:
          files: ["**/controllers/terdut/access/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey, desc: it is not a lower layer}
        terdut-paging:
          files: ["**/controllers/terdut/paging/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey, desc: it is not a lower layer}
        terdut-lifecycle:
          files: ["**/controllers/terdut/lifecycle/*", "**/controllers/terdut/operatorkey/*", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle, desc: it is not a lower layer}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey, desc: it is not a lower layer}
        siblings:
          files: ["**/controllers/terdut/**", "!$test"]
          list-mode: lax
          deny:
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/server$, desc: no kind imports a sibling}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/team$, desc: no kind imports a sibling}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/escalation$, desc: no kind imports a sibling}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/deadman$, desc: no kind imports a sibling}
            - {pkg: git.ryuvia.com/niklas/terdut-operator/controllers/terdut/alertsource$, desc: no kind imports a sibling}
    custom:
      kubeapilinter:
        type: module
        description: conventions of Kubernetes API types
        settings:
          linters:
            disable: ["*"]
            enable:
              - commentstart
              - conditions
              - duplicatemarkers
              - jsontags
              - maxlength
              - nobools
              - nofloats
              - nomaps
              - ssatags
              - statussubresource
          lintersConfig:
            conditions:
              usePatchStrategy: Ignore
              useProtobuf: Ignore
  exclusions:
    generated: strict
    rules:
      # The API linter is about the API.
      - path-except: ^api/
        linters: [kubeapilinter]
      # Switches such as suspended are booleans in released APIs, and cannot become enums.
      - path: ^api/
        linters: [kubeapilinter]
        text: "nobools"
      - path: ^api/
        linters: [kubeapilinter]
        text: "ObjectMeta is missing godoc comment"
      # Generated, and held together with the code that it comes from.
      - path: \.gen\.go$
        linters: [depguard]
      # A test double does in one function what the real thing does in many.
      - path: ^test/sim/
        linters: [gocyclo]
      - path: _test\.go|^test/
        linters: [forbidigo]
        text: terdutapi\.New|http\.DefaultClient
      - path: ^terdutapi/|^controllers/terdut/client/
        linters: [forbidigo]
        text: only package controllers/terdut/client
      - path: _test\.go|^test/|^controllers/\w+/\w+test/
        linters: [forbidigo]
        text: use package internal/yamltext
      # The rule on writes is about the operator outside its engine.
      - path: _test\.go|^(applyconfig|cmd/kubectl-terdut|docs|hack|test)/|^controllers/(internal/(apply|status)|\w+/\w+test)/
        linters: [forbidigo]
        text: write through package
issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable:
    - gofmt
  settings:
    gofmt:
      simplify: true
  exclusions:
    generated: strict
