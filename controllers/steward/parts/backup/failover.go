package backup

import (
	"fmt"
	"hash/crc32"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// A promoted standby does not archive the WAL that it has streamed. If the former primary had not archived all of that, a
// restore ends at the gap without an error. A backup of the new primary begins behind the gap.

const (
	// failoverBackupInterval is the least time between the backups after two changes of primary, as in a rolling drain.
	failoverBackupInterval = 5 * time.Minute
	// catchUpPeriod is the time over which the backups are spread for changes that the operator finds late, as it does for
	// all databases at once after its upgrade or outage.
	catchUpPeriod = 30 * time.Minute
)

// failoverBackupRef returns the Backup that follows a change of primary.
func failoverBackupRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-failover")
}

// primaryIsNewerThanBackup reports whether the archive has backups, and all are from before the last change of primary.
func primaryIsNewerThanBackup(snap *live.Snapshot) bool {
	return snap.Window.LastBackup.Before(&snap.ClusterOrEmpty().Status.PrimarySince)
}

// promotionTime returns when the primary has changed. It is the subject of the Backup.
func promotionTime(snap *live.Snapshot) string {
	return snap.Database.Status.PrimarySince.UTC().Format(time.RFC3339)
}

// isForCurrentPrimary reports whether a Backup, which may be nil, was made for the last change of primary.
func isForCurrentPrimary(snap *live.Snapshot, backup *cnpg.Backup) bool {
	return backup != nil && backup.Annotations[spec.AnnotationMadeFor] == promotionTime(snap)
}

// renderFailoverBackup returns a Backup until the current primary has been backed up. CloudNativePG runs one at a time.
func renderFailoverBackup(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	if !primaryIsNewerThanBackup(snap) || !canBackUpDatabase(app, snap) || isThrottled(app, snap, facts) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, failoverBackupRef(app), promotionTime(snap), facts.FailoverBackup)}
}

// isThrottled reports whether the backup after a change of primary has to wait.
func isThrottled(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) bool {
	previous := facts.FailoverBackup
	if isForCurrentPrimary(snap, previous) {
		return false
	}
	if previous != nil && snap.Now.Sub(previous.CreationTimestamp.Time) < failoverBackupInterval {
		return true
	}
	noticed := snap.Now
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionBackupReady)
	if condition != nil && condition.Status == metav1.ConditionFalse {
		noticed = condition.LastTransitionTime.Time
	}
	isLate := noticed.Sub(snap.Database.Status.PrimarySince.Time) > failoverBackupInterval
	turn := time.Duration(crc32.ChecksumIEEE([]byte(app.Namespace+"/"+app.Name))) * time.Second % catchUpPeriod
	return isLate && snap.Now.Sub(noticed) < turn
}

// failoverProblem returns what a restore may lack after a change of primary, and how far the next backup is.
func failoverProblem(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	backup := facts.FailoverBackup
	problem := archivingProblem(app, snap)
	switch {
	case problem != nil:
	case isForCurrentPrimary(snap, backup) && cnpg.BackupHasFailed(backup):
		problem = status.Waiting("", v1alpha1.ReasonNotReady, "%s has failed, and will be repeated: %s. %s",
			failoverBackupRef(app), status.Shorten(backup.Status.Error), howToCheckBackups(app, snap.Site))
	case isThrottled(app, snap, facts):
		problem = status.Waiting("", v1alpha1.ReasonProgressing,
			"That backup starts soon; to take it now, run kubectl terdut backup -n %s %s", app.Namespace, app.Name)
	default:
		problem = status.Waiting("", v1alpha1.ReasonProgressing, "%s is under way", failoverBackupRef(app))
	}
	problem.Message = fmt.Sprintf("the primary changed at %s, so a restore may lack recent writes until the next backup "+
		"has succeeded. %s", promotionTime(snap), problem.Message)
	return problem
}

// FailoverGrace returns how long the backup after a change of primary may take before an alert fires, or 0 if none is due.
// That is an hour, and a minute for each GiB of storage.
func FailoverGrace(snap *live.Snapshot) time.Duration {
	if !primaryIsNewerThanBackup(snap) {
		return 0
	}
	gibibytes := spec.QuantityBytes(snap.Database.Spec.Storage.Size) >> 30
	return time.Hour + time.Duration(gibibytes)*time.Minute
}
