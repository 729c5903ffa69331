package refserver

import (
	"net/http"
	"strings"
	"time"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// fold returns a name in the form in which the server stores it. The name is trimmed and converted to lower case if
// Options.FoldNames is set.
func (c *call) fold(name string) string {
	if c.server.options.FoldNames {
		return strings.ToLower(strings.TrimSpace(name))
	}
	return name
}

// duration validates a timeout and returns it in Go's canonical format, such as "5m0s".
func duration(text string) (string, error) {
	d, err := time.ParseDuration(text)
	if err != nil || d <= 0 {
		return "", reject(http.StatusUnprocessableEntity, "timeout must be a positive duration such as 5m")
	}
	return d.String(), nil
}

// checkTeamName returns a 409 error if another team already has the given name.
func (c *call) checkTeamName(name string) error {
	if c.Teams.find(func(t *terdutapi.Team) bool { return t.Name == name && t.ID != c.id("teamID") }) != nil {
		return reject(http.StatusConflict, "a team of that name exists")
	}
	return nil
}

func createTeam(c *call, r terdutapi.TeamRequest) (any, error) {
	name := c.fold(r.Name)
	if err := c.checkTeamName(name); err != nil {
		return nil, err
	}
	id := c.Teams.next()
	return c.Teams.put(id, terdutapi.Team{ID: id, Name: name, CreatedAt: new(now())}), nil
}

func renameTeam(c *call, r terdutapi.TeamRequest) (any, error) {
	name := c.fold(r.Name)
	if err := c.checkTeamName(name); err != nil {
		return nil, err
	}
	team := c.Teams.Rows[c.id("teamID")]
	team.Name = name
	return team, nil
}

func setTeamOIDCGroups(c *call, r terdutapi.OIDCGroups) (any, error) {
	team := c.Teams.Rows[c.id("teamID")]
	team.MemberGroup, team.OwnerGroup = r.MemberGroup, r.OwnerGroup
	return team, nil
}

// deleteTeam deletes a team together with its escalation policy, dead man's switches, integrations and service
// accounts.
func deleteTeam(c *call) (any, error) {
	team := c.id("teamID")
	delete(c.Teams.Rows, team)
	delete(c.Policies.Rows, team)
	c.Switches.drop(func(d *terdutapi.DeadmanSwitch) bool { return d.TeamID == team })
	c.Integrations.drop(func(i *terdutapi.CreatedIntegration) bool { return i.TeamID == team })
	for _, account := range c.Accounts.list(func(a *terdutapi.ServiceAccount) bool { return a.TeamID != nil && *a.TeamID == team }) {
		c.remove(account.ID)
	}
	return nil, nil
}

// policy returns the escalation policy of a team. If none is set, it returns a policy without levels.
func (d *state) policy(team int64) terdutapi.EscalationPolicy {
	if policy := d.Policies.Rows[team]; policy != nil {
		return *policy
	}
	return terdutapi.EscalationPolicy{Levels: []terdutapi.EscalationLevel{}}
}

// putEscalation replaces the escalation policy of a team. A request without levels deletes the policy.
func putEscalation(c *call, r terdutapi.EscalationPolicy) (any, error) {
	for i := range r.Levels {
		var err error
		if r.Levels[i].Timeout, err = duration(r.Levels[i].Timeout); err != nil {
			return nil, err
		}
		for _, target := range r.Levels[i].Targets {
			if target.UserID != nil && c.Users.Rows[*target.UserID] == nil {
				return nil, reject(http.StatusUnprocessableEntity, "user_id %d is no user", *target.UserID)
			}
		}
	}
	team := c.id("teamID")
	if len(r.Levels) == 0 {
		delete(c.Policies.Rows, team)
		return c.policy(team), nil
	}
	return c.Policies.put(team, r), nil
}

func (d *state) switches(team int64) []terdutapi.DeadmanSwitch {
	return d.Switches.list(func(s *terdutapi.DeadmanSwitch) bool { return s.TeamID == team })
}

func createDeadmanSwitch(c *call, r terdutapi.DeadmanSwitchRequest) (any, error) {
	team, name := c.id("teamID"), c.fold(r.Name)
	if c.Switches.find(func(d *terdutapi.DeadmanSwitch) bool { return d.TeamID == team && d.Name == name }) != nil {
		return nil, reject(http.StatusConflict, "a dead man's switch of that name exists")
	}
	timeout, err := duration(r.Timeout)
	if err != nil {
		return nil, err
	}
	id := c.Switches.next()
	return c.Switches.put(id, terdutapi.DeadmanSwitch{
		ID: id, TeamID: team, Name: name, Matcher: r.Matcher, Timeout: timeout, Severity: r.Severity, CreatedAt: new(now()),
	}), nil
}

func deleteDeadmanSwitch(c *call) (any, error) {
	delete(c.Switches.Rows, c.id("switchID"))
	return nil, nil
}

// withoutKey returns an integration without its key and URL, which the server reveals only in the response to the
// create request.
func withoutKey(i *terdutapi.CreatedIntegration) terdutapi.Integration {
	return terdutapi.Integration{ID: i.ID, TeamID: i.TeamID, Kind: i.Kind, Name: i.Name, CreatedAt: i.CreatedAt}
}

func (d *state) integrations(team int64) []terdutapi.Integration {
	out := []terdutapi.Integration{}
	for _, i := range d.Integrations.list(func(i *terdutapi.CreatedIntegration) bool { return i.TeamID == team }) {
		out = append(out, withoutKey(&i))
	}
	return out
}

// checkIntegrationName returns a 409 error if another integration of the same team already has the given name.
func (c *call) checkIntegrationName(name string) error {
	taken := func(i *terdutapi.CreatedIntegration) bool {
		return i.TeamID == c.id("teamID") && i.Name == name && i.ID != c.id("integrationID")
	}
	if c.Integrations.find(taken) != nil {
		return reject(http.StatusConflict, "an integration of that name exists")
	}
	return nil
}

func createIntegration(c *call, r terdutapi.CreateIntegrationRequest) (any, error) {
	name := c.fold(r.Name)
	if err := c.checkIntegrationName(name); err != nil {
		return nil, err
	}
	id, key := c.Integrations.next(), c.issue()
	return c.Integrations.put(id, terdutapi.CreatedIntegration{
		ID: id, TeamID: c.id("teamID"), Kind: r.Kind, Name: name, CreatedAt: new(now()),
		Key: key, URL: wire.WebhookPath(key),
	}), nil
}

func renameIntegration(c *call, r terdutapi.RenameIntegrationRequest) (any, error) {
	name := c.fold(r.Name)
	if err := c.checkIntegrationName(name); err != nil {
		return nil, err
	}
	integration := c.Integrations.Rows[c.id("integrationID")]
	integration.Name = name
	return withoutKey(integration), nil
}

func deleteIntegration(c *call) (any, error) {
	delete(c.Integrations.Rows, c.id("integrationID"))
	return nil, nil
}
