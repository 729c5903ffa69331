package application

import (
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// nameConflict returns the problem of a child whose name is taken. It is polled, because objects of others are not watched.
func (r *Reconciler) nameConflict(ctx context.Context, s *state, ref render.Ref) error {
	advice := "delete or rename it, or choose another name for this Application"
	if ref == render.Deployment.Named(s.app.Name) || ref == render.Service.Named(s.app.Name) {
		if render.WantsAdoption(s.app) {
			return r.adoptionProgress(ctx, s)
		}
		advice += ". If it serves, adopt it instead: see docs/services/adopt.md"
	}
	conflict := status.Stalled("", v1alpha1.ReasonNameConflict, "%s exists and belongs to another owner: %s", ref, advice)
	return status.RetryAfter(conflict, pollInterval)
}
