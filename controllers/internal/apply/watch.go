package apply

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// EnqueueOwner enqueues the owner that OwnerAnnotation names, of the kind that is given. It is in
// the namespace of the object, or cluster-scoped.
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
