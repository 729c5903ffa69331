package live

import (
	"context"
	"fmt"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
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

// Reader reads the objects that an Application depends on. In the operator, it uses the informer caches and the API
// server. In `kubectl terdut plan`, it uses the user's client.
type Reader struct {
	// Cached reads from the informer cache, which may be stale and omits most objects that lack the operator's label.
	// API sends a request to the API server for every read.
	Cached, API client.Reader
	// Unlabeled reads from a second cache for objects that do not carry the operator's label. It contains the metadata
	// of all Secrets and ConfigMaps, the default ServiceAccounts, the LimitRanges, and the pods of highly available
	// caches.
	Unlabeled client.Reader
	// ClusterWide is true if the operator watches all namespaces. Only then does it have the permission to read the
	// labels of a namespace.
	ClusterWide bool
	Site        site.Settings
	// SiteUnknown is true in `kubectl terdut plan` if the user may not read the operator's site settings. In that case,
	// an empty field in Site does not mean that the setting is unset.
	SiteUnknown bool
	Now         func() time.Time

	Watches *Watches
	Sources *SourceCache
}

// Key returns the object key for the given name in the namespace of the Application.
func Key(app *v1alpha1.Application, name string) client.ObjectKey {
	return client.ObjectKey{Namespace: app.Namespace, Name: name}
}

// LoadChild loads an object that the operator manages for the Application into the snapshot. If wanted is true and the
// cache does not contain the object, it is read from the API server, because it may have just been created or may lack
// the operator's label. If wanted is false, only the cache is checked.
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

// Load reads an object from the first of the readers that has it, and stores it in snap.Objects. If the object does not
// belong to the Application, its reference is also added to snap.Foreign.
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

// Get reads an object from the first of the readers that has it. It returns nil without an error if the object does not
// exist or if its kind is not available in the cluster.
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

// ObjectStore returns the unstructured content of the named ObjectStore, or nil if it does not exist. The result is
// shared with the cache and must not be modified. It is not copied because the status of an ObjectStore grows with the
// number of databases in the namespace.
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

// ListPods lists the pods that match selector in the Application's namespace. It omits pods that the operator blocks
// with a scheduling gate because their Deployment is stopped. The only pods in the informer cache are those of
// RedisFailovers. For all other pods, the given reader must query the API server.
func ListPods(
	ctx context.Context, app *v1alpha1.Application, source client.Reader, selector map[string]string,
) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := source.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels(selector)); err != nil {
		return nil, fmt.Errorf("list the pods with %v: %w", selector, err)
	}
	return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return HasStopGate(&pod.Spec) }), nil
}

// Attempts lists the pods of a Job, directly from the API server.
func (reader *Reader) Attempts(ctx context.Context, app *v1alpha1.Application, job *batchv1.Job) ([]corev1.Pod, error) {
	return ListPods(ctx, app, reader.API, map[string]string{batchv1.ControllerUidLabel: string(job.UID)})
}

// LimitRanges returns the limits of all LimitRanges in the Application's namespace. It returns an empty result if the
// operator lacks the permission to read them.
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

// UsersOf returns the sorted names of the other Applications that refer to the credentials Secret of a managed data
// service. Applications that are being deleted are omitted.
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
