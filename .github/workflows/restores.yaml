# Runs the interoperability tests that back up, restore and repair real databases and volumes. They take too long for
# .ci/run. docs/development/testing.md describes each part.
name: restores

on:
  schedule:
    - cron: "41 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  interop:
    strategy:
      fail-fast: false
      matrix:
        parts:
          - backups files moves drills upgrade
          - restore repair imports
          - recovery velero
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      image: golang:1.27-bookworm
      # The tests start a Kubernetes node. With cgroup v2, runc cannot nest containers below a cgroup that has processes.
      options: --privileged --cgroupns=host
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      # test/e2e/run.sh lists the packages that each part needs. setup-micromamba needs bzip2.
      - name: Prepare the container
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          apt-get update -qq
          apt-get install -y -qq barman-cli-cloud busybox bzip2 gcc iproute2 ipset iptables libseccomp-dev nftables \
            pkg-config postgresql procps prometheus
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: make interop PARTS="$PARTS"
        env:
          PARTS: ${{ matrix.parts }}
      # After a failure, .interop contains the cluster's resources, Events and logs.
      - if: failure()
        run: tar --create --gzip --ignore-failed-read --file interop.tar.gz .interop
      - if: failure()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: interop-${{ strategy.job-index }}
          path: interop.tar.gz
          retention-days: 14
