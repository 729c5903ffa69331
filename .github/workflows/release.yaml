# Publishes a version when its tag is pushed. The image and the chart go to the registry in the REGISTRY variable, using the
# REGISTRY_USER and REGISTRY_PASSWORD secrets. If these are not set, they go to the GitHub packages of the repository's owner.
# A manual run performs the checks, but does not publish anything.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    container:
      image: golang:1.27-bookworm
      # The tests start a Kubernetes node. With cgroup v2, runc cannot nest containers below a cgroup that has processes.
      options: --privileged --cgroupns=host
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          fetch-depth: 0 # make verify compares with earlier releases
          persist-credentials: false
      - name: Compare the tag with the chart
        if: github.event_name == 'push'
        run: |
          grep -qFx "appVersion: $GITHUB_REF_NAME" charts/terdut-operator/Chart.yaml ||
            { echo "the tag $GITHUB_REF_NAME is not the appVersion in Chart.yaml: change one of them"; exit 1; }
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          apt-get update -qq
          apt-get install -y -qq bzip2
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - run: .ci/run
      - run: make test-release
        env:
          REQUIRE_PROGRAMS: "1"

  publish:
    needs: check
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write
      packages: write
      # The provenance attestations need the following three.
      id-token: write
      attestations: write
      artifact-metadata: write
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: "1.27" # the latest patch release, as in the job check
          check-latest: true
          cache: false
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - name: Choose where the release goes
        env:
          WANTED: ${{ vars.REGISTRY || format('ghcr.io/{0}', github.repository_owner) }}
        run: |
          {
            echo "REGISTRY=${WANTED,,}"
            echo "HOMEPAGE=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
            echo "SOURCES=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME"
          } >>"$GITHUB_ENV"
      - run: make release
      - name: Push the image and the chart
        id: push
        shell: bash # sets pipefail
        env:
          REGISTRY_USER: ${{ secrets.REGISTRY_USER || github.actor }}
          # The token of the workflow is sent to no other registry.
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD || !vars.REGISTRY && github.token || '' }}
        run: |
          docker login "${REGISTRY%%/*}" --username "$REGISTRY_USER" --password-stdin <<<"$REGISTRY_PASSWORD"
          make publish | tee "$RUNNER_TEMP/publish.log"
          # make publish prints the pushed image as NAME:TAG@DIGEST.
          image=$(grep -F "/terdut-operator:$GITHUB_REF_NAME@sha256:" "$RUNNER_TEMP/publish.log")
          {
            echo "image=${image%:"$GITHUB_REF_NAME"@*}"
            echo "digest=${image##*@}"
          } >>"$GITHUB_OUTPUT"
      # GitHub stores the attestations. A private repository would need an Enterprise Cloud plan for that.
      - name: Attest the provenance of the image
        if: ${{ !github.event.repository.private }}
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ steps.push.outputs.image }}
          subject-digest: ${{ steps.push.outputs.digest }}
      - name: Attest the provenance of the plugin's archives
        if: ${{ !github.event.repository.private }}
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: bin/release/kubectl-terdut_*.tar.gz
      - name: Publish the plugin, its manifest for krew, and the other files
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes-file bin/release/NOTES.md bin/release/*
