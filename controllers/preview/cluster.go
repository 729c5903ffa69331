// Package preview compares the objects that the operator renders for a custom resource before and after a change to its
// manifest. Only the kubectl plugin uses it, not the running operator.
package preview

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/semaphore"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	"git.ryuvia.com/niklas/terdut-operator/controllers/decode"
)

// If several previews read a namespace, one list of each kind replaces their individual requests. The length of that
// list is limited, so that the cost of a preview does not depend on the number of unrelated objects.
const (
	minPreviewsToShare = 4
	objectsPerPreview  = 12
)

// Cluster is the client.Reader that a preview uses. It sends each request to the API server only once, so that the old
// and the new manifest are rendered from the same cluster state. An object that the user is not permitted to read is
// called hidden, and is reported as not found.
//
// A Cluster is not safe for concurrent use. Give each preview its own [Cluster.Fork].
type Cluster struct {
	// These fields are shared with all forks.
	store   *store
	scheme  *runtime.Scheme
	planned map[id]*unstructured.Unstructured
	// forks counts the forks by namespace.
	forks map[string]int64

	// namespace contains the resource of this fork, and isFirst is true for the first fork of that namespace.
	namespace string
	isFirst   bool
	// decoded contains the objects that this fork has read. They must not be modified.
	decoded map[decodedAs]client.Object
	assumed map[id]any
	unseen  sets.Set[string]
	// postponed collects the queries that [Cluster.Batch] has yet to send. It is nil outside of Batch.
	postponed sets.Set[query]
}

type decodedAs struct {
	*object
	goType reflect.Type
}

// id identifies an object.
type id struct {
	schema.GroupVersionKind
	client.ObjectKey
}

// NewCluster returns a Cluster that reads through the given client. If the client is nil, every object is treated as
// one that the user may not read. The planned parameter lists the objects in the manifest, which will be applied
// together.
func NewCluster(api client.Client, scheme *runtime.Scheme, planned []*unstructured.Unstructured) *Cluster {
	c := &Cluster{
		store:   &store{api: api, slots: semaphore.NewWeighted(maxRequests)},
		scheme:  scheme,
		planned: map[id]*unstructured.Unstructured{},
		forks:   map[string]int64{},
		decoded: map[decodedAs]client.Object{},
		assumed: map[id]any{},
		unseen:  sets.New[string](),
	}
	for _, o := range planned {
		c.planned[id{o.GroupVersionKind(), client.ObjectKeyFromObject(o)}] = o
	}
	return c
}

// Fork returns a Cluster for the preview of one resource in the given namespace. Forks share the responses of the API
// server, but not their assumptions. They can be used concurrently once all of them have been created.
func (c *Cluster) Fork(namespace string) *Cluster {
	c.forks[namespace]++
	fork := *c
	fork.namespace = namespace
	fork.decoded = map[decodedAs]client.Object{}
	fork.isFirst = c.forks[namespace] == 1
	fork.assumed = map[id]any{}
	fork.unseen = sets.New[string]()
	return &fork
}

// Batch calls compute, and sends the requests for its reads concurrently instead of one after another. An object that
// has not been read yet appears to be hidden. If compute asked for any such objects, Batch reads them and calls compute
// again. Only the last call sees the true state, so compute must have no effect that outlasts the next call.
func (c *Cluster) Batch(ctx context.Context, compute func() error) error {
	defer func() { c.postponed = nil }()
	for {
		clear(c.assumed)
		clear(c.unseen)
		c.postponed = sets.New[query]()
		if err := compute(); len(c.postponed) == 0 {
			return err
		}
		var reads sync.WaitGroup
		for q := range c.postponed {
			reads.Go(func() { c.store.read(ctx, q) })
		}
		reads.Wait()
	}
}

// Follows reports whether the preview finds most objects in the lists that the first preview of its namespace requests.
func (c *Cluster) Follows() bool {
	return c.forks[c.namespace] >= minPreviewsToShare && !c.isFirst
}

// Get implements client.Reader.
func (c *Cluster) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	kind, err := apiutil.GVKForObject(into, c.scheme)
	if err != nil {
		return err
	}
	found, r := c.get(ctx, id{kind, key})
	if content := c.assumed[id{kind, key}]; content != nil {
		return decode.Readable(content, into)
	}
	if found == nil {
		return cmp.Or[error](r.err, apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, key.Name))
	}
	target := reflect.ValueOf(into).Elem()
	typed, err := c.decode(found, target.Type())
	if err != nil {
		return err
	}
	target.Set(reflect.ValueOf(typed.DeepCopyObject()).Elem())
	return nil
}

// List implements client.Reader. It ignores field selectors, because they refer to indexes that only exist in the
// operator's cache.
func (c *Cluster) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	return c.ListByIndex(ctx, into, nil, options...)
}

// ListByIndex is like [Cluster.List], but evaluates a field selector with the function of the index that it names.
func (c *Cluster) ListByIndex(
	ctx context.Context, into client.ObjectList, index client.IndexerFunc, options ...client.ListOption,
) error {
	kind, err := apiutil.GVKForObject(into, c.scheme)
	if err != nil {
		return err
	}
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	o := (&client.ListOptions{LabelSelector: labels.Everything()}).ApplyOptions(options)
	q := query{id: id{kind, client.ObjectKey{Namespace: o.Namespace}}, selector: o.LabelSelector.String()}
	r := c.read(ctx, q)
	if r.err != nil {
		return r.err
	}
	itemType := reflect.ValueOf(into).Elem().FieldByName("Items").Type().Elem()
	var items []runtime.Object
	for _, candidate := range r.candidates(o, itemType, index) {
		item, decodeErr := c.decode(candidate, itemType)
		err = errors.Join(err, decodeErr)
		if decodeErr == nil && matches(item, o, index) {
			items = append(items, item.DeepCopyObject())
		}
	}
	return cmp.Or(err, meta.SetList(into, items))
}

// decode returns an object in the given struct type. A preview reads most objects several times, so it keeps the result.
func (c *Cluster) decode(o *object, goType reflect.Type) (client.Object, error) {
	key := decodedAs{o, goType}
	if typed := c.decoded[key]; typed != nil {
		return typed, nil
	}
	typed, err := o.decode(goType)
	if err == nil {
		c.decoded[key] = typed
	}
	return typed, err
}

// candidates returns the objects that may match the selectors. It avoids looking at every object on every call.
func (r *response) candidates(o *client.ListOptions, itemType reflect.Type, index client.IndexerFunc) []*object {
	requirements, _ := o.LabelSelector.Requirements()
	for _, requirement := range requirements {
		key := requirement.Key()
		if value, isExact := o.LabelSelector.RequiresExactMatch(key); isExact {
			return r.find("label "+key, value, func(item *object) []string { return []string{item.labels[key]} })
		}
	}
	if index == nil {
		return r.objects
	}
	field := o.FieldSelector.Requirements()[0]
	return r.find("field "+field.Field, field.Value, func(item *object) []string {
		if typed, err := item.decode(itemType); err == nil {
			return index(typed)
		}
		return nil
	})
}

func matches(item client.Object, o *client.ListOptions, index client.IndexerFunc) bool {
	hasField := index == nil || slices.Contains(index(item), o.FieldSelector.Requirements()[0].Value)
	return hasField && o.LabelSelector.Matches(labels.Set(item.GetLabels()))
}

// RESTMapper returns the REST mapper of the cluster. If there is no cluster, it returns a mapper that reports every
// kind as installed.
func (c *Cluster) RESTMapper() meta.RESTMapper {
	if c.store.api == nil {
		return everyKind{}
	}
	return c.store.api.RESTMapper()
}

type everyKind struct{ meta.RESTMapper }

func (everyKind) RESTMapping(schema.GroupKind, ...string) (*meta.RESTMapping, error) {
	return &meta.RESTMapping{}, nil
}

// Hidden reports whether the user is not permitted to read an object. It ignores other read errors, which a later Get
// returns.
func (c *Cluster) Hidden(ctx context.Context, kind schema.GroupVersionKind, key client.ObjectKey) bool {
	_, r := c.get(ctx, id{kind, key})
	return r.hidden
}

// Planned returns an object from the manifest that is being previewed. It returns nil if the manifest does not contain
// the object.
func (c *Cluster) Planned(kind schema.GroupVersionKind, key client.ObjectKey) *unstructured.Unstructured {
	return c.planned[id{kind, key}]
}

// Unknown reports whether a preview cannot rely on an object's live content. That is the case if the user may not read
// the object, or if the manifest being previewed will overwrite it.
func (c *Cluster) Unknown(ctx context.Context, kind schema.GroupVersionKind, key client.ObjectKey) bool {
	return c.Hidden(ctx, kind, key) || c.Planned(kind, key) != nil
}

// Assume sets the content that Get returns for an object. Callers use it to supply a stand-in for an object that the
// user may not read, or that the manifest will overwrite.
func (c *Cluster) Assume(kind schema.GroupVersionKind, key client.ObjectKey, content any) {
	c.assumed[id{kind, key}] = content
}

// Unseen returns the kinds of the objects that were requested, but that the user may not read.
func (c *Cluster) Unseen() []string { return sets.List(c.unseen) }

// get returns an object, or nil and the response that explains why there is none.
func (c *Cluster) get(ctx context.Context, target id) (*object, *response) {
	if target.Name == "" && c.store.api != nil {
		return nil, &response{}
	}
	r := c.read(ctx, query{id: target})
	named := r.find("name", target.Name, func(o *object) []string { return []string{o.name} })
	if len(named) == 0 {
		return nil, r
	}
	return named[0], r
}

// read returns a response that contains all objects that match a query. It may contain other objects too.
func (c *Cluster) read(ctx context.Context, q query) *response {
	r := c.sharedList(ctx, q)
	if r == nil {
		r = c.send(ctx, q)
	}
	if r.hidden {
		c.unseen.Insert(q.Kind)
	}
	return r
}

// sharedList returns the list of all objects with the kind and namespace of a query. It returns nil if the query needs
// a request of its own. Secrets are never listed, because a preview should read only those that it needs.
func (c *Cluster) sharedList(ctx context.Context, q query) *response {
	previews := c.forks[q.Namespace]
	if previews < minPreviewsToShare || q.Kind == "Secret" {
		return nil
	}
	all := query{id: id{q.GroupVersionKind, client.ObjectKey{Namespace: q.Namespace}}, limit: previews * objectsPerPreview}
	r := c.send(ctx, all)
	// A user who may not list a kind may still be permitted to get its objects.
	mayGet := r.hidden && q.Name != "" && !c.postponed.Has(all)
	if r.isPartial || mayGet {
		return nil
	}
	return r
}

// send returns the response to a query. During [Cluster.Batch], it postpones the query instead of waiting.
func (c *Cluster) send(ctx context.Context, q query) *response {
	if c.store.api == nil {
		return &response{hidden: true}
	}
	// The first preview has already requested the shared lists, and waiting for them is cheaper than computing again.
	isRequested := q.limit > 0 && c.Follows()
	if c.postponed == nil || isRequested {
		return c.store.read(ctx, q)
	}
	if r := c.store.cached(q); r != nil && !c.postponed.Has(q) {
		return r
	}
	c.postponed.Insert(q)
	return &response{hidden: true}
}
