name: Connect to the cluster
description: Installs the kubectl plugin, and gives later steps a kubeconfig. The runner must have kubectl.
inputs:
  kubeconfig: {description: The output of kubeconfig.sh, required: true}
  plugin-version:
    description: The tag or commit of the kubectl plugin. Set the default to the version of your operator.
    default: main
runs:
  using: composite
  steps:
    - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
      with: {go-version: stable, cache-dependency-path: deploy/ci/action.yaml}
    - run: go install "git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut@$VERSION"
      shell: bash
      env:
        VERSION: ${{ inputs.plugin-version }}
    - run: |
        umask 077
        printenv CONTENT >"$RUNNER_TEMP/kubeconfig"
        echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
      shell: bash
      env:
        CONTENT: ${{ inputs.kubeconfig }}
