package main

import (
	"context"
	"strings"
)

// pipelineRun is a run of the platform's pipeline for Bob's idea, and pipelineResult is what Tekton reports of it.
const (
	pipelineRun = `
apiVersion: tekton.dev/v1
kind: PipelineRun
metadata:
  name: payments-api-1
  namespace: platform-oncall
  labels: {tendtech.io/app: payments-api}
spec:
  pipelineRef: {name: build-app}
`
	pipelineResult = `
status:
  completionTime: "2026-01-01T10:00:00Z"
  conditions:
    - {type: Succeeded, status: "True", reason: Completed, message: "", lastTransitionTime: "2026-01-01T10:00:00Z"}
  results:
    - {name: image, value: "ghcr.io/org/payments-api@sha256:9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"}
    - {name: attestation-digest, value: "sha256:60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752"}
    - {name: prompt-hash, value: "sha256:fd61a03af4f77d870fc21e05e7e80678095c92d808cfb3b5c279ee04c74aca13"}
    - {name: model, value: example-model-1}
`
)

// standInForTekton reports a successful build.
func (d *demo) standInForTekton(ctx context.Context) error {
	return during("Tekton does not run here: the demo writes its report of a build", func() error {
		create := d.command(ctx, "create -f -")
		create.Stdin = strings.NewReader(pipelineRun)
		if _, err := output(create); err != nil {
			return err
		}
		patch := d.command(ctx, "patch pipelinerun payments-api-1 -n platform-oncall --subresource=status --type=merge")
		patch.Args = append(patch.Args, "--patch="+pipelineResult)
		_, err := output(patch)
		return err
	})
}
