// Package lifecycle provides the reconcile flow, the finalizer logic and the watches that are shared by the custom
// resources that manage an object on a terdut-server.
//
// Escalation rules, dead man's switches and alert sources belong to a team, and are called its members. Start reading
// at [Reconciler.Reconcile], which all three kinds use. The package for each kind only implements the [Kind] and
// [Member] interfaces. TerdutTeams have their own reconciler, but also use [Finalize] and [Watches].
//
// When a member's teamRef changes, its object in the previous team is called a former object, and is tracked in
// status.former. Two rules must hold:
//
//   - While a member moves, its former object is only deleted after the object in the new team is in sync, so that
//     alerting is not interrupted.
//   - A cleanup uses the server and team recorded in the status, because the spec may already refer to a different
//     team.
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
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// Kind provides the behavior that is specific to one kind of custom resource that belongs to a team, such as
// TerdutAlertSource.
type Kind[T record.Resource] interface {
	// New returns an empty custom resource of this kind.
	New() T
	// Prepare performs the part of a reconcile that needs no access to the terdut-server. It is called even while the
	// resource is paused.
	Prepare(ctx context.Context, w *status.Writer, resource T) error
	// Member returns the Member that manages the resource's objects in the given team.
	Member(w *status.Writer, resource T, at *access.Target) Member
	// Forget discards any in-memory state for a custom resource that no longer exists.
	Forget(name types.NamespacedName)
}

// Member manages the server-side objects of one custom resource in one team. A Member is only used for a single
// reconcile.
type Member interface {
	// Load returns the server-side objects that are recorded in the resource's status. Store updates them in memory,
	// without writing the status to the API server.
	Load() remote.State
	Store(state remote.State)
	// Sync creates or updates the server-side object so that it matches the spec. It returns the status conditions that
	// are satisfied, even if it also returns an error.
	Sync(ctx context.Context) ([]metav1.Condition, error)
	// Remove deletes the server-side objects of a custom resource that is being deleted. It keeps any object that
	// another custom resource has also recorded in its status.
	Remove(ctx context.Context) error
	// RemoveFormer deletes the object that the resource left behind in a previous team when its teamRef changed. It
	// keeps the object if another custom resource has recorded it in its status.
	RemoveFormer(ctx context.Context, former remote.Record) error
	// Grace returns how long the object in the previous team is kept after a change of teamRef. The period starts when
	// the object in the new team is in sync.
	Grace() time.Duration
}

// Reconciler reconciles one kind of custom resource that belongs to a team. It delegates the kind-specific steps to a
// [Kind].
type Reconciler[T record.Resource] struct {
	kind     Kind[T]
	resolver *access.Resolver
	reporter *status.Reporter
}

// NewReconciler returns a Reconciler for the given kind.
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
	if err := record.ResetDefaultedDeletion(ctx, w, resource); err != nil {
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

// finalize handles the deletion of a custom resource. It deletes the objects that the resource left behind in previous
// teams, then deletes its current object, and finally removes the finalizer.
func (r *Reconciler[T]) finalize(ctx context.Context, w *status.Writer, resource T) error {
	if err := r.removeAllFormer(ctx, w, resource); err != nil {
		return err
	}
	return Finalize(ctx, r.resolver, w, resource, func(at *access.Target) error {
		return r.kind.Member(w, resource, at).Remove(ctx)
	})
}
