package application

import (
	"context"
	"errors"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
)

// state is what one reconcile has read.
type state struct {
	app    *v1alpha1.Application
	inputs render.Inputs
	// objects has the children whose spec or status matters, ours or not; nil for those that do not
	// exist. They are written only in the version that was read, and updated by a write.
	objects map[render.Ref]client.Object
}

func newState(app *v1alpha1.Application) *state {
	return &state{app: app, objects: map[render.Ref]client.Object{}, inputs: render.Inputs{Foreign: sets.New[render.Ref]()}}
}

func (s *state) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: s.app.Namespace, Name: name}
}

// isOurs reports whether an object is a child of the Application, or may become one.
func (s *state) isOurs(o client.Object) bool {
	return apply.Controls(s.app, o) || retention.Owns(s.app, o)
}

// own returns one of the objects, or nil if it is missing or not ours.
func (s *state) own(ref render.Ref) client.Object {
	if s.inputs.Foreign.Has(ref) {
		return nil
	}
	return s.objects[ref]
}

// deployment is own for a Deployment.
func (s *state) deployment(name string) *appsv1.Deployment {
	d, _ := s.own(render.Deployment.Named(name)).(*appsv1.Deployment)
	return d
}

// read returns the state of an Application. For a settled one it sends no request.
func (r *Reconciler) read(ctx context.Context, app *v1alpha1.Application) (*state, error) {
	s := newState(app)
	s.inputs.Site, s.inputs.Now = r.Site, r.Status.Now()
	for _, step := range []func(context.Context, *state) error{r.readChildren, r.readData, r.readWorkload, r.readSources} {
		if err := step(ctx, s); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (r *Reconciler) readChildren(ctx context.Context, s *state) (errs error) {
	load := func(ref render.Ref, wanted bool) {
		switch {
		case wanted: // the cache lacks new objects, and those without our label
			errs = errors.Join(errs, r.load(ctx, s, ref, r.Client, r.Live))
		case r.watches.has(ref.Kind):
			errs = errors.Join(errs, r.load(ctx, s, ref, r.Client))
		}
	}
	for _, service := range render.DataServices(s.app) {
		load(service.Ref, service.Managed)
	}
	load(render.Deployment.Named(s.app.Name), s.app.Spec.Workload != nil)
	load(render.HTTPRoute.Named(s.app.Name), s.app.Spec.Route != nil)
	load(render.AlertSource.Named(s.app.Name), s.app.Spec.OnCall != nil)
	s.inputs.Workload.Live, s.inputs.Cache.Live = s.deployment(s.app.Name), s.deployment(render.Cache(s.app).Name)
	return errs
}

func (r *Reconciler) readData(ctx context.Context, s *state) error {
	in, database := &s.inputs, render.Database(s.app)
	var databaseErr, queueErr, cacheErr, storeErr error
	in.Database, databaseErr = decode[render.LiveData[render.ClusterSpec]](s.own(database.Ref))
	in.Queue, queueErr = decode[render.LiveData[render.RabbitmqSpec]](s.own(render.Queue(s.app).Ref))
	in.CacheClients, cacheErr = r.usersOf(ctx, s.app, render.Cache(s.app))
	if database.Managed && r.Site.BackupStore != "" {
		var store client.Object
		store, storeErr = r.get(ctx, s, render.ObjectStore.Named(r.Site.BackupStore), r.Client)
		in.BackupStoreExists = store != nil
	}
	return errors.Join(databaseErr, queueErr, cacheErr, storeErr)
}

func (r *Reconciler) readWorkload(ctx context.Context, s *state) error {
	account, service, autoscalers := &corev1.ServiceAccount{}, &corev1.Service{}, &autoscalingv2.HorizontalPodAutoscalerList{}
	if err := errors.Join(
		client.IgnoreNotFound(r.Unlabeled.Get(ctx, s.key("default"), account)),
		client.IgnoreNotFound(r.Client.Get(ctx, s.key(s.app.Name), service)),
		r.Client.List(ctx, autoscalers, client.InNamespace(s.app.Namespace), client.MatchingFields{byTarget: s.app.Name}),
	); err != nil {
		return fmt.Errorf("read what surrounds the workload: %w", err)
	}
	s.inputs.PullSecrets = account.ImagePullSecrets
	if s.isOurs(service) {
		s.inputs.Service = service
	}
	for i := range autoscalers.Items {
		if hpa := &autoscalers.Items[i]; !s.isOurs(hpa) {
			s.inputs.Autoscaler = max(s.inputs.Autoscaler, hpa.Name) // the same one in any order
		}
	}
	return nil
}

// readSources reads the Secrets and ConfigMaps of the pods. Only their keys and hashes leave it.
func (r *Reconciler) readSources(ctx context.Context, s *state) error {
	in, all := &s.inputs, values{}
	workload, valkey, format02 := render.WorkloadUses(s.app), render.CacheUses(s.app), render.SecretsOfFormat02(s.app, in.Workload.Live)
	uses := slices.Concat(workload, valkey, format02)
	for _, use := range uses {
		if _, done := all[use.Ref]; done {
			continue
		}
		data, err := r.sources.get(ctx, use.Kind, s.key(use.Name))
		if err != nil {
			return fmt.Errorf("read %s: %w", use.Ref, err)
		}
		all[use.Ref] = data
	}
	in.Keys = all.keys(uses)
	var workloadErr, format02Err, cacheErr error
	in.Workload.Hash, workloadErr = all.hash(workload, s.key(s.app.Name))
	in.Workload.Hash02, format02Err = all.hash(format02, s.key(s.app.Name))
	in.Cache.Hash, cacheErr = all.hash(valkey, s.key(render.Cache(s.app).Name))
	return errors.Join(workloadErr, format02Err, cacheErr)
}

// load adds an object to the state.
func (r *Reconciler) load(ctx context.Context, s *state, ref render.Ref, readers ...client.Reader) error {
	o, err := r.get(ctx, s, ref, readers...)
	if s.objects[ref] = o; o != nil && !s.isOurs(o) {
		s.inputs.Foreign.Insert(ref)
	}
	return err
}

// get returns an object from the first reader that has it, or nil if none has or its kind is not installed.
func (r *Reconciler) get(ctx context.Context, s *state, ref render.Ref, readers ...client.Reader) (client.Object, error) {
	if installed, err := r.watches.ensure(ctx, ref.Kind); !installed {
		return nil, err
	}
	for _, reader := range readers {
		o, _ := cachedAs(ref.Kind)
		if err := reader.Get(ctx, s.key(ref.Name), o); err == nil {
			return o, nil
		} else if !apierrors.IsNotFound(err) && !apply.NotServed(err) {
			return nil, fmt.Errorf("read %s: %w", ref, err)
		}
	}
	return nil, nil
}

// decode returns an unstructured object as a struct, or nil for nil.
func decode[T any](o client.Object) (*T, error) {
	u, ok := o.(*unstructured.Unstructured)
	if !ok {
		return nil, nil
	}
	out := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, out); err != nil {
		return nil, fmt.Errorf("decode %s %s: %w", u.GetKind(), u.GetName(), err)
	}
	return out, nil
}

// usersOf returns the sorted names of the other Applications that use the credentials of a service.
func (r *Reconciler) usersOf(ctx context.Context, app *v1alpha1.Application, service render.DataService) (names []string, err error) {
	apps := &v1alpha1.ApplicationList{}
	if err = r.Client.List(ctx, apps, client.InNamespace(app.Namespace), readersOf(render.Secret.Named(service.ManagedSecret))); err != nil {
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
