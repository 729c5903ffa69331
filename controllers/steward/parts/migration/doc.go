// Package migration runs an Application's migration in a Job before its processes are updated to a new image. Package
// rollout holds the processes at their earlier revision until the migration has succeeded.
//
// All migrations of an Application use the same Job name, so two cannot run at once, and the operator never stops a
// migration that is running.
//
// A revert is a change of the spec back to an older image that has already run on the same data. If the migration of
// that image runs again, an error exit is tolerated, because older code may reject the newer schema.
package migration

// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch;create;patch;delete
