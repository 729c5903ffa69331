package servercheck

import (
	"context"
	"errors"
	"slices"
	"strings"

	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// collection describes one kind of named object on the server. It contains the IDs of the list, create and delete
// operations, and the name of the path parameter that identifies an object.
type collection struct{ list, create, remove, id string }

var (
	teams        = collection{"ListTeams", "CreateTeam", "DeleteTeam", teamID}
	switches     = collection{"ListDeadmanSwitches", "CreateDeadmanSwitch", "DeleteDeadmanSwitch", switchID}
	integrations = collection{"ListIntegrations", "CreateIntegration", "DeleteIntegration", integrationID}
	accounts     = collection{"ListServiceAccounts", "CreateServiceAccount", "DeleteServiceAccount", accountID}
)

// create creates an object on the server, and checks that it is stored as sent. It looks up the new object's ID in the
// list instead of trusting the create response, because a faulty server might return the ID of another object. If the
// list cannot be read, create skips the test, because it could not find and delete the new object again.
func (c *Check) create(ctx context.Context, kind collection, name string, request any) response {
	c.ids[kind.id] = 0
	unusable := func(item response) bool { return item.number("ID") == 0 || item.field("Name").value == nil }
	if list := c.call(ctx, kind.list, nil); !list.isList() || slices.ContainsFunc(list.items(), unusable) {
		c.result.SkipReason = "the server's list cannot be read, so the check would be unable to delete a new " +
			nouns[kind.id] + " afterwards"
		return response{}
	}
	c.created[kind] = true
	made := c.send(ctx, kind.create, request)
	if kind == accounts && (errors.Is(made.err, terdutapi.ErrInvalid) || terdut.NotOffered(made.err)) {
		c.tolerate(made, made.err.Error()+"; "+noTeamKeys)
		return made
	}
	c.wantSuccess(made)
	sent := made.asRequest(request)
	c.wantValues(made, sent)
	list := c.call(ctx, kind.list, nil)
	for _, item := range list.ours() {
		if strings.EqualFold(item.text("Name"), name) {
			c.ids[kind.id] = item.number("ID")
			c.wantValues(item, sent)
			c.wantIdentity(made, item)
			return made
		}
	}
	if made.ok() {
		c.differ(list.field("Name"), "the new %s %s is not listed. If it remains on the server, delete it manually",
			nouns[kind.id], name)
	}
	return made
}

// wantIdentity checks that the response to a create request contains the same ID as the listed object, and that the
// listed object has a creation time.
func (c *Check) wantIdentity(made, listed response) {
	if made.isJSON && made.number("ID") != listed.number("ID") {
		c.mismatch(made.field("ID"), "does not match the ID in the list")
	}
	if createdAt := listed.field("CreatedAt"); createdAt.value == nil {
		c.tolerate(createdAt, "missing; "+noCreationTime)
	}
}

// update sends a change to an object, and checks that both the response and the list show the new values.
func (c *Check) update(ctx context.Context, kind collection, name string, request any) response {
	changed := c.call(ctx, name, request)
	if !changed.ok() {
		return changed
	}
	sent := changed.asRequest(request)
	c.wantValues(changed, sent)
	item, _ := c.call(ctx, kind.list, nil).byID(c.ids[kind.id])
	c.wantValues(item, sent)
	return item
}

// remove deletes the current object of the given kind, and reports whether it has disappeared from the list.
func (c *Check) remove(ctx context.Context, kind collection) (gone bool) {
	deleted := c.send(ctx, kind.remove, nil)
	if kind == accounts && (errors.Is(deleted.err, terdutapi.ErrNotFound) || terdut.NotOffered(deleted.err)) {
		c.tolerate(deleted, "not supported; a team's key cannot be revoked or replaced, and stays valid until the "+
			"team is deleted. To avoid creating keys for teams, set credentials.mode: OperatorOnly before you create "+
			"the first team")
		return false
	}
	if !c.wantSuccess(deleted).ok() {
		return false
	}
	if _, found := c.call(ctx, kind.list, nil).byID(c.ids[kind.id]); found {
		c.differ(deleted, "the %s is still listed", nouns[kind.id])
		return false
	}
	return true
}

// duplicate checks that the server rejects a second object with a name that is already in use. A duplicate name is
// tolerated for dead man's switches and integrations, because the operator does not rely on unique names within a team.
func (c *Check) duplicate(ctx context.Context, kind collection, request any) {
	second := c.send(ctx, kind.create, request)
	if second.ok() && (kind == switches || kind == integrations) {
		c.tolerate(second, "accepts a duplicate name; before you adopt a team, give each "+nouns[kind.id]+" in it a unique name")
		return
	}
	c.wantError(second.field("Name"), terdutapi.ErrConflict, "a duplicate name")
}

// createAndRemove creates a second object of a kind next to the existing one, and deletes it again. This mirrors how
// the operator replaces an object on the server: the old and the new object briefly exist together.
func (c *Check) createAndRemove(ctx context.Context, kind collection, name string, request any) {
	first := c.ids[kind.id]
	c.create(ctx, kind, name, request)
	if c.ids[kind.id] != 0 {
		c.remove(ctx, kind)
	}
	c.ids[kind.id] = first
}
