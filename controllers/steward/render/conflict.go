package render

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// workloadConflict returns a problem for the other processes while the Deployment of the workload is another owner's, or nil.
// They would work beside its pods, on other data or as a second scheduler.
func workloadConflict(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *status.Error {
	if p.IsWorkload() || !snap.Foreign.Has(kinds.Deployment.Named(app.Name)) {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonNameConflict, "%s waits until %s belongs to this Application", p.Ref, kinds.Deployment.Named(app.Name))
}
