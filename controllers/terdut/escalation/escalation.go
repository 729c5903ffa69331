// Package escalation keeps a team's escalation policy on a terdut-server in sync with a TerdutEscalationRule. The
// policy is always read, compared and replaced as a whole. A team has only one policy, so if several rules refer to the
// same team, one is applied and the others wait.
package escalation

import (
	"context"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/access"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/lifecycle"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/paging"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutescalationrules,verbs=get;list;watch;patch
// +kubebuilder:rbac:groups=terdut.ryuvia.com,resources=terdutescalationrules/status,verbs=update

// Kind implements lifecycle.Kind for TerdutEscalationRules.
type Kind struct{}

// New implements lifecycle.Kind.
func (*Kind) New() *v1alpha1.TerdutEscalationRule { return &v1alpha1.TerdutEscalationRule{} }

// Prepare implements lifecycle.Kind. It does nothing, because all the work for an escalation rule needs the server.
func (*Kind) Prepare(context.Context, *status.Writer, *v1alpha1.TerdutEscalationRule) error {
	return nil
}

// Forget implements lifecycle.Kind. It does nothing, because escalation rules have no in-memory state.
func (*Kind) Forget(types.NamespacedName) {}

// Member implements lifecycle.Kind.
func (*Kind) Member(w *status.Writer, rule *v1alpha1.TerdutEscalationRule, at *access.Target) lifecycle.Member {
	return &member{Recorder: record.Recorder{Resource: rule, Place: at.Place(), Cache: w.Client}, w: w, rule: rule, at: at}
}

// member implements lifecycle.Member for one TerdutEscalationRule. An escalation policy has no ID of its own, so the
// rule's status records the identity of the team instead.
type member struct {
	record.Recorder
	w    *status.Writer
	rule *v1alpha1.TerdutEscalationRule
	at   *access.Target
	// unknownUser describes a user whom the last comparison left out of the policy. It is nil if there is none.
	unknownUser error
}

// Grace returns 0, so that after a change of teamRef the previous team's escalation policy is cleared as soon as the
// new team's policy is in sync.
func (*member) Grace() time.Duration { return 0 }

// Sync replaces the team's escalation policy on the server if it differs from the rule's spec.
func (m *member) Sync(ctx context.Context) ([]metav1.Condition, error) {
	if err := m.syncPolicy(ctx); err != nil {
		resolved := status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved,
			"the team exists on the server")
		return []metav1.Condition{resolved}, err
	}
	if m.unknownUser != nil {
		paging.WarnOfSilentLevels(ctx, m.w, v1alpha1.ConditionReferencesResolved, m.rule, m.at.Server)
		return nil, m.unknownUser
	}
	paging.WarnOfSilentLevels(ctx, m.w, v1alpha1.ConditionSynced, m.rule, m.at.Server)
	return []metav1.Condition{
		status.True(v1alpha1.ConditionReferencesResolved, v1alpha1.ReasonResolved,
			"the team and all users exist on the server"),
		status.True(v1alpha1.ConditionSynced, v1alpha1.ReasonInSync,
			"the escalation policy on the server matches the spec"),
	}, nil
}

func (m *member) syncPolicy(ctx context.Context) error {
	if err := m.checkPrecedence(ctx); err != nil {
		return err
	}
	_, differs, err := m.compare(ctx, m.w.Forced())
	if err == nil && (len(differs) > 0 || !record.HasPolicyOf(m.rule, m.at.Team)) {
		return m.replace(ctx)
	}
	return err
}

// checkPrecedence returns an error if another TerdutEscalationRule for the same team takes precedence over this one. In
// that case this rule does not manage the team's escalation policy, so checkPrecedence also clears this rule's
// status.remote.
func (m *member) checkPrecedence(ctx context.Context) error {
	rules, err := record.List(ctx, m.Cache, m.rule, record.InTeam(record.TeamOf(m.rule)))
	for _, other := range rules {
		if other.UID != m.rule.UID && precedes(other, m.rule, m.at.Team) {
			m.Store(remote.State{})
			return status.Waiting(v1alpha1.ConditionSynced, v1alpha1.ReasonWaitingForRule,
				"TerdutEscalationRule %q takes precedence for the escalation policy of team %q. A team can only use "+
					"one rule, so delete either that rule or this one", other.Name, m.rule.Spec.TeamRef.Name)
		}
	}
	return err
}

// compare returns the escalation policy that the rule specifies, and the properties in which the policy on the server
// differs from it.
func (m *member) compare(ctx context.Context, fresh bool) (desired terdutapi.EscalationPolicy, differs []string, err error) {
	desired, err = m.desiredPolicy(ctx, fresh)
	// The user may have been created after the list of users was cached, so try again with a fresh list.
	if !fresh && status.HasReason(err, v1alpha1.ReasonUserNotFound) {
		desired, err = m.desiredPolicy(ctx, true)
	}
	if err != nil && len(desired.Levels) == 0 {
		return desired, nil, err
	}
	m.unknownUser = err
	observed, err := m.at.Policy(ctx, m.at.TeamID, fresh)
	if err == nil && record.PlaceOf(m.rule) != m.Place {
		err = checkReadable(observed)
	}
	if err != nil {
		return desired, nil, err
	}
	return desired, terdut.PolicyDiff(&desired, observed), nil
}

// desiredPolicy returns the results of [render] for the rule. It only reads the server's users if the rule targets a user
// by name.
func (m *member) desiredPolicy(ctx context.Context, fresh bool) (policy terdutapi.EscalationPolicy, err error) {
	var users []terdutapi.User
	if namesUsers(m.rule) {
		users, err = m.at.Users(ctx, fresh)
		if err != nil {
			return policy, err
		}
	}
	return render(m.rule, users, m.at.Object.Name)
}

// replace writes the rule's escalation policy to the server. It first reads the rule and the policy again without using
// the cache, and records the team in the rule's status. It skips the write if the policy turns out to match already.
func (m *member) replace(ctx context.Context) error {
	m.w.OutOfSync()
	if err := m.w.Rejection(v1alpha1.ConditionSynced); err != nil {
		return err
	}
	if err := m.w.RefreshSameSpec(ctx); err != nil {
		return err
	}
	desired, differs, err := m.compare(ctx, true)
	if err != nil {
		return err
	}
	if err = m.w.AddFinalizer(ctx); err != nil {
		return err
	}
	// Record the team in the status before writing the policy, because the cleanup on deletion only clears the policy
	// of a recorded team. If the server rejects the policy, the previous record is restored below.
	before := m.rule.Status.Remote
	team := &remote.Record{ID: m.at.TeamID, CreatedAt: record.Time(m.at.Team.CreatedAt), Name: m.rule.Spec.TeamRef.Name}
	m.Store(remote.State{Current: team})
	if err = m.w.Save(ctx); err != nil || len(differs) == 0 {
		return err
	}
	err = m.at.SetPolicy(ctx, m.at.TeamID, desired)
	if terdut.Rejected(err) {
		m.rule.Status.Remote = before
		m.w.RememberRejection(v1alpha1.ConditionSynced, err)
	}
	if err != nil {
		return err
	}
	if m.w.IsApplied() && m.unknownUser == nil {
		m.w.Warning(v1alpha1.EventDriftCorrected, "restored the escalation policy, which had been changed on the server: %s",
			strings.Join(differs, ", "))
	} else {
		m.w.Event(v1alpha1.EventUpdated, "set the escalation policy of team %d", m.at.TeamID)
	}
	return nil
}
