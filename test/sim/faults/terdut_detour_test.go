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

// emptyDatabase connects the server to an empty database. The step save keeps the real database, and rewind returns to it.
var emptyDatabase = onServer(func(s *refserver.Server) error { return s.Restore([]byte("{}")) })

// detours connect the server to an empty database, and then to the real one again.
func detours() []scenario {
	working := installed(everything, "OperatorOnly").and(chain("payments"), copyKey(theirWebhook))
	leave := together(save, emptyDatabase)
	restored := together(ready(allOfThem...), publishesCopiedKey, everythingIsIn("Payments"), lacksEarlierKeys)
	rotateWebhook := annotate(theirSource, v1alpha1.AnnotationRotate, "1")
	rotated := together(ready(allOfThem...), copiedKeyWorks(false), everythingIsIn("Payments"))
	return []scenario{
		{name: "detour", before: working, steps: steps{leave, rewind, restored}},
		// In the real database, another team has the ID that their team gets in the empty one.
		{name: "detour-reused-ids", orphans: true, before: installed(everything, "Scoped").and(
			somebodysTeam("Other"), somebodysChildren("watchdog", "alerts"), chain("payments"), copyKey(theirWebhook), leave,
		), steps: steps{
			rewind, ready(allOfThem...), publishesCopiedKey, statusHas(theirTeam, "2", "teamID"), serverHas(`team Other groups "" ""`),
		}},
		{name: "detour-twice", before: working.and(leave), steps: steps{emptyDatabase, rewind, restored}},
		{name: "detour-with-renames", before: working.and(leave, together(
			patch(theirTeam, "spec: {displayName: Billing}"), patch(theirSwitch, "spec: {name: heartbeat}"),
		)), steps: steps{
			rewind, patch(theirSwitch, "spec: {name: watchdog}"), ready(allOfThem...), publishesCopiedKey, everythingIsIn("Billing"),
		}},
		{name: "detour-with-move", before: withTwoTeams().and(leave, patch(theirSwitch, "spec: {teamRef: {name: orders}}"),
			patch(theirSource, "spec: {teamRef: {name: orders}}")), steps: steps{rewind, ready(allOfThem...)}},
		{name: "detour-with-rotation", before: working.and(leave, rotateWebhook), steps: steps{rewind, rotated}},
		{name: "detour-within-grace", before: working.and(
			patch(theirSource, "spec: {rotationGrace: 12h}"), rotateWebhook, leave, later(12*time.Hour),
		), steps: steps{rewind, rotated}},
		{name: "detour-before-revocation", before: installed(everything, "OperatorOnly").and(
			patch(theServer, "spec: {credentials: {gracePeriod: 12h}}"), copyKey(credentials),
			annotate(theServer, v1alpha1.AnnotationRotate, "1"), leave, later(12*time.Hour),
		), steps: steps{rewind, ready(theServer), copiedKeyWorks(false)}},
		{name: "detour-without-creation-times", before: installed(oldest, "OperatorOnly").and(chain("platform"), copyKey(webhook), leave),
			steps: steps{rewind, ready(ourChain...), publishesCopiedKey, everythingIsIn("Payments")}},
	}
}

// publishesCopiedKey checks that the key that copyKey saved is valid, and is the current key in its Secret.
var publishesCopiedKey = together(copiedKeyWorks(true), checks(func(r *run) error {
	if secret := r.kept["key of"].(string); secretData(r.find(secret))["key"] != r.kept["key"] {
		return fmt.Errorf("%s does not contain the key that was copied", secret)
	}
	return nil
}))

// lacksEarlierKeys checks that no Secret contains a key of an earlier database.
var lacksEarlierKeys = checks(func(r *run) error {
	for _, o := range r.world.Objects() {
		if o.GetKind() == "Secret" && secretData(o)["earlier-key"] != "" {
			return fmt.Errorf("the Secret %s contains an earlier key", o.GetName())
		}
	}
	return nil
})

// hasEvents checks how many Events contain a text.
func hasEvents(want int, text string) step {
	return checks(func(r *run) error {
		matching := slices.DeleteFunc(slices.Clone(r.events), func(event string) bool { return !strings.Contains(event, text) })
		if len(matching) != want {
			return fmt.Errorf("%d Events contain %q, want %d. All Events:\n%s", len(matching), text, want, strings.Join(r.events, "\n"))
		}
		return nil
	})
}

// noFailedReconcile checks that no reconcile has returned an error, which controller-runtime would log at the error level.
var noFailedReconcile = checks(func(r *run) error {
	if len(r.errors) > 0 {
		return fmt.Errorf("reconciles have failed: %q", r.errors)
	}
	return nil
})

// settling returns the steps with a pause after each, in which the operator notices a change and finishes its work.
func settling(all ...step) (out steps) {
	for _, s := range all {
		out = append(out, s)
		if !s.checks {
			out = append(out, does(func(r *run) error { return r.settle(soon) }))
		}
	}
	return out
}

func TestDetour(t *testing.T) {
	working := installed(everything, "OperatorOnly").and(chain("payments"), copyKey(theirWebhook))
	leave := together(save, emptyDatabase)
	restored := together(ready(allOfThem...), publishesCopiedKey, everythingIsIn("Payments"))
	needsGrant := together(says(theirTeam, "Synced", "False NameConflict"), says(theirTeam, "CannotPage", nobodyToPage),
		hasEvents(1, "TerdutTeam: Warning NobodyToPage: TerdutTeam \"payments\" has lost its team"))
	// These two steps save and restore a second copy of the database.
	saveSecond := does(func(r *run) (err error) {
		r.kept["second"], err = r.servers["platform/terdut"].Backup()
		return err
	})
	rewindSecond := does(func(r *run) error { return r.servers["platform/terdut"].Restore(r.kept["second"].([]byte)) })
	removeEarlierKey := on(credentials, func(r *run, o *unstructured.Unstructured) error {
		unstructured.RemoveNestedField(o.Object, "data", "earlier-key")
		return r.user.Update(ctx, o)
	})

	for name, all := range map[string]steps{
		"lost data is rebuilt with a Warning": working.and(hasEvents(0, "Warning"), leave, ready(allOfThem...), everythingIsIn("Payments"),
			hasEvents(1, "TerdutServer: Warning DatabaseChanged"), hasEvents(1, "users, schedules and incidents are missing"),
			noFailedReconcile),
		"a second detour on the same day": working.and(leave, rewind, leave, rewind, restored),
		"a database in use for a day replaces the earlier one": working.and(
			emptyDatabase, later(25*time.Hour), copyKey(theirWebhook), leave, rewind, restored),
		"a database in use for a day is remembered on return": working.and(
			saveSecond, emptyDatabase, later(25*time.Hour), copyKey(theirWebhook), together(save, rewindSecond), ready(allOfThem...),
			rewind, restored),
		"an outage does not count as use": working.and(
			leave, withFault(refserver.Below("", refserver.BadGateway)), later(25*time.Hour), together(withFault(nil), emptyDatabase),
			rewind, restored),
		"the spec changes together with the database": working.and(
			together(leave, patch(theirSource, "spec: {name: renamed}")),
			together(rewind, patch(theirSource, "spec: {name: alerts}")), restored),
		"a team deleted on the server earlier that day": installed(everything, "OperatorOnly").and(
			chain("payments"), onServer(func(s *refserver.Server) error { return s.Admin().DeleteTeam(ctx, 1) }), later(resync),
			copyKey(theirWebhook), leave, rewind, restored),
		"deleting the webhook Secret rotates the key for good": working.and(
			leave, remove(theirWebhook), rewind, ready(allOfThem...), copiedKeyWorks(false), everythingIsIn("Payments")),
		"a requested rotation of the operator's key is repeated on return": installed(everything, "OperatorOnly").and(
			copyKey(credentials), leave, annotate(theServer, v1alpha1.AnnotationRotate, "1"),
			rewind, ready(theServer), copiedKeyWorks(false)),
		"a namespace loses its copy of the operator's key": installed(everything, "Mirrored").and(
			team("payments"), copyKey(mirror), leave, shows(mirror, "{.data.earlier-key}", ""),
			patch(theServer, "spec: {allowedTeams: {namespaces: {from: None, selector: null}}}"),
			rewind, ready(theServer), copiedKeyWorks(false)),
		"another team has the same ID and name": installed(everything, "OperatorOnly").and(
			saveSecond, chain("payments"), emptyDatabase, together(rewindSecond, somebodysTeam("Payments")), needsGrant,
			serverHas(`team Payments groups "" ""`)),
		"the server reports no creation times": installed(oldest, "OperatorOnly").and(
			somebodysTeam("Other"), chain("payments"), copyKey(theirWebhook), leave, rewind, needsGrant,
			patch(theServer, "spec: {allowedTeams: {adopt: [{namespace: payments}]}}"), restored),
		"the earlier key is removed": working.and(leave, removeEarlierKey, ready(allOfThem...),
			shows(credentials, "{.data.earlier-previous-key}", ""), statusHas(theirTeam, "<nil>", "earlier")),
	} {
		t.Run(name, func(t *testing.T) { playOnce(t, settling(all...)...) })
	}
}

func TestCannotPageIsAnnounced(t *testing.T) {
	const warning, recovery = "TerdutTeam: Warning NobodyToPage", "TerdutTeam: Normal PagingRestored"
	server := installed(everything, "OperatorOnly").and(passes(time.Second))
	withoutRule := server.and(team("payments"), apply(aSource, "payments", "payments"), passes(10*time.Second))
	rule := apply(aRule, "payments", "policy", "5m")

	t.Run("a new team whose rule comes last", func(t *testing.T) {
		playOnce(t, withoutRule.and(says(theirTeam, "CannotPage", nobodyToPage), rule, passes(soon),
			hasEvents(0, "Warning"), hasEvents(0, recovery))...)
	})
	t.Run("a new team whose rule is late", func(t *testing.T) {
		playOnce(t, withoutRule.and(hasEvents(0, warning), passes(time.Minute), hasEvents(1, warning), passes(2*resync),
			rule, passes(time.Minute), hasEvents(1, warning), hasEvents(1, recovery))...)
	})
	t.Run("an outage", func(t *testing.T) {
		playOnce(t, server.and(chain("payments"), passes(soon), withFault(refserver.Below("", refserver.BadGateway)), passes(soon),
			hasEvents(1, "TerdutTeam: Warning ServerDown"), hasEvents(0, recovery), withFault(nil), passes(soon), hasEvents(1, recovery))...)
	})
	t.Run("the only webhook is replaced on the server", func(t *testing.T) {
		replace := onServer(func(s *refserver.Server) error {
			if err := s.Admin().DeleteIntegration(ctx, 1, 1); err != nil {
				return err
			}
			_, err := s.Admin().CreateIntegration(ctx, 1, terdutapi.CreateIntegrationRequest{Kind: "alertmanager", Name: "alerts"})
			return err
		})
		playOnce(t, server.and(chain("payments"), passes(soon), replace, passes(2*resync), hasEvents(1, warning))...)
	})
}
