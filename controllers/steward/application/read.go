package application

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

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
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/drill"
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
	// existing has the objects of [render.Inputs.Existing]. All but revisions belong to the cache.
	existing map[render.Ref]client.Object
	facts    decide.Facts
	// drill is the step that restore drills have taken.
	drill drill.Decision
	// records are the revisions that have to be written.
	records []render.Record
	// versions has the Secrets and ConfigMaps that were read, and uses what pods read of them.
	versions map[render.Ref]*sourceVersion
	uses     []render.Use
}

func newState(app *v1alpha1.Application) *state {
	return &state{
		app:      app,
		objects:  map[render.Ref]client.Object{},
		existing: map[render.Ref]client.Object{},
		versions: map[render.Ref]*sourceVersion{},
		inputs: render.Inputs{
			Foreign:   sets.New[render.Ref](),
			Existing:  sets.New[render.Ref](),
			Processes: map[render.Ref]render.Pods{},
			Claims:    map[string]*render.LiveData[corev1.PersistentVolumeClaimSpec]{},
		},
	}
}

func (s *state) keyOf(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: s.app.Namespace, Name: name}
}

// isChild reports whether an object is a child of the Application, or may become one.
func (s *state) isChild(o client.Object) bool {
	return apply.Controls(s.app, o) || retention.Owns(s.app, o)
}

// owned returns one of the objects, or nil if it is missing or not ours.
func (s *state) owned(ref render.Ref) client.Object {
	if s.inputs.Foreign.Has(ref) {
		return nil
	}
	return s.objects[ref]
}

// ownedDeployment is own for a Deployment.
func (s *state) ownedDeployment(name string) *appsv1.Deployment {
	d, _ := s.owned(render.Deployment.Named(name)).(*appsv1.Deployment)
	return d
}

// read returns the state of an Application. For a settled one it sends no request. retry is [render.Inputs.Retry].
func (r *Reconciler) read(ctx context.Context, app *v1alpha1.Application, retry bool) (*state, error) {
	s := newState(app)
	s.inputs.Site = r.Site
	s.inputs.Now = r.Status.Now()
	s.inputs.Retry = retry
	steps := []func(context.Context, *state) error{
		r.readNamespace, r.readExisting, r.readChildren, r.readData, r.readNodes, r.readUpgrade, r.readBackups, r.readNetwork,
		r.readProcesses, r.readRevisions, r.readMigration, r.readSources, r.readSaved, r.readProviders,
		r.readRuns, r.readScaledObjects,
		r.readRoute,
		r.readVolume, r.readRequestedBackup, r.readFailedBootstrap,
		r.refreshRevisions, r.readEarlier, r.readFacts,
	}
	for _, step := range steps {
		if err := step(ctx, s); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// readNamespace reads what the labels of the namespace say. Without the right to read them, its name shows a sandbox.
func (r *Reconciler) readNamespace(ctx context.Context, s *state) error {
	if !r.ClusterWide {
		s.inputs.Network.Sandbox = strings.HasPrefix(s.app.Namespace, tendv1alpha1.NamespaceName(""))
		return nil
	}
	namespace := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Namespace"}}
	if err := r.Client.Get(ctx, client.ObjectKey{Name: s.app.Namespace}, namespace); err != nil {
		return fmt.Errorf("read the namespace: %w", err)
	}
	s.inputs.Restricted = namespace.Labels["pod-security.kubernetes.io/enforce"] == "restricted"
	s.inputs.Network.Sandbox = namespace.Labels[tendv1alpha1.LabelEnvironment] == "sandbox"
	return nil
}

func (r *Reconciler) readChildren(ctx context.Context, s *state) (errs error) {
	load := func(ref render.Ref, wanted bool) {
		switch {
		case wanted: // the cache lacks new objects, and those without our label
			errs = errors.Join(errs, r.loadObject(ctx, s, ref, r.Client, r.Live))
		case r.watches.has(ref.Kind):
			errs = errors.Join(errs, r.loadObject(ctx, s, ref, r.Client))
		}
	}
	for _, service := range append(render.Persistent(s.app), render.Cache(s.app)) {
		load(service.Ref, service.Managed)
	}
	for _, p := range render.Processes(s.app) {
		load(p.Ref, true)
	}
	if s.app.Spec.Migration == nil { // one may still run
		load(render.Migration(s.app), meta.FindStatusCondition(s.app.Status.Conditions, v1alpha1.ConditionMigrationReady) != nil)
	}
	for _, database := range render.LogicalDatabases(s.app) {
		load(database.Ref, true)
	}
	load(render.AlertSource.Named(s.app.Name), s.app.Spec.OnCall != nil)
	return errs
}

func (r *Reconciler) readData(ctx context.Context, s *state) (errs error) {
	in, database, cache := &s.inputs, render.Database(s.app), render.Cache(s.app)
	in.Cache.Deployment = s.ownedDeployment(cache.Name)
	for ref := range s.objects {
		if ref.Kind == render.Claim && s.owned(ref) != nil {
			var claim *render.LiveData[corev1.PersistentVolumeClaimSpec]
			errs = errors.Join(errs, decode(s.owned(ref), &claim))
			in.Claims[ref.Name] = claim
		}
	}
	in.LogicalDatabases = map[string]*render.LiveData[struct{}]{}
	for _, logical := range render.LogicalDatabases(s.app) {
		var existing *render.LiveData[struct{}]
		errs = errors.Join(errs, decode(s.owned(logical.Ref), &existing))
		in.LogicalDatabases[logical.Name] = existing
	}
	return errors.Join(errs,
		decode(s.owned(database.Ref), &in.Database),
		decode(s.owned(render.Queue(s.app).Ref), &in.Queue),
		decode(s.owned(render.RedisFailover.Named(cache.Name)), &in.Failover))
}

func (r *Reconciler) readProcesses(ctx context.Context, s *state) error {
	account := &corev1.ServiceAccount{}
	if err := r.Unlabeled.Get(ctx, s.keyOf("default"), account); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the default ServiceAccount: %w", err)
	}
	s.inputs.PullSecrets = account.ImagePullSecrets
	refs := sets.New[render.Ref]()
	for _, p := range render.Processes(s.app) {
		refs.Insert(p.Ref)
	}
	for ref := range s.inputs.Existing {
		isJob := ref.Kind == render.CronJob && ref != render.VolumeSchedule(s.app)
		if isJob || ref.Kind == render.Deployment && ref.Name != render.Cache(s.app).Name {
			refs.Insert(ref)
		}
	}
	for ref := range refs {
		if err := r.readProcess(ctx, s, ref, r.Client); err != nil {
			return err
		}
	}
	return nil
}

// readProcess sets the facts about a process, and loads it from the readers unless that was done.
func (r *Reconciler) readProcess(ctx context.Context, s *state, ref render.Ref, readers ...client.Reader) error {
	if _, loaded := s.objects[ref]; !loaded {
		if err := r.loadObject(ctx, s, ref, readers...); err != nil {
			return err
		}
	}
	var existing render.Pods
	existing.CronJob, _ = s.owned(ref).(*batchv1.CronJob)
	if ref.Kind == render.Deployment {
		if err := r.readDeployment(ctx, s, ref.Name, &existing); err != nil {
			return err
		}
	}
	s.inputs.SetPods(s.app, ref, existing)
	return nil
}

// readDeployment fills in a Deployment, its Service and its external autoscaler.
func (r *Reconciler) readDeployment(ctx context.Context, s *state, name string, existing *render.Pods) error {
	service, autoscalers := &corev1.Service{}, &autoscalingv2.HorizontalPodAutoscalerList{}
	if err := errors.Join(
		client.IgnoreNotFound(r.Client.Get(ctx, s.keyOf(name), service)),
		r.Client.List(ctx, autoscalers, client.InNamespace(s.app.Namespace), client.MatchingFields{byTarget: name}),
	); err != nil {
		return fmt.Errorf("read what surrounds Deployment %s: %w", name, err)
	}
	existing.Deployment = s.ownedDeployment(name)
	if s.isChild(service) {
		existing.Service = service
	}
	for i := range autoscalers.Items {
		if hpa := &autoscalers.Items[i]; !s.isChild(hpa) {
			existing.Autoscaler = max(existing.Autoscaler, hpa.Name) // the same one in any order
		} else {
			existing.HasOwnAutoscaler = true
		}
	}
	return nil
}

// loadObject adds an object to the state.
func (r *Reconciler) loadObject(ctx context.Context, s *state, ref render.Ref, readers ...client.Reader) error {
	o, err := r.getObject(ctx, s, ref, readers...)
	if s.objects[ref] = o; o != nil && !s.isChild(o) {
		s.inputs.Foreign.Insert(ref)
	}
	return err
}

// getObject returns an object from the first reader that has it, or nil if none has or its kind is not installed.
func (r *Reconciler) getObject(ctx context.Context, s *state, ref render.Ref, readers ...client.Reader) (client.Object, error) {
	if installed, err := r.watches.ensure(ctx, ref.Kind); !installed {
		return nil, err
	}
	for _, from := range readers {
		o := newObject(ref.Kind)
		if err := from.Get(ctx, s.keyOf(ref.Name), o); err == nil {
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
func (s *state) listPods(ctx context.Context, from client.Reader, selector map[string]string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	if err := from.List(ctx, list, client.InNamespace(s.app.Namespace), client.MatchingLabels(selector)); err != nil {
		return nil, fmt.Errorf("list the pods with %v: %w", selector, err)
	}
	return list.Items, nil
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
