package oneoff

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/cmd/kubectl-terdut/internal/podstate"
)

// This file tracks the pod of a one-off command from its creation until it terminates.

// delay describes why a command has not started yet.
type delay struct {
	text string
	// isObstacle is true if the problem is unlikely to resolve itself, so it is not worth waiting for long.
	isObstacle bool
}

// awaitStart waits until the first container of the pod is running or has already terminated.
func (s *session) awaitStart(ctx context.Context) error {
	unhindered := time.Now()
	for {
		waiting, err := s.checkStart(ctx)
		switch {
		case err != nil || waiting == nil:
			return err
		case !waiting.isObstacle:
			unhindered = time.Now()
		case time.Since(unhindered) >= shortTimeout:
			return fmt.Errorf("the pod cannot start: %s", waiting.text)
		}
		if time.Since(s.created) >= s.StartLimit {
			return fmt.Errorf("the pod did not start within %s (%s). Increase --start-timeout, or see "+
				"kubectl -n %s events", s.StartLimit, waiting.text, s.job.Namespace)
		}
		s.Status.Progress("%s", waiting.text)
		if err = pause(ctx, pollInterval); err != nil {
			return err
		}
	}
}

// checkStart checks once whether the command has started. It returns nil if it has, the reason for the delay if it is
// still starting, and an error if it can never start.
func (s *session) checkStart(ctx context.Context) (*delay, error) {
	starting := &delay{text: "starting Job " + s.job.Name}
	pods, err := s.pods(ctx)
	switch {
	case apierrors.IsForbidden(err):
		return nil, err
	// Keep waiting. If the API server remains unreachable, keepLease aborts the session.
	case err != nil:
		return &delay{text: "waiting for the API server"}, nil //nolint:nilerr // the next look may succeed
	case len(pods) == 0 && s.pod != nil:
		return nil, s.stopped(ctx, "was deleted")
	case len(pods) == 0:
		return cmp.Or(s.creationFailure(ctx), starting), nil
	}
	s.pod = &pods[0]
	state := s.state()
	if ended := state.Terminated; ended != nil && (ended.Reason == "StartError" || ended.Reason == "ContainerCannotRun") {
		// Strip the prefixes that the container runtime adds to the message.
		cause := ended.Message[max(strings.Index(ended.Message, `exec: "`), 0):]
		return nil, fmt.Errorf("%w: %s", errNoProgram, cause)
	}
	if how := podstate.Stopped(s.pod); how != "" {
		return nil, s.stopped(ctx, how)
	}
	switch obstacle := podstate.Obstacle(s.pod); {
	case state.Running != nil, state.Terminated != nil:
		return nil, nil
	case s.pod.Status.Phase == corev1.PodFailed:
		return nil, fmt.Errorf("the pod cannot start: %s", failedInit(s.pod))
	case obstacle != "":
		return &delay{text: obstacle, isObstacle: true}, nil
	}
	return &delay{text: cmp.Or(podstate.Unscheduled(s.pod), starting.text)}, nil
}

// creationFailure returns the reason why the Job cannot create its pod, such as a quota or an admission policy.
// Kubernetes reports this only in a FailedCreate Event. It returns nil if there is no such Event.
func (s *session) creationFailure(ctx context.Context) *delay {
	events := &corev1.EventList{}
	ofJob := client.MatchingFields{"involvedObject.name": s.job.Name}
	// Ignore errors. If the Events cannot be listed, the wait for the pod eventually times out.
	_ = s.Client.List(ctx, events, client.InNamespace(s.job.Namespace), ofJob)
	i := slices.IndexFunc(events.Items, func(e corev1.Event) bool { return e.Reason == "FailedCreate" })
	if i < 0 {
		return nil
	}
	return &delay{text: "Kubernetes rejected the pod: " + events.Items[i].Message, isObstacle: true}
}

func failedInit(pod *corev1.Pod) string {
	for _, status := range pod.Status.InitContainerStatuses {
		if ended := status.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return fmt.Sprintf("its init container %s exited with code %d (%s)",
				status.Name, ended.ExitCode, cmp.Or(ended.Message, ended.Reason))
		}
	}
	return "it failed before the command started"
}

func (s *session) state() corev1.ContainerState {
	return podstate.Container(s.pod, s.container().Name).State
}

// refresh reads the pod again. It returns an error only if the pod is known to have been deleted, evicted or otherwise
// stopped from outside. A failed read is ignored.
func (s *session) refresh(ctx context.Context) error {
	attempt, cancel := context.WithTimeout(ctx, shortTimeout)
	defer cancel()
	pod := &corev1.Pod{}
	switch err := s.Client.Get(attempt, client.ObjectKeyFromObject(s.pod), pod); {
	case apierrors.IsNotFound(err):
		return s.stopped(ctx, "was deleted")
	case err == nil:
		s.pod = pod
	}
	if how := podstate.Stopped(s.pod); how != "" {
		return s.stopped(ctx, how)
	}
	return nil
}

// stopped returns the error for a pod that was stopped from outside. If the Application has been suspended or is being
// deleted, the error reports that as the cause.
func (s *session) stopped(ctx context.Context, how string) error {
	return cmp.Or(s.suspension(ctx), fmt.Errorf("the command did not finish because pod %s %s", s.pod.Name, how))
}

// awaitEnd is called after the stream to the command has closed. It waits until the pod's status shows that the command
// has terminated. If that does not happen in time, it reports a broken connection, with streamErr as the cause if that
// is not nil.
func (s *session) awaitEnd(ctx context.Context, streamErr error) error {
	for since := time.Now(); time.Since(since) < settleTimeout; {
		if err := s.refresh(ctx); err != nil || s.state().Terminated != nil {
			return err
		}
		if err := pause(ctx, pollInterval); err != nil {
			return err
		}
	}
	return s.broken(ctx, streamErr)
}

// outcome converts the container status of a terminated command into an error. It returns nil if the command succeeded.
func (s *session) outcome() error {
	switch ended := s.state().Terminated; {
	case ended.Reason == "OOMKilled":
		return errors.New("the command ran out of memory. Its memory limit comes from spec.workload.resources")
	case ended.ExitCode != 0:
		return &ExitError{Code: int(ended.ExitCode)}
	}
	return nil
}
