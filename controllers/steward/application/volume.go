package application

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func volumeBackupCondition(app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	if spec.VolumeBackupTimes(app, snap.Site) == "" {
		return "", nil
	}
	if problem := render.VolumeBackupProblem(app, snap); problem != nil {
		return "", problem
	}
	if schedule := snap.Volume.Schedule; schedule != nil && !live.IsStopped(schedule) && len(schedule.Status.Active) == 0 {
		if problem := live.AwaitedRun(schedule, snap.Now).Problem; problem != nil {
			return "", problem
		}
	}
	return "the last backup has succeeded", nil
}
