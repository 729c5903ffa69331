// Package preview compares the objects that the operator renders for a custom resource before and after a change to its
// manifest. Only the kubectl plugin uses it, not the running operator.
package preview

import (
	"cmp"
	"context"
	"slices"
	"strings"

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

// Cluster is the client.Reader that a preview uses. It reads each object from the API server only once, so that the old
// and the new manifest are rendered from the same cluster state. An object that the user is not permitted to read is
// called hidden, and is reported as not found.
type Cluster struct {
	api     client.Client
	scheme  *runtime.Scheme
	results map[id]readResult
	planned map[id]*unstructured.Unstructured
	unseen  sets.Set[string]
}

// id identifies an object, or a list of objects if the name is empty.
type id struct {
	schema.GroupVersionKind
	client.ObjectKey
}

// readResult is the cached result of reading an object or a list.
type readResult struct {
	// content is the object or list that was read. It is nil if the object does not exist or is hidden, unless
	// [Cluster.Assume] has set it.
	content any
	hidden  bool
}

// NewCluster returns a Cluster that reads through the given client. If the client is nil, every object is treated as
// one that the user may not read. The planned parameter lists the objects in the manifest, which will be applied
// together.
func NewCluster(api client.Client, scheme *runtime.Scheme, planned []*unstructured.Unstructured) *Cluster {
	c := &Cluster{
		api: api, scheme: scheme,
		results: map[id]readResult{}, planned: map[id]*unstructured.Unstructured{}, unseen: sets.New[string](),
	}
	for _, o := range planned {
		c.planned[id{o.GroupVersionKind(), client.ObjectKeyFromObject(o)}] = o
	}
	return c
}

// Get implements client.Reader.
func (c *Cluster) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	return c.decode(ctx, key, into)
}

// List implements client.Reader. It ignores field selectors, because they refer to indexes that only exist in the
// operator's cache.
func (c *Cluster) List(ctx context.Context, into client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	if err := c.decode(ctx, client.ObjectKey{Namespace: o.Namespace}, into); err != nil || o.LabelSelector == nil {
		return client.IgnoreNotFound(err)
	}
	return Filter(into, func(item client.Object) bool { return o.LabelSelector.Matches(labels.Set(item.GetLabels())) })
}

// Filter removes the items for which keep returns false from a list.
func Filter(list client.ObjectList, keep func(client.Object) bool) error {
	items, err := meta.ExtractListWithAlloc(list)
	if err != nil {
		return err
	}
	return meta.SetList(list, slices.DeleteFunc(items, func(o runtime.Object) bool { return !keep(o.(client.Object)) }))
}

// RESTMapper returns the REST mapper of the cluster. If there is no cluster, it returns a mapper that reports every
// kind as installed.
func (c *Cluster) RESTMapper() meta.RESTMapper {
	if c.api == nil {
		return everyKind{}
	}
	return c.api.RESTMapper()
}

type everyKind struct{ meta.RESTMapper }

func (everyKind) RESTMapping(schema.GroupKind, ...string) (*meta.RESTMapping, error) {
	return &meta.RESTMapping{}, nil
}

// Hidden reports whether the user is not permitted to read an object. It ignores other read errors, which a later Get
// returns.
func (c *Cluster) Hidden(ctx context.Context, kind schema.GroupVersionKind, key client.ObjectKey) bool {
	result, _ := c.read(ctx, id{kind, key})
	return result.hidden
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
	c.results[id{kind, key}] = readResult{content, c.results[id{kind, key}].hidden}
}

// TakeUnseen returns the kinds of the objects that were requested since its last call, but that the user may not read.
func (c *Cluster) TakeUnseen() []string {
	defer clear(c.unseen)
	return sets.List(c.unseen)
}

func (c *Cluster) decode(ctx context.Context, key client.ObjectKey, into runtime.Object) error {
	kind, err := apiutil.GVKForObject(into, c.scheme)
	if err != nil {
		return err
	}
	result, err := c.read(ctx, id{kind, key})
	if result.content == nil {
		return cmp.Or[error](err, apierrors.NewNotFound(schema.GroupResource{Group: kind.Group, Resource: kind.Kind}, key.Name))
	}
	return decode.Readable(result.content, into)
}

func (c *Cluster) read(ctx context.Context, target id) (result readResult, err error) {
	result, known := c.results[target]
	if !known {
		if result, err = c.fetch(ctx, target); err != nil {
			return result, err
		}
		c.results[target] = result
	}
	if result.hidden {
		c.unseen.Insert(strings.TrimSuffix(target.Kind, "List"))
	}
	return result, nil
}

func (c *Cluster) fetch(ctx context.Context, target id) (result readResult, err error) {
	switch {
	case c.api == nil:
		return readResult{hidden: true}, nil
	case strings.HasSuffix(target.Kind, "List"):
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(target.GroupVersionKind)
		result.content, err = list, c.api.List(ctx, list, client.InNamespace(target.Namespace))
	case target.Name != "":
		object := &unstructured.Unstructured{}
		object.SetGroupVersionKind(target.GroupVersionKind)
		result.content, err = object, c.api.Get(ctx, target.ObjectKey, object)
	}
	switch {
	case apierrors.IsForbidden(err):
		return readResult{hidden: true}, nil
	case err != nil:
		return readResult{}, client.IgnoreNotFound(err)
	}
	return result, nil
}
