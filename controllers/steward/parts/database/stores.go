package database

import (
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// The backup plugin blocks CloudNativePG from reconciling a Cluster while any ObjectStore that the Cluster refers to is
// missing. This includes the source of a restore that finished long ago. CloudNativePG then does not even replace a
// lost pod, so the functions in this file keep the references pointing to ObjectStores that exist.

// Stores records whether the ObjectStores that a Cluster refers to still exist, and which ObjectStore can replace a
// missing one. The zero value means that none is missing and that there is no replacement.
type Stores struct {
	// Site is the name of the ObjectStore from the site settings. It is empty if that ObjectStore does not exist in the
	// namespace.
	Site string
	// SourceIsGone is true if the ObjectStore that the Cluster was restored from no longer exists. ArchiveIsGone is
	// true if the ObjectStore that the Cluster writes its backups to no longer exists.
	SourceIsGone, ArchiveIsGone bool
}

// nextSourceStore returns the ObjectStore that a restored Cluster should name as its restore source, or "" for none.
// archiveStore is the ObjectStore that the Cluster is about to use for its own backups, or "" if it has no backups.
//
// The backup sidecar is configured with the certificates and environment variables of both ObjectStores, so changing
// the source could restart the database. For a Cluster with backups, the source therefore changes only when the backup
// ObjectStore changes too, or when the source no longer exists.
func nextSourceStore(cluster *cnpg.Cluster, stores Stores, archiveStore string) string {
	source, _ := cluster.Spec.SourceStore()
	inUse, _ := cnpg.Archive(cluster)
	switch {
	case source == "", !cnpg.HasStarted(cluster):
		return source
	case archiveStore != "" && (archiveStore != inUse || stores.SourceIsGone):
		return archiveStore
	case archiveStore == "" && (stores.Site != "" || stores.SourceIsGone):
		return stores.Site
	}
	return source
}

// rendersSourceStore reports whether the ObjectStore of the Cluster's restore source can be updated by applying the
// rendered Cluster. Otherwise it has to be patched, because the database is no longer in the spec, or because an apply
// would remove the entries that an administrator has added to spec.externalClusters.
func rendersSourceStore(app *v1alpha1.Application, cluster *cnpg.Cluster) bool {
	return len(cluster.Spec.ExternalClusters) == 1 && spec.Database(app).Managed
}

// appliedArchiveStore returns the ObjectStore that the Cluster will write backups to after the desired spec is applied,
// or "" if there is none. If an administrator has changed the ObjectStore manually, that change stays in effect until
// the operator renders a different ObjectStore than before.
func appliedArchiveStore(cluster *cnpg.Cluster, desired, previous *cnpg.ClusterSpec) string {
	if storeOf(desired) == storeOf(previous) {
		return storeOf(&cluster.Spec)
	}
	return storeOf(desired)
}

// storeOf returns the name of the ObjectStore that a Cluster spec writes backups to. It returns an empty string if the
// spec does not use the backup plugin.
func storeOf(cluster *cnpg.ClusterSpec) string {
	if archiver := cluster.Archiver(); archiver != nil {
		return archiver.Parameters.Store
	}
	return ""
}

// storeRefs contains a Cluster's references to backup locations: the ObjectStore and the archive folder that it writes
// to, and the ObjectStore that it was restored from. Each of them may be empty.
type storeRefs struct {
	store, archive, sourceStore string
}

func storeRefsOf(cluster *cnpg.Cluster) (refs storeRefs) {
	refs.store, refs.archive = cnpg.Archive(cluster)
	refs.sourceStore, _ = cluster.Spec.SourceStore()
	return refs
}

// patchedStoreRefs returns the ObjectStore and archive names that an existing Cluster should have after [PatchStores].
// It includes only the changes that rendering cannot make, because the database is no longer in the spec or an
// administrator has edited the Cluster manually.
func patchedStoreRefs(app *v1alpha1.Application, snap *live.Snapshot, stores Stores) storeRefs {
	cluster := snap.Database
	refs := storeRefsOf(cluster)
	if stores.ArchiveIsGone && stores.Site != "" && !spec.Database(app).Managed {
		refs.store = stores.Site
	}
	if archive := patchedArchive(app, snap); archive != "" {
		refs.archive = archive
	}
	if refs.sourceStore != "" && !rendersSourceStore(app, cluster) {
		refs.sourceStore = nextSourceStore(cluster, stores, refs.store)
	}
	return refs
}

// patchedArchive returns a new archive name if the Cluster must stop using its current archive, and rendering will not
// replace it. That can happen after the backups have moved or the Cluster was copied. Otherwise it returns an empty
// string.
func patchedArchive(app *v1alpha1.Application, snap *live.Snapshot) string {
	cluster := snap.Database
	store, archive := cnpg.Archive(cluster)
	isNeeded := snap.DatabasePlace().HasLeft(archive)
	if spec.Database(app).Managed {
		isNeeded = isNeeded && store != snap.Site.BackupStore && store != storeOf(new(cluster.Previous()))
	} else {
		isNeeded = isNeeded || isArchiveOfOriginal(app, snap, cluster.Spec.Archiver())
	}
	if !isNeeded {
		return ""
	}
	return newArchive(app, snap, cluster.Status.Data.MajorVersion)
}
