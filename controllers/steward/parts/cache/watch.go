package cache

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// OwnerOfPod maps a pod of a highly available cache to a reconcile request for its Application. It returns nil for
// other pods.
func OwnerOfPod(_ context.Context, pod client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(pod.GetLabels()[spec.LabelFailover], v1alpha1.CacheName("")); found {
		return live.RequestsFor(pod.GetNamespace(), app)
	}
	return nil
}
