package database

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"time"

	"k8s.io/utils/ptr"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/guard"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

// archiveVersion captures the PostgreSQL major version at the end of an archive name.
var archiveVersion = regexp.MustCompile(`-\d{8}t\d+-(\d+)$`)

// setRecovery configures a new Cluster to bootstrap from an archive if the Application requests a restore. An existing
// Cluster keeps the restore settings that it was created with, except that the ObjectStore named in them may change.
func setRecovery(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired, previous *cnpg.ClusterSpec) {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil {
		return
	}
	if snap.Database != nil {
		desired.Bootstrap = previous.Bootstrap
		desired.ExternalClusters = previous.ExternalClusters
		if rendersSourceStore(app, snap.Database) {
			archiveStore := appliedArchiveStore(snap.Database, desired, previous)
			desired.SetSourceStore(nextSourceStore(snap.Database, facts.Stores, archiveStore))
		}
		return
	}
	desired.RecoverFrom(snap.Site.BackupStore, restore.Archive)
	target := &desired.Bootstrap.Recovery.Target
	target.Time = restore.Time
	target.Backup = restore.Backup
	target.Immediate = restore.Backup != ""
}

// restoreMajor returns the PostgreSQL major version that a new Cluster must run to restore the requested archive. It
// returns 0 if the version is unknown, if no restore is requested, or if the Cluster already exists.
func restoreMajor(app *v1alpha1.Application, snap *live.Snapshot) int {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || snap.Database != nil {
		return 0
	}
	return archiveMajor(app, restore.Archive)
}

// archiveMajor returns the PostgreSQL major version that wrote an archive, taken from the archive's name or else from
// the Application's status. It returns 0 if neither contains the version.
func archiveMajor(app *v1alpha1.Application, archive string) int {
	if match := archiveVersion.FindStringSubmatch(archive); match != nil {
		major, _ := strconv.Atoi(match[1])
		return major
	}
	if last := app.Status.Database; last != nil && last.Archive == archive {
		return int(cmp.Or(last.ArchiveVersion, last.Version))
	}
	return 0
}

// versionAdvice returns additional advice for the message about a failed restore: the archive may have been written by
// a different PostgreSQL major version. It returns an empty string if the archive's version is known.
func versionAdvice(app *v1alpha1.Application, cluster *cnpg.Cluster) string {
	if archiveMajor(app, cluster.Spec.RestoredFrom().Archive) != 0 {
		return ""
	}
	version := "CloudNativePG's default PostgreSQL version"
	if major := cluster.Spec.Major(); major != 0 {
		version = fmt.Sprint("PostgreSQL ", major)
	}
	return fmt.Sprintf("The database runs %s, which cannot read an archive of another version. Set "+
		"spec.database.version to the original database's version. ", version)
}

// checkRestore returns an error if a new Cluster that runs the given PostgreSQL major version cannot restore the
// requested archive. The possible causes are a missing ObjectStore, a different major version, and a target time in the
// future.
func checkRestore(app *v1alpha1.Application, snap *live.Snapshot, major int) *status.Error {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || snap.Database != nil {
		return nil
	}
	target, _ := time.Parse(time.RFC3339, restore.Time) // zero if no time is set
	switch needed := restoreMajor(app, snap); {
	case !snap.BackupStoreExists:
		problem := status.Waiting("", v1alpha1.ReasonNoBackupStore,
			"spec.database.restore needs a backup store. Ask the platform team to set backupStore to an ObjectStore "+
				"that exists in this namespace")
		// Poll, because ObjectStores are not watched until a reconcile has found that their CRD is installed.
		problem.After = status.PollInterval
		return problem
	case needed != 0 && needed != major:
		return status.Stalled("", v1alpha1.ReasonInvalid,
			"the archive was written by PostgreSQL %d and can only be restored with that version. Set "+
				"spec.database.version to \"%[1]d\", and upgrade after the restore", needed)
	case target.After(snap.Now):
		return status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.database.restore.time is in the future. Correct the time, or remove it to restore all archived data")
	}
	return nil
}

// restoreWarnings returns a warning that tells the user to remove spec.database.restore once the database has started.
func restoreWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	restore := app.Spec.Database.Restore
	switch {
	case restore == nil, !cnpg.HasStarted(snap.Database), cnpg.IsUnchecked(snap.Database), guard.IgnoresRestore(app, snap):
		return nil
	case spec.Database(app).Policy(snap.Database.Annotations) != v1alpha1.RetentionRetain:
		return []warning.Warning{warning.Hint("the database was restored from %s. Remove spec.database.restore, "+
			"unless you want the same restore to run again if the database is deleted", restore.Archive)}
	}
	return []warning.Warning{warning.Hint("the database was restored from %s. Remove spec.database.restore, because "+
		"it will not be used again", restore.Archive)}
}

// isOwnArchive reports whether the name of an archive shows that the operator has created it for the Application's
// namespace.
func isOwnArchive(app *v1alpha1.Application, archive string) bool {
	return archiveName.MatchString(archive) && spec.IsFolderOf(app.Namespace, archive)
}

// foreignArchiveWarnings returns a warning if the database is restored from an archive whose name shows that it belongs
// to another namespace.
func foreignArchiveWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	restore := app.Spec.Database.Restore
	if restore == nil || !ptr.Equal(restore, guard.DatabaseSource(app, snap)) {
		return nil
	}
	if !archiveName.MatchString(restore.Archive) || spec.IsFolderOf(app.Namespace, restore.Archive) {
		return nil
	}
	return []warning.Warning{warning.Data(
		"spec.database.restore.archive %s belongs to another namespace, so that namespace's data is restored into "+
			"this database. If that is not intended, correct the archive and ask the platform team to delete the "+
			"restored database",
		restore.Archive)}
}
