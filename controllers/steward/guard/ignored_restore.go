package guard

import (
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// IgnoresRestore reports whether spec.database.restore has no effect, because the database already exists and was not
// restored from that backup. It returns false while the database is still being restored from any backup, because
// retrying an unfinished restore recreates the database.
func IgnoresRestore(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if !spec.Database(app).Managed || app.Spec.Database.Restore == nil || snap.Database == nil {
		return false
	}
	source := DatabaseSource(app, snap)
	isBeingRestored := source != nil && !cnpg.HasStarted(snap.Database)
	return !isBeingRestored && !ptr.Equal(source, app.Spec.Database.Restore)
}

// IgnoredRestore returns a problem if the restore field of a database or volume has no effect because other data already
// exists. The pods keep running, but the Application is not Ready, so that nobody mistakes it for a restored one.
func IgnoredRestore(app *v1alpha1.Application, snap *live.Snapshot, s spec.DataService) *status.Error {
	// A held cutover has its own advice, because removing the field would move the service to the existing database.
	isIgnored := IgnoresRestore(app, snap) && cnpg.HasStarted(snap.Database) && CutoverWithoutRestore(app, snap) == nil
	if s.Kind == kinds.Claim {
		restore := app.Spec.Volume.Restore
		isIgnored = restore != nil && snap.Claims[s.Name] != nil && !RestoresVolume(app, snap) &&
			!ptr.Equal(restore, VolumeSource(app, snap))
	}
	if !isIgnored {
		return nil
	}
	return status.Stalled("", v1alpha1.ReasonRestoreIgnored, "spec.%s.restore has no effect, because %s already exists "+
		"and keeps its data. Remove the field, or restore into a second Application", s.Block, s.Ref)
}

// CutoverWithoutRestore blocks a cutover, the move of the workload to another database, if the target database would not
// contain the requested backup. This happens when spec.database.restore is set but the target already exists with other
// data. It returns nil in all other cases, including when the workload already uses that database.
func CutoverWithoutRestore(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if app.Spec.Workload == nil || !IgnoresRestore(app, snap) {
		return nil
	}
	database := spec.Database(app)
	current := databaseOfWorkload(snap)
	if spec.WorkloadOf(app).DatabaseSecret() != database.Secret || !spec.IsCutover(current, database.Secret) {
		return nil
	}
	if snap.Database.DeletionTimestamp != nil {
		return spec.Progressing("%s to be deleted, so that it can be restored", database.Ref)
	}
	return status.Stalled("", v1alpha1.ReasonRestoreIgnored,
		"spec.database.restore cannot be applied, because the target of the restore, %s, already exists and contains "+
			"older data. The service keeps using its current database (Secret %s). To move the service to the older "+
			"data, remove spec.database.restore. To restore instead, stop all writes to the current database, back "+
			"it up, and name the new backup in spec.database.restore. Then, once no other Application uses %s, ask "+
			"the platform team to delete it: kubectl -n %s delete clusters.postgresql.cnpg.io %s",
		database.Ref, current, database.Ref, app.Namespace, database.Name)
}

// databaseOfWorkload returns the name of the Secret from which the workload reads its database credentials. If the
// Deployment was deleted, the name is taken from the recorded revision. It returns "" if no name is found.
func databaseOfWorkload(snap *live.Snapshot) string {
	if deployment := snap.Workload.Deployment; deployment != nil {
		return spec.DatabaseSecretOf(&deployment.Spec.Template.Spec)
	}
	if content := snap.Revisions.Content; content != nil {
		return spec.RecordedDatabaseSecret(&content.Processes[0])
	}
	return ""
}
