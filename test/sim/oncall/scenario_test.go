package oncall

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/differences"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
	"git.ryuvia.com/niklas/terdut-operator/test/sim/world"
)

// scenario is a run whose steps are written out by a test instead of generated. It starts with an empty server that the
// operator has never connected to.
type scenario struct {
	*run
	*WithT
	alerts int
}

func runScenario(t *testing.T, name string, test func(*scenario)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			s := &scenario{run: newEmptyRun(), WithT: NewWithT(t)}
			s.server.SetCapabilities(refserver.AllCapabilities())
			test(s)
			s.Expect(s.violations).To(BeEmpty())
		})
	})
}

// install makes the server deviate from the reference API in the given way, lets the operator bootstrap the server, and
// adds the users.
func (s *scenario) install(difference differences.Difference) {
	difference.Install(s.server)
	s.create([]string{terdutServer, "allowedTeams: {namespaces: {from: All}, adopt: [{namespace: " + teamNamespace + ", names: [ops]}]}"})
	s.advance(5 * time.Second)
	s.addUsers(nil)
}

// installWithTeam is like install, but also creates the team ops directly on the server and returns its webhook URL.
// The team's timeouts differ from those in the resources, so that adopting it requires writes.
func (s *scenario) installWithTeam(difference differences.Difference) (webhook string) {
	admin := s.server.Admin()
	team, err := admin.CreateTeam(ctx, "ops")
	must(err)
	s.install(difference)
	_, err = admin.SetTeamOIDCGroups(ctx, team.ID, terdutapi.OIDCGroups{MemberGroup: "staff", OwnerGroup: "leads"})
	must(err)
	alice := []terdutapi.EscalationTarget{{Kind: terdutapi.TargetUser, UserID: new(s.userID("alice"))}}
	levels := []terdutapi.EscalationLevel{{Timeout: "9m", Targets: alice}}
	_, err = admin.PutEscalation(ctx, team.ID, terdutapi.EscalationPolicy{Levels: levels})
	must(err)
	s.createManually([]string{"switch", "ops", "ops"})
	s.createManually([]string{"integration", "ops", "ops"})
	key := s.manualIntegrations["ops"].Key
	webhook = "http://" + serverHost + difference.Webhook(key)
	s.writeSecret(teamNamespace, "saved", map[string]string{v1alpha1.URLKey: webhook, v1alpha1.KeyKey: key})
	s.advance(time.Minute)
	return webhook
}

// installReady creates the TerdutServer and a team with an escalation rule, a dead man's switch and an alert source,
// and asserts that all become Ready. The TerdutServer does not allow the adoption of any team.
func (s *scenario) installReady() {
	s.create([]string{terdutServer})
	s.advance(5 * time.Second)
	s.addUsers(nil)
	s.createResources(false)
	s.expectCauses(nil)
}

// resync runs the operator for a few seconds after the next resync, and returns the writes that it made to the server.
func (s *scenario) resync() []string {
	s.server.ResetRequests()
	sleep(afterResync)
	s.advance(10 * time.Second)
	return s.server.Writes()
}

// teamKey returns the API key from a TerdutTeam's credentials Secret, or "" if the Secret does not exist.
func (s *scenario) teamKey(team string) string {
	secret := view[corev1.Secret](s.run, "Secret", v1alpha1.TeamCredentialsSecretName(team))
	if secret == nil {
		return ""
	}
	return string(secret.Data[v1alpha1.KeyKey])
}

// createResources creates an escalation rule, a dead man's switch and an alert source, then creates their team, and
// waits for one resync.
func (s *scenario) createResources(deletesTeam bool, sourceFields ...string) {
	s.create([]string{opsRule})
	s.create([]string{opsSwitch})
	s.create(append([]string{opsSource}, sourceFields...))
	s.advance(time.Second)
	s.create([]string{opsTeam, "oidc: {memberGroup: staff, ownerGroup: leads}"})
	s.advance(5 * time.Second)
	if deletesTeam {
		s.edit([]string{opsTeam, "deletionPolicy: Delete"})
		s.delete([]string{opsTeam})
	}
	sleep(afterResync)
	s.advance(5 * time.Second)
}

// deleteResources deletes the resources that are keys of the map, and asserts that their deletion completes.
func (s *scenario) deleteResources(resources causes) {
	for object := range resources {
		s.delete([]string{object})
	}
	s.advance(5 * time.Second)
	for object := range resources {
		s.Expect(s.world.Object(idOf(object)) == nil).To(BeTrue(), "the deletion of %s hangs", object)
	}
}

// causes returns the reason and message of the Ready condition for each resource that is not Ready.
func (s *scenario) causes() causes {
	reported := causes{}
	for object, current := range map[string]resource{
		terdutServer: world.View[v1alpha1.TerdutServer](s.world, idOf(terdutServer)),
		opsTeam:      view[v1alpha1.TerdutTeam](s.run, teamKind, "ops"),
		opsRule:      view[v1alpha1.TerdutEscalationRule](s.run, ruleKind, "ops"),
		opsSwitch:    view[v1alpha1.TerdutDeadmanSwitch](s.run, switchKind, "ops"),
		opsSource:    view[v1alpha1.TerdutAlertSource](s.run, sourceKind, "ops"),
	} {
		if !isReady(current) {
			ready := conditionOf(current, v1alpha1.ConditionReady)
			reported[object] = ready.Reason + ": " + ready.Message
		}
	}
	return reported
}

func (s *scenario) expectCauses(want causes) { s.expectCausesMatch(s.causes(), want) }

func (s *scenario) expectCausesMatch(reported, want causes) {
	s.Expect(reported).To(HaveLen(len(want)))
	for object, pattern := range want {
		s.Expect(reported[object]).To(MatchRegexp("^"+pattern), object)
	}
}

// publishedURL returns the in-cluster webhook URL from the alert source's Secret.
func (s *scenario) publishedURL() string {
	return string(view[corev1.Secret](s.run, "Secret", v1alpha1.WebhookSecretName("ops")).Data[v1alpha1.InternalURLKey])
}

// sendAlert posts a new alert to the webhook, and returns the users who were paged.
func (s *scenario) sendAlert(webhook string) []string {
	s.pages = nil
	s.alerts++
	s.post(webhook, map[string]string{"alertname": fmt.Sprint("Alert", s.alerts)})
	return s.pages
}

// storedTeams summarizes the teams in the server's database. It is read directly, so simulated differences in the API
// responses do not affect it.
type storedTeams struct {
	Names, Levels, Switches []string
	Groups                  string
}

func (s *scenario) storedState() (state storedTeams) {
	for _, team := range s.server.Teams() {
		state.Names = append(state.Names, team.Name)
		state.Groups += team.MemberGroup + "/" + team.OwnerGroup
		for _, level := range s.server.Escalation(team.ID).Levels {
			state.Levels = append(state.Levels, level.Timeout)
		}
		for _, deadman := range s.server.Switches(team.ID) {
			state.Switches = append(state.Switches, deadman.Name+" "+deadman.Timeout)
		}
	}
	return state
}
