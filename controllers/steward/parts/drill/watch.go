package drill

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// Owner returns the Application whose drill has made an object, also if that has lost its owner reference.
func Owner(_ context.Context, o client.Object) []reconcile.Request {
	if app := o.GetLabels()[v1alpha1.LabelDrillOf]; app != "" {
		return live.RequestsFor(o.GetNamespace(), app)
	}
	return nil
}
