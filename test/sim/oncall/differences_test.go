package oncall

import (
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
)

// These are the resources that a scenario creates, in the kind/name form that steps use.
const (
	terdutServer = "server/terdut"
	opsTeam      = "team/ops"
	opsRule      = "rule/ops"
	opsSwitch    = "switch/ops"
	opsSource    = "source/ops"
)

// causes maps each resource that is not Ready to the "Reason: message" of its Ready condition, or to a regular
// expression that must match it. Resources that are not in the map are Ready.
type causes map[string]string

const (
	checkServerHint = ".*check-server"
	routeMissing    = "UnexpectedAnswer: .*does not have this route" + checkServerHint
	forbidden       = "UnexpectedAnswer: .*only owners may do this" + checkServerHint
	noTimeout       = "Invalid: .*the timeout is missing" + checkServerHint
	noMember        = "Invalid: .*the user is no member" + checkServerHint
	noUser          = "Invalid: .*the target names no user" + checkServerHint
	otherGroups     = "UnexpectedAnswer: .*" + wire.TeamMemberGroup + checkServerHint
	otherLevel      = "UnexpectedAnswer: .*" + wire.EscalationLevelTimeout + checkServerHint
	otherTimeout    = "UnexpectedAnswer: .*" + wire.DeadmanSwitchTimeout + checkServerHint
	openIncidents   = "UnexpectedAnswer: .*the team has open incidents. Correct the problem on the server" + checkServerHint
	teamNotListed   = "NameConflict: .*not visible with the operator's API key"
	waiting         = "WaitingForTeam: "
)

// differenceCases lists the expected result for each way in which a server can differ from the reference server, both
// for a newly created team and for an adopted team.
var differenceCases = map[differences.Difference]struct {
	created, adopted causes
	// deletesTeam makes the test delete the TerdutTeam after it has become Ready.
	deletesTeam bool
	// clearsGroups is true if adopting a team erases its OIDC groups on this server. The operator cannot predict that,
	// so the check-server command has to detect it beforehand.
	clearsGroups bool
	// addsMember makes the test simulate adding alice to the new team after the server has rejected the escalation
	// rule. The rule must then become Ready.
	addsMember bool
}{
	differences.NoContent:            {},
	differences.WebhookPath:          {},
	differences.JSONForUnknownRoutes: {},
	differences.PageForUnknownRoutes: {},
	differences.DuplicateNames:       {},
	differences.DefaultSwitch:        {},
	differences.BootstrapAPIKey:      {},
	differences.NoPolicyIs404:        {},
	differences.OtherAccounts:        {},
	differences.NoAccountCreation:    {},
	differences.NoAccountDeletion:    {},
	differences.AccountDeletion404:   {},
	differences.VersionOnly:          {},
	differences.OtherVersion:         {},
	differences.FewerProperties:      {},

	differences.SwitchPath:           {created: causes{opsSwitch: routeMissing}, adopted: causes{opsSwitch: routeMissing}},
	differences.MembersOnly:          {created: causes{opsRule: noMember}, adopted: causes{opsRule: noMember}, addsMember: true},
	differences.OtherUserKey:         {created: causes{opsRule: noUser}, adopted: causes{opsRule: noUser}},
	differences.GroupKeysInResponses: {created: causes{opsTeam: otherGroups}, adopted: causes{opsTeam: otherGroups}},
	differences.GroupKeysIgnored:     {created: causes{opsTeam: otherGroups}, adopted: causes{opsTeam: otherGroups}, clearsGroups: true},
	differences.UnlistedTeams:        {adopted: teamCauses(teamNotListed)},
	differences.DeletionConflict:     {created: teamCauses(openIncidents), adopted: teamCauses(openIncidents), deletesTeam: true},

	differences.NoTeams: {
		created: causes{terdutServer: routeMissing, opsTeam: routeMissing, opsRule: waiting, opsSwitch: waiting, opsSource: waiting},
		adopted: causes{terdutServer: routeMissing, opsTeam: routeMissing, opsRule: waiting, opsSwitch: waiting, opsSource: waiting},
	},
	differences.WritesForbidden: {
		created: causes{opsRule: forbidden, opsSwitch: forbidden, opsSource: forbidden},
		adopted: causes{opsRule: forbidden, opsSwitch: forbidden},
	},
	differences.OtherUnitRequired: {
		created: causes{opsRule: noTimeout, opsSwitch: noTimeout},
		adopted: causes{opsRule: otherLevel, opsSwitch: noTimeout},
	},
	differences.OtherUnitWithDefault: {
		created: causes{opsRule: otherLevel, opsSwitch: otherTimeout},
		adopted: causes{opsRule: otherLevel, opsSwitch: otherTimeout},
	},
}

// teamCauses returns the expected Ready conditions for a TerdutTeam that fails with the given cause. Its escalation
// rule, dead man's switch and alert source all report WaitingForTeam.
func teamCauses(cause string) causes {
	return causes{opsTeam: cause, opsRule: waiting, opsSwitch: waiting, opsSource: waiting}
}

// TestDifferences runs the operator against servers whose API differs from the reference server. Alerts that paged
// users before must still page the same users, even after the resources that the server rejected are deleted. A
// condition must report the actual cause of each failure.
func TestDifferences(t *testing.T) {
	NewWithT(t).Expect(differenceCases).To(HaveLen(len(differences.All)))
	for difference, want := range differenceCases {
		runScenario(t, string(difference)+"/new", func(s *scenario) {
			s.install(difference)
			s.createResources(want.deletesTeam)
			s.expectCauses(want.created)
			rejected := want.created
			if want.addsMember {
				// The reference server has no team membership, so removing the fault simulates adding alice to the
				// team.
				s.server.SetFault(nil)
				s.resync()
				rejected = nil
				s.expectCauses(rejected)
			}
			if rejected[opsRule] == "" && rejected[opsSource] == "" {
				s.Expect(s.sendAlert(s.publishedURL())).To(ConsistOf("alice"))
			}
			if rejected == nil {
				s.edit([]string{opsTeam, "deletionPolicy: Delete"})
				s.deleteResources(teamCauses(""))
				s.Expect(s.server.Teams()).To(BeEmpty())
			}
		})
		runScenario(t, string(difference)+"/adopted", func(s *scenario) {
			webhook := s.installWithTeam(difference)
			expected := s.storedState()
			if want.adopted[opsRule] == "" || want.deletesTeam {
				expected.Levels = []string{"5m0s"}
			}
			if want.adopted[opsSwitch] == "" || want.deletesTeam {
				expected.Switches = []string{"ops 5m0s"}
			}
			if want.clearsGroups {
				expected.Groups = "/"
			}
			s.createResources(want.deletesTeam, "existingKeySecretRef: {name: saved}")
			s.Expect(s.storedState()).To(Equal(expected), "after the adoption")
			s.Expect(s.sendAlert(webhook)).To(ConsistOf("alice"), "after the adoption")
			reported := s.causes()

			if !want.deletesTeam {
				s.deleteResources(reported)
			}
			s.Expect(s.storedState()).To(Equal(expected), "after backing out")
			s.Expect(s.sendAlert(webhook)).To(ConsistOf("alice"), "after backing out")
			s.expectCausesMatch(reported, want.adopted)
		})
	}
}
