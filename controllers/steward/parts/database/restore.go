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

// archiveVersion finds the major version in the name of an archive.
var archiveVersion = regexp.MustCompile(`-\d{8}t\d+-(\d+)$`)

// setRecovery makes a new Cluster read an archive. An existing one keeps what it was created with, except for the store.
func setRecovery(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts, desired, previous *cnpg.ClusterSpec) {
	switch restore := guard.DatabaseSource(app, snap); {
	case restore == nil:
	case snap.Database != nil:
		desired.Bootstrap = previous.Bootstrap
		desired.ExternalClusters = previous.ExternalClusters
		if rendersSourceStore(app, snap.Database) {
			archiveStore := appliedArchiveStore(snap.Database, desired, previous)
			desired.SetSourceStore(nextSourceStore(snap.Database, facts.Stores, archiveStore))
		}
	default:
		desired.RecoverFrom(snap.Site.BackupStore, restore.Archive)
		target := &desired.Bootstrap.Recovery.Target
		target.Time = restore.Time
		target.Backup = restore.Backup
		target.Immediate = restore.Backup != ""
	}
}

// restoreMajor returns the major version that a new database needs in order to read its archive, or 0 if that is not known.
func restoreMajor(app *v1alpha1.Application, snap *live.Snapshot) int {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || snap.Database != nil {
		return 0
	}
	return archiveMajor(app, restore.Archive)
}

// archiveMajor returns the major version of an archive, or 0 if neither its name nor the status has it.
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

// versionAdvice returns sentences for a failed restore whose archive may be of another major version, or "".
func versionAdvice(app *v1alpha1.Application, cluster *cnpg.Cluster) string {
	if archiveMajor(app, cluster.Spec.RestoredFrom().Archive) != 0 {
		return ""
	}
	version := "the default version of CloudNativePG"
	if major := cluster.Spec.Major(); major != 0 {
		version = fmt.Sprint("PostgreSQL ", major)
	}
	return fmt.Sprintf("It runs %s, which cannot read an archive of another version: "+
		"set spec.database.version to the version of the original. ", version)
}

// imageSource returns the spec whose image a database keeps. A restore takes the image of the lost database, which may be
// on a mirror and has the same collations.
func imageSource(app *v1alpha1.Application, snap *live.Snapshot) *cnpg.ClusterSpec {
	restore := guard.DatabaseSource(app, snap)
	last := app.Status.Database
	if snap.Database == nil && restore != nil && last != nil && last.Archive == restore.Archive {
		return &cnpg.ClusterSpec{ImageName: last.Image}
	}
	return &snap.ClusterOrEmpty().Spec
}

// checkRestore returns why a database of a major version cannot be created from the archive, or nil.
func checkRestore(app *v1alpha1.Application, snap *live.Snapshot, major int) *status.Error {
	restore := guard.DatabaseSource(app, snap)
	if restore == nil || snap.Database != nil {
		return nil
	}
	target, _ := time.Parse(time.RFC3339, restore.Time) // zero without a time
	switch needed := restoreMajor(app, snap); {
	case !snap.BackupStoreExists:
		problem := status.Waiting("", v1alpha1.ReasonNoBackupStore,
			"spec.database.restore needs a backup store: ask the platform team to set backupStore to an ObjectStore of the namespace")
		// ObjectStores are not watched until a reconcile finds their CRD installed.
		problem.After = status.PollInterval
		return problem
	case needed != 0 && needed != major:
		return status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.database.version: the archive is of PostgreSQL %d: set it to \"%[1]d\", and upgrade after the restore", needed)
	case target.After(snap.Now):
		return status.Stalled("", v1alpha1.ReasonInvalid,
			"spec.database.restore.time is in the future: correct it, or remove it to restore all that was archived")
	}
	return nil
}

// restoreWarnings tells the user to remove spec.database.restore once the database has started.
func restoreWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	restore := app.Spec.Database.Restore
	switch {
	case restore == nil, !cnpg.HasStarted(snap.Database):
		return nil
	case guard.SwitchWithoutRestore(app, snap) != nil: // its removal would move the service
		return nil
	case guard.IgnoresRestore(app, snap):
		return []warning.Warning{warning.Mistake("spec.database.restore changes nothing in an existing database: " +
			"remove it, or restore into a second Application")}
	case spec.Database(app).Policy(snap.Database.Annotations) != v1alpha1.RetentionRetain:
		return []warning.Warning{warning.Hint("the database was restored from %s: remove spec.database.restore, "+
			"unless a deleted database should be restored from it again", restore.Archive)}
	}
	return []warning.Warning{warning.Hint("the database was restored from %s: remove spec.database.restore, "+
		"which is not used again", restore.Archive)}
}

// foreignArchiveWarnings returns a warning if the database is restored from an archive that is named after another
// namespace.
func foreignArchiveWarnings(app *v1alpha1.Application, snap *live.Snapshot) []warning.Warning {
	restore := app.Spec.Database.Restore
	if restore == nil || !ptr.Equal(restore, guard.DatabaseSource(app, snap)) {
		return nil
	}
	if !archiveName.MatchString(restore.Archive) || spec.IsFolderOf(app.Namespace, restore.Archive) {
		return nil
	}
	return []warning.Warning{warning.Data("spec.database.restore.archive %s is of another namespace, whose data this one gets: "+
		"unless that is intended, correct it and have the platform team delete the restored database", restore.Archive)}
}
