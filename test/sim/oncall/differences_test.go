package oncall

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// The resources of a first contact.
const (
	theServer = "server/terdut"
	theTeam   = "team/ops"
	theRule   = "rule/ops"
	theSwitch = "switch/ops"
	theSource = "source/ops"
)

// causes has a pattern of "Reason: message" for each resource that is not Ready. All other resources are Ready.
type causes map[string]string

const (
	checkServer  = ".*check-server"
	routeMissing = "UnexpectedAnswer: .*does not have this route" + checkServer
	forbidden    = "UnexpectedAnswer: .*only owners may do this" + checkServer
	noTimeout    = "Invalid: .*the timeout is missing" + checkServer
	noMember     = "Invalid: .*the user is no member" + checkServer
	noUser       = "Invalid: .*the target names no user" + checkServer
	otherGroups  = "UnexpectedAnswer: .*" + wire.TeamMemberGroup + checkServer
	otherLevel   = "UnexpectedAnswer: .*" + wire.EscalationLevelTimeout + checkServer
	otherTimeout = "UnexpectedAnswer: .*" + wire.DeadmanSwitchTimeout + checkServer
	incidents    = "UnexpectedAnswer: .*the team has open incidents. Correct the problem on the server" + checkServer
	unlisted     = "NameConflict: .*not visible with the operator's API key"
	waits        = "WaitingForTeam: "
)

// outcomes says what becomes of a new team and of an adopted team on a server that differs.
var outcomes = map[differences.Difference]struct {
	created, adopted causes
	// deletesTeam deletes the TerdutTeam once it is Ready.
	deletesTeam bool
	// clearsGroups marks a harm that the operator cannot foresee, and that check-server has to find.
	clearsGroups bool
	// addsMember lets alice join the new team after the refusal, which must then end.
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

	differences.SwitchPath:           {created: causes{theSwitch: routeMissing}, adopted: causes{theSwitch: routeMissing}},
	differences.MembersOnly:          {created: causes{theRule: noMember}, adopted: causes{theRule: noMember}, addsMember: true},
	differences.OtherUserKey:         {created: causes{theRule: noUser}, adopted: causes{theRule: noUser}},
	differences.GroupKeysInResponses: {created: causes{theTeam: otherGroups}, adopted: causes{theTeam: otherGroups}},
	differences.GroupKeysIgnored:     {created: causes{theTeam: otherGroups}, adopted: causes{theTeam: otherGroups}, clearsGroups: true},
	differences.UnlistedTeams:        {adopted: ofTeam(unlisted)},
	differences.DeletionConflict:     {created: ofTeam(incidents), adopted: ofTeam(incidents), deletesTeam: true},

	differences.NoTeams: {
		created: causes{theServer: routeMissing, theTeam: routeMissing, theRule: waits, theSwitch: waits, theSource: waits},
		adopted: causes{theServer: routeMissing, theTeam: routeMissing, theRule: waits, theSwitch: waits, theSource: waits},
	},
	differences.WritesForbidden: {
		created: causes{theRule: forbidden, theSwitch: forbidden, theSource: forbidden},
		adopted: causes{theRule: forbidden, theSwitch: forbidden},
	},
	differences.OtherUnitRequired: {
		created: causes{theRule: noTimeout, theSwitch: noTimeout},
		adopted: causes{theRule: otherLevel, theSwitch: noTimeout},
	},
	differences.OtherUnitWithDefault: {
		created: causes{theRule: otherLevel, theSwitch: otherTimeout},
		adopted: causes{theRule: otherLevel, theSwitch: otherTimeout},
	},
}

// ofTeam is a cause of the team, for which its members wait.
func ofTeam(cause string) causes {
	return causes{theTeam: cause, theRule: waits, theSwitch: waits, theSource: waits}
}

// TestDifferences checks that what worked on the server still pages the same people, also after the refused resources are
// deleted, and that a condition names the real cause.
func TestDifferences(t *testing.T) {
	NewWithT(t).Expect(outcomes).To(HaveLen(len(differences.All)))
	for difference, want := range outcomes {
		meet(t, string(difference)+"/new", func(c *contact) {
			c.install(difference)
			c.apply(want.deletesTeam)
			c.expectCauses(want.created)
			refused := want.created
			if want.addsMember {
				c.server.SetFault(nil) // the reference server knows no members
				c.resync()
				refused = nil
				c.expectCauses(refused)
			}
			if refused[theRule] == "" && refused[theSource] == "" {
				c.Expect(c.paged(c.published())).To(ConsistOf("alice"))
			}
			if refused == nil {
				c.backOut(ofTeam(""))
				c.Expect(c.server.Teams()).To(BeEmpty())
			}
		})
		meet(t, string(difference)+"/adopted", func(c *contact) {
			webhook := c.installWithTeam(difference)
			kept := c.stored()
			if want.adopted[theRule] == "" || want.deletesTeam {
				kept.Levels = []string{"5m0s"}
			}
			if want.adopted[theSwitch] == "" || want.deletesTeam {
				kept.Switches = []string{"ops 5m0s"}
			}
			if want.clearsGroups {
				kept.Groups = "/"
			}
			c.apply(want.deletesTeam, "existingKeySecretRef: {name: saved}")
			c.Expect(c.stored()).To(Equal(kept), "after the adoption")
			c.Expect(c.paged(webhook)).To(ConsistOf("alice"), "after the adoption")
			reported := c.causes()

			if !want.deletesTeam {
				c.backOut(reported)
			}
			c.Expect(c.stored()).To(Equal(kept), "after backing out")
			c.Expect(c.paged(webhook)).To(ConsistOf("alice"), "after backing out")
			c.expectSame(reported, want.adopted)
		})
	}
}

// contact is a run in which the operator meets a server for the first time.
type contact struct {
	*run
	*WithT
	alerts int
}

func meet(t *testing.T, name string, test func(*contact)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			c := &contact{run: newEmptyRun(), WithT: NewWithT(t)}
			c.server.SetCapabilities(refserver.AllCapabilities())
			test(c)
			c.Expect(c.broken).To(BeEmpty())
		})
	})
}

// install lets the operator bootstrap a server with a difference, and adds the users.
func (c *contact) install(difference differences.Difference) {
	difference.Install(c.server)
	c.create([]string{theServer, "allowedTeams: {namespaces: {from: All}, adopt: [{namespace: " + tenant + ", names: [ops]}]}"})
	c.pass(5 * time.Second)
	c.addUsers(nil)
}

// installWithTeam is install with a team that people have made, and returns its webhook. The team has other timeouts than the
// resources, so that an adoption has to write.
func (c *contact) installWithTeam(difference differences.Difference) (webhook string) {
	admin := c.server.Admin()
	team, err := admin.CreateTeam(ctx, "ops")
	must(err)
	c.install(difference)
	_, err = admin.SetTeamOIDCGroups(ctx, team.ID, terdutapi.OIDCGroups{MemberGroup: "staff", OwnerGroup: "leads"})
	must(err)
	alice := []terdutapi.EscalationTarget{{Kind: terdutapi.TargetUser, UserID: new(c.userID("alice"))}}
	levels := []terdutapi.EscalationLevel{{Timeout: "9m", Targets: alice}}
	_, err = admin.PutEscalation(ctx, team.ID, terdutapi.EscalationPolicy{Levels: levels})
	must(err)
	c.makeByHand([]string{"switch", "ops", "ops"})
	c.makeByHand([]string{"integration", "ops", "ops"})
	key := c.shown["ops"].Key
	webhook = "http://" + serverHost + difference.Webhook(key)
	c.writeSecret(tenant, "saved", map[string]string{v1alpha1.URLKey: webhook, v1alpha1.KeyKey: key})
	c.pass(time.Minute)
	return webhook
}

// apply creates the members, then their team, and lets a resync pass.
func (c *contact) apply(deletesTeam bool, ofSource ...string) {
	c.create([]string{theRule})
	c.create([]string{theSwitch})
	c.create(append([]string{theSource}, ofSource...))
	c.pass(time.Second)
	c.create([]string{theTeam, "oidc: {memberGroup: staff, ownerGroup: leads}"})
	c.pass(5 * time.Second)
	if deletesTeam {
		c.delete([]string{theTeam})
	}
	sleep(afterResync)
	c.pass(5 * time.Second)
}

// backOut deletes the resources that are not Ready, and wants them gone.
func (c *contact) backOut(refused causes) {
	for object := range refused {
		c.delete([]string{object})
	}
	c.pass(5 * time.Second)
	for object := range refused {
		c.Expect(c.world.Object(idOf(object)) == nil).To(BeTrue(), "the deletion of %s hangs", object)
	}
}

// causes returns what the resources say that are not Ready.
func (c *contact) causes() causes {
	reported := causes{}
	for object, is := range map[string]resource{
		theServer: world.View[v1alpha1.TerdutServer](c.world, idOf(theServer)),
		theTeam:   view[v1alpha1.TerdutTeam](c.run, teamKind, "ops"),
		theRule:   view[v1alpha1.TerdutEscalationRule](c.run, ruleKind, "ops"),
		theSwitch: view[v1alpha1.TerdutDeadmanSwitch](c.run, switchKind, "ops"),
		theSource: view[v1alpha1.TerdutAlertSource](c.run, sourceKind, "ops"),
	} {
		if !isReady(is) {
			ready := conditionOf(is, v1alpha1.ConditionReady)
			reported[object] = ready.Reason + ": " + ready.Message
		}
	}
	return reported
}

func (c *contact) expectCauses(want causes) { c.expectSame(c.causes(), want) }

func (c *contact) expectSame(reported, want causes) {
	c.Expect(reported).To(HaveLen(len(want)))
	for object, pattern := range want {
		c.Expect(reported[object]).To(MatchRegexp("^"+pattern), object)
	}
}

// published returns the address in the Secret of the source.
func (c *contact) published() string {
	return string(view[corev1.Secret](c.run, "Secret", v1alpha1.WebhookSecretName("ops")).Data[v1alpha1.InternalURLKey])
}

// paged sends a new alert, and returns who is paged.
func (c *contact) paged(webhook string) []string {
	c.pages = nil
	c.alerts++
	c.post(webhook, map[string]string{"alertname": fmt.Sprint("Alert", c.alerts)})
	return c.pages
}

// storedTeams is what the server has, whatever it answers.
type storedTeams struct {
	Names, Levels, Switches []string
	Groups                  string
}

func (c *contact) stored() (s storedTeams) {
	for _, team := range c.server.Teams() {
		s.Names = append(s.Names, team.Name)
		s.Groups += team.MemberGroup + "/" + team.OwnerGroup
		for _, level := range c.server.Escalation(team.ID).Levels {
			s.Levels = append(s.Levels, level.Timeout)
		}
		for _, deadman := range c.server.Switches(team.ID) {
			s.Switches = append(s.Switches, deadman.Name+" "+deadman.Timeout)
		}
	}
	return s
}
