# Runs the checks that do not need root, and the kind tutorial. .ci/run contains the remaining checks.
#
# setup-go derives its cache key from the platform, the Go version and the files in cache-dependency-path, and only the
# first job to finish saves a key. Each Linux job compiles different packages, so each must list different files.
name: check

on:
  pull_request:
  push:
    branches: [main] # pull requests start from the build cache of this branch

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # make verify compares with earlier releases
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          check-latest: true
          cache-dependency-path: |
            go.sum
            hack/*/go.sum
      # Without it, make verify builds Helm from source.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: make verify lint test

  test-all:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # the chart's tests upgrade from an earlier release
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          check-latest: true
          cache-dependency-path: |
            go.sum
            hack/tools/go.sum
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq postgresql prometheus
      # The tests of the restic scripts need root, and are skipped.
      - run: make test-all AFTER_TEST=1

  macos:
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          check-latest: true
      - name: make test, with only Go and the tools of macOS
        run: PATH="$(go env GOROOT)/bin:/usr/bin:/bin" make test

  # Runs the shell blocks of the kind tutorial, so that the page and this job cannot differ. The runner provides Docker,
  # kubectl and Helm.
  kind:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27"
          check-latest: true
          cache-dependency-path: |
            go.sum
            hack/release/go.sum
      - run: go install sigs.k8s.io/kind@v0.33.0
      - name: Follow docs/start/local-cluster.md
        run: |
          # Keep the password out of the log, and run the port forwarding in the background.
          awk '/^```/ { inside = /^```sh$/; next } inside' docs/start/local-cluster.md |
            sed -e '/^kubectl get secret/s|$| >/dev/null|' -e '/^kubectl port-forward/s|$| \&|' >"$RUNNER_TEMP/tutorial.sh"
          bash -euxo pipefail "$RUNNER_TEMP/tutorial.sh"
          curl --fail --silent --show-error --retry 10 --retry-all-errors http://localhost:8080/healthcheck
      - name: Show the state of the cluster
        if: failure()
        run: |
          kubectl get pods --all-namespaces
          kubectl describe sapp miniflux
