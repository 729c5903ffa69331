package render

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// hasArchive reports whether the database has the backup plugin. It is added only once its store exists,
// because without one it stops CloudNativePG, failover included. It stays if the store disappears.
func hasArchive(app *v1alpha1.Application, snap *live.Snapshot) bool {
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

// writesToOriginal reports whether the Cluster has not got an archive of its own yet.
func writesToOriginal(app *v1alpha1.Application, snap *live.Snapshot) bool {
	return isArchiveOfOriginal(app, snap, snap.ClusterOrEmpty().Previous().Archiver())
}

// backupPlugins returns the plugins of the database. Each life, each copy and each major version of a database has
// an archive of its own: their WAL files have the same names.
func backupPlugins(app *v1alpha1.Application, snap *live.Snapshot, previous *cnpg.ClusterSpec, liveMajor, major int) []cnpg.Plugin {
	// A copy gets one even if it has no backups: its plugin can be removed only once we have set it.
	isCopy := isArchiveOfOriginal(app, snap, previous.Archiver())
	if !hasArchive(app, snap) && !isCopy {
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

// ArchiveForRetainedCopy returns a new archive if the Cluster is not rendered any more, and was restored with the archive of its
// original. plugin is the position in spec.plugins. Otherwise the name is "".
func ArchiveForRetainedCopy(app *v1alpha1.Application, snap *live.Snapshot) (plugin int, name string) {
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

// backupSpec is the spec of a Backup or a ScheduledBackup.
type backupSpec struct {
	Cluster  corev1.LocalObjectReference `json:"cluster"`
	Method   string                      `json:"method"`
	Plugin   corev1.LocalObjectReference `json:"pluginConfiguration"`
	Target   string                      `json:"target,omitempty"`
	Schedule string                      `json:"schedule,omitempty"`
	Suspend  bool                        `json:"suspend,omitempty"`
}

func newBackupSpec(app *v1alpha1.Application) backupSpec {
	return backupSpec{Cluster: corev1.LocalObjectReference{Name: spec.Database(app).Name}, Method: "plugin", Plugin: corev1.LocalObjectReference{Name: cnpg.BackupPlugin}}
}

// renderBackupSchedule returns the schedule. The database is its second owner, so that a retained one is still backed up.
func renderBackupSchedule(app *v1alpha1.Application, snap *live.Snapshot) []child.Child {
	if !hasArchive(app, snap) {
		return nil
	}
	cluster, desired, times := spec.Database(app).Ref, newBackupSpec(app), spec.SundayAsZero(spec.Effective(app).BackupSchedule)
	desired.Schedule, desired.Suspend = "0 "+times, app.Spec.Suspended // it begins with the seconds
	schedule := child.Custom(app, kinds.ScheduledBackup.Named(cluster.Name), metav1.ObjectMeta{Labels: child.Labels(app), OwnerReferences: []metav1.OwnerReference{child.ClusterAsOwner(app, snap.ClusterOrEmpty().UID)}}, desired, cluster)
	switch {
	case snap.Database != nil && snap.Database.Spec.Archiver() == nil:
		schedule.SkipApply = status.Waiting("", v1alpha1.ReasonProgressing, "backups wait until %s has the backup plugin", cluster)
	case snap.Database == nil, writesToOriginal(app, snap), !app.Spec.Suspended && !snap.ClusterServes():
		schedule.SkipApply = status.Waiting("", v1alpha1.ReasonProgressing, "backups wait until %s is ready", cluster)
	}
	schedule.CheckSchedule("database.backup", times)
	return []child.Child{schedule}
}

// retryInterval returns the least time between a first backup that has failed and the next attempt.
func retryInterval(failure string) time.Duration {
	if cnpg.PluginPending(failure) {
		return 10 * time.Second
	}
	return 2 * time.Minute
}

// FirstBackup returns the Backup that an archive begins with.
func FirstBackup(app *v1alpha1.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-first")
}

// renderFirstBackup returns a Backup while the archive has none. The field immediate of the schedule would
// not do: it acts once for a name, so neither after a failure, a restore nor a major upgrade.
func renderFirstBackup(app *v1alpha1.Application, snap *live.Snapshot, backupFacts *BackupFacts) []child.Child {
	store, folder := cnpg.Archive(snap.Database)
	canBackUp := folder != "" && hasArchive(app, snap) && snap.BackupStoreExists && !app.Spec.Suspended && snap.ClusterServes()
	if !canBackUp || snap.Window.LastBackup != nil || writesToOriginal(app, snap) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, FirstBackup(app), store+"/"+folder, backupFacts.FirstBackup)}
}

// oneShotBackup returns a Backup for a subject. It replaces one for another subject, and a failed one after a while or on request.
func oneShotBackup(app *v1alpha1.Application, snap *live.Snapshot, ref kinds.Ref, subject string, existing *cnpg.Backup) child.Child {
	desired := newBackupSpec(app)
	desired.Target = "primary" // that of a standby can be restored only after the next WAL file is archived
	backup := child.OneShot(app, subject, live.RetryAnnotations(app), existing, ref, desired, spec.Database(app).Ref)
	backup.Lifecycle = child.Once
	if existing != nil && cnpg.BackupHasFailed(existing) {
		isDue := snap.Now.Sub(existing.CreationTimestamp.Time) >= retryInterval(existing.Status.Error)
		backup.Obsolete = backup.Obsolete || isDue || snap.RetriesAttempt(app, existing.Annotations)
	}
	return backup
}

// HowToCheckBackups returns a sentence on where to find out why the database is not backed up.
func HowToCheckBackups(app *v1alpha1.Application, settings site.Settings) string {
	return fmt.Sprintf("Check that the bucket of ObjectStore %s answers, "+
		"and see kubectl -n %s logs -l cnpg.io/cluster=%s -c plugin-barman-cloud", settings.BackupStore, app.Namespace, spec.Database(app).Name)
}

// LacksDatabaseStore returns why the database has nowhere to be backed up, or nil.
func LacksDatabaseStore(snap *live.Snapshot) *status.Error {
	const problem = "the database is not backed up, because %s: ask the platform team"
	switch store := snap.Site.BackupStore; {
	case store == "":
		return status.Waiting("", v1alpha1.ReasonNoBackupStore, problem, "the operator is installed without a backup store")
	case !snap.BackupStoreExists:
		return status.Waiting("", v1alpha1.ReasonNoBackupStore, problem, fmt.Sprintf("the namespace has no ObjectStore %q", store))
	}
	return nil
}
