package team

import (
	"context"
	"errors"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// This file handles a terdut-server that omits some teams from its list of teams. An unlisted team appears to have been
// deleted, so the operator creates a replacement under a temporary name. Renaming the replacement then fails, because
// the original team still uses the name. The operator deletes the replacement again, and restores the original team's
// identity in the TerdutTeam's status.

// reconcile synchronizes the team on the server by calling remote.Reconcile. A new team is created under a temporary
// name. If it cannot be renamed because another team on the server uses the desired name, reconcile deletes the new
// team again.
func (k *kind) reconcile(ctx context.Context) error {
	conflict := remote.Reconcile(ctx, k.w, k.team, k)
	isRejected := errors.Is(conflict, terdutapi.ErrConflict)
	if !status.HasReason(conflict, v1alpha1.ReasonNameConflict) || (!isRejected && !record.HasProvisionalName(k.team)) {
		return conflict
	}
	teams, err := k.at.Teams(ctx, true)
	if err != nil {
		return err
	}
	isListed := slices.ContainsFunc(teams, func(t terdutapi.Team) bool { return t.Name == k.team.Spec.DisplayName })
	if !isListed {
		if !isRejected {
			// No team on the server has the name, but it is reserved for another TerdutTeam.
			return conflict
		}
		conflict = k.explainTakenName(teams)
	}
	undone, err := k.undoCreation(ctx, teams)
	if undone && !isListed {
		k.w.RememberRejection(v1alpha1.ConditionSynced, conflict)
	}
	return errors.Join(conflict, err)
}

// explainTakenName returns the status error for a team name that the server rejected as already in use, although no
// listed team has exactly that name.
func (k *kind) explainTakenName(teams []terdutapi.Team) error {
	name := k.team.Spec.DisplayName
	if slices.ContainsFunc(teams, func(t terdutapi.Team) bool { return remote.SameName(t.Name, name) }) {
		return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
			"the name %q is already in use on the server with different capitalization, spacing or punctuation. "+
				"Spell the name exactly as it appears on the server, or choose another name", name)
	}
	return status.Stalled(v1alpha1.ConditionSynced, v1alpha1.ReasonNameConflict,
		"the server reports that the name %q is already in use, but that team is not visible with the operator's API "+
			"key. If it is your team, ask the owner of TerdutServer %s to give the operator's account access to it. "+
			"Otherwise choose another name", name, k.Place.Server)
}

// undoCreation deletes a newly created team that could not be renamed from its temporary name. It keeps the team if an
// escalation rule, a dead man's switch or an alert source already has an object in it. If the new team was meant to
// replace a team that seemed lost, the lost team is recorded in the status again.
func (k *kind) undoCreation(ctx context.Context, teams []terdutapi.Team) (undone bool, err error) {
	if !record.HasProvisionalName(k.team) {
		return false, nil
	}
	if used, usedErr := k.hasMembers(ctx); used || usedErr != nil {
		return false, usedErr
	}
	recorded := record.Of(k.team)
	isListed := record.IsListed(recorded, teams)
	// Another operator instance has renamed the team in the meantime, so this reconcile is working with a stale status.
	if isListed && terdut.FindTeam(teams, recorded.ID).Name != recorded.Name {
		return false, status.ErrStale
	}
	if isListed || k.created == recorded.ID {
		if err = k.at.DeleteTeam(ctx, recorded.ID); err != nil {
			return false, err
		}
		k.w.Event(v1alpha1.EventDeleted, "deleted the team that the operator had just created under a temporary name "+
			"(ID %d), because the requested name is already in use", recorded.ID)
	}
	k.Store(remote.State{Current: k.lostRecord()})
	return true, nil
}

// hasMembers reports whether any escalation rule, dead man's switch or alert source has an object in this TerdutTeam's
// server-side team. This can be true even while the team has its temporary name, because operator versions before 0.8
// did not wait for the rename before creating such objects.
func (k *kind) hasMembers(ctx context.Context) (bool, error) {
	isInTeam := func(member record.Resource) bool { return record.IsIn(member, k.team) }
	for _, memberKind := range record.MemberKinds() {
		members, err := record.List(ctx, k.Cache, memberKind, client.InNamespace(k.team.Namespace))
		if err != nil || slices.ContainsFunc(members, isInTeam) {
			return err == nil, err
		}
	}
	return false, nil
}

// keepLostRecord preserves the identity of a team that seems to be missing from the server, while the operator creates
// a replacement. The next parameter is the team that is about to be recorded in the TerdutTeam's status.
//
// As long as that team has its temporary name, the missing team's identity is kept in status.former, so that
// undoCreation can restore it. status.former is cleared once the replacement has been renamed, or if next is nil.
func (k *kind) keepLostRecord(next *remote.Record) {
	switch lost := record.Of(k.team); {
	case next == nil || next.Name != k.Provisional():
		k.team.Status.Former = nil
	case lost != nil && !record.HasProvisionalName(k.team):
		k.team.Status.Former = []v1alpha1.FormerObject{{
			Server: lost.Server, TeamID: lost.ID, ID: lost.ID, CreatedAt: lost.CreatedAt, Name: lost.Name, OwnerUID: lost.OwnerUID,
		}}
	}
}

// lostRecord returns the identity of the seemingly lost team that keepLostRecord saved in status.former. It returns nil
// if none was saved.
func (k *kind) lostRecord() *remote.Record {
	for _, lost := range k.team.Status.Former {
		if lost.OwnerUID == k.team.UID {
			return &remote.Record{ID: lost.ID, CreatedAt: record.Time(lost.CreatedAt), Name: lost.Name}
		}
	}
	return nil
}
