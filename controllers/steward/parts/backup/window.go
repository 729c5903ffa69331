package backup

import (
	"cmp"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// The recovery window in an ObjectStore's status shows which times can be restored. If the backup plugin hits a
// conflict while updating that status, it does not retry until its next periodic update, which is every 30 minutes by
// default. In the meantime, the operator uses the completed Backup object to extend the window.

// storeLag is how long a completed Backup is trusted while the ObjectStore's status does not report it. If the status
// still does not include the backup after this time, the bucket may have lost it.
const storeLag = 2 * time.Hour

// hasArchive reports whether the live Cluster writes backups to an archive that the operator is responsible for. That
// requires a backup store in the site settings, and a database that is in the spec or retained after its removal.
func hasArchive(app *v1alpha1.Application, snap *live.Snapshot) bool {
	_, folder := cnpg.Archive(snap.Database)
	return folder != "" && snap.Site.BackupStore != "" && (spec.Database(app).Managed || retainsDatabase(app, snap))
}

// archivePath returns the location that the database writes its backups to, in the form "<ObjectStore>/<folder>".
func archivePath(snap *live.Snapshot) string {
	store, folder := cnpg.Archive(snap.Database)
	return store + "/" + folder
}

// windowWith returns the recovery window from snap, extended to include the given Backup. The window is unchanged if
// the Backup is nil, has not completed, is older than storeLag, or has a made-for annotation that differs from the
// subject parameter.
func windowWith(snap *live.Snapshot, backup *cnpg.Backup, subject string) cnpg.RecoveryWindow {
	window := snap.Window
	if backup == nil || backup.Annotations[spec.AnnotationMadeFor] != subject || backup.Status.Phase != "completed" {
		return window
	}
	ended := backup.Status.StoppedAt
	if ended == nil || snap.Now.Sub(ended.Time) > storeLag || ended.Before(window.LastBackup) {
		return window
	}
	return cnpg.RecoveryWindow{First: cmp.Or(window.First, ended), LastBackup: ended}
}

// windowLacksRequest reports whether a requested database backup has succeeded recently, but the ObjectStore's recovery
// window does not include it yet.
func windowLacksRequest(app *v1alpha1.Application, snap *live.Snapshot) bool {
	request := app.Status.Backup
	if request == nil || !request.Database.Is(v1alpha1.BackupSucceeded) || request.Database.CompletionTime == nil {
		return false
	}
	isRecent := snap.Now.Sub(request.Database.CompletionTime.Time) <= storeLag
	return isRecent && (snap.Window.LastBackup == nil || snap.Window.LastBackup.Before(&request.StartTime))
}
