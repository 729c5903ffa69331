package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/route"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/plural"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// ChildKinds lists the kinds of objects that the operator creates for a TerdutServer, in the order in which they are
// deleted.
var ChildKinds = []schema.GroupVersionKind{
	route.Kind, appsv1.SchemeGroupVersion.WithKind("Deployment"), corev1.SchemeGroupVersion.WithKind("Service"),
}

// finalize cleans up a TerdutServer that is being deleted. It waits until no team needs the server, ends the operator's
// access to it, and only then deletes the HTTPRoute, Deployment and Service. The unstored parameter is the error from a
// failed attempt to write a new API key to the operator's Secret, if there was one.
func (r *Reconciler) finalize(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, unstored error) error {
	if !w.HasFinalizer() {
		return nil
	}
	if err := r.orphanChildren(ctx, server); err != nil {
		return err
	}
	crdDeleted, err := w.CRDDeleted(ctx)
	if err != nil {
		return err
	}
	if err = w.Refresh(ctx); err != nil {
		return err
	}
	forced := crdDeleted || v1alpha1.IsOn(server, v1alpha1.AnnotationForceOrphan)
	if err = r.detach(ctx, w, server, forced, unstored); err != nil {
		return err
	}
	if err = r.Applier.For(server).DeletePinned(ctx, ChildKinds...); err != nil {
		return err
	}
	return w.RemoveFinalizer(ctx)
}

// noteOrphaning is an event predicate that remembers which TerdutServers were deleted with --cascade=orphan. It always
// returns true. The check runs in a predicate because the garbage collector removes the orphan finalizer almost
// immediately, so a reconcile might never see it.
func (r *Reconciler) noteOrphaning(server client.Object) bool {
	if controllerutil.ContainsFinalizer(server, metav1.FinalizerOrphanDependents) && record.IsCleaningUp(server) {
		r.orphaned.Store(server.GetUID(), true)
	}
	return true
}

// orphanChildren keeps the Deployment, Service and HTTPRoute of a TerdutServer that was deleted with --cascade=orphan.
// The operator gives these objects an additional owner reference to their Namespace, and its finalizer deletes only the
// objects that have this reference. orphanChildren therefore removes the reference.
func (r *Reconciler) orphanChildren(ctx context.Context, server *v1alpha1.TerdutServer) error {
	r.noteOrphaning(server)
	if _, orphaned := r.orphaned.Load(server.UID); !orphaned {
		return nil
	}
	err := r.Applier.For(server).Unpin(ctx, ChildKinds...)
	if err == nil {
		r.orphaned.Delete(server.UID)
	}
	return err
}

// detach performs the cleanup steps that need a running terdut-server. It waits until no team needs the server, deletes
// the copies of the operator's key, and ends the operator's access. If forced is true, the teams and keys are left on
// the server. If the server's namespace is terminating, failures of the steps that handle keys are ignored, because the
// server's pods are gone or soon will be.
func (r *Reconciler) detach(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, forced bool, unstored error) error {
	terminating, err := lifecycle.IsTerminating(ctx, r.Live, server.Namespace)
	if err != nil {
		return err
	}
	restoreErr := r.Keys.Restore(ctx, w, server)
	err = cmp.Or(unstored, restoreErr)
	if skip := (terminating || forced) && !apierrors.IsConflict(err); err != nil && !skip {
		return err
	}
	if forced {
		return nil
	}
	if err = r.waitForTeams(ctx, w, server, terminating); err != nil {
		return errors.Join(err, r.checkKey(ctx, server))
	}
	if err = r.Keys.Mirror(ctx, w, server, func(bool) ([]string, error) { return nil, nil }); err == nil {
		err = r.Keys.Release(ctx, w, server)
	}
	if terminating {
		return nil
	}
	return status.RetryAfter(status.On(err, v1alpha1.ConditionReady), cleanupPoll)
}

// checkKey returns an error if the operator has lost its API key for the server. Without the key, the teams cannot be
// cleaned up.
func (r *Reconciler) checkKey(ctx context.Context, server *v1alpha1.TerdutServer) error {
	ref := server.Status.OperatorCredentialsSecretRef
	if at, err := r.Servers.Unthrottled(ctx, server); at != nil || err != nil || ref == nil {
		return err
	}
	return status.Stalled(v1alpha1.ConditionBootstrapped, v1alpha1.ReasonAlreadyBootstrapped,
		"the operator has no API key, so it cannot delete the teams from the server. Restore Secret %q from a "+
			"backup, or set the annotation %s=true to leave the teams on the server",
		ref.Name, v1alpha1.AnnotationForceOrphan)
}

// cleanupPoll is the retry interval for a cleanup that is blocked by something that the controller does not watch.
const cleanupPoll = 5 * time.Second

// waitForTeams returns an error as long as other resources still need the server. These are the TerdutTeams that have a
// team on it, and the escalation rules, dead man's switches and alert sources whose finalizers have not finished yet.
func (r *Reconciler) waitForTeams(ctx context.Context, w *status.Writer, server *v1alpha1.TerdutServer, terminating bool) error {
	teams, err := r.blockingTeams(ctx, server, terminating)
	if err != nil {
		return err
	}
	server.Status.AttachedTeams = int32(len(teams))
	if len(teams) > 0 {
		w.RequeueAfter(time.Minute)
		return status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonTeamsAttached,
			"the deletion is waiting because the server is still used by %s (%s). The server keeps running until you "+
				"delete its TerdutTeams. If you deleted the TerdutServer by mistake, set the annotation %s=true to "+
				"finish the deletion, and then apply the TerdutServer again. This keeps the teams, the data and the "+
				"API key",
			plural.Count(len(teams), "TerdutTeam", "TerdutTeams"), status.Shorten(fmt.Sprint(teams)), v1alpha1.AnnotationForceOrphan)
	}
	// Namespaces that the operator cannot read may still contain teams, so the deletion waits. It does not wait if the
	// server's own namespace is terminating, because the server's pods are then deleted regardless.
	if len(r.Access.Unreadable) > 0 && !terminating {
		return status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonTeamsAttached,
			"the server may still be used by TerdutTeams that the operator cannot see. The deletion is waiting "+
				"because %s", r.Access.Unreadable.Advice())
	}
	busy, err := r.hasMembersCleaningUp(ctx, server)
	if !busy {
		return err
	}
	w.RequeueAfter(cleanupPoll)
	return status.Waiting(v1alpha1.ConditionReady, v1alpha1.ReasonTeamsAttached,
		"the deletion is waiting for escalation rules, dead man's switches or alert sources that are being deleted "+
			"and still need this server. The platform team can see what they are waiting for with kubectl terdut "+
			"status -A")
}
