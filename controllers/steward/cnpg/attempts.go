package cnpg

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/pods"
)

// CloudNativePG fills the claim of a new instance by initdb, a restore or a clone of the primary. Version 1.30 does that in a
// Job, and calls the Cluster unrecoverable when the Job has failed. Version 1.31 does it in an init container, which the kubelet
// restarts without end, and calls the Cluster unrecoverable from the first failure until the instance is ready.

const (
	// bootstrapContainer is that init container.
	bootstrapContainer = "bootstrap-instance"
	// maxAttempts is the number of pods after which the Job of version 1.30 fails.
	maxAttempts = 7

	phaseUnrecoverable = "Cluster is unrecoverable and needs manual intervention"
	// bootstrapFailed begins the reason of that phase if the init container has caused it.
	bootstrapFailed = "Instance bootstrap failed"
)

// helpPhases are the phases in which a Cluster asks for a person.
var helpPhases = sets.New(
	phaseUnrecoverable,
	"Cluster has incomplete or invalid image catalog",
	"Invalid cluster definition",
	"Cluster cannot proceed to reconciliation due to an unknown plugin being required",
)

// AsksForHelp reports whether the phase asks for a person. Only [HasGivenUp] knows whether the Cluster needs one.
func (s *ClusterStatus) AsksForHelp() bool { return helpPhases.Has(s.Phase) }

// HasGivenUp reports whether a Cluster gets no further without a person. members are its pods. An init container gets as many
// attempts as a Job, and any number while the other instances accept writes.
func HasGivenUp(cluster *Cluster, members []corev1.Pod) bool {
	// The phase outlasts a deleted pod, which may have belonged to an earlier Cluster of the same name.
	awaitsNextPod := len(members) == 0 && strings.HasPrefix(cluster.Status.PhaseReason, bootstrapFailed)
	isRetried := awaitsNextPod || slices.ContainsFunc(members, triesAgain)
	if cluster.Status.Phase != phaseUnrecoverable || !isRetried {
		return cluster.Status.AsksForHelp()
	}
	return FailedAttempts(OwnPods(cluster, members)) >= maxAttempts && !AcceptsWrites(cluster)
}

// triesAgain reports whether the kubelet restarts the bootstrap of a pod, or has got past it and PostgreSQL has not crashed since.
func triesAgain(pod corev1.Pod) bool {
	hasBootstrap := slices.ContainsFunc(pod.Spec.InitContainers, func(c corev1.Container) bool { return c.Name == bootstrapContainer })
	return hasBootstrap && pods.ContainerStatus(pod.Status.ContainerStatuses, postgresContainer).RestartCount == 0
}

// OwnPods returns the pods without those that an earlier Cluster of the same name has left.
func OwnPods(cluster *Cluster, members []corev1.Pod) []corev1.Pod {
	return slices.DeleteFunc(slices.Clone(members), func(pod corev1.Pod) bool {
		return pod.CreationTimestamp.Before(&cluster.CreationTimestamp)
	})
}

// FailedAttempts returns how often the filling of an instance has failed, or 0 if it has succeeded since.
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

// failedRuns returns how often a container has failed, or 0 if its last run has succeeded.
func failedRuns(container *corev1.ContainerStatus) int {
	last := lastEnd(container)
	switch {
	case last == nil, last.ExitCode == 0:
		return 0
	case container.State.Running != nil:
		return int(container.RestartCount)
	}
	return int(container.RestartCount) + 1
}
