// Package application contains the controller for Applications. It calls the parts (the packages under steward/parts)
// in the right order, and writes the child objects that they render.
//
// Start with converge in converge.go, which shows the phases of a reconcile. read.go, render.go and observe.go each
// list the parts for one phase, and execute.go and write.go apply the result.
//
// Two invariants protect users' services. First, nothing is applied or pruned if the read phase fails. Second, a child
// that has to wait must still be rendered, with SkipApply set, because a child that is not rendered is normally pruned.
package application

import (
	"context"
	"errors"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/decide"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/live"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/database"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/migration"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/parts/monitoring"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/rollout"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/site"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/spec"
)

// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/status,verbs=update
// +kubebuilder:rbac:groups=platform.steward.sh,resources=applications/finalizers,verbs=update
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch

// Reconciler reconciles Applications. All exported fields except Site are required.
type Reconciler struct {
	Client client.Client
	Live   client.Reader
	// Unlabeled reads from a second cache, which is not limited to objects with the operator's label. That cache holds
	// the metadata of all Secrets and ConfigMaps, the default ServiceAccounts, the LimitRanges, and the pods of the
	// Applications' highly available Redis caches.
	Unlabeled client.Reader
	Applier   *apply.Applier
	Status    *status.Reporter
	Site      site.Settings
	// ClusterWide is true if the operator watches all namespaces. Only then does it have permission to watch the labels
	// of Namespace objects.
	ClusterWide bool
	// Namespaces lists the watched namespaces if ClusterWide is false.
	Namespaces []string

	reader *live.Reader

	outdated outdatedKinds
	fitting  fittingSpecs
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	app, err := r.getApplication(ctx, req.NamespacedName)
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(app)
	switch {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, app))
	case w.Paused():
		return w.Pause(ctx)
	}
	if err = w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	if problem := r.fitting.check(app); problem != nil {
		return w.Finish(ctx, r.reject(ctx, w, app, problem))
	}
	found := r.converge(ctx, w, app)
	return w.Finish(ctx, found.Err, found.Conditions...)
}

// finalize handles the deletion of an Application. It waits for a running migration to end, deletes or retains the
// data, and then removes the finalizer. The garbage collector deletes all other children.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, app *v1alpha1.Application) error {
	if !w.HasFinalizer() {
		return nil
	}
	if err := w.Refresh(ctx); err != nil {
		return err
	}
	app.Status.Phase = "Deleting"
	snap := live.NewSnapshot(r.Site, w.Now())
	if err := migration.End(ctx, r.reader, w, app, snap); err != nil {
		return status.On(err, v1alpha1.ConditionReady)
	}
	for _, service := range spec.Persistent(app) {
		if err := r.reader.Load(ctx, app, snap, service.Ref, r.Live); err != nil {
			return err
		}
	}
	choice := rollout.Choose(app, snap)
	leftovers, err := decide.Read(ctx, r.reader, app, snap, choice)
	if err != nil {
		return err
	}
	steps := decide.DataSteps(app, snap, choice, leftovers)
	_, err = r.newExecutor(w, r.Applier.For(app), app, snap).executeSteps(ctx, steps)
	err = errors.Join(err, database.DetachRetained(ctx, w, app, snap))
	if waits := errors.Join(err, monitoring.MonitorRetained(ctx, r.reader, w, r.Applier, app, snap)); waits != nil {
		return status.On(waits, v1alpha1.ConditionReady)
	}
	return w.RemoveFinalizer(ctx)
}
