package render

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// NeedsBackupPods reports whether the pods of the volume's backups decide anything. They do not between two backups.
func NeedsBackupPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Claims[spec.Volume(app).Name] == nil || guard.RestoresVolume(app, snap) {
		return false
	}
	schedule := currentSchedule(app, snap)
	hasNews := len(schedule.Status.Active) > 0 || missedBackup(app, snap) || isNewBackup(app, snap, schedule.Status.LastSuccessfulTime)
	return snap.Volume.Backup != nil || hasNews && !app.Spec.Suspended
}
