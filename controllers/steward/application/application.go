// Package application reconciles Applications: it reads the cluster, renders the children, applies
// those whose needs are met, prunes the rest, and reports what it observes.
package application

import (
	"context"
	"errors"
	"time"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/render"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/retention"
)

// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/status,verbs=update
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services;serviceaccounts;configmaps;persistentvolumeclaims,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=secrets,verbs=get;list;watch;create;patch
// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=list;watch
// +kubebuilder:rbac:groups=autoscaling,resources=horizontalpodautoscalers,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=policy,resources=poddisruptionbudgets,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=networking.k8s.io,resources=networkpolicies,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=clusters;databases;scheduledbackups,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=postgresql.cnpg.io,resources=backups,verbs=get;create;patch;delete
// +kubebuilder:rbac:groups=databases.spotahome.com,resources=redisfailovers,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=batch,resources=jobs;cronjobs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=rabbitmq.com,resources=rabbitmqclusters,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=monitoring.coreos.com,resources=servicemonitors;podmonitors;prometheusrules;alertmanagerconfigs,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutalertsources,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
// +kubebuilder:rbac:groups=barmancloud.cnpg.io,resources=objectstores,verbs=list;watch

// pollInterval is the time between two looks at what is not watched, such as a kind that is not installed.
const pollInterval = 15 * time.Second

// Reconciler reconciles Applications. All exported fields but Site are required.
type Reconciler struct {
	Client client.Client
	Live   client.Reader
	// Unlabeled reads the cached metadata of all Secrets and ConfigMaps, the default ServiceAccounts, and the
	// pods of highly available caches.
	Unlabeled client.Reader
	Applier   *apply.Applier
	Status    *status.Reporter
	Site      render.Site
	// ClusterWide is true if all namespaces are watched. Only then are there rights to watch their labels.
	ClusterWide bool

	watches *watches
	sources *sourceCache
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app := &v1alpha1.Application{}
	if err := r.Client.Get(ctx, req.NamespacedName, app); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(app)
	switch {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, app))
	case w.Paused():
		return w.Pause(ctx)
	}
	if err := w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	s, err := r.read(ctx, app)
	if err != nil {
		return w.Finish(ctx, err)
	}
	s.inputs.Migration.Retry = w.Forced()
	children := render.Render(app, s.inputs)
	retainErr := r.retain(ctx, w, s)
	results := r.apply(ctx, w, s, children)
	pruneErr := r.prune(ctx, w, s, results)
	rescheduleErr := r.reschedule(ctx, w, s)
	if results.stale() {
		return w.Finish(ctx, status.ErrStale)
	}
	found := r.observe(ctx, w, s, results, errors.Join(retainErr, pruneErr, rescheduleErr, r.adopt(ctx, w, s)))
	return w.Finish(ctx, found.Err, found.Conditions...)
}

// finalize lets a migration end, and deletes or retains the data. Everything else is left to the garbage collector.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, app *v1alpha1.Application) error {
	if !w.HasFinalizer() {
		return nil
	}
	if err := w.Refresh(ctx); err != nil {
		return err
	}
	app.Status.Phase = "Deleting"
	s := newState(app)
	if err := r.endMigration(ctx, s); err != nil {
		return status.On(err, v1alpha1.ConditionReady)
	}
	for _, service := range render.Persistent(app) {
		if err := r.load(ctx, s, service.Ref, r.Live); err != nil {
			return err
		}
	}
	if waits := r.retain(ctx, w, s); waits != nil {
		return status.On(waits, v1alpha1.ConditionReady)
	}
	return w.RemoveFinalizer(ctx)
}

// retain takes back the data that is wanted, and deletes or retains the rest.
func (r *Reconciler) retain(ctx context.Context, w *status.Writer, s *state) (errs error) {
	keeper := retention.Keeper{App: s.app, Status: w}
	s.app.Status.Retained = nil
	for _, service := range render.Persistent(s.app) {
		switch data := s.own(service.Ref); {
		case data == nil:
		case service.Managed && !w.Deleting():
			errs = errors.Join(errs, keeper.TakeBack(ctx, service, data))
		case !retention.IsRetained(data) && render.Held(s.app, s.inputs):
		default:
			users, err := r.usersOf(ctx, s.app, service)
			if err == nil {
				err = keeper.DeleteOrRetain(ctx, service, data, users)
			}
			if errs = errors.Join(errs, status.RetryAfter(err, pollInterval)); err == nil {
				s.app.Status.Retained = append(s.app.Status.Retained, service.String())
			}
		}
	}
	return errors.Join(errs, r.monitorRetained(ctx, s))
}
