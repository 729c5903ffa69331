package database

import (
	"cmp"
	"context"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// keepBackupStore keeps existing backups running when the backupStore site setting is empty. If the operator has
// configured backups for this database and their ObjectStore still exists, it copies the name of that ObjectStore into
// the snapshot's site settings.
//
// The setting is easily omitted by accident during an operator upgrade, so omitting it does not stop backups. To stop
// them, the platform team must also delete the ObjectStores.
func keepBackupStore(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	cluster := snap.ClusterOrEmpty()
	database := spec.Database(app)
	if snap.Site.BackupStore != "" || reader.SiteUnknown || !database.Managed {
		return nil
	}
	archiver := cluster.Previous().Archiver()
	// If the Cluster has no annotation with the last rendered spec, an administrator could have added the backup
	// plugin. Only the operator's ScheduledBackup then proves that the operator added it.
	isOurs := cluster.Annotations[apply.RenderedAnnotation] != "" || snap.Existing.Has(kinds.ScheduledBackup.Named(database.Name))
	if archiver == nil || !isOurs {
		return nil
	}
	// An administrator may have pointed the live Cluster to a different ObjectStore than the operator rendered.
	inUse, _ := cnpg.Archive(cluster)
	store, err := reader.ObjectStore(ctx, app, cmp.Or(inUse, archiver.Parameters.Store))
	if store != nil {
		snap.Site.BackupStore = archiver.Parameters.Store
		snap.Kept.DatabaseStore = true
	}
	return err
}
