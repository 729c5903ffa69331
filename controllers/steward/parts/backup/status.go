package backup

import (
	"cmp"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/report"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// requestPollInterval is how often the operator checks on a requested backup. It has to poll because Backups are not
// watched, and the interval is short because a user is waiting for the result.
const requestPollInterval = 5 * time.Second

// DatabaseStatus computes the Application's BackupReady condition. It returns the condition's message if the database
// is backed up, and otherwise an error that explains why it is not. Both results are empty if database backups are
// disabled.
func DatabaseStatus(app *v1alpha1.Application, snap *live.Snapshot, facts *Facts) (string, error) {
	if snap.BackupSchedule(app) == "" {
		return "", nil
	}
	switch noStore := lacksDatabaseStore(snap); {
	case noStore != nil:
		return "", noStore
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "no backups are taken while the database is hibernated")
	}
	if primaryIsNewerThanBackup(snap) {
		return "", status.RetryAfter(failoverProblem(app, snap, facts), status.PollInterval)
	}
	err := lastBackupProblem(app, snap)
	// The current archive has no backup yet. Successes in the Cluster's conditions may refer to a previous archive.
	if snap.Window.LastBackup == nil {
		waiting := status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")
		err = status.RetryAfter(cmp.Or[error](err, waiting), status.PollInterval)
	}
	return "the last backup has succeeded, and WAL archiving is working", err
}

// lastBackupProblem returns an error unless the Cluster's conditions show that WAL archiving works and the last backup
// succeeded. While a backup is running, those conditions do not show the result of the previous one, so the
// Application's existing BackupReady condition is used instead.
func lastBackupProblem(app *v1alpha1.Application, snap *live.Snapshot) (pending error) {
	succeededBefore := meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionBackupReady)
	for _, name := range []string{"ContinuousArchiving", "LastBackupSucceeded"} {
		switch condition := meta.FindStatusCondition(snap.Database.Status.Conditions, name); {
		case condition == nil, condition.Reason == "BackupStarted" && !succeededBefore:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")
		case cnpg.PluginPending(condition.Message) && snap.Window.LastBackup == nil:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for the database to restart with the backup plugin")
		case cnpg.PromotionPending(condition.Message):
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for the new primary to archive WAL")
		case condition.Status != metav1.ConditionTrue && condition.Reason != "BackupStarted":
			return failedCondition(app, snap, name, condition.Message)
		}
	}
	return pending
}

// VolumeStatus computes the Application's VolumeBackupReady condition. It returns the condition's message if the volume
// is backed up, and otherwise an error that explains why it is not. Both results are empty if volume backups are
// disabled.
func VolumeStatus(app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	if snap.VolumeBackupSchedule(app) == "" {
		return "", nil
	}
	if problem := volumeProblem(app, snap); problem != nil {
		return "", problem
	}
	if schedule := snap.Volume.Schedule; schedule != nil && !live.IsStopped(schedule) && len(schedule.Status.Active) == 0 {
		if problem := live.AwaitedRun(schedule, snap.Now).Problem; problem != nil {
			return "", problem
		}
	}
	return "the last backup has succeeded", nil
}

// UpdateRequestStatus updates status.backup with the progress of the current backup request. Backups and Jobs are rendered
// from the persisted status, so it requeues the Application immediately after every change. It also polls while a
// request is running.
func UpdateRequestStatus(
	w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot,
	dbFacts *database.Facts, facts *Facts, rep *report.Report,
) {
	next := NextStatus(app, snap, dbFacts, facts, rejectionsOf(app, rep))
	if next != nil {
		switch {
		case !equality.Semantic.DeepEqual(next, app.Status.Backup):
			w.RequeueAfter(0)
		case next.CompletionTime == nil:
			w.RequeueAfter(requestPollInterval)
		}
	}
	app.Status.Backup = next
}

// rejectionsOf returns an error message for the requested Backup and for the volume backup Job if this reconcile could
// not create them, because the API server rejected them or their names are taken by another owner's objects.
func rejectionsOf(app *v1alpha1.Application, rep *report.Report) map[kinds.Ref]string {
	if app.Status.Backup == nil {
		return nil
	}
	rejections := map[kinds.Ref]string{}
	for _, ref := range []kinds.Ref{requestedBackupRef(app), spec.VolumeBackupJob(app)} {
		result := rep.Results.Find(ref)
		if result == nil {
			continue
		}
		problem, known := errors.AsType[*status.Error](status.Rejected(result.Err, "", ref.String()))
		if known && (result.Conflict || problem.Unwrap() != nil) {
			rejections[ref] = problem.Message
		}
	}
	return rejections
}
