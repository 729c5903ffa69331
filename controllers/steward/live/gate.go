package live

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// stopGate is the scheduling gate that the operator adds to the pod template when it stops a Deployment that KEDA
// scales. Setting the replicas to zero is not enough, because KEDA scales the Deployment up again at each poll. A pod
// with the gate is never scheduled, so it never runs. The gate is added and removed with patches, and is not part of
// any revision.
var stopGate = corev1.PodSchedulingGate{Name: v1alpha1.Domain + "/stopped"}

// HasStopGate reports whether a pod spec contains the scheduling gate with which the operator keeps the pods of a
// stopped Deployment from running.
func HasStopGate(pod *corev1.PodSpec) bool { return slices.Contains(pod.SchedulingGates, stopGate) }

// SetStopGate adds or removes the scheduling gate that keeps the pods of a stopped Deployment from running. It replaces
// the slice of gates instead of modifying it, because other objects may share the slice.
func SetStopGate(pod *corev1.PodSpec, isGated bool) {
	if isGated == HasStopGate(pod) {
		return
	}
	if isGated {
		pod.SchedulingGates = append(slices.Clone(pod.SchedulingGates), stopGate)
		return
	}
	gates := slices.Clone(pod.SchedulingGates)
	pod.SchedulingGates = slices.DeleteFunc(gates, func(gate corev1.PodSchedulingGate) bool { return gate == stopGate })
}
