package application

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	tendv1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/tend/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/kinds"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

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

	watches *watches
	sources *sourceCache
}

// newSnapshot returns a snapshot to which nothing has been read yet.
func newSnapshot(settings site.Settings, now time.Time) *render.Inputs {
	return &render.Inputs{
		Site:      settings,
		Now:       now,
		Objects:   map[kinds.Ref]client.Object{},
		Children:  map[kinds.Ref]client.Object{},
		Versions:  map[kinds.Ref]*render.SourceVersion{},
		Keys:      map[kinds.Ref]sets.Set[string]{},
		Foreign:   sets.New[kinds.Ref](),
		Existing:  sets.New[kinds.Ref](),
		Processes: map[kinds.Ref]render.Pods{},
		Claims:    map[string]*render.LiveClaim{},
	}
}

func keyOf(app *v1alpha1.Application, name string) client.ObjectKey {
	return client.ObjectKey{Namespace: app.Namespace, Name: name}
}

// isChild reports whether an object is a child of the Application, or may become one.
func isChild(app *v1alpha1.Application, o client.Object) bool {
	return apply.Controls(app, o) || retention.Owns(app, o)
}

// owned returns one of the objects, or nil if it is missing or not ours.
func owned(snap *render.Inputs, ref kinds.Ref) client.Object {
	if snap.Foreign.Has(ref) {
		return nil
	}
	return snap.Objects[ref]
}

// ownedDeployment is own for a Deployment.
func ownedDeployment(snap *render.Inputs, name string) *appsv1.Deployment {
	d, _ := owned(snap, kinds.Deployment.Named(name)).(*appsv1.Deployment)
	return d
}

// readSnapshot reads what several parts need. For a settled Application it sends no request.
func readSnapshot(ctx context.Context, reader *Reader, app *v1alpha1.Application) (*render.Inputs, error) {
	snap := newSnapshot(reader.Site, reader.Now())
	snap.Retry = status.Forced(app, v1alpha1.Domain)
	if err := readNamespace(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	if err := readExisting(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	if err := readChildren(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	if err := readData(app, snap); err != nil {
		return nil, err
	}
	if err := readProcesses(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	if err := readSources(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	if err := readProviders(ctx, reader, app, snap); err != nil {
		return nil, err
	}
	return snap, nil
}

// readNamespace reads what the labels of the namespace say. Without the right to read them, its name shows a sandbox.
func readNamespace(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	if !reader.ClusterWide {
		snap.Network.Sandbox = strings.HasPrefix(app.Namespace, tendv1alpha1.NamespaceName(""))
		return nil
	}
	namespace := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"}}
	if err := reader.Cached.Get(ctx, client.ObjectKey{Name: app.Namespace}, namespace); err != nil {
		return fmt.Errorf("read the namespace: %w", err)
	}
	snap.Restricted = namespace.Labels["pod-security.kubernetes.io/enforce"] == "restricted"
	snap.Network.Sandbox = namespace.Labels[tendv1alpha1.LabelEnvironment] == "sandbox"
	return nil
}

func readChildren(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) (errs error) {
	load := func(ref kinds.Ref, wanted bool) {
		errs = errors.Join(errs, loadChild(ctx, reader, app, snap, ref, wanted))
	}
	for _, service := range append(spec.Persistent(app), spec.Cache(app)) {
		load(service.Ref, service.Managed)
	}
	for _, p := range spec.Processes(app) {
		load(p.Ref, true)
	}
	if app.Spec.Migration == nil { // one may still run
		load(spec.Migration(app), meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionMigrationReady) != nil)
	}
	return errs
}

func readData(app *v1alpha1.Application, snap *render.Inputs) (errs error) {
	for ref := range snap.Objects {
		if ref.Kind == kinds.Claim && owned(snap, ref) != nil {
			var claim *render.LiveClaim
			errs = errors.Join(errs, decode(owned(snap, ref), &claim))
			snap.Claims[ref.Name] = claim
		}
	}
	return errors.Join(errs,
		decode(owned(snap, spec.Database(app).Ref), &snap.Database),
		decode(owned(snap, spec.Queue(app).Ref), &snap.Queue))
}

func readProcesses(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs) error {
	refs := sets.New[kinds.Ref]()
	for _, p := range spec.Processes(app) {
		refs.Insert(p.Ref)
	}
	for ref := range snap.Existing {
		isJob := ref.Kind == kinds.CronJob && ref != spec.VolumeSchedule(app)
		if isJob || ref.Kind == kinds.Deployment && ref.Name != spec.Cache(app).Name {
			refs.Insert(ref)
		}
	}
	for ref := range refs {
		if err := readProcess(ctx, reader, app, snap, ref, reader.Cached); err != nil {
			return err
		}
	}
	return nil
}

// readProcess sets the facts about a process, and loads it from the readers unless that was done.
func readProcess(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, ref kinds.Ref, readers ...client.Reader) error {
	if _, loaded := snap.Objects[ref]; !loaded {
		if err := loadObject(ctx, reader, app, snap, ref, readers...); err != nil {
			return err
		}
	}
	var existing render.Pods
	existing.CronJob, _ = owned(snap, ref).(*batchv1.CronJob)
	if ref.Kind == kinds.Deployment {
		if err := readDeployment(ctx, reader, app, snap, ref.Name, &existing); err != nil {
			return err
		}
	}
	snap.SetPods(app, ref, existing)
	return nil
}

// readDeployment fills in a Deployment, its Service and its external autoscaler.
func readDeployment(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, name string, existing *render.Pods) error {
	service, autoscalers := &corev1.Service{}, &autoscalingv2.HorizontalPodAutoscalerList{}
	if err := errors.Join(
		client.IgnoreNotFound(reader.Cached.Get(ctx, keyOf(app, name), service)),
		reader.Cached.List(ctx, autoscalers, client.InNamespace(app.Namespace), client.MatchingFields{byTarget: name}),
	); err != nil {
		return fmt.Errorf("read what surrounds Deployment %s: %w", name, err)
	}
	existing.Deployment = ownedDeployment(snap, name)
	if isChild(app, service) {
		existing.Service = service
	}
	for i := range autoscalers.Items {
		if hpa := &autoscalers.Items[i]; !isChild(app, hpa) {
			existing.Autoscaler = max(existing.Autoscaler, hpa.Name) // the same one in any order
		} else {
			existing.HasOwnAutoscaler = true
		}
	}
	return nil
}

// loadObject adds an object to the state.
func loadObject(ctx context.Context, reader *Reader, app *v1alpha1.Application, snap *render.Inputs, ref kinds.Ref, readers ...client.Reader) error {
	o, err := getObject(ctx, reader, app, ref, readers...)
	snap.Objects[ref] = o
	if o != nil && !isChild(app, o) {
		snap.Foreign.Insert(ref)
	}
	return err
}

// getObject returns an object from the first reader that has it, or nil if none has or its kind is not installed.
func getObject(ctx context.Context, reader *Reader, app *v1alpha1.Application, ref kinds.Ref, readers ...client.Reader) (client.Object, error) {
	if installed, err := reader.watches.ensure(ctx, ref.Kind); !installed {
		return nil, err
	}
	for _, from := range readers {
		o := newObject(ref.Kind)
		if err := from.Get(ctx, keyOf(app, ref.Name), o); err == nil {
			return o, nil
		} else if !apierrors.IsNotFound(err) && !apply.NotServed(err) {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
	}
	return nil, nil
}

// decode sets a pointer to an unstructured object as a struct. For nil, it does nothing.
func decode[T any](o client.Object, out **T) error {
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

// listPods returns the pods with the labels. Only those of highly available caches are cached.
func listPods(ctx context.Context, app *v1alpha1.Application, from client.Reader, selector map[string]string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := from.List(ctx, list, client.InNamespace(app.Namespace), client.MatchingLabels(selector)); err != nil {
		return nil, fmt.Errorf("list the pods with %v: %w", selector, err)
	}
	return list.Items, nil
}

// usersOf returns the sorted names of the other Applications that use the credentials of a service.
func usersOf(ctx context.Context, reader *Reader, app *v1alpha1.Application, service spec.DataService) (names []string, err error) {
	apps := &v1alpha1.ApplicationList{}
	if err = reader.Cached.List(ctx, apps, client.InNamespace(app.Namespace), readersOf(kinds.Secret.Named(service.ManagedSecret))); err != nil {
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
