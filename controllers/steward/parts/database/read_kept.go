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

// keepBackupStore fills in an empty backupStore from a database that we have given backups, while its ObjectStore exists.
// A setting is easily left out of an upgrade, so a site that retires its backups deletes the ObjectStores too.
func keepBackupStore(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	cluster := snap.ClusterOrEmpty()
	database := spec.Database(app)
	if snap.Site.BackupStore != "" || reader.SiteUnknown || !database.Managed {
		return nil
	}
	archiver := cluster.Previous().Archiver()
	// Without a record of what was rendered, only our schedule shows that the plugin is not an administrator's.
	isOurs := cluster.Annotations[apply.RenderedAnnotation] != "" || snap.Existing.Has(kinds.ScheduledBackup.Named(database.Name))
	if archiver == nil || !isOurs {
		return nil
	}
	inUse, _ := cnpg.Archive(cluster) // a repair may have chosen another store
	store, err := reader.ObjectStore(ctx, app, cmp.Or(inUse, archiver.Parameters.Store))
	if store != nil {
		snap.Site.BackupStore = archiver.Parameters.Store
		snap.Kept.DatabaseStore = true
	}
	return err
}
