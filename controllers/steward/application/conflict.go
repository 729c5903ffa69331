package application

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// nameConflict returns the problem of a child whose name is taken. It is polled, because objects of others are not watched.
func nameConflict(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref) error {
	advice := "delete or rename it, or choose another name for this Application"
	if ref == kinds.Deployment.Named(app.Name) || ref == kinds.Service.Named(app.Name) {
		if render.WantsAdoption(app) {
			return adoptionProgress(ctx, reader, app, snap)
		}
		advice += ". If it serves, adopt it instead: see docs/adopt.md"
	}
	conflict := status.Stalled("", v1alpha1.ReasonNameConflict, "%s exists and belongs to another owner: %s", ref, advice)
	return status.RetryAfter(conflict, live.PollInterval)
}
