package escalation

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Remove clears the team's escalation policy when the TerdutEscalationRule is deleted. It does nothing if the rule's
// status records no policy, or if its deletionPolicy is not Delete. It also keeps the policy if no TerdutTeam in the rule's
// namespace manages the team any more, but another TerdutTeam or rule has recorded that team.
func (m *member) Remove(ctx context.Context) error {
	if record.Of(m.rule) == nil || m.rule.Spec.DeletionPolicy != v1alpha1.DeletionDelete {
		return nil
	}
	teams, err := m.ownTeams(ctx, *m.Load().Current)
	if err != nil {
		return err
	}
	if len(teams) == 0 {
		if held, heldErr := m.isHeldByOthers(ctx); held || heldErr != nil {
			return heldErr
		}
	}
	return m.clear(ctx, teams)
}

// RemoveFormer clears the escalation policy of the team that the rule referred to before its teamRef changed. It only
// does so if a TerdutTeam in the rule's namespace still manages that team.
func (m *member) RemoveFormer(ctx context.Context, former remote.Record) error {
	teams, err := m.ownTeams(ctx, former)
	if err != nil || len(teams) == 0 {
		return err
	}
	return m.clear(ctx, teams)
}

// ownTeams returns the TerdutTeams in the rule's namespace whose status records the given server-side team, matching
// both its ID and its creation time. There are two while a deleted TerdutTeam is handing the team over to its
// replacement.
func (m *member) ownTeams(ctx context.Context, recorded remote.Record) ([]*v1alpha1.TerdutTeam, error) {
	teams, err := record.List(ctx, m.Cache, &v1alpha1.TerdutTeam{}, record.At(m.Place), client.InNamespace(m.rule.Namespace))
	hasOnlyTheID := func(team *v1alpha1.TerdutTeam) bool {
		return !remote.SameTime(record.Time(record.Of(team).CreatedAt), recorded.CreatedAt)
	}
	return slices.DeleteFunc(teams, hasOnlyTheID), err
}

// clear removes the escalation policy that this rule set on the server. It leaves the policy in place if another rule
// refers to one of the given TerdutTeams, because that rule is about to replace the policy.
func (m *member) clear(ctx context.Context, teams []*v1alpha1.TerdutTeam) error {
	// Check that the team still exists. After the server is restored from a backup, its ID may belong to a different
	// team.
	if len(teams) > 0 {
		listed, err := m.at.Teams(ctx, true)
		if err != nil || !record.IsListed(record.Of(teams[0]), listed) {
			return err
		}
	}
	if hasOther, err := m.hasOtherRule(ctx, teams); err != nil || hasOther {
		return err
	}
	if own, err := m.hasOwnPolicy(ctx); err != nil || !own {
		return err
	}
	if err := m.at.SetPolicy(ctx, m.at.TeamID, terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{}}); err != nil {
		return err
	}
	m.w.Event(v1alpha1.EventDeleted, "cleared the escalation policy of team %d", m.at.TeamID)
	return nil
}

// hasOwnPolicy reports whether the team's escalation policy on the server was set by this rule. If the team has a
// different policy, it emits an Event to explain that the policy is kept.
//
// A team in the rule's status.remote only proves that the operator attempted to set that team's policy. The response to
// the request may have been lost, and operator versions before 0.8 kept status.remote even if the server rejected the
// request. If the rule was never applied successfully to the team, the policy is therefore compared with the spec.
func (m *member) hasOwnPolicy(ctx context.Context) (bool, error) {
	if m.wasAppliedHere() {
		return true, nil
	}
	observed, err := m.at.Policy(ctx, m.at.TeamID, true)
	if err != nil || len(observed.Levels) == 0 {
		return false, err
	}
	desired, err := m.desiredPolicy(ctx, true)
	if err != nil && !status.HasReason(err, v1alpha1.ReasonUserNotFound) {
		return false, err
	}
	if len(terdut.PolicyDiff(&desired, observed)) == 0 {
		return true, nil
	}
	m.w.Warning(v1alpha1.EventOrphaned, "the escalation policy of team %d is left on the server because this rule "+
		"was never applied to that team", m.at.TeamID)
	return false, nil
}

// wasAppliedHere reports whether the rule was ever applied successfully to this team. After a change of teamRef, an
// earlier success may refer to the previous team. The previous team's entry in status.former only receives its
// deleteAfter time once the rule is applied to the new team, so an entry without that time means that this has not
// happened yet.
func (m *member) wasAppliedHere() bool {
	awaitsNewTeam := func(former v1alpha1.FormerObject) bool { return former.DeleteAfter == nil }
	isArriving := record.PlaceOf(m.rule) == m.Place && slices.ContainsFunc(m.rule.Status.Former, awaitsNewTeam)
	return m.w.WasEverApplied() && !isArriving
}

// hasOtherRule reports whether another escalation rule that is not being deleted refers to one of the given
// TerdutTeams. If no teams are given, it checks the TerdutTeam named in this rule's teamRef.
func (m *member) hasOtherRule(ctx context.Context, teams []*v1alpha1.TerdutTeam) (bool, error) {
	var names []types.NamespacedName
	for _, team := range teams {
		names = append(names, client.ObjectKeyFromObject(team))
	}
	if len(names) == 0 {
		names = append(names, record.TeamOf(m.rule))
	}
	isOtherActiveRule := func(other *v1alpha1.TerdutEscalationRule) bool {
		return other.UID != m.rule.UID && other.DeletionTimestamp == nil
	}
	for _, name := range names {
		rules, err := record.List(ctx, m.Cache, m.rule, record.InTeam(name))
		if err != nil || slices.ContainsFunc(rules, isOtherActiveRule) {
			return err == nil, err
		}
	}
	return false, nil
}

// isHeldByOthers reports whether this rule's server-side team is recorded in the status of a TerdutTeam or of another
// escalation rule, in any namespace.
func (m *member) isHeldByOthers(ctx context.Context) (bool, error) {
	teams, teamsErr := record.List(ctx, m.Cache, &v1alpha1.TerdutTeam{}, record.At(m.Place))
	rules, rulesErr := m.Holders(ctx, remote.Object{ID: m.Place.TeamID})
	return len(teams)+len(rules) > 0, errors.Join(teamsErr, rulesErr)
}
