package application

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// readEarlier reads the revision that runs while the wanted one is held, and what its pods read.
func readEarlier(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	choice := render.Choose(app, snap)
	number, isHeld := render.EarlierRevision(app, snap, choice)
	if !isHeld {
		return nil
	}
	if err := readContent(ctx, reader, app, snap, number); err != nil {
		return err
	}
	for _, ref := range snap.Revisions.Processes() {
		if _, loaded := snap.Objects[ref]; !loaded {
			if err := reader.ReadProcess(ctx, app, snap, ref, reader.Cached, reader.API); err != nil {
				return err
			}
		}
	}
	if err := reader.ReadValues(ctx, app, snap, render.EarlierUses(app, snap)); err != nil {
		return err
	}
	choice = render.Choose(app, snap) // it depends on the content, and on the keys
	for ref, uses := range render.EarlierHashes(app, snap, choice) {
		sum, err := reader.HashValues(ctx, app, snap, uses, ref.Name)
		if err != nil {
			return err
		}
		existing := snap.PodsOf(app, ref)
		existing.EarlierHash = sum
		snap.SetPods(app, ref, existing)
	}
	return nil
}
