// Package fairqueue provides a controller work queue that is fair across namespaces. Each namespace has its own FIFO
// queue, and these queues are served round-robin. A namespace with thousands of queued objects therefore delays the
// next object of another namespace by only one reconcile. Within a namespace, recently edited objects are served first.
//
// The package only determines the order. Everything else comes from client-go's work queue: delays, rate limits,
// metrics, shutdown, and the guarantees that an item is never lost or processed by two workers at once.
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

// editPriority is how long an object has priority in the queue after it was edited. It is long enough to include the
// follow-up reconciles, such as those after a conflict or a short database migration.
const editPriority = time.Minute

// For returns a controller builder for the given kind. The controller uses the fair queue, and retries failed
// reconciles with an exponential backoff from one second to five minutes.
func For(mgr manager.Manager, kind client.Object, options controller.Options, filters ...predicate.Predicate) *builder.Builder {
	l := newLines()
	options.NewQueue = l.newQueue
	options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, 5*time.Minute)
	filters = append(filters, predicate.Funcs{UpdateFunc: l.noteEdit})
	return builder.ControllerManagedBy(mgr).WithOptions(options).For(kind, builder.WithPredicates(filters...))
}

// lines implements workqueue.Queue with one queue (a "line") per namespace, served round-robin. It needs no locking,
// because the client-go work queue holds its own lock while calling the methods of that interface.
type lines struct {
	// waiting maps each namespace to its queued items. A namespace is removed as soon as it has no items left.
	waiting map[string]*line
	// turns lists the namespaces that have queued items, in the order in which they will be served.
	turns fifo[string]
	total int
	// edited contains the objects that were edited recently and therefore have priority. It is safe for concurrent use.
	edited *cache.Expiring
}

// line holds the queued items of one namespace. Recently edited objects are served before all others.
type line struct{ edited, others fifo[reconcile.Request] }

func newLines() *lines { return &lines{waiting: map[string]*line{}, edited: cache.NewExpiring()} }

// newQueue returns a rate-limited client-go work queue that uses l to order its items. Its signature matches
// controller.Options.NewQueue.
func (l *lines) newQueue(
	name string, limiter workqueue.TypedRateLimiter[reconcile.Request],
) workqueue.TypedRateLimitingInterface[reconcile.Request] {
	ordered := workqueue.NewTypedWithConfig(workqueue.TypedQueueConfig[reconcile.Request]{Name: name, Queue: l})
	delaying := workqueue.NewTypedDelayingQueueWithConfig(
		workqueue.TypedDelayingQueueConfig[reconcile.Request]{Name: name, Queue: ordered})
	return workqueue.NewTypedRateLimitingQueueWithConfig(limiter,
		workqueue.TypedRateLimitingQueueConfig[reconcile.Request]{Name: name, DelayingQueue: delaying})
}

// noteEdit is an update predicate that gives an object priority in the queue if its spec or annotations changed or its
// deletion began. It never filters out an event. Newly created objects do not get priority, so that the release of an
// existing Application does not have to wait behind a thousand new objects.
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

// Touch implements workqueue.Queue. It is called when an item that is already queued is added again. The item keeps its
// position, unless it was edited in the meantime and now has priority.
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

// Pop implements workqueue.Queue. The work queue never calls it when Len is 0.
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

// fifo is a first-in, first-out queue that releases memory as it drains.
type fifo[E comparable] struct {
	items []E
	// head is the index of the next item to pop. The elements before it have already been popped.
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

// remove removes an item from any position in the queue, and reports whether the item was found.
func (f *fifo[E]) remove(e E) bool {
	i := slices.Index(f.items[f.head:], e)
	if i >= 0 {
		f.items = slices.Delete(f.items, f.head+i, f.head+i+1)
	}
	return i >= 0
}
