package controllers

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// cacheTimeout limits how long recording an Event waits for the cache of Namespaces to sync.
const cacheTimeout = time.Second

// namespaceRecorder is an EventRecorder that drops the Events for objects in a namespace that is being deleted. The API
// server would reject those Events, and client-go would log each rejection as an error.
type namespaceRecorder struct {
	next  events.EventRecorder
	cache client.Reader
}

// Eventf implements events.EventRecorder.
func (r namespaceRecorder) Eventf(regarding, related runtime.Object, eventType, reason, action, note string, args ...any) {
	if o, ok := regarding.(client.Object); ok && o.GetNamespace() != "" && r.isTerminating(o.GetNamespace()) {
		return
	}
	r.next.Eventf(regarding, related, eventType, reason, action, note, args...)
}

func (r namespaceRecorder) isTerminating(name string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), cacheTimeout)
	defer cancel()
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	return r.cache.Get(ctx, client.ObjectKey{Name: name}, namespace) == nil && namespace.DeletionTimestamp != nil
}
