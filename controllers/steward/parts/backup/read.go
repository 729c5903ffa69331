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

// Facts are the Backups that we create. Each may be nil.
type Facts struct {
	// FirstBackup is read only while the archive has no backup.
	FirstBackup *cnpg.Backup
	// RequestedBackup is read only while [BacksUpDatabase].
	RequestedBackup *cnpg.Backup
}

// Read fills in the facts, and adds the pods of the volume's backups to the snapshot. Between two backups it sends no request.
func Read(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if err := readFirstBackup(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if err := readRequestedBackup(ctx, reader, app, snap, facts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !NeedsBackupPods(app, snap) {
		return nil
	}
	return volume.ReadPods(ctx, reader, app, snap)
}

// readFirstBackup reads the first Backup while the archive has no backup.
func readFirstBackup(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	_, folder := cnpg.Archive(snap.Database)
	hasArchive := spec.Database(app).Managed && snap.Site.BackupStore != "" && folder != ""
	if !hasArchive || snap.Window.LastBackup != nil || app.Spec.Suspended {
		return nil
	}
	first := firstBackup(app)
	return cmp.Or(reader.Load(ctx, app, snap, first, reader.API), live.Decode(snap.Owned(first), &facts.FirstBackup))
}

// readRequestedBackup reads the Backup of a request while that has no result.
func readRequestedBackup(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) error {
	if !backsUpDatabase(app) {
		return nil
	}
	ref := requestedBackup(app)
	return cmp.Or(reader.Load(ctx, app, snap, ref, reader.API), live.Decode(snap.Owned(ref), &facts.RequestedBackup))
}

// NeedsBackupPods reports whether the pods of the volume's backups decide anything. They do not between two backups.
func NeedsBackupPods(app *v1alpha1.Application, snap *live.Snapshot) bool {
	if snap.Claims[spec.Volume(app).Name] == nil || guard.RestoresVolume(app, snap) {
		return false
	}
	schedule := currentSchedule(app, snap)
	hasNews := len(schedule.Status.Active) > 0 || missedBackup(app, snap) || isNewBackup(app, snap, schedule.Status.LastSuccessfulTime)
	return snap.Volume.Backup != nil || hasNews && !app.Spec.Suspended
}
