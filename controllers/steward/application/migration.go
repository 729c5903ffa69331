package application

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// podTimeout is how long a Job may be without a pod before that counts as a problem.
const podTimeout = time.Minute

// readMigration reads the state of the Job, which has been loaded.
func (r *Reconciler) readMigration(ctx context.Context, s *state) error {
	live := &s.inputs.Migration
	if live.Job, _ = s.own(render.Migration(s.app)).(*batchv1.Job); !live.Running() {
		return nil
	}
	attempts, err := s.migrationPods(ctx, r.Live)
	attempts = slices.DeleteFunc(attempts, func(p corev1.Pod) bool { return p.Status.Phase == corev1.PodFailed })
	if problem := pods.Problem(attempts); problem != nil && problem.Reason == pods.NodeLost {
		live.NodeLost = problem
	}
	switch job := live.Job; {
	case slices.ContainsFunc(attempts, hasStarted): // a problem is that of a sidecar
	case len(attempts) > 0:
		live.Stuck = pods.Problem(attempts)
	case ptr.Deref(job.Spec.Suspend, false):
		live.Stuck = status.Waiting("", v1alpha1.ReasonProgressing, "its Job is suspended")
	case job.Status.Active == 0 && job.Status.StartTime != nil && r.Status.Now().Sub(job.Status.StartTime.Time) > podTimeout:
		live.Stuck = status.Waiting("", v1alpha1.ReasonProgressing, "it has no pod: see kubectl -n %s describe job %s", job.Namespace, job.Name)
	}
	return err
}

// hasStarted reports whether the container of the migration runs or has run in a pod.
func hasStarted(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.ContainerStatuses, func(c corev1.ContainerStatus) bool {
		return c.Name == pod.Labels[batchv1.JobNameLabel] && (c.State.Running != nil || c.State.Terminated != nil)
	})
}

func (s *state) migrationPods(ctx context.Context, live client.Reader) ([]corev1.Pod, error) {
	return s.listPods(ctx, live, map[string]string{batchv1.ControllerUidLabel: string(s.inputs.Migration.Job.UID)})
}

// endMigration waits for a running migration of a deleted Application. It then deletes the Job,
// which a retained database would keep.
func (r *Reconciler) endMigration(ctx context.Context, s *state) error {
	if err := cmp.Or(r.load(ctx, s, render.Migration(s.app), r.Live), r.readMigration(ctx, s)); err != nil {
		return err
	}
	switch live := s.inputs.Migration; {
	case live.Running():
		return s.migrationRuns()
	case live.Job != nil:
		return r.delete(ctx, live.Job, metav1.DeletePropagationBackground)
	}
	return nil
}

func (s *state) migrationRuns() error {
	if lost := s.inputs.Migration.NodeLost; lost != nil {
		return status.RetryAfter(status.Waiting("", lost.Reason, "the migration may still run on its node: %s", lost.Message), pollInterval)
	}
	return status.RetryAfter(status.Waiting("", v1alpha1.ReasonProgressing,
		"the migration runs, until its timeout at most: see kubectl -n %s logs job/%s", s.app.Namespace, render.Migration(s.app).Name), pollInterval)
}

func (o *observer) migration(ctx context.Context) (string, error) {
	live, pending := o.inputs.Migration, o.results.find(render.Migration(o.app)) != nil
	switch {
	case live.Running(), pending && live.Job == nil:
		return "", o.migrationRuns()
	case o.app.Spec.Migration == nil:
		return "", nil
	case !pending, live.Condition(batchv1.JobComplete) != nil:
		return "the migration for " + o.app.Spec.Workload.Image + " has succeeded", nil
	case o.app.Spec.Suspended:
		return "", status.Waiting("", v1alpha1.ReasonSuspended, "the migration has failed, which matters when the Application is resumed")
	case live.Stuck != nil:
		return "", status.RetryAfter(status.Waiting("", live.Stuck.Reason, "the migration does not start: %s. %s", live.Stuck.Message, o.howToRetry()), pollInterval)
	}
	why, err := o.whyFailed(ctx)
	if err != nil {
		return "", err
	}
	return "", status.Stalled("", v1alpha1.ReasonMigrationFailed, "the migration for %s %s. No pod gets this version. %s", o.app.Spec.Workload.Image, why, o.howToRetry())
}

func (s *state) howToRetry() string {
	return fmt.Sprintf("To try again, change the image or spec.migration, or run kubectl terdut reconcile -n %s application/%s", s.app.Namespace, s.app.Name)
}

// whyFailed describes the end of a failed migration. It leaves out the output, which may contain secrets.
func (o *observer) whyFailed(ctx context.Context) (string, error) {
	live := o.inputs.Migration
	if live.Condition(batchv1.JobFailed).Reason == batchv1.JobReasonDeadlineExceeded {
		return fmt.Sprintf("was stopped after %s: raise spec.migration.timeout, or find what blocks it", time.Duration(ptr.Deref(live.Job.Spec.ActiveDeadlineSeconds, 0))*time.Second), nil
	}
	attempts, err := o.migrationPods(ctx, o.live)
	if len(attempts) == 0 {
		return "has failed, and its pod is gone", err
	}
	last := slices.MaxFunc(attempts, func(a, b corev1.Pod) int { return a.CreationTimestamp.Compare(b.CreationTimestamp.Time) })
	return podFailure(&last), nil
}

// podFailure describes how the pod of a migration has ended, and where the cause can be read.
func podFailure(pod *corev1.Pod) string {
	ending := ""
	for i := range pod.Status.ContainerStatuses {
		switch ended := pod.Status.ContainerStatuses[i].State.Terminated; {
		case ended == nil, ended.ExitCode == 0:
		case ended.Reason == "StartError": // there is no log
			return fmt.Sprintf("could not be started: check its command and args, and see kubectl -n %s describe pod %s", pod.Namespace, pod.Name)
		default:
			ending = fmt.Sprintf(" with exit code %d (%s)", ended.ExitCode, ended.Reason)
		}
	}
	return fmt.Sprintf("has failed%s: see kubectl -n %s logs %s", ending, pod.Namespace, pod.Name)
}
