package apply

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// EnqueueOwner returns an event handler that enqueues the owner named in an object's [OwnerAnnotation], if that owner
// is of the given kind. The owner is assumed to be in the object's namespace unless clusterScoped is true.
func EnqueueOwner(kind string, clusterScoped bool) handler.EventHandler {
	return handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
		name, found := strings.CutPrefix(o.GetAnnotations()[OwnerAnnotation], kind+"/")
		if !found {
			return nil
		}
		owner := types.NamespacedName{Namespace: o.GetNamespace(), Name: name}
		if clusterScoped {
			owner.Namespace = ""
		}
		return []reconcile.Request{{NamespacedName: owner}}
	})
}
