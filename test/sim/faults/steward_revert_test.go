package faults

import "fmt"

// migrationsHang is set in run.kept if each migration runs until a step ends it, whatever its image.
const migrationsHang = "migrations hang"

// reverts play a spec that returns to the tag 1 after the tag 2 has served.
func reverts() []scenario {
	const (
		pod    = "Pod platform/shop-migration-0"
		exited = "{name: shop-migration, state: {terminated: {exitCode: %d, reason: Error}}}"
		advice = "kubectl terdut rollback -n platform application/shop --to "
	)
	hang := does(func(r *run) error {
		r.kept[migrationsHang] = true
		return nil
	})
	ends := func(code int, reason string) step {
		podEnds := patch(pod, fmt.Sprintf("status: {phase: Failed, containerStatuses: ["+exited+"]}", code))
		return together(podEnds, migrationEnds("Failed", reason))
	}
	refuses := ends(255, "BackoffLimitExceeded")
	second := released().and(release("2"), hang)
	reverted := second.and(release("1"))
	failed := says(theShop, "Stalled", "True MigrationFailed")
	const warning = "the older image is rolled out although its migration exited with an error"
	warns := mentions("MigrationReady", warning)
	return []scenario{
		{name: "revert", before: second, steps: steps{
			release("1"), allRun("2"),
			refuses, ready(theShop), allRun("1"), warns, mentions("MigrationReady", "logs job/shop-migration"),
			mentions("MigrationReady", "kubectl terdut run -n platform shop"), hasEvent(warning), created(theMigration, 1),
		}},
		{name: "revert-runs-once", before: reverted.and(refuses), steps: steps{
			together(tryAgain, setVariable("b")), ready(theShop),
			remove(theMigration), ready(theShop), warns, created(theMigration, 0),
			patch(theShop, "spec: {migration: {timeout: 2h}}"), migrationCompletes(), ready(theShop), created(theMigration, 1),
		}},
		{name: "revert-and-forward-again", before: reverted.and(refuses), steps: steps{
			release("2"), refuses, failed, allRun("1"),
		}},
		{name: "revert-beside-a-sidecar", before: reverted, steps: steps{
			patch(pod, fmt.Sprintf("status: {containerStatuses: ["+exited+", {name: proxy, state: {running: {}}}]}", 1)),
			ready(theShop), allRun("1"), warns, absent(theMigration),
		}},
		{name: "revert-is-killed", before: reverted, steps: steps{
			ends(137, "BackoffLimitExceeded"), failed, allRun("2"), mentions("Ready", advice+"1"),
			rollBack(1), allRun("1"), cancelRollback, ready(theShop), created(theMigration, 0),
		}},
		{name: "revert-is-interrupted", before: reverted, steps: steps{
			together(migrationCompletes(), remove(pod)), failed, allRun("2"), mentions("Ready", advice+"1"),
		}},
		{name: "revert-times-out", before: reverted, steps: steps{ends(1, "DeadlineExceeded"), failed, allRun("2")}},
		{name: "revert-begun-by-0.7", before: reverted.and(unannotate(theMigration, "platform.steward.sh/revert-to")), steps: steps{
			refuses, failed, allRun("2"), tryAgain, refuses, ready(theShop), allRun("1"),
		}},
	}
}

func setVariable(value string) step {
	return patch(theShop, "spec: {workload: {env: [{name: A, value: "+value+"}]}}")
}

// corrections play what gives a failed migration another attempt, and what does not.
func corrections() []scenario {
	failed := says(theShop, "Stalled", "True MigrationFailed")
	stop := together(remove("Pod platform/shop-migration-0"), migrationEnds("Failed", "BackoffLimitExceeded"))
	return []scenario{
		{name: "migration-retried-by-an-edit", before: released().and(release("fails")), steps: steps{
			setVariable("b"), failed, created(theMigration, 1),
			remove(theMigration), failed, created(theMigration, 1),
			setVariable("c"), failed, created(theMigration, 2),
		}},
		{name: "migration-stays-stopped", before: released().and(release("hangs"), rollBack(1)), steps: steps{
			says(theShop, "MigrationReady", "False MigrationInProgress"), stop, cancelRollback, failed,
			patch("Secret platform/shop", "data: {A: Y2FuYXJ5LTE=}"), failed, allRun("1"), created(theMigration, 0),
		}},
	}
}
