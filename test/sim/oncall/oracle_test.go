package oncall

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// This file checks invariants 1, 3 and 4 by sending alerts as Alertmanager would, and inspecting the resulting
// incidents and pages. A failure is accepted only if a status condition reports a problem with the part that failed.
// For example, an escalation rule that is not Ready does not explain why the server rejected an alert.

// checkInvariants tests every alert source and dead man's switch. It restores the server's database afterwards, so that
// the operator sees no trace of the checks.
func (r *run) checkInvariants() {
	r.log("JUDGE")
	before, err := r.server.Backup()
	must(err)
	r.checkFirstUser()
	r.checkAvailable()
	for _, source := range list[v1alpha1.TerdutAlertSource](r, sourceKind) {
		r.checkSource(source)
	}
	for _, team := range list[v1alpha1.TerdutTeam](r, teamKind) {
		r.checkCannotPageReported(team)
	}
	r.checkReturned()
	r.checkSwitches()
	must(r.server.Restore(before))
}

// workingTeam returns the TerdutTeam that an alert source or dead man's switch refers to. It returns nil if that
// resource or its team is being deleted or reports a problem, because it is then not expected to work.
func (r *run) workingTeam(member resource, ref v1alpha1.LocalRef) *v1alpha1.TerdutTeam {
	team := view[v1alpha1.TerdutTeam](r, teamKind, ref.Name)
	switch {
	case member.GetDeletionTimestamp() != nil, reportsNotReady(member):
		return nil
	case team == nil:
		r.violate("1 says nothing of a missing team", "%T %s refers to %s", member, member.GetName(), ref.Name)
		return nil
	case team.DeletionTimestamp != nil, reportsNotReady(team), r.blamesServer(team):
		return nil
	}
	return team
}

// blamesServer reports whether a team's CannotPage condition attributes the problem to the server. It records a
// violation if the TerdutServer is nevertheless Ready.
func (r *run) blamesServer(team *v1alpha1.TerdutTeam) bool {
	c := conditionOf(team, v1alpha1.ConditionCannotPage)
	if c.Reason == "" || c.Reason == v1alpha1.ReasonNobodyToPage || c.Reason == v1alpha1.ReasonUnmanagedPolicy {
		return false
	}
	if r.serverIsReady() {
		r.violate("1 blames a server that works", "team %s says %s: %s", team.Name, c.Reason, c.Message)
	}
	return true
}

func (r *run) serverIsReady() bool {
	return isReady(world.View[v1alpha1.TerdutServer](r.world, idOf("server/terdut")))
}

// checkAvailable checks the Available condition of a TerdutServer that is running but not Ready. The server's owner is
// paged when this condition is not True, so it must stay True if the server accepts all alerts. It must not be True if
// the server rejects the alerts of every source, and all of those sources were Ready earlier.
func (r *run) checkAvailable() {
	if r.serverIsReady() {
		return
	}
	accepted, rejected := 0, 0
	for _, source := range list[v1alpha1.TerdutAlertSource](r, sourceKind) {
		secret := view[corev1.Secret](r, "Secret", source.WebhookSecret())
		switch {
		case secret == nil:
		case !r.post(string(secret.Data[v1alpha1.InternalURLKey]), map[string]string{"alertname": "Available"}):
			rejected++
		case r.observed.wasReady[source.Name]:
			accepted++
		}
	}
	available := conditionOf(world.View[v1alpha1.TerdutServer](r.world, idOf("server/terdut")), v1alpha1.ConditionAvailable)
	switch isAvailable := available.Status == metav1.ConditionTrue; {
	case !isAvailable && rejected == 0:
		r.violate("1 the server's owner is paged for nothing", "no alert is refused, and the server says: %s", available.Message)
	case isAvailable && accepted == 0 && rejected > 0 && len(r.observed.wasReady) == len(r.world.IDs(sourceKind)):
		r.violate("1 a server that refuses all alerts is Available", "%d sources are refused", rejected)
	}
}

// checkSource posts an alert to each webhook URL in a source's Secret, and checks that it opens an incident in the
// right team and pages the right users.
func (r *run) checkSource(source *v1alpha1.TerdutAlertSource) {
	r.checkSourceRecovered(source)
	team := r.workingTeam(source, source.Spec.TeamRef)
	if team == nil {
		return
	}
	secret := view[corev1.Secret](r, "Secret", source.WebhookSecret())
	if secret == nil {
		r.violate("1 publishes no address"+r.ruleSuffix(), "source %s has no Secret", source.Name)
		return
	}
	for _, entry := range []string{v1alpha1.URLKey, v1alpha1.InternalURLKey} {
		r.pages = nil
		name := source.Name + " " + entry
		if !r.post(string(secret.Data[entry]), map[string]string{"alertname": name}) {
			r.violate("1 an alert is refused"+r.ruleSuffix(), "the %s of source %s does not work", entry, source.Name)
			return
		}
		if r.incident(team, name) == nil {
			r.violate("1 an alert reaches another team"+r.ruleSuffix(), "source %s opens no incident of team %s", source.Name, team.Name)
			return
		}
		r.checkPages(team, name)
	}
}

// checkCannotPageReported checks that a team whose alerts page no user has the CannotPage condition and a Warning Event
// (invariant 4). Both are required even if another condition already reports a problem.
func (r *run) checkCannotPageReported(team *v1alpha1.TerdutTeam) {
	r.pages = nil
	posted, escalates := 0, false
	for _, source := range list[v1alpha1.TerdutAlertSource](r, sourceKind) {
		secret := view[corev1.Secret](r, "Secret", source.WebhookSecret())
		isMember := source.Spec.TeamRef.Name == team.Name && source.DeletionTimestamp == nil
		if isMember && secret != nil && len(secret.Data[v1alpha1.KeyKey]) > 0 {
			title := "Announced " + source.Name
			r.post(string(secret.Data[v1alpha1.InternalURLKey]), map[string]string{"alertname": title})
			escalates = escalates || r.escalatesToUser(team, title)
			posted++
		}
	}
	if posted == 0 || len(r.pages) > 0 || escalates || team.DeletionTimestamp != nil {
		return
	}
	c := conditionOf(team, v1alpha1.ConditionCannotPage)
	isLockedOut := c.Status == metav1.ConditionUnknown && c.Reason == v1alpha1.ReasonOperatorKeyRejected
	switch {
	case c.Status != metav1.ConditionTrue && !isLockedOut:
		r.violate("4 a team that pages nobody does not say so"+r.ruleSuffix(), "team %s has CannotPage %q", team.Name, c.Status)
	case !r.observed.warned[team.Name+" "+c.Reason]:
		r.violate("4 a team that pages nobody has no Warning", "team %s has the reason %s", team.Name, c.Reason)
	}
}

// ruleSuffix returns a suffix for the name of a violated rule if the TerdutServer is not Ready. The test shrinks
// failures separately for each name, so violations with a broken server cannot hide those with a healthy one.
func (r *run) ruleSuffix() string {
	if r.serverIsReady() {
		return ""
	}
	return " while the server is not Ready"
}

// checkPages checks that the users who were paged for an alert match the team's escalation rule and its CannotPage
// condition.
func (r *run) checkPages(team *v1alpha1.TerdutTeam, title string) {
	paged := slices.Sorted(slices.Values(r.pages))
	cannotPage := conditionOf(team, v1alpha1.ConditionCannotPage)
	rule := r.ruleOf(team)
	reachesSomebody := len(paged) > 0 || r.escalatesToUser(team, title)
	switch {
	case reachesSomebody && cannotPage.Status == metav1.ConditionTrue:
		r.violate("1 pages although it says that it cannot"+r.ruleSuffix(), "team %s pages %v: %s", team.Name, paged, cannotPage.Message)
	case rule != nil && !slices.Equal(paged, firstLevelUsers(rule)):
		r.violate("1 pages others than the rule names"+r.ruleSuffix(),
			"team %s pages %v, and rule %s names %v", team.Name, paged, rule.Name, firstLevelUsers(rule))
	case rule == nil && !reachesSomebody && cannotPage.Status != metav1.ConditionTrue && cannotPage.Status != metav1.ConditionUnknown:
		r.violate("1 pages nobody"+r.ruleSuffix(), "team %s has no rule that is applied, and does not say CannotPage", team.Name)
	}
}

// escalatesToUser reports whether the team has an incident with the given title, and a later level of its policy on the
// server names a user with an ntfy topic. The reference server pages only the first level.
func (r *run) escalatesToUser(team *v1alpha1.TerdutTeam, title string) bool {
	incident := r.incident(team, title)
	if incident == nil {
		return false
	}
	isReachable := func(target terdutapi.EscalationTarget) bool {
		return target.UserID != nil && slices.ContainsFunc(r.server.Users(), func(user terdutapi.User) bool {
			return user.ID == *target.UserID && user.NtfyTopic != ""
		})
	}
	for i, level := range r.server.Escalation(*incident.TeamID).Levels {
		if i > 0 && slices.ContainsFunc(level.Targets, isReachable) {
			return true
		}
	}
	return false
}

// ruleOf returns the escalation rule that must be in effect for a team. It returns nil if the team has no rule, or if
// all its rules are being deleted or report that they are not Ready.
func (r *run) ruleOf(team *v1alpha1.TerdutTeam) *v1alpha1.TerdutEscalationRule {
	for _, rule := range list[v1alpha1.TerdutEscalationRule](r, ruleKind) {
		if rule.Spec.TeamRef.Name == team.Name && rule.DeletionTimestamp == nil && !reportsNotReady(rule) {
			return rule
		}
	}
	return nil
}

// firstLevelUsers returns the sorted usernames in the first level of an escalation rule. Only these users are paged,
// because no user is on call in these tests and the reference server does not escalate.
func firstLevelUsers(rule *v1alpha1.TerdutEscalationRule) (names []string) {
	for _, target := range rule.Spec.Levels[0].Targets {
		if target.Kind == v1alpha1.TargetUser {
			names = append(names, target.Username)
		}
	}
	slices.Sort(names)
	return names
}

// checkSwitches sends a single heartbeat for each dead man's switch, and checks that an incident opens when the
// switch's timeout expires, but not earlier.
func (r *run) checkSwitches() {
	type watch struct {
		*v1alpha1.TerdutDeadmanSwitch
		team    *v1alpha1.TerdutTeam
		timeout time.Duration
	}
	var watches []watch
	for _, deadman := range list[v1alpha1.TerdutDeadmanSwitch](r, switchKind) {
		if team := r.workingTeam(deadman, deadman.Spec.TeamRef); team != nil {
			timeout, err := time.ParseDuration(string(deadman.Spec.Timeout))
			must(err)
			watches = append(watches, watch{deadman, team, timeout})
			r.sendHeartbeat(deadman, team)
		}
	}
	slices.SortStableFunc(watches, func(a, b watch) int { return cmp.Compare(a.timeout, b.timeout) })
	sent := time.Now()
	for _, w := range watches {
		sleep(time.Until(sent.Add(w.timeout)))
		if r.incident(w.team, w.Spec.Name) != nil && time.Since(sent) == w.timeout {
			r.violate("1 a switch fires early"+r.ruleSuffix(), "switch %s has an incident before %s", w.Name, w.timeout)
		}
		sleep(time.Millisecond)
		if incident := r.incident(w.team, w.Spec.Name); incident == nil || !strings.EqualFold(incident.Severity, w.Spec.Severity) {
			r.violate("1 a stopped heartbeat opens no incident"+r.ruleSuffix(),
				"switch %s with the matcher %s has no %s incident after %s", w.Name, w.Spec.Matcher, w.Spec.Severity, w.timeout)
		}
	}
}

// sendHeartbeat posts an alert that matches a dead man's switch. It creates a dedicated integration for this, because
// the team may have no alert source.
func (r *run) sendHeartbeat(deadman *v1alpha1.TerdutDeadmanSwitch, team *v1alpha1.TerdutTeam) {
	if id := r.teamID(team.Spec.DisplayName); id != 0 {
		integration, err := r.server.Admin().CreateIntegration(ctx, id, integrationNamed("heartbeat of "+deadman.Name))
		must(err)
		r.post("http://"+serverHost+integration.URL, labelsOf(deadman.Spec.Matcher))
	}
}

var labelPairPattern = regexp.MustCompile(`(\w+) *= *("(?:[^"\\]|\\.)*"|[^,]*)`)

// labelsOf parses a matcher as Alertmanager does, and returns the labels that an alert needs in order to match.
func labelsOf(matcher string) map[string]string {
	labels := map[string]string{}
	for _, pair := range labelPairPattern.FindAllStringSubmatch(matcher, -1) {
		value := strings.TrimSpace(pair[2])
		if unquoted, err := strconv.Unquote(value); err == nil {
			value = unquoted
		}
		labels[pair[1]] = value
	}
	return labels
}

// post sends a firing alert to an address, and reports whether the server has accepted it.
func (r *run) post(address string, labels map[string]string) bool {
	alert := terdutapi.AlertmanagerAlert{Status: terdutapi.AlertFiring, Labels: labels, StartsAt: time.Now()}
	body, err := json.Marshal(terdutapi.AlertmanagerWebhook{
		Status: terdutapi.AlertFiring, GroupKey: fmt.Sprint(labels), Alerts: []terdutapi.AlertmanagerAlert{alert},
	})
	must(err)
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil || req.URL.Host != serverHost {
		return false
	}
	resp, err := r.server.Transport().RoundTrip(req)
	must(err)
	must(resp.Body.Close())
	return resp.StatusCode < http.StatusMultipleChoices
}

// incident returns the open incident with the given title in a TerdutTeam's team on the server, or nil if there is
// none. The team is looked up by its display name.
func (r *run) incident(team *v1alpha1.TerdutTeam, title string) *terdutapi.Incident {
	incidents, err := r.server.Admin().ListIncidents(ctx, nil)
	must(err)
	id := r.teamID(team.Spec.DisplayName)
	for i := range incidents {
		if *incidents[i].TeamID == id && incidents[i].Title == title {
			return &incidents[i]
		}
	}
	return nil
}

// checkSourceRecovered checks that an alert source that was Ready earlier is Ready again, provided that its team and
// the server are Ready.
func (r *run) checkSourceRecovered(source *v1alpha1.TerdutAlertSource) {
	team := view[v1alpha1.TerdutTeam](r, teamKind, source.Spec.TeamRef.Name)
	if r.observed.wasReady[source.Name] && r.serverIsReady() && isReady(team) && !isReady(source) {
		ready := conditionOf(source, v1alpha1.ConditionReady)
		r.violate("3 a source stays without a webhook: "+ready.Reason, "source %s says: %s", source.Name, ready.Message)
	}
}

// checkFirstUser checks that a server that the operator has bootstrapped has a user other than the operator, so that an
// administrator can sign in.
func (r *run) checkFirstUser() {
	if r.observed.bootstrapped && r.serverIsReady() && len(r.server.Users()) == 1 {
		r.violate("3 a new server has no first user", "the server has only the operator's user")
	}
}
