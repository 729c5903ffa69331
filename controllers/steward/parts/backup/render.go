package backup

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// RenderDatabase returns the schedule of the database, and its first Backup.
func RenderDatabase(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	return slices.Concat(
		renderBackupSchedule(app, snap),
		renderFirstBackup(app, snap, facts),
	)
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
	if !database.HasArchive(app, snap) {
		return nil
	}
	cluster, desired, times := spec.Database(app).Ref, newBackupSpec(app), spec.SundayAsZero(spec.Effective(app).BackupSchedule)
	desired.Schedule, desired.Suspend = "0 "+times, app.Spec.Suspended // it begins with the seconds
	schedule := child.Custom(app, kinds.ScheduledBackup.Named(cluster.Name), metav1.ObjectMeta{Labels: child.Labels(app), OwnerReferences: []metav1.OwnerReference{child.ClusterAsOwner(app, snap.ClusterOrEmpty().UID)}}, desired, cluster)
	switch {
	case snap.Database != nil && snap.Database.Spec.Archiver() == nil:
		schedule.SkipApply = status.Waiting("", v1alpha1.ReasonProgressing, "backups wait until %s has the backup plugin", cluster)
	case snap.Database == nil, database.WritesToOriginal(app, snap), !app.Spec.Suspended && !snap.ClusterServes():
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

// firstBackup returns the Backup that an archive begins with.
func firstBackup(app *v1alpha1.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-first")
}

// renderFirstBackup returns a Backup while the archive has none. The field immediate of the schedule would
// not do: it acts once for a name, so neither after a failure, a restore nor a major upgrade.
func renderFirstBackup(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	store, folder := cnpg.Archive(snap.Database)
	canBackUp := folder != "" && database.HasArchive(app, snap) && snap.BackupStoreExists && !app.Spec.Suspended && snap.ClusterServes()
	if !canBackUp || snap.Window.LastBackup != nil || database.WritesToOriginal(app, snap) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, firstBackup(app), store+"/"+folder, facts.FirstBackup)}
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

// howToCheckBackups returns a sentence on where to find out why the database is not backed up.
func howToCheckBackups(app *v1alpha1.Application, settings site.Settings) string {
	return fmt.Sprintf("Check that the bucket of ObjectStore %s answers, "+
		"and see kubectl -n %s logs -l cnpg.io/cluster=%s -c plugin-barman-cloud", settings.BackupStore, app.Namespace, spec.Database(app).Name)
}

// lacksDatabaseStore returns why the database has nowhere to be backed up, or nil.
func lacksDatabaseStore(snap *live.Snapshot) *status.Error {
	const problem = "the database is not backed up, because %s: ask the platform team"
	switch store := snap.Site.BackupStore; {
	case store == "":
		return status.Waiting("", v1alpha1.ReasonNoBackupStore, problem, "the operator is installed without a backup store")
	case !snap.BackupStoreExists:
		return status.Waiting("", v1alpha1.ReasonNoBackupStore, problem, fmt.Sprintf("the namespace has no ObjectStore %q", store))
	}
	return nil
}
