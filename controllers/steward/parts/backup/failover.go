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

// After a failover, the promoted standby does not archive the WAL that it received through streaming. If the former
// primary had not archived all of that WAL, the archive has a gap, and a restore silently stops there. The operator
// therefore takes a base backup of every new primary, so that a restore can start after the gap.

const (
	// failoverBackupInterval is the minimum time between two backups that are triggered by a change of primary. It
	// limits the number of backups when the primary changes repeatedly, for example while nodes are drained one by one.
	failoverBackupInterval = 5 * time.Minute
	// catchUpPeriod is the period over which post-failover backups are spread when the operator notices the failovers
	// late. After an upgrade or outage of the operator, it notices them for all databases at the same time.
	catchUpPeriod = 30 * time.Minute
)

// failoverBackupRef returns a reference to the Backup that is taken after the database's primary changes.
func failoverBackupRef(app *v1alpha1.Application) kinds.Ref {
	return kinds.Backup.Named(spec.Database(app).Name + "-failover")
}

// primaryIsNewerThanBackup reports whether the database's primary has changed since the last successful backup. It
// returns false if the archive has no backup yet.
func primaryIsNewerThanBackup(snap *live.Snapshot) bool {
	return snap.Window.LastBackup.Before(&snap.ClusterOrEmpty().Status.PrimarySince)
}

// promotionTime returns the time at which the current primary was promoted, in RFC 3339 format. The post-failover
// Backup is annotated with this value to record which failover it was created for.
func promotionTime(snap *live.Snapshot) string {
	return snap.Database.Status.PrimarySince.UTC().Format(time.RFC3339)
}

// isForCurrentPrimary reports whether the given Backup was created for the most recent change of primary. It returns
// false if the Backup is nil.
func isForCurrentPrimary(snap *live.Snapshot, backup *cnpg.Backup) bool {
	return backup != nil && backup.Annotations[spec.AnnotationMadeFor] == promotionTime(snap)
}

// renderFailoverBackup returns a Backup if the database's primary has changed since the last successful backup. It does
// not need to wait for other backups, because CloudNativePG runs only one at a time.
func renderFailoverBackup(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) []child.Child {
	if !primaryIsNewerThanBackup(snap) || !canBackUpDatabase(app, snap) || isThrottled(app, snap, facts) {
		return nil
	}
	return []child.Child{oneShotBackup(app, snap, failoverBackupRef(app), promotionTime(snap), facts.FailoverBackup)}
}

// isThrottled reports whether the backup after a change of primary must be delayed. There are two reasons for a delay:
//
//   - The Backup for the previous change of primary was created less than failoverBackupInterval ago.
//   - The operator noticed the change late. Each Application then waits for its own offset within catchUpPeriod, so
//     that the backups do not all start together.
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

// failoverProblem returns an error that warns that a restore may lose recent writes because the primary has changed.
// The message also describes the state of the backup that will remove this risk.
func failoverProblem(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	problem := failoverBackupState(app, snap, facts)
	problem.Message = fmt.Sprintf("the primary changed at %s, so a restore may lack recent writes until the next backup "+
		"has succeeded. %s", promotionTime(snap), problem.Message)
	return problem
}

// failoverBackupState returns an error that explains why the backup after a change of primary has not succeeded yet:
// WAL archiving is failing, or the Backup has failed, is delayed or is still running.
func failoverBackupState(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) *status.Error {
	if problem := archivingProblem(app, snap); problem != nil {
		return problem
	}
	if backup := facts.FailoverBackup; isForCurrentPrimary(snap, backup) && cnpg.BackupHasFailed(backup) {
		return status.Waiting("", v1alpha1.ReasonNotReady, "%s failed and will be retried: %s. %s",
			failoverBackupRef(app), status.Shorten(backup.Status.Error), howToCheckBackups(app, snap.Site))
	}
	if isThrottled(app, snap, facts) {
		return status.Waiting("", v1alpha1.ReasonProgressing,
			"The next backup will start soon. To start it now, run kubectl terdut backup -n %s %s", app.Namespace, app.Name)
	}
	return status.Waiting("", v1alpha1.ReasonProgressing, "%s is in progress", failoverBackupRef(app))
}

// FailoverGrace returns how long the backup after a change of primary may take before an alert fires: one hour, plus
// one minute for each GiB of database storage. It returns 0 if no such backup is outstanding.
func FailoverGrace(snap *live.Snapshot) time.Duration {
	if !primaryIsNewerThanBackup(snap) {
		return 0
	}
	gibibytes := spec.QuantityBytes(snap.Database.Spec.Storage.Size) >> 30
	return time.Hour + time.Duration(gibibytes)*time.Minute
}
