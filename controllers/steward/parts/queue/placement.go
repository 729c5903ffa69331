package queue

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// setPlacement sets the node affinity and the tolerations in the desired RabbitmqCluster spec, whose Affinity field
// must not be nil. An existing queue keeps its current placement, because its disks may be bound to specific nodes.
func setPlacement(snap *live.Snapshot, facts *Facts, desired, previous *live.RabbitmqSpec) {
	if snap.Queue != nil {
		desired.Tolerations = previous.Tolerations
		if previous.Affinity != nil {
			desired.Affinity.NodeAffinity = previous.Affinity.NodeAffinity
		}
		return
	}
	placement := snap.DataNodes()
	if facts.HasClaims {
		placement = snap.AnyDataNode()
	}
	desired.Tolerations = placement.Tolerations
	desired.Affinity.NodeAffinity = nodeAffinity(placement.NodeSelector)
}

// nodeAffinity converts a node selector to the equivalent node affinity, because a RabbitmqCluster has no nodeSelector
// field. It returns nil for an empty selector.
func nodeAffinity(selector map[string]string) *corev1ac.NodeAffinityApplyConfiguration {
	if len(selector) == 0 {
		return nil
	}
	term := corev1ac.NodeSelectorTerm()
	for _, key := range slices.Sorted(maps.Keys(selector)) {
		requirement := corev1ac.NodeSelectorRequirement().WithKey(key).WithOperator(corev1.NodeSelectorOpIn).WithValues(selector[key])
		term.WithMatchExpressions(requirement)
	}
	required := corev1ac.NodeSelector().WithNodeSelectorTerms(term)
	return corev1ac.NodeAffinity().WithRequiredDuringSchedulingIgnoredDuringExecution(required)
}
