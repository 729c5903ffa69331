package guard

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// CannotStart returns the first problem that prevents the operator from starting new pods for a process. It returns nil
// if the pods may start.
func CannotStart(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *status.Error {
	return cmp.Or(p.CheckImage(), p.CheckSidecars(), p.CheckMounts(snap.Workload.ServesWithMounts),
		workloadConflict(app, snap, p), MissingData(app, snap), CutoverWithoutRestore(app, snap),
		missingKey(app, snap), CheckClaims(snap, spec.Claims(app)), CheckUses(app, snap, p.Uses()))
}

// workloadConflict blocks workers, jobs and the migration while a Deployment with the workload's name belongs to
// another owner. They would otherwise run alongside that Deployment's pods, and could use different data or act as a
// second scheduler. It returns nil for the workload itself, and if there is no conflict.
func workloadConflict(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *status.Error {
	workload := kinds.Deployment.Named(app.Name)
	if p.IsWorkload() || !snap.Foreign.Has(workload) {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonNameConflict, "%s is waiting because %s already exists and does not "+
		"belong to this Application. Resolve that name conflict first",
		p.Ref, workload)
}

// MissingData returns a problem if the Application's data is not ready for use by pods. The data may be lost, waiting
// for a restore or being deleted, or the volume may lack the access mode that the spec requires. Otherwise it returns
// nil.
func MissingData(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := AwaitAnySavedData(app, snap); problem != nil {
		return problem
	}
	if problem := VolumeInDeletion(app, snap); problem != nil {
		return problem
	}
	volume := cmp.Or(LostVolume(app, snap), UnsharedClaim(app, snap), VolumeRestoreProblem(app, snap))
	return cmp.Or(LostDatabase(app, snap), volume, unusableDatabase(app, snap))
}
