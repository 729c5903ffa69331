package application

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
)

// +kubebuilder:rbac:groups="",resources=nodes,verbs=list

// nodesPerPage limits a list of Nodes. Most clusters have enough on the first page.
const nodesPerPage = 20

// readNodes counts the nodes when the placement of a database is chosen, which is once in its life. Nodes are
// not cached. Without the right to list them, their number stays unknown.
func readNodes(ctx context.Context, reader *live.Reader, app *v1alpha1.Application, snap *live.Snapshot, dbFacts *render.DatabaseFacts) error {
	if !render.NeedsNodes(app, snap) {
		return nil
	}
	for next := ""; ; {
		page := &corev1.NodeList{}
		err := reader.API.List(ctx, page, client.Limit(nodesPerPage), client.Continue(next))
		if apierrors.IsForbidden(err) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("count the nodes: %w", err)
		}
		for i := range page.Items {
			if takesInstances(&page.Items[i]) {
				dbFacts.Nodes++
			}
		}
		next = page.Continue
		if next == "" || dbFacts.Nodes >= render.NodesForStandbys {
			return nil
		}
	}
}

// passingTaints are those of a node that is cordoned, under pressure or away. It is expected back.
var passingTaints = []string{
	corev1.TaintNodeUnschedulable, corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable, corev1.TaintNodeNetworkUnavailable,
	corev1.TaintNodeMemoryPressure, corev1.TaintNodeDiskPressure, corev1.TaintNodePIDPressure,
}

// takesInstances reports whether pods without tolerations can run on a node. One of the control plane is usually tainted.
func takesInstances(node *corev1.Node) bool {
	reserved := slices.ContainsFunc(node.Spec.Taints, func(taint corev1.Taint) bool {
		return taint.Effect != corev1.TaintEffectPreferNoSchedule && !slices.Contains(passingTaints, taint.Key)
	})
	return !reserved && node.Labels[corev1.LabelOSStable] != string(corev1.Windows)
}
