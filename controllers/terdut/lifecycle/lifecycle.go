// Package lifecycle has the order in which a resource on a server is reconciled, moved and deleted, and the watches that
// wake it.
//
// Rules, switches and sources are the members of a team. They share [Reconciler], and each of their packages implements only
// a [Kind] and its [Member]. Teams have their own Reconcile, and share [Finalize] and [Watches].
package lifecycle

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// Kind is a kind of resource that belongs to a team.
type Kind[T record.Resource] interface {
	// New returns an empty resource.
	New() T
	// Prepare does the work that needs no server. It also runs while the resource is paused.
	Prepare(ctx context.Context, w *status.Writer, resource T) error
	// Member returns the resource's view of a team.
	Member(w *status.Writer, resource T, at *access.Target) Member
	// Forget drops what is kept in memory for a resource that is gone.
	Forget(name types.NamespacedName)
}

// Member is one resource in one team, during one reconcile.
type Member interface {
	// Load returns what the status records. Store changes that, without writing the status.
	Load() remote.State
	Store(state remote.State)
	// Sync makes the object on the server as the spec asks. It returns the conditions that hold, also beside an error.
	Sync(ctx context.Context) ([]metav1.Condition, error)
	// Remove deletes the objects of a resource that is being deleted. It leaves what another resource holds.
	Remove(ctx context.Context) error
	// RemoveFormer deletes an object in a team that the resource has left, unless another resource holds it.
	RemoveFormer(ctx context.Context, former remote.Record) error
	// Grace returns how long a former object is kept after the object in the new team works.
	Grace() time.Duration
}

// Reconciler reconciles the resources of a Kind.
type Reconciler[T record.Resource] struct {
	kind     Kind[T]
	resolver *access.Resolver
	reporter *status.Reporter
}

// NewReconciler returns the Reconciler of a kind.
func NewReconciler[T record.Resource](kind Kind[T], resolver *access.Resolver, reporter *status.Reporter) *Reconciler[T] {
	return &Reconciler[T]{kind: kind, resolver: resolver, reporter: reporter}
}

// Reconcile implements reconcile.Reconciler.
func (r *Reconciler[T]) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	resource := r.kind.New()
	if err := r.resolver.Cache.Get(ctx, req.NamespacedName, resource); err != nil {
		if apierrors.IsNotFound(err) {
			r.kind.Forget(req.NamespacedName)
		}
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	w := r.reporter.For(resource)
	w.Requires(v1alpha1.ConditionReferencesResolved, v1alpha1.ConditionSynced)
	if err := record.Migrate(ctx, w, resource); err != nil {
		return w.Finish(ctx, err)
	}
	if w.Deleting() {
		return w.Finish(ctx, r.finalize(ctx, w, resource))
	}
	if err := r.kind.Prepare(ctx, w, resource); err != nil {
		return w.Finish(ctx, err)
	}
	if w.Paused() {
		return w.Pause(ctx)
	}
	at, err := r.resolver.Resolve(ctx, resource)
	if err != nil {
		return w.Finish(ctx, err)
	}
	member := r.kind.Member(w, resource, at)
	if err = r.move(ctx, w, resource, member, at.Place()); err != nil {
		return w.Finish(ctx, err)
	}
	conditions, err := member.Sync(ctx)
	if err == nil {
		r.expireFormer(ctx, w, resource, member.Grace())
	}
	return w.Finish(ctx, err, conditions...)
}

// finalize deletes the former objects and the current one, and then removes the finalizer.
func (r *Reconciler[T]) finalize(ctx context.Context, w *status.Writer, resource T) error {
	if err := r.removeAllFormer(ctx, w, resource); err != nil {
		return err
	}
	return Finalize(ctx, r.resolver, w, resource, func(at *access.Target) error {
		return r.kind.Member(w, resource, at).Remove(ctx)
	})
}
