package main

import (
	"context"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/test/fake/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/neighbours"
)

// backupStore is the name of the ObjectStore that the demo creates in each namespace that needs backups. The bucket
// that it refers to does not exist.
const backupStore = "backups"

const (
	// nodes is a manifest of three Node objects, so that each instance of a database could run on a separate node. The
	// operator only counts the nodes.
	nodes = `
{apiVersion: v1, kind: Node, metadata: {name: node-a}}
---
{apiVersion: v1, kind: Node, metadata: {name: node-b}}
---
{apiVersion: v1, kind: Node, metadata: {name: node-c}}
`
	objectStore = `
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata: {name: %s, namespace: %s}
spec:
  configuration: {destinationPath: "s3://backups/"}
`
)

// createSite creates the Nodes and the backup store that an Application needs in order to be reported as healthy.
func (d *demo) createSite(ctx context.Context) error {
	if err := d.create(ctx, nodes); err != nil {
		return err
	}
	return d.createBackupStore(ctx, "default")
}

func (d *demo) createBackupStore(ctx context.Context, namespace string) error {
	return d.create(ctx, fmt.Sprintf(objectStore, backupStore, namespace))
}

// create creates the objects of a manifest.
func (d *demo) create(ctx context.Context, manifest string) error {
	command := d.command(ctx, "create -f -")
	// Prepend a YAML document separator, because kubectl would otherwise parse a manifest that begins with { as JSON.
	command.Stdin = strings.NewReader("---" + manifest)
	_, err := output(command)
	return err
}

// completeBackups registers a fake of CloudNativePG's backup plugin, which completes each Backup immediately.
func completeBackups(mgr ctrl.Manager) error {
	return neighbours.RegisterController(mgr, cnpg.APIVersion, "Backup", func(backup *metav1.PartialObjectMetadata) (any, []client.Object) {
		return cnpg.Completed(backup.CreationTimestamp.Time), nil
	})
}

// pipelineRun is the manifest of a Tekton PipelineRun that builds Bob's service with the platform team's pipeline.
// pipelineResult is the status that Tekton would report for that PipelineRun.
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

// standInForTekton simulates a successful build by creating a PipelineRun and writing its status.
func (d *demo) standInForTekton(ctx context.Context) error {
	return during("simulate a successful Tekton build, because Tekton does not run in this demo", func() error {
		if err := d.create(ctx, pipelineRun); err != nil {
			return err
		}
		patch := d.command(ctx, "patch pipelinerun payments-api-1 -n platform-oncall --subresource=status --type=merge")
		patch.Args = append(patch.Args, "--patch="+pipelineResult)
		_, err := output(patch)
		return err
	})
}
