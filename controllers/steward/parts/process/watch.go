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

// ConfigMapDelay is how long the operator waits before it reconciles the Applications that use a changed ConfigMap. A
// commit often changes both a ConfigMap and its Application, and deployment tools apply the ConfigMap first. Without
// the delay, the old image would restart with values that are meant for the new image.
const ConfigMapDelay = 5 * time.Second

// ConfigMapChanges returns a watch source that enqueues the Applications that use a ConfigMap. It enqueues them
// immediately if the ConfigMap is created or deleted, and after [ConfigMapDelay] if it is updated.
func ConfigMapChanges(metadata cache.Cache, users handler.MapFunc) source.Source {
	immediate := handler.EnqueueRequestsFromMapFunc(users)
	delayed := func(ctx context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) {
		for _, request := range users(ctx, e.ObjectNew) {
			queue.AddAfter(request, ConfigMapDelay)
		}
	}
	events := handler.Funcs{CreateFunc: immediate.Create, UpdateFunc: delayed, DeleteFunc: immediate.Delete}
	return source.Kind[client.Object](metadata, live.MetadataOf(kinds.ConfigMap), events,
		predicate.ResourceVersionChangedPredicate{})
}
