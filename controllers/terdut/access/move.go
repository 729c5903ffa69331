package access

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/remote"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
)

// A rule, a switch or a source follows its teamRef in three steps, so that it always has an object that works: Move turns
// the recorded object into a former one, the reconcile creates one in the new team, and ExpireFormer deletes the former.

// formerRetry is the time between two attempts to delete a former object.
const formerRetry = time.Minute

// Recorder is the part of remote.Kind that reads and changes the record.
type Recorder interface {
	Load() remote.State
	Store(s remote.State)
}

// DeleteFunc deletes a former object in the team at.
type DeleteFunc func(ctx context.Context, at *Target, former remote.Record) error

// Is reports whether the target is a team, given by the name of its TerdutServer and its ID.
func (t *Target) Is(server string, team int64) bool {
	return t.TeamID == team && client.ObjectKeyFromObject(t.Object).String() == server
}

// Move records the objects that a resource has in another team as former ones. If it returns to a team
// in which it still has one, that is recorded again.
func (r *Resolver) Move(ctx context.Context, w *status.Writer, o Resource, at *Target, k Recorder) error {
	record := Recorded(o)
	if w.IsApplied() || record != nil && at.Is(record.Server, record.TeamID) {
		return nil
	}
	if record != nil {
		// Without a TerdutTeam the old team is gone or was orphaned, and its ID may be another tenant's by now.
		old, err := r.TeamsAt(ctx, o.GetNamespace(), record.Server, record.TeamID)
		if err != nil {
			return err
		}
		if len(old) > 0 {
			leave(o, record, k)
		}
	}
	is := o.RemoteStatus()
	for i, former := range slices.Backward(is.Former) {
		if former.OwnerUID == o.GetUID() && at.Is(former.Server, former.TeamID) {
			state := k.Load()
			state.Current = new(recordOf(&former))
			k.Store(state)
			is.Former = slices.Delete(is.Former, i, i+1)
			break
		}
	}
	return w.Save(ctx)
}

// leave adds the objects of a record to the former ones, the current one last.
func leave(o Resource, record *v1alpha1.RemoteIdentity, k Recorder) {
	is := o.RemoteStatus()
	add := func(object *remote.Record, deleteAfter time.Time) {
		is.Former = append(is.Former, v1alpha1.FormerObject{
			Server: record.Server, TeamID: record.TeamID, OwnerUID: o.GetUID(),
			ID: object.ID, CreatedAt: MetaTime(object.CreatedAt), Name: object.Name, DeleteAfter: MetaTime(deleteAfter),
		})
	}
	current := k.Load().Current
	for more := true; more; { // Store uncovers the retiring object before the one that it drops
		state := k.Load()
		if state.Retiring != nil {
			add(state.Retiring, state.DeleteAfter)
		}
		k.Store(remote.State{Rotated: state.Rotated})
		more = k.Load().Retiring != nil
	}
	add(current, time.Time{})
}

func recordOf(former *v1alpha1.FormerObject) remote.Record {
	return remote.Record{ID: former.ID, CreatedAt: Time(former.CreatedAt), Name: former.Name}
}

// TeamsAt returns the TerdutTeams of a namespace that have recorded a team. There are two during a handover.
func (r *Resolver) TeamsAt(ctx context.Context, namespace, server string, id int64) ([]v1alpha1.TerdutTeam, error) {
	teams := &v1alpha1.TerdutTeamList{}
	withID := client.MatchingFields{byRemote: remoteKey(server, id, id)}
	if err := r.Client.List(ctx, teams, client.InNamespace(namespace), withID); err != nil {
		return nil, fmt.Errorf("find the TerdutTeam of team %d: %w", id, err)
	}
	return teams.Items, nil
}

// ExpireFormer starts the grace period of the former objects, and deletes those whose period is over. It is called when the
// object in the new team works. A failure does not keep the resource from being Ready: it may have left a server that is down.
func (r *Resolver) ExpireFormer(ctx context.Context, w *status.Writer, o Resource, grace time.Duration, remove DeleteFunc) {
	is := o.RemoteStatus()
	var kept []v1alpha1.FormerObject
	for _, former := range is.Former {
		if former.DeleteAfter == nil {
			former.DeleteAfter = MetaTime(w.Now().Add(grace))
		}
		wait := former.DeleteAfter.Sub(w.Now())
		if wait <= 0 {
			err := r.deleteFormer(ctx, w, o, &former, remove)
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

// FinalizeFormer deletes all former objects of a resource that is being deleted.
func (r *Resolver) FinalizeFormer(ctx context.Context, w *status.Writer, o Resource, remove DeleteFunc) (errs error) {
	if !w.HasFinalizer() || v1alpha1.IsOn(o, v1alpha1.AnnotationForceOrphan) || len(o.RemoteStatus().Former) == 0 {
		return nil
	}
	if definitionDeleted, err := w.DefinitionDeleted(ctx); definitionDeleted || err != nil {
		return err
	}
	for _, former := range o.RemoteStatus().Former {
		errs = errors.Join(errs, r.deleteFormer(ctx, w, o, &former, remove))
	}
	return errs
}

func (r *Resolver) deleteFormer(ctx context.Context, w *status.Writer, o Resource, former *v1alpha1.FormerObject, remove DeleteFunc) error {
	if former.OwnerUID != o.GetUID() {
		return nil
	}
	if err := w.CheckFresh(ctx); err != nil { // the resource may have returned to that team
		return err
	}
	place := &v1alpha1.RemoteIdentity{Server: former.Server, TeamID: former.TeamID}
	_, err := r.cleanRecorded(ctx, place, func(ctx context.Context, at *Target) error { return remove(ctx, at, recordOf(former)) })
	return err
}

// RuleIsLeaving reports whether the policy of a team is still that of a rule that refers to another TerdutTeam.
func (r *Resolver) RuleIsLeaving(ctx context.Context, team *v1alpha1.TerdutTeam) (bool, error) {
	rules, err := others(ctx, r.Client, team, &v1alpha1.TerdutEscalationRuleList{}, client.InNamespace(team.Namespace))
	place := Recorded(team)
	isHere := func(former v1alpha1.FormerObject) bool {
		return former.Server == place.Server && former.TeamID == place.ID
	}
	return slices.ContainsFunc(rules, func(rule Resource) bool {
		return teamOf(rule) != team.Name &&
			(recordedKey(rule) == recordedKey(team) || slices.ContainsFunc(rule.RemoteStatus().Former, isHere))
	}), err
}
