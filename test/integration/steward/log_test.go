//go:build integration

package steward_test

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"git.ryuvia.com/niklas/terdut-operator/test/framework/testenv"
)

// TestLog follows a server, a team and an Application through the operator's log, from their creation to the team's deletion.
func TestLog(t *testing.T) {
	w := newWorld(t, web+"\nonCall: {teamRef: {name: payments}}")
	w.Create(testenv.NewSecret(w.Platform, testenv.DatabaseSecret, "password", "opens nothing"), w.Server)
	team := w.CreateTeamResources()
	w.start()
	w.AwaitCondition(w.app, "OnCallReady", "True Ready")
	all := append(team.Objects(), w.Server, w.app)
	log := func() []string { return testenv.Logged(w.Tenant, w.Platform) }

	for _, kind := range []string{
		"TerdutServer", "TerdutTeam", "TerdutEscalationRule", "TerdutDeadmanSwitch", "TerdutAlertSource", "Application",
	} {
		w.Eventually(log).Should(testenv.HaveLine("info", "Event", `"kind":"`+kind+`"`, `"reason":"Ready"`))
		w.Eventually(log).Should(testenv.HaveLine("debug", "Reconciled", `"controllerKind":"`+kind+`"`, `"outcome":"Ready"`))
	}
	w.Expect(log()).To(testenv.HaveLine("info", "Made a change on the terdut-server",
		`"controllerKind":"TerdutTeam"`, `"name":"payments"`, `"reason":"Created"`, `/api/teams"`))
	w.Expect(log()).To(testenv.HaveLine("debug", "Sent a write to the API server",
		`"controllerKind":"Application"`, `/deployments/shop"`, `"code":201`))

	// A forced reconcile reads everything again, and also tries the webhook of each alert source.
	defaultLevel := func() []string {
		return slices.DeleteFunc(log(), func(line string) bool { return strings.Contains(line, `"level":"debug"`) })
	}
	w.Reconcile(all...)
	settled := defaultLevel()
	w.Reconcile(all...)
	w.Reconcile(all...)
	w.Expect(defaultLevel()[len(settled):]).To(BeEmpty(), "a settled cluster logs nothing")

	w.Delete(append(team.Objects(), w.app)...)
	w.Gone(team.Objects()...)
	w.Expect(log()).To(testenv.HaveLine("info", "Made a change on the terdut-server",
		`"controllerKind":"TerdutTeam"`, `"reason":"Deleted"`, `/api/teams/`))
	w.Expect(log()).To(testenv.HaveLine("info", "Event", `"kind":"TerdutTeam"`, `"reason":"Deleted"`))
}
