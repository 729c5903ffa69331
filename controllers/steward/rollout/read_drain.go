package rollout

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// ReadDrains notes the old pods that Deployments wait for. It sends a request only during such a wait.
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

// ReadDrain notes the pod of a Deployment whose grace period ends last. It lists the pods.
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
