package rollout

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ReadDrains finds the terminating old pods that Deployments with the Recreate strategy are waiting for, and stores
// their names in the snapshot. It queries the API server only while a Deployment is waiting.
func ReadDrains(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	for _, ref := range snap.ExistingProcesses(app) {
		d := snap.PodsOf(app, ref).Deployment
		if d == nil || d.Generation == 1 || !pods.AwaitsOldPods(d) {
			continue
		}
		if err := ReadDrain(ctx, reader, app, snap, ref); err != nil {
			return err
		}
	}
	return nil
}

// ReadDrain lists the pods of a Deployment from the API server and finds the terminating pod whose grace period ends
// last. If that grace period has not expired yet, it stores the name of the pod in [live.Pods.Draining].
func ReadDrain(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) error {
	label := app.Name
	if ref.Name != app.Name {
		label = spec.ProcessLabel(app, ref.Name)
	}
	members, err := live.ListPods(ctx, app, reader.API, spec.Selector(label))
	if err != nil {
		return err
	}
	if last := pods.LastToEnd(members); last != nil && last.DeletionTimestamp.After(snap.Now) {
		existing := snap.PodsOf(app, ref)
		existing.Draining = last.Name
		snap.SetPods(app, ref, existing)
	}
	return nil
}
