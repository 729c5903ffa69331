// Package differences simulates plausible ways in which a real terdut-server could deviate from openapi/terdut.yaml.
// Each [Difference] is implemented as middleware in front of the reference server in test/fake/refserver.
//
// Routes, property names and the unit of timeouts come from the wire package, which is generated from the OpenAPI
// document. If the document is corrected, each simulated server therefore still deviates from it.
package differences

import (
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// Difference is one way in which a server deviates from the OpenAPI document.
type Difference string

// These are the simulated deviations from the OpenAPI document.
const (
	// NoContent responds to updates with 204 No Content instead of the updated object.
	NoContent Difference = "204 for changes"
	// WebhookPath receives Alertmanager webhooks at a different path.
	WebhookPath Difference = "another path for webhooks"
	// JSONForUnknownRoutes responds to unknown routes with a JSON 404 error instead of plain text.
	JSONForUnknownRoutes Difference = "JSON 404 for unknown routes"
	// PageForUnknownRoutes responds to unknown routes with an HTML page and status 200.
	PageForUnknownRoutes Difference = "a page for unknown routes"
	// DuplicateNames allows two dead man's switches or two integrations of a team to have the same name.
	DuplicateNames Difference = "duplicate names in a team"
	// DefaultSwitch adds a dead man's switch to every new team.
	DefaultSwitch Difference = "a default switch in new teams"
	// NoTeams does not serve any of the team routes.
	NoTeams Difference = "no teams"
	// BootstrapAPIKey returns the key from the bootstrap request in a property named api_key.
	BootstrapAPIKey Difference = "bootstrap answers api_key"
	// SwitchPath does not serve dead man's switches at the documented path.
	SwitchPath Difference = "another path for switches"
	// GroupKeysInResponses uses different property names for a team's OIDC groups in responses.
	GroupKeysInResponses Difference = "other group keys in answers"
	// NoPolicyIs404 responds with 404 instead of an empty policy if a team has no escalation policy.
	NoPolicyIs404 Difference = "404 for no policy"
	// WritesForbidden responds with 403 to changes of a team's escalation policy, dead man's switches and integrations.
	WritesForbidden Difference = "403 for writes in a team"
	// OtherUnitRequired uses a different property name and unit for timeouts, and rejects the documented form.
	OtherUnitRequired Difference = "timeouts need another unit"
	// MembersOnly rejects an escalation policy that targets a user, on the grounds that the user is not a team member.
	MembersOnly Difference = "targets must be members"
	// OtherAccounts rejects the creation of service accounts, because it requires an undocumented property.
	OtherAccounts Difference = "other service accounts"
	// DeletionConflict responds with 409 to the deletion of a team.
	DeletionConflict Difference = "409 for deleting a team"
	// OtherUnitWithDefault uses a different property name and unit for timeouts. It ignores the documented form, and
	// defaults to one hour.
	OtherUnitWithDefault Difference = "timeouts have another unit and a default"
	// GroupKeysIgnored uses different property names for a team's OIDC groups in both requests and responses.
	GroupKeysIgnored Difference = "other group keys in both directions"
	// UnlistedTeams omits other users' teams from the list of teams.
	UnlistedTeams Difference = "only own teams are listed"
	// NoAccountCreation does not serve the route that creates service accounts.
	NoAccountCreation Difference = "no route to create accounts"
	// NoAccountDeletion does not serve the route that deletes service accounts.
	NoAccountDeletion Difference = "no route to delete accounts"
	// AccountDeletion404 responds to the deletion of a service account with a JSON 404 error, and keeps the account.
	AccountDeletion404 Difference = "JSON 404 for deleting accounts"
	// VersionOnly reports its version without a list of capabilities.
	VersionOnly Difference = "a version without capabilities"
	// OtherVersion reports its version under a different property name.
	OtherVersion Difference = "another key for the version"
	// OtherUserKey expects a different property name for the user of an escalation target, and rejects the documented
	// one.
	OtherUserKey Difference = "another key for the user of a target"
	// FewerProperties omits response properties that the OpenAPI document requires but the operator does not need.
	FewerProperties Difference = "no properties that the operator works without"
)

// All maps each Difference to a function that builds its middleware for a server.
var All = map[Difference]func(*refserver.Server) refserver.FaultFunc{
	NoContent:            noContent,
	WebhookPath:          webhookPath,
	JSONForUnknownRoutes: jsonForUnknownRoutes,
	PageForUnknownRoutes: pageForUnknownRoutes,
	DuplicateNames:       duplicateNames,
	DefaultSwitch:        defaultSwitch,
	NoTeams:              noTeams,
	BootstrapAPIKey:      bootstrapAPIKey,
	SwitchPath:           switchPath,
	GroupKeysInResponses: groupKeysInResponses,
	NoPolicyIs404:        noPolicyIs404,
	WritesForbidden:      writesForbidden,
	OtherUnitRequired:    otherUnitRequired,
	MembersOnly:          membersOnly,
	OtherAccounts:        otherAccounts,
	DeletionConflict:     deletionConflict,
	OtherUnitWithDefault: otherUnitWithDefault,
	GroupKeysIgnored:     groupKeysIgnored,
	UnlistedTeams:        unlistedTeams,
	NoAccountCreation:    noAccountCreation,
	NoAccountDeletion:    noAccountDeletion,
	AccountDeletion404:   accountDeletion404,
	VersionOnly:          versionOnly,
	OtherVersion:         otherVersion,
	OtherUserKey:         otherUserKey,
	FewerProperties:      fewerProperties,
}

// Install makes the server behave with this difference until the next call of its SetFault method. Teams that already
// exist on the server are treated as belonging to other users.
func (d Difference) Install(s *refserver.Server) { s.SetFault(All[d](s)) }

// Webhook returns the path at which a server with this difference receives the alerts for an integration key.
func (d Difference) Webhook(key string) string {
	if d == WebhookPath {
		return otherWebhookPrefix + key + wire.WebhookSuffix
	}
	return wire.WebhookPath(key)
}
