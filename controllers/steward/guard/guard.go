package guard

import (
	"cmp"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// CannotStart returns why a process must not get new pods, or nil.
func CannotStart(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *status.Error {
	return cmp.Or(p.CheckImage(), p.CheckSidecars(), p.CheckMounts(),
		workloadConflict(app, snap, p), MissingData(app, snap), SwitchWithoutRestore(app, snap),
		missingKey(app, snap), CheckUses(app, snap, p.Uses()))
}

// workloadConflict returns a problem for the other processes while the Deployment of the workload is another owner's,
// or nil. They would work beside its pods, on other data or as a second scheduler.
func workloadConflict(app *v1alpha1.Application, snap *live.Snapshot, p spec.Process) *status.Error {
	workload := kinds.Deployment.Named(app.Name)
	if p.IsWorkload() || !snap.Foreign.Has(workload) {
		return nil
	}
	return status.Waiting("", v1alpha1.ReasonNameConflict, "%s waits until %s belongs to this Application", p.Ref, workload)
}

// MissingData returns a problem while data is lost, being restored or unfit for the spec, or nil.
func MissingData(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if problem := AwaitAnySavedData(app, snap); problem != nil {
		return problem
	}
	if problem := VolumeInDeletion(app, snap); problem != nil {
		return problem
	}
	volume := cmp.Or(LostVolume(app, snap), UnsharedClaim(app, snap), VolumeRestoreProblem(app, snap))
	if DatabaseSource(app, snap) != nil && !cnpg.HasStarted(snap.Database) {
		return cmp.Or(volume, spec.Progressing("the database to be restored"))
	}
	return cmp.Or(LostDatabase(app, snap), volume)
}
