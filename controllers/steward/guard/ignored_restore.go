package guard

import (
	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// IgnoresRestore reports whether the spec has a restore, and its database exists with other data. A database whose own
// restore has not ended does not count, because a retry creates it again.
func IgnoresRestore(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if !spec.Database(app).Managed || app.Spec.Database.Restore == nil || snap.Database == nil {
		return false
	}
	source := DatabaseSource(app, snap)
	isBeingRestored := source != nil && !cnpg.HasStarted(snap.Database)
	return !isBeingRestored && !ptr.Equal(source, app.Spec.Database.Restore)
}

// SwitchWithoutRestore returns a problem if the spec would move the service to a database that ignores its restore, or nil.
// A service that has this database already is not held.
func SwitchWithoutRestore(app *v1alpha1.Application, snap *live.Snapshot) *status.Error {
	if app.Spec.Workload == nil || !IgnoresRestore(app, snap) {
		return nil
	}
	database := spec.Database(app)
	current := databaseOfWorkload(snap)
	if spec.WorkloadOf(app).DatabaseSecret() != database.Secret || !spec.IsSwitch(current, database.Secret) {
		return nil
	}
	if snap.Database.DeletionTimestamp != nil {
		return spec.Progressing("%s to be deleted, before it is restored", database.Ref)
	}
	return status.Stalled("", v1alpha1.ReasonRestoreIgnored,
		"spec.database.restore would be ignored, because %s exists with other data, so the service keeps the database of Secret %s. "+
			"To return to the old data, remove spec.database.restore. To restore, stop the writers, back up the database that "+
			"they use, and name that backup. Then, once no other Application uses the old data, "+
			"have the platform team delete it: kubectl -n %s delete clusters.postgresql.cnpg.io %s",
		database.Ref, current, app.Namespace, database.Name)
}

// databaseOfWorkload returns the Secret of the database that the workload has, or had before it was deleted, or "".
func databaseOfWorkload(snap *live.Snapshot) string {
	if deployment := snap.Workload.Deployment; deployment != nil {
		return spec.DatabaseSecretOf(&deployment.Spec.Template.Spec)
	}
	if content := snap.Revisions.Content; content != nil {
		return spec.RecordedDatabaseSecret(&content.Processes[0])
	}
	return ""
}
