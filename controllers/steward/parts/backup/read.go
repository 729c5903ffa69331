package backup

import (
	"cmp"
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Facts holds the existing Backups that we have created. Each may be nil.
type Facts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// RequestedBackup is read only while a requested backup of the database has no result.
	RequestedBackup *cnpg.Backup
}

// Read fills in the facts, and adds the pods of the volume's backups to the snapshot. Between two backups it sends no
// request.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := readFirstBackup(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readRequestedBackup(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !needsPods(app, snap) {
		return nil
	}
	return volume.ReadPods(ctx, reader, app, snap)
}

// readFirstBackup reads the first Backup while the archive has no backup.
func readFirstBackup(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	_, folder := cnpg.Archive(snap.Database)
	hasArchive := spec.Database(app).Managed && snap.Site.BackupStore != "" && folder != ""
	if !hasArchive || snap.Window.LastBackup != nil || app.Spec.Suspended {
		return nil
	}
	first := firstBackupRef(app)
	return cmp.Or(reader.Load(ctx, app, snap, first, reader.API), live.Decode(snap.Owned(first), &facts.FirstBackup))
}

// readRequestedBackup reads the Backup of a request while that has no result.
func readRequestedBackup(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts,
) error {
	if !backsUpDatabase(app) {
		return nil
	}
	ref := requestedBackupRef(app)
	return cmp.Or(reader.Load(ctx, app, snap, ref, reader.API), live.Decode(snap.Owned(ref), &facts.RequestedBackup))
}

// needsPods reports whether the pods of the volume's backups have to be read. Between two backups they do not.
func needsPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Claims[spec.Volume(app).Name] == nil || guard.RestoresVolume(app, snap) {
		return false
	}
	runs := currentSchedule(app, snap).Status
	hasNews := len(runs.Active) > 0 || missedBackup(app, snap) || isAfterLastSnapshot(app, snap, runs.LastSuccessfulTime)
	return snap.Volume.Backup != nil || hasNews && !app.Spec.Suspended
}
