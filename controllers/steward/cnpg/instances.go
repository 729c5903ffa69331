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
// parameters or the CPU and memory resources in the Cluster's spec. The members parameter lists the pods of the
// Cluster.
func NeedsRestart(cluster *Cluster, members []corev1.Pod) bool {
	return cluster.Status.Phase == phaseApplying || slices.ContainsFunc(members, func(pod corev1.Pod) bool {
		return slices.Contains(cluster.Status.InstanceNames, pod.Name) && hasOtherResources(&pod, cluster.Spec.Resources)
	})
}

// hasOtherResources reports whether CloudNativePG created the pod's PostgreSQL container with resources that differ
// from the wanted ones. It returns false if the pod's annotation with the original spec cannot be read.
func hasOtherResources(pod *corev1.Pod, wanted corev1.ResourceRequirements) bool {
	var written corev1.PodSpec
	if json.Unmarshal([]byte(pod.Annotations[annotationPodSpec]), &written) != nil {
		return false
	}
	return slices.ContainsFunc(written.Containers, func(c corev1.Container) bool {
		return c.Name == postgresContainer && !equality.Semantic.DeepEqual(c.Resources, wanted)
	})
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
