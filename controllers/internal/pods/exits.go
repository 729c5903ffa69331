package pods

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

// Failure says how the pod of a Job has failed, and what to do. It continues a sentence about the Job, and leaves out the
// output, which may contain secrets.
func Failure(pod *corev1.Pod) string {
	if cause := InitFailure(pod); cause != "" {
		return "has failed, because " + cause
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
	return fmt.Sprintf("has failed%s: see kubectl -n %s logs %s", ending, pod.Namespace, logs)
}

// InitFailure describes the init container that has failed in the pod of a Job, or returns "" if there is none.
// Sidecars are ignored, because the kubelet terminates them after the other containers, often with a non-zero code.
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
		return fmt.Sprintf("%s exited with code %d: see kubectl -n %s logs %s",
			subject, ended.ExitCode, pod.Namespace, logSource(pod, s.Name))
	}
	return ""
}

// exitProblem returns why the kubelet has to restart a container, or nil. An exit no longer counts once the container has
// been ready again.
func exitProblem(pod *corev1.Pod, s *corev1.ContainerStatus) *problem {
	last := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated)
	restarts := s.RestartCount > 0 || pod.Spec.RestartPolicy == corev1.RestartPolicyAlways
	if last == nil || !restarts || s.Ready || hasLostReadiness(pod, s) {
		return nil
	}
	subject := fmt.Sprintf("container %s of pod %s", s.Name, pod.Name)
	how := fmt.Sprintf("exits with code %d", last.ExitCode)
	switch container := containerNamed(pod, s.Name); {
	case ranOutOfMemory(last):
		return &problem{2, crashLooping, subject + " " + memoryAdvice(pod, s.Name)}
	case couldNotStart(last):
		return &problem{0, configInvalid, subject + " " + startAdvice(pod)}
	case hasMissedStartup(pod, container.StartupProbe, last):
		how = "was restarted, because it did not pass " + describeCheck(container, container.StartupProbe)
	case s.RestartCount == 0, s.RestartCount == 1 && last.ExitCode == 0:
		return nil
	}
	return &problem{2, crashLooping, fmt.Sprintf("%s %s: see kubectl -n %s logs %s --previous",
		subject, how, pod.Namespace, logSource(pod, s.Name))}
}

// ranOutOfMemory reports whether the kernel has killed a container. With a very low limit, that happens while runc starts it.
func ranOutOfMemory(ended *corev1.ContainerStateTerminated) bool {
	return ended.Reason == "OOMKilled" || couldNotStart(ended) && strings.Contains(ended.Message, "OOM-killed")
}

// couldNotStart reports whether the program of a container never ran, so that it has no log.
func couldNotStart(ended *corev1.ContainerStateTerminated) bool {
	return ended.Reason == "StartError" || ended.Reason == "ContainerCannotRun"
}

func memoryAdvice(pod *corev1.Pod, container string) string {
	limit := containerNamed(pod, container).Resources.Limits.Memory()
	if limit.IsZero() {
		return "ran out of memory (OOMKilled): request more memory for it"
	}
	return fmt.Sprintf("ran out of memory (OOMKilled): give it more than its limit of %s", limit)
}

func startAdvice(pod *corev1.Pod) string {
	return fmt.Sprintf("could not be started: check its command and args, and see kubectl -n %s describe pod %s",
		pod.Namespace, pod.Name)
}

// logSource returns the arguments of kubectl logs for a container.
func logSource(pod *corev1.Pod, container string) string {
	if all := pod.Status.ContainerStatuses; len(all) == 1 && all[0].Name == container {
		return pod.Name
	}
	return pod.Name + " -c " + container
}

// containerNamed returns a container or an init container of a pod, or an empty container.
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
