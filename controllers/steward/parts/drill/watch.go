package drill

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Owner maps an object that a restore drill has created to a reconcile request for its Application. It uses a label, so
// it also works for objects that have lost their owner reference.
func Owner(_ context.Context, o client.Object) []reconcile.Request {
	if app := o.GetLabels()[v1alpha1.LabelDrillOf]; app != "" {
		return live.RequestsFor(o.GetNamespace(), app)
	}
	return nil
}
