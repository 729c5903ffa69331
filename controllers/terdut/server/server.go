// Package server reconciles TerdutServers: it renders and applies Deployment, Service and
// HTTPRoute, keeps the operator's key on the server, and reports how all of them are.
package server

import (
	"context"
	"errors"
	"sync"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/optional"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/operatorkey"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutservers,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutservers/status,verbs=update
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutservers/finalizers,verbs=update
// +kubebuilder:rbac:groups=apps,resources=deployments,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=services,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups="",resources=pods,verbs=list
// +kubebuilder:rbac:groups=gateway.networking.k8s.io,resources=httproutes,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=events.k8s.io,resources=events,verbs=create;patch
// +kubebuilder:rbac:groups=acid.zalan.do,resources=postgresqls,verbs=get;list;watch

// Reconciler reconciles TerdutServers. All fields are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Applier *apply.Applier
	Access  *access.Resolver
	Servers *terdut.Clients
	Keys    *operatorkey.Keeper
	Teams   *lifecycle.Watches
	Status  *status.Reporter
	// DefaultGateway, as namespace/name, is for servers that name only a listener. It may be empty.
	DefaultGateway string

	// orphaned has the UIDs of the servers that were deleted with --cascade=orphan, until
	// their children are released.
	orphaned sync.Map
	watches  *optional.Watches[schema.GroupVersionKind]
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	server := &v1alpha1.TerdutServer{}
	if err := r.Client.Get(ctx, req.NamespacedName, server); err != nil {
		if apierrors.IsNotFound(err) {
			r.Servers.Forget(req.NamespacedName)
			r.Keys.Forget(req.Namespace, req.Name)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.Status.For(server)
	switch err := r.Keys.StorePending(ctx, w, server); {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, server, err))
	case err != nil:
		return w.Finish(ctx, err)
	case w.Paused():
		return w.Pause(ctx)
	}
	if err := w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	if err := r.Keys.Restore(ctx, w, server); err != nil {
		return w.Finish(ctx, err)
	}
	removeConditionsOfFormat01(server)
	found := &status.Findings{}
	found.Add(access.CheckSelector(server))
	if server.Spec.External != nil {
		r.reconcileExternal(ctx, w, server, found)
	} else {
		r.reconcileManaged(ctx, w, server, found)
	}
	return w.Finish(ctx, found.Err, found.Conditions...)
}

// reconcileManaged runs the server: read, render, apply, observe, and then talk to it.
func (r *Reconciler) reconcileManaged(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	found.Add(r.watches.EnsureAll(ctx, optionalKindsOf(server)...))
	found.Add(r.warnOfFailedSync(ctx, w, server))
	in, err := reader{cached: r.Client, live: r.Live, defaultGateway: r.DefaultGateway}.read(ctx, server)
	if err == nil {
		r.warnUnwatched(w, server)
		err = r.apply(ctx, w, server, in)
	}
	if err != nil {
		found.Add(err)
		if server.Status.OperatorCredentialsSecretRef != nil && !errors.Is(err, apply.ErrNotOwned) {
			r.connect(ctx, w, server, found) // its pods run on, and the revocation of a key waits for nothing
		}
		return
	}
	switch running, observeErr := r.observe(ctx, w, server, found); {
	case observeErr != nil:
		found.Add(observeErr)
		return
	case running:
		r.connect(ctx, w, server, found)
	case meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped) == nil:
		found.Add(status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonWaitingForServer, "waits until the server runs"))
	}
	r.observeRoute(ctx, server, found)
}

// reconcileExternal keeps the operator's key on an external server.
func (r *Reconciler) reconcileExternal(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	found.Add(r.prune(ctx, w, server, nil)) // it may have been a server of ours
	server.Status.ServiceName, server.Status.URL, server.Status.Image = "", terdut.PublicURL(server), ""
	server.Status.Database = nil
	found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonNotVerified, "an external server has its own database"))
	r.connect(ctx, w, server, found)
}

// apply makes the children as rendered, and deletes those that are not rendered any more.
func (r *Reconciler) apply(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, in Inputs) error {
	namespace, err := r.Access.Namespace(ctx, server.Namespace, false)
	if err != nil {
		return err
	}
	children := Render(in)
	for i := range children {
		if children[i], err = apply.Pin(children[i], namespace); err == nil {
			err = r.applyChild(ctx, w, server, children[i])
		}
		if err != nil && !apply.NotServed(err) { // observeRoute reports that
			return refused(err)
		}
	}
	if err = r.prune(ctx, w, server, children); err != nil {
		return err
	}
	forgetChildrenOfFormat01(server)
	server.Status.ServiceName, server.Status.URL, server.Status.Image = server.Name, terdut.PublicURL(server), image(&server.Spec)
	return r.observePassword(ctx, w, server, in.Database)
}

// applyChild applies one child, and records an Event if that has changed anything.
func (r *Reconciler) applyChild(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, child runtime.ApplyConfiguration,
) error {
	batch := r.Applier.For(server)
	seen, err := batch.Cached(ctx, child)
	if err != nil {
		return err
	}
	if takesOverFromHelm(server) {
		if taken, takeErr := takeOver(ctx, w, batch, child, seen); taken || takeErr != nil {
			return takeErr
		}
	}
	change, err := batch.Apply(ctx, child, seen)
	if err == nil && change != nil {
		withoutDriftOfFormat01(server, change).Tell(w)
	}
	return err
}

// prune deletes the children that are not rendered any more.
func (r *Reconciler) prune(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, rendered []runtime.ApplyConfiguration,
) error {
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(route.Kind.GroupVersion().WithKind(route.Kind.Kind + "List"))
	pruned, err := r.Applier.For(server).Prune(ctx, rendered, &appsv1.DeploymentList{}, &corev1.ServiceList{}, routes)
	for i := range pruned {
		pruned[i].Tell(w)
	}
	return refused(err)
}

// refused turns what the API server refuses, and objects of others, into a condition.
func refused(err error) error {
	if errors.Is(err, apply.ErrNotOwned) {
		return status.Conflict(v1alpha1.ConditionAvailable, v1alpha1.ReasonNameConflict,
			"%s: delete or rename that object, or choose another name for this TerdutServer", status.Shorten(err.Error())).Because(err)
	}
	return status.Refused(err, v1alpha1.ConditionAvailable, "an object of the server")
}

// warnUnwatched says once per generation that allowedTeams admits namespaces in vain.
func (r *Reconciler) warnUnwatched(w *status.Writer, server *v1alpha1.TerdutServer) {
	from := server.Spec.AllowedTeams.Namespaces.From
	if len(r.Access.Scope) > 0 && !w.IsApplied() && (from == v1alpha1.FromAll || from == v1alpha1.FromSelector) {
		w.Warning(v1alpha1.EventNamespaceNotWatched,
			"spec.allowedTeams admits other namespaces, and the operator watches only %v: add the others to --watch-namespaces",
			[]string(r.Access.Scope))
	}
}
