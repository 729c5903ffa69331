package restore

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/resource"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
	"git.ryuvia.com/niklas/terdut-operator/controllers/warning"
)

func (r Restorer) timeLeft() time.Duration {
	return max(time.Until(r.Deadline).Round(time.Second), 0)
}

// waiter returns a status.Waiter that shows progress until the deadline. It hides the operator's warnings about the
// restored copy, because they concern a generated spec that the user did not write.
func (r Restorer) waiter() status.Waiter {
	progress := func(text string) { r.Status.Progress("%s", text) }
	return status.Waiter{
		Client: r.Client, Interval: status.Interval, Timeout: r.timeLeft(), Progress: progress, HideWarnings: true,
	}
}

// awaitReady waits until the restored copy is ready, in the same way as `kubectl terdut status --wait`.
func (r Restorer) awaitReady(ctx context.Context) error {
	identity := resource.Application.Object(r.Copy.Namespace, r.Copy.Name)
	_, err := r.waiter().UntilReady(ctx, status.Selection{Objects: []*unstructured.Unstructured{identity}})
	return err
}

// awaitAttempt waits for the outcome of the operator's attempt to restore the database. It returns when the restored
// database is ready, when the restore has failed, or when the new Application is stalled and needs manual intervention.
// hasFailed is true only if the restore has failed.
func (r Restorer) awaitAttempt(ctx context.Context) (hasFailed bool, _ error) {
	waitErr := r.waiter().Poll(ctx, func(ctx context.Context) (string, error) {
		app, err := r.readCopy(ctx)
		if err != nil {
			return "", err
		}
		database := meta.FindStatusCondition(app.Status.Conditions, steward.ConditionDatabaseReady)
		hasFailed = database != nil && database.Reason == steward.ReasonRestoreFailed
		if hasFailed || meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionStalled) {
			return "", nil
		}
		return awaitedCondition(app, steward.ConditionDatabaseReady), nil
	})
	return hasFailed, waitErr
}

// awaitProtection waits until the restored database has all of its standby instances and, if backups are enabled, its
// first backup. The Ready condition of the Application does not cover either of them.
func (r Restorer) awaitProtection(ctx context.Context) error {
	return r.waiter().Poll(ctx, func(ctx context.Context) (string, error) {
		app, err := r.readCopy(ctx)
		if err != nil {
			return "", err
		}
		cluster, err := readCluster(ctx, r.Client, app)
		if err != nil {
			return "", err
		}
		return awaitedProtection(app, cluster), nil
	})
}

// awaitedProtection returns a progress message while a database is still missing ready instances or its first backup.
// It returns "" once nothing is missing.
func awaitedProtection(app *steward.Application, cluster *cnpg.Cluster) string {
	wanted := spec.Effective(app)
	switch ready := cluster.Status.ReadyInstances; {
	case ready < int(wanted.DatabaseInstances):
		return fmt.Sprintf("%s: %d of %d instances are ready. If this persists, see %s",
			app.Name, ready, wanted.DatabaseInstances, resource.Application.Command("status", app))
	case wanted.BackupSchedule != "":
		return awaitedCondition(app, steward.ConditionBackupReady)
	}
	return ""
}

// awaitedCondition returns a progress message that explains why the named condition is not True yet. It returns "" if
// the condition is True.
func awaitedCondition(app *steward.Application, name string) string {
	switch condition := meta.FindStatusCondition(app.Status.Conditions, name); {
	case condition == nil:
		return app.Name + ": waiting for the operator"
	case condition.Status != metav1.ConditionTrue:
		return app.Name + ": " + warning.Of(app).TrimFrom(condition.Message)
	}
	return ""
}
