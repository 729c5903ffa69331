package live

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// PollInterval is the time between two looks at what is not watched, such as a kind that is not installed.
const PollInterval = 15 * time.Second

// Reader reads from the operator's caches and the API server, or for a plan with the client of a user.
type Reader struct {
	// Cached may be stale, and lacks most objects without our label. API sends a request for each read.
	Cached, API client.Reader
	// Unlabeled reads the cached metadata of all Secrets and ConfigMaps, the default ServiceAccounts, and the
	// pods of highly available caches.
	Unlabeled client.Reader
	// ClusterWide is true if all namespaces are watched. Only then are there rights to read their labels.
	ClusterWide bool
	Site        site.Settings
	Now         func() time.Time

	Watches *Watches
	Sources *SourceCache
}

func Key(app *v1alpha1.Application, name string) client.ObjectKey {
	return client.ObjectKey{Namespace: app.Namespace, Name: name}
}

// LoadChild adds a child to the snapshot. A wanted child is read live if the cache lacks it: it may be new, or lack our label.
func (reader *Reader) LoadChild(ctx context.Context, app *v1alpha1.Application, snap *Snapshot, ref kinds.Ref, wanted bool) error {
	switch {
	case wanted:
		return reader.Load(ctx, app, snap, ref, reader.Cached, reader.API)
	case reader.Watches.Has(ref.Kind):
		return reader.Load(ctx, app, snap, ref, reader.Cached)
	}
	return nil
}

// Load adds an object to the state.
func (reader *Reader) Load(ctx context.Context, app *v1alpha1.Application, snap *Snapshot, ref kinds.Ref, readers ...client.Reader) error {
	o, err := reader.Get(ctx, app, ref, readers...)
	snap.Objects[ref] = o
	if o != nil && !IsChild(app, o) {
		snap.Foreign.Insert(ref)
	}
	return err
}

// Get returns an object from the first reader that has it, or nil if none has or its kind is not installed.
func (reader *Reader) Get(ctx context.Context, app *v1alpha1.Application, ref kinds.Ref, readers ...client.Reader) (client.Object, error) {
	if installed, err := reader.Watches.Ensure(ctx, ref.Kind); !installed {
		return nil, err
	}
	for _, from := range readers {
		o := NewObject(ref.Kind)
		if err := from.Get(ctx, Key(app, ref.Name), o); err == nil {
			return o, nil
		} else if !apierrors.IsNotFound(err) && !apply.NotServed(err) {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
	}
	return nil, nil
}

// ObjectStore returns the content of an ObjectStore, or nil. It is no copy, because its status grows with
// the databases of the namespace.
func (reader *Reader) ObjectStore(ctx context.Context, app *v1alpha1.Application, name string) (map[string]any, error) {
	if installed, err := reader.Watches.Ensure(ctx, kinds.ObjectStore); !installed {
		return nil, err
	}
	store := NewObject(kinds.ObjectStore)
	if err := reader.Cached.Get(ctx, Key(app, name), store, client.UnsafeDisableDeepCopy); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return store.(*unstructured.Unstructured).Object, nil
}

// ListPods returns the pods with the labels. Only those of highly available caches are cached.
func ListPods(ctx context.Context, app *v1alpha1.Application, from client.Reader, selector map[string]string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := from.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels(selector)); err != nil {
		return nil, fmt.Errorf("list the pods with %v: %w", selector, err)
	}
	return list.Items, nil
}

// UsersOf returns the sorted names of the other Applications that use the credentials of a service.
func (reader *Reader) UsersOf(ctx context.Context, app *v1alpha1.Application, service spec.DataService) (names []string, err error) {
	apps := &v1alpha1.ApplicationList{}
	if err = reader.Cached.List(ctx, apps, client.InNamespace(app.Namespace), UsingSource(kinds.Secret.Named(service.ManagedSecret))); err != nil {
		return nil, fmt.Errorf("find the users of %s: %w", service.Ref, err)
	}
	for i := range apps.Items {
		if user := &apps.Items[i]; user.Name != app.Name && user.DeletionTimestamp == nil {
			names = append(names, user.Name)
		}
	}
	slices.Sort(names)
	return names, nil
}

// Decode sets a pointer to an unstructured object as a struct. For nil, it does nothing.
func Decode[T any](o client.Object, out **T) error {
	u, ok := o.(*unstructured.Unstructured)
	if !ok {
		return nil
	}
	*out = new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, *out); err != nil {
		return fmt.Errorf("decode %s %s: %w", u.GetKind(), u.GetName(), err)
	}
	return nil
}

// NewObject returns an empty object in the form in which a kind is cached.
func NewObject(kind *kinds.Kind) client.Object {
	switch kind.Form {
	case kinds.Typed:
		return newTyped(kind.GroupVersionKind).(client.Object)
	case kinds.Metadata:
		return MetadataOf(kind)
	}
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(kind.GroupVersionKind)
	return object
}

// NewList returns an empty list in the form in which a kind is cached.
func NewList(kind *kinds.Kind) client.ObjectList {
	listKind := kind.GroupVersion().WithKind(kind.Kind + "List")
	var list client.ObjectList
	switch kind.Form {
	case kinds.Typed:
		return newTyped(listKind).(client.ObjectList)
	case kinds.Unstructured:
		list = &unstructured.UnstructuredList{}
	case kinds.Metadata:
		list = &metav1.PartialObjectMetadataList{}
	}
	list.GetObjectKind().SetGroupVersionKind(listKind)
	return list
}

// newTyped returns an empty object of a kind of Kubernetes.
func newTyped(kind schema.GroupVersionKind) runtime.Object {
	object, err := clientgoscheme.Scheme.New(kind)
	utilruntime.Must(err)
	return object
}

func MetadataOf(kind *kinds.Kind) *metav1.PartialObjectMetadata {
	o := &metav1.PartialObjectMetadata{}
	o.SetGroupVersionKind(kind.GroupVersionKind)
	return o
}
