package pods

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// Failure describes how the pod of a Job failed and what the user can do about it. The text has no subject ("has failed
// with ..."), so the caller must put the name of the Job in front of it. It never includes the container's output,
// which may contain secrets.
func Failure(pod *corev1.Pod) string {
	if cause := InitFailure(pod); cause != "" {
		return "has failed because " + cause
	}
	ending, logs := "", pod.Name
	for i := range pod.Status.ContainerStatuses {
		s := &pod.Status.ContainerStatuses[i]
		ended := s.State.Terminated
		switch {
		case ended == nil, ended.ExitCode == 0:
			continue
		case ranOutOfMemory(ended):
			return memoryAdvice(pod, s.Name)
		case couldNotStart(ended):
			return startAdvice(pod)
		}
		ending = fmt.Sprintf(" with exit code %d (%s)", ended.ExitCode, cmp.Or(ended.Reason, "Error"))
		logs = logSource(pod, s.Name)
	}
	return fmt.Sprintf("has failed%s. Check its logs with kubectl -n %s logs %s", ending, pod.Namespace, logs)
}

// InitFailure describes the failed init container in the pod of a Job. It returns an empty string if no init container
// has failed. Sidecars are ignored, because the kubelet terminates them after the other containers, often with a
// non-zero exit code.
func InitFailure(pod *corev1.Pod) string {
	for i := range pod.Status.InitContainerStatuses {
		s := &pod.Status.InitContainerStatuses[i]
		ended := s.State.Terminated
		isSidecar := ptr.Deref(containerNamed(pod, s.Name).RestartPolicy, "") == corev1.ContainerRestartPolicyAlways
		if ended == nil || ended.ExitCode == 0 || isSidecar {
			continue
		}
		subject := "init container " + s.Name
		switch {
		case ranOutOfMemory(ended):
			return subject + " " + memoryAdvice(pod, s.Name)
		case couldNotStart(ended):
			return subject + " " + startAdvice(pod)
		}
		return fmt.Sprintf("%s exited with code %d. Check its logs with kubectl -n %s logs %s",
			subject, ended.ExitCode, pod.Namespace, logSource(pod, s.Name))
	}
	return ""
}

// exitProblem describes why the kubelet has to restart a container. It returns nil in these cases:
//
//   - The container has never exited, or has become ready since its last exit.
//   - The container has not been restarted, and the pod's restart policy is not Always.
//   - The container has not been restarted yet, or was restarted once and exited with code 0. Such an early exit is
//     still reported if the container ran out of memory, could not be started or failed its startup probe.
func exitProblem(pod *corev1.Pod, s *corev1.ContainerStatus) *problem {
	last := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated)
	restarts := s.RestartCount > 0 || pod.Spec.RestartPolicy == corev1.RestartPolicyAlways
	if last == nil || !restarts || s.Ready || hasLostReadiness(pod, s) {
		return nil
	}
	subject := fmt.Sprintf("container %s of pod %s", s.Name, pod.Name)
	how := fmt.Sprintf("exited with code %d", last.ExitCode)
	switch container := containerNamed(pod, s.Name); {
	case ranOutOfMemory(last):
		return &problem{rank: 2, reason: crashLooping, message: subject + " " + memoryAdvice(pod, s.Name)}
	case couldNotStart(last):
		return &problem{rank: 0, reason: configInvalid, message: subject + " " + startAdvice(pod)}
	case hasMissedStartup(pod, container.StartupProbe, last):
		how = "was restarted because it did not pass " + describeCheck(container, container.StartupProbe)
	case s.RestartCount == 0, s.RestartCount == 1 && last.ExitCode == 0:
		return nil
	}
	return &problem{rank: 2, reason: crashLooping, message: fmt.Sprintf(
		"%s %s. Check its logs with kubectl -n %s logs %s --previous",
		subject, how, pod.Namespace, logSource(pod, s.Name))}
}

// ranOutOfMemory reports whether the kernel's OOM killer terminated a container. With a very low memory limit, this can
// happen while runc is still starting the container, and is then reported as a start error.
func ranOutOfMemory(ended *corev1.ContainerStateTerminated) bool {
	return ended.Reason == "OOMKilled" || (couldNotStart(ended) && strings.Contains(ended.Message, "OOM-killed"))
}

// couldNotStart reports whether the container runtime failed to start a container's command. Such a container has no
// logs.
func couldNotStart(ended *corev1.ContainerStateTerminated) bool {
	return ended.Reason == "StartError" || ended.Reason == "ContainerCannotRun"
}

func memoryAdvice(pod *corev1.Pod, container string) string {
	limit := containerNamed(pod, container).Resources.Limits.Memory()
	if limit.IsZero() {
		return "ran out of memory (OOMKilled). Raise its memory request"
	}
	return fmt.Sprintf("ran out of memory (OOMKilled). Raise its memory limit of %s", limit)
}

// startAdvice names the read-only mounts of the pod, because the runtime fails in the same way for a missing program and
// for a mount point that it cannot create.
func startAdvice(pod *corev1.Pod) string {
	readOnly := sets.New[string]()
	containers := slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers)
	for i := range containers {
		for _, mount := range containers[i].VolumeMounts {
			if mount.ReadOnly {
				readOnly.Insert(mount.MountPath)
			}
		}
	}
	suspects := "its command and args"
	if readOnly.Len() > 0 {
		suspects += ", and that nothing is mounted inside the read-only mounts " + status.Shorten(strings.Join(sets.List(readOnly), ", "))
	}
	return fmt.Sprintf("could not be started. Check %s, and inspect the pod with kubectl -n %s describe pod %s",
		suspects, pod.Namespace, pod.Name)
}

// logSource returns the `kubectl logs` arguments that select the given container of a pod.
func logSource(pod *corev1.Pod, container string) string {
	if all := pod.Status.ContainerStatuses; len(all) == 1 && all[0].Name == container {
		return pod.Name
	}
	return pod.Name + " -c " + container
}

// containerNamed returns the container or init container with the given name. It returns an empty Container if the pod
// has none with that name.
func containerNamed(pod *corev1.Pod, name string) *corev1.Container {
	for _, containers := range [][]corev1.Container{pod.Spec.Containers, pod.Spec.InitContainers} {
		for i := range containers {
			if containers[i].Name == name {
				return &containers[i]
			}
		}
	}
	return &corev1.Container{}
}
