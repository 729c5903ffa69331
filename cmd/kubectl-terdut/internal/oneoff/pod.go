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

// This file follows the pod of a session, from its creation to its end.

// delay is why a command has not started.
type delay struct {
	text string
	// isObstacle is true if it will hardly pass by itself.
	isObstacle bool
}

// awaitStart waits until the first container of the pod runs or has run.
func (s *session) awaitStart(ctx context.Context) error {
	unhindered := time.Now()
	for {
		waiting, err := s.lookAtStart(ctx)
		switch {
		case err != nil || waiting == nil:
			return err
		case !waiting.isObstacle:
			unhindered = time.Now()
		case time.Since(unhindered) >= patience:
			return fmt.Errorf("the pod cannot start: %s", waiting.text)
		}
		if time.Since(s.created) >= s.StartLimit {
			return fmt.Errorf("the pod has not started within %s (%s): raise --start-timeout, or see kubectl -n %s events",
				s.StartLimit, waiting.text, s.job.Namespace)
		}
		s.Status.Progress("%s", waiting.text)
		if err = pause(ctx, pollInterval); err != nil {
			return err
		}
	}
}

// lookAtStart returns nil if the command has started, and an error if it never will.
func (s *session) lookAtStart(ctx context.Context) (*delay, error) {
	starting := &delay{text: "starting Job " + s.job.Name}
	pods, err := s.pods(ctx)
	switch {
	case apierrors.IsForbidden(err):
		return nil, err
	case err != nil: // keepLease gives up in the end
		return &delay{text: "waiting for the API server"}, nil //nolint:nilerr // the next look may succeed
	case len(pods) == 0 && s.pod != nil:
		return nil, s.stopped(ctx, "was deleted")
	case len(pods) == 0:
		return cmp.Or(s.refusal(ctx), starting), nil
	}
	s.pod = &pods[0]
	state := s.state()
	if ended := state.Terminated; ended != nil && (ended.Reason == "StartError" || ended.Reason == "ContainerCannotRun") {
		cause := ended.Message[max(strings.Index(ended.Message, `exec: "`), 0):] // without the layers of the runtime
		return nil, fmt.Errorf("the command cannot start: check that the image has it: %s", cause)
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

// refusal returns why the Job may not create its pod, or nil. Only an Event says so.
func (s *session) refusal(ctx context.Context) *delay {
	events := &corev1.EventList{}
	ofJob := client.MatchingFields{"involvedObject.name": s.job.Name}
	_ = s.Client.List(ctx, events, client.InNamespace(s.job.Namespace), ofJob) // without them, the start times out
	i := slices.IndexFunc(events.Items, func(e corev1.Event) bool { return e.Reason == "FailedCreate" })
	if i < 0 {
		return nil
	}
	return &delay{text: "the namespace does not admit it: " + events.Items[i].Message, isObstacle: true}
}

func failedInit(pod *corev1.Pod) string {
	for _, status := range pod.Status.InitContainerStatuses {
		if ended := status.State.Terminated; ended != nil && ended.ExitCode != 0 {
			return fmt.Sprintf("its init container %s has ended with exit code %d (%s)",
				status.Name, ended.ExitCode, cmp.Or(ended.Message, ended.Reason))
		}
	}
	return "it has failed before the command began"
}

func (s *session) state() corev1.ContainerState {
	return podstate.Container(s.pod, s.container().Name).State
}

// refresh reads the pod again. It returns an error only if the pod is known to have been stopped.
func (s *session) refresh(ctx context.Context) error {
	attempt, cancel := context.WithTimeout(ctx, patience)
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

// stopped returns the error for a pod that something else has stopped.
func (s *session) stopped(ctx context.Context, how string) error {
	return cmp.Or(s.suspension(ctx), fmt.Errorf("the command has not ended: pod %s %s", s.pod.Name, how))
}

// awaitEnd waits until the pod shows the end of the command, after its stream has ended with an error or nil.
func (s *session) awaitEnd(ctx context.Context, streamErr error) error {
	for since := time.Now(); time.Since(since) < settling; {
		if err := s.refresh(ctx); err != nil || s.state().Terminated != nil {
			return err
		}
		if err := pause(ctx, pollInterval); err != nil {
			return err
		}
	}
	return s.broken(ctx, streamErr)
}

// outcome returns the result of a command that has ended.
func (s *session) outcome() error {
	switch ended := s.state().Terminated; {
	case ended.Reason == "OOMKilled":
		return errors.New("the command has run out of memory: it has the limit of spec.workload.resources")
	case ended.ExitCode != 0:
		return &ExitError{Code: int(ended.ExitCode)}
	}
	return nil
}
