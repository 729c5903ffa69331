package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"git.ryuvia.com/niklas/terdut-operator/controllers/terdut/remote"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
)

// Teams returns all teams on the server, sorted by ID. If fresh is false, the result may come from the cache, and can
// be as old as the last probe.
func (s *Server) Teams(ctx context.Context, fresh bool) ([]terdutapi.Team, error) {
	teams, err := s.teams.get(ctx, fresh)
	return teams, explainProbe(err)
}

// RecentlyHadNoTeam reports whether a list of teams from less than a second ago contains no matching team. It always
// returns false unless several reconciles are sharing that list (see Share).
func (s *Server) RecentlyHadNoTeam(match func(*terdutapi.Team) bool) bool {
	return s.teams.recentlyHadNoMatch(match)
}

// Team returns the team with the given ID, or nil if the server's list of teams does not contain it.
func (s *Server) Team(ctx context.Context, id int64, fresh bool) (*terdutapi.Team, error) {
	teams, err := s.Teams(ctx, fresh)
	return FindTeam(teams, id), err
}

// FindTeam returns the team with the given ID, or nil if it is not found. The slice must be sorted by ID, as returned
// by Teams.
func FindTeam(teams []terdutapi.Team, id int64) *terdutapi.Team {
	if i, found := position(teams, id); found {
		return &teams[i]
	}
	return nil
}

func position(teams []terdutapi.Team, id int64) (i int, found bool) {
	return slices.BinarySearchFunc(teams, id, func(t terdutapi.Team, id int64) int { return cmp.Compare(t.ID, id) })
}

// CreateTeam creates a team with the given name on the server.
func (s *Server) CreateTeam(ctx context.Context, name string) (*terdutapi.Team, error) {
	team, err := s.api.CreateTeam(ctx, name)
	s.keepTeam(err, team)
	// A server that was restored from a backup reuses IDs, so discard any cached data of an earlier team with the same
	// ID.
	if err == nil {
		s.ForgetTeam(team.ID)
		s.accounts.wrote(nil, without(func(a *terdutapi.ServiceAccount) bool { return ptr.Deref(a.TeamID, 0) == team.ID }))
	}
	return team, explain(err, "create team %q", name)
}

// RenameTeam renames a team on the server, and verifies that the new name took effect.
func (s *Server) RenameTeam(ctx context.Context, id int64, name string) (*terdutapi.Team, error) {
	team, err := s.api.RenameTeam(ctx, id, name)
	s.keepTeam(err, team)
	// If the response does not contain the team (a 204, for example), read the team from the list instead.
	if Unreadable(err) {
		team, err = s.Team(ctx, id, true)
	}
	if err == nil && (team == nil || !remote.SameName(team.Name, name)) {
		err = noEffect(wire.RenameTeam, wire.TeamName)
	}
	return team, explain(sending(nameOfSpec, err), "rename team %d to %q", id, name)
}

// SetTeamGroups sets the single sign-on groups of a team, and reads the team back to verify the change.
func (s *Server) SetTeamGroups(ctx context.Context, id int64, groups terdutapi.OIDCGroups) (*terdutapi.Team, error) {
	team, err := s.api.SetTeamOIDCGroups(ctx, id, groups)
	s.keepTeam(err, team)
	if err == nil || Unreadable(err) {
		team, err = s.Team(ctx, id, true)
	}
	if got := ptr.Deref(team, terdutapi.Team{}); err == nil {
		err = noEffect(wire.SetTeamOIDCGroups, diff{}.unless(got.ID == id, wire.TeamID).
			unless(got.MemberGroup == groups.MemberGroup, wire.TeamMemberGroup).
			unless(got.OwnerGroup == groups.OwnerGroup, wire.TeamOwnerGroup)...)
	}
	if err != nil {
		// The cached team may come from the response to the write, which can differ from the data that the server
		// stored.
		s.teams.invalidate()
	}
	return team, explain(sending(valuesOfSpec, err), "set the groups of team %d", id)
}

// DeleteTeam deletes a team and all objects that belong to it. It succeeds if the team does not exist.
func (s *Server) DeleteTeam(ctx context.Context, id int64) error {
	err := s.api.DeleteTeam(ctx, id)
	err = confirmDeleted(ctx, s.teams, wire.DeleteTeam, err, func(t *terdutapi.Team) bool { return t.ID == id })
	s.ForgetTeam(id)
	return explain(err, "delete team %d", id)
}

// keepTeam updates the cached list of teams with the result of a write.
func (s *Server) keepTeam(err error, team *terdutapi.Team) {
	s.teams.wrote(err, func(all []terdutapi.Team) []terdutapi.Team {
		i, found := position(all, team.ID)
		if !found {
			return slices.Insert(all, i, *team)
		}
		all[i] = *team
		return all
	})
}

// Switches returns the dead man's switches of a team.
func (s *Server) Switches(ctx context.Context, team int64, fresh bool) ([]terdutapi.DeadmanSwitch, error) {
	all, err := s.switchesOf(team).get(ctx, fresh)
	return all, s.explainTeamRequest(ctx, team, err, "list the dead man's switches of team %d", team)
}

// CreateSwitch creates a dead man's switch, and reads it back to verify that it matches the request. If the switch was
// created but the verification fails, CreateSwitch returns both the switch and an error.
func (s *Server) CreateSwitch(ctx context.Context, team int64, r terdutapi.DeadmanSwitchRequest) (*terdutapi.DeadmanSwitch, error) {
	made, err := s.api.CreateDeadmanSwitch(ctx, team, r)
	s.switchesOf(team).invalidate()
	if err == nil {
		var got terdutapi.DeadmanSwitch
		if got, err = readBack(ctx, s.switchesOf(team), func(d *terdutapi.DeadmanSwitch) bool { return d.ID == made.ID }); err == nil {
			differs := diff(SwitchDiff(r, &got)).unless(remote.SameName(got.Name, r.Name), wire.DeadmanSwitchName)
			err = noEffect(wire.CreateDeadmanSwitch, differs...)
		}
		if err == nil {
			made = &got
		}
	}
	return made, s.explainTeamRequest(ctx, team, sending(nameOfSpec, err), "create the dead man's switch")
}

// DeleteSwitch deletes a dead man's switch. It succeeds if the switch does not exist.
func (s *Server) DeleteSwitch(ctx context.Context, team, id int64) error {
	err := s.api.DeleteDeadmanSwitch(ctx, team, id)
	isDeleted := func(d *terdutapi.DeadmanSwitch) bool { return d.ID == id }
	err = confirmDeleted(ctx, s.switchesOf(team), wire.DeleteDeadmanSwitch, err, isDeleted)
	return ignoreMissingTeam(s.explainTeamRequest(ctx, team, err, "delete dead man's switch %d", id))
}

func (s *Server) switchesOf(team int64) *list[terdutapi.DeadmanSwitch] {
	return ofTeam(&s.lists, s.switches, team, s.api.ListDeadmanSwitches)
}

// Integrations returns the integrations of a team.
func (s *Server) Integrations(ctx context.Context, team int64, fresh bool) ([]terdutapi.Integration, error) {
	all, err := s.integrationsOf(team).get(ctx, fresh)
	return all, s.explainTeamRequest(ctx, team, err, "list the integrations of team %d", team)
}

// CreateIntegration creates an integration for a team. The result contains the integration's key, which the server
// never returns again.
func (s *Server) CreateIntegration(ctx context.Context, team int64, kind, name string) (*terdutapi.CreatedIntegration, error) {
	made, err := s.api.CreateIntegration(ctx, team, terdutapi.CreateIntegrationRequest{Kind: kind, Name: name})
	s.integrationsOf(team).wrote(err, func(all []terdutapi.Integration) []terdutapi.Integration {
		return append(all, terdutapi.Integration{
			ID: made.ID, TeamID: made.TeamID, Kind: made.Kind, Name: made.Name, CreatedAt: made.CreatedAt,
		})
	})
	return made, s.explainTeamRequest(ctx, team, err, "create integration %q", name)
}

// RenameIntegration renames an integration, and reads it back to verify the change. The integration's key does not
// change.
func (s *Server) RenameIntegration(ctx context.Context, team, id int64, name string) (got terdutapi.Integration, err error) {
	_, err = s.api.RenameIntegration(ctx, team, id, name)
	s.integrationsOf(team).invalidate()
	if err == nil || Unreadable(err) {
		got, err = readBack(ctx, s.integrationsOf(team), func(i *terdutapi.Integration) bool { return i.ID == id })
	}
	if err == nil && !remote.SameName(got.Name, name) {
		err = noEffect(wire.RenameIntegration, wire.IntegrationName)
	}
	return got, s.explainTeamRequest(ctx, team, sending(nameOfSpec, err), "rename integration %d to %q", id, name)
}

// CheckKind returns an error if the kind that the server reports for an integration differs from the kind that was
// requested at creation.
func CheckKind(got, want string) error {
	differs := diff{}.unless(strings.EqualFold(got, want), wire.IntegrationKind)
	return explain(noEffect(wire.CreateIntegration, differs...), "create the integration")
}

// DeleteIntegration deletes an integration. It succeeds if the integration does not exist.
func (s *Server) DeleteIntegration(ctx context.Context, team, id int64) error {
	err := s.api.DeleteIntegration(ctx, team, id)
	isDeleted := func(i *terdutapi.Integration) bool { return i.ID == id }
	err = confirmDeleted(ctx, s.integrationsOf(team), wire.DeleteIntegration, err, isDeleted)
	return ignoreMissingTeam(s.explainTeamRequest(ctx, team, err, "delete integration %d", id))
}

func (s *Server) integrationsOf(team int64) *list[terdutapi.Integration] {
	return ofTeam(&s.lists, s.integrations, team, s.api.ListIntegrations)
}

// Policy returns the escalation policy of a team.
func (s *Server) Policy(ctx context.Context, team int64, fresh bool) (*terdutapi.EscalationPolicy, error) {
	all, err := s.policyOf(team).get(ctx, fresh)
	if err != nil {
		return nil, s.explainTeamRequest(ctx, team, err, "read the escalation policy of team %d", team)
	}
	return &all[0], nil
}

// SetPolicy replaces the escalation policy of a team, and reads it back to verify the change.
func (s *Server) SetPolicy(ctx context.Context, team int64, policy terdutapi.EscalationPolicy) error {
	got, err := s.api.PutEscalation(ctx, team, policy)
	s.policyOf(team).invalidate()
	if err == nil || Unreadable(err) {
		got, err = s.Policy(ctx, team, true)
	}
	if err == nil {
		err = noEffect(wire.PutEscalation, PolicyDiff(&policy, got)...)
	}
	return s.explainTeamRequest(ctx, team, sending(valuesOfSpec, err), "set the escalation policy of team %d", team)
}

func (s *Server) policyOf(team int64) *list[terdutapi.EscalationPolicy] {
	return ofTeam(&s.lists, s.policies, team, func(ctx context.Context, team int64) ([]terdutapi.EscalationPolicy, error) {
		policy, err := s.api.GetEscalation(ctx, team)
		// If the team itself still exists, a 404 means that it has no escalation policy.
		if errors.Is(err, terdutapi.ErrNotFound) {
			policy, err = &terdutapi.EscalationPolicy{}, s.checkListed(ctx, team)
		}
		if err != nil {
			return nil, err
		}
		return []terdutapi.EscalationPolicy{*policy}, nil
	})
}

// Users returns all users on the server.
func (s *Server) Users(ctx context.Context, fresh bool) ([]terdutapi.User, error) {
	users, err := s.users.get(ctx, fresh)
	return users, s.diagnose(ctx, err, "list users")
}

// ServiceAccounts returns all service accounts on the server. It returns nil if the server does not support service
// accounts.
func (s *Server) ServiceAccounts(ctx context.Context, fresh bool) ([]terdutapi.ServiceAccount, error) {
	accounts, err := s.accounts.get(ctx, fresh)
	return accounts, s.diagnose(ctx, err, "list service accounts")
}

// CreateServiceAccount creates a service account whose access is limited to one team. The result contains the account's
// key, which the server never returns again.
func (s *Server) CreateServiceAccount(ctx context.Context, name string, team int64) (*terdutapi.CreatedServiceAccount, error) {
	made, err := s.api.CreateServiceAccount(ctx, terdutapi.CreateServiceAccountRequest{Name: name, TeamID: &team})
	s.accounts.wrote(err, func(all []terdutapi.ServiceAccount) []terdutapi.ServiceAccount {
		return append(all, terdutapi.ServiceAccount{ID: made.ID, Name: made.Name, TeamID: made.TeamID, CreatedAt: made.CreatedAt})
	})
	// If the server did not limit the account to the requested team, its key might grant access to every team. Delete
	// the account in that case.
	if err == nil && ptr.Deref(made.TeamID, 0) != team {
		err = cmp.Or(s.DeleteServiceAccount(ctx, made.ID), noEffect(wire.CreateServiceAccount, wire.CreatedServiceAccountTeamID))
	}
	return made, explain(err, "create service account %q", name)
}

// DeleteServiceAccount deletes a service account and its keys. It succeeds if the account does not exist.
func (s *Server) DeleteServiceAccount(ctx context.Context, id int64) error {
	err := s.api.DeleteServiceAccount(ctx, id)
	err = confirmDeleted(ctx, s.accounts, wire.DeleteServiceAccount, err, func(a *terdutapi.ServiceAccount) bool { return a.ID == id })
	// During an outage, a proxy may report every endpoint as missing, so check whether the server is up.
	if NotOffered(err) {
		return s.diagnose(ctx, err, "delete service account %d", id)
	}
	return explain(err, "delete service account %d", id)
}

// API returns the underlying API client, for operations that do not involve a cached list.
func (s *Server) API() *terdutapi.Client { return s.api }

// readBack requests the list from the server and returns the first matching item. It returns the zero value if no item
// matches.
func readBack[T any](ctx context.Context, l *list[T], match func(*T) bool) (item T, err error) {
	all, err := l.get(ctx, true)
	for i := range all {
		if match(&all[i]) {
			return all[i], nil
		}
	}
	return item, err
}

// confirmDeleted verifies a DELETE request by reading the list again and checking that the item is gone. It does so
// after a 404 as well as after a success, because the 404 may mean that the server does not implement the DELETE
// endpoint.
func confirmDeleted[T any](ctx context.Context, l *list[T], route string, err error, match func(*T) bool) error {
	l.wrote(err, without(match))
	if err != nil && !errors.Is(err, terdutapi.ErrNotFound) {
		return err
	}
	item, err := readBack(ctx, l, match)
	if match(&item) {
		return fmt.Errorf("the request %s had %w. The operator asked the server to delete an object, but the server "+
			"still lists that object",
			wire.Masked(route), ErrNoEffect)
	}
	return err
}

// explainTeamRequest converts the error from a request for a team's subresource into a status.Error. After a 404, it
// checks whether the team itself still exists, and reports the missing team if it does not. It passes all other errors
// to the diagnose method.
func (s *Server) explainTeamRequest(ctx context.Context, team int64, err error, format string, args ...any) error {
	if !errors.Is(err, terdutapi.ErrNotFound) {
		return s.diagnose(ctx, err, format, args...)
	}
	return cmp.Or(s.checkListed(ctx, team), explain(err, format, args...))
}

// checkListed requests the current list of teams, and returns an error if the request fails or the team is not in the
// list.
func (s *Server) checkListed(ctx context.Context, team int64) error {
	found, err := s.Team(ctx, team, true)
	if err == nil && found == nil {
		return TeamMissing(team)
	}
	return err
}

// without returns a function that removes the matching items from a slice, in place.
func without[T any](match func(*T) bool) func([]T) []T {
	return func(all []T) []T {
		kept := all[:0]
		// This loop avoids slices.DeleteFunc, which passes items by value. Taking the address of each copy for match
		// would cause one allocation per item.
		for i := range all {
			if !match(&all[i]) {
				kept = append(kept, all[i])
			}
		}
		return kept
	}
}

func explain(err error, format string, args ...any) error {
	return Explain(err, fmt.Sprintf(format, args...))
}

// ignoreMissingTeam returns nil if a deletion failed because the object's team no longer exists. The server deletes a
// team's objects together with the team.
func ignoreMissingTeam(err error) error {
	if errors.Is(err, ErrTeamMissing) {
		return nil
	}
	return err
}
