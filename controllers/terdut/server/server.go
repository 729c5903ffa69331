// Package server contains the controller for TerdutServers. It deploys terdut-server with a Deployment, a Service and
// an optional HTTPRoute, which the code calls the children of the TerdutServer. It then probes the server, maintains
// the operator's API key through package operatorkey, and reports the results in the status. For an external server
// (spec.external), it deploys nothing and only performs the steps that call the server.
//
// Start reading at [Reconciler.Reconcile]. A reconcile reads the [Inputs] (read.go), renders the children (render.go),
// applies them, observes the pods (observe.go), and calls the server (connect.go).
//
// Changes to this package must preserve two invariants:
//   - A pod keeps running until its replacement is ready. If the two use different databases, no controller calls the
//     server, because the answers could come from either database.
//   - The HTTPRoute is not created until the server has an administrator, because anyone who can reach an empty server
//     can become its administrator.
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

// Reconciler reconciles TerdutServers. All exported fields except DefaultGateway are required.
type Reconciler struct {
	// Client writes to the API server and reads from the cache.
	Client client.Client
	// Live reads directly from the API server, bypassing the cache.
	Live client.Reader
	// Applier applies and prunes the Deployment, Service and HTTPRoute.
	Applier *apply.Applier
	// Access decides which namespaces may have teams on a server.
	Access *access.Resolver
	// Servers provides the clients for the terdut-servers.
	Servers *terdut.Clients
	// Keys manages the operator's API key for each server.
	Keys *operatorkey.Keeper
	// Teams requeues a TerdutTeam together with its rules, switches and alert sources.
	Teams *lifecycle.Watches
	// Status writes the status and records Events.
	Status *status.Reporter
	// DefaultGateway is the namespace/name of the Gateway for TerdutServers whose gatewayListener contains only a
	// listener name. It may be empty.
	DefaultGateway string

	// orphaned contains the UIDs of the TerdutServers that were deleted with --cascade=orphan. An entry is removed
	// after orphanChildren has processed it.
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
		found := &status.Findings{}
		found.Add(r.finalize(ctx, w, server, err))
		// The teams still depend on the server, so an outage must be reported.
		if status.HasReason(found.Err, v1alpha1.ReasonTeamsAttached) {
			w.RequeueAfter(terdut.ProbeInterval)
			r.observeAvailable(ctx, server, found, false)
		}
		return w.Finish(ctx, found.Err, found.Conditions...)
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
	removeLegacyConditions(server)
	found := &status.Findings{}
	found.Add(access.CheckSelector(server))
	if server.Spec.External != nil {
		r.reconcileExternal(ctx, w, server, found)
	} else {
		r.reconcileManaged(ctx, w, server, found)
	}
	return w.Finish(ctx, found.Err, found.Conditions...)
}

// reconcileManaged reconciles a TerdutServer that the operator deploys itself. It reads the inputs, applies the
// rendered objects, observes the pods, and then connects to the running server.
func (r *Reconciler) reconcileManaged(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	found.Add(r.watches.EnsureAll(ctx, optionalKindsOf(server)...))
	in, err := reader{cached: r.Client, live: r.Live, defaultGateway: r.DefaultGateway}.read(ctx, server)
	if err == nil {
		r.warnUnwatched(w, server)
		err = r.apply(ctx, w, server, in)
	}
	if err != nil {
		found.Add(err)
		if server.Status.OperatorCredentialsSecretRef != nil && !errors.Is(err, apply.ErrNotOwned) && !r.holdsCalls(ctx, server, found) {
			// The existing pods keep running even though the spec could not be applied. Connect to them anyway, so that
			// old API keys of the operator are still revoked on time.
			r.connect(ctx, w, server, found)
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
		found.Add(status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonWaitingForServer,
			"waiting for the server to start"))
	}
	r.observeRoute(ctx, server, found)
}

// reconcileExternal reconciles a TerdutServer that points to a server that the operator does not deploy. It probes that
// server and maintains the operator's API key for it.
func (r *Reconciler) reconcileExternal(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	// Delete the Deployment, Service and HTTPRoute in case the operator deployed this server before spec.external was
	// set.
	found.Add(r.prune(ctx, w, server, nil))
	server.Status.ServiceName, server.Status.URL, server.Status.Image = "", terdut.PublicURL(server), ""
	server.Status.Database = nil
	found.SetCondition(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonNotVerified,
		"the database of an external server is not managed or checked by the operator"))
	r.connect(ctx, w, server, found)
}

// apply renders and applies the Service, Deployment and HTTPRoute, and deletes any of them that are no longer rendered.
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
		// A missing Gateway API CRD is not an error here, because observeRoute reports it.
		if err != nil && !apply.NotServed(err) {
			return explainApplyError(err)
		}
	}
	if err = r.prune(ctx, w, server, children); err != nil {
		return err
	}
	clearLegacyChildren(server)
	server.Status.ServiceName, server.Status.URL, server.Status.Image = server.Name, terdut.PublicURL(server), image(&server.Spec)
	return r.observePassword(ctx, w, server, in.Database)
}

// applyChild applies one rendered object, and records an Event if the object changed.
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
		withoutLegacyDrift(server, change).RecordEvent(w)
	}
	return err
}

// prune deletes the TerdutServer's Deployment, Service or HTTPRoute if it is not among the rendered objects.
func (r *Reconciler) prune(
	ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, rendered []runtime.ApplyConfiguration,
) error {
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(route.Kind.GroupVersion().WithKind(route.Kind.Kind + "List"))
	pruned, err := r.Applier.For(server).Prune(ctx, rendered, &appsv1.DeploymentList{}, &corev1.ServiceList{}, routes)
	for i := range pruned {
		pruned[i].RecordEvent(w)
	}
	return explainApplyError(err)
}

// explainApplyError converts an apply error into an error for the Available condition, if the API server rejected the
// object or an object with the same name belongs to another owner. It returns other errors unchanged.
func explainApplyError(err error) error {
	if errors.Is(err, apply.ErrNotOwned) {
		return status.Conflict(v1alpha1.ConditionAvailable, v1alpha1.ReasonNameConflict,
			"%s: delete or rename that object, or choose another name for this TerdutServer", status.Shorten(err.Error())).Because(err)
	}
	return status.Rejected(err, v1alpha1.ConditionAvailable, "one of the TerdutServer's objects")
}

// warnUnwatched records a warning Event if spec.allowedTeams admits other namespaces while the operator is restricted
// by --watch-namespaces. Teams in namespaces that are not watched would never be reconciled. The Event is recorded once
// per generation.
func (r *Reconciler) warnUnwatched(w *status.Writer, server *v1alpha1.TerdutServer) {
	from := server.Spec.AllowedTeams.Namespaces.From
	if len(r.Access.Scope) > 0 && !w.IsApplied() && (from == v1alpha1.FromAll || from == v1alpha1.FromSelector) {
		w.Warning(v1alpha1.EventNamespaceNotWatched,
			"spec.allowedTeams admits other namespaces, but the operator only watches %v. Add the other namespaces "+
				"to --watch-namespaces",
			[]string(r.Access.Scope))
	}
}
