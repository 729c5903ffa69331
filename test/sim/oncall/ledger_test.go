package oncall

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// This file checks invariant 2 on every write to the server: the operator may modify only objects that it created or
// was told to adopt. Ownership is derived from the observed requests, independently of the operator's own records.

// objectID uniquely identifies an object on the server. It includes the creation time, because a server reuses numeric
// IDs after a restore.
type objectID struct {
	kind    string
	id      int64
	created time.Time
}

// objectState is the state of an object on the server.
type objectState struct {
	name string
	// team is the team that a policy, switch or integration belongs to.
	team objectID
	// content serializes the mutable fields other than the name.
	content string
}

// inventory returns all objects on the server. It includes an escalation policy for every team, even if the policy is
// empty.
func (r *run) inventory() map[objectID]objectState {
	items := map[objectID]objectState{}
	for _, t := range r.server.Teams() {
		team := objectID{"team", t.ID, t.CreatedAt.UTC()}
		items[team] = objectState{name: t.Name, content: t.MemberGroup + "/" + t.OwnerGroup}
		items[policyOf(team)] = objectState{name: t.Name, team: team, content: describePolicy(r.server.Escalation(t.ID))}
		for _, s := range r.server.Switches(t.ID) {
			items[objectID{"switch", s.ID, s.CreatedAt.UTC()}] = objectState{name: s.Name, team: team}
		}
		for _, i := range r.server.Integrations(t.ID) {
			items[objectID{"integration", i.ID, i.CreatedAt.UTC()}] = objectState{name: i.Name, team: team}
		}
	}
	for _, user := range r.server.Users() {
		items[objectID{"user", user.ID, user.CreatedAt.UTC()}] = objectState{name: user.Username, content: user.NtfyTopic}
	}
	for _, key := range r.server.LiveKeys() {
		items[objectID{"key", key.ID, key.CreatedAt.UTC()}] = objectState{name: key.Name}
	}
	return items
}

func policyOf(team objectID) objectID { return objectID{"policy", team.id, team.created} }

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

// permission allows a Kubernetes resource to modify an object on the server.
type permission struct {
	resource types.UID
	object   objectID
}

// ledger tracks which resource created each object on the server, or was told to adopt it.
type ledger struct {
	run         *run
	permissions map[permission]bool
	// readAt maps each resource to the value of the change counter (run.changes) when recordAdoptions last processed
	// it, so that the work is skipped if nothing has changed.
	readAt map[world.ID]int64
	// reconciling is the UID of the resource that is being reconciled. It is saved in advance, because the reconcile
	// may delete the resource.
	reconciling types.UID
	// saysDelete is true if that resource is a deleted TerdutTeam whose deletionPolicy a user has set to Delete.
	saysDelete bool
	// writtenPolicies contains the deletionPolicy that a user last wrote into each resource. The spec cannot show this,
	// because it may contain a default.
	writtenPolicies map[types.UID]string
	// kept contains the teams of deleted TerdutTeams, which their namespace may adopt again.
	kept map[objectID]bool
}

func newLedger(r *run) *ledger {
	return &ledger{
		run: r, permissions: map[permission]bool{}, readAt: map[world.ID]int64{}, kept: map[objectID]bool{},
		writtenPolicies: map[types.UID]string{},
	}
}

// recordPolicy remembers the deletionPolicy among the spec fields that a user writes into a resource.
func (l *ledger) recordPolicy(object string, fields []string) {
	o := l.run.world.Object(idOf(object))
	for _, field := range fields {
		if policy, isPolicy := strings.CutPrefix(field, "deletionPolicy: "); isPolicy && o != nil {
			l.writtenPolicies[o.GetUID()] = policy
		}
	}
}

// recordAdoptions grants a resource permission to modify the objects that its spec tells it to adopt. It is called
// before each reconcile.
func (l *ledger) recordAdoptions(id world.ID) {
	resource := l.run.world.Object(id)
	if resource == nil {
		return
	}
	l.reconciling = resource.GetUID()
	isDeletedTeam := id.Kind == teamKind && resource.GetDeletionTimestamp() != nil
	l.saysDelete = isDeletedTeam && l.writtenPolicies[resource.GetUID()] == string(v1alpha1.DeletionDelete)
	if l.readAt[id] == l.run.changes || id.Kind == serverKind {
		return
	}
	l.readAt[id] = l.run.changes
	for object, state := range l.run.inventory() {
		if l.specAdopts(id, object, state) {
			l.permissions[permission{resource.GetUID(), object}] = true
		}
		if isDeletedTeam && !l.saysDelete && l.permissions[permission{resource.GetUID(), object}] {
			l.kept[object] = true
		}
	}
}

// specAdopts reports whether the spec of a resource tells it to adopt an object.
func (l *ledger) specAdopts(id world.ID, object objectID, state objectState) bool {
	r := l.run
	switch {
	case id.Kind == teamKind && object.kind == "team":
		team := view[v1alpha1.TerdutTeam](r, id.Kind, id.Name)
		return team.Spec.DisplayName == state.name && team.Spec.AdoptionPolicy != v1alpha1.AdoptionNever && l.mayAdopt(object)
	case id.Kind == ruleKind && object.kind == "policy":
		rule := view[v1alpha1.TerdutEscalationRule](r, id.Kind, id.Name)
		return l.ownsTeam(rule.Spec.TeamRef, state.team)
	case id.Kind == switchKind && object.kind == "switch":
		deadman := view[v1alpha1.TerdutDeadmanSwitch](r, id.Kind, id.Name)
		return deadman.Spec.Name == state.name && l.ownsTeam(deadman.Spec.TeamRef, state.team)
	case id.Kind == sourceKind && object.kind == "integration":
		source := view[v1alpha1.TerdutAlertSource](r, id.Kind, id.Name)
		given := source.Spec.ExistingKeySecretRef
		isGiven := given != nil && source.Spec.Name == state.name && l.hasKey(given.Name, object)
		return l.ownsTeam(source.Spec.TeamRef, state.team) && (isGiven || l.hasKey(source.WebhookSecret(), object))
	}
	return false
}

// mayAdopt reports whether a TerdutTeam may adopt an existing team on the server. Either the TerdutServer must allow
// adoption in spec.allowedTeams, or the TerdutTeam that owned the team must be terminating or have left it behind.
func (l *ledger) mayAdopt(team objectID) bool {
	server := world.View[v1alpha1.TerdutServer](l.run.world, idOf("server/terdut"))
	handsOver := func(other *v1alpha1.TerdutTeam) bool {
		return other.DeletionTimestamp != nil && l.permissions[permission{other.UID, team}]
	}
	return len(server.Spec.AllowedTeams.Adopt) > 0 || l.kept[team] ||
		slices.ContainsFunc(list[v1alpha1.TerdutTeam](l.run, teamKind), handsOver)
}

// ownsTeam reports whether the referenced TerdutTeam has permission to modify the given team on the server.
func (l *ledger) ownsTeam(ref v1alpha1.LocalRef, team objectID) bool {
	resource := view[v1alpha1.TerdutTeam](l.run, teamKind, ref.Name)
	return resource != nil && l.permissions[permission{resource.UID, team}]
}

// hasKey reports whether the named Secret contains the key of the given integration.
func (l *ledger) hasKey(name string, integration objectID) bool {
	secret := view[corev1.Secret](l.run, "Secret", name)
	return secret != nil && l.run.server.IntegrationID(string(keyPattern.Find(secret.Data[v1alpha1.KeyKey]))) == integration.id
}

// isManualKey reports whether an API key was created by a user instead of the operator.
func (l *ledger) isManualKey(key terdutapi.CreatedAPIKey) bool {
	server := l.run.world.Object(idOf("server/terdut"))
	return !l.permissions[permission{server.GetUID(), objectID{"key", key.ID, key.CreatedAt.UTC()}}]
}

// checkWrite compares the objects on the server before and after a request from the operator, and checks that the
// resource being reconciled was allowed to make each change. It reports whether anything changed.
func (l *ledger) checkWrite(writer world.ID, req *http.Request, before map[objectID]objectState) (changed bool) {
	after := l.run.inventory()
	for object := range after {
		if _, existed := before[object]; !existed {
			l.permissions[permission{l.reconciling, object}] = true
			changed = true
		}
	}
	for object, previous := range before {
		current, exists := after[object]
		_, teamExists := after[previous.team]
		setsPassword := object.kind == "user" && req.URL.Path == fmt.Sprintf("/api/users/%d/password", object.id)
		if exists && current == previous && !setsPassword {
			continue
		}
		changed = true
		switch {
		case previous.team != objectID{} && !teamExists:
			// Deleting a team also deletes all objects in it.
		case object.kind == "policy" && current.content == previous.content:
			// The policy itself is unchanged. Only its team was renamed.
		case !l.permissions[permission{l.reconciling, object}] && exists:
			l.run.violate("2 changes a foreign "+object.kind, "%s changes %s %q (ID %d)", writer, object.kind, previous.name, object.id)
		case !l.permissions[permission{l.reconciling, object}]:
			l.run.violate("2 deletes a foreign "+object.kind, "%s deletes %s %q (ID %d)", writer, object.kind, previous.name, object.id)
		// A team that still has its temporary name is empty, and was created by the operator a moment ago.
		case object.kind == "team" && !exists && !l.saysDelete && !strings.HasPrefix(previous.name, "new-"):
			l.run.violate("2 deletes a team without an explicit Delete", "%s deletes team %q (ID %d)", writer, previous.name, object.id)
		case object.kind == "policy":
			l.checkPolicyIsFree(writer, previous)
		}
	}
	return changed
}

// checkPolicyIsFree checks that an escalation rule does not change the policy of a team for which another rule is in
// effect.
func (l *ledger) checkPolicyIsFree(writer world.ID, policy objectState) {
	for _, team := range list[v1alpha1.TerdutTeam](l.run, teamKind) {
		holder := l.run.observed.ruleOf[team.Name]
		if holder != "" && holder != writer.Name && team.Spec.DisplayName == policy.name && isReady(team) {
			l.run.violate("2 takes the policy of another rule",
				"%s changes the policy of team %s, whose rule is %s", writer, team.Name, holder)
		}
	}
}
