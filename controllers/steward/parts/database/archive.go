package database

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/staging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// maxCreationDelay is the longest expected time between generating the name of a database's first archive and creating
// its Cluster. It includes an allowance for clock skew.
const maxCreationDelay = 5 * time.Minute

// archiveTime is the layout of the timestamp in an archive name.
const archiveTime = "20060102t150405"

// archiveName matches the name of an archive, such as payments.shop-db-20261203t091200-17. Its groups capture the
// database's namespace and name, the timestamp up to the minute, the seconds, and the optional major version.
var archiveName = regexp.MustCompile(`^(.+)-(\d{8}t\d{4})(\d*)(-\d+)?$`)

// HasArchive reports whether the Cluster should be configured with the backup plugin. That requires that backups are
// enabled and that the site settings name an ObjectStore. The plugin is first added only when that ObjectStore exists,
// because a missing ObjectStore stops CloudNativePG from reconciling the Cluster, including failovers. Once added, the
// plugin stays even if the ObjectStore is deleted.
func HasArchive(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return snap.BackupSchedule(app) != "" && snap.Site.BackupStore != "" &&
		(snap.BackupStoreExists || snap.ClusterOrEmpty().Previous().Archiver() != nil)
}

// endOfBackupsWarning returns the warning that explains why the backup plugin is being removed from a database.
func endOfBackupsWarning(app *v1alpha1.Application, archiver *cnpg.Plugin) warning.Warning {
	if spec.BackupSchedule(app, true) == "" {
		return warning.Pending(
			"the database is no longer backed up. To continue the backups, set spec.database.backup.enabled to true")
	}
	return warning.Data(
		"the database is no longer backed up, because ObjectStore %s no longer exists. Ask the platform team to "+
			"recreate the ObjectStore and to name it in the site setting backupStore", archiver.Parameters.Store)
}

// isArchiveOfOriginal reports whether the Cluster is a copy, for example from a restored namespace backup, whose backup
// plugin still names the archive of the original Cluster. The archive's name reveals this: it contains another
// namespace, or a timestamp from well before the Cluster was created. It returns false if archiver is nil.
func isArchiveOfOriginal(app *v1alpha1.Application, snap *live.Snapshot, archiver *cnpg.Plugin) bool {
	if archiver == nil {
		return false
	}
	match := archiveName.FindStringSubmatch(archiver.Parameters.ServerName)
	if match == nil {
		return false
	}
	begun, err := time.Parse("20060102t1504", match[2])
	if err != nil {
		return false
	}
	predatesCluster := snap.ClusterOrEmpty().CreationTimestamp.Sub(begun) > maxCreationDelay
	name := spec.Database(app).Name
	hasOwnName := match[1] == spec.FolderName(app.Namespace, name) || match[1] == spec.LegacyFolderName(app.Namespace, name)
	return !hasOwnName || predatesCluster
}

// WritesToOriginal reports whether the Cluster was copied from another Cluster, for example by restoring a namespace
// backup, and is still configured to write to the original's WAL archive.
func WritesToOriginal(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return isArchiveOfOriginal(app, snap, snap.ClusterOrEmpty().Previous().Archiver())
}

// backupPlugins returns spec.plugins for the Cluster, which selects the ObjectStore and the archive folder for backups.
//
// A database starts a new archive when it is created, copied or upgraded to a new major version, because its WAL files
// would otherwise have the same names as files already in the archive. It also starts a new archive when backups move
// to another location. The archive name is not part of the pod spec, so changing it does not restart the database.
func backupPlugins(
	app *v1alpha1.Application, snap *live.Snapshot, previous *cnpg.ClusterSpec, liveMajor, major int,
) []cnpg.Plugin {
	// A copied Cluster must stop writing to the original's archive, so it is given a new archive even if backups are
	// disabled. Removing the backup plugin is not an option yet, because the operator can remove spec.plugins only
	// after it has applied that field to this Cluster once.
	isCopy := isArchiveOfOriginal(app, snap, previous.Archiver())
	if !HasArchive(app, snap) && !isCopy {
		return nil
	}
	archiver := cmp.Or(previous.Archiver(), &cnpg.Plugin{Name: cnpg.BackupPlugin, IsWALArchiver: true})
	if snap.BackupStoreExists {
		archiver.Parameters.Store = snap.Site.BackupStore
	}
	changesMajor := liveMajor != 0 && liveMajor != major
	if previous.Archiver() == nil || isCopy || changesMajor || predatesMove(snap, archiver) {
		archiver.Parameters.ServerName = newArchive(app, snap, major)
	}
	return []cnpg.Plugin{*archiver}
}

// predatesMove reports whether the backup plugin configuration needs a new archive because backups have moved to
// another location. That is the case if the configuration names the ObjectStore that the Cluster currently uses, but
// its archive was started before the last move.
func predatesMove(snap *live.Snapshot, archiver *cnpg.Plugin) bool {
	place := snap.DatabasePlace()
	if !place.HasMoved() || archiver.Parameters.Store != storeOf(&snap.Database.Spec) {
		return false
	}
	archive := archiver.Parameters.ServerName
	match := archiveName.FindStringSubmatch(archive)
	return match == nil || place.HasLeft(archive) || match[2]+match[3] < place.MovedAt.UTC().Format(archiveTime)
}

// newArchive returns the name for a new archive. The name consists of the database's namespace and name, the current
// time, and the PostgreSQL major version. The version is omitted if major is 0.
func newArchive(app *v1alpha1.Application, snap *live.Snapshot, major int) string {
	// The operator's clock may be behind. Make sure that the timestamp is not earlier than the creation of the Cluster
	// or the last move of its backups.
	earliest := []time.Time{snap.Now, snap.ClusterOrEmpty().CreationTimestamp.Time, snap.DatabasePlace().MovedAt}
	timestamp := slices.MaxFunc(earliest, time.Time.Compare).UTC().Format(archiveTime)
	// A plan is only a preview and cannot predict when the operator will create the archive, so it shows a placeholder.
	if snap.Settled {
		timestamp = "YYYYMMDDtHHMMSS"
	}
	name := spec.FolderName(app.Namespace, spec.Database(app).Name) + "-" + timestamp
	if major != 0 {
		name += "-" + strconv.Itoa(major)
	}
	return name
}

// Summary returns the Application's status.database, which describes the backups that can be restored. If the Cluster
// is lost, the existing summary is kept until a new Cluster has started.
func Summary(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.DatabaseStatus {
	if !spec.Database(app).Managed {
		return retainedSummary(app, snap)
	}
	summary := ptr.Deref(app.Status.Database, v1alpha1.DatabaseStatus{})
	if cluster := snap.Database; cnpg.HasStarted(cluster) {
		before := summary.Archive
		setArchive(&summary, snap)
		if summary.Archive != before {
			summary.MaxConnections = 0
		}
		summary.MaxConnections = max(summary.MaxConnections, cluster.Spec.MaxConnections())
		if !cnpg.IsUpgrading(cluster) {
			summary.Image = staging.RunningImage(cluster)
		}
		names := cluster.Spec.Names().WithoutDefaults()
		summary.Name = names.Database
		summary.User = names.Owner
		summary.Version = int32(cluster.Status.Data.MajorVersion)
		summary.Restored = cmp.Or(cluster.Spec.RestoredFrom(), summary.Restored)
	}
	if !ptr.Equal(summary.Restored, app.Spec.Database.Restore) {
		summary.Restored = nil
	}
	if summary == (v1alpha1.DatabaseStatus{}) {
		return nil
	}
	return &summary
}

// retainedSummary returns status.database for a database that has been removed from the Application's spec. It returns
// the existing summary unchanged, unless the backups have moved to another location.
func retainedSummary(app *v1alpha1.Application, snap *live.Snapshot) *v1alpha1.DatabaseStatus {
	if app.Status.Database == nil || !snap.DatabasePlace().HasMoved() || snap.ArchiveDigest == "" {
		return app.Status.Database
	}
	summary := *app.Status.Database
	setArchive(&summary, snap)
	return &summary
}

// setArchive updates summary with the archive that the Cluster writes to and the time range that can be restored from
// it. When the same Cluster starts a new archive in the same bucket, as after a major upgrade, the summary keeps
// describing the old archive until the new one contains a backup.
func setArchive(summary *v1alpha1.DatabaseStatus, snap *live.Snapshot) {
	cluster := snap.Database
	window := snap.Window
	_, archive := cnpg.Archive(cluster)
	if snap.AwaitsNewArchive() {
		archive = ""
	}
	place := snap.DatabasePlace()
	hasMoved := snap.AwaitsNewArchive() || place.HasLeft(summary.Archive) || place.MovedAfter(summary.LastSuccessfulBackup)
	if archive == summary.Archive && window.LastBackup == nil && !snap.BackupStoreExists {
		// Deleting the ObjectStore does not delete the backups, so keep reporting the ones that were seen.
		return
	}
	if archive != summary.Archive && summary.LastSuccessfulBackup != nil {
		sameDatabase := !summary.LastSuccessfulBackup.Before(&cluster.CreationTimestamp)
		if sameDatabase && !hasMoved && archive != "" && window.LastBackup == nil {
			summary.ArchiveVersion = cmp.Or(summary.ArchiveVersion, summary.Version)
			return
		}
		summary.PreviousArchive = summary.Archive
	}
	summary.Archive = archive
	summary.ArchiveVersion = 0
	summary.FirstRecoverabilityPoint = window.First
	summary.LastSuccessfulBackup = window.LastBackup
}
