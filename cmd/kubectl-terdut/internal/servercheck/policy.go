package servercheck

import (
	"context"
	"errors"
	"math"
	"regexp"

	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

var noPolicy = terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{}}

// wantNoPolicy checks that the team has no escalation policy. The server may return either a policy without levels or a
// 404 with a JSON error.
func (c *Check) wantNoPolicy(ctx context.Context) {
	r := c.send(ctx, "GetEscalation", nil)
	if errors.Is(r.err, terdutapi.ErrNotFound) {
		c.tolerate(r, "returns 404; the operator treats this as a team without a policy")
		return
	}
	if levels := c.wantSuccess(r).field("Levels"); len(levels.items()) > 0 {
		c.differ(levels, "expected a list of length 0, got %d", len(levels.items()))
	}
}

// policy tests that an escalation policy is stored as sent and can be cleared. It uses values that are unlikely to be
// defaults, because a server that ignores the fields would otherwise pass the test.
func (c *Check) policy(ctx context.Context) {
	if !c.removeDefaultSwitches(ctx) {
		c.result.SkipReason = "creating an escalation policy could page someone, because the test team may have a " +
			"dead man's switch"
		return
	}
	onCall := []terdutapi.EscalationTarget{{Kind: terdutapi.TargetOnCall}}
	policy := terdutapi.EscalationPolicy{RepeatCount: 4, FallbackTopic: c.name, Levels: []terdutapi.EscalationLevel{
		{Timeout: "7m", Targets: onCall},
		{Timeout: "90m", Targets: onCall},
	}}
	c.wantPolicy(ctx, c.send(ctx, "PutEscalation", policy), policy)
	if !c.result.differs() {
		c.policyWithUsers(ctx)
	}
	if c.call(ctx, "PutEscalation", noPolicy).ok() {
		c.wantNoPolicy(ctx)
	}
}

func (c *Check) policyWithUsers(ctx context.Context) {
	if c.ids[userID] != 0 {
		policy := policyFor(c.ids[userID])
		put := c.send(ctx, "PutEscalation", policy)
		if errors.Is(put.err, terdutapi.ErrInvalid) {
			c.reportRejectedUser(ctx, put)
			return
		}
		c.wantPolicy(ctx, put, policy)
	}
	if !c.result.differs() {
		c.wantError(userField(c.send(ctx, "PutEscalation", policyFor(math.MaxInt32))), terdutapi.ErrInvalid, "an unknown user")
	}
}

func userField(policy response) response {
	return policy.field("Levels").field("Targets").field("UserID")
}

var aboutMembership = regexp.MustCompile(`(?i)member|\bteam\b`)

// reportRejectedUser classifies the server's rejection of an escalation policy that targets a user. There are two
// possible causes. The server may only page members of the team, which is tolerated. Or it may not understand the
// format of the target, which is a real difference.
//
// To tell the causes apart, it retries with the owner of the API key, who may have become a member by creating the
// team. If the retry does not succeed, the wording of the error message decides.
func (c *Check) reportRejectedUser(ctx context.Context, rejected response) {
	needsMembers := aboutMembership.MatchString(rejected.err.Error())
	if owner := c.keyOwner(ctx); owner != 0 {
		policy := policyFor(owner)
		if put := c.send(ctx, "PutEscalation", policy); put.ok() {
			c.wantPolicy(ctx, put, policy)
			needsMembers = true
		}
	}
	if !needsMembers {
		c.mismatch(userField(rejected), "%v", rejected.err)
		return
	}
	c.tolerate(rejected, rejected.err.Error()+"; add each user to the team before you use them in a TerdutEscalationRule")
}

func policyFor(user int64) terdutapi.EscalationPolicy {
	targets := []terdutapi.EscalationTarget{{Kind: terdutapi.TargetUser, UserID: &user}}
	return terdutapi.EscalationPolicy{RepeatCount: 2, Levels: []terdutapi.EscalationLevel{{Timeout: "11m", Targets: targets}}}
}

// wantPolicy checks that both the response to the PUT request and a subsequent GET return the escalation policy that
// was sent.
func (c *Check) wantPolicy(ctx context.Context, put response, policy terdutapi.EscalationPolicy) {
	if c.wantSuccess(put).ok() {
		sent := put.asRequest(policy)
		c.wantValues(put, sent)
		c.wantValues(c.call(ctx, "GetEscalation", nil), sent)
	}
}

// removeDefaultSwitches deletes the dead man's switches that the server created automatically for the new team, and
// reports whether the team is now free of switches. It does not delete a switch that lacks the team's ID, because that
// switch may be shared with other teams.
func (c *Check) removeDefaultSwitches(ctx context.Context) bool {
	list := c.send(ctx, switches.list, nil)
	if !list.isList() && c.created[switches] {
		c.wantSuccess(list)
		return false
	}
	// A switch that the check created could not be deleted. deleteSwitch has already reported that.
	if len(list.ours()) > 0 {
		return false
	}
	for _, item := range list.items() {
		if item.number("TeamID") != c.ids[teamID] {
			c.mismatch(item.field("TeamID"), "the server lists a dead man's switch for this team, but does not report "+
				"this team as its owner")
			return false
		}
		c.ids[switchID] = item.number("ID")
		if !c.remove(ctx, switches) {
			return false
		}
	}
	return true
}
