package cutover

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/process"
)

// Stop stops the processes that have the old database, with the runs of their jobs. Their next apply starts them again.
func Stop(ctx context.Context, w *status.Writer, snap *live.Snapshot, facts *Facts) (errs error) {
	for _, ref := range facts.running {
		existing := snap.Owned(ref)
		if cronJob, ok := existing.(*batchv1.CronJob); ok {
			errs = errors.Join(errs, process.DeleteRuns(ctx, w, cronJob))
		}
		if live.IsStopped(existing) {
			continue
		}
		stopped := existing.DeepCopyObject().(client.Object)
		live.SetStopped(stopped)
		err := w.Client.Patch(ctx, stopped, client.MergeFromWithOptions(existing, client.MergeFromWithOptimisticLock{}))
		if client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) { // the event of the newer version follows
			errs = errors.Join(errs, fmt.Errorf("stop %s: %w", ref, err))
		}
	}
	return errs
}
