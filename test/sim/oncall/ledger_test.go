package oncall

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// This file checks the second invariant at each write. It knows who has sent a request, and does not read the operator's records.

// identity is an object on the server. The ID is not enough, because a restored server uses it again.
type identity struct {
	kind    string
	id      int64
	created time.Time
}

// item is the state of an object on the server.
type item struct {
	name string
	// team is the team of a policy, a switch or an integration.
	team identity
	// content has what can change besides the name.
	content string
}

// inventory returns all objects on the server. Each team has a policy, which may be empty.
func (r *run) inventory() map[identity]item {
	items := map[identity]item{}
	for _, t := range r.server.Teams() {
		team := identity{"team", t.ID, t.CreatedAt.UTC()}
		items[team] = item{name: t.Name, content: t.MemberGroup + "/" + t.OwnerGroup}
		items[policyOf(team)] = item{name: t.Name, team: team, content: describePolicy(r.server.Escalation(t.ID))}
		for _, s := range r.server.Switches(t.ID) {
			items[identity{"switch", s.ID, s.CreatedAt.UTC()}] = item{name: s.Name, team: team}
		}
		for _, i := range r.server.Integrations(t.ID) {
			items[identity{"integration", i.ID, i.CreatedAt.UTC()}] = item{name: i.Name, team: team}
		}
	}
	for _, user := range r.server.Users() {
		items[identity{"user", user.ID, user.CreatedAt.UTC()}] = item{name: user.Username, content: user.NtfyTopic}
	}
	for _, key := range r.server.LiveKeys() {
		items[identity{"key", key.ID, key.CreatedAt.UTC()}] = item{name: key.Name}
	}
	return items
}

func policyOf(team identity) identity { return identity{"policy", team.id, team.created} }

func describePolicy(policy terdutapi.EscalationPolicy) string {
	text := fmt.Sprint(policy.RepeatCount, policy.FallbackTopic)
	for _, level := range policy.Levels {
		text += " " + level.Timeout
		for _, target := range level.Targets {
			if target.UserID != nil {
				text += fmt.Sprint(" ", *target.UserID)
			}
		}
	}
	return text
}

// right is the right of a resource to change an object.
type right struct {
	resource types.UID
	object   identity
}

// ledger knows which resource has created each object on the server, or was told to adopt it.
type ledger struct {
	run    *run
	rights map[right]bool
	// readAt has, for each resource, the number of changes at which its orders were last read.
	readAt map[world.ID]int64
	// reconciling is the UID of the resource of the current reconcile, which may remove that resource.
	reconciling types.UID
}

func newLedger(r *run) *ledger {
	return &ledger{run: r, rights: map[right]bool{}, readAt: map[world.ID]int64{}}
}

// readOrders gives a resource the right to what its spec tells it to adopt. It is called before each reconcile.
func (l *ledger) readOrders(id world.ID) {
	resource := l.run.world.Object(id)
	if resource == nil {
		return
	}
	l.reconciling = resource.GetUID()
	if l.readAt[id] == l.run.changes || id.Kind == serverKind {
		return
	}
	l.readAt[id] = l.run.changes
	for object, is := range l.run.inventory() {
		if l.isTold(id, object, is) {
			l.rights[right{resource.GetUID(), object}] = true
		}
	}
}

// isTold reports whether the spec of a resource tells it to adopt an object.
func (l *ledger) isTold(id world.ID, object identity, is item) bool {
	r := l.run
	switch {
	case id.Kind == teamKind && object.kind == "team":
		team := view[v1alpha1.TerdutTeam](r, id.Kind, id.Name)
		return team.Spec.DisplayName == is.name && team.Spec.AdoptionPolicy != v1alpha1.AdoptionNever && l.mayAdopt(object)
	case id.Kind == ruleKind && object.kind == "policy":
		rule := view[v1alpha1.TerdutEscalationRule](r, id.Kind, id.Name)
		return l.holds(rule.Spec.TeamRef, is.team)
	case id.Kind == switchKind && object.kind == "switch":
		deadman := view[v1alpha1.TerdutDeadmanSwitch](r, id.Kind, id.Name)
		return deadman.Spec.Name == is.name && l.holds(deadman.Spec.TeamRef, is.team)
	case id.Kind == sourceKind && object.kind == "integration":
		source := view[v1alpha1.TerdutAlertSource](r, id.Kind, id.Name)
		given := source.Spec.ExistingKeySecretRef
		isGiven := given != nil && source.Spec.Name == is.name && l.hasKey(given.Name, object)
		return l.holds(source.Spec.TeamRef, is.team) && (isGiven || l.hasKey(source.WebhookSecret(), object))
	}
	return false
}

// mayAdopt reports whether the namespace of the teams has a grant, or a TerdutTeam there can hand the team over.
func (l *ledger) mayAdopt(team identity) bool {
	server := world.View[v1alpha1.TerdutServer](l.run.world, idOf("server/terdut"))
	handsOver := func(other *v1alpha1.TerdutTeam) bool {
		return other.DeletionTimestamp != nil && l.rights[right{other.UID, team}]
	}
	return len(server.Spec.AllowedTeams.Adopt) > 0 || slices.ContainsFunc(all[v1alpha1.TerdutTeam](l.run, teamKind), handsOver)
}

// holds reports whether the TerdutTeam of a reference has the right to a team.
func (l *ledger) holds(ref v1alpha1.LocalRef, team identity) bool {
	resource := view[v1alpha1.TerdutTeam](l.run, teamKind, ref.Name)
	return resource != nil && l.rights[right{resource.UID, team}]
}

// hasKey reports whether a Secret has the key of an integration.
func (l *ledger) hasKey(name string, integration identity) bool {
	secret := view[corev1.Secret](l.run, "Secret", name)
	return secret != nil && l.run.server.IntegrationID(string(aKey.Find(secret.Data[v1alpha1.KeyKey]))) == integration.id
}

// isOfPeople reports whether people have created an API key.
func (l *ledger) isOfPeople(key terdutapi.CreatedAPIKey) bool {
	server := l.run.world.Object(idOf("server/terdut"))
	return !l.rights[right{server.GetUID(), identity{"key", key.ID, key.CreatedAt.UTC()}}]
}

// checkWrite checks a request of the operator, given the objects before it. It reports whether anything has changed.
func (l *ledger) checkWrite(by world.ID, req *http.Request, before map[identity]item) (changed bool) {
	after := l.run.inventory()
	for object := range after {
		if _, existed := before[object]; !existed {
			l.rights[right{l.reconciling, object}] = true
			changed = true
		}
	}
	for object, was := range before {
		is, exists := after[object]
		_, teamExists := after[was.team]
		setsPassword := object.kind == "user" && req.URL.Path == fmt.Sprintf("/api/users/%d/password", object.id)
		if exists && is == was && !setsPassword {
			continue
		}
		changed = true
		switch {
		case was.team != identity{} && !teamExists: // a team is deleted with all that it has
		case object.kind == "policy" && is.content == was.content: // its team has another name
		case !l.rights[right{l.reconciling, object}] && exists:
			l.run.breaks("2 changes a foreign "+object.kind, "%s changes %s %q (ID %d)", by, object.kind, was.name, object.id)
		case !l.rights[right{l.reconciling, object}]:
			l.run.breaks("2 deletes a foreign "+object.kind, "%s deletes %s %q (ID %d)", by, object.kind, was.name, object.id)
		case object.kind == "policy":
			l.checkPolicyIsFree(by, was)
		}
	}
	return changed
}

// checkPolicyIsFree checks that a rule does not change the policy of a team that another rule has.
func (l *ledger) checkPolicyIsFree(by world.ID, policy item) {
	for _, team := range all[v1alpha1.TerdutTeam](l.run, teamKind) {
		holder := l.run.seen.ruleOf[team.Name]
		if holder != "" && holder != by.Name && team.Spec.DisplayName == policy.name && isReady(team) {
			l.run.breaks("2 takes the policy of another rule", "%s changes the policy of team %s, whose rule is %s", by, team.Name, holder)
		}
	}
}
