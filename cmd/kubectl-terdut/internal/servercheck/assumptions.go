package servercheck

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	terdut "git.ryuvia.com/niklas/terdut-operator/controllers/terdut/client"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// assumption is one behaviour of terdut-server that the operator relies on, together with the function that tests it.
type assumption struct {
	text string
	// needs is the path parameter, such as teamID, of an object that an earlier test must have created. The test is
	// skipped if that object does not exist.
	needs string
	try   func(*Check, context.Context)
	// usedBy is the package of the operator that relies on the assumption.
	usedBy string
}

const (
	clientCode = "terdutapi"
	teamCode   = "controllers/terdut/team"
	ruleCode   = "controllers/terdut/escalation"
	switchCode = "controllers/terdut/deadman"
	sourceCode = "controllers/terdut/alertsource"
)

// assumptions lists the tests in the order in which they run. The order matters: the dead man's switches are deleted
// before the escalation policy gets any targets, so that a switch can never page anyone.
var assumptions = []assumption{
	{"the health check needs no key", "", (*Check).health, clientCode},
	{"a wrong key answers 401", "", (*Check).wrongKey, clientCode},
	{"a missing route can be told from a missing object", "", (*Check).missingRoute, clientCode},
	{"the server tells its version", "", (*Check).version, clientCode},
	{"the server tells whose key it is", "", (*Check).me, clientCode},
	{"users can be listed", "", (*Check).users, ruleCode},
	{"a team can be created", "", (*Check).createTeam, teamCode},
	{"the list has all teams", teamID, (*Check).unlistedTeams, teamCode},
	{"names of teams are unique", teamID, (*Check).duplicateTeam, teamCode},
	{"a team can be renamed", teamID, (*Check).renameTeam, teamCode},
	{"OIDC groups can be set and cleared", teamID, (*Check).groups, teamCode},
	{"a new team has a policy without levels", teamID, (*Check).wantNoPolicy, ruleCode},
	{"a dead man's switch is stored as sent", teamID, (*Check).createSwitch, switchCode},
	{"names of switches are unique, and matchers need not be", switchID, (*Check).secondSwitch, switchCode},
	{"a switch can be deleted", switchID, (*Check).deleteSwitch, switchCode},
	{"a new integration comes with its key and URL", teamID, (*Check).createIntegration, sourceCode},
	{"names of integrations are unique, and kinds need not be", integrationID, (*Check).secondIntegration, sourceCode},
	{"an integration can be renamed", integrationID, (*Check).renameIntegration, sourceCode},
	{"the webhook accepts a notification without alerts", integrationID, (*Check).notify, sourceCode},
	{"the webhook answers 401 to a wrong key", integrationID, (*Check).notifyWithWrongKey, sourceCode},
	{"an escalation policy is stored as sent, and can be cleared", teamID, (*Check).policy, ruleCode},
	{"a team can have a service account", teamID, (*Check).createAccount, teamCode},
	{"names of service accounts are unique", accountID, (*Check).duplicateAccount, teamCode},
	{"the key of a team's account reaches that team only", accountID, (*Check).accountScope, teamCode},
	{"keys of an account can be added and revoked", accountID, (*Check).accountKeys, teamCode},
	{"a service account can be deleted", accountID, (*Check).deleteAccount, teamCode},
	{"deleting a team deletes what is on it", teamID, (*Check).deleteTeam, teamCode},
}

func (c *Check) health(ctx context.Context) {
	if r := c.send(ctx, "GetHealth", nil); !r.ok() {
		c.reportFailure(r)
	}
}

func (c *Check) wrongKey(ctx context.Context) {
	c.wantError(c.sendAs(ctx, strings.Repeat("0", 64), teams.list, nil), terdutapi.ErrUnauthorized, "a wrong key")
}

func (c *Check) missingRoute(ctx context.Context) {
	op := operation{method: http.MethodGet, path: "/api/no-such-route"}
	if r := c.sendTo(ctx, c.key, op, op.path, nil); errors.Is(r.err, terdutapi.ErrNotFound) {
		c.tolerate(r, "returns a JSON 404, the same as for a missing object")
	} else if !errors.Is(r.err, terdutapi.ErrRouteMissing) {
		c.differ(r, `expected the text "404 page not found", status 405 or a web page, got another response with status %d`, r.status)
	}
}

// offers calls an optional API operation, and reports whether the server supports it. If the route is missing, it
// records a tolerated difference. The last parameter is the text that explains the consequence to the user.
func (c *Check) offers(ctx context.Context, name, without string) bool {
	r := c.send(ctx, name, nil)
	if errors.Is(r.err, terdutapi.ErrRouteMissing) || errors.Is(r.err, terdutapi.ErrNotFound) {
		c.tolerate(r, "not supported; "+without)
		return false
	}
	return c.wantSuccess(r).ok()
}

func (c *Check) version(ctx context.Context) {
	switch r := c.send(ctx, "GetVersion", nil); {
	case !r.ok():
		c.tolerate(r, "not supported; the operator does not need it")
	case r.text("Version") == "":
		c.tolerate(r, "the response has an unexpected format; the operator does not need it")
	}
}

func (c *Check) me(ctx context.Context) {
	c.offers(ctx, "GetMe", "without service accounts, a key that you provide is not rotated")
}

// users lists the server's users, and picks one as a target for the escalation policy test. It prefers a user other
// than the owner of the API key, because that owner may automatically become a member of the team by creating it.
func (c *Check) users(ctx context.Context) {
	owner := c.keyOwner(ctx)
	for _, user := range c.call(ctx, "ListUsers", nil).items() {
		if c.ids[userID] == 0 || user.number("ID") != owner {
			c.ids[userID] = user.number("ID")
		}
	}
}

// keyOwner returns the ID of the user who owns the API key that the check uses. It returns 0 if the server does not
// report one.
func (c *Check) keyOwner(ctx context.Context) int64 {
	return c.send(ctx, "GetMe", nil).field("User").number("ID")
}

func (c *Check) createTeam(ctx context.Context) {
	if c.create(ctx, teams, c.name, terdutapi.TeamRequest{Name: c.name}).status == http.StatusForbidden {
		c.broken = errors.New("the API key does not have permission to create a team. Use the API key of an administrator")
	}
}

// maxUnlisted is the maximum number of team IDs that unlistedTeams probes.
const maxUnlisted = 10

// unlistedTeams tests whether the server's list of teams is complete. A server might list only the teams that the
// caller is a member of. The newly created team cannot reveal that, because its creator may be a member of it.
//
// The test therefore takes the lowest team IDs that are missing from the list, and requests their escalation policies
// to see whether those teams exist. It cannot detect a server that returns 404 for other users' teams.
func (c *Check) unlistedTeams(ctx context.Context) {
	op := c.operations["GetEscalation"]
	exists := func(id int64) bool {
		r := c.sendTo(ctx, c.key, op, wire.Fill(op.path, strconv.FormatInt(id, 10)), nil)
		return r.ok() || errors.Is(r.err, terdutapi.ErrForbidden)
	}
	list := c.call(ctx, teams.list, nil)
	if !list.isList() || exists(math.MaxInt32) {
		c.result.SkipReason = "the server's responses do not show whether a team exists"
		return
	}
	tried := 0
	for id := int64(1); id < c.ids[teamID] && tried < maxUnlisted; id++ {
		if _, isListed := list.byID(id); isListed {
			continue
		}
		if exists(id) {
			c.report(list.difference("the team memberships of the key's owner on the server",
				fmt.Sprintf("team %d exists but is not listed, so it cannot be adopted or exported with this API key", id)))
			return
		}
		tried++
	}
}

func (c *Check) duplicateTeam(ctx context.Context) {
	c.duplicate(ctx, teams, terdutapi.TeamRequest{Name: c.name})
}

func (c *Check) renameTeam(ctx context.Context) {
	name := newName()
	listed := c.update(ctx, teams, "RenameTeam", terdutapi.TeamRequest{Name: name})
	if strings.EqualFold(listed.text("Name"), name) {
		c.name = name
	}
}

func (c *Check) groups(ctx context.Context) {
	c.update(ctx, teams, "SetTeamOIDCGroups", terdutapi.OIDCGroups{MemberGroup: c.name + "-members", OwnerGroup: c.name + "-owners"})
	c.update(ctx, teams, "SetTeamOIDCGroups", terdutapi.OIDCGroups{})
}

// switchTimeout is the timeout of the dead man's switches that the check creates. It is ten years, so that a switch
// does not fire if the cleanup fails to delete it.
const switchTimeout = "87600h"

func (c *Check) switchNamed(name string) terdutapi.DeadmanSwitchRequest {
	return terdutapi.DeadmanSwitchRequest{Name: name, Matcher: "alertname=" + c.name, Timeout: switchTimeout, Severity: "warning"}
}

func (c *Check) createSwitch(ctx context.Context) {
	if len(c.send(ctx, "GetEscalation", nil).field("Levels").items()) > 0 {
		c.result.SkipReason = "creating a dead man's switch could page someone, because the test team has an " +
			"escalation policy"
		return
	}
	c.create(ctx, switches, c.name, c.switchNamed(c.name))
}

func (c *Check) secondSwitch(ctx context.Context) {
	c.duplicate(ctx, switches, c.switchNamed(c.name))
	name := newName()
	second := c.switchNamed(name)
	// Use a different severity than for the first switch. A server that ignores this field would pass the first test if
	// its default happens to be the severity that was sent.
	second.Severity = "critical"
	c.createAndRemove(ctx, switches, name, second)
}

// deleteSwitch tests deleting a dead man's switch. It deletes every switch that the check has created, including a
// duplicate if the server accepted one.
func (c *Check) deleteSwitch(ctx context.Context) {
	for _, item := range c.call(ctx, switches.list, nil).ours() {
		c.ids[switchID] = item.number("ID")
		if c.remove(ctx, switches) {
			if again := c.send(ctx, switches.remove, nil); !again.ok() {
				c.wantError(again, terdutapi.ErrNotFound, "a deleted switch")
			}
		}
	}
}

func integrationNamed(name string) terdutapi.CreateIntegrationRequest {
	return terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: name}
}

func (c *Check) createIntegration(ctx context.Context) {
	made := c.create(ctx, integrations, c.name, integrationNamed(c.name))
	if !made.isJSON {
		return
	}
	key := c.wantKey(made)
	address, err := url.Parse(made.text("URL"))
	switch {
	case err != nil || !strings.HasPrefix(address.Path, "/"):
		c.mismatch(made.field("URL"), "neither a URL nor a path")
	case !strings.Contains(address.RequestURI(), key):
		c.mismatch(made.field("URL"), "does not contain the key")
	// Keep only the path of the returned URL, so that requests go only to the server address that the user has
	// confirmed.
	case key != "":
		c.webhook = terdut.WebhookPath(address.String())
		c.webhookKey = key
	}
}

// wantKey returns the Key field of a response, and registers the key for redaction. It records a difference if the key
// is empty.
func (c *Check) wantKey(r response) string {
	key := r.text("Key")
	if key != "" {
		c.secrets = append(c.secrets, key)
	} else if r.isJSON {
		c.mismatch(r.field("Key"), "empty")
	}
	return key
}

func (c *Check) secondIntegration(ctx context.Context) {
	c.duplicate(ctx, integrations, integrationNamed(c.name))
	name := newName()
	c.createAndRemove(ctx, integrations, name, integrationNamed(name))
}

func (c *Check) renameIntegration(ctx context.Context) {
	c.update(ctx, integrations, "RenameIntegration", terdutapi.RenameIntegrationRequest{Name: newName()})
}

func (c *Check) notify(ctx context.Context) {
	if c.webhook == "" {
		c.result.SkipReason = "the integration has no usable key and URL"
	} else if !c.wantSuccess(c.sendNoAlerts(ctx, c.webhook)).ok() {
		c.webhook = ""
	}
}

// notifyWithWrongKey tests that the webhook rejects a wrong key with 401. The operator relies on that response to
// verify an existing webhook key before adopting it. Every difference is tolerated, because the operator still works if
// it cannot verify the key: it then adopts the key unverified.
func (c *Check) notifyWithWrongKey(ctx context.Context) {
	if c.webhook == "" {
		c.result.SkipReason = "the integration has no working webhook"
		return
	}
	const effect = "the operator cannot detect an invalid webhook key"
	op := c.operations["ReceiveAlertmanager"]
	if !terdut.CanTryWebhook(c.webhook, c.webhookKey) {
		c.tolerate(response{operation: op, element: "the path of " + op.id}, "the webhook uses "+c.webhookTemplate()+"; "+effect)
		return
	}
	if r := c.sendNoAlerts(ctx, wire.WebhookPath(strings.Repeat("0", 64))); !errors.Is(r.err, terdutapi.ErrUnauthorized) {
		c.tolerate(r, "does not return a JSON 401 for a wrong key; "+effect)
	}
}

// plainPath matches a URL path whose segments are all short words, and which therefore cannot contain a secret.
var plainPath = regexp.MustCompile(`^(/([a-z_-]{1,15}\d?|\{integrationKey\}))+$`)

// webhookTemplate describes the webhook's path for a message, with the key replaced by its OpenAPI placeholder. If the
// path might still contain a secret, it returns "another path" instead.
func (c *Check) webhookTemplate() string {
	template := strings.ReplaceAll(c.webhook, c.webhookKey, "{integrationKey}")
	if !plainPath.MatchString(template) {
		return "another path"
	}
	return "the path " + template
}

// sendNoAlerts posts an Alertmanager notification to a webhook. The notification contains no alerts, so it cannot open
// an incident.
func (c *Check) sendNoAlerts(ctx context.Context, path string) response {
	return c.sendTo(ctx, "", c.operations["ReceiveAlertmanager"], path, terdutapi.AlertmanagerWebhook{
		Version: "4", GroupKey: c.name, Status: terdutapi.AlertResolved, Alerts: []terdutapi.AlertmanagerAlert{},
	})
}

func (c *Check) accountNamed(name string) terdutapi.CreateServiceAccountRequest {
	return terdutapi.CreateServiceAccountRequest{Name: name, TeamID: new(c.ids[teamID])}
}

const noTeamKeys = "the operator cannot create a separate key for each team"

func (c *Check) createAccount(ctx context.Context) {
	if c.offers(ctx, accounts.list, noTeamKeys) {
		made := c.create(ctx, accounts, c.name, c.accountNamed(c.name))
		c.accountKey = c.wantKey(made.field("Key"))
	}
}

func (c *Check) duplicateAccount(ctx context.Context) {
	c.duplicate(ctx, accounts, c.accountNamed(c.name))
}

// accountScope tests that the key of a team's service account gives access to that team only. When that key is used to
// list teams, the server must either reject the request or return no other team.
func (c *Check) accountScope(ctx context.Context) {
	if c.accountKey == "" {
		c.result.SkipReason = "the service account has no usable key"
		return
	}
	c.wantSuccess(c.sendAs(ctx, c.accountKey, "PutEscalation", noPolicy))
	switch list := c.sendAs(ctx, c.accountKey, teams.list, nil); {
	case !list.ok():
		c.wantError(list, terdutapi.ErrForbidden, "a team's key")
	case len(list.items()) > 1:
		c.differ(list, "a team's key can list other teams")
	case len(c.send(ctx, teams.list, nil).items()) <= 1:
		c.result.SkipReason = "the server has no other team to test with"
	}
}

func (c *Check) accountKeys(ctx context.Context) {
	made := c.call(ctx, "CreateServiceAccountKey", terdutapi.CreateKeyRequest{Name: newName()})
	key := c.wantKey(made)
	c.ids[keyID] = made.number("ID")
	if key == "" || c.ids[keyID] == 0 {
		c.result.SkipReason = "the server did not return the new key or its ID"
		return
	}
	// Accept 404 too, because the team has no escalation policy at this point.
	if r := c.sendAs(ctx, key, "GetEscalation", nil); !errors.Is(r.err, terdutapi.ErrNotFound) {
		c.wantSuccess(r)
	}
	if c.call(ctx, "DeleteServiceAccountKey", nil).ok() {
		c.wantError(c.sendAs(ctx, key, "GetEscalation", nil), terdutapi.ErrUnauthorized, "a revoked key")
	}
}

// deleteAccount tests deleting a service account. It creates a second account for this, because the first one is needed
// later to test that deleting a team also deletes its accounts.
func (c *Check) deleteAccount(ctx context.Context) {
	name := newName()
	c.createAndRemove(ctx, accounts, name, c.accountNamed(name))
}

func (c *Check) deleteTeam(ctx context.Context) {
	if !c.remove(ctx, teams) {
		return
	}
	c.wantError(c.send(ctx, "GetEscalation", nil), terdutapi.ErrNotFound, "a deleted team")
	if c.webhook != "" {
		if r := c.sendNoAlerts(ctx, c.webhook); r.ok() {
			c.differ(r, "the webhook of a deleted team still works")
		}
	}
	if c.ids[accountID] != 0 {
		if account, found := c.call(ctx, accounts.list, nil).byID(c.ids[accountID]); found {
			c.differ(account, "the service account of a deleted team is still listed")
		}
	}
}
