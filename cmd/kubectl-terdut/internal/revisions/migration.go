package revisions

import (
	"context"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// MigrationNotice returns a notice that a migration is still running, with a command that stops it. It returns "" if no
// migration is running. It reads the Application again, and falls back to the status from [Read] if that fails.
//
// The suggested command deletes the pod, which makes the migration Job fail. Deleting the Job would not help, because
// the operator would recreate it. The command skips the grace period, because PID 1 in a container ignores SIGTERM
// unless it installs a handler.
func (r *Revisions) MigrationNotice(ctx context.Context, c client.Reader) string {
	app, err := getApplication(ctx, c, client.ObjectKeyFromObject(r.app))
	if err != nil {
		app = r.app
	}
	if !hasReason(app, steward.ConditionMigrationReady, steward.ReasonMigrationInProgress) {
		return ""
	}
	return fmt.Sprintf("A migration is still running. Pods are not replaced until it finishes, and its database "+
		"locks may block requests. To stop the migration, run kubectl -n %s delete pod -l %s=%s --now",
		app.Namespace, batchv1.JobNameLabel, steward.MigrationName(app.Name))
}
