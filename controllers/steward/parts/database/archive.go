package database

import (
	"cmp"
	"regexp"
	"strconv"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// HasArchive reports whether the database has the backup plugin. It is added only once its store exists,
// because without one it stops CloudNativePG, failover included. It stays if the store disappears.
func HasArchive(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return spec.Effective(app).BackupSchedule != "" && snap.Site.BackupStore != "" &&
		(snap.BackupStoreExists || snap.ClusterOrEmpty().Previous().Archiver() != nil)
}

// archiveName finds the database and the time in the name of an archive.
var archiveName = regexp.MustCompile(`^(.+)-(\d{8}t\d{4})\d*(-\d+)?$`)

// maxCreationDelay is the longest time between naming the first archive and creating its Cluster, with differing clocks.
const maxCreationDelay = 5 * time.Minute

// archivePrefix returns what the names of the archives of the database begin with.
func archivePrefix(app *v1alpha1.Application) string {
	return app.Namespace + "-" + spec.Database(app).Name
}

// isArchiveOfOriginal reports whether the Cluster was restored with the archive of the Cluster that was saved: one that is named
// after another namespace, or is older than the Cluster. The archiver may be nil.
func isArchiveOfOriginal(app *v1alpha1.Application, snap *live.Snapshot, archiver *cnpg.Plugin) bool {
	if archiver == nil {
		return false
	}
	match := archiveName.FindStringSubmatch(archiver.Parameters.ServerName)
	if match == nil {
		return false
	}
	begun, err := time.Parse("20060102t1504", match[2])
	return err == nil && (match[1] != archivePrefix(app) || snap.ClusterOrEmpty().CreationTimestamp.Sub(begun) > maxCreationDelay)
}

// WritesToOriginal reports whether the Cluster has not got an archive of its own yet.
func WritesToOriginal(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return isArchiveOfOriginal(app, snap, snap.ClusterOrEmpty().Previous().Archiver())
}

// backupPlugins returns the plugins of the database. Each life, each copy and each major version of a database has
// an archive of its own: their WAL files have the same names.
func backupPlugins(app *v1alpha1.Application, snap *live.Snapshot, previous *cnpg.ClusterSpec, liveMajor, major int) []cnpg.Plugin {
	// A copy gets one even if it has no backups: its plugin can be removed only once we have set it.
	isCopy := isArchiveOfOriginal(app, snap, previous.Archiver())
	if !HasArchive(app, snap) && !isCopy {
		return nil
	}
	archiver := cmp.Or(previous.Archiver(), &cnpg.Plugin{Name: cnpg.BackupPlugin, IsWALArchiver: true})
	if previous.Archiver() == nil || isCopy || liveMajor != 0 && liveMajor != major {
		archiver.Parameters.ServerName = newArchive(app, snap, major)
	}
	if snap.BackupStoreExists {
		archiver.Parameters.Store = snap.Site.BackupStore
	}
	return []cnpg.Plugin{*archiver}
}

// newArchive returns the name of an archive that begins now. major may be 0.
func newArchive(app *v1alpha1.Application, snap *live.Snapshot, major int) string {
	begun := snap.Now
	if created := snap.ClusterOrEmpty().CreationTimestamp; created.After(begun) { // our clock is behind
		begun = created.Time
	}
	name := archivePrefix(app) + "-" + begun.UTC().Format("20060102t150405")
	if major != 0 {
		name += "-" + strconv.Itoa(major)
	}
	return name
}

// archiveForRetainedCopy returns a new archive if the Cluster is not rendered any more, and was restored with the archive of its
// original. plugin is the position in spec.plugins. Otherwise the name is "".
func archiveForRetainedCopy(app *v1alpha1.Application, snap *live.Snapshot) (plugin int, name string) {
	if spec.Database(app).Managed || snap.Database == nil {
		return 0, ""
	}
	for i := range snap.Database.Spec.Plugins {
		if archiver := &snap.Database.Spec.Plugins[i]; archiver.Name == cnpg.BackupPlugin && isArchiveOfOriginal(app, snap, archiver) {
			return i, newArchive(app, snap, snap.Database.Status.Data.MajorVersion)
		}
	}
	return 0, ""
}

// Summary returns what can be restored. That of a lost database stays until another has started.
func Summary(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.DatabaseStatus {
	if !spec.Database(app).Managed {
		return app.Status.Database
	}
	out := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	if cluster := snap.Database; cnpg.HasStarted(cluster) {
		before := out.Archive
		setArchive(&out, cluster, snap.Window)
		if out.Archive != before {
			out.MaxConnections = 0
		}
		out.MaxConnections = max(out.MaxConnections, cluster.Spec.MaxConnections())
		if !cnpg.IsUpgrading(cluster) {
			out.Image = cluster.Spec.ImageName
		}
		out.Version = int32(cluster.Status.Data.MajorVersion)
		out.Restored = cmp.Or(cluster.Spec.RestoredFrom(), out.Restored)
	}
	if !ptr.Equal(out.Restored, app.Spec.Database.Restore) {
		out.Restored = nil
	}
	if out == (v1alpha1.DatabaseStatus{}) {
		return nil
	}
	return &out
}

// setArchive sets the archive that a Cluster writes to, and its window. If the Cluster has moved on to
// another archive, the one with its last backup stays until the new one has a backup.
func setArchive(out *v1alpha1.DatabaseStatus, cluster *cnpg.Cluster, window cnpg.RecoveryWindow) {
	_, archive := cnpg.Archive(cluster)
	if archive != out.Archive && out.LastSuccessfulBackup != nil {
		sameDatabase := !out.LastSuccessfulBackup.Before(&cluster.CreationTimestamp)
		if sameDatabase && archive != "" && window.LastBackup == nil {
			out.ArchiveVersion = cmp.Or(out.ArchiveVersion, out.Version)
			return
		}
		out.PreviousArchive = out.Archive
	}
	out.Archive = archive
	out.ArchiveVersion = 0
	out.FirstRecoverabilityPoint = window.First
	out.LastSuccessfulBackup = window.LastBackup
}
