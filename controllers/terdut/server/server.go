// Package server reconciles TerdutServers: it renders and applies Deployment, Service and
// HTTPRoute, keeps the operator's key on the server, and reports how all of them are.
package server

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/apply"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/credentials"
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

// outageRetry is the time between two looks at a server that does not answer.
const outageRetry = 2 * time.Second

// Reconciler reconciles TerdutServers. All fields are required.
type Reconciler struct {
	Client  client.Client
	Live    client.Reader
	Applier *apply.Applier
	Access  *access.Resolver
	Servers *terdut.Clients
	Keys    *credentials.Keeper
	Status  *status.Reporter
	// DefaultGateway, as namespace/name, is for servers that name only a listener. It may be empty.
	DefaultGateway string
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
	switch {
	case w.Deleting():
		return w.Finish(ctx, r.finalize(ctx, w, server))
	case w.Paused():
		return w.Pause(ctx)
	}
	if err := w.AddFinalizer(ctx); err != nil {
		return w.Finish(ctx, err)
	}
	if server.Spec.External != nil {
		return r.reconcileExternal(ctx, w, server)
	}
	in, err := r.read(ctx, server)
	if err != nil {
		return w.Finish(ctx, err)
	}
	r.warnUnwatched(w, server)
	if err = r.apply(ctx, w, server, in); err != nil {
		return w.Finish(ctx, err)
	}
	found := &status.Findings{}
	running, err := r.observe(ctx, w, server, found)
	if err != nil {
		return w.Finish(ctx, err)
	}
	if running {
		r.identify(ctx, w, server, found)
	} else if meta.FindStatusCondition(server.Status.Conditions, v1alpha1.ConditionBootstrapped) == nil {
		found.Add(status.Waiting(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonWaitingForServer, "waits until the server runs"))
	}
	r.observeRoute(ctx, server, found)
	return w.Finish(ctx, found.Err, found.Good...)
}

// reconcileExternal keeps the operator's key on an external server.
func (r *Reconciler) reconcileExternal(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) (ctrl.Result, error) {
	if err := r.prune(ctx, w, server, nil); err != nil { // it may have been a server of ours
		return w.Finish(ctx, err)
	}
	server.Status.ServiceName, server.Status.URL, server.Status.Image = "", terdut.PublicURL(server), ""
	server.Status.Database = nil
	found := &status.Findings{}
	found.Holds(status.True(v1alpha1.ConditionDatabaseReady, v1alpha1.ReasonNotVerified, "an external server has its own database"))
	r.identify(ctx, w, server, found)
	return w.Finish(ctx, found.Err, found.Good...)
}

// apply makes the children as rendered, and deletes those that are not rendered any more.
func (r *Reconciler) apply(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, in Inputs) error {
	children := Render(in)
	for _, child := range children {
		change, err := r.Applier.Apply(ctx, server, child)
		if apply.NotServed(err) {
			continue // observeRoute reports it
		}
		if err != nil {
			return refused(err)
		}
		if change != nil {
			change.Tell(w)
		}
	}
	if err := r.prune(ctx, w, server, children); err != nil {
		return err
	}
	server.Status.ServiceName, server.Status.URL, server.Status.Image = server.Name, terdut.PublicURL(server), image(&server.Spec)
	return r.observePassword(ctx, w, server, in.Database)
}

// prune deletes the children that are not rendered any more.
func (r *Reconciler) prune(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, rendered []runtime.ApplyConfiguration) error {
	routes := &unstructured.UnstructuredList{}
	routes.SetGroupVersionKind(route.Kind.GroupVersion().WithKind(route.Kind.Kind + "List"))
	pruned, err := r.Applier.Prune(ctx, server, rendered, &appsv1.DeploymentList{}, &corev1.ServiceList{}, routes)
	for i := range pruned {
		pruned[i].Tell(w)
	}
	return refused(err)
}

// refused turns what the API server refuses, and objects of others, into a condition.
func refused(err error) error {
	if errors.Is(err, apply.ErrNotOwned) {
		return status.Stalled(v1alpha1.ConditionAvailable, v1alpha1.ReasonNameConflict,
			"%s: delete or rename that object, or choose another name for this TerdutServer", status.Shorten(err.Error()))
	}
	return status.Refused(err, v1alpha1.ConditionAvailable, "an object of the server")
}

// identify keeps the operator's key and what depends on it. A server that does not answer
// is not Available, whatever its pods say.
func (r *Reconciler) identify(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, found *status.Findings) {
	bootstrapped, err := r.Keys.Ensure(ctx, w, server)
	if terdut.IsOutage(err) {
		var outage *status.Error
		if errors.As(status.On(err, v1alpha1.ConditionAvailable), &outage) {
			outage.After = outageRetry
			found.Add(outage)
		}
		return
	}
	if server.Spec.External != nil {
		found.Holds(status.True(v1alpha1.ConditionAvailable, v1alpha1.ReasonAvailable, "the server answers"))
	}
	if err != nil {
		found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
		return
	}
	found.Holds(bootstrapped)
	server.Status.OperatorCredentialsSecretRef = &v1alpha1.LocalRef{Name: v1alpha1.CredentialsSecretName(server.Name)}
	err = r.Keys.Mirror(ctx, w, server, func(ctx context.Context) ([]string, error) { return r.Access.Mirrored(ctx, server) })
	found.Add(status.On(err, v1alpha1.ConditionBootstrapped))
	if err = r.Keys.FirstUser(ctx, w, server); err != nil { // never keeps the server from being Ready
		w.Warning(v1alpha1.ReasonProgressing, "spec.bootstrap.firstUser: %s", status.Shorten(err.Error()))
		w.RequeueAfter(time.Minute)
	}
}

// warnUnwatched says once per generation that allowedTeams admits namespaces in vain.
func (r *Reconciler) warnUnwatched(w *status.Writer, server *v1alpha1.TerdutServer) {
	from := server.Spec.AllowedTeams.Namespaces.From
	if len(r.Access.Scope) > 0 && !w.IsApplied() && (from == v1alpha1.FromAll || from == v1alpha1.FromSelector) {
		w.Warning(v1alpha1.EventNamespaceNotWatched,
			"spec.allowedTeams admits other namespaces, and the operator watches only %v: add the others to --watch-namespaces", []string(r.Access.Scope))
	}
}

// finalize waits for the teams of the server, and ends the operator's access to it. The
// Deployment and everything else that we own is left to the garbage collector.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer) error {
	if !w.HasFinalizer() {
		return nil
	}
	if err := w.Refresh(ctx); err != nil {
		return err
	}
	terminating, err := r.Access.Terminating(ctx, server.Namespace)
	if err != nil {
		return err
	}
	if !v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan) {
		if err = r.Keys.Restore(ctx, w, server); err != nil && !terminating {
			return err
		}
		teams, err := r.Access.Attached(ctx, server, terminating)
		if err != nil {
			return err
		}
		if len(teams) > 0 {
			e := status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonTeamsAttached,
				"%d TerdutTeams live on this server (%s): delete them first. If this was a mistake, set the annotation %s=true and apply the TerdutServer again: teams, data and key stay",
				len(teams), status.Shorten(fmt.Sprint(teams)), v1alpha1.AnnotationForceOrphan)
			e.After = time.Minute
			return e
		}
		if err = r.Keys.Mirror(ctx, w, server, func(context.Context) ([]string, error) { return nil, nil }); err == nil {
			err = r.Keys.Release(ctx, w, server)
		}
		if err != nil && !terminating {
			return status.On(err, v1alpha1.ConditionReady)
		}
	}
	return w.RemoveFinalizer(ctx)
}
