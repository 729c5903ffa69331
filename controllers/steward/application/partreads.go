package application

import (
	"cmp"
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/volume"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// readBackups fills in the facts, and adds the pods of the volume's backups to the snapshot. Between two backups it sends no request.
func readBackups(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, backupFacts *render.BackupFacts) error {
	if err := readFirstBackup(ctx, reader, app, snap, backupFacts); err != nil {
		return err
	}
	if err := readRequestedBackup(ctx, reader, app, snap, backupFacts); err != nil {
		return err
	}
	if app.Spec.Volume == nil || !render.NeedsBackupPods(app, snap) {
		return nil
	}
	return volume.ReadPods(ctx, reader, app, snap)
}

// readFirstBackup reads the first Backup while the archive has no backup.
func readFirstBackup(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, backupFacts *render.BackupFacts) error {
	_, folder := cnpg.Archive(snap.Database)
	hasArchive := spec.Database(app).Managed && snap.Site.BackupStore != "" && folder != ""
	if !hasArchive || snap.Window.LastBackup != nil || app.Spec.Suspended {
		return nil
	}
	first := render.FirstBackup(app)
	return cmp.Or(reader.Load(ctx, app, snap, first, reader.API), live.Decode(snap.Owned(first), &backupFacts.FirstBackup))
}

// readAlertSource adds the TerdutAlertSource to the snapshot.
func readAlertSource(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	return reader.LoadChild(ctx, app, snap, kinds.AlertSource.Named(app.Name), app.Spec.OnCall != nil)
}
