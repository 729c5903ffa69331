package database

import (
	"slices"

	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/cnpg"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
)

// choosePlacement returns the node selector and tolerations for the Cluster. An existing database keeps its current
// placement, because its volumes may be bound to the nodes that it runs on.
func choosePlacement(snap *live.Snapshot, previous *cnpg.ClusterSpec) site.Placement {
	switch {
	case snap.Database != nil:
		return previous.Affinity.Placement
	case len(snap.Saved.Claims) > 0:
		return snap.AnyDataNode()
	}
	return snap.DataNodes()
}

// effectivePlacement returns the node selector and tolerations that new database pods will run with. For an existing
// Cluster they come from the live spec, which includes any changes by an administrator.
func effectivePlacement(snap *live.Snapshot) site.Placement {
	return choosePlacement(snap, &snap.ClusterOrEmpty().Spec)
}

// transientTaints are the taints of a node that is only temporarily unavailable, because it is cordoned, under resource
// pressure, not ready or unreachable.
var transientTaints = []string{
	corev1.TaintNodeUnschedulable,
	corev1.TaintNodeNotReady,
	corev1.TaintNodeUnreachable,
	corev1.TaintNodeNetworkUnavailable,
	corev1.TaintNodeMemoryPressure,
	corev1.TaintNodeDiskPressure,
	corev1.TaintNodePIDPressure,
}

// takesInstances reports whether database pods with the given tolerations can run on a node, ignoring temporary taints.
// This excludes Windows nodes, and usually control plane nodes, which are tainted.
func takesInstances(node *corev1.Node, tolerations []corev1.Toleration) bool {
	reserved := slices.ContainsFunc(node.Spec.Taints, func(taint corev1.Taint) bool {
		tolerates := func(t corev1.Toleration) bool { return t.ToleratesTaint(logr.Discard(), &taint, false) }
		repels := taint.Effect != corev1.TaintEffectPreferNoSchedule && !slices.Contains(transientTaints, taint.Key)
		return repels && !slices.ContainsFunc(tolerations, tolerates)
	})
	return !reserved && node.Labels[corev1.LabelOSStable] != string(corev1.Windows)
}
