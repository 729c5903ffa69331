package backup

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderRequested returns the database Backup for a running backup request. Backups are never pruned, so the object
// remains after the request has finished, until the next request replaces it.
func RenderRequested(app *v1alpha1.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts) []child.Child {
	if !backsUpDatabase(app) || databaseObstacle(app, snap, dbFacts) != nil {
		return nil
	}
	request := app.Status.Backup
	if !databaseProgress(app, snap, dbFacts, facts, request).Is(v1alpha1.BackupRunning) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, requestedBackupRef(app), databaseSubject(snap, request), facts.RequestedBackup)}
}

// requestedBackupRef returns a reference to the database Backup for the most recent backup request.
func requestedBackupRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-requested")
}

// backsUpDatabase reports whether a requested backup of the database is still running, according to the Application's
// status.
func backsUpDatabase(app *v1alpha1.Application) bool {
	return app.Status.Backup != nil && app.Status.Backup.Database.Is(v1alpha1.BackupRunning)
}

// databaseSubject returns the value for the made-for annotation of a requested Backup. It identifies both the request
// and the archive, so the Backup is recreated if the database starts a new archive during the request.
func databaseSubject(snap *live.Snapshot, request *v1alpha1.BackupStatus) string {
	return subjectOf(request) + " " + archivePath(snap)
}

// backupOfRequest returns the existing Backup if it was created for the given request and the current archive.
// Otherwise it returns nil.
func backupOfRequest(snap *live.Snapshot, facts *Facts, request *v1alpha1.BackupStatus) *cnpg.Backup {
	existing := facts.RequestedBackup
	if existing != nil && existing.Annotations[spec.AnnotationMadeFor] == databaseSubject(snap, request) {
		return existing
	}
	return nil
}

// databaseObstacle checks whether a requested database backup can start now, and returns nil if it can. Otherwise it
// returns the status to report: Running if the request should wait for the database, or Failed if it should not.
func databaseObstacle(app *v1alpha1.Application, snap *live.Snapshot, dbFacts *database.Facts) *v1alpha1.BackupPart {
	cluster := snap.Database
	_, folder := cnpg.Archive(cluster)
	stopped := database.WhyStopped(app, snap, dbFacts)
	switch noStore := lacksDatabaseStore(snap); {
	case snap.BackupSchedule(app) == "":
		return failedPart(snap, "database backups were turned off")
	case app.Spec.Suspended:
		return failedPart(snap, "the Application is suspended: %s. Request the backup again once the Application is "+
			"resumed", spec.ResumeAdvice(app))
	case noStore != nil:
		return failedPart(snap, "%s", noStore.Message)
	case !cnpg.HasStarted(cluster), cluster.DeletionTimestamp != nil:
		return failedPart(snap, "the database has no data to back up because it is new, lost or being restored. For "+
			"details, "+seeStatus,
			app.Namespace, app.Name)
	case cnpg.IsUpgrading(cluster), database.StopsForUpgrade(app, snap, dbFacts):
		return runningPart("waiting for the major upgrade to finish")
	case stopped != "":
		return failedPart(snap, "the database is stopped (%s). For details, "+seeStatus, stopped, app.Namespace, app.Name)
	case databaseIsMoving(snap):
		return runningPart("waiting until the database writes to the new backup location")
	case folder == "", database.WritesToOriginal(app, snap),
		!snap.ClusterServes(), cluster.Annotations[cnpg.AnnotationHibernation] == "on":
		return runningPart("waiting until %s is ready. If this persists, "+seeStatus, spec.Database(app).Ref, app.Namespace, app.Name)
	}
	return nil
}

// databaseProgress returns the current status of a requested database backup. A completed Backup can be restored
// immediately, because a backup of the primary completes only after the WAL that it needs has been archived.
func databaseProgress(
	app *v1alpha1.Application, snap *live.Snapshot, dbFacts *database.Facts, facts *Facts, request *v1alpha1.BackupStatus,
) *v1alpha1.BackupPart {
	backup := backupOfRequest(snap, facts, request)
	switch obstacle := databaseObstacle(app, snap, dbFacts); {
	case backup != nil && backup.Status.Phase == "completed" && backup.Status.BackupID == "":
		return failedPart(snap, "%s completed without a backup ID. Ask the platform team to check the barman-cloud plugin",
			requestedBackupRef(app))
	case backup != nil && backup.Status.Phase == "completed":
		_, folder := cnpg.Archive(snap.Database)
		return &v1alpha1.BackupPart{
			Phase:          v1alpha1.BackupSucceeded,
			CompletionTime: timestamp(snap),
			Folder:         folder,
			ID:             backup.Status.BackupID,
			Version:        int32(snap.Database.Status.Data.MajorVersion),
		}
	case obstacle != nil:
		return obstacle
	case backup == nil, backup.Status.Phase == "":
		return runningPart("starting %s", requestedBackupRef(app))
	case backup.Status.Phase == "pending":
		return runningPart("waiting for another backup to finish, or for the primary to be ready")
	case cnpg.PluginPending(backup.Status.Error):
		return runningPart("waiting for the database to restart with the backup plugin")
	case cnpg.BackupHasFailed(backup):
		return failedPart(snap, "%s. %s", status.Shorten(backup.Status.Error), howToCheckBackups(app, snap.Site))
	}
	return runningPart("copying the data")
}
