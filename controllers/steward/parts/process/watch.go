package process

import (
	"context"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
)

// ConfigMapDelay is how long a changed ConfigMap waits for a change of the Application in the same commit. Tools apply
// ConfigMaps first, and the old image would restart with values that are meant for the new one.
const ConfigMapDelay = 5 * time.Second

// ConfigMapChanges returns the source that reconciles the users of a ConfigMap: at once if it is created or deleted, and
// after a short delay if it changes.
func ConfigMapChanges(metadata cache.Cache, users handler.MapFunc) source.Source {
	atOnce := handler.EnqueueRequestsFromMapFunc(users)
	delayed := func(ctx context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		for _, request := range users(ctx, e.ObjectNew) {
			queue.AddAfter(request, ConfigMapDelay)
		}
	}
	events := handler.Funcs{CreateFunc: atOnce.Create, UpdateFunc: delayed, DeleteFunc: atOnce.Delete}
	return source.Kind[client.Object](metadata, live.MetadataOf(kinds.ConfigMap), events, predicate.ResourceVersionChangedPredicate{})
}
