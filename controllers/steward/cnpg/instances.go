package cnpg

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
)

const (
	// postgresContainer is the name of the container that runs PostgreSQL in the pod of an instance.
	postgresContainer = "postgres"
	// annotationPodSpec is the pod annotation in which CloudNativePG stores the pod spec that it generated, without the
	// changes made by admission controllers.
	annotationPodSpec = "cnpg.io/podSpec"
)

// NeedsRestart reports whether an instance is known to need a restart, because it does not yet run with the PostgreSQL
// parameters, the image, or the CPU and memory resources in the Cluster's spec. The members parameter lists the pods of
// the Cluster.
func NeedsRestart(cluster *Cluster, members []corev1.Pod) bool {
	return cluster.Status.Phase == phaseApplying || slices.ContainsFunc(members, func(pod corev1.Pod) bool {
		written := writtenContainer(&pod)
		if written == nil || !slices.Contains(cluster.Status.InstanceNames, pod.Name) {
			return false
		}
		hasOtherImage := cluster.Spec.ImageName != "" && written.Image != cluster.Spec.ImageName
		return hasOtherImage || !equality.Semantic.DeepEqual(written.Resources, cluster.Spec.Resources)
	})
}

// writtenContainer returns a pod's PostgreSQL container as CloudNativePG generated it, before any admission controller
// changed it. It returns nil if the pod is not an instance.
func writtenContainer(pod *corev1.Pod) *corev1.Container {
	var written corev1.PodSpec
	if json.Unmarshal([]byte(pod.Annotations[annotationPodSpec]), &written) != nil {
		return nil
	}
	i := slices.IndexFunc(written.Containers, func(c corev1.Container) bool { return c.Name == postgresContainer })
	if i < 0 {
		return nil
	}
	return &written.Containers[i]
}

// InstanceImage returns the PostgreSQL image that CloudNativePG gave a pod, or "" if the pod is not an instance.
func InstanceImage(pod *corev1.Pod) string {
	if written := writtenContainer(pod); written != nil {
		return written.Image
	}
	return ""
}

// FailsToRun reports whether an instance is unready, and its image cannot be pulled or PostgreSQL has been restarted
// twice. The exit code shows nothing, because it is 0 when PostgreSQL fails to start.
func FailsToRun(pod *corev1.Pod) bool {
	container := pods.ContainerStatus(pod.Status.ContainerStatuses, postgresContainer)
	waiting := container.State.Waiting
	return !pods.IsReady(pod) && (container.RestartCount >= 2 || (waiting != nil && waiting.Reason == "ImagePullBackOff"))
}

// KilledForMemory returns the time at which the PostgreSQL container of a pod was OOM-killed. It returns the zero time
// if the container has never terminated, or last terminated for another reason.
func KilledForMemory(pod *corev1.Pod) time.Time {
	end := lastTermination(pods.ContainerStatus(pod.Status.ContainerStatuses, postgresContainer))
	if end != nil && end.Reason == "OOMKilled" {
		return end.FinishedAt.Time
	}
	return time.Time{}
}

// lastTermination returns the most recent terminated state of a container. It returns nil if the container has never
// terminated.
func lastTermination(container *corev1.ContainerStatus) *corev1.ContainerStateTerminated {
	return cmp.Or(container.State.Terminated, container.LastTerminationState.Terminated)
}
