// Package workload is a fake of the Kubernetes components that run pods. Its pure functions return the status of a pod,
// a Deployment or a Job as Kubernetes would report it. The package test/fake/neighbours uses these functions with a
// real API server, and test/sim/world uses them in memory.
package workload

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
)

// Node is the name of the fake node to which all pods are bound. No Node object with this name exists, so a real API
// server cannot serve the logs of these pods.
const Node = "stand-in"

// Running returns the status of a running container.
func Running(ready bool) corev1.ContainerStatus {
	return corev1.ContainerStatus{Ready: ready, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}
}

// Waiting returns the status of a container that cannot start.
func Waiting(reason, message string) corev1.ContainerStatus {
	return corev1.ContainerStatus{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}}
}

// Exited returns the status of a container that has terminated with the given exit code and will not be restarted.
func Exited(code int32) corev1.ContainerStatus {
	end := &corev1.ContainerStateTerminated{ExitCode: code, Reason: "Completed"}
	if code != 0 {
		end.Reason = "Error"
	}
	return corev1.ContainerStatus{State: corev1.ContainerState{Terminated: end}}
}

// CrashLooping returns the status of a container in CrashLoopBackOff.
func CrashLooping(code, restarts int32) corev1.ContainerStatus {
	status := Waiting("CrashLoopBackOff", "")
	status.RestartCount = restarts
	status.LastTerminationState = Exited(code).State
	return status
}

// PodStatus builds a pod status from container statuses, and derives the phase and the Ready condition from them. The
// main parameter is the status of the first container in the spec, and its name and image are filled in from the spec.
// It is placed last in the result, to catch code that relies on the order of container statuses.
func PodStatus(spec *corev1.PodSpec, since time.Time, main corev1.ContainerStatus, others ...corev1.ContainerStatus) corev1.PodStatus {
	main.Name = spec.Containers[0].Name
	main.Image = spec.Containers[0].Image
	status := corev1.PodStatus{ContainerStatuses: append(slices.Clone(others), main)}
	has := func(is func(corev1.ContainerStatus) bool) bool {
		return slices.ContainsFunc(status.ContainerStatuses, is)
	}
	switch {
	case has(func(c corev1.ContainerStatus) bool { return c.State.Waiting != nil && c.RestartCount == 0 }):
		status.Phase = corev1.PodPending
	case has(func(c corev1.ContainerStatus) bool { return c.State.Terminated == nil }):
		status.Phase = corev1.PodRunning
	case has(func(c corev1.ContainerStatus) bool { return c.State.Terminated.ExitCode != 0 }):
		status.Phase = corev1.PodFailed
	default:
		status.Phase = corev1.PodSucceeded
	}
	ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(since)}
	if has(func(c corev1.ContainerStatus) bool { return !c.Ready }) {
		ready.Status = corev1.ConditionFalse
	} else {
		// Backdate the condition, so that tests do not have to wait for minReadySeconds.
		ready.LastTransitionTime = metav1.NewTime(since.Add(-time.Minute))
	}
	status.Conditions = []corev1.PodCondition{ready}
	return status
}

// Healthy returns the status of a running and ready pod. If the pod's restart policy is Never, it returns the status of
// a pod that has succeeded.
func Healthy(spec *corev1.PodSpec, since time.Time) corev1.PodStatus {
	if spec.RestartPolicy == corev1.RestartPolicyNever {
		return PodStatus(spec, since, Exited(0))
	}
	return PodStatus(spec, since, Running(true))
}

// Unschedulable returns the status of a pod that the scheduler cannot place on any node.
func Unschedulable(message string) corev1.PodStatus {
	return corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: message,
	}}}
}

// Claims returns the names of the PersistentVolumeClaims that a pod uses.
func Claims(spec *corev1.PodSpec) (names []string) {
	for i := range spec.Volumes {
		if claim := spec.Volumes[i].PersistentVolumeClaim; claim != nil {
			names = append(names, claim.ClaimName)
		}
	}
	return names
}

// BlocksClaimDeletion reports whether a pod blocks the deletion of a PersistentVolumeClaim. A pod that uses the claim blocks it from
// the time it is scheduled until the pod object is removed, even if its containers have terminated.
func BlocksClaimDeletion(pod *corev1.Pod, claim metav1.Object) bool {
	return pod.Spec.NodeName != "" && pod.Namespace == claim.GetNamespace() && slices.Contains(Claims(&pod.Spec), claim.GetName())
}

// RolledOut returns the status of a Deployment whose pods are all up to date and ready.
func RolledOut(d *appsv1.Deployment) appsv1.DeploymentStatus {
	pods := ptr.Deref(d.Spec.Replicas, 1)
	return appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: pods, UpdatedReplicas: pods, ReadyReplicas: pods, AvailableReplicas: pods,
	}
}

// Completed returns the status of a Job that has succeeded.
func Completed(start, end metav1.Time) batchv1.JobStatus {
	status := batchv1.JobStatus{StartTime: &start, CompletionTime: &end, Succeeded: 1}
	for _, condition := range []batchv1.JobConditionType{batchv1.JobSuccessCriteriaMet, batchv1.JobComplete} {
		status.Conditions = append(status.Conditions, batchv1.JobCondition{
			Type: condition, Status: corev1.ConditionTrue, Reason: batchv1.JobReasonCompletionsReached, LastTransitionTime: end,
		})
	}
	return status
}
