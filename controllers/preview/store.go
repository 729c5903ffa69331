package preview

import (
	"context"
	"encoding/json"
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

// pageSize is the number of objects that one request for a shared list returns.
const pageSize = 250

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
	// isPartial is true if a list is longer than the limit of its query. The response then contains no objects.
	isPartial bool
	hidden    bool
	err       error
	// indexes maps the name of an index to a map from its values to the matching objects.
	indexes sync.Map
}

// object is an object in a response. It is kept as JSON, which takes a fraction of the memory of a decoded object.
type object struct {
	name   string
	labels map[string]string
	json   json.RawMessage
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
	switch err := s.fill(ctx, q, r); {
	case apierrors.IsForbidden(err):
		r.hidden = true
	case err != nil:
		r.err = client.IgnoreNotFound(err)
	}
	return r
}

// fill sets the objects of a response. It reads a long list in pages, so that only one page is decoded at a time.
func (s *store) fill(ctx context.Context, q query, r *response) error {
	var objects []*object
	for next := ""; ; {
		page, err := s.send(ctx, q, next)
		if err != nil {
			return err
		}
		for _, item := range page.Items {
			// The item was decoded from JSON, so encoding it cannot fail.
			raw, _ := json.Marshal(item.Object)
			objects = append(objects, &object{name: item.GetName(), labels: item.GetLabels(), json: raw})
		}
		next = page.GetContinue()
		if next == "" {
			r.objects = objects
			return nil
		}
		if int64(len(objects)) >= q.limit {
			r.isPartial = true
			return nil
		}
	}
}

// send sends a query to the API server, and returns the page that starts at the given continue token. It returns a
// single object as a list with one item.
func (s *store) send(ctx context.Context, q query, next string) (*unstructured.UnstructuredList, error) {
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
	options := &client.ListOptions{Namespace: q.Namespace, LabelSelector: selector, Limit: min(q.limit, pageSize), Continue: next}
	return list, s.api.List(ctx, list, options)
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

// decode returns the object in the given struct type.
func (o *object) decode(goType reflect.Type) (client.Object, error) {
	typed := reflect.New(goType).Interface().(client.Object)
	return typed, decode.Readable(o.json, typed)
}
