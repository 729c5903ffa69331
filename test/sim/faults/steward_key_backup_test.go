package faults

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steward "git.ryuvia.com/niklas/terdut-operator/api/steward/v1alpha1"
)

func TestKeyBackup(t *testing.T) {
	const (
		job       = "Job platform/shop.keys"
		alertPath = `{.spec.groups[0].rules[?(@.alert=="KeyBackupFailed")].alert}`
	)
	expectKeys := func(want string) step { return expectCondition(shopApplication, steward.ConditionKeyBackupReady, want) }
	expectAlert := func(want string) step { return expectField("PrometheusRule platform/shop", alertPath, want) }
	complete := withObject(job, func(r *run, o *unstructured.Unstructured) error {
		r.completeJob(o)
		return nil
	})
	fail := withObject(job, func(r *run, _ *unstructured.Unstructured) error {
		failed := "status: {conditions: [{type: Failed, status: 'True', lastTransitionTime: %q}]}"
		return patch(job, fmt.Sprintf(failed, time.Now().UTC().Format(time.RFC3339))).do(r)
	})
	given := func(spec string) steps {
		return steps{together(applyBackupPrerequisites(), restartWithoutFlags()), applyApplication("shop", generatedKeySpec+spec)}
	}
	started := given(", database: {}").and(expectReady(shopApplication), expectKeys("False Progressing"), expectAlert(""))
	saved := started.and(complete, expectKeys("True Ready"))

	runSiteCases(t, map[string]steps{
		"a release or a suspension takes no new backup": saved.and(
			release("2"), suspendShop(), expectKeys("True Ready"),
			resumeShop(), expectKeys("True Ready"), expectCreations(job, 1),
		),
		"a replaced key is saved": saved.and(
			applySecret("shop.secret-key", "SECRET_KEY: replaced"), expectKeys("False Progressing"), expectCreations(job, 2),
		),
		"a new bucket gets the keys": saved.and(
			apply(s3StoreYAML, "backups", "moved"), expectKeys("False Progressing"), expectCreations(job, 2),
		),
		"a failure alerts until a retry succeeds": started.and(
			fail, expectKeys("False BackupFailed"), expectAlert("KeyBackupFailed"),
			release("2"), expectReady(shopApplication),
			advanceClock(6*time.Minute), expectCreations(job, 2), expectAlert("KeyBackupFailed"),
			complete, expectKeys("True Ready"), expectAlert(""),
		),
		"a missing password alerts": started.and(
			remove("Secret platform/restic"), expectKeys("False NoBackupStore"), expectAlert("KeyBackupFailed"),
			expectReady(shopApplication),
		),
		"data without backups": given(", tier: development, database: {}").and(expectReady(shopApplication), expectAbsent(job)),
	})
}
