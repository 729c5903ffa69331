package world

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// Client is a controller-runtime client for a [World]. It does not implement the features that no test needs:
// DeleteAllOf, JSON patches, and subresources other than status and eviction.
type Client struct {
	client.Client
	// World is the in-memory API server that the client reads and writes.
	World *World
	// Manager is the default field manager, for writes that do not specify one.
	Manager string
	// Cache simulates the informer cache from which reads are served. If it is nil, reads return the current state of
	// the API server.
	Cache *Cache
	// Unlabeled makes cached reads ignore the label selectors in [Cache.Labels], so that they also return objects
	// without the operator's label.
	Unlabeled bool
	// Send is an optional hook that intercepts each request to the API server. It calls do to execute the request, and
	// can return an error to inject a fault. The request parameter is a description such as "update TerdutTeam/status
	// ns/name". Reads that are served from the cache bypass the hook.
	Send func(ctx context.Context, request string, do func() error) error

	// lastRead is the [World.Revision] at which this client last read each object from the cache.
	lastRead map[*history]int64
}

// Cache simulates the informer cache of a [Client]. A test can configure it to return stale objects. Like an informer,
// it never returns an older version of an object than it has already returned to the same client. A new client, such as
// that of a restarted operator, can start with older versions.
type Cache struct {
	// Lag is the number of most recent writes that are not yet visible in the cache.
	Lag int64
	// Frozen is an optional function that selects the kinds for which the cache has stopped updating. Reads return
	// objects of those kinds as they were at revision FrozenAt.
	Frozen func(kind string) bool
	// FrozenAt is the [World.Revision] at which the cache stopped updating the kinds that Frozen selects.
	FrozenAt int64
	// Labels maps a kind to a label selector. The cache hides the objects of that kind that do not match the selector.
	Labels map[string]labels.Selector
}

func (c *Client) send(ctx context.Context, request string, do func() error) error {
	if c.Send == nil || (c.Cache != nil && IsRead(request)) {
		return do()
	}
	return c.Send(ctx, request, do)
}

// IsRead reports whether a request, as described to [Client.Send], is a get or a list.
func IsRead(request string) bool {
	return strings.HasPrefix(request, "get ") || strings.HasPrefix(request, "list ")
}

// Get implements client.Reader.
func (c *Client) Get(ctx context.Context, key client.ObjectKey, obj client.Object, _ ...client.GetOption) error {
	k, err := c.kindOf(obj)
	if err != nil {
		return err
	}
	id := ID{k.Kind, key}
	return c.send(ctx, "get "+id.String(), func() error {
		if found := c.read(c.World.histories[id]); found != nil {
			return found.copyInto(obj)
		}
		return apierrors.NewNotFound((&write{kind: k}).resource(), key.Name)
	})
}

// List implements client.Reader.
func (c *Client) List(ctx context.Context, list client.ObjectList, opts ...client.ListOption) error {
	k, err := c.kindOf(list)
	if err != nil {
		return err
	}
	o := (&client.ListOptions{}).ApplyOptions(opts)
	id := ID{k.Kind, types.NamespacedName{Namespace: o.Namespace}}
	return c.send(ctx, "list "+id.String(), func() error {
		var items []runtime.Object
		itemType := itemTypeOf(list, k.GroupVersionKind)
		for _, h := range c.World.ofKind(k.Kind, o.Namespace) {
			found := c.read(h)
			if found == nil || (o.LabelSelector != nil && !o.LabelSelector.Matches(found.labels)) {
				continue
			}
			item, err := found.view(itemType)
			if err != nil {
				return err
			}
			if !c.hasFields(o.FieldSelector, k, item) {
				continue
			}
			// Like a real informer cache, return the shared object if the caller has disabled deep copies.
			if c.Cache != nil && ptr.Deref(o.UnsafeDisableDeepCopy, false) {
				items = append(items, item)
			} else {
				items = append(items, item.DeepCopyObject())
			}
		}
		return meta.SetList(list, items)
	})
}

// itemTypeOf returns the pointer type of a list's items, such as *corev1.Pod for a PodList.
func itemTypeOf(list client.ObjectList, gvk schema.GroupVersionKind) reflect.Type {
	switch list.(type) {
	case *unstructured.UnstructuredList:
		return reflect.TypeFor[*unstructured.Unstructured]()
	case *metav1.PartialObjectMetadataList:
		return reflect.TypeFor[*metav1.PartialObjectMetadata]()
	}
	return reflect.PointerTo(allKinds().scheme.AllKnownTypes()[gvk])
}

// hasFields reports whether an object matches a field selector, using the indexes registered with IndexField. A nil
// selector matches every object.
func (c *Client) hasFields(selector fields.Selector, k *kind, item client.Object) bool {
	return selector == nil || !slices.ContainsFunc(selector.Requirements(), func(r fields.Requirement) bool {
		return !slices.Contains(c.World.indices[k.Kind+" "+r.Field](item), r.Value)
	})
}

// read returns the version of an object that is visible to this client, which may be stale if the client has a cache.
// It returns nil if the object does not exist in that view or if h is nil.
func (c *Client) read(h *history) *version {
	if c.Cache == nil || h == nil {
		return h.at(c.World.Revision)
	}
	revision := max(c.World.Revision-c.Cache.Lag, 0)
	if c.Cache.Frozen != nil && c.Cache.Frozen(h.id.Kind) {
		revision = c.Cache.FrozenAt
	}
	if c.lastRead == nil {
		c.lastRead = map[*history]int64{}
	}
	c.lastRead[h] = max(c.lastRead[h], revision)
	found := h.at(c.lastRead[h])
	if selector := c.Cache.Labels[h.id.Kind]; found != nil && selector != nil && !c.Unlabeled && !selector.Matches(found.labels) {
		return nil
	}
	return found
}

// IndexField implements client.FieldIndexer.
func (c *Client) IndexField(_ context.Context, obj client.Object, name string, values client.IndexerFunc) error {
	k, err := c.kindOf(obj)
	if err != nil {
		return err
	}
	c.World.indices[k.Kind+" "+name] = values
	return nil
}

// Create implements client.Writer.
func (c *Client) Create(ctx context.Context, obj client.Object, opts ...client.CreateOption) error {
	o := (&client.CreateOptions{}).ApplyOptions(opts)
	return c.write(ctx, "create", "", obj, o.FieldManager, func(w *write) (*version, error) { return w.create(w.encode(obj)) })
}

// Update implements client.Writer.
func (c *Client) Update(ctx context.Context, obj client.Object, opts ...client.UpdateOption) error {
	o := (&client.UpdateOptions{}).ApplyOptions(opts)
	return c.update(ctx, "", obj, o.FieldManager)
}

func (c *Client) update(ctx context.Context, sub string, obj client.Object, manager string) error {
	return c.write(ctx, "update", sub, obj, manager, func(w *write) (*version, error) { return w.update(w.encode(obj)) })
}

// Patch implements client.Writer.
func (c *Client) Patch(ctx context.Context, obj client.Object, patch client.Patch, opts ...client.PatchOption) error {
	o := (&client.PatchOptions{}).ApplyOptions(opts)
	if patch.Type() == types.ApplyPatchType {
		return c.applyPatch(ctx, obj, patch, o)
	}
	return c.patch(ctx, "", obj, patch, o.FieldManager)
}

// applyPatch handles a patch of type ApplyPatchType, which is a server-side apply with a JSON body.
func (c *Client) applyPatch(ctx context.Context, obj client.Object, patch client.Patch, o *client.PatchOptions) error {
	data, err := patch.Data(obj)
	if err != nil {
		return err
	}
	intent := &unstructured.Unstructured{}
	if err = utiljson.Unmarshal(data, &intent.Object); err != nil {
		return err
	}
	return c.write(ctx, "apply", "", obj, o.FieldManager, func(w *write) (*version, error) {
		return w.apply(intent, o.Force != nil && *o.Force)
	})
}

func (c *Client) patch(ctx context.Context, sub string, obj client.Object, patch client.Patch, manager string) error {
	data, err := patch.Data(obj)
	if err != nil {
		return err
	}
	if patch.Type() != types.MergePatchType {
		return fmt.Errorf("patch %s: %s is not supported here", obj.GetName(), patch.Type())
	}
	return c.write(ctx, "patch", sub, obj, manager, func(w *write) (*version, error) { return w.patch(data) })
}

// Apply implements client.Writer.
func (c *Client) Apply(ctx context.Context, config runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	o := (&client.ApplyOptions{}).ApplyOptions(opts)
	into, isUnstructured := config.(runtime.Unstructured)
	var sent any = config
	if isUnstructured {
		sent = into.UnstructuredContent()
	}
	content, err := jsonRoundTrip(sent)
	if err != nil {
		return err
	}
	intent := &unstructured.Unstructured{Object: content.(map[string]any)}
	// The response variable starts as the request, because c.write takes the kind and name from it. c.write then stores
	// the resulting object in it.
	response := &unstructured.Unstructured{Object: intent.Object}
	err = c.write(ctx, "apply", "", response, o.FieldManager, func(w *write) (*version, error) {
		return w.apply(intent, o.Force != nil && *o.Force)
	})
	if err != nil {
		return err
	}
	if isUnstructured {
		into.SetUnstructuredContent(response.Object)
		return nil
	}
	raw, err := json.Marshal(response)
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, config)
}

// Delete implements client.Writer.
func (c *Client) Delete(ctx context.Context, obj client.Object, opts ...client.DeleteOption) error {
	o := (&client.DeleteOptions{}).ApplyOptions(opts)
	return c.write(ctx, "delete", "", obj, "", func(w *write) (*version, error) { return nil, w.remove(o) })
}

// write sends a write request and decodes the response into obj. The do function performs the write on the server.
func (c *Client) write(
	ctx context.Context, verb, sub string, obj client.Object, manager string, do func(*write) (*version, error),
) error {
	k, err := c.kindOf(obj)
	if err != nil {
		return err
	}
	w := &write{
		World: c.World, kind: k, verb: verb, id: ID{k.Kind, client.ObjectKeyFromObject(obj)},
		status: sub != "", manager: cmp.Or(manager, c.Manager, "unnamed"),
	}
	return c.send(ctx, fmt.Sprintf("%s %s%s %s", verb, k.Kind, sub, w.id.NamespacedName), func() error {
		response, err := do(w)
		if err != nil || response == nil {
			return err
		}
		return response.copyInto(obj)
	})
}

// encode returns a copy of an object in the form in which the server receives it. For a status write with a typed
// object, it skips the spec, which the server ignores.
func (w *write) encode(obj client.Object) (o *object) {
	if u, ok := obj.(*unstructured.Unstructured); ok {
		o = newObject(u.DeepCopy().Object)
	} else {
		shallow := reflect.New(reflect.TypeOf(obj).Elem())
		shallow.Elem().Set(reflect.ValueOf(obj).Elem())
		if spec := shallow.Elem().FieldByName("Spec"); w.status && spec.IsValid() {
			spec.SetZero()
		}
		shallow.Interface().(client.Object).SetManagedFields(nil)
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(shallow.Interface())
		must(err)
		o = newObject(content)
		o.SetManagedFields(obj.GetManagedFields())
	}
	o.SetGroupVersionKind(w.GroupVersionKind)
	return o
}

// Status implements client.Client.
func (c *Client) Status() client.SubResourceWriter { return &statusClient{client: c} }

type statusClient struct {
	client.SubResourceWriter
	client *Client
}

// Update implements client.SubResourceWriter.
func (s *statusClient) Update(ctx context.Context, obj client.Object, opts ...client.SubResourceUpdateOption) error {
	o := (&client.SubResourceUpdateOptions{}).ApplyOptions(opts)
	return s.client.update(ctx, "/status", obj, o.FieldManager)
}

// Patch implements client.SubResourceWriter.
func (s *statusClient) Patch(ctx context.Context, obj client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
	return s.client.patch(ctx, "/status", obj, patch, "")
}

// SubResource implements client.Client. It supports only pod evictions, and those ignore PodDisruptionBudgets.
func (c *Client) SubResource(string) client.SubResourceClient { return &evictionClient{client: c} }

type evictionClient struct {
	client.SubResourceClient
	client *Client
}

// Create implements client.SubResourceWriter.
func (e *evictionClient) Create(ctx context.Context, pod, eviction client.Object, _ ...client.SubResourceCreateOption) error {
	options := cmp.Or(eviction.(*policyv1.Eviction).DeleteOptions, &metav1.DeleteOptions{})
	return e.client.Delete(ctx, pod, &client.DeleteOptions{Preconditions: options.Preconditions})
}

// Scheme implements client.Client.
func (*Client) Scheme() *runtime.Scheme { return allKinds().scheme }

// RESTMapper implements client.Client.
func (*Client) RESTMapper() meta.RESTMapper { return allKinds().mapper }

// GroupVersionKindFor implements client.Client.
func (c *Client) GroupVersionKindFor(obj runtime.Object) (schema.GroupVersionKind, error) {
	return apiutil.GVKForObject(obj, c.Scheme())
}

// IsObjectNamespaced implements client.Client.
func (c *Client) IsObjectNamespaced(obj runtime.Object) (bool, error) {
	k, err := c.kindOf(obj)
	return err == nil && k.namespaced, err
}

// kindOf returns the kind of an object or a list.
func (c *Client) kindOf(obj runtime.Object) (*kind, error) {
	if k := allKinds().types[reflect.TypeOf(obj)]; k != nil {
		return k, nil
	}
	gvk, err := c.GroupVersionKindFor(obj)
	if err != nil {
		return nil, err
	}
	gvk.Kind = strings.TrimSuffix(gvk.Kind, "List")
	if k, ok := allKinds().kinds[gvk.GroupKind()]; ok {
		return k, nil
	}
	return nil, &meta.NoKindMatchError{GroupKind: gvk.GroupKind(), SearchedVersions: []string{gvk.Version}}
}
