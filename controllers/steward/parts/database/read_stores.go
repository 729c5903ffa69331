package database

import (
	"context"
	"errors"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
)

// readStores checks in the cache whether the ObjectStores that the Cluster refers to still exist. It does so only for a
// database that was restored from a backup, or that is retained after its removal from the spec.
func readStores(
	ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, stores *Stores,
) (errs error) {
	if reader.SiteUnknown || !cnpg.HasStarted(snap.Database) {
		return nil
	}
	source, _ := snap.Database.Spec.SourceStore()
	if source == "" && !retention.IsRetained(snap.Database) {
		return nil
	}
	isGone := func(name string) bool {
		if name == "" || (name == snap.Site.BackupStore && snap.BackupStoreExists) {
			return false
		}
		store, err := reader.ObjectStore(ctx, app, name)
		errs = errors.Join(errs, err)
		return store == nil
	}
	inUse, _ := cnpg.Archive(snap.Database)
	stores.SourceIsGone = isGone(source)
	stores.ArchiveIsGone = isGone(inUse)
	if !isGone(snap.Site.BackupStore) {
		stores.Site = snap.Site.BackupStore
	}
	return errs
}
