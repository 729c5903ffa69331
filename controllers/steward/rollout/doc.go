// Package rollout decides which revision of an Application runs. Normally this is the wanted revision, which is the one
// that the current spec describes. The processes are held at an earlier revision instead while the wanted revision
// waits for its migration, cannot start, or is rolled back.
//
// Start with [Choose], which returns a [Choice] that the other packages use for rendering. held.go reconstructs the
// processes of an earlier revision, migration.go decides whether a migration still blocks the rollout, rollback.go
// validates rollbacks, and progress.go tracks rollouts and their timeouts.
//
// The applied revision is the one that the workload's Deployment currently has. The record of a revision is its
// ControllerRevision. A revision has served once all of its pods have been ready.
//
// Two invariants must be preserved. The pods of the wanted revision must not start until its migration has succeeded,
// or has failed in a way that is tolerated. Holding the processes at their current revision must not by itself restart
// their pods.
package rollout
