package lifecycle

import (
	"context"
	"errors"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

// A member follows its teamRef in three steps, so that it always has an object that works: move turns the recorded object into
// a former one, Sync creates an object in the new team, and expireFormer deletes the former one.

// formerRetry is the time between two attempts to delete a former object.
const formerRetry = time.Minute

// move records the objects that a resource has in another team as former ones. If the resource returns to a team in which it
// still has a former object, that becomes the current one again.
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
		if len(teams) > 0 {
			leave(resource, member, from)
		} else { // the old team is gone or was orphaned, and its ID may be another tenant's by now
			forget(member)
		}
	}
	returnTo(resource, member, to)
	return w.Save(ctx)
}

// leave turns the recorded objects into former ones. The current object is added last, so that returnTo finds it first.
func leave(resource record.Resource, member Member, from record.Place) {
	is := resource.RemoteStatus()
	add := func(object *remote.Record, deleteAfter time.Time) {
		is.Former = append(is.Former, v1alpha1.FormerObject{
			Server: from.Server, TeamID: from.TeamID, OwnerUID: resource.GetUID(),
			ID: object.ID, CreatedAt: record.MetaTime(object.CreatedAt), Name: object.Name, DeleteAfter: record.MetaTime(deleteAfter),
		})
	}
	before := member.Load()
	empty := remote.State{Rotated: before.Rotated}
	// A source can have several retiring objects. Load returns the newest, and storing a state without one drops only that.
	for state := before; state.Retiring != nil; state = member.Load() {
		add(state.Retiring, state.DeleteAfter)
		member.Store(empty)
	}
	add(before.Current, time.Time{})
	member.Store(empty)
}

// forget drops the record of the current object, which must not stand for an object in another team.
func forget(member Member) {
	state := member.Load()
	state.Current = nil
	member.Store(state)
}

// returnTo makes the latest former object in a team the current one, if there is any.
func returnTo(resource record.Resource, member Member, to record.Place) {
	is := resource.RemoteStatus()
	for i, former := range slices.Backward(is.Former) {
		if former.OwnerUID == resource.GetUID() && record.FormerPlace(&former) == to {
			state := member.Load()
			state.Current = new(objectOf(&former))
			member.Store(state)
			is.Former = slices.Delete(is.Former, i, i+1)
			return
		}
	}
}

func objectOf(former *v1alpha1.FormerObject) remote.Record {
	return remote.Record{ID: former.ID, CreatedAt: record.Time(former.CreatedAt), Name: former.Name}
}

// expireFormer starts the grace period of the former objects, and deletes those whose period is over. A failure does not keep
// the resource from being Ready, because it may have left a server that is down.
func (r *Reconciler[T]) expireFormer(ctx context.Context, w *status.Writer, resource T, grace time.Duration) {
	is := resource.RemoteStatus()
	var kept []v1alpha1.FormerObject
	for _, former := range is.Former {
		if former.DeleteAfter == nil {
			former.DeleteAfter = record.MetaTime(w.Now().Add(grace))
		}
		wait := former.DeleteAfter.Sub(w.Now())
		if wait <= 0 {
			err := r.removeFormer(ctx, w, resource, &former)
			if err == nil {
				continue
			}
			logf.FromContext(ctx).Error(err, "delete the object in the previous team", "server", former.Server, "team", former.TeamID)
			wait = formerRetry
		}
		w.RequeueAfter(wait)
		kept = append(kept, former)
	}
	is.Former = kept
}

// removeAllFormer deletes the former objects of a resource that is being deleted.
func (r *Reconciler[T]) removeAllFormer(ctx context.Context, w *status.Writer, resource T) error {
	all := resource.RemoteStatus().Former
	if len(all) == 0 || !w.HasFinalizer() || v1alpha1.IsOn(resource, v1alpha1.AnnotationForceOrphan) {
		return nil
	}
	if definitionDeleted, err := w.DefinitionDeleted(ctx); definitionDeleted || err != nil {
		return err
	}
	var errs error
	for i := range all {
		errs = errors.Join(errs, r.removeFormer(ctx, w, resource, &all[i]))
	}
	return errs
}

// removeFormer deletes one former object, unless its record was copied from another resource.
func (r *Reconciler[T]) removeFormer(ctx context.Context, w *status.Writer, resource T, former *v1alpha1.FormerObject) error {
	if former.OwnerUID != resource.GetUID() {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil { // the resource may have returned to that team
		return err
	}
	_, err := cleanUpAt(ctx, r.resolver, record.FormerPlace(former), func(at *access.Target) error {
		return r.kind.Member(w, resource, at).RemoveFormer(ctx, objectOf(former))
	})
	return err
}
