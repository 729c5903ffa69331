package monitoring

import (
	"context"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// OwnerOfRetained maps the PodMonitor or PrometheusRule of a retained database to a reconcile request for its
// Application. It derives the Application from the object's name, because the owner reference points to the
// CloudNativePG Cluster.
func OwnerOfRetained(_ context.Context, o client.Object) []reconcile.Request {
	if app, found := strings.CutSuffix(o.GetName(), v1alpha1.DatabaseName("")+".retained"); found {
		return live.RequestsFor(o.GetNamespace(), app)
	}
	return nil
}
