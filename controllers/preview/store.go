package preview

import (
	"context"
	"reflect"
	"sync"

	"golang.org/x/sync/semaphore"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// maxRequests limits the number of concurrent reads. It is high enough to send the reads for one Application together.
// If the API server throttles them with status 429, client-go waits as instructed and retries.
const maxRequests = 64

// store sends each query to the API server once, and retains the response. It is safe for concurrent use.
type store struct {
	api   client.Client
	slots *semaphore.Weighted
	// responses maps a query to its *response.
	responses sync.Map
}

// query describes a request for an object, or for a list if the name is empty.
type query struct {
	id
	// selector is the label selector of a list, and limit is its maximum length. Zero means that there is no limit.
	selector string
	limit    int64
}

// response is the result of a query. Its objects are shared, and must not be modified.
type response struct {
	// done is closed when the response has arrived.
	done chan struct{}

	objects []*object
	// isPartial is true if a list was cut off at the limit of its query.
	isPartial bool
	hidden    bool
	err       error
	// indexes maps the name of an index to a map from its values to the matching objects.
	indexes sync.Map
}

// object is an object in a response.
type object struct {
	*unstructured.Unstructured
	// decoded maps a Go type to the object in that type.
	decoded sync.Map
}

// cached returns the response to a query, or nil if it has not arrived yet.
func (s *store) cached(q query) *response {
	entry, found := s.responses.Load(q)
	if !found {
		return nil
	}
	r := entry.(*response)
	select {
	case <-r.done:
		return r
	default:
		return nil
	}
}

// read returns the response to a query, and waits for it if necessary.
func (s *store) read(ctx context.Context, q query) *response {
	entry, isSent := s.responses.LoadOrStore(q, &response{done: make(chan struct{})})
	r := entry.(*response)
	if isSent {
		<-r.done
		return r
	}
	defer close(r.done)
	switch list, err := s.send(ctx, q); {
	case apierrors.IsForbidden(err):
		r.hidden = true
	case err != nil:
		r.err = client.IgnoreNotFound(err)
	default:
		r.isPartial = list.GetContinue() != ""
		for i := range list.Items {
			r.objects = append(r.objects, &object{Unstructured: &list.Items[i]})
		}
	}
	return r
}

// send sends a query to the API server. It returns a single object as a list with one item.
func (s *store) send(ctx context.Context, q query) (*unstructured.UnstructuredList, error) {
	if err := s.slots.Acquire(ctx, 1); err != nil {
		return nil, err
	}
	defer s.slots.Release(1)
	list := &unstructured.UnstructuredList{}
	if q.Name != "" {
		list.Items = make([]unstructured.Unstructured, 1)
		list.Items[0].SetGroupVersionKind(q.GroupVersionKind)
		return list, s.api.Get(ctx, q.ObjectKey, &list.Items[0])
	}
	selector, err := labels.Parse(q.selector)
	if err != nil {
		return nil, err
	}
	list.SetGroupVersionKind(q.GroupVersion().WithKind(q.Kind + "List"))
	return list, s.api.List(ctx, list, &client.ListOptions{Namespace: q.Namespace, LabelSelector: selector, Limit: q.limit})
}

// find returns the objects that have the given value in an index. It builds the index on first use, so valuesOf must
// be the same function for each use of a name.
func (r *response) find(name, value string, valuesOf func(*object) []string) []*object {
	if len(r.objects) == 0 {
		return nil
	}
	index, found := r.indexes.Load(name)
	if !found {
		byValue := map[string][]*object{}
		for _, o := range r.objects {
			for v := range sets.New(valuesOf(o)...) {
				byValue[v] = append(byValue[v], o)
			}
		}
		index, _ = r.indexes.LoadOrStore(name, byValue)
	}
	return index.(map[string][]*object)[value]
}

// as returns the object in the given struct type. The result is shared, and must not be modified.
func (o *object) as(goType reflect.Type) (client.Object, error) {
	if goType == reflect.TypeFor[unstructured.Unstructured]() {
		return o.Unstructured, nil
	}
	if typed, found := o.decoded.Load(goType); found {
		return typed.(client.Object), nil
	}
	typed := reflect.New(goType).Interface().(client.Object)
	if err := decode.Readable(o.Object, typed); err != nil {
		return nil, err
	}
	o.decoded.Store(goType, typed)
	return typed, nil
}
