package faults

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// teamRefScenarios move an escalation rule, a dead man's switch and an alert source to another team.
func teamRefScenarios() []scenario {
	return []scenario{
		{name: "team-ref-changed", before: givenTwoTeams(), steps: steps{
			moveChildren("orders"), expectReady(tenantChildren...),
		}},
		{name: "team-ref-changed-and-back", before: givenTwoTeams(), steps: steps{
			together(moveChildren("orders"), settleBriefly(), moveChildren("payments")), expectReady(tenantChildren...),
		}},
		{name: "team-ref-changed-and-deleted", before: givenTwoTeams(), steps: steps{
			together(moveChildren("orders"), settleBriefly(), remove(tenantChildren...)),
			expectAbsent(tenantChildren...),
		}},
	}
}

// teamRenameScenarios rename a TerdutTeam as a GitOps tool would: they apply the new manifests, and then delete the old
// TerdutTeam.
func teamRenameScenarios() []scenario {
	rename := together(apply(teamYAML, "payments", "renamed", "Payments"), moveChildren("renamed"))
	return []scenario{
		{
			name: "team-renamed",
			before: givenServer(fullServer, "Scoped").and(
				applyTeamWithChildren("payments"), saveKey(tenantWebhookSecret),
			),
			steps: steps{
				rename, remove(tenantTeam), expectAbsent(tenantTeam), expectReady(tenantRenamedTeam),
				expectReady(tenantChildren...), expectSavedKeyValid(true),
			},
		},
	}
}

// pagingScenarios cover a team that cannot page anyone because its escalation rule was deleted.
func pagingScenarios() []scenario {
	return []scenario{
		{
			name:   "rule-goes-and-returns",
			before: givenServer(fullServer, "OperatorOnly").and(applyTeamWithChildren("payments")),
			steps: steps{
				remove(tenantRule), expectCondition(tenantTeam, "CannotPage", nobodyToPage),
				applyTeamWithChildren("payments"), expectReady(tenantRule),
			},
		},
	}
}

func TestTeamSaysThatItsServerIsDown(t *testing.T) {
	startBadGateway := setServerFault(refserver.Below("", refserver.BadGateway))
	for name, c := range map[string]struct{ begin, end step }{
		"bad gateway": {startBadGateway, setServerFault(nil)},
		"no replicas": {patch(terdutServer, "spec: {replicas: 0}"), patch(terdutServer, "spec: {replicas: 1}")},
		"the cause changes": {
			together(startBadGateway, runFor(2*time.Minute), patch(terdutServer, "spec: {replicas: 0}")),
			together(setServerFault(nil), patch(terdutServer, "spec: {replicas: 1}")),
		},
	} {
		t.Run(name, func(t *testing.T) {
			outage := together(
				c.begin, runFor(2*time.Minute), expectCondition(tenantTeam, "CannotPage", serverIsDown),
				expectReady(tenantResources...),
				runFor(resync),
				c.end, runFor(detectionTime), expectCondition(tenantTeam, "CannotPage", ""),
				expectReady(serverAndTenant...),
			)
			runWithoutSettling(t, givenReadyTeam("Auto", countObjectWrites(outage,
				map[string]int{tenantTeam: 2, tenantRule: 0, tenantSwitch: 0, tenantSource: 0}))...)
		})
	}
	t.Run("a quick restart", func(t *testing.T) {
		restart := together(
			patch(terdutServer, "spec: {replicas: 0}"), runFor(10*time.Second),
			patch(terdutServer, "spec: {replicas: 1}"), runFor(detectionTime),
		)
		runWithoutSettling(t, givenReadyTeam("Auto", countObjectWrites(restart, map[string]int{tenantTeam: 0}))...)
	})
	t.Run("a change of the server that cannot be applied", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Auto",
			patch(terdutServer, "spec: {notify: {tokenSecretRef: {name: nosuch}}}"), runFor(detectionTime),
			expectCondition(terdutServer, "Available", "False SecretNotFound"),
			expectCondition(tenantTeam, "CannotPage", ""),
			startBadGateway, runFor(2*time.Minute), expectCondition(tenantTeam, "CannotPage", serverIsDown),
		)...)
	})
	t.Run("it returns without the operator's key", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Auto",
			startBadGateway, runFor(2*time.Minute), expectCondition(tenantTeam, "CannotPage", serverIsDown),
			setServerFault(refserver.Below("/api/teams", refserver.JSONError(http.StatusUnauthorized, "no"))),
			runFor(2*time.Minute), expectCondition(terdutServer, "Available", "True Available"),
			expectCondition(tenantTeam, "CannotPage", "Unknown "+v1alpha1.ReasonOperatorKeyRejected),
			expectReady(tenantResources...),
			setServerFault(nil), runFor(detectionTime), expectCondition(tenantTeam, "CannotPage", ""),
		)...)
	})
	t.Run("the team is paused", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Auto",
			annotate(tenantTeam, v1alpha1.AnnotationPaused, "true"),
			startBadGateway, runFor(2*time.Minute), expectCondition(tenantTeam, "CannotPage", serverIsDown),
			setServerFault(nil), runFor(detectionTime), expectCondition(tenantTeam, "CannotPage", ""),
		)...)
	})
	t.Run("the namespace is not admitted", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			patch(terdutServer, "spec: {replicas: 0, allowedTeams: {namespaces: {from: None, selector: null}}}"),
			runFor(detectionTime), expectCondition(tenantTeam, "CannotPage", ""),
		)...)
	})
}

func TestTeamSaysThatNobodyIsPaged(t *testing.T) {
	start := givenServer(fullServer, "OperatorOnly").and(
		runFor(time.Second), applyTeam("payments"), runFor(time.Minute),
	)
	applySource := together(apply(sourceYAML, "payments", "payments"), runFor(time.Minute))
	expectMaxPolicyReads := func(limit int) step {
		return withServer(func(s *refserver.Server) error {
			reads := slices.DeleteFunc(s.Calls("GET"), func(call string) bool { return call != wire.GetEscalation })
			if len(reads) > limit {
				return fmt.Errorf("the policy was read %d times, want at most %d", len(reads), limit)
			}
			return nil
		})
	}
	t.Run("no rule", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			expectCondition(tenantTeam, "CannotPage", ""), expectMaxPolicyReads(0),
			applySource, expectCondition(tenantTeam, "CannotPage", nobodyToPage), expectReady(tenantTeam),
			limitServerWrites(0, runFor(3*resync)), expectMaxPolicyReads(3),
			apply(ruleYAML, "payments", "policy", "5m"), runFor(time.Second),
			expectCondition(tenantTeam, "CannotPage", ""),
		)...)
	})
	t.Run("a rule that was never applied", func(t *testing.T) {
		runWithoutSettling(t, start.and(apply(ruleYAML, "payments", "policy", "5m"),
			patch(tenantRule, "spec: {levels: [{timeout: 5m, targets: [{kind: user, username: nobody}]}]}"),
			applySource, expectCondition(tenantTeam, "CannotPage", nobodyToPage))...)
	})
	t.Run("a policy that was set on the server", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			applySource,
			createUnmanagedChildren("strange"),
			annotate(tenantTeam, v1alpha1.AnnotationReconcile, "1"), runFor(time.Second),
			expectCondition(tenantTeam, "CannotPage", "False "+v1alpha1.ReasonUnmanagedPolicy),
		)...)
	})
	t.Run("a resync finds a policy that was set on the server", func(t *testing.T) {
		runWithoutSettling(t, start.and(applySource, createUnmanagedChildren("strange"), runFor(2*resync),
			expectCondition(tenantTeam, "CannotPage", "False "+v1alpha1.ReasonUnmanagedPolicy))...)
	})
	t.Run("the rule has moved", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			apply(teamYAML, "payments", "orders", "Orders"), runFor(time.Second),
			setTeamRef("orders", tenantRule), runFor(time.Minute),
			expectCondition(tenantTeam, "CannotPage", nobodyToPage),
		)...)
	})
}

func TestTeamCountsWhoCanBeReached(t *testing.T) {
	const alice, bob, onCall = "{kind: user, username: alice}", "{kind: user, username: bob}", "{kind: oncall}"
	addUser := func(name string) step {
		return withServer(func(s *refserver.Server) error {
			_, _, err := s.AddUser(name)
			return err
		})
	}
	setTopic := func(name string) step {
		return withServerUser(name, func(api *terdutapi.Client, id int64) error {
			return api.SetUserNotify(ctx, id, name)
		})
	}
	deleteUser := func(name string) step {
		return together(
			withServerUser(name, func(api *terdutapi.Client, id int64) error { return api.DeleteUser(ctx, id) }),
			runFor(3*resync),
		)
	}
	setTargets := func(all ...string) step {
		return patch(tenantRule, "spec: {levels: [{timeout: 5m, targets: ["+strings.Join(all, ", ")+"]}]}")
	}
	expectCannotPageSoon := func(want string) step {
		return together(runFor(70*time.Second), expectCondition(tenantTeam, "CannotPage", want))
	}

	for name, caseSteps := range map[string]steps{
		"the only user leaves": {
			setTopic("alice"),
			setTopic("bob"),
			setTargets(alice), expectCannotPageSoon(""),
			deleteUser("alice"), expectCannotPageSoon(nobodyToPage),
			expectReadyMessage(tenantRule, "remove that target"),
			setTargets(alice, bob), expectCannotPageSoon("False UnmanagedPolicy"),
			expectReadyMessage(tenantRule, "is applied without its unknown users"),
			setTargets(bob), expectCannotPageSoon(""),
		},
		"two users leave in turn": {
			setTopic("alice"),
			setTopic("bob"),
			setTargets(alice, bob), expectCannotPageSoon(""),
			deleteUser("alice"), expectCannotPageSoon("False UnmanagedPolicy"),
			deleteUser("bob"), expectCannotPageSoon(nobodyToPage),
		},
		"only the schedule is left": {
			setTopic("bob"),
			assignShifts("bob"),
			setTargets(alice, onCall), expectCannotPageSoon(""),
			deleteUser("alice"), expectCannotPageSoon("False UnmanagedPolicy"),
		},
		"no topic": {
			setTopic("bob"), assignShifts("bob"), expectCannotPageSoon(""),
			setTargets(alice), expectCannotPageSoon(nobodyToPage), expectReady(serverAndTenant...),
			countObjectWrites(runFor(resync), map[string]int{tenantTeam: 0}),
			setTopic("alice"), expectCannotPageSoon(""),
		},
		"no topic for anybody on call": {
			setTargets(onCall), expectCannotPageSoon(nobodyToPage),
			patch(tenantRule, "spec: {fallbackTopic: payments}"), expectCannotPageSoon(""),
		},
		"no ntfy": {
			setTopic("alice"), setTargets(alice), patch(terdutServer, "spec: {notify: null}"),
			expectCannotPageSoon(nobodyToPage),
			patch(terdutServer, "spec: {extraEnv: [{name: NTFY_SERVER, value: 'https://ntfy.example.com'}]}"),
			expectCannotPageSoon(""),
		},
	} {
		t.Run(name, func(t *testing.T) {
			start := givenReadyTeam("OperatorOnly",
				addUser("alice"), addUser("bob"), patch(terdutServer, "spec: {notify: {fallbackTopic: null}}"),
			)
			runWithoutSettling(t, start.and(caseSteps...)...)
		})
	}
}

func TestServerReportsAnInvalidSelector(t *testing.T) {
	setSelector := func(value string) step {
		return patch(terdutServer,
			"spec: {allowedTeams: {namespaces: {selector: {matchLabels: {terdut.ryuvia.com/allowed: '"+value+"'}}}}}")
	}
	runWithoutSettling(t, givenReadyTeam("OperatorOnly",
		setSelector("platform/terdut"), runFor(time.Minute), expectCondition(terdutServer, "Ready", "False Invalid"),
		expectCondition(terdutServer, "Available", "True Available"),
		expectReadyMessage(terdutServer, "spec.allowedTeams"),
		countObjectWrites(runFor(resync), map[string]int{terdutServer: 0}),
		setSelector("true"), runFor(time.Minute), expectReady(serverAndTenant...),
	)...)
}

func TestChangedTeamRefLosesNoAlert(t *testing.T) {
	start := givenReadyTeam("OperatorOnly",
		apply(teamYAML, "payments", "orders", "Orders"), runFor(time.Second), saveKey(tenantWebhookSecret),
	)
	moveToOrders := together(
		moveChildren("orders"), runFor(time.Minute), expectReady(tenantChildren...), expectSavedKeyValid(true),
	)
	t.Run("the old key has its grace period", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			moveToOrders, runFor(58*time.Minute), expectSavedKeyValid(true),
			runFor(2*time.Minute), expectSavedKeyValid(false), expectChildrenInTeam("Orders"),
			expectStatusField(tenantSource, "<nil>", "former"), expectNoStrays(),
		)...)
	})
	t.Run("a typo", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			moveChildren("odrers"), runFor(longWait), expectCondition(tenantSource, "Ready", "False WaitingForTeam"),
			expectChildrenInTeam("Payments"), expectSavedKeyValid(true),
			moveToOrders,
		)...)
	})
	t.Run("the new team's integration cannot be created", func(t *testing.T) {
		failing := faultOnRoute(wire.CreateIntegration,
			refserver.JSONError(http.StatusInternalServerError, "internal error"))
		runWithoutSettling(t, start.and(
			setServerFault(failing),
			moveChildren("orders"), runFor(longWait), expectSavedKeyValid(true),
			moveChildren("payments"), runFor(shortWait), expectReady(tenantChildren...),
			expectChildrenInTeam("Payments"), expectSavedKeyValid(true), expectNoStrays(),
		)...)
	})
	t.Run("a rotation ends the grace period", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			moveToOrders,
			annotate(tenantSource, v1alpha1.AnnotationRotate, "1"), runFor(time.Second), expectSavedKeyValid(false),
		)...)
	})
	t.Run("during a rotation", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			annotate(tenantSource, v1alpha1.AnnotationRotate, "1"), runFor(time.Minute),
			moveToOrders, runFor(longWait), expectChildrenInTeam("Orders"), expectNoStrays(),
		)...)
	})
	t.Run("while a stand-in covers for the switch", func(t *testing.T) {
		runWithoutSettling(t, start.and(
			setServerFault(refserver.On(wire.DeleteDeadmanSwitch, refserver.BadGateway)),
			patch(tenantSwitch, "spec: {timeout: 20m}"), runFor(time.Second),
			together(setServerFault(nil), patch(tenantSwitch, "spec: {timeout: 15m}"), moveChildren("orders")),
			runFor(longWait), expectChildrenInTeam("Orders"), expectNoStrays(),
		)...)
	})
	t.Run("away from a server that is down", func(t *testing.T) {
		startSecondServer := action(func(r *run) (err error) {
			r.servers["platform/second"], err = refserver.New(refserver.Options{SkipValidation: true})
			return err
		})
		inSecond := strings.NewReplacer("name: terdut,", "name: second,")
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			startSecondServer,
			apply(inSecond.Replace(serverYAML), "OperatorOnly"), runFor(time.Second),
			apply(inSecond.Replace(teamYAML), "payments", "orders", "Orders"), runFor(time.Second),
			setServerFault(refserver.Below("", refserver.BadGateway)),
			moveChildren("orders"), runFor(shortWait), expectReady(tenantChildren...),
			setServerFault(nil), runFor(longWait), expectNoStrays(),
		)...)
	})
}

func TestRenamedTeamStays(t *testing.T) {
	applySuccessor := apply(teamYAML, "payments", "renamed", "Payments")
	expectTeamKept := together(
		expectAbsent(tenantTeam), expectReady(tenantRenamedTeam), expectReady(tenantChildren...),
		expectStatusField(tenantRenamedTeam, "1", "teamID"), expectChildrenInTeam("Payments"), expectNoStrays(),
	)
	for name, before := range map[string]step{
		"Delete": together(),
		"Orphan": patch(tenantTeam, "spec: {deletionPolicy: Orphan}"),
	} {
		t.Run(name, func(t *testing.T) {
			runWithoutSettling(t, givenReadyTeam("Scoped",
				before,
				saveKey(tenantWebhookSecret),
				applySuccessor,
				moveChildren("renamed"),
				remove(tenantTeam), runFor(time.Minute), expectTeamKept, expectSavedKeyValid(true),
			)...)
		})
	}
	t.Run("the team's key is replaced", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Scoped",
			saveKey(teamKeySecret),
			applySuccessor,
			moveChildren("renamed"),
			remove(tenantTeam), runFor(time.Minute), expectTeamKept, expectSavedKeyValid(false),
			saveKey("Secret payments/renamed-terdut-key"),
		)...)
	})
	t.Run("a paused successor does not keep a key alive", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Scoped",
			saveKey(teamKeySecret),
			applySuccessor,
			annotate(tenantRenamedTeam, v1alpha1.AnnotationPaused, "true"),
			remove(tenantTeam), runFor(time.Minute), expectReadyMessage(tenantTeam, `"renamed"`),
			expectChildrenInTeam("Payments"),
			patch(terdutServer, "spec: {allowedTeams: {namespaces: {from: None, selector: null}}}"),
			runFor(time.Minute), expectSavedKeyValid(false),
			remove(tenantRenamedTeam), runFor(time.Minute), expectAbsent(tenantTeam, tenantRenamedTeam),
		)...)
	})
	t.Run("another namespace inherits nothing", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			saveKey(tenantWebhookSecret),
			applyTeam("platform"),
			remove(tenantTeam), runFor(time.Minute), expectReady(platformTeam), expectSavedKeyValid(false),
		)...)
	})
}

// If an object is deleted on the server, the custom resource that owned it must recreate it under the same name, even
// if a second resource requests that name. The second resource is called a-copy, so that it is reconciled first.
func TestLostTeamKeepsItsName(t *testing.T) {
	const duplicateTeam = "TerdutTeam payments/a-copy"
	restart := action(func(r *run) error {
		r.startOperator()
		return nil
	})
	conflict := "False " + v1alpha1.ReasonNameConflict
	t.Run("a copy of the manifest", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			apply(teamYAML, "payments", "a-copy", "Payments"), runFor(time.Minute),
			deleteServerTeams(),
			restart, runFor(shortWait), expectReady(tenantResources...),
			expectCondition(duplicateTeam, "Ready", conflict), expectNoStrays(),
		)...)
	})
	t.Run("a team that wants to be renamed", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			apply(teamYAML, "payments", "a-copy", "Orders"), runFor(time.Minute),
			patch(duplicateTeam, "spec: {displayName: Payments}"), runFor(time.Minute),
			withServer(func(s *refserver.Server) error { return s.Admin().DeleteTeam(ctx, 1) }),
			restart, runFor(shortWait), expectReady(tenantResources...),
			expectCondition(duplicateTeam, "Ready", conflict), expectNoStrays(),
		)...)
	})
	t.Run("a copy of a source", func(t *testing.T) {
		copied := strings.Replace(sourceYAML, "{name: alerts,", "{name: a-copy,", 1)
		runWithoutSettling(t, givenReadyTeam("OperatorOnly",
			apply(copied, "payments", "payments"), runFor(time.Minute),
			deleteServerIntegrations(),
			restart, runFor(shortWait), expectReady(tenantSource),
			expectCondition("TerdutAlertSource payments/a-copy", "Ready", conflict), expectNoStrays(),
		)...)
	})
}

func TestRejectedTeamKeyIsReplaced(t *testing.T) {
	revoke := action(func(r *run) error {
		s := r.servers["platform/terdut"]
		id := s.KeyID(secretData(r.find(teamKeySecret))["key"])
		return s.Admin().DeleteServiceAccountKey(ctx,
			as[v1alpha1.TerdutTeam](r.find(tenantTeam)).Status.Credentials.AccountID, id)
	})
	reconcileTeam := together(annotate(tenantTeam, v1alpha1.AnnotationReconcile, "1"), runFor(time.Second))
	for name, invalidateKey := range map[string]step{
		"revoked":        revoke,
		"not for a call": patch(teamKeySecret, "data: {key: b3ZlcgB3cml0dGVuCg==}"),
	} {
		t.Run(name, func(t *testing.T) {
			runWithoutSettling(t, givenReadyTeam("Scoped",
				invalidateKey,
				reconcileTeam, expectReady(tenantTeam),
				saveKey(teamKeySecret), expectEvent("TerdutTeam: Warning Rotated"), expectNoStrays(),
			)...)
		})
	}
	t.Run("the first attempt fails", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Scoped",
			revoke,
			setServerFault(refserver.Below(wire.Path(wire.ListServiceAccounts)+"/",
				refserver.JSONError(http.StatusInternalServerError, "no"))),
			reconcileTeam,
			setServerFault(nil), runFor(shortWait), expectReady(tenantTeam),
			saveKey(teamKeySecret),
		)...)
	})
	t.Run("a key that works stays", func(t *testing.T) {
		runWithoutSettling(t, givenReadyTeam("Scoped",
			saveKey(teamKeySecret),
			limitServerWrites(0, reconcileTeam), expectSavedKeyValid(true),
		)...)
	})
}
