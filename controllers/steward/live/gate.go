package live

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

// stopGate is a scheduling gate in the template of a stopped Deployment that KEDA scales. KEDA scales up from zero pods at each
// poll, but a pod with the gate gets no node, and so never runs. The gate is patched in and out, and is no part of a revision.
var stopGate = corev1.PodSchedulingGate{Name: v1alpha1.Domain + "/stopped"}

// HasStopGate reports whether a pod or a template has the gate.
func HasStopGate(pod *corev1.PodSpec) bool { return slices.Contains(pod.SchedulingGates, stopGate) }

// SetStopGate adds the gate to a template, or removes it. It replaces the list, which other objects may share.
func SetStopGate(pod *corev1.PodSpec, isGated bool) {
	switch {
	case isGated == HasStopGate(pod):
	case isGated:
		pod.SchedulingGates = append(slices.Clone(pod.SchedulingGates), stopGate)
	default:
		pod.SchedulingGates = slices.DeleteFunc(slices.Clone(pod.SchedulingGates), func(gate corev1.PodSchedulingGate) bool {
			return gate == stopGate
		})
	}
}
