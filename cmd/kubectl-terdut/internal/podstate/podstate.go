// Package podstate interprets the status of a pod for commands that wait for the pod to start or finish.
package podstate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// Container returns the status of the named container. It returns an empty status if the kubelet has not reported one
// yet.
func Container(pod *corev1.Pod, name string) corev1.ContainerStatus {
	for _, status := range Containers(pod) {
		if status.Name == name {
			return status
		}
	}
	return corev1.ContainerStatus{}
}

// Containers returns the statuses of all containers of a pod, including init containers and sidecars.
func Containers(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

// Obstacle describes a problem that prevents a container of the pod from running and is unlikely to resolve itself,
// such as an image that cannot be pulled. It returns "" if there is no such problem.
func Obstacle(pod *corev1.Pod) string {
	for _, status := range Containers(pod) {
		waiting := status.State.Waiting
		if waiting == nil || slices.Contains([]string{"", "ContainerCreating", "PodInitializing"}, waiting.Reason) {
			continue
		}
		if strings.Contains(waiting.Reason, "Image") {
			return fmt.Sprintf("the image %s cannot be pulled. Check the image name and the image pull secrets",
				status.Image)
		}
		return fmt.Sprintf("container %s: %s", status.Name, strings.TrimSuffix(waiting.Reason+": "+waiting.Message, ": "))
	}
	return ""
}

// Unscheduled returns the reason why a pod cannot be scheduled, or "" if the scheduler has not reported a problem. The
// problem may be temporary, because a suitable node can still be added.
func Unscheduled(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled && c.Status == corev1.ConditionFalse {
			return "the pod cannot be scheduled: " + cmp.Or(c.Message, c.Reason)
		}
	}
	return ""
}

// Stopped describes how a pod was stopped from outside, for example by an eviction or a deletion. It returns "" if the
// pod was not stopped in this way.
func Stopped(pod *corev1.Pod) string {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.DisruptionTarget && c.Status == corev1.ConditionTrue {
			return "was evicted: " + cmp.Or(c.Message, c.Reason)
		}
	}
	switch {
	case pod.DeletionTimestamp != nil:
		return "was deleted"
	case pod.Status.Phase == corev1.PodFailed && pod.Status.Reason != "":
		return "was stopped: " + cmp.Or(pod.Status.Message, pod.Status.Reason)
	}
	return ""
}
