package process

import (
	"context"
	"errors"
	"fmt"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// RequeueForAutoscalers schedules a reconcile for the time at which an autoscaler will have lacked its metrics long
// enough to cause a warning. No watch event occurs at that time.
func RequeueForAutoscalers(w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) {
	for _, ref := range snap.ExistingProcesses(app) {
		fault := snap.PodsOf(app, ref).ScalingFault
		if fault == nil {
			continue
		}
		if wait := untilMetricsWarning(fault, snap.Now); wait > 0 {
			w.RequeueAfter(wait)
		}
	}
}

// EndRuns cleans up the Jobs of an Application's CronJobs that would not finish by themselves:
//   - If the main container has succeeded but an injected sidecar keeps the pod running, it records the success and
//     deletes the Job.
//   - If the main container has failed in such a pod and the next run is due, it makes the Job fail.
//   - If the Job cannot start and the CronJob's template has changed since, it replaces the Job.
//
// EndRuns also schedules a reconcile for each CronJob that must be checked again.
func EndRuns(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) (errs error) {
	for _, existing := range snap.Processes {
		run := existing.Run
		if run.Recheck > 0 {
			w.RequeueAfter(run.Recheck)
		}
		mustEnd := run.Succeeded || run.Blocks || run.Outdated
		if !mustEnd || len(existing.CronJob.Status.Active) == 0 {
			continue
		}
		active := existing.CronJob.Status.Active[0]
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: app.Namespace, Name: active.Name, UID: active.UID}}
		switch {
		case run.Succeeded:
			errs = errors.Join(errs, completeRun(ctx, w, existing.CronJob, job))
		case run.Outdated:
			errs = errors.Join(errs, replaceRun(ctx, w, existing.CronJob, job))
		default:
			errs = errors.Join(errs, failRun(ctx, w, job))
		}
	}
	return errs
}

// completeRun finishes a Job whose main container has succeeded while an injected sidecar keeps running. It first sets
// lastSuccessfulTime in the CronJob's status, which the JobsReady condition and the failure alert read. It then deletes
// the Job, because Kubernetes would count the Job as failed when its pod is stopped.
func completeRun(ctx context.Context, w *status.Writer, cronJob *batchv1.CronJob, job *batchv1.Job) error {
	recorded := cronJob.DeepCopy()
	recorded.Status.LastSuccessfulTime = ptr.To(metav1.NewTime(w.Now()))
	switch err := apply.PatchStatusFrom(ctx, w.Client, cronJob, recorded); {
	case apierrors.IsForbidden(err):
		w.Warning(v1alpha1.EventSpecWarning,
			"the run of CronJob %s succeeded, but an injected container keeps its pod running. The run will count as "+
				"failed, because the operator lacks permission to patch cronjobs/status and cannot record the "+
				"success. Ask the platform team to update the operator's role", cronJob.Name)
		return nil
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("record the success of CronJob %s: %w", cronJob.Name, err)
	}
	return apply.Delete(ctx, w.Client, job, apply.Background)
}

// replaceRun deletes a Job that never started, so that its CronJob creates a new one. It first moves the CronJob's
// lastScheduleTime to just before the run, which makes Kubernetes treat the run as missed and start it again. If the
// operator lacks permission to patch the status, the run is skipped.
func replaceRun(ctx context.Context, w *status.Writer, cronJob *batchv1.CronJob, job *batchv1.Job) error {
	if scheduled := cronJob.Status.LastScheduleTime; scheduled != nil {
		missed := cronJob.DeepCopy()
		// Rounding to the minute gives the same result if this step is repeated.
		missed.Status.LastScheduleTime.Time = scheduled.Round(time.Minute).Add(-time.Second)
		err := apply.PatchStatusFrom(ctx, w.Client, cronJob, missed)
		if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
			return fmt.Errorf("cannot reschedule the run of CronJob %s: %w", cronJob.Name, err)
		}
	}
	if err := apply.Delete(ctx, w.Client, job, apply.Background); err != nil {
		return err
	}
	change := apply.Change{
		Action: apply.Deleted, Kind: "Job", Name: job.Name, Cause: "the Job never started, and its CronJob has " +
			"changed since it was created",
	}
	change.RecordEvent(w)
	return nil
}

// failRun makes a Job fail immediately by setting its deadline to one second. The Job is not deleted, because the
// failure alert must still see it.
func failRun(ctx context.Context, w *status.Writer, job *batchv1.Job) error {
	expired := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"activeDeadlineSeconds":1}}`))
	//nolint:forbidigo // only the name of the Job is known, so there is no version to lock
	if err := w.Client.Patch(ctx, job, expired); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("stop Job %s: %w", job.Name, err)
	}
	return nil
}

// StopRuns deletes the active Jobs of the CronJobs whose pods must stop, for example because the Application is
// suspended. Suspending a CronJob only prevents new Jobs.
func StopRuns(ctx context.Context, w *status.Writer, snap *live.Snapshot, done child.Results) (errs error) {
	for i := range done {
		cronJob, isCronJob := snap.Owned(done[i].Ref).(*batchv1.CronJob)
		if !isCronJob || !done[i].Stop.EndsPods() {
			continue
		}
		for _, run := range cronJob.Status.Active {
			job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: cronJob.Namespace, Name: run.Name, UID: run.UID}}
			errs = errors.Join(errs, apply.Delete(ctx, w.Client, job, apply.Background))
		}
	}
	return errs
}
