package faults

import "fmt"

// migrationsHangKey is a key in run.saved. If it is set, every migration keeps running until a step finishes it,
// regardless of its image tag.
const migrationsHangKey = "migrations hang"

// revertScenarios cover changing the image tag back to 1 after tag 2 has been rolled out.
func revertScenarios() []scenario {
	const (
		pod    = "Pod platform/shop-migration-0"
		exited = "{name: shop-migration, state: {terminated: {exitCode: %d, reason: Error}}}"
		advice = "kubectl terdut rollback -n platform application/shop --to "
	)
	makeMigrationsHang := action(func(r *run) error {
		r.saved[migrationsHangKey] = true
		return nil
	})
	failMigration := func(code int, reason string) step {
		failPod := patch(pod, fmt.Sprintf("status: {phase: Failed, containerStatuses: ["+exited+"]}", code))
		return together(failPod, finishMigrationJob("Failed", reason))
	}
	rejectSchema := failMigration(255, "BackoffLimitExceeded")
	onSecondRelease := givenReleasedShop().and(release("2"), makeMigrationsHang)
	reverted := onSecondRelease.and(release("1"))
	expectFailed := expectCondition(shopApplication, "Stalled", "True MigrationFailed")
	const warning = "the older image is rolled out although its migration exited with an error"
	expectWarning := expectMessage("MigrationReady", warning)
	return []scenario{
		{name: "revert", before: onSecondRelease, steps: steps{
			release("1"), expectImageTag("2"),
			rejectSchema, expectReady(shopApplication), expectImageTag("1"), expectWarning,
			expectMessage("MigrationReady", "logs job/shop-migration"),
			expectMessage("MigrationReady", "kubectl terdut run -n platform shop"), expectEvent(warning),
			expectCreations(migrationJob, 1),
		}},
		{name: "revert-runs-once", before: reverted.and(rejectSchema), steps: steps{
			together(requestRetry(), setVariable("b")), expectReady(shopApplication),
			remove(migrationJob), expectReady(shopApplication), expectWarning, expectCreations(migrationJob, 0),
			patch(shopApplication, "spec: {migration: {timeout: 2h}}"), completeMigration(),
			expectReady(shopApplication), expectCreations(migrationJob, 1),
		}},
		{name: "revert-and-forward-again", before: reverted.and(rejectSchema), steps: steps{
			release("2"), rejectSchema, expectFailed, expectImageTag("1"),
		}},
		{name: "revert-beside-a-sidecar", before: reverted, steps: steps{
			patch(pod,
				fmt.Sprintf("status: {containerStatuses: ["+exited+", {name: proxy, state: {running: {}}}]}", 1)),
			expectReady(shopApplication), expectImageTag("1"), expectWarning, expectAbsent(migrationJob),
		}},
		{name: "revert-is-killed", before: reverted, steps: steps{
			failMigration(137, "BackoffLimitExceeded"), expectFailed, expectImageTag("2"),
			expectMessage("Ready", advice+"1"),
			rollBack(1), expectImageTag("1"),
			cancelRollback(), expectReady(shopApplication), expectCreations(migrationJob, 0),
		}},
		{name: "revert-is-interrupted", before: reverted, steps: steps{
			together(completeMigration(), remove(pod)), expectFailed, expectImageTag("2"),
			expectMessage("Ready", advice+"1"),
		}},
		{name: "revert-times-out", before: reverted, steps: steps{
			failMigration(1, "DeadlineExceeded"), expectFailed, expectImageTag("2"),
		}},
		{
			name:   "revert-begun-by-0.7",
			before: reverted.and(unannotate(migrationJob, "platform.steward.sh/revert-to")),
			steps: steps{
				rejectSchema, expectFailed, expectImageTag("2"),
				requestRetry(),
				rejectSchema, expectReady(shopApplication), expectImageTag("1"),
			},
		},
	}
}

// migrationRetryScenarios cover which changes make the operator retry a failed migration, and which do not.
func migrationRetryScenarios() []scenario {
	expectFailed := expectCondition(shopApplication, "Stalled", "True MigrationFailed")
	stopMigration := together(
		remove("Pod platform/shop-migration-0"), finishMigrationJob("Failed", "BackoffLimitExceeded"),
	)
	return []scenario{
		{name: "migration-retried-by-an-edit", before: givenReleasedShop().and(release("fails")), steps: steps{
			setVariable("b"), expectFailed, expectCreations(migrationJob, 1),
			remove(migrationJob), expectFailed, expectCreations(migrationJob, 1),
			setVariable("c"), expectFailed, expectCreations(migrationJob, 2),
		}},
		{name: "migration-stays-stopped", before: givenReleasedShop().and(release("hangs"), rollBack(1)), steps: steps{
			expectCondition(shopApplication, "MigrationReady", "False MigrationInProgress"),
			stopMigration,
			cancelRollback(), expectFailed,
			patch("Secret platform/shop", "data: {A: Y2FuYXJ5LTE=}"), expectFailed, expectImageTag("1"),
			expectCreations(migrationJob, 0),
			// If a fault delays the restart, the Deployment records that delay until the release is no longer held.
			release("1"), expectReady(shopApplication),
		}},
	}
}
