package live

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// Reader reads from the operator's caches and the API server, or for a plan with the client of a user.
type Reader struct {
	// Cached may be stale, and lacks most objects without our label. API sends a request for each read.
	Cached, API client.Reader
	// Unlabeled reads the cached metadata of all Secrets and ConfigMaps, the default ServiceAccounts, the LimitRanges,
	// and the pods of highly available caches.
	Unlabeled client.Reader
	// ClusterWide is true if all namespaces are watched. Only then are there rights to read their labels.
	ClusterWide bool
	Site        site.Settings
	// SiteUnknown is true in the plan of a user who cannot read the settings. An empty setting then says nothing.
	SiteUnknown bool
	Now         func() time.Time

	Watches *Watches
	Sources *SourceCache
}

// Key returns the key of an object in the namespace of the Application.
func Key(app *v1alpha1.Application, name string) client.ObjectKey {
	return client.ObjectKey{Namespace: app.Namespace, Name: name}
}

// LoadChild adds a child to the snapshot. A wanted child is read live if the cache lacks it: it may be new, or lack our
// label.
func (reader *Reader) LoadChild(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, ref kinds.Ref, wanted bool,
) error {
	switch {
	case wanted:
		return reader.Load(ctx, app, snap, ref, reader.Cached, reader.API)
	case reader.Watches.Has(ref.Kind):
		return reader.Load(ctx, app, snap, ref, reader.Cached)
	}
	return nil
}

// Load adds an object to the snapshot, from the first reader that has it, and notes if it has another owner.
func (reader *Reader) Load(
	ctx context.Context, app *v1alpha1.Application, snap *Snapshot, ref kinds.Ref, readers ...client.Reader,
) error {
	o, err := reader.Get(ctx, app, ref, readers...)
	snap.Objects[ref] = o
	if o != nil && !IsChild(app, o) {
		snap.Foreign.Insert(ref)
	}
	return err
}

// Get returns an object from the first reader that has it, or nil if none has or its kind is not installed.
func (reader *Reader) Get(
	ctx context.Context, app *v1alpha1.Application, ref kinds.Ref, readers ...client.Reader,
) (client.Object, error) {
	if installed, err := reader.Watches.Ensure(ctx, ref.Kind); !installed {
		return nil, err
	}
	for _, source := range readers {
		o := NewObject(ref.Kind)
		if err := source.Get(ctx, Key(app, ref.Name), o); err == nil {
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

// ListPods returns the pods with the labels, except those that the stop gate keeps from running.
// Only the pods of highly available caches are cached.
func ListPods(
	ctx context.Context, app *v1alpha1.Application, source client.Reader, selector map[string]string,
) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := source.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels(selector)); err != nil {
		return nil, fmt.Errorf("list the pods with %v: %w", selector, err)
	}
	return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return HasStopGate(&pod.Spec) }), nil
}

// LimitRanges returns the rules of all LimitRanges in the namespace. Without the right to read them, it returns none.
func (reader *Reader) LimitRanges(ctx context.Context, app *v1alpha1.Application) (rules []corev1.LimitRangeItem, err error) {
	watched, err := reader.Watches.Ensure(ctx, kinds.LimitRange)
	if !watched {
		return nil, err
	}
	list := &corev1.LimitRangeList{}
	if err = reader.Unlabeled.List(ctx, list, client.InNamespace(app.Namespace)); err != nil {
		return nil, fmt.Errorf("list the LimitRanges: %w", err)
	}
	for i := range list.Items {
		rules = append(rules, list.Items[i].Spec.Limits...)
	}
	return rules, nil
}

// UsersOf returns the sorted names of the other Applications that use the credentials of a service.
func (reader *Reader) UsersOf(
	ctx context.Context, app *v1alpha1.Application, service spec.DataService,
) (names []string, err error) {
	apps := &v1alpha1.ApplicationList{}
	usingCredentials := UsingSource(kinds.Secret.Named(service.ManagedSecret))
	if err = reader.Cached.List(ctx, apps, client.InNamespace(app.Namespace), usingCredentials); err != nil {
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
