package monitoring

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// OwnerOfRetained maps an object of [RetainedRefs] to its Application. The owner reference cannot be used for this,
// because it names the retained Cluster.
func OwnerOfRetained(_ context.Context, o client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(o.GetName(), v1alpha1.DatabaseName("")+".retained"); found {
		return live.RequestsFor(o.GetNamespace(), app)
	}
	return nil
}
