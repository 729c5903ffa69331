package application

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/child"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// runInterval is the time before the first look at the pod of a run, and between two. A shorter run costs no request.
const runInterval = 30 * time.Second

// readRuns reads how the current run of each CronJob is. It sends requests only while one goes on.
func readRuns(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot) error {
	for ref, existing := range snap.Processes {
		c := existing.CronJob
		switch {
		case c == nil, live.IsStopped(c), app.Spec.Suspended:
			continue
		case len(c.Status.Active) == 0:
			existing.Run = live.AwaitedRun(c, snap.Now)
		default:
			var err error
			if existing.Run, err = readActiveRun(ctx, reader, app, snap, c); err != nil {
				return err
			}
		}
		snap.Processes[ref] = existing
	}
	return nil
}

// readActiveRun judges the running Job of a CronJob by its pod. Neither is watched.
func readActiveRun(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, c *batchv1.CronJob) (live.Run, error) {
	active, now := c.Status.Active[0], snap.Now
	if left := ptr.Deref(c.Status.LastScheduleTime, metav1.Time{}).Add(runInterval).Sub(now); left > 0 {
		return live.Run{Recheck: left}, nil
	}
	attempts, err := live.ListPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(active.UID)})
	if err != nil {
		return live.Run{}, err
	}
	attempts = slices.DeleteFunc(attempts, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if len(attempts) > 0 {
		return judgeRun(c, attempts, now), nil
	}
	job := &batchv1.Job{}
	if err = reader.API.Get(ctx, live.Key(app, active.Name), job); client.IgnoreNotFound(err) != nil {
		return live.Run{}, fmt.Errorf("read Job %s: %w", active.Name, err)
	}
	run := live.Run{Recheck: runInterval}
	if started := job.Status.StartTime; started != nil && job.Status.Active+job.Status.Failed+job.Status.Succeeded == 0 &&
		now.Sub(started.Time) > live.PodTimeout {
		run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted,
			"the run of CronJob %s has no pod, which a quota or a policy may refuse: see kubectl -n %s describe job %s",
			c.Name, c.Namespace, job.Name)
	}
	return run, nil
}

// judgeRun returns what the pods of the running Job of a CronJob say. There is at least one.
func judgeRun(c *batchv1.CronJob, attempts []corev1.Pod, now time.Time) live.Run {
	run := live.Run{Recheck: runInterval}
	i := slices.IndexFunc(attempts, live.HasStarted)
	if i < 0 {
		if problem := live.WhyNotStarted(attempts, now); problem != nil {
			run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted, "the run of CronJob %s does not start: %s",
				c.Name, problem.Message)
		}
		return run
	}
	pod := &attempts[i]
	switch code := live.ExitBesideSidecar(pod); {
	case len(pod.Status.ContainerStatuses) == 1: // Kubernetes ends it
		run.Recheck = 0
	case code == nil:
	case *code == 0:
		run.Succeeded = true
	default:
		next := live.NextRun(c)
		run.Blocks = !next.IsZero() && !next.After(now)
		run.Problem = status.Waiting("", v1alpha1.ReasonJobFailed,
			"the last run of CronJob %s has failed with exit code %d: see kubectl -n %s logs %s -c %[1]s",
			c.Name, *code, c.Namespace, pod.Name)
	}
	return run
}

// +kubebuilder:rbac:groups=batch,resources=cronjobs/status,verbs=patch

// endRuns ends the runs that only an injected container keeps going, and asks for the next look at the others.
func endRuns(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *live.Snapshot) (errs error) {
	for _, existing := range snap.Processes {
		run := existing.Run
		if run.Recheck > 0 {
			w.RequeueAfter(run.Recheck)
		}
		if !run.Succeeded && !run.Blocks || len(existing.CronJob.Status.Active) == 0 {
			continue
		}
		active := existing.CronJob.Status.Active[0]
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: app.Namespace, Name: active.Name, UID: active.UID}}
		if run.Succeeded {
			errs = errors.Join(errs, completeRun(ctx, w, existing.CronJob, job))
		} else {
			errs = errors.Join(errs, failRun(ctx, w, job))
		}
	}
	return errs
}

// completeRun records the success of a run in the status of its CronJob, where the condition and the alert look for it.
// It then deletes the Job, which Kubernetes would count as failed when its pod is stopped.
func completeRun(ctx context.Context, w *status.Writer, c *batchv1.CronJob, job *batchv1.Job) error {
	recorded := c.DeepCopy()
	recorded.Status.LastSuccessfulTime = ptr.To(metav1.NewTime(w.Now()))
	switch err := w.Client.Status().Patch(ctx, recorded, client.MergeFrom(c)); {
	case apierrors.IsForbidden(err):
		w.Warning(v1alpha1.EventSpecWarning, "the run of CronJob %s has succeeded beside an injected container, but will count as failed, "+
			"because the operator may not patch cronjobs/status: ask the platform team to update its role", c.Name)
		return nil
	case client.IgnoreNotFound(err) != nil:
		return fmt.Errorf("record the success of CronJob %s: %w", c.Name, err)
	}
	return child.Delete(ctx, w.Client, job, metav1.DeletePropagationBackground)
}

// failRun lets a Job time out now. Unlike a deleted one, it stays as a failure for the alert.
func failRun(ctx context.Context, w *status.Writer, job *batchv1.Job) error {
	expired := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"activeDeadlineSeconds":1}}`))
	if err := w.Client.Patch(ctx, job, expired); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("end Job %s: %w", job.Name, err)
	}
	return nil
}
