package cnpg

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
)

// To bootstrap a new instance, CloudNativePG fills its PersistentVolumeClaim by running initdb, restoring a backup or
// cloning the primary. How a failure is reported depends on the version of CloudNativePG:
//
//   - Version 1.30 bootstraps in a Job. It marks the Cluster as unrecoverable only after the Job has failed.
//   - Version 1.31 bootstraps in an init container, which the kubelet restarts indefinitely. It marks the Cluster as
//     unrecoverable from the first failure until the instance is ready, even though a later attempt may succeed.

const (
	// bootstrapContainer is the name of the init container in which CloudNativePG 1.31 bootstraps an instance.
	bootstrapContainer = "bootstrap-instance"
	// maxAttempts is the number of failed pods after which the bootstrap Job of CloudNativePG 1.30 fails.
	maxAttempts = 7

	phaseUnrecoverable = "Cluster is unrecoverable and needs manual intervention"
	// bootstrapFailed is the prefix of status.phaseReason when a Cluster is marked as unrecoverable because its
	// bootstrap init container has failed.
	bootstrapFailed = "Instance bootstrap failed"
)

// interventionPhases are the Cluster phases with which CloudNativePG reports that it needs manual intervention.
var interventionPhases = sets.New(
	phaseUnrecoverable,
	"Cluster has incomplete or invalid image catalog",
	"Invalid cluster definition",
	"Cluster cannot proceed to reconciliation due to an unknown plugin being required",
)

// ReportsManualIntervention reports whether the Cluster is in a phase that calls for manual intervention. CloudNativePG may report
// such a phase while a failed bootstrap is still being retried, so use [HasGivenUp] to find out whether intervention is
// really needed.
func (s *ClusterStatus) ReportsManualIntervention() bool { return interventionPhases.Has(s.Phase) }

// HasGivenUp reports whether a Cluster cannot make progress without manual intervention. The members parameter lists
// the pods of the Cluster.
//
// Usually the phase of the Cluster decides this. The exception is a failed bootstrap init container, which the kubelet
// keeps retrying. It is allowed as many attempts as a bootstrap Job would be, and an unlimited number while the other
// instances accept writes.
func HasGivenUp(cluster *Cluster, members []corev1.Pod) bool {
	// The Cluster still reports a failed bootstrap after the failed pod has been deleted. That pod may even have
	// belonged to a deleted Cluster with the same name, so wait for the next pod.
	awaitsNextPod := len(members) == 0 && strings.HasPrefix(cluster.Status.PhaseReason, bootstrapFailed)
	isRetried := awaitsNextPod || slices.ContainsFunc(members, retriesBootstrap)
	if cluster.Status.Phase != phaseUnrecoverable || !isRetried {
		return cluster.Status.ReportsManualIntervention()
	}
	return FailedAttempts(OwnPods(cluster, members)) >= maxAttempts && !AcceptsWrites(cluster)
}

// retriesBootstrap reports whether a pod can still recover from a failed bootstrap. That is the case if the pod
// bootstraps in an init container, which the kubelet retries, and its PostgreSQL container has never been restarted.
func retriesBootstrap(pod corev1.Pod) bool {
	hasBootstrap := slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool {
		return c.Name == bootstrapContainer
	})
	return hasBootstrap && pods.ContainerStatus(pod.Status.ContainerStatuses, postgresContainer).RestartCount == 0
}

// CopiesData reports whether a pod is restoring, cloning or upgrading the data of an instance. Depending on the version
// of CloudNativePG, that happens in a Job or in an init container. A repeated attempt in the same pod does not count.
func CopiesData(pod *corev1.Pod) bool {
	bootstrap := pods.ContainerStatus(pod.Status.InitContainerStatuses, bootstrapContainer)
	isRunningJob := pod.Labels[LabelJobRole] != "" && pod.Status.Phase == corev1.PodRunning
	return isRunningJob || (bootstrap.State.Running != nil && bootstrap.RestartCount == 0)
}

// OwnPods returns those of the given pods that are not older than the Cluster. Older pods are left over from a deleted
// Cluster with the same name.
func OwnPods(cluster *Cluster, members []corev1.Pod) []corev1.Pod {
	return slices.DeleteFunc(slices.Clone(members), func(pod corev1.Pod) bool {
		return pod.CreationTimestamp.Before(&cluster.CreationTimestamp)
	})
}

// FailedAttempts returns the number of failed attempts to bootstrap an instance. It counts either the failed pods of a
// bootstrap Job or the failed runs of a bootstrap init container. It returns 0 if a later attempt has succeeded.
func FailedAttempts(members []corev1.Pod) int {
	phases := map[corev1.PodPhase]int{}
	restarts := 0
	for i := range members {
		phases[members[i].Status.Phase]++
		restarts = max(restarts, failedRuns(pods.ContainerStatus(members[i].Status.InitContainerStatuses, bootstrapContainer)))
	}
	if phases[corev1.PodSucceeded] > 0 {
		return restarts
	}
	return max(restarts, phases[corev1.PodFailed])
}

// failedRuns returns how many times a container has failed. It returns 0 if the last completed run succeeded.
func failedRuns(container *corev1.ContainerStatus) int {
	last := lastTermination(container)
	switch {
	case last == nil, last.ExitCode == 0:
		return 0
	case container.State.Running != nil:
		return int(container.RestartCount)
	}
	return int(container.RestartCount) + 1
}
