package terdutapi

import (
	"context"
	"fmt"
	"strings"
)

// KindAlertmanager is the kind of integration that receives alerts from Prometheus Alertmanager. It is currently the
// only kind.
const KindAlertmanager = "alertmanager"

// Health returns nil if the server is up. The request is sent without an API key.
func (c *Client) Health(ctx context.Context) error {
	return nothing(c.raw.GetHealth(ctx))
}

// Version returns the server's version and capabilities. It returns [ErrRouteMissing] if the server does not implement
// this endpoint.
func (c *Client) Version(ctx context.Context) (*Version, error) {
	return object[Version](c.raw.GetVersion(ctx))
}

// Me returns the user who owns the API key. It returns [ErrRouteMissing] for servers older than v0.10.2.
func (c *Client) Me(ctx context.Context) (*Me, error) {
	return object[Me](c.raw.GetMe(ctx))
}

// ListUsers returns all users.
func (c *Client) ListUsers(ctx context.Context) ([]User, error) {
	return array[User](c.raw.ListUsers(ctx))
}

// CreateUser creates a user. It returns [ErrConflict] if the username is already in use.
func (c *Client) CreateUser(ctx context.Context, username, email string) (*User, error) {
	return object[User](c.raw.CreateUser(ctx, CreateUserRequest{Username: username, Email: email}))
}

// DeleteUser deletes a user and all of the user's API keys.
func (c *Client) DeleteUser(ctx context.Context, userID int64) error {
	return nothing(c.raw.DeleteUser(ctx, userID))
}

// SetUserNotify sets the ntfy topic to which a user's notifications are sent. If topic is empty, the server uses its
// shared topic for this user.
func (c *Client) SetUserNotify(ctx context.Context, userID int64, topic string) error {
	return nothing(c.raw.SetUserNotify(ctx, userID, NotifyRequest{NtfyTopic: topic}))
}

// SetPassword sets the password of another user, which requires an administrator's API key. The password must be 10 to
// 72 characters long.
func (c *Client) SetPassword(ctx context.Context, userID int64, password string) error {
	return nothing(c.raw.SetUserPassword(ctx, userID, PasswordRequest{Password: password}))
}

// CreateAPIKey creates an API key for a user. The result contains the key's secret value, which cannot be retrieved
// again later.
func (c *Client) CreateAPIKey(ctx context.Context, userID int64, req CreateKeyRequest) (*CreatedAPIKey, error) {
	return object[CreatedAPIKey](c.raw.CreateAPIKey(ctx, userID, req))
}

// DeleteAPIKey revokes one of a user's API keys.
func (c *Client) DeleteAPIKey(ctx context.Context, userID, keyID int64) error {
	return nothing(c.raw.DeleteAPIKey(ctx, userID, keyID))
}

// ListServiceAccounts returns all service accounts. If the server does not support service accounts, this method and
// all other service account methods return [ErrRouteMissing].
func (c *Client) ListServiceAccounts(ctx context.Context) ([]ServiceAccount, error) {
	return array[ServiceAccount](c.raw.ListServiceAccounts(ctx, nil))
}

// FindServiceAccount returns the service account with the given name. It returns nil if there is no such account.
func (c *Client) FindServiceAccount(ctx context.Context, name string) (*ServiceAccount, error) {
	if name == "" {
		return nil, fmt.Errorf("find a service account: %w: the name is empty", ErrBadArgument)
	}
	accounts, err := array[ServiceAccount](c.raw.ListServiceAccounts(ctx, &ListServiceAccountsParams{Name: &name}))
	for i := range accounts {
		if accounts[i].Name == name {
			return &accounts[i], nil
		}
	}
	return nil, err
}

// CreateServiceAccount creates a service account together with its first API key. The result contains the key's secret
// value, which cannot be retrieved again later. If req.TeamID is set, the account can only access that team. It returns
// [ErrConflict] if the name is already in use.
func (c *Client) CreateServiceAccount(ctx context.Context, req CreateServiceAccountRequest) (*CreatedServiceAccount, error) {
	return object[CreatedServiceAccount](c.raw.CreateServiceAccount(ctx, req))
}

// DeleteServiceAccount deletes a service account and all of its API keys.
func (c *Client) DeleteServiceAccount(ctx context.Context, accountID int64) error {
	return nothing(c.raw.DeleteServiceAccount(ctx, accountID))
}

// CreateServiceAccountKey creates an additional API key for a service account. The result contains the key's secret
// value, which cannot be retrieved again later.
func (c *Client) CreateServiceAccountKey(
	ctx context.Context, accountID int64, req CreateKeyRequest,
) (*CreatedServiceAccountKey, error) {
	return object[CreatedServiceAccountKey](c.raw.CreateServiceAccountKey(ctx, accountID, req))
}

// DeleteServiceAccountKey revokes one of a service account's API keys.
func (c *Client) DeleteServiceAccountKey(ctx context.Context, accountID, keyID int64) error {
	return nothing(c.raw.DeleteServiceAccountKey(ctx, accountID, keyID))
}

// ListTeams returns the teams that the API key has access to.
func (c *Client) ListTeams(ctx context.Context) ([]Team, error) {
	return array[Team](c.raw.ListTeams(ctx))
}

// CreateTeam creates a team. It returns [ErrConflict] if the name is already in use.
func (c *Client) CreateTeam(ctx context.Context, name string) (*Team, error) {
	return object[Team](c.raw.CreateTeam(ctx, TeamRequest{Name: name}))
}

// RenameTeam renames a team, and returns the updated team. It returns [ErrConflict] if the name is already in use.
func (c *Client) RenameTeam(ctx context.Context, teamID int64, name string) (*Team, error) {
	return object[Team](c.raw.RenameTeam(ctx, teamID, TeamRequest{Name: name}))
}

// DeleteTeam deletes a team together with its escalation policy, dead man's switches and integrations.
func (c *Client) DeleteTeam(ctx context.Context, teamID int64) error {
	return nothing(c.raw.DeleteTeam(ctx, teamID))
}

// SetTeamOIDCGroups sets the single sign-on groups for a team's members and owners, and returns the updated team. An
// empty group name clears the corresponding setting.
func (c *Client) SetTeamOIDCGroups(ctx context.Context, teamID int64, groups OIDCGroups) (*Team, error) {
	return object[Team](c.raw.SetTeamOIDCGroups(ctx, teamID, groups))
}

// GetEscalation returns a team's escalation policy. If the team has no policy, the result is a policy without levels.
func (c *Client) GetEscalation(ctx context.Context, teamID int64) (*EscalationPolicy, error) {
	return object[EscalationPolicy](c.raw.GetEscalation(ctx, teamID))
}

// PutEscalation replaces a team's escalation policy, and returns the stored policy. To clear the policy, pass one
// without levels.
func (c *Client) PutEscalation(ctx context.Context, teamID int64, policy EscalationPolicy) (*EscalationPolicy, error) {
	if policy.Levels == nil {
		// The server requires a JSON array, and a nil slice would be encoded as null.
		policy.Levels = []EscalationLevel{}
	}
	return object[EscalationPolicy](c.raw.PutEscalation(ctx, teamID, policy))
}

// ListDeadmanSwitches returns a team's dead man's switches.
func (c *Client) ListDeadmanSwitches(ctx context.Context, teamID int64) ([]DeadmanSwitch, error) {
	return array[DeadmanSwitch](c.raw.ListDeadmanSwitches(ctx, teamID))
}

// CreateDeadmanSwitch creates a dead man's switch in a team. It returns [ErrConflict] if the team already has a switch
// with the same name. A switch cannot be updated after it has been created.
func (c *Client) CreateDeadmanSwitch(ctx context.Context, teamID int64, req DeadmanSwitchRequest) (*DeadmanSwitch, error) {
	return object[DeadmanSwitch](c.raw.CreateDeadmanSwitch(ctx, teamID, req))
}

// DeleteDeadmanSwitch deletes a dead man's switch from a team.
func (c *Client) DeleteDeadmanSwitch(ctx context.Context, teamID, switchID int64) error {
	return nothing(c.raw.DeleteDeadmanSwitch(ctx, teamID, switchID))
}

// ListIntegrations returns a team's integrations, without their keys and URLs.
func (c *Client) ListIntegrations(ctx context.Context, teamID int64) ([]Integration, error) {
	return array[Integration](c.raw.ListIntegrations(ctx, teamID))
}

// CreateIntegration creates an integration, which is a webhook through which a team receives alerts. The result
// contains the webhook's key and URL, which cannot be retrieved again later. The URL may be only a path, relative to
// the server. It returns [ErrConflict] if the team already has an integration with the same name.
func (c *Client) CreateIntegration(
	ctx context.Context, teamID int64, req CreateIntegrationRequest,
) (*CreatedIntegration, error) {
	return object[CreatedIntegration](c.raw.CreateIntegration(ctx, teamID, req))
}

// RenameIntegration renames an integration, and returns the updated integration. Its webhook key and URL do not change.
func (c *Client) RenameIntegration(ctx context.Context, teamID, integrationID int64, name string) (*Integration, error) {
	return object[Integration](c.raw.RenameIntegration(ctx, teamID, integrationID, RenameIntegrationRequest{Name: name}))
}

// DeleteIntegration deletes an integration and revokes its key.
func (c *Client) DeleteIntegration(ctx context.Context, teamID, integrationID int64) error {
	return nothing(c.raw.DeleteIntegration(ctx, teamID, integrationID))
}

// SendAlerts posts an Alertmanager notification to an integration's webhook. The request is authenticated by the
// integration's key, and is sent without the client's API key.
func (c *Client) SendAlerts(ctx context.Context, integrationKey string, webhook AlertmanagerWebhook) error {
	if strings.Trim(integrationKey, ".") == "" {
		return fmt.Errorf("send alerts: %w: that is not the key of an integration", ErrBadArgument)
	}
	// A nil slice would be sent as null, which the API does not allow.
	if webhook.Alerts == nil {
		webhook.Alerts = []AlertmanagerAlert{}
	}
	return nothing(c.raw.ReceiveAlertmanager(ctx, integrationKey, webhook))
}

// ListAlerts returns the alerts that match params. If params is nil, the server's default filters apply.
func (c *Client) ListAlerts(ctx context.Context, params *ListAlertsParams) ([]Alert, error) {
	return array[Alert](c.raw.ListAlerts(ctx, params))
}

// GetAlert returns the alert with the given ID.
func (c *Client) GetAlert(ctx context.Context, alertID int64) (*Alert, error) {
	return object[Alert](c.raw.GetAlert(ctx, alertID))
}

// GetSchedule returns the entries of the on-call schedule in the date range given by params. If params is nil, it
// returns the entries from today onwards.
func (c *Client) GetSchedule(ctx context.Context, params *GetScheduleParams) ([]ScheduleEntry, error) {
	return array[ScheduleEntry](c.raw.GetSchedule(ctx, params))
}

// GetCurrentOnCall returns today's entry of the on-call schedule. It returns [ErrNotFound] if no one is on call today.
func (c *Client) GetCurrentOnCall(ctx context.Context) (*ScheduleEntry, error) {
	return object[ScheduleEntry](c.raw.GetCurrentOnCall(ctx))
}

// AssignSchedule puts a user on call for the given dates, and returns the resulting schedule entries. It returns
// [ErrConflict] if one of the dates is already assigned and req.Replace is false.
func (c *Client) AssignSchedule(ctx context.Context, req AssignScheduleRequest) ([]ScheduleEntry, error) {
	return array[ScheduleEntry](c.raw.AssignSchedule(ctx, req))
}

// DeleteSchedule deletes an entry from the on-call schedule.
func (c *Client) DeleteSchedule(ctx context.Context, entryID int64) error {
	return nothing(c.raw.DeleteSchedule(ctx, entryID))
}
