package paging

import (
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/internal/status"
	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/record"
	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/secrets"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

const (
	// policyRetry is the delay before the CannotPage condition is computed again. It applies if an input could not be
	// read, or if an input is about to change without triggering a watch event.
	policyRetry = 30 * time.Second
	// topicRetry is the interval for polling the server's users while a team cannot page any of them. Polling is needed
	// because the operator is not notified when a user sets an ntfy topic.
	topicRetry = time.Minute
)

// read collects the state that is needed to compute a team's CannotPage condition. It only requests the escalation
// policy and the users from the server if the condition depends on them.
func read(ctx context.Context, w *status.Writer, team *v1alpha1.TerdutTeam, at *terdut.Server) (*facts, error) {
	f := &facts{team: team, server: at.Object}
	members := record.InTeam(client.ObjectKeyFromObject(team))
	sources, err := record.List(ctx, w.Client, &v1alpha1.TerdutAlertSource{}, members)
	if err == nil && record.Of(team) == nil {
		// The TerdutTeam has no team yet, but its sources may have webhooks from a TerdutTeam that it replaces.
		f.isLost, err = areRejected(ctx, w.Client, at, sources)
		f.hasSource = f.isLost
		return f, err
	}
	f.hasSource = len(sources) > 0
	if err != nil || !f.hasSource || LacksNtfy(f.server) {
		return f, err
	}
	f.hasNoWebhook = !slices.ContainsFunc(sources, mayHaveWebhook)
	teams, err := at.Teams(ctx, false)
	if err != nil {
		return nil, err
	}
	// The ID of a lost team may belong to another team by now, so do not read its policy.
	if f.isLost = !record.IsListed(record.Of(team), teams); f.isLost {
		return f, nil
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
		// The escalation rule now refers to another TerdutTeam, so its watch events no longer trigger a reconcile of
		// this team. Poll until the rule has cleared its policy.
		w.RequeueAfter(policyRetry)
	}
	if f.needsPolicy() {
		fresh := w.Forced() || (Current(team) == nil && !f.ruleIsLeaving)
		f.policy, err = at.Policy(ctx, record.Of(team).ID, fresh)
		if err != nil {
			w.Log(ctx, err, "read the policy of the team")
			w.RequeueAfter(policyRetry)
		}
	}
	if f.needsUsers() {
		return f, readUsers(ctx, w, f, at)
	}
	return f, nil
}

// areRejected reports whether the alert sources have published at least one webhook, and the server rejects all of them.
func areRejected(ctx context.Context, cache client.Reader, at *terdut.Server, sources []*v1alpha1.TerdutAlertSource) (bool, error) {
	rejected := false
	for _, source := range sources {
		if record.PlaceOf(source).ServerKey() != client.ObjectKeyFromObject(at.Object) {
			continue
		}
		secret, err := secrets.Read(ctx, client.ObjectKey{Namespace: source.Namespace, Name: source.WebhookSecret()}, cache)
		if secret == nil {
			return false, err
		}
		if at.TryWebhook(ctx, string(secret.Data[v1alpha1.InternalURLKey]), secrets.Key(secret)) != terdut.WebhookRejected {
			return false, nil
		}
		rejected = true
	}
	return rejected, nil
}

// mayHaveWebhook returns false if an alert source has lost its integration and cannot create another one.
func mayHaveWebhook(source *v1alpha1.TerdutAlertSource) bool {
	return record.Of(source) == nil || record.Ready(source).Reason != v1alpha1.ReasonKeyUnknown
}

// isRuleLeaving reports whether a team's escalation policy was set by a TerdutEscalationRule that now refers to another
// TerdutTeam, and has not cleared that policy yet.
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

// readUsers stores the server's users and today's shift in f. If the cached data contains no one whom the team can page,
// it requests fresh data. If there is still no one, it requeues the team after topicRetry.
func readUsers(ctx context.Context, w *status.Writer, f *facts, at *terdut.Server) (err error) {
	for _, fresh := range []bool{w.Forced(), true} {
		f.users, f.shift, err = f.recipients().read(ctx, at, fresh)
		if err != nil || f.reach() != nobody {
			return err
		}
	}
	w.RequeueAfter(topicRetry)
	return nil
}

// read returns the server's users. It also returns today's shift, unless the named users suffice to reach somebody.
func (r recipients) read(ctx context.Context, at *terdut.Server, fresh bool) ([]terdutapi.User, terdut.Shift, error) {
	users, err := at.Users(ctx, fresh)
	if err != nil || !r.hasOnCall || r.among(users, terdut.Shift{}) == somebody {
		return users, terdut.Shift{}, err
	}
	return users, at.OnCall(ctx, fresh), nil
}
