// Package fairqueue is the work queue of the controllers: each namespace has its
// own first-in-first-out line, and the lines are served in turn. A namespace in
// which thousands of objects arrive delays an object of another one by a single
// pass, not by all of its own. Within a namespace, objects that were just edited go first.
//
// Everything but the order (that an item is in work once at a time and never
// lost, delays, rate limits, metrics, shutdown) is client-go's work queue.
package fairqueue

import (
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// editPriority is how long an edited object goes first. It covers the reconciles that follow the edit's own, such as
// after a conflict or a short migration.
const editPriority = time.Minute

// For begins the controller of a kind with this queue, and with a backoff from a second to five minutes.
func For(mgr manager.Manager, kind client.Object, options controller.Options, filters ...predicate.Predicate) *builder.Builder {
	l := newLines()
	options.NewQueue = l.newQueue
	options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, 5*time.Minute)
	filters = append(filters, predicate.Funcs{UpdateFunc: l.noteEdit})
	return builder.ControllerManagedBy(mgr).WithOptions(options).For(kind, builder.WithPredicates(filters...))
}

// lines are the items of each namespace and the order of the namespaces. The
// queue that owns it calls it under its own lock.
type lines struct {
	// waiting holds no empty line.
	waiting map[string]*line
	// turns are the namespaces with a line; the first is served next.
	turns fifo[string]
	total int
	// edited has the items that go first. It has a lock of its own.
	edited *cache.Expiring
}

// line is what waits in one namespace.
type line struct{ edited, others fifo[reconcile.Request] }

func newLines() *lines { return &lines{waiting: map[string]*line{}, edited: cache.NewExpiring()} }

// newQueue returns the queue that owns the lines. It fits controller.Options.
func (l *lines) newQueue(
	name string, limiter workqueue.TypedRateLimiter[reconcile.Request],
) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	ordered := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{Name: name, Queue: l})
	delaying := workqueue.NewTypedDelayingQueueWithConfig(workqueue.TypedDelayingQueueConfig[reconcile.Request]{Name: name, Queue: ordered})
	return workqueue.NewTypedRateLimitingQueueWithConfig(limiter,
		workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{Name: name, DelayingQueue: delaying})
}

// noteEdit records a changed spec or annotation, or a deletion, and passes every update. A creation is no edit: a release
// must not wait behind a thousand new objects.
func (l *lines) noteEdit(e event.UpdateEvent) bool {
	before, after := e.ObjectOld, e.ObjectNew
	if before.GetGeneration() != after.GetGeneration() || !maps.Equal(before.GetAnnotations(), after.GetAnnotations()) {
		l.edited.Set(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(after)}, true, editPriority)
	}
	return true
}

func (l *lines) isEdited(item reconcile.Request) bool {
	_, found := l.edited.Get(item)
	return found
}

// Touch implements workqueue.Queue: an item that waits already keeps its place, unless it was edited since.
func (l *lines) Touch(item reconcile.Request) {
	if own := l.waiting[item.Namespace]; l.isEdited(item) && own.others.remove(item) {
		own.edited.push(item)
	}
}

// Push implements workqueue.Queue.
func (l *lines) Push(item reconcile.Request) {
	own, ok := l.waiting[item.Namespace]
	if !ok {
		own = &line{}
		l.waiting[item.Namespace] = own
		l.turns.push(item.Namespace)
	}
	if l.isEdited(item) {
		own.edited.push(item)
	} else {
		own.others.push(item)
	}
	l.total++
}

// Len implements workqueue.Queue.
func (l *lines) Len() int { return l.total }

// Pop implements workqueue.Queue. It is not called when Len is 0.
func (l *lines) Pop() reconcile.Request {
	namespace := l.turns.pop()
	own := l.waiting[namespace]
	next := &own.edited
	if next.len() == 0 {
		next = &own.others
	}
	item := next.pop()
	l.total--
	if own.edited.len()+own.others.len() == 0 {
		delete(l.waiting, namespace)
	} else {
		l.turns.push(namespace)
	}
	return item
}

// fifo is a queue of its own; its memory follows what it holds.
type fifo[E comparable] struct {
	items []E
	// head is the index of the first item; what is before it was popped.
	head int
}

func (f *fifo[E]) len() int { return len(f.items) - f.head }

func (f *fifo[E]) push(e E) { f.items = append(f.items, e) }

func (f *fifo[E]) pop() E {
	var none E
	e := f.items[f.head]
	f.items[f.head] = none
	f.head++
	if f.head*2 >= len(f.items) {
		f.items = append([]E(nil), f.items[f.head:]...)
		f.head = 0
	}
	return e
}

// remove removes an item, and reports whether it was there.
func (f *fifo[E]) remove(e E) bool {
	i := slices.Index(f.items[f.head:], e)
	if i >= 0 {
		f.items = slices.Delete(f.items, f.head+i, f.head+i+1)
	}
	return i >= 0
}
