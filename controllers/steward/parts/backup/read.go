package backup

import (
	"context"
	"errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds the existing Backups that we have created. Each may be nil.
type Facts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// FailoverBackup is read only while the last backup is older than the primary.
	FailoverBackup *cnpg.Backup
	// RequestedBackup is read only while a requested backup of the database has no result.
	RequestedBackup *cnpg.Backup
}

// Read fills in the facts, and adds the pods of the volume's backups to the snapshot. Between two backups it sends no
// request.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := readDatabaseBackups(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !needsPods(app, snap) {
		return nil
	}
	return volume.ReadPods(ctx, reader, app, snap)
}

// readDatabaseBackups reads the Backups whose result is awaited. Backups are not cached.
func readDatabaseBackups(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) (errs error) {
	read := func(ref kinds.Ref, into **cnpg.Backup) {
		errs = errors.Join(errs, reader.Load(ctx, app, snap, ref, reader.API), live.Decode(snap.Owned(ref), into))
	}
	_, folder := cnpg.Archive(snap.Database)
	archives := spec.Database(app).Managed && snap.Site.BackupStore != "" && folder != "" && !app.Spec.Suspended
	if archives && snap.Window.LastBackup == nil {
		read(firstBackupRef(app), &facts.FirstBackup)
	}
	if archives && primaryIsNewerThanBackup(snap) {
		read(failoverBackupRef(app), &facts.FailoverBackup)
	}
	if backsUpDatabase(app) {
		read(requestedBackupRef(app), &facts.RequestedBackup)
	}
	if failoverBackupHasCompleted(snap, facts) { // the plugin skips its update of the window after a conflict
		snap.Window.LastBackup = facts.FailoverBackup.Status.StoppedAt
	}
	return errs
}

// needsPods reports whether the pods of the volume's backups have to be read. Between two backups they do not.
func needsPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Claims[spec.Volume(app).Name] == nil || guard.RestoresVolume(app, snap) {
		return false
	}
	runs := currentSchedule(app, snap).Status
	hasNews := len(runs.Active) > 0 || missedBackup(app, snap) || isAfterLastSnapshot(app, snap, runs.LastSuccessfulTime)
	return snap.Volume.Backup != nil || hasNews && !isPaused(app, snap)
}
