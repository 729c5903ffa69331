package faults

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

func TestOnlyAPolicyEndsCannotPage(t *testing.T) {
	failing := refserver.JSONError(http.StatusInternalServerError, "internal error")
	withoutRule := givenServer(fullServer, "OperatorOnly").and(
		runFor(time.Second),
		applyTeam("payments"),
		apply(sourceYAML, "payments", "payments"), runFor(time.Minute),
		expectCondition(tenantTeam, "CannotPage", nobodyToPage),
	)
	applyRule := apply(ruleYAML, "payments", "policy", "5m")
	runAndExpectCannotPage := together(runFor(time.Minute), expectCondition(tenantTeam, "CannotPage", nobodyToPage))
	repairServer := together(
		setServerFault(nil), runFor(shortWait), expectReady(tenantRule), expectCondition(tenantTeam, "CannotPage", ""),
	)

	for name, fault := range map[string]refserver.FaultFunc{
		"the PUT fails":         faultOnRoute(wire.PutEscalation, failing),
		"the PUT has no effect": faultOnRoute(wire.PutEscalation, ignoreRequest),
		"there is no such route": func(r *http.Request, _ string) refserver.Fault {
			if routeOf(r) == withIDs(wire.Path(wire.GetEscalation)) {
				return outageResponses["404 as text"]
			}
			return nil
		},
	} {
		t.Run(name+"/the rule comes last", func(t *testing.T) {
			runWithoutSettling(t, withoutRule.and(
				setServerFault(fault), applyRule, runAndExpectCannotPage, repairServer,
			)...)
		})
		t.Run(name+"/everything comes at once", func(t *testing.T) {
			runWithoutSettling(t, givenServer(fullServer, "OperatorOnly").and(
				runFor(time.Second), setServerFault(fault), applyTeamWithChildren("payments"), runAndExpectCannotPage,
				repairServer,
			)...)
		})
	}
	t.Run("the rule is not reconciled", func(t *testing.T) {
		refuse := failKubernetesRequests("the webhook does not answer", func(request string) bool {
			return strings.Contains(request, "TerdutEscalationRule")
		})
		runWithoutSettling(t, withoutRule.and(refuse, applyRule, runAndExpectCannotPage)...)
	})
	t.Run("a rule that was never applied leaves", func(t *testing.T) {
		runWithoutSettling(t, withoutRule.and(
			setServerFault(faultOnRoute(wire.PutEscalation, failing)), applyRule, runFor(time.Minute),
			setTeamRef("typo", tenantRule), runAndExpectCannotPage,
		)...)
	})
}

// expectCannotPageMessage checks that the message of an object's CannotPage condition contains the text.
func expectCannotPageMessage(object, text string) step {
	return assertion(func(r *run) error {
		conditions := as[struct {
			Status v1alpha1.RemoteStatus `json:"status"`
		}](r.find(object)).Status.Conditions
		if c := meta.FindStatusCondition(conditions, v1alpha1.ConditionCannotPage); c == nil ||
			!strings.Contains(c.Message, text) {
			return fmt.Errorf("%s: condition is %v, want a message that contains %q", object, c, text)
		}
		return nil
	})
}

func TestUnknownUserIsReported(t *testing.T) {
	addUsers := withServer(func(s *refserver.Server) error {
		_, _, aliceErr := s.AddUser("alice")
		_, _, bobErr := s.AddUser("bob")
		return errors.Join(aliceErr, bobErr)
	})
	deleteAlice := together(
		withServerUser("alice", func(api *terdutapi.Client, id int64) error { return api.DeleteUser(ctx, id) }),
		runFor(3*resync),
	)
	setTargets := func(list string) step {
		return together(
			patch(platformRule, "spec: {levels: [{timeout: 5m, targets: ["+list+"]}]}"), runFor(time.Minute),
		)
	}
	// Add a controller owner reference to the TerdutAlertSource. This imitates an Application, which reads the
	// CannotPage condition from the TerdutAlertSource that it owns.
	setSourceController := withObject(platformTeam, func(r *run, owner *unstructured.Unstructured) error {
		const reference = "{apiVersion: terdut.ryuvia.com/v1alpha1, kind: TerdutTeam, name: payments, uid: %s, " +
			"controller: true}"
		return patch(platformSource, "metadata: {ownerReferences: ["+fmt.Sprintf(reference, owner.GetUID())+"]}").do(r)
	})
	expectReported := func(want string) step {
		return forEach([]string{platformTeam, platformSource}, func(object string) step {
			return together(
				expectCondition(object, "CannotPage", want),
				expectCannotPageMessage(object, `the server has no user "alice"`), expectReady(object),
			)
		})
	}
	const alice, bob = "{kind: user, username: alice}", "{kind: user, username: bob}"
	correctTargets := together(
		setTargets(bob), expectCondition(platformTeam, "CannotPage", ""),
		expectCondition(platformSource, "CannotPage", ""),
	)
	managed := givenServer(fullServer, "OperatorOnly").and(runFor(time.Second))

	for name, c := range map[string]struct {
		server     steps
		setTargets string
		want       string
	}{
		"an external server, and nobody is left": {givenExternalServer(), alice, nobodyToPage},
		"an external server, and somebody is left": {givenExternalServer(), alice + ", " + bob,
			"Unknown UnmanagedPolicy"},
		"a server with a fallback topic": {managed, alice, "False UnmanagedPolicy"},
	} {
		t.Run(name, func(t *testing.T) {
			runWithoutSettling(t, c.server.and(
				addUsers,
				applyTeamWithChildren("platform"),
				setSourceController,
				setTargets(c.setTargets), expectReady(platformResources...),
				deleteAlice, expectReported(c.want),
				correctTargets,
			)...)
		})
	}
}
