package paging

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
)

const (
	// policyRetry is the time until the next look if a fact cannot be read, or is about to change without an event.
	policyRetry = 30 * time.Second
	// topicRetry is the time between two reads of the users while a team reaches none of them. Nothing announces a new topic.
	topicRetry = time.Minute
)

// read returns the facts about a team. It asks the server only for what the condition depends on.
func read(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) (*facts, error) {
	f := &facts{team: team, server: at.Object}
	members := record.InTeam(client.ObjectKeyFromObject(team))
	sources, err := record.List(ctx, w.Client, &v1alpha1.TerdutAlertSource{}, members)
	f.hasSource = len(sources) > 0
	if err != nil || !f.hasSource || LacksNtfy(f.server) {
		return f, err
	}
	f.rules, err = record.List(ctx, w.Client, &v1alpha1.TerdutEscalationRule{}, members)
	if err != nil {
		return nil, err
	}
	if f.appliedRule() == nil {
		f.ruleIsLeaving, err = isRuleLeaving(ctx, w.Client, team)
		if err != nil {
			return nil, err
		}
	}
	if f.ruleIsLeaving {
		w.RequeueAfter(policyRetry) // no event of that rule leads to this team
	}
	if f.needsPolicy() {
		fresh := w.Forced() || Current(team) == nil && !f.ruleIsLeaving
		f.policy, err = at.Policy(ctx, record.Of(team).ID, fresh)
		if err != nil {
			logf.FromContext(ctx).Error(err, "read the policy of the team")
			w.RequeueAfter(policyRetry)
		}
	}
	if f.needsUsers() {
		return f, readUsers(ctx, w, f, at)
	}
	return f, nil
}

// isRuleLeaving reports whether the policy of a team still comes from a rule that now refers to another TerdutTeam.
func isRuleLeaving(ctx context.Context, cache client.Reader, team *v1alpha1.TerdutTeam) (bool, error) {
	rules, err := record.List(ctx, cache, &v1alpha1.TerdutEscalationRule{}, client.InNamespace(team.Namespace))
	place := record.PlaceOf(team)
	wasHere := func(former v1alpha1.FormerObject) bool { return record.FormerPlace(&former) == place }
	for _, rule := range rules {
		if rule.Spec.TeamRef.Name != team.Name && (record.PlaceOf(rule) == place || slices.ContainsFunc(rule.Status.Former, wasHere)) {
			return true, nil
		}
	}
	return false, err
}

// readUsers adds the users to the facts. If the shared list shows nobody to page, it asks the server, and again after topicRetry.
func readUsers(ctx context.Context, w *status.Writer, f *facts, at *terdut.Server) (err error) {
	for _, fresh := range []bool{w.Forced(), true} {
		f.users, err = at.Users(ctx, fresh)
		if err != nil || f.reach() != nobody {
			return err
		}
	}
	w.RequeueAfter(topicRetry)
	return nil
}
