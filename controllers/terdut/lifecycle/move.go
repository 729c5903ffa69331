package lifecycle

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

// When the teamRef of a resource changes, the resource moves to the new team in three steps, so that it has a working
// server-side object at all times:
//
//   - move transfers the record of the existing object to status.former.
//   - Member.Sync creates an object in the new team.
//   - expireFormer deletes the object in the previous team.

// formerRetry is the delay before retrying a failed deletion of an object that a resource left behind in its previous
// team.
const formerRetry = time.Minute

// move updates a resource's status after its teamRef has changed. It transfers the records of the objects in the
// previous team to status.former, so that those objects are deleted later. If the resource is returning to a team in
// which its earlier object has not been deleted yet, that object becomes the current one again.
//
// If teamRef is unchanged and the team was recreated on the same server, the team's new ID does not count as a move.
func (r *Reconciler[T]) move(ctx context.Context, w *status.Writer, resource T, member Member, to record.Place) error {
	from := record.PlaceOf(resource)
	hasSameTeamRef := w.IsApplied() || record.HasStayed(resource)
	isTeamCreatedAgain := hasSameTeamRef && (from == record.Place{} || from.Server == to.Server)
	if from == to || isTeamCreatedAgain {
		return nil
	}
	if record.Of(resource) != nil {
		ownNamespace := client.InNamespace(resource.GetNamespace())
		teams, err := record.List(ctx, r.resolver.Cache, &v1alpha1.TerdutTeam{}, record.At(from), ownNamespace)
		if err != nil {
			return err
		}
		// The spec may have been edited just when the server changed its database.
		if err = record.RememberWithTeam(ctx, r.resolver.Cache, resource); err != nil {
			return err
		}
		if len(teams) > 0 {
			leave(resource, member, from)
		} else {
			// No TerdutTeam in this namespace manages the previous team any more, because the team was deleted or
			// orphaned. Its ID may belong to another tenant by now, so do not try to delete anything from it.
			forget(member)
		}
	}
	returnTo(resource, member, to)
	return w.Save(ctx)
}

// leave transfers all the server-side objects that a resource has recorded to status.former. The current object is
// appended last, so that returnTo, which searches backwards, finds it first.
func leave(resource record.Resource, member Member, from record.Place) {
	remoteStatus := resource.RemoteStatus()
	add := func(object *remote.Record, deleteAfter time.Time) {
		remoteStatus.Former = append(remoteStatus.Former, v1alpha1.FormerObject{
			Server: from.Server, TeamID: from.TeamID, OwnerUID: resource.GetUID(),
			ID: object.ID, CreatedAt: record.MetaTime(object.CreatedAt), Name: object.Name, DeleteAfter: record.MetaTime(deleteAfter),
		})
	}
	before := member.Load()
	empty := remote.State{Rotated: before.Rotated}
	// An alert source can have several retiring integrations, which key rotations have replaced. Load only returns the
	// newest, and storing a state without a retiring object only removes the newest. Repeat until none is left.
	for state := before; state.Retiring != nil; state = member.Load() {
		add(state.Retiring, state.DeleteAfter)
		member.Store(empty)
	}
	add(before.Current, time.Time{})
	member.Store(empty)
}

// forget removes the current server-side object from a resource's status, so that its ID cannot be mistaken for an
// object in the resource's new team.
func forget(member Member) {
	state := member.Load()
	state.Current = nil
	member.Store(state)
}

// returnTo handles a resource that moves back to a team that it had left. If status.former still lists objects in that
// team, the most recently added one becomes the resource's current object again.
func returnTo(resource record.Resource, member Member, to record.Place) {
	for _, former := range slices.Backward(resource.RemoteStatus().Former) {
		if former.OwnerUID == resource.GetUID() && record.FormerPlace(&former) == to {
			state := member.Load()
			state.Current = new(objectOf(&former))
			member.Store(state)
			return
		}
	}
}

func objectOf(former *v1alpha1.FormerObject) remote.Record {
	return remote.Record{ID: former.ID, CreatedAt: record.Time(former.CreatedAt), Name: former.Name}
}

// expireFormer cleans up the objects that a resource left behind in previous teams. It starts the grace period of each
// object that has none yet, and deletes the objects whose grace period has ended.
//
// A failed deletion is logged and retried, but does not prevent the resource from being Ready. The previous team may be
// on a server that is down, which does not affect the object in the new team.
func (r *Reconciler[T]) expireFormer(ctx context.Context, w *status.Writer, resource T, grace time.Duration) {
	remoteStatus := resource.RemoteStatus()
	var kept []v1alpha1.FormerObject
	for _, former := range remoteStatus.Former {
		if former.DeleteAfter == nil {
			former.DeleteAfter = record.MetaTime(w.Now().Add(grace))
		}
		wait := former.DeleteAfter.Sub(w.Now())
		if wait <= 0 {
			err := r.removeFormer(ctx, w, resource, &former)
			if err == nil {
				continue
			}
			w.Log(ctx, err, "delete the object in the previous team", "server", former.Server, "team", former.TeamID)
			wait = formerRetry
		}
		w.RequeueAfter(wait)
		kept = append(kept, former)
	}
	remoteStatus.Former = kept
}

// removeAllFormer deletes all the objects that a resource left behind in previous teams, without waiting for their
// grace period. It is called when the resource is being deleted. It does nothing if the finalizer is already gone, the
// resource has the `force-orphan` annotation, or the CRD is being deleted.
func (r *Reconciler[T]) removeAllFormer(ctx context.Context, w *status.Writer, resource T) error {
	all := resource.RemoteStatus().Former
	if len(all) == 0 || !w.HasFinalizer() || v1alpha1.IsOn(resource, v1alpha1.AnnotationForceOrphan) {
		return nil
	}
	if isCRDDeleted, err := w.CRDDeleted(ctx); isCRDDeleted || err != nil {
		return err
	}
	var errs error
	for i := range all {
		errs = errors.Join(errs, r.removeFormer(ctx, w, resource, &all[i]))
	}
	return errs
}

// removeFormer deletes one object that a resource left behind in a previous team. It skips the entry if its owner UID
// shows that the status was copied from another resource.
func (r *Reconciler[T]) removeFormer(ctx context.Context, w *status.Writer, resource T, former *v1alpha1.FormerObject) error {
	if former.OwnerUID != resource.GetUID() {
		return nil
	}
	// The cached resource may be stale. If it has moved back to the previous team in the meantime, the object is in use
	// again and must not be deleted.
	if err := w.CheckFresh(ctx); err != nil {
		return err
	}
	_, err := cleanUpAt(ctx, r.resolver, record.FormerPlace(former), func(at *access.Target) error {
		return r.kind.Member(w, resource, at).RemoveFormer(ctx, objectOf(former))
	})
	return err
}
