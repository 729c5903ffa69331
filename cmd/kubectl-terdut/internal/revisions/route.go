package revisions

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/route"
)

// keptProtection returns advice about route filters and annotations that were removed from the spec, but that the
// operator keeps while the old pods are still running, or brings back for the rollback to the given revision. It returns
// "" if there are none. It also returns "" if the workload's Service, which records them, cannot be read: that must not
// block a rollback, and the Application's status shows the same advice.
func (r *Revisions) keptProtection(ctx context.Context, c client.Reader, to int64) string {
	service := &corev1.Service{}
	if r.app.Spec.Route == nil || c.Get(ctx, client.ObjectKeyFromObject(r.app), service) != nil {
		return ""
	}
	if kept := route.KeptForRelease(service); len(kept) > 0 {
		return fmt.Sprintf("The route keeps %s, which you have removed from the manifest. %s.", kept, kept.PutBackAdvice())
	}
	if returning := route.ReturningWith(r.app, service, to); len(returning) > 0 {
		return fmt.Sprintf("The route gets %s back, because revision %d last served with that protection. If an object "+
			"that it refers to is gone, the route rejects all requests. To serve without it, run: %s",
			returning, to, route.ForgetCommand(r.app))
	}
	return ""
}
