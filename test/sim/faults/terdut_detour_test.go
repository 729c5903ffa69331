package faults

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

// useEmptyDatabase connects the server to an empty database. Use backUpServer beforehand to save the real database, and
// restoreServer to return to it.
func useEmptyDatabase() step {
	return withServer(func(s *refserver.Server) error { return s.Restore([]byte("{}")) })
}

// detourScenarios cover a detour, in which the server is temporarily connected to an empty database and then returns to
// the real one.
func detourScenarios() []scenario {
	working := givenServer(fullServer, "OperatorOnly").and(
		applyTeamWithChildren("payments"), saveKey(tenantWebhookSecret),
	)
	startDetour := together(backUpServer(), useEmptyDatabase())
	expectRestored := together(
		expectReady(serverAndTenant...), expectSavedKeyPublished(), expectChildrenInTeam("Payments"),
		expectNoEarlierKeys(),
	)
	rotateWebhook := annotate(tenantSource, v1alpha1.AnnotationRotate, "1")
	expectRotated := together(
		expectReady(serverAndTenant...), expectSavedKeyValid(false), expectChildrenInTeam("Payments"),
	)
	return []scenario{
		{name: "detour", before: working, steps: steps{startDetour, restoreServer(), expectRestored}},
		// The ID that the tenant's team receives in the empty database belongs to another team in the real database.
		{
			name:         "detour-reused-ids",
			allowOrphans: true,
			before: givenServer(fullServer, "Scoped").and(
				createUnmanagedTeam("Other"), createUnmanagedChildren("watchdog", "alerts"),
				applyTeamWithChildren("payments"), saveKey(tenantWebhookSecret), startDetour,
			),
			steps: steps{
				restoreServer(), expectReady(serverAndTenant...), expectSavedKeyPublished(),
				expectStatusField(tenantTeam, "2", "teamID"), expectOnServer(`team Other groups "" ""`),
			},
		},
		{name: "detour-twice", before: working.and(startDetour), steps: steps{
			useEmptyDatabase(),
			restoreServer(), expectRestored,
		}},
		{
			name: "detour-with-renames",
			before: working.and(startDetour, together(
				patch(tenantTeam, "spec: {displayName: Billing}"), patch(tenantSwitch, "spec: {name: heartbeat}"),
			)),
			steps: steps{
				restoreServer(), patch(tenantSwitch, "spec: {name: watchdog}"), expectReady(serverAndTenant...),
				expectSavedKeyPublished(), expectChildrenInTeam("Billing"),
			},
		},
		{
			name: "detour-with-move",
			before: givenTwoTeams().and(
				startDetour, setTeamRef("orders", tenantSwitch), setTeamRef("orders", tenantSource),
			),
			steps: steps{restoreServer(), expectReady(serverAndTenant...)},
		},
		{
			name:   "detour-begins-with-move",
			before: givenTwoTeams().and(saveKey(tenantWebhookSecret)),
			steps: steps{
				together(startDetour, setTeamRef("orders", tenantSwitch, tenantSource)),
				restoreServer(), expectReady(serverAndTenant...), expectSavedKeyValid(false),
			},
		},
		{name: "detour-with-rotation", before: working.and(startDetour, rotateWebhook), steps: steps{
			restoreServer(), expectRotated,
		}},
		{
			name: "detour-within-grace",
			before: working.and(
				patch(tenantSource, "spec: {rotationGrace: 12h}"), rotateWebhook, startDetour,
				advanceClock(12*time.Hour),
			),
			steps: steps{restoreServer(), expectRotated},
		},
		{
			name: "detour-before-revocation",
			before: givenServer(fullServer, "OperatorOnly").and(
				patch(terdutServer, "spec: {credentials: {gracePeriod: 12h}}"), saveKey(operatorKeySecret),
				annotate(terdutServer, v1alpha1.AnnotationRotate, "1"), startDetour, advanceClock(12*time.Hour),
			),
			steps: steps{restoreServer(), expectReady(terdutServer), expectSavedKeyValid(false)},
		},
		{
			name: "detour-without-creation-times",
			before: givenServer(oldestServer, "OperatorOnly").and(
				applyTeamWithChildren("platform"), saveKey(platformWebhookSecret), startDetour,
			),
			steps: steps{
				restoreServer(), expectReady(platformResources...), expectSavedKeyPublished(),
				expectChildrenInTeam("Payments"),
			},
		},
	}
}

// expectSavedKeyPublished checks that the key that saveKey saved is valid, and is the current key in its Secret.
func expectSavedKeyPublished() step {
	return together(expectSavedKeyValid(true), assertion(func(r *run) error {
		if secret := r.saved["key of"].(string); secretData(r.find(secret))["key"] != r.saved["key"] {
			return fmt.Errorf("%s does not contain the saved key", secret)
		}
		return nil
	}))
}

// expectNoEarlierKeys checks that no Secret still contains a key from a database that the server used earlier.
func expectNoEarlierKeys() step {
	return assertion(func(r *run) error {
		for _, o := range r.world.Objects() {
			if o.GetKind() == "Secret" && secretData(o)["earlier-key"] != "" {
				return fmt.Errorf("the Secret %s contains an earlier key", o.GetName())
			}
		}
		return nil
	})
}

// expectEventCount checks how many Events contain a text.
func expectEventCount(want int, text string) step {
	return assertion(func(r *run) error {
		matching := slices.DeleteFunc(slices.Clone(r.events), func(event string) bool {
			return !strings.Contains(event, text)
		})
		if len(matching) != want {
			return fmt.Errorf("%d Events contain %q, want %d. All Events:\n%s", len(matching), text, want,
				strings.Join(r.events, "\n"))
		}
		return nil
	})
}

// expectNoReconcileErrors checks that no reconcile has returned an error, which controller-runtime would log at the error level.
func expectNoReconcileErrors() step {
	return assertion(func(r *run) error {
		if len(r.errors) > 0 {
			return fmt.Errorf("reconciles have failed: %q", r.errors)
		}
		return nil
	})
}

// settleAfterEach inserts a short wait after each action, during which the operator notices the change and finishes its
// work.
func settleAfterEach(all ...step) (out steps) {
	for _, s := range all {
		out = append(out, s)
		if !s.isAssertion {
			out = append(out, action(func(r *run) error { return r.settle(shortWait) }))
		}
	}
	return out
}

func TestDetour(t *testing.T) {
	working := givenServer(fullServer, "OperatorOnly").and(
		applyTeamWithChildren("payments"), saveKey(tenantWebhookSecret),
	)
	startDetour := together(backUpServer(), useEmptyDatabase())
	expectRestored := together(
		expectReady(serverAndTenant...), expectSavedKeyPublished(), expectChildrenInTeam("Payments"),
	)
	expectAdoptionNeeded := together(
		expectCondition(tenantTeam, "Synced", "False NameConflict"),
		expectCondition(tenantTeam, "CannotPage", nobodyToPage),
		expectEventCount(1, "TerdutTeam: Warning NobodyToPage: TerdutTeam \"payments\" has lost its team"),
	)
	// These two steps save and restore a second copy of the database.
	backUpSecond := action(func(r *run) (err error) {
		r.saved["second"], err = r.servers["platform/terdut"].Backup()
		return err
	})
	restoreSecond := action(func(r *run) error {
		return r.servers["platform/terdut"].Restore(r.saved["second"].([]byte))
	})
	removeEarlierKey := withObject(operatorKeySecret, func(r *run, o *unstructured.Unstructured) error {
		unstructured.RemoveNestedField(o.Object, "data", "earlier-key")
		return r.user.Update(ctx, o)
	})

	for name, all := range map[string]steps{
		"lost data is rebuilt with a Warning": working.and(
			expectEventCount(0, "Warning"),
			startDetour, expectReady(serverAndTenant...), expectChildrenInTeam("Payments"),
			expectEventCount(1, "TerdutServer: Warning DatabaseChanged"),
			expectEventCount(1, "users, schedules and incidents are missing"), expectNoReconcileErrors(),
		),
		"a second detour on the same day": working.and(
			startDetour,
			restoreServer(),
			startDetour,
			restoreServer(), expectRestored,
		),
		"a database in use for a day replaces the earlier one": working.and(
			useEmptyDatabase(),
			advanceClock(25*time.Hour),
			saveKey(tenantWebhookSecret),
			startDetour,
			restoreServer(), expectRestored,
		),
		"a database in use for a day is remembered on return": working.and(
			backUpSecond,
			useEmptyDatabase(),
			advanceClock(25*time.Hour),
			saveKey(tenantWebhookSecret),
			together(backUpServer(), restoreSecond), expectReady(serverAndTenant...),
			restoreServer(), expectRestored,
		),
		"an outage does not count as use": working.and(
			startDetour,
			setServerFault(refserver.Below("", refserver.BadGateway)),
			advanceClock(25*time.Hour),
			together(setServerFault(nil), useEmptyDatabase()),
			restoreServer(), expectRestored,
		),
		"the spec changes together with the database": working.and(
			together(startDetour, patch(tenantSource, "spec: {name: renamed}")),
			together(restoreServer(), patch(tenantSource, "spec: {name: alerts}")), expectRestored),
		// The edits look like moves, because the team orders receives the ID that payments has in the real database.
		"the spec changes while another team takes over the ID": working.and(
			apply(teamYAML, "payments", "orders", "Orders"),
			together(
				startDetour, patch(tenantSource, "spec: {rotationGrace: 2h}"),
				patch(tenantSwitch, "spec: {deletionPolicy: Orphan}"),
			),
			expectStatusField(tenantTeam, "2", "teamID"),
			restoreServer(),
			advanceClock(3*time.Hour), expectRestored, expectEventCount(0, "of the previous team"),
		),
		"members move together with the database": givenTwoTeams().and(
			saveKey(tenantWebhookSecret),
			together(startDetour, setTeamRef("orders", tenantSwitch, tenantSource)),
			advanceClock(3*time.Hour),
			restoreServer(),
			advanceClock(3*time.Hour), expectReady(serverAndTenant...), expectSavedKeyValid(false),
			setTeamRef("orders", tenantRule), expectChildrenInTeam("Orders"),
		),
		"members move together with the database, and move back": givenTwoTeams().and(
			saveKey(tenantWebhookSecret),
			together(startDetour, setTeamRef("orders", tenantSwitch, tenantSource)),
			setTeamRef("payments", tenantSwitch, tenantSource),
			advanceClock(3*time.Hour),
			restoreServer(),
			advanceClock(3*time.Hour), expectRestored,
		),
		"a team deleted on the server earlier that day": givenServer(fullServer, "OperatorOnly").and(
			applyTeamWithChildren("payments"),
			withServer(func(s *refserver.Server) error { return s.Admin().DeleteTeam(ctx, 1) }),
			advanceClock(resync),
			saveKey(tenantWebhookSecret),
			startDetour,
			restoreServer(), expectRestored,
		),
		"deleting the webhook Secret rotates the key for good": working.and(
			startDetour,
			remove(tenantWebhookSecret),
			restoreServer(), expectReady(serverAndTenant...), expectSavedKeyValid(false),
			expectChildrenInTeam("Payments"),
		),
		"a requested rotation of the operator's key is repeated on return": givenServer(fullServer, "OperatorOnly").and(
			saveKey(operatorKeySecret), startDetour, annotate(terdutServer, v1alpha1.AnnotationRotate, "1"),
			restoreServer(), expectReady(terdutServer), expectSavedKeyValid(false)),
		"a namespace loses its copy of the operator's key": givenServer(fullServer, "Mirrored").and(
			applyTeam("payments"),
			saveKey(mirroredKeySecret),
			startDetour, expectField(mirroredKeySecret, "{.data.earlier-key}", ""),
			patch(terdutServer, "spec: {allowedTeams: {namespaces: {from: None, selector: null}}}"),
			restoreServer(), expectReady(terdutServer), expectSavedKeyValid(false),
		),
		"another team has the same ID and name": givenServer(fullServer, "OperatorOnly").and(
			backUpSecond,
			applyTeamWithChildren("payments"),
			useEmptyDatabase(),
			together(restoreSecond, createUnmanagedTeam("Payments")), expectAdoptionNeeded,
			expectOnServer(`team Payments groups "" ""`),
		),
		"the server reports no creation times": givenServer(oldestServer, "OperatorOnly").and(
			createUnmanagedTeam("Other"),
			applyTeamWithChildren("payments"),
			saveKey(tenantWebhookSecret),
			startDetour,
			restoreServer(), expectAdoptionNeeded,
			patch(terdutServer, "spec: {allowedTeams: {adopt: [{namespace: payments}]}}"), expectRestored,
		),
		"the earlier key is removed": working.and(
			startDetour,
			removeEarlierKey, expectReady(serverAndTenant...),
			expectField(operatorKeySecret, "{.data.earlier-previous-key}", ""),
			expectStatusField(tenantTeam, "<nil>", "earlier"),
		),
	} {
		t.Run(name, func(t *testing.T) { runWithoutSettling(t, settleAfterEach(all...)...) })
	}
}

func TestCannotPageIsAnnounced(t *testing.T) {
	const warning, recovery = "TerdutTeam: Warning NobodyToPage", "TerdutTeam: Normal PagingRestored"
	server := givenServer(fullServer, "OperatorOnly").and(runFor(time.Second))
	withoutRule := server.and(applyTeam("payments"), apply(sourceYAML, "payments", "payments"), runFor(10*time.Second))
	applyRule := apply(ruleYAML, "payments", "policy", "5m")

	t.Run("a new team whose rule comes last", func(t *testing.T) {
		runWithoutSettling(t, withoutRule.and(
			expectCondition(tenantTeam, "CannotPage", nobodyToPage),
			applyRule, runFor(shortWait), expectEventCount(0, "Warning"), expectEventCount(0, recovery),
		)...)
	})
	t.Run("a new team whose rule is late", func(t *testing.T) {
		runWithoutSettling(t, withoutRule.and(
			expectEventCount(0, warning),
			runFor(time.Minute), expectEventCount(1, warning),
			runFor(2*resync),
			applyRule, runFor(time.Minute), expectEventCount(1, warning), expectEventCount(1, recovery),
		)...)
	})
	t.Run("an outage", func(t *testing.T) {
		runWithoutSettling(t, server.and(
			applyTeamWithChildren("payments"), runFor(shortWait),
			setServerFault(refserver.Below("", refserver.BadGateway)), runFor(shortWait),
			expectEventCount(1, "TerdutTeam: Warning ServerDown"), expectEventCount(0, recovery),
			setServerFault(nil), runFor(shortWait), expectEventCount(1, recovery),
		)...)
	})
	t.Run("the only webhook is replaced on the server", func(t *testing.T) {
		replace := withServer(func(s *refserver.Server) error {
			if err := s.Admin().DeleteIntegration(ctx, 1, 1); err != nil {
				return err
			}
			_, err := s.Admin().CreateIntegration(ctx, 1,
				terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "alerts"})
			return err
		})
		runWithoutSettling(t, server.and(
			applyTeamWithChildren("payments"), runFor(shortWait),
			replace, runFor(2*resync), expectEventCount(1, warning),
		)...)
	})
}
