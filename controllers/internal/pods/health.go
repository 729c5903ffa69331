package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// statusLag is how long after a container starts the kubelet may take to first report the pod as not ready. A later
// transition to not ready means that the pod was ready in between.
const statusLag = 5 * time.Second

// Unready describes a container that is running but is not passing its startup or readiness probe.
type Unready struct {
	// Container is the name of the container.
	Container string
	// Started is the time at which the container's current run began.
	Started time.Time
	// Message is a description for users that names the container and its health check.
	Message string
}

// FindUnready returns a container that is running but not ready, and nil if there is none. It ignores terminating pods.
// If several pods have such a container, it picks the one that started last, because older pods may still use a probe
// that has since been fixed.
func FindUnready(pods []corev1.Pod) *Unready {
	var found []*Unready
	for i := range pods {
		if unready := firstUnready(&pods[i]); unready != nil && pods[i].DeletionTimestamp == nil {
			found = append(found, unready)
		}
	}
	if len(found) == 0 {
		return nil
	}
	return slices.MaxFunc(found, func(a, b *Unready) int {
		return cmp.Or(a.Started.Compare(b.Started), cmp.Compare(a.Message, b.Message))
	})
}

// firstUnready returns the first container of a pod that is running but not ready, and nil if there is none. Sidecars
// are checked first, because the other containers depend on them. Other containers are only considered if they have a
// probe.
func firstUnready(pod *corev1.Pod) *Unready {
	for _, s := range slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses) {
		container := containerNamed(pod, s.Name)
		probe := container.ReadinessProbe
		if !ptr.Deref(s.Started, false) {
			probe = cmp.Or(container.StartupProbe, probe)
		}
		isSidecar := container.RestartPolicy != nil
		if s.Ready || s.State.Running == nil || (probe == nil && !isSidecar) {
			continue
		}
		noun := "container"
		if isSidecar {
			noun = "sidecar"
		}
		verb := "has not passed"
		if hasLostReadiness(pod, &s) {
			verb = "fails"
		}
		message := fmt.Sprintf("%s %s %s %s", noun, s.Name, verb, describeCheck(container, probe))
		return &Unready{Container: s.Name, Started: s.State.Running.StartedAt.Time, Message: message}
	}
	return nil
}

// RunningInitContainer returns the name of an init container that is still running in one of the pods, and "" if there
// is none. It ignores sidecars and terminating pods.
func RunningInitContainer(pods []corev1.Pod) string {
	for i := range pods {
		pod := &pods[i]
		for _, s := range pod.Status.InitContainerStatuses {
			isSidecar := containerNamed(pod, s.Name).RestartPolicy != nil
			if s.State.Running != nil && !isSidecar && pod.DeletionTimestamp == nil {
				return s.Name
			}
		}
	}
	return ""
}

// describeCheck describes a probe for use in a status message. It omits the query string of an HTTP probe and the
// command of an exec probe, because they may contain secrets. probe may be nil.
func describeCheck(container *corev1.Container, probe *corev1.Probe) string {
	const check = "its health check"
	switch {
	case probe == nil:
		return check
	case probe.HTTPGet != nil:
		path, _, _ := strings.Cut(probe.HTTPGet.Path, "?")
		return fmt.Sprintf("%s (GET %s on port %s)", check, status.Shorten(path), portNumber(container, probe.HTTPGet.Port))
	case probe.TCPSocket != nil:
		return fmt.Sprintf("%s (a connection to port %s)", check, portNumber(container, probe.TCPSocket.Port))
	case probe.GRPC != nil:
		return fmt.Sprintf("%s (gRPC on port %d)", check, probe.GRPC.Port)
	}
	return check + " (a command)"
}

// portNumber resolves the port of a probe to its number. It returns the port's name if the container does not declare a
// port with that name.
func portNumber(container *corev1.Container, port intstr.IntOrString) string {
	for _, declared := range container.Ports {
		if declared.Name == port.String() {
			return fmt.Sprint(declared.ContainerPort)
		}
	}
	return port.String()
}

// wasReady reports whether a pod used to be ready, and became unready while its containers kept running. It returns
// false for a terminating pod.
func wasReady(pod corev1.Pod) bool {
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	hasLost := func(s corev1.ContainerStatus) bool { return hasLostReadiness(&pod, &s) }
	return pod.DeletionTimestamp == nil && slices.ContainsFunc(containers, hasLost)
}

// hasLostReadiness reports whether a running container is not ready now, but has been ready at some point since it last
// started.
func hasLostReadiness(pod *corev1.Pod, s *corev1.ContainerStatus) bool {
	return !s.Ready && s.State.Running != nil && becameUnreadyAfter(pod, s.State.Running.StartedAt.Time)
}

func becameUnreadyAfter(pod *corev1.Pod, start time.Time) bool {
	ready := Condition(pod, corev1.PodReady)
	return ready.Status == corev1.ConditionFalse && start.Add(statusLag).Before(ready.LastTransitionTime.Time)
}

// hasMissedStartup reports whether a container appears to have been killed because it failed its startup probe. The
// kubelet only reports this in an Event, so it is inferred: the container never became ready, and it terminated at
// about the time when the probe would have given up. probe may be nil.
func hasMissedStartup(pod *corev1.Pod, probe *corev1.Probe, run *corev1.ContainerStateTerminated) bool {
	if probe == nil || becameUnreadyAfter(pod, run.StartedAt.Time) {
		return false
	}
	allowed := time.Duration(probe.InitialDelaySeconds+(probe.FailureThreshold-1)*probe.PeriodSeconds) * time.Second
	grace := time.Duration(ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, 0)) * time.Second
	overrun := run.FinishedAt.Sub(run.StartedAt.Time) - allowed
	return overrun >= 0 && overrun < grace+time.Minute
}
