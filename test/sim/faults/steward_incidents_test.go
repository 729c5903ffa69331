package faults

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
	"git.ryuvia.com/niklas/terdut-operator/controllers/preview"
	"git.ryuvia.com/niklas/terdut-operator/controllers/steward/plan"
)

func putSettings(mode string) step {
	return apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: platform}, data: {MODE: %s}}", mode)
}

// configured is an Application with a migration and a ConfigMap, which has served with the tag 1.
func configured() steps {
	const workload = "workload: {image: 'example.com/shop:1', envFrom: [{configMapRef: {name: settings}}]}"
	return steps{apply(namespaces), putSettings("old"), application("shop", workload+", migration: {args: [migrate]}, "+withProcesses)}
}

// hasRestarted is the opposite of sameTemplate.
var hasRestarted = checks(func(r *run) error {
	if sameTemplate.do(r) == nil {
		return errors.New("the pods have not restarted")
	}
	return nil
})

// incidents play what teams change around a bad release.
func incidents() []scenario {
	const (
		token        = "TOKEN: Y2FuYXJ5LTE="
		brokenWorker = "spec: {workload: {image: 'example.com/shop:2'}, workers: [{name: mail, image: 'example.com/shop:starting'}]}"
		jobWithToken = "spec: {jobs: [{name: tidy, schedule: '@daily', env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: TOKEN}}}]}]}"
	)
	held := configured().and(rememberTemplate, release("fails"))
	partlyServed := released().and(release("starting"), patch(theShop, brokenWorker), release("fails"), release("broken"))
	return []scenario{
		{name: "held-revision-ignores-its-configmap", before: held, steps: steps{
			putSettings("new"), sameTemplate, putSecret("shop", token), hasRestarted,
		}},
		{name: "held-revision-of-0.4-keeps-its-pods", before: held, steps: steps{
			unannotate(thePods, steward.Domain+"/held-secrets-only-hash"), sameTemplate, putSettings("new"), sameTemplate,
		}},
		{name: "rollback-follows-its-configmap", before: configured().and(release("2"), rollBack(1), rememberTemplate), steps: steps{
			putSettings("new"), hasRestarted, rolledBack,
		}},
		{name: "rollback-without-its-configmap", before: configured(), steps: steps{
			patch(theShop, "spec: {workload: {image: 'example.com/shop:broken', envFrom: null}}"), remove("ConfigMap platform/settings"),
			patch(theShop, "spec: {rollout: {onFailure: Rollback}}"),
			mentions("Ready", `The rollback to revision 1 is rejected: spec.workload.envFrom: ConfigMap "settings"`),
		}},
		{name: "rollback-to-a-broken-worker", before: partlyServed, steps: steps{
			rollBack(4), mentions("Ready", "no record that the revision was ever rolled out"), rollBack(3), rolledBack, revisionsAre(5, 3, "2", 0, 1),
		}},
		{name: "rollback-without-the-secret-of-a-job", before: released().and(
			putSecret("a", token), patch(theShop, jobWithToken), release("2"), remove("Secret platform/a"),
		), steps: steps{rollBack(2), rolledBack, allRun("1")}},
		{name: "rollback-to-a-single-worker", before: released().and(
			release("2"), patch(theShop, "spec: {workers: [{name: mail, args: [mail], replicas: 5}]}"),
		), steps: steps{
			rollBack(1), shows(theMailer, "{.spec.replicas}", "1"), mentions("WorkersReady", "is limited to 1 pod instead of 5"),
		}},
	}
}

// planNotes checks the notes on a child in the plan of an edit that leaves the image as it is.
func planNotes(name string, want ...string) step {
	return checks(func(r *run) error {
		stored := get[steward.Application](r, "platform/shop")
		desired := stored.DeepCopy()
		desired.Spec.Workload.Args = []string{"other"}
		changes, err := plan.Preview(ctx, preview.NewCluster(r.user, r.user.Scheme(), nil), nil, stored, desired)
		isWanted := func(c preview.Change) bool { return c.Name == name && slices.Equal(c.Notes, want) }
		if err == nil && !slices.ContainsFunc(changes, isWanted) {
			return fmt.Errorf("the plan does not say %q of %s: %v", want, name, changes)
		}
		return err
	})
}

// TestRolloutsNameTheirCause is played without faults, because a lost response also loses an Event.
func TestRolloutsNameTheirCause(t *testing.T) {
	const (
		forward = "image example.com/shop:1 -> example.com/shop:2"
		back    = "image example.com/shop:2 -> example.com/shop:1"
	)
	announces := func(cause string) step {
		event := "Updated Deployment shop (" + cause + ")"
		return together(hasEvent(event), checks(func(r *run) error {
			if lines := strings.Count(r.log.String(), event); lines != 1 {
				return fmt.Errorf("%d lines of the log say %q", lines, event)
			}
			return nil
		}))
	}
	referenceOf(t, &scenario{name: t.Name(), before: configured(), steps: steps{
		putSettings("new"), announces("restart because a value changed in ConfigMap settings or Secret shop"),
		release("2"), announces("release of revision 2: " + forward),
		rollBack(1), announces("rollback to revision 1: " + back),
		planNotes("shop", "ends the rollback: "+forward), planNotes("shop-mail", forward), planNotes("shop-tidy", forward),
		patch(theShop, "spec: {jobs: null}"), announces("release of revision 3, which ends the rollback: " + forward),
	}})
}
