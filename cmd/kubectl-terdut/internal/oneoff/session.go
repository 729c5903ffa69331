package oneoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstream"
	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/terminal"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

const (
	pollInterval = 500 * time.Millisecond
	// renewInterval is how often the plugin extends the deadline of the Job. maxOutage is how long these renewals, or
	// attempts to read the log, may keep failing before the command is aborted.
	renewInterval = 10 * time.Second
	maxOutage     = time.Minute
	// shortTimeout is how long a problem that might be transient is tolerated. It is also the timeout for a single API
	// request that is retried or has a fallback.
	shortTimeout = 10 * time.Second
	// settleTimeout is how long to wait for the API server to show that a container has terminated or that a pod is
	// gone.
	settleTimeout = 30 * time.Second
)

var (
	// ErrInterrupted is returned when the context of a command is cancelled, for example by Ctrl-C.
	ErrInterrupted = errors.New("interrupted")
	errNoProgram   = errors.New("the command cannot start. Check that the executable exists in the image")
	errBroken      = errors.New("the connection to the pod broke, so the command may have done only part of its work")
)

// ExitError reports that a command ran and exited with a non-zero exit code.
type ExitError struct{ Code int }

func (e *ExitError) Error() string {
	return fmt.Sprintf("the command failed with exit code %d", e.Code)
}

// Runner runs one-off commands in temporary pods of an Application.
type Runner struct {
	// Client manages the Job of the command and reads the objects that it depends on.
	Client client.Client
	// Streams provides logs, attach and exec for the pod.
	Streams podstream.Streams
	// App is the Application whose settings and credentials the command uses.
	App *steward.Application
	// Limit is the maximum duration of a command, including the time that its pod needs to start. StartLimit is the
	// maximum time to wait for the pod to start.
	Limit, StartLimit time.Duration

	// In, Out and Err are connected to the stdin, stdout and stderr of the command.
	In       io.Reader
	Out, Err io.Writer
	// Status receives the plugin's own messages, as opposed to the output of the command.
	Status *terminal.Output
}

// session holds the state of one command, from the creation of its Job until the Job is deleted.
type session struct {
	*Runner
	job     *batchv1.Job
	created time.Time
	// pod is the most recently observed state of the Job's pod. It is nil until the pod has been seen.
	pod *corev1.Pod
	// abort cancels the session's context. The cause that is passed to it becomes the error of the command.
	abort context.CancelCauseFunc
	// isDetached is set by the work function to leave the Job running after the session ends.
	isDetached bool
}

// checkRunning returns an error if the Application is suspended or being deleted, because it must not run any pods
// then.
func checkRunning(app *steward.Application) error {
	switch {
	case app.DeletionTimestamp != nil:
		return fmt.Errorf("%s is being deleted", app.Name)
	case app.Spec.Suspended:
		return fmt.Errorf("%s is suspended: %s", app.Name, spec.ResumeAdvice(app))
	}
	return nil
}

// inPod starts a pod through a Job, and calls the work function once the pod's first container has started. It then
// deletes the Job, whether or not that function succeeded. The only exception is a command that was detached
// successfully.
func (r *Runner) inPod(
	parent context.Context, kind string, template *corev1.PodTemplateSpec, work func(context.Context, *session) error,
) error {
	defer r.Status.Clear()
	ctx, abort := context.WithCancelCause(parent)
	defer abort(nil)
	s := &session{Runner: r, job: job(r.App, kind, rand.String(5), template, r.Limit), created: time.Now(), abort: abort}
	timer := time.AfterFunc(r.Limit, func() {
		abort(fmt.Errorf("the command reached its time limit of %s. Increase --timeout to allow more time", r.Limit))
	})
	defer timer.Stop()

	err := r.Client.Create(ctx, s.job)
	// If the API server rejected the request, there is nothing to clean up. After any other error, the Job may have
	// been created anyway.
	if statusErr := apierrors.APIStatus(nil); errors.As(err, &statusErr) {
		return fmt.Errorf("create the Job of the command: %w", err)
	}
	if err == nil {
		err = s.whileLeased(ctx, work)
	}
	switch {
	case parent.Err() != nil:
		err = ErrInterrupted
	case ctx.Err() != nil:
		err = context.Cause(ctx)
	case err == nil && s.isDetached:
		// Extend the Job's deadline beyond the pod's own deadline. A command that runs too long is then stopped by the
		// pod's deadline, which keeps the pod and its log. The Job's deadline would delete the pod.
		if err = s.extend(ctx, r.Limit+lease, keepDetached); err == nil {
			return nil
		}
	}
	return s.cleanUp(context.WithoutCancel(parent), err)
}

// whileLeased waits for the pod to start and then calls the work function. During both steps, it keeps extending the
// deadline of the Job in the background.
func (s *session) whileLeased(ctx context.Context, work func(context.Context, *session) error) error {
	leased, release := context.WithCancel(ctx)
	var renewing sync.WaitGroup
	defer renewing.Wait()
	defer release()
	renewing.Go(func() { s.keepLease(leased) })
	if err := s.awaitStart(ctx); err != nil {
		return err
	}
	s.Status.Clear()
	return work(ctx, s)
}

// keepLease periodically extends the deadline of the Job until the context ends. It aborts the session in these cases:
//   - The Application is suspended or being deleted.
//   - The Job was deleted or suspended.
//   - The user has no permission to patch the Job.
//   - Renewals have been failing for too long.
func (s *session) keepLease(ctx context.Context) {
	renewed := time.Now()
	for pause(ctx, renewInterval) == nil {
		attempt, cancel := context.WithTimeout(ctx, shortTimeout)
		err := s.extend(attempt, lease, keepEnded)
		suspension := s.suspension(attempt)
		cancel()
		if ctx.Err() != nil {
			return
		}
		switch {
		case suspension != nil:
			s.abort(suspension)
		case err == nil:
			renewed = time.Now()
		case apierrors.IsNotFound(err):
			s.abort(fmt.Errorf("the Job %s was deleted", s.job.Name))
		case apierrors.IsForbidden(err):
			s.abort(fmt.Errorf("extend the deadline of the Job: %w", err))
		case time.Since(renewed) >= maxOutage:
			s.abort(errors.New("lost the connection to the cluster, so the command may have done only part of its work"))
		}
	}
}

// extend moves the deadline of the command's Job. The run parameter is how much longer the Job may run from now, and
// the stay parameter is how long Kubernetes keeps the Job after it finishes. extend aborts the session if the Job has
// been suspended.
func (s *session) extend(ctx context.Context, run, stay time.Duration) error {
	const format = `{"spec":{"activeDeadlineSeconds":%d,"ttlSecondsAfterFinished":%d}}`
	patch := fmt.Appendf(nil, format, seconds(time.Since(s.created)+run), seconds(stay))
	patched := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: s.job.Namespace, Name: s.job.Name}}
	if err := s.Client.Patch(ctx, patched, client.RawPatch(types.MergePatchType, patch)); err != nil {
		return err
	}
	if ptr.Deref(patched.Spec.Suspend, false) {
		s.abort(errors.New("the command's Job was suspended. This happens to every Job in a sandbox when the sandbox " +
			"is suspended"))
	}
	return nil
}

// suspension returns an error if the Application has been suspended or marked for deletion since the command started.
// It returns nil if the Application cannot be read.
func (s *session) suspension(ctx context.Context) error {
	app := &steward.Application{}
	if s.Client.Get(ctx, client.ObjectKeyFromObject(s.App), app) == nil {
		return checkRunning(app)
	}
	return nil
}

// cleanUp deletes the Job of a command, and returns the given error unchanged. If the command did not exit by itself,
// cleanUp also waits for the pod to disappear, and tells the user whether it is still running.
func (s *session) cleanUp(ctx context.Context, result error) error {
	exit := &ExitError{}
	hasEnded := result == nil || errors.As(result, &exit)
	attempt, cancel := context.WithTimeout(ctx, shortTimeout)
	defer cancel()
	err := s.Client.Delete(attempt, s.job, client.PropagationPolicy(metav1.DeletePropagationBackground))
	if client.IgnoreNotFound(err) != nil {
		s.Status.Say("Could not delete Job %s. Kubernetes will stop it within %d seconds, and then delete it.",
			s.job.Name, seconds(lease))
		return result
	}
	if hasEnded || errors.Is(result, errNoProgram) {
		return result
	}
	if s.awaitRemoval(ctx) != nil {
		s.Status.Say("Deleted Job %s. Its pod is still terminating.", s.job.Name)
	} else {
		s.Status.Say("Deleted Job %s. The command is no longer running.", s.job.Name)
	}
	return result
}

func (s *session) awaitRemoval(ctx context.Context) error {
	return wait.PollUntilContextTimeout(ctx, pollInterval, grace+settleTimeout, true, func(ctx context.Context) (bool, error) {
		pods, err := s.pods(ctx)
		if len(pods) > 0 {
			s.Status.Progress("stopping the pod")
		}
		return len(pods) == 0, err
	})
}

func (s *session) pods(ctx context.Context) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	err := s.Client.List(ctx, list, client.InNamespace(s.job.Namespace), client.MatchingLabels{batchv1.JobNameLabel: s.job.Name})
	return list.Items, err
}

func (s *session) container() podstream.Container {
	return podstream.Container{Namespace: s.pod.Namespace, Pod: s.pod.Name, Name: s.job.Spec.Template.Spec.Containers[0].Name}
}

// output returns a writer for Out that aborts the session on the first write error. Without this, client-go would
// continue and silently discard the remaining output.
func (s *session) output() io.Writer {
	return writerFunc(func(data []byte) (int, error) {
		n, err := s.Out.Write(data)
		if err != nil {
			s.abort(fmt.Errorf("the output is incomplete: %w", err))
		}
		return n, err
	})
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(data []byte) (int, error) { return f(data) }

// broken returns an error that explains why a stream to the pod ended early. The err argument is the error of the
// stream, and may be nil.
func (s *session) broken(ctx context.Context, err error) error {
	if apierrors.IsForbidden(err) {
		return err
	}
	if stopped := s.refresh(ctx); stopped != nil || err == nil {
		return cmp.Or(stopped, errBroken)
	}
	// Do not wrap err. The plugin replaces recognized API errors with general advice, which would hide this message.
	return fmt.Errorf("%w (%s)", errBroken, err.Error())
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
