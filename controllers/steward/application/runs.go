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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// +kubebuilder:rbac:groups=batch,resources=cronjobs/status,verbs=patch

const (
	// startTimeout is how long a run may be due without a Job before that counts as a problem.
	startTimeout = 2 * time.Minute
	// runInterval is the time before the first look at the pod of a run, and between two. A shorter run costs no request.
	runInterval = 30 * time.Second
)

// readRuns reads how the current run of each CronJob is. It sends requests only while one goes on.
func readRuns(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	for ref, existing := range snap.Processes {
		c := existing.CronJob
		switch {
		case c == nil, isStopped(c), app.Spec.Suspended:
			continue
		case len(c.Status.Active) == 0:
			existing.Run = awaitedRun(c, snap.Now)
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

// awaitedRun judges a CronJob without a running Job. Nothing but an Event shows that it cannot create one.
func awaitedRun(c *batchv1.CronJob, now time.Time) render.LiveRun {
	due := render.NextRun(c)
	if due.IsZero() {
		return render.LiveRun{}
	}
	since := due
	for _, entry := range c.ManagedFields { // a resumption or a new schedule makes a time in the past due
		if entry.Manager == apply.FieldManager && entry.Subresource == "" && entry.Time != nil && entry.Time.After(since) {
			since = entry.Time.Time
		}
	}
	if left := since.Add(startTimeout).Sub(now); left > 0 {
		return render.LiveRun{Recheck: left}
	}
	return render.LiveRun{Problem: status.Waiting("", v1alpha1.ReasonJobNotStarted,
		"CronJob %s has not started the run of %s, which a quota or a policy may refuse: see kubectl -n %s describe cronjob %[1]s",
		c.Name, due.UTC().Format(time.RFC3339), c.Namespace)}
}

// readActiveRun judges the running Job of a CronJob by its pod. Neither is watched.
func readActiveRun(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, c *batchv1.CronJob) (render.LiveRun, error) {
	active, now := c.Status.Active[0], snap.Now
	if left := ptr.Deref(c.Status.LastScheduleTime, metav1.Time{}).Add(runInterval).Sub(now); left > 0 {
		return render.LiveRun{Recheck: left}, nil
	}
	attempts, err := listPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(active.UID)})
	if err != nil {
		return render.LiveRun{}, err
	}
	attempts = slices.DeleteFunc(attempts, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if len(attempts) > 0 {
		return judgeRun(c, attempts, now), nil
	}
	job := &batchv1.Job{}
	if err = reader.API.Get(ctx, keyOf(app, active.Name), job); client.IgnoreNotFound(err) != nil {
		return render.LiveRun{}, fmt.Errorf("read Job %s: %w", active.Name, err)
	}
	run := render.LiveRun{Recheck: runInterval}
	if started := job.Status.StartTime; started != nil && job.Status.Active+job.Status.Failed+job.Status.Succeeded == 0 &&
		now.Sub(started.Time) > podTimeout {
		run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted,
			"the run of CronJob %s has no pod, which a quota or a policy may refuse: see kubectl -n %s describe job %s",
			c.Name, c.Namespace, job.Name)
	}
	return run, nil
}

// judgeRun returns what the pods of the running Job of a CronJob say. There is at least one.
func judgeRun(c *batchv1.CronJob, attempts []corev1.Pod, now time.Time) render.LiveRun {
	run := render.LiveRun{Recheck: runInterval}
	i := slices.IndexFunc(attempts, hasStarted)
	if i < 0 {
		if problem := whyNotStarted(attempts, now); problem != nil {
			run.Problem = status.Waiting("", v1alpha1.ReasonJobNotStarted, "the run of CronJob %s does not start: %s",
				c.Name, problem.Message)
		}
		return run
	}
	pod := &attempts[i]
	switch code := exitBesideSidecar(pod); {
	case len(pod.Status.ContainerStatuses) == 1: // Kubernetes ends it
		run.Recheck = 0
	case code == nil:
	case *code == 0:
		run.Succeeded = true
	default:
		next := render.NextRun(c)
		run.Blocks = !next.IsZero() && !next.After(now)
		run.Problem = status.Waiting("", v1alpha1.ReasonJobFailed,
			"the last run of CronJob %s has failed with exit code %d: see kubectl -n %s logs %s -c %[1]s",
			c.Name, *code, c.Namespace, pod.Name)
	}
	return run
}

// endRuns ends the runs that only an injected container keeps going, and asks for the next look at the others.
func endRuns(ctx context.Context, w *status.Writer, app *v1alpha1.Application, snap *render.Inputs) (errs error) {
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
	return deleteObject(ctx, w.Client, job, metav1.DeletePropagationBackground)
}

// failRun lets a Job time out now. Unlike a deleted one, it stays as a failure for the alert.
func failRun(ctx context.Context, w *status.Writer, job *batchv1.Job) error {
	expired := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"activeDeadlineSeconds":1}}`))
	if err := w.Client.Patch(ctx, job, expired); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("end Job %s: %w", job.Name, err)
	}
	return nil
}
