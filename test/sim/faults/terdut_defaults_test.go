package faults

import (
	"net/http"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	v1alpha1 "git.ryuvia.com/niklas/terdut-operator/api/terdut/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/openapi/wire"
	"git.ryuvia.com/niklas/terdut-operator/terdutapi"
	"git.ryuvia.com/niklas/terdut-operator/test/fake/refserver"
)

const keptTeamSecret = "Secret platform/terdut-kept-team-1"

// applyWithDefaults applies the payments team and its rule without a deletionPolicy.
func applyWithDefaults(namespace string) step {
	const policy = "\n  deletionPolicy: Delete"
	return together(
		apply(strings.Replace(teamYAML, policy, "", 1), namespace, "payments", "Payments"),
		apply(strings.Replace(ruleYAML, policy, "", 1), namespace, "policy", "5m"),
	)
}

// storeFormerDefault gives a resource the Delete that the API server stored by default before version 0.12.
func storeFormerDefault(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		r.setField(o, "Delete", "spec", "deletionPolicy")
		return nil
	})
}

func forgetDeletionCheck(object string) step {
	return withObject(object, func(r *run, o *unstructured.Unstructured) error {
		r.setField(o, false, "status", "deletionPolicyChecked")
		return nil
	})
}

// prunedTeamScenarios delete a team and its rule by mistake, as a GitOps tool does when their file is lost.
func prunedTeamScenarios() []scenario {
	both := []string{tenantTeam, tenantRule}
	working := givenServer(fullServer, "Scoped").and(applyWithDefaults("payments"))
	expectKept := together(
		expectAbsent(both...),
		expectOnServer(`team Payments groups "payments" "leads"`, "policy of Payments: repeat 2, first level 5m0s, 1 levels"),
	)
	expectRegained := together(expectReady(both...), expectStatusField(tenantTeam, "1", "teamID"))
	upgraded := together(forEach(both, storeFormerDefault), forEach(both, forgetDeletionCheck))
	return []scenario{
		{name: "prune-undone", before: working, steps: steps{
			remove(both...), expectKept, applyWithDefaults("payments"), expectRegained,
		}},
		{name: "prune-of-the-server-undone", before: working.and(remove(terdutServer, tenantTeam, tenantRule)), steps: steps{
			together(apply(serverYAML, "Scoped"), applyWithDefaults("payments")), expectRegained,
		}},
		{name: "pruned-team-of-another-namespace", allowOrphans: true, before: working.and(remove(both...)), steps: steps{
			together(
				apply(`{apiVersion: v1, kind: Namespace, metadata: {name: other, labels: {terdut.ryuvia.com/allowed: "true"}}}`),
				applyTeam("other"),
			),
			expectCondition("TerdutTeam other/payments", "Synced", "False "+v1alpha1.ReasonNameConflict),
		}},
		{
			name: "pruned-team-replaced-on-the-server", allowOrphans: true,
			before: givenServer(fullServer, "OperatorOnly").and(
				together(backUpServer(), applyWithDefaults("payments")), remove(both...),
				together(restoreServer(), createUnmanagedTeam("Payments")),
			),
			steps: steps{
				applyWithDefaults("payments"), expectField(keptTeamSecret, "{.metadata.name}", "terdut-kept-team-1"),
				expectCondition(tenantTeam, "Synced", "False "+v1alpha1.ReasonNameConflict),
			},
		},
		{name: "prune-during-the-upgrade", allowOrphans: true, before: working, steps: steps{
			together(upgraded, remove(both...)), expectKept,
		}},
		{name: "delete-after-the-upgrade", before: working, steps: steps{
			upgraded, expectReady(both...), expectField(tenantTeam, "{.spec.deletionPolicy}", "Orphan"),
			patch(tenantTeam, "spec: {deletionPolicy: Delete}"), remove(both...), expectAbsent(both...),
		}},
		{
			name: "applied-delete-survives-the-upgrade", before: givenServer(fullServer, "OperatorOnly").and(applyTeam("payments")),
			steps: steps{together(forgetDeletionCheck(tenantTeam), remove(tenantTeam)), expectAbsent(tenantTeam)},
		},
	}
}

// assignShifts puts a user on call for the next 30 days.
func assignShifts(user string) step {
	return withServerUser(user, func(api *terdutapi.Client, id int64) error {
		var dates []string
		for day := range 30 {
			dates = append(dates, time.Now().UTC().AddDate(0, 0, day).Format(time.DateOnly))
		}
		_, err := api.AssignSchedule(ctx, terdutapi.AssignScheduleRequest{UserID: id, Dates: dates})
		return err
	})
}

// silentLevelScenarios cover escalation levels that reach nobody, on a server without a fallback topic.
func silentLevelScenarios() []scenario {
	const onCall, operator = "{timeout: 5m, targets: [{kind: oncall}]}", "{timeout: 5m, targets: [{kind: user, username: terdut-operator}]}"
	working := givenServer(fullServer, "OperatorOnly").and(
		patch(terdutServer, "spec: {notify: {fallbackTopic: null}}"), bootstrapManually(),
		withServerUser("somebody", func(api *terdutapi.Client, id int64) error {
			return api.SetUserNotify(ctx, id, "somebody")
		}),
		applyTeamWithChildren("payments"),
	)
	assignShift := assignShifts("somebody")
	const synced = `{.status.conditions[?(@.type=="Synced")].message}`
	const cannotPage = `{.status.conditions[?(@.type=="CannotPage")].status}`
	return []scenario{
		{name: "empty-schedule", before: working, steps: steps{
			patch(tenantRule, "spec: {levels: ["+onCall+"]}"),
			expectCondition(tenantTeam, "CannotPage", nobodyToPage), expectReady(tenantRule),
			assignShift, expectField(tenantTeam, cannotPage, ""),
		}},
		{name: "silent-second-level", before: working.and(assignShift), steps: steps{
			patch(tenantRule, "spec: {levels: ["+onCall+", "+operator+"]}"), expectField(tenantTeam, cannotPage, ""),
			expectField(tenantRule, synced, "the escalation policy on the server matches the spec; warning: spec.levels[1] "+
				`pages nobody: user "terdut-operator" has no ntfy topic. Correct this on the server, add another target, `+
				"or set spec.fallbackTopic"),
		}},
		{
			name:   "schedule-not-offered",
			before: working.and(setServerFault(refserver.Below(wire.Path(wire.GetSchedule), refserver.JSONError(http.StatusNotFound, "not found")))),
			steps: steps{
				patch(tenantRule, "spec: {levels: ["+onCall+"]}"), expectField(tenantTeam, cannotPage, ""),
				expectField(tenantRule, synced, "the escalation policy on the server matches the spec"),
			},
		},
	}
}

// oldServerPodYAML is a pod of the server that has another DSN, and stays terminating until its finalizer is removed.
const oldServerPodYAML = `
apiVersion: v1
kind: Pod
metadata:
  name: old
  namespace: platform
  labels: {app.kubernetes.io/name: terdut-server, app.kubernetes.io/instance: terdut}
  finalizers: [example.com/terminating]
spec:
  containers: [{name: terdut-server, image: server, env: [{name: ` + wire.EnvDatabaseURL + `, value: "postgres://old"}]}]`

// serverRolloutScenarios change the server's DSN while a pod with the previous one still answers.
func serverRolloutScenarios() []scenario {
	const oldPod = "Pod platform/old"
	overlap := givenServer(fullServer, "OperatorOnly").and(
		applyTeamWithChildren("payments"), saveKey(tenantWebhookSecret),
		together(apply(oldServerPodYAML), remove(oldPod), patch(terdutServer, "spec: {database: {dsn: 'postgres://terdut@other/terdut'}}")),
	)
	return []scenario{{name: "databases-overlap", before: overlap, steps: steps{
		expectCondition(terdutServer, "DatabaseReady", "False "+v1alpha1.ReasonDatabaseChanging),
		expectCondition(terdutServer, "Available", "True Available"),
		together(backUpServer(), useEmptyDatabase()), expectReady(tenantResources...), expectNoEarlierKeys(),
		expectEventCount(0, "DatabaseChanged"),
		together(restoreServer(), removeFinalizers(oldPod)), expectReady(serverAndTenant...), expectSavedKeyPublished(),
	}}}
}
