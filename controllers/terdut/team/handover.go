package team

import (
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
)

// To rename a TerdutTeam resource, a user creates a new TerdutTeam with the same displayName in the same namespace, and
// deletes the old one. The old resource (the predecessor) then hands its server-side team over to the new one (the
// successor). The predecessor keeps its finalizer and status until the successor has recorded the same team. The team
// therefore always has an owner, and cannot be adopted from another namespace in between.

// handoverRetry is the interval at which a deleted TerdutTeam checks whether the TerdutTeam that replaces it has
// adopted its server-side team.
const handoverRetry = 2 * time.Second

// cleanUp revokes the API key of a deleted TerdutTeam and then keeps or deletes its team according to its
// deletionPolicy. If another TerdutTeam in the namespace is waiting to take over the team, cleanUp waits for that
// handover. It then leaves the team on the server, and only revokes the deleted TerdutTeam's own key.
func (r *Reconciler) cleanUp(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *access.Target) error {
	stopSharing := at.Share()
	defer stopSharing()
	successor, err := record.Successor(ctx, w.Client, team)
	if err != nil {
		return err
	}
	// Do not wait for the handover if the TerdutServer is being deleted, because the successor can no longer adopt the
	// team.
	if successor != nil && at.Object.DeletionTimestamp == nil {
		waiting := status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonWaitingForTeam,
			"the deletion is waiting for TerdutTeam %q, which has the same displayName, to take over the team on the "+
				"server. If this takes long, check the status of that TerdutTeam, or delete it too",
			successor.Name)
		return errors.Join(status.RetryAfter(waiting, handoverRetry), r.withdrawKey(ctx, w, team))
	}
	k := newKind(w, team, at)
	handedOver, err := k.handedOver(ctx)
	if err != nil {
		return err
	}
	if handedOver {
		err = r.Keys.RevokeOwn(ctx, team, at.Server)
	} else if err = k.recordKept(ctx); err == nil {
		err = r.Keys.Revoke(ctx, w, team, at.Server)
	}
	if cause := undeletable(err); cause != nil {
		return k.deleteWithAccount(ctx, cause)
	}
	if err != nil {
		return err
	}
	return remote.Delete(ctx, w, team, k)
}

// handedOver reports whether this TerdutTeam's server-side team has been taken over by another TerdutTeam in the same
// namespace. A TerdutTeam that is itself being deleted does not count.
func (k *kind) handedOver(ctx context.Context) (bool, error) {
	current := k.Load().Current
	if current == nil {
		return false, nil
	}
	holders, err := k.Holders(ctx, remote.Object{ID: current.ID, CreatedAt: current.CreatedAt})
	return slices.ContainsFunc(holders, func(o client.Object) bool { return o.GetNamespace() == k.team.Namespace }), err
}

// Holders returns the other TerdutTeams whose status records the given server-side team. It omits those that are being
// deleted in this TerdutTeam's namespace, because they are handing the team over.
func (k *kind) Holders(ctx context.Context, o remote.Object) ([]client.Object, error) {
	holders, err := k.Recorder.Holders(ctx, o)
	return slices.DeleteFunc(holders, k.isPredecessor), err
}

// inherits reports whether the given server-side team belongs to a TerdutTeam that is being deleted in the same
// namespace. This TerdutTeam may then take the team over.
func (k *kind) inherits(ctx context.Context, o remote.Object) (bool, error) {
	holders, err := k.Recorder.Holders(ctx, o)
	return slices.ContainsFunc(holders, k.isPredecessor), err
}

// isPredecessor reports whether holder is in the same namespace as this TerdutTeam and is being deleted.
func (k *kind) isPredecessor(holder client.Object) bool {
	return holder.GetNamespace() == k.team.Namespace && holder.GetDeletionTimestamp() != nil
}
