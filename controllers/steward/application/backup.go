package application

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

func backupCondition(app *v1alpha1.Application, snap *live.Snapshot) (string, error) {
	if spec.Effective(app).BackupSchedule == "" {
		return "", nil
	}
	switch noStore := render.LacksDatabaseStore(snap); {
	case noStore != nil:
		return "", noStore
	case app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "there are no backups while the database hibernates")
	}
	err := lastBackupProblem(app, snap)
	if snap.Window.LastBackup == nil { // the conditions may be about an earlier archive
		err = status.RetryAfter(cmp.Or[error](err, status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")), live.PollInterval)
	}
	return "the last backup has succeeded, and WAL is archived", err
}

// lastBackupProblem reads the conditions of the Cluster. While a backup runs, they do not say how the previous one has ended.
func lastBackupProblem(app *v1alpha1.Application, snap *live.Snapshot) (pending error) {
	succeededBefore := meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionBackupReady)
	for _, name := range []string{"ContinuousArchiving", "LastBackupSucceeded"} {
		switch c := meta.FindStatusCondition(snap.Database.Status.Conditions, name); {
		case c == nil, c.Reason == "BackupStarted" && !succeededBefore:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for a backup to succeed")
		case cnpg.PluginPending(c.Message) && snap.Window.LastBackup == nil:
			pending = status.Waiting("", v1alpha1.ReasonProgressing, "waiting for the database to restart with the backup plugin")
		case c.Status != metav1.ConditionTrue && c.Reason != "BackupStarted":
			return status.Waiting("", v1alpha1.ReasonNotReady, "%s: %s. %s",
				name, status.Shorten(c.Message), render.HowToCheckBackups(app, snap.Site))
		}
	}
	return pending
}
