// Package differences has plausible ways in which a real terdut-server differs from openapi/terdut.yaml, as middleware in front
// of the reference server. Routes, property names and the unit of timeouts come from package wire, so a difference stays one after
// the description is corrected.
package differences

import (
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// Difference is one way in which a server differs.
type Difference string

// The differences.
const (
	NoContent            Difference = "204 for changes"
	WebhookPath          Difference = "another path for webhooks"
	JSONForUnknownRoutes Difference = "JSON 404 for unknown routes"
	PageForUnknownRoutes Difference = "a page for unknown routes"
	DuplicateNames       Difference = "duplicate names in a team"
	DefaultSwitch        Difference = "a default switch in new teams"
	NoTeams              Difference = "no teams"
	BootstrapAPIKey      Difference = "bootstrap answers api_key"
	SwitchPath           Difference = "another path for switches"
	GroupKeysInAnswers   Difference = "other group keys in answers"
	NoPolicyIs404        Difference = "404 for no policy"
	WritesForbidden      Difference = "403 for writes in a team"
	OtherUnitRequired    Difference = "timeouts need another unit"
	MembersOnly          Difference = "targets must be members"
	OtherAccounts        Difference = "other service accounts"
	DeletionConflict     Difference = "409 for deleting a team"
	OtherUnitWithDefault Difference = "timeouts have another unit and a default"
	GroupKeysIgnored     Difference = "other group keys in both directions"
	UnlistedTeams        Difference = "only own teams are listed"
	NoAccountCreation    Difference = "no route to create accounts"
	NoAccountDeletion    Difference = "no route to delete accounts"
	AccountDeletion404   Difference = "JSON 404 for deleting accounts"
	VersionOnly          Difference = "a version without capabilities"
	OtherVersion         Difference = "another key for the version"
	OtherUserKey         Difference = "another key for the user of a target"
	FewerProperties      Difference = "no properties that the operator works without"
)

// All has the middleware of each difference.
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
	GroupKeysInAnswers:   groupKeysInAnswers,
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

// Install puts the difference in front of a server, until its next SetFault. The teams that exist by then are other people's.
func (d Difference) Install(s *refserver.Server) { s.SetFault(All[d](s)) }

// Webhook returns the path at which a server with the difference takes the alerts for a key.
func (d Difference) Webhook(key string) string {
	if d == WebhookPath {
		return otherWebhookPrefix + key + wire.WebhookSuffix
	}
	return wire.WebhookPath(key)
}
