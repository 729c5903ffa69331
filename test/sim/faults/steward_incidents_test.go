package faults

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
)

// incidentScenarios cover the changes that a team makes while it deals with a failed release.
func incidentScenarios() []scenario {
	const (
		token        = "TOKEN: Y2FuYXJ5LTE="
		brokenWorker = "spec: {workload: {image: 'example.com/shop:2'}, workers: [{name: mail, " +
			"image: 'example.com/shop:starting'}]}"
		jobWithToken = "spec: {jobs: [{name: tidy, schedule: '@daily', env: [{name: A, " +
			"valueFrom: {secretKeyRef: {name: a, key: TOKEN}}}]}]}"
	)
	held := givenShopWithSettings().and(saveTemplate(), release("fails"))
	partlyServed := givenReleasedShop().and(
		release("starting"), patch(shopApplication, brokenWorker), release("fails"), release("broken"),
	)
	return []scenario{
		{name: "held-revision-ignores-its-configmap", before: held, steps: steps{
			applySettings("new"), expectTemplateUnchanged(),
			applySecret("shop", token), expectTemplateChanged(),
			// If a fault delays the restart, the Deployment records that delay until the release is no longer held.
			release("1"), expectReady(shopApplication),
		}},
		{name: "held-revision-of-0.4-keeps-its-pods", before: held, steps: steps{
			unannotate(shopDeployment, steward.Domain+"/held-secrets-only-hash"), expectTemplateUnchanged(),
			applySettings("new"), expectTemplateUnchanged(),
		}},
		{
			name:   "rollback-follows-its-configmap",
			before: givenShopWithSettings().and(release("2"), rollBack(1), saveTemplate()),
			steps: steps{
				applySettings("new"), expectTemplateChanged(), expectRolledBack(),
			},
		},
		{name: "rollback-without-its-configmap", before: givenShopWithSettings(), steps: steps{
			patch(shopApplication, "spec: {workload: {image: 'example.com/shop:broken', envFrom: null}}"),
			remove("ConfigMap platform/settings"),
			patch(shopApplication, "spec: {rollout: {onFailure: Rollback}}"),
			expectMessage("Ready",
				`The rollback to revision 1 is rejected: spec.workload.envFrom: ConfigMap "settings"`),
		}},
		{name: "rollback-to-a-broken-worker", before: partlyServed, steps: steps{
			rollBack(4), expectMessage("Ready", "no record that the revision was ever rolled out"),
			rollBack(3), expectRolledBack(), expectRevisions(5, 3, "2", 0, 1),
		}},
		{
			name: "rollback-without-the-secret-of-a-job",
			before: givenReleasedShop().and(
				applySecret("a", token), patch(shopApplication, jobWithToken), release("2"),
				remove("Secret platform/a"),
			),
			steps: steps{rollBack(2), expectRolledBack(), expectImageTag("1")},
		},
		{
			name: "rollback-to-a-single-worker",
			before: givenReleasedShop().and(
				release("2"), patch(shopApplication, "spec: {workers: [{name: mail, args: [mail], replicas: 5}]}"),
			),
			steps: steps{
				rollBack(1), expectField(workerDeployment, "{.spec.replicas}", "1"),
				expectMessage("WorkersReady", "is limited to 1 pod instead of 5"),
			},
		},
	}
}

// expectPlanNotes previews an edit that does not change the image, as kubectl terdut plan would. It checks the notes
// that the preview shows for the named child object.
func expectPlanNotes(name string, want ...string) step {
	return assertion(func(r *run) error {
		stored := get[steward.Application](r, "platform/shop")
		desired := stored.DeepCopy()
		desired.Spec.Workload.Args = []string{"other"}
		changes, err := plan.Preview(ctx, preview.NewCluster(r.user, r.user.Scheme(), nil), nil, stored, desired)
		isWanted := func(c preview.Change) bool { return c.Name == name && slices.Equal(c.Notes, want) }
		if err == nil && !slices.ContainsFunc(changes, isWanted) {
			return fmt.Errorf("the plan does not have the notes %q for %s: %v", want, name, changes)
		}
		return err
	})
}

// TestRolloutsNameTheirCause checks that the Event for a Deployment update states what changed. It injects no faults,
// because the operator records no Event for a write whose response was lost.
func TestRolloutsNameTheirCause(t *testing.T) {
	const (
		forward = "image example.com/shop:1 -> example.com/shop:2"
		back    = "image example.com/shop:2 -> example.com/shop:1"
	)
	expectCause := func(cause string) step {
		event := "Updated Deployment shop (" + cause + ")"
		return together(expectEvent(event), assertion(func(r *run) error {
			if lines := strings.Count(r.log.String(), event); lines != 1 {
				return fmt.Errorf("%d log lines contain %q, want 1", lines, event)
			}
			return nil
		}))
	}
	referenceRun(t, &scenario{name: t.Name(), before: givenShopWithSettings(), steps: steps{
		applySettings("new"), expectCause("restart because a value changed in ConfigMap settings or Secret shop"),
		release("2"), expectCause("release of revision 2: " + forward),
		rollBack(1), expectCause("rollback to revision 1: " + back),
		expectPlanNotes("shop", "ends the rollback: "+forward), expectPlanNotes("shop-mail", forward),
		expectPlanNotes("shop-tidy", forward),
		patch(shopApplication, "spec: {jobs: null}"),
		expectCause("release of revision 3, which ends the rollback: " + forward),
	}})
}
